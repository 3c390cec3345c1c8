//! Checks the size of packages, and that they contain whatever their pages lead to.

use super::{Course, LESSON_LIMIT, PREFIX};
use crate::app::App;
use e2e::{Page, Result, Size, app_dir_name, workspace};
use serde_json::json;
use std::fs;

impl Course {
    /// Returns whether the package has this file or directory among its assets.
    fn has_asset(&self, name: &str) -> bool {
        self.package.join(app_dir_name()).join(name).exists()
    }

    /// Checks that the full layout offers no way to the rest of the site, and can switch languages.
    async fn check_full_layout(&self) -> Result {
        let page = &self.page;
        page.wait_for_element("[data-name=language]").await?;
        for key in ["u", "e", "o"] {
            page.js("document.querySelector('.raftglass').focus()").await?;
            page.keys(key).await?;
            assert_eq!(page.count(".raftglass.has-panel").await?, 0, "{key}");
        }
        page.js("document.querySelector('[data-name=menu]').click()").await?;
        page.wait_for_element("[data-name=settings]").await?;
        for name in ["share", "learn", "script", "leave-lesson"] {
            assert_eq!(page.count(&format!("[data-name={name}]")).await?, 0, "{name}");
        }
        // Only a toolbar leads to the log editor.
        if page.count(".sheet-bar").await? > 0 {
            page.js("document.querySelector('[data-name=more]').click()").await?;
            page.wait_for_element("[data-name=legend]").await?;
        }
        assert_eq!(page.count("[data-name=edit-logs]").await?, 0);
        page.js("document.querySelector('[data-name=language]').click()").await?;
        page.wait_for_element(".raftglass[lang^=zh]").await
    }

    fn url(&self, file: &str) -> String {
        self.site.url(&format!("{}/{file}", &PREFIX[1..]))
    }
}

/// Returns the names of the subdirectories of a directory of the repository.
fn ids_in(dir: &str) -> Vec<String> {
    let entries = fs::read_dir(workspace().join(dir)).expect("it exists").flatten();
    let dirs = entries.filter(|entry| entry.path().is_dir());
    Vec::from_iter(dirs.map(|entry| entry.file_name().to_string_lossy().into_owned()))
}

/// Returns the size in bytes of a package with these optional parts.
async fn measure(page: &Page, parts: &[String]) -> Result<u64> {
    let activity = json!({ "title": "", "locale": "en", "options": {}, "parts": parts });
    let packager = format!("./{}/scorm-package.js", app_dir_name());
    let script = format!("return (await import('{packager}')).measure({activity})");
    page.read(&script).await
}

/// `Course` checks the packages that Share makes, which is too slow to do for every activity.
#[tokio::test]
async fn the_package_of_every_built_in_activity_is_within_its_size_limit() -> Result {
    let app = App::open_page(Size::DESKTOP, "puzzle.html#exercise=7").await?;
    let lessons = ids_in("lessons");
    for id in [lessons.clone(), ids_in("challenges")].concat() {
        let bytes = measure(&app.page, std::slice::from_ref(&id)).await?;
        println!("{bytes} {id}");
        // An exam also has the lessons that it links to.
        assert!(bytes < LESSON_LIMIT || id.starts_with("exam-"), "{id} has {bytes} bytes");
    }
    // These may exceed the limit.
    println!("{} all lessons", measure(&app.page, &lessons).await?);
    println!("{} practice", measure(&app.page, &["practice".to_owned()]).await?);
    println!("{} puzzle", measure(&app.page, &["puzzle".to_owned()]).await?);
    app.page.finish().await
}

#[tokio::test]
async fn the_review_links_of_an_exam_open_their_cards() -> Result {
    let course = Course::with_activity("?lesson=exam-heart", "review").await?;
    let page = &course.page;
    assert!(!course.has_asset("raftglass-puzzle_bg.wasm") && !course.has_asset("challenges"));
    assert!(!course.has_asset("lessons/exam-etcd"));
    course.open("ada").await?;
    let script = "for (let left = 12; left > 0; left -= 1) await student.answer(null);
        await student.finish();
        const links = [...student.root.querySelectorAll('a[href*=\"mark=\"]')];
        const byLesson = new Map(links.map(({ href }) => [new URL(href).searchParams.get('lesson'), href]));
        return [[...byLesson], student.find('result-link').href];";
    let (links, result): (Vec<(String, String)>, String) = page.read(script).await?;
    course.close(0.0, "completed").await?;

    assert!(links.len() > 1, "{links:?}");
    for (lesson, url) in links {
        let (_, mark) = url.rsplit_once("mark=").expect("the link names a card");
        let file = workspace().join("lessons").join(lesson).join("en.md");
        let text = fs::read_to_string(file).expect("the lesson exists");
        let heading = format!("## {mark}: ");
        let title = text.lines().find_map(|line| line.strip_prefix(&heading));
        page.goto(&url).await?;
        page.wait_for_text("[data-name=card-title]", title.expect("the card exists")).await?;
    }
    course.check_full_layout().await?;
    page.visit(&result).await?;
    page.wait_for_element("[data-name=linked-result]").await?;
    course.finish_with_storage().await
}

#[tokio::test]
async fn the_pages_of_a_challenge_offer_nothing_that_is_missing() -> Result {
    let course = Course::with_activity("?lesson=01-two-leaders", "layout").await?;
    let page = &course.page;
    for file in ["launch.html", "index.html"] {
        page.visit(&course.url(file)).await?;
        course.check_full_layout().await?;
        assert_eq!(page.count("a[href$='.html']").await?, 0);
    }
    page.visit(&course.url("index.html?depth=etcd")).await?;
    page.keys("/").await?;
    page.wait_for_element("[data-name=search]:focus").await?;
    page.keys("b c a s t").await?;
    page.wait_for_text("[data-name=search-results]", "bcastAppend").await?;
    page.goto(&course.url("speaker.html")).await?;
    course.finish_with_storage().await
}

#[tokio::test]
async fn a_lecturers_lesson_brings_the_lesson_and_the_page_that_it_links_to() -> Result {
    let text = "# Links\n\n## start: Start\n\n\
        Read [this](?lesson=23-handing-over), then try [that](puzzle.html#exercise=7).\n";
    let app = App::open(Size::DESKTOP, "?").await?;
    let files = [("lesson.raft", "cluster nodes=3\nmark start\n"), ("en.md", text)];
    app.drop_files(&files).await?;
    app.wait_for_text("card-title", "Start").await?;
    app.keys("u").await?;
    app.click("fold-package").await?;
    let course = Course::from_share(app, "links").await?;
    let page = &course.page;
    let manifest = fs::read_to_string(course.package.join("imsmanifest.xml")).expect("it exists");
    assert!(manifest.contains("<manifest identifier=\"raftglass-links-"), "{manifest}");
    course.open("ada").await?;
    let script = "return [...student.find('lesson').querySelectorAll('p a:not(.button)')].map((link) => link.href)";
    let links: Vec<String> = page.read(script).await?;
    page.goto(&links[0]).await?;
    page.wait_for_text("[data-name=name]", "Lesson 23").await?;
    page.goto(&links[1]).await?;
    page.wait_for_element("[data-name=share]").await?;
    page.js("document.querySelector('[data-name=share]').click()").await?;
    page.wait_for_element("[data-name=share].is-on").await?;
    assert_eq!(page.count("[data-name=share-package]").await?, 0);
    course.finish_with_storage().await
}

#[tokio::test]
async fn a_lecture_has_its_own_slides_and_words_and_is_resumed_and_scored() -> Result {
    let sample = include_str!("../../../../released/9a832aa0/addresses.txt");
    let (link, _) = sample.split_once(' ').expect("the result follows the link");
    let app = App::open_page(Size::DESKTOP, link).await?;
    app.page.wait_for_text("[data-name=card-title]", "Rules").await?;
    app.click("card-next").await?;
    app.page.wait_for_text("[data-name=card-title]", "My card").await?;
    app.page.keys("u").await?;
    app.click("fold-package").await?;
    let course = Course::from_share(app, "lecture").await?;
    let turn_to = async |title: &str| {
        course.page.js("await student.click('[data-name=card-next]')").await?;
        course.page.until(&format!("student.text('card-title') === '{title}'")).await
    };
    course.open("ada").await?;
    course.page.until("student.text('card-title') === 'Rules'").await?;
    turn_to("My card").await?;
    course.answer(&["no"]).await?;
    turn_to("My step").await?;
    course.close(1.0, "completed").await?;
    course.open("ada").await?;
    course.page.until("student.text('lesson-step').startsWith('4')").await?;
    course.close(1.0, "completed").await?;
    course.finish().await
}

#[tokio::test]
async fn a_lecture_without_cards_shows_its_slide_and_has_no_score() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=5").await?;
    for button in ["share", "add-to-lecture", "offer", "lecture-share", "fold-package"] {
        app.click(button).await?;
    }
    let course = Course::from_share(app, "slides").await?;
    course.open("ada").await?;
    course.page.until("student.text('lesson-step').startsWith('1')").await?;
    course.page.until("student.root.querySelectorAll('.lane').length === 5").await?;
    course.page.until("student.root.querySelector('.scorm-note').offsetHeight === 0").await?;
    course.page.expect("(await student.close()).raw", "").await?;
    course.finish().await
}
