//! Describes the open activity for the script that builds its SCORM package.
use crate::store::lesson::Lesson;
use crate::store::{Store, catalogue, path};
use crate::view_model::header;
use course::lesson::Kind;
use predict::Kinds;
use serde_json::{Value, json};

/// Returns the description as JSON, or `None` if there is no activity or it cannot be packaged.
pub fn package(store: &Store) -> Option<String> {
    let mut title = header::title(store.scene(), &store.study);
    // `seeded` names the option that the package derives from the student's ID.
    let (options, seeded) = match (&store.run.practice, &store.study.lesson) {
        (Some(practice), _) => {
            let mut options = json!({ "practice": practice.set.seed.to_string() });
            options["v"] = predict::VERSION.to_string().into();
            if practice.set.kinds != Kinds::ALL {
                options["predict"] = practice.set.kinds.to_string().into();
            }
            (options, Some("practice"))
        }
        (None, Some(lesson)) => match &lesson.path_position {
            Some(position) => {
                title = header::path_name(store.locale(), &position.path).unwrap_or(title);
                (path_options(&position.path)?, None)
            }
            None => {
                let seeded = (lesson.kind == Kind::Challenge).then_some("seed");
                (lesson_options(lesson)?, seeded)
            }
        },
        (None, None) => return None,
    };
    let locale = store.locale().tag();
    let activity =
        json!({ "title": title, "locale": locale, "options": options, "seeded": seeded });
    Some(activity.to_string())
}

/// Returns `None` if a step is a URL, whose files the package would lack.
fn path_options(path: &str) -> Option<Value> {
    let steps = path::steps(path).ok()?;
    let is_built_in = (steps.iter()).all(|step| catalogue::lesson(&step.target).is_some());
    is_built_in.then(|| json!({ "path": path }))
}

fn lesson_options(lesson: &Lesson) -> Option<Value> {
    Some(match lesson.bundle_link() {
        Some(link) => json!({ "link": link.encode().ok()? }),
        None => json!({ "lesson": lesson.id }),
    })
}
