//! The title slides and the captioned run of the built-in (*prepared*) lectures.
use super::stored_view::Illustrated;
use crate::i18n::Locale;
use crate::store::run::setup::MarkNote;
use activity::lecture::{Item, Mark, Run, Title};
use std::rc::Rc;

/// The script for the slides that finish the log repair. Adding them to the lesson as cards would
/// renumber the later cards.
const REPAIR: &str = include_str!("../../../../../lessons/repair.raft");

/// Returns the item that `lessons/lectures.txt` calls `@name`. The locale text of a title slide has
/// the form `heading|line`.
pub(super) fn item(name: &str, locale: Locale) -> Option<Item> {
    if name == "repair" {
        return captioned_run(REPAIR, locale);
    }
    let text = locale.lookup(&format!("path.slide_{name}"))?;
    let (heading, line) = text.split_once('|')?;
    Some(Item::Title(Title { heading: heading.to_owned(), line: line.to_owned() }))
}

fn captioned_run(script: &str, locale: Locale) -> Option<Item> {
    let played = course::lesson::run(script).ok()?;
    let captioned = |mark: MarkNote| {
        let caption = mark.caption?.text_in(locale.tag()).to_owned();
        Some(Mark {
            position: mark.position,
            caption,
            picture: Illustrated::of_repair().to_lines(),
        })
    };
    let run = Run {
        script: script::write(&played.timeline),
        simulator: played.timeline.lab().version() as u64,
        is_etcd_view: false,
    };
    let marks = MarkNote::all_of(&played, &[]).into_iter().filter_map(captioned);
    Some(Item::Run(Rc::new(run), marks.collect()))
}
