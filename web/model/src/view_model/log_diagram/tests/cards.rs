//! Draws every card and answer of every lesson and challenge on every screen. No text may overlap
//! anything, every mark must be true, and the diagram must show what the card's text names. The
//! test parses the Markdown itself, so it is independent of the app's `Subject`.

use crate::action::{Direction, Study, Time, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::base::catalogue;
use crate::store::base::catalogue::{CHALLENGES, LESSONS};
use crate::store::base::prefs::Depth;
use crate::store::fixture::lesson_files;
use crate::store::screen::sizes::Size;
use crate::view_model::log_diagram::log_diagram;
use cluster::view::EntryView;
use course::lesson::LEAVES_OUT;
use diagram::fixture::oracle::Oracle;
use diagram::fixture::overlaps;
use diagram::{DiagramVm, Role, Scale};
use std::collections::BTreeSet;
use test_support::panes::{Card, LEAST_QUESTION_PANE, Screen, least_card_pane};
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

/// The widths of the pane on phones of 320 and 360 px, which are narrower than `Screen::Phone`.
const NARROW_PANES: [f64; 2] = [308.0, 348.0];

/// The known shortcomings of cards, one per line.
const EXCEPTIONS: &str = include_str!("card_exceptions.txt");

fn pane(store: &Store, screen: Screen) -> Size {
    let lesson = store.study.lesson.as_ref().unwrap();
    let (width, height) = screen.pane(Card {
        lanes: store.lab().nodes().len(),
        is_etcd: store.screen().depth() == Depth::Etcd,
        has_pane: store.screen().has_card_pane(),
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
        // A paragraph that starts with "Next," does not name the field.
        let paragraphs = text.lines().map(|line| line.strip_prefix("Next, ").unwrap_or(line));
        let is_separator = |c: char| !c.is_ascii_alphanumeric() && c != '=';
        let words = paragraphs.flat_map(|line| line.split(is_separator));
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

/// Returns the commands, membership changes and indexes that the card names but the diagram lacks.
fn missing_entries(store: &Store, prose: &Prose, vm: &DiagramVm) -> Vec<String> {
    let (lab, words) = (store.lab(), &prose.words);
    let nodes = lab.nodes();
    let entries =
        nodes.iter().flat_map(|node| lab.entries(node.id, node.log.first..=node.log.last));
    let cells = Vec::from_iter(vm.all(Role::Cell));
    let captions = vm.words(Role::Caption);
    let missing = |entry: EntryView| {
        let mut at_index = cells.iter().filter(|cell| cell.id == entry.index);
        let is_named_entry = prose.entries.contains(&entry.index);
        // A cell can have its command on two lines.
        let has_command = |command: &str| {
            let in_cell = |cell: &&diagram::Group| {
                String::from_iter(cell.texts().skip(1).map(|it| &*it.words))
            };
            let deleted = Vec::from_iter(vm.all(Role::DeletedCell));
            cells.iter().chain(&deleted).any(|cell| in_cell(cell) == command)
                || captions.iter().any(|it| it.ends_with(command))
        };
        if entry.conf_change && is_named_entry {
            // The tooltip has the complete label, next to a description of the change in
            // parentheses.
            let is_labelled = |cell: &&diagram::Group| {
                let label = Vec::from_iter(cell.texts().skip(1).map(|it| &*it.words)).join(" ");
                let labels = captions.iter().chain([&label]).filter(|it| !it.is_empty());
                labels.into_iter().any(|it| {
                    cell.title.contains(&format!("{it} ("))
                        || cell.title.contains(&format!("({it})"))
                })
            };
            (!at_index.any(is_labelled)).then(|| format!("the change at {}", entry.index))
        } else if words.contains(&&*entry.text) && !has_command(&entry.text) {
            Some(entry.text.to_string())
        } else {
            let is_named = is_named_entry || prose.indexes.contains(&entry.index);
            (is_named && at_index.next().is_none()).then(|| format!("index {}", entry.index))
        }
    };
    entries.filter_map(missing).collect()
}

/// Returns the fields, the state machine and the client, if the card names them but the diagram
/// lacks them.
fn missing_fields(store: &Store, prose: &Prose, vm: &DiagramVm) -> Vec<String> {
    let (words, is_etcd) = (&prose.words, store.screen().depth() == Depth::Etcd);
    let values = [vm.words(Role::Value), vm.words(Role::Progress)].concat();
    let has_text = |name: &str| values.iter().any(|it| it.starts_with(name));
    let mut missing = Vec::new();
    for (paper, etcd, needs_leader) in FIELDS {
        let is_named =
            paper.is_some_and(|it| words.contains(&it)) || is_etcd && words.contains(&etcd);
        // A card that uses the etcd view only to show one inspector field keeps the paper's names.
        let is_for_field = store.study.lesson.as_ref().unwrap().is_for_field();
        let has_paper_name = is_for_field && !needs_leader && paper.is_some_and(has_text);
        let name = if is_etcd && !has_paper_name { Some(etcd) } else { paper };
        if is_named && (!needs_leader || store.run.leader().is_some()) {
            missing.extend(name.filter(|name| !has_text(name)).map(str::to_owned));
        }
    }
    let has_values = store.lab().nodes().iter().any(|node| !node.kv.is_empty());
    if ["state machine", "状态机"].iter().any(|it| prose.text.contains(it))
        && has_values
        && vm.all(Role::Machine).next().is_none()
    {
        missing.push("the state machine".to_owned());
    }
    let has_client = !store.lab().open_requests().is_empty();
    if ["client", "客户端"].iter().any(|it| prose.text.contains(it))
        && has_client
        && vm.all(Role::Client).next().is_none()
        && vm.history.is_none()
    {
        missing.push("the client".to_owned());
    }
    missing
}

/// Returns the message fields that the card names, but that appear only in the tooltip of the
/// message's label and not in the label itself.
fn dropped_fields(prose: &Prose, vm: &DiagramVm) -> Vec<String> {
    let Some(label) = vm.all(Role::MessageLabel).next() else {
        return Vec::new();
    };
    let (_, fields) = label.title.split_once([':', '：']).unwrap_or_default();
    let names = fields
        .split(' ')
        .filter(|it| ["Index", "LogTerm", "Commit", "Hint"].iter().any(|end| it.ends_with(end)));
    let dropped = names.filter(|name| prose.words.contains(name) && !label.words().contains(name));
    dropped.map(|name| format!("{name} in its label")).collect()
}

/// Returns the timers, if the card names them and the diagram has fewer than in a wide window.
fn missing_timers(store: &Store, prose: &Prose, vm: &DiagramVm) -> Option<String> {
    let names = ["timer", "timeout", "times out", "定时器", "超时"];
    let count = |vm: &DiagramVm| vm.all(Role::Timer).count();
    let has_goal = store.study.lesson.as_ref().unwrap().is_on_goal_card();
    let is_named = !has_goal && names.iter().any(|it| prose.text.contains(it));
    let is_missing = is_named && count(vm) < count(&log_diagram(store, pane(store, Screen::App)));
    is_missing.then(|| "the timers".to_owned())
}

/// Returns everything that the card names but the diagram lacks.
fn missing(store: &Store, prose: &Prose, vm: &DiagramVm) -> Vec<String> {
    let mut missing = missing_entries(store, prose, vm);
    // A summary card mentions fields from the whole lesson, so its diagram need not show them.
    if store.study.lesson.as_ref().unwrap().anchor().name != LEAVES_OUT {
        missing.extend(missing_fields(store, prose, vm));
    }
    missing.extend(dropped_fields(prose, vm));
    missing.extend(missing_timers(store, prose, vm));
    missing.iter().map(|name| format!("lacks {name}")).collect()
}

/// Returns whether a scrolling pane opens at a node that the card names. True if it names none.
fn reveals_named(store: &Store, prose: &Prose, vm: &DiagramVm) -> bool {
    let follower = store.study.lesson.as_ref().unwrap().anchor().look.and_then(|it| it.follower);
    let mut named = Vec::from_iter(vm.lanes.iter().map(|lane| lane.head.node));
    named.retain(|node| prose.words.contains(&&*format!("n{node}")) || follower == Some(*node));
    named.is_empty() || named.iter().any(|node| Some(node) == vm.subjects.first())
}

/// Returns the height of the pane that is left under the diagram, in CSS pixels.
fn empty_height(vm: &DiagramVm, pane: Size) -> f64 {
    let history = vm.history.as_ref().map_or(0, |it| it.height);
    let drawn = vm.ruler.height + vm.overlay.height + history;
    pane.height - f64::from(drawn * vm.scale.0) / 100.0
}

/// Returns whether the diagram fills the pane's height. Lane heights are rounded to whole pixels,
/// so each lane may leave one pixel unused.
fn fills_height(vm: &DiagramVm, pane: Size) -> bool {
    100.0 * empty_height(vm, pane) <= f64::from(vm.lanes.len() as i32 * vm.scale.0)
}

/// Returns the card's shortcomings, such as a named entry that the diagram lacks, a scale that is
/// too small, or scrolling.
fn shortcomings(store: &Store, prose: &Prose, screen: Screen, vm: &DiagramVm) -> Vec<String> {
    let mut faults = missing(store, prose, vm);
    let full_lanes = vm.lanes.iter().filter(|lane| !lane.head.is_thin).count();
    let least = if full_lanes > 5 { Scale(117) } else { Scale(150) };
    if screen == Screen::Presentation && vm.scale < least {
        faults.push("is small".to_owned());
    }
    if screen == Screen::Presentation && !fills_height(vm, pane(store, screen)) {
        faults.push("does not fill its slide".to_owned());
    }
    let may_scroll = vm.lanes.len() > 5 && matches!(screen, Screen::Embed | Screen::Phone);
    if vm.scrolls && !may_scroll {
        faults.push("scrolls".to_owned());
    }
    if vm.scrolls && !reveals_named(store, prose, vm) {
        faults.push("hides its lane".to_owned());
    }
    faults
}

/// The problems found in the pictures, each as `LESSON CARD SCREEN FAULT`.
#[derive(Default)]
struct Findings {
    pictures: usize,
    oracle: Oracle,
    /// Overlaps and false marks, which have no exceptions.
    faults: Vec<String>,
    shortcomings: BTreeSet<String>,
}

impl Findings {
    fn add_faults(&mut self, store: &Store, vm: &DiagramVm, located: impl Fn(String) -> String) {
        let mut faults = overlaps::faults(vm);
        if store.locale() == Locale::EN {
            faults.extend(self.oracle.faults(&store.run.timeline, vm));
        }
        self.faults.extend(faults.into_iter().map(located));
    }

    /// Checks the present picture on every screen. `prose` is `None` after an answer.
    fn add_picture(&mut self, store: &mut Store, name: &str, prose: Option<&Prose>) {
        for screen in Screen::ALL {
            store.view.presentation.presenting = screen == Screen::Presentation;
            store.view.embed.is_embedded = screen == Screen::Embed;
            let pane = pane(store, screen);
            let vm = log_diagram(store, pane);
            let located = |fault: String| format!("{name} {screen:?} {fault}");
            self.pictures += 1;
            if screen == Screen::App && empty_height(&vm, pane) > pane.height / 3.0 {
                self.shortcomings.insert(located("leaves its pane empty".to_owned()));
            }
            self.add_faults(store, &vm, located);
            if let Some(prose) = prose {
                self.shortcomings
                    .extend(shortcomings(store, prose, screen, &vm).into_iter().map(located));
            }
        }
        let lesson = store.study.lesson.as_ref().unwrap();
        if lesson.question().is_some() {
            self.add_long_text(store, &format!("{name} Question"), LEAST_QUESTION_PANE, prose);
            if let Some(prose) = prose {
                self.add_narrow_question(store, name, prose);
            }
        } else if !lesson.is_on_goal_card() {
            let pane = least_card_pane(store.screen().depth() == Depth::Etcd);
            self.add_long_text(store, &format!("{name} Text"), pane, prose);
        }
    }

    /// Checks that even the narrowest phones draw what a question names.
    fn add_narrow_question(&mut self, store: &Store, name: &str, prose: &Prose) {
        for width in NARROW_PANES {
            let vm = log_diagram(store, Size::new(width, pane(store, Screen::Phone).height));
            let located = |fault: String| format!("{name} {width}px {fault}");
            self.add_faults(store, &vm, located);
            self.shortcomings.extend(missing(store, prose, &vm).into_iter().map(located));
        }
    }

    /// Checks the picture in the small pane that a long text leaves on a phone.
    fn add_long_text(
        &mut self,
        store: &mut Store,
        name: &str,
        (width, height): (f64, f64),
        prose: Option<&Prose>,
    ) {
        let page = std::mem::replace(&mut store.view.sizes.page, Size::new(width, 638.0));
        let vm = log_diagram(store, Size::new(width, height));
        store.view.sizes.page = page;
        let located = |fault: String| format!("{name} {fault}");
        self.add_faults(store, &vm, located);
        if let Some(prose) = prose {
            let dropped = dropped_fields(prose, &vm);
            self.shortcomings.extend(dropped.iter().map(|it| located(format!("lacks {it}"))));
            let timers = missing_timers(store, prose, &vm);
            self.shortcomings.extend(timers.map(|it| located(format!("lacks {it}"))));
            if !reveals_named(store, prose, &vm) {
                self.shortcomings.insert(located("hides its lane".to_owned()));
            }
        }
    }

    fn add_lesson(&mut self, id: &str, locale: Locale) {
        let directory = catalogue::locate(id).unwrap().directory;
        let path =
            format!("{}/../../{directory}/{id}/{}.md", env!("CARGO_MANIFEST_DIR"), locale.tag());
        let markdown = std::fs::read_to_string(path).expect("every lesson has both languages");
        let mut files = lesson_files(id);
        files.texts = vec![(locale.tag().to_owned(), markdown.clone())];
        let mut store = Store::fresh();
        store.reduce(View::Locale(locale));
        store.reduce(Study::Start(Box::new(files)));
        for _ in 0..store.study.lesson.as_ref().expect("the lesson opens").card_count() {
            let lesson = store.study.lesson.as_ref().unwrap();
            let (card, has_question) = (lesson.anchor().name.clone(), lesson.has_open_question());
            let name = format!("{id} {card}");
            self.add_picture(&mut store, &name, Some(&Prose::of_card(&markdown, &card)));
            if has_question {
                let scale = |store: &Store| log_diagram(store, pane(store, Screen::App)).scale;
                let asked = scale(&store);
                store.reduce(Study::ShowSolution);
                if scale(&store) != asked {
                    self.faults.push(format!("{name} changes its scale with the answer"));
                }
                self.add_picture(&mut store, &format!("{name} (answered)"), None);
            }
            store.reduce(Study::TurnCard(Direction::Next));
        }
    }
}

#[test]
fn nothing_overlaps_on_a_card_and_it_shows_what_it_names_unless_it_is_listed() {
    let ids = Vec::from_iter(sweep::sample(LESSONS.iter().chain(CHALLENGES)).map(|it| it.id));
    let lessons = sweep::map(&ids, |id| {
        let mut findings = Findings::default();
        for locale in [Locale::EN, Locale::ZH] {
            findings.add_lesson(id, locale);
        }
        findings
    });
    let pictures: usize = lessons.iter().map(|it| it.pictures).sum();
    assert!(
        pictures >= 2 * Screen::ALL.len() * 560 || !sweep::is_full(),
        "only {pictures} pictures"
    );
    let faults = Vec::from_iter(lessons.iter().flat_map(|it| it.faults.clone()));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert_listed(&ids, &lessons.into_iter().flat_map(|it| it.shortcomings).collect());
}

#[test]
fn the_lanes_of_a_goal_stay_in_place_while_a_student_selects_nodes_and_solves_it() {
    for id in ["15-a-node-that-comes-back", "25-inside-raftexample"] {
        let mut store = Store::fresh();
        store.reduce(Study::Start(Box::new(lesson_files(id))));
        while !store.study.lesson.as_ref().unwrap().is_on_goal_card() {
            store.reduce(Study::ShowSolution);
            store.reduce(Study::TurnCard(Direction::Next));
        }
        let lanes = |store: &Store| {
            [Screen::App, Screen::Phone].map(|screen| {
                let vm = log_diagram(store, pane(store, screen));
                (vm.scale, Vec::from_iter(vm.lanes.iter().map(|it| (it.top, it.head.is_thin))))
            })
        };
        let at_start = lanes(&store);
        let nodes = store.lab().nodes().len();
        assert!(at_start[1].1.len() == nodes && at_start[1].1.iter().any(|it| it.1), "{id}");
        for node in 1..=nodes as u64 {
            store.selection.node = Some(node);
            assert_eq!(lanes(&store), at_start, "{id} with n{node}");
        }
        store.reduce(Study::ShowSolution);
        store.reduce(Time::Seek(store.run.timeline.len()));
        assert_eq!(lanes(&store), at_start, "{id} after its solution");
    }
}

/// Asserts that the exceptions of the lessons `ids` are exactly their `shortcomings`.
fn assert_listed(ids: &[&str], shortcomings: &BTreeSet<String>) {
    let lines = EXCEPTIONS.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let is_swept =
        |line: &&str| sweep::is_full() || ids.iter().any(|id| line.starts_with(&format!("{id} ")));
    let listed = BTreeSet::from_iter(lines.filter(is_swept).map(str::to_owned));
    let new = Vec::from_iter(shortcomings.difference(&listed).map(String::as_str)).join("\n");
    let outdated = Vec::from_iter(listed.difference(shortcomings).map(String::as_str)).join("\n");
    assert!(
        new.is_empty() && outdated.is_empty(),
        "not listed:\n{new}\n\nlisted, but no longer true:\n{outdated}"
    );
}
