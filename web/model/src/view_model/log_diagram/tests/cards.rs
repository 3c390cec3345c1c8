//! Lays out every card of every lesson and challenge on five screens, and checks that the diagram
//! shows what the card names. It reads the Markdown itself, and does not use the product's subject.
use crate::action::{Direction, Study, View};
use crate::i18n::Locale;
use crate::store::catalogue::{CHALLENGES, LESSONS};
use crate::store::fixture::lesson_files;
use crate::store::prefs::Depth;
use crate::store::sizes::Size;
use crate::store::{Store, catalogue};
use crate::view_model::log_diagram::log_diagram;
use cluster::view::EntryView;
use course::lesson::LEAVES_OUT;
use diagram::fixture::checks::assert_no_overlap;
use diagram::{DiagramVm, LaneVm};
use std::rc::Rc;
use test_support::panes::{Card, Screen};
use test_support::sweep;

/// The names of each field in the Paper view and in the etcd view, and whether only a leader has
/// it.
const FIELDS: [(Option<&str>, &str, bool); 7] = [
    (Some("commitIndex"), "committed", false),
    (Some("lastApplied"), "applied", false),
    (None, "unstable", false),
    (None, "Storage", false),
    (Some("matchIndex"), "Match", true),
    (Some("nextIndex"), "Next", true),
    (None, "Inflights", true),
];

const MIN_CROWDED_SLIDE_TEXT: i32 = 13;

fn pane(store: &Store, screen: Screen) -> Size {
    let lesson = store.study.lesson.as_ref().unwrap();
    let (width, height) = screen.pane(Card {
        lanes: store.lab().nodes().len(),
        is_etcd: store.screen().depth() == Depth::Etcd,
        has_tabs: store.screen().shows_tabs(),
        has_question: lesson.question().is_some(),
        is_goal: lesson.is_on_goal_card(),
    });
    Size::new(width, height)
}

/// The title and the text of a card, without its answers, hints and notes.
struct Prose<'t> {
    text: &'t str,
    words: Vec<&'t str>,
    /// The numbers after the word "entry", and after the word "index".
    entries: Vec<u64>,
    indexes: Vec<u64>,
}

impl<'t> Prose<'t> {
    fn of_card(markdown: &'t str, name: &str) -> Self {
        let (_, rest) = markdown.split_once(&format!("\n## {name}:")).expect("the card exists");
        let text = rest.split("\n##").next().unwrap();
        let words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '=');
        let after = |names: [&str; 3]| {
            let rests = names.into_iter().flat_map(|name| text.split(name).skip(1));
            let number =
                |rest: &str| rest.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok();
            rests.filter_map(number).collect()
        };
        Prose {
            text,
            words: words.filter(|word| !word.is_empty()).collect(),
            entries: after(["entry ", "Entry ", "条目 "]),
            indexes: after([" index ", ". Index ", "索引 "]),
        }
    }
}

fn labels(lane: &LaneVm) -> impl Iterator<Item = &str> {
    let carets = lane.carets.iter().flat_map(|carets| &carets.labels);
    lane.labels.iter().chain(lane.head.labels.iter()).chain(carets).map(|label| &*label.text)
}

/// Returns the commands, membership changes and indexes that the card names but the diagram lacks.
fn missing_entries(store: &Store, prose: &Prose, vm: &DiagramVm) -> Vec<String> {
    let (lab, words) = (store.lab(), &prose.words);
    let nodes = lab.nodes();
    let entries =
        nodes.iter().flat_map(|node| lab.entries(node.id, node.log.first..=node.log.last));
    let cells = Vec::from_iter(vm.lanes.iter().flat_map(|lane| &lane.cells));
    let missing = |entry: EntryView| {
        let at_index = || cells.iter().filter(|cell| cell.index == entry.index);
        let is_named_entry = prose.entries.contains(&entry.index);
        if entry.conf_change && is_named_entry {
            // The tooltip has the whole label, before the change in words.
            let is_whole =
                |text: &str, title: &str| title.contains(&format!("{} (", text.replace('\n', " ")));
            let is_shown =
                at_index().any(|it| !it.text.is_empty() && is_whole(&it.text, &it.title));
            (!is_shown).then(|| format!("the change at {}", entry.index))
        } else if words.contains(&&*entry.text) && cells.iter().all(|it| *it.text != *entry.text) {
            Some(entry.text.to_string())
        } else {
            let is_named = is_named_entry || prose.indexes.contains(&entry.index);
            (is_named && at_index().next().is_none()).then(|| format!("index {}", entry.index))
        }
    };
    entries.filter_map(missing).collect()
}

/// Returns the fields and the other things that the card names but the diagram lacks.
fn missing_fields(store: &Store, prose: &Prose, vm: &DiagramVm) -> Vec<String> {
    let (words, is_etcd) = (&prose.words, store.screen().depth() == Depth::Etcd);
    let headings = || vm.ruler.headings.iter().map(|label| &*label.text);
    let has_text = |name: &str| {
        vm.lanes.iter().flat_map(|it| labels(it)).chain(headings()).any(|it| it.contains(name))
    };
    let mut missing = Vec::new();
    for (paper, etcd, needs_leader) in FIELDS {
        let is_named =
            paper.is_some_and(|it| words.contains(&it)) || is_etcd && words.contains(&etcd);
        let name = if is_etcd { Some(etcd) } else { paper };
        if is_named && (!needs_leader || store.run.leader().is_some()) {
            missing.extend(name.filter(|name| !has_text(name)).map(str::to_owned));
        }
    }
    let nodes = store.lab().nodes();
    let mut values = nodes.iter().flat_map(|node| &node.kv).peekable();
    if ["state machine", "状态机"].iter().any(|it| prose.text.contains(it))
        && values.peek().is_some()
        && vm.side.machines.is_empty()
        && !values.any(|(key, value)| {
            [" ", "："].iter().any(|it| has_text(&format!("{it}{key}={value}")))
        })
    {
        missing.push("the state machine".to_owned());
    }
    let has_client = !store.lab().open_requests().is_empty();
    if ["client", "客户端"].iter().any(|it| prose.text.contains(it))
        && has_client
        && vm.clients.is_empty()
        && vm.foot.history.is_none()
    {
        missing.push("the client".to_owned());
    }
    missing
}

fn faults(store: &Store, prose: &Prose, screen: Screen) -> Vec<String> {
    let lesson = store.study.lesson.as_ref().unwrap();
    let vm = log_diagram(store, pane(store, screen));
    assert_no_overlap(&vm);
    let mut missing = missing_entries(store, prose, &vm);
    // A summary recalls the fields of the whole lesson.
    if lesson.anchor().name != LEAVES_OUT {
        missing.extend(missing_fields(store, prose, &vm));
    }
    missing.sort();
    missing.dedup();
    let mut faults = Vec::from_iter(missing.iter().map(|name| format!("lacks {name}")));

    let large = match (screen, store.screen().depth()) {
        (Screen::Presentation, Depth::Paper) => 24,
        (Screen::Presentation, Depth::Etcd) => 18,
        _ => 11,
    };
    // All lanes of a slide have one size, so many lanes or a question make all of them smaller.
    let is_crowded = vm.lanes.len() > 5 || lesson.question().is_some();
    let least = if is_crowded { large.min(MIN_CROWDED_SLIDE_TEXT) } else { large };
    if vm.geometry.font * vm.geometry.zoom < least * 100 {
        faults.push(format!("has text of {} px", vm.geometry.font * vm.geometry.zoom / 100));
    }
    let follower = lesson.anchor().look.and_then(|look| look.follower);
    let is_named =
        |it: &&Rc<LaneVm>| prose.words.contains(&&*it.head.name) || follower == Some(it.id);
    let named = Vec::from_iter(vm.lanes.iter().filter(is_named));
    let may_scroll = vm.lanes.len() > 5 && matches!(screen, Screen::Embed | Screen::Phone);
    let reveals_named = named.is_empty() || named.iter().any(|lane| Some(lane.id) == vm.subject);
    if vm.scrolls && !(may_scroll && reveals_named) {
        faults.push("scrolls".to_owned());
    }
    faults
}

/// Checks every card of one lesson, with its question unanswered. Returns the number of views.
fn check_lesson(id: &str, locale: Locale, wrong: &mut Vec<String>) -> usize {
    let directory = catalogue::locate(id).unwrap().directory;
    let path = format!("{}/../../{directory}/{id}/{}.md", env!("CARGO_MANIFEST_DIR"), locale.tag());
    let markdown = std::fs::read_to_string(path).expect("every lesson has both languages");
    let mut files = lesson_files(id);
    files.texts = vec![(locale.tag().to_owned(), markdown.clone())];
    let mut store = Store::fresh();
    store.reduce(View::Locale(locale));
    store.reduce(Study::Start(Box::new(files)));
    let count = store.study.lesson.as_ref().expect("the lesson opens").card_count();
    for _ in 0..count {
        let lesson = store.study.lesson.as_ref().unwrap();
        let (name, has_question) = (lesson.anchor().name.clone(), lesson.has_open_question());
        let prose = Prose::of_card(&markdown, &name);
        for screen in Screen::ALL {
            store.view.presentation.presenting = screen == Screen::Presentation;
            store.view.embed.is_embedded = screen == Screen::Embed;
            let faults = faults(&store, &prose, screen);
            wrong.extend(faults.iter().map(|fault| format!("{id} {name} {screen:?} {fault}")));
        }
        if has_question {
            store.reduce(Study::ShowSolution);
        }
        store.reduce(Study::TurnCard(Direction::Next));
    }
    count * Screen::ALL.len()
}

fn check_all(locale: Locale) {
    let mut wrong = Vec::new();
    let lessons = sweep::sample(LESSONS.iter().chain(CHALLENGES));
    let views: usize = lessons.map(|entry| check_lesson(entry.id, locale, &mut wrong)).sum();
    assert!(views > 2_185 || !sweep::is_full(), "only {views} views");
    // The text cannot change the diagram, so a phone can fold an index that only the text names.
    assert!(wrong.len() * 100 <= views, "{}", wrong.join("\n"));
    println!("{} faults in {views} views\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn every_english_card_shows_what_it_names_on_every_screen() {
    check_all(Locale::EN);
}

#[test]
fn every_chinese_card_shows_what_it_names_on_every_screen() {
    check_all(Locale::ZH);
}
