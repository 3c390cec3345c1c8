mod own_run;

mod fidelity;

use super::*;
use crate::action::{
    Addition, Client, EditedText, Lecture, Select, SlideEdit, Study, TextField, Time, View,
};
use crate::i18n::Locale;
use crate::store::base::catalogue;
use crate::store::base::prefs::StopAt;
use crate::store::fixture::{at_backoff, lesson_files};
use crate::store::screen::network::NetworkPlace;
use crate::store::screen::sizes::{MeasuredPane, Size};
use crate::store::screen::slides::{MAX_PICTURES, Output, SlidesAction};
use crate::store::study::lesson::LessonFiles;
use crate::store::study::path;
use crate::view_model::inspect::inside;
use crate::view_model::lecture::form::LONG_TEXT;
use crate::view_model::narration;
use crate::view_model::share::handout::PageContent;
use crate::view_model::share::slides::LineStyle;
use activity::lecture::Slide;
use diagram::Marks;
use diagram::Role;

fn lanes(picture: &SlideVm) -> &diagram::DiagramVm {
    picture.diagram.as_ref().and_then(|it| it.lanes()).expect("the picture has lanes")
}

fn export(store: &Store) -> (Vec<SlideVm>, Status) {
    export_with(store, lesson_in)
}

fn export_with(store: &Store, fetch: fn(&str, Locale) -> LessonFiles) -> (Vec<SlideVm>, Status) {
    let mut slides = Slides::new(store).expect("the part is valid");
    let mut pictures = Vec::new();
    loop {
        match slides.advance() {
            Advance::Picture(picture) => pictures.push(*picture),
            Advance::Searching | Advance::Page(_) => {}
            Advance::Fetch(request) => {
                let files = StepFiles::Lesson(fetch(&request.target, store.locale()));
                slides.receive(request, files);
            }
            Advance::Finished(status) => return (pictures, status),
        }
    }
}

fn lesson_in(id: &str, locale: Locale) -> LessonFiles {
    let path = format!("{}/../../lessons/{id}/{}.md", env!("CARGO_MANIFEST_DIR"), locale.tag());
    let text = std::fs::read_to_string(path).expect("the lesson has the language");
    LessonFiles { texts: vec![(locale.tag().to_owned(), text)], ..lesson_files(id) }
}

/// Returns a store at the second lesson of a lecture.
fn in_lecture(name: &str, locale: Locale) -> Store {
    let mut store = Store::with_options(&[("locale", locale.tag())]);
    store.reduce(Study::OpenPath { path: name.to_owned(), step: Some(1) });
    let steps = catalogue::path_steps(name).expect("the lecture exists");
    store.reduce(Study::Start(Box::new(lesson_in(&steps[1].target, locale))));
    store
}

fn choose(store: &mut Store, from: &str, to: &str) {
    store.reduce(View::Slides(SlidesAction::From(from.to_owned())));
    store.reduce(View::Slides(SlidesAction::To(to.to_owned())));
}

#[test]
fn each_sentence_of_the_chosen_part_gets_one_picture() {
    let mut store = at_backoff();
    store.reduce(View::StepSize(StopAt::Headline));
    let mut sentences = Vec::new();
    let from = store.position().to_string();
    for _ in 0..4 {
        sentences.push(narration::headline(store.scene()));
        store.reduce(Time::Step);
    }
    store.reduce(Time::Back);
    let to = store.position().to_string();
    choose(&mut store, &from, &to);
    store.reduce(View::Slides(SlidesAction::EverySentence(true)));
    let (pictures, _) = export(&store);
    let names = Vec::from_iter(pictures.iter().map(|picture| &picture.name));
    assert_eq!(names, ["001", "002", "003", "004"]);
    for (picture, sentence) in pictures.iter().zip(&sentences) {
        assert!(picture.caption.starts_with(sentence), "{}", picture.caption);
    }
}

#[test]
fn figure_8_has_a_picture_of_each_panel_and_of_the_overwrite() {
    let (pictures, _) = export(&Store::with_options(&[("scenario", "figure-8")]));
    let starts = ["", "(a)", "(b)", "(c)", "(d)", "x=1 was on three of five nodes"];
    assert_eq!(pictures.len(), starts.len());
    for (picture, start) in pictures.iter().zip(starts) {
        assert!(picture.caption.starts_with(start), "{}", picture.caption);
    }
}

#[test]
fn no_picture_says_that_a_node_has_an_entry_that_it_has_discarded() {
    let mut store = Store::with_options(&[("scenario", "figure-8")]);
    store.reduce(View::Slides(SlidesAction::EverySentence(true)));
    let (pictures, _) = export(&store);
    let mut claims = pictures.iter().filter(|it| it.caption.contains("n1 and n2 still have it"));
    let position = lanes(claims.next_back().expect("the caption is shown")).timing.position;
    store.reduce(Time::Seek(position));
    assert!([1, 2].iter().all(|id| &*store.lab().entries(*id, 2..=2)[0].text == "x=1"));
}

#[test]
fn figure_7_is_exported_with_its_whole_repair() {
    let (pictures, _) = export(&Store::with_options(&[("scenario", "figure-7")]));
    assert!(pictures.iter().any(|it| it.caption.contains("rejects")));
    assert!(pictures.len() < 30 && pictures[pictures.len() - 1].caption.starts_with("All quiet"));
}

#[test]
fn the_pictures_depend_on_neither_the_window_nor_the_position_nor_the_selection() {
    let mut store = at_backoff();
    let (before, _) = export(&store);
    store.reduce(View::Resized(MeasuredPane::Page, Size::new(390.0, 844.0)));
    store.reduce(View::Resized(MeasuredPane::Logs, Size::new(370.0, 300.0)));
    store.reduce(Time::Back);
    store.reduce(Select::Node(Some(2)));
    assert!(before.len() > 2 && export(&store).0 == before);
}

#[test]
fn the_sequence_diagram_is_included_only_if_it_is_shown() {
    let mut store = at_backoff();
    assert!(export(&store).0[0].sequence_diagram.is_none());
    store.reduce(View::ToggleTallTimeline);
    assert!(export(&store).0[0].sequence_diagram.is_some());
}

#[test]
fn a_long_run_stops_at_the_limit_and_can_be_continued() {
    let mut store = at_backoff();
    store.reduce(View::Slides(SlidesAction::EverySentence(true)));
    for turn in 0..70 {
        let text = format!("x={turn}");
        store.reduce(Client::Propose { via: None, text });
        store.repeat(6, Time::Step);
    }
    let (pictures, status) = export(&store);
    let Status::Done { count: MAX_PICTURES, next_step: Some(next) } = status else {
        panic!("{status:?}");
    };
    choose(&mut store, &next.to_string(), "");
    assert_ne!(export(&store).0[0].diagram, pictures[MAX_PICTURES - 1].diagram);
}

#[test]
fn an_invalid_part_starts_no_export() {
    let mut store = at_backoff();
    for (from, to) in [("x", ""), ("-1", ""), ("", "99999"), ("3", "2")] {
        choose(&mut store, from, to);
        store.reduce(View::Slides(SlidesAction::Start));
        assert_eq!(store.view.slides.status, Status::InvalidPart, "{from} {to}");
    }
}

#[test]
fn a_late_progress_report_does_not_revive_a_cancelled_export() {
    let mut store = at_backoff();
    store.reduce(View::Slides(SlidesAction::Start));
    let running = store.view.slides.status;
    store.reduce(View::Slides(SlidesAction::Report(Status::Cancelled)));
    store.reduce(View::Slides(SlidesAction::Report(running)));
    assert_eq!(store.view.slides.status, Status::Cancelled);
}

#[test]
fn a_lesson_exports_only_the_steps_that_its_cards_have_reached() {
    let mut store = Store::fresh();
    let files = lesson_files("07-when-logs-disagree");
    store.reduce(Study::Start(Box::new(files)));
    assert!(store.position() < store.run.timeline.len());
    let (pictures, _) = export(&store);
    let is_reached = |picture: &SlideVm| lanes(picture).timing.position <= store.position();
    assert!(pictures.iter().all(is_reached));
}

#[test]
fn the_comments_of_a_lesson_are_not_exported_as_captions() {
    let mut store = Store::fresh();
    let mut files = lesson_files("02-an-election");
    files.script = files.script.replace("\n# ", "\n# TODO ").replacen("# ", "# TODO ", 1);
    store.reduce(Study::Start(Box::new(files)));
    let (pictures, _) = export(&store);
    assert!(!pictures.is_empty());
    for picture in pictures {
        assert!(!picture.caption.contains("TODO"), "{}", picture.caption);
    }
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn a_lecture_has_a_picture_of_each_slide_and_of_each_answer_with_its_whole_text() {
    for (lecture, locale) in path::lectures().flat_map(|it| Locale::all().map(move |l| (it, l))) {
        let store = in_lecture(lecture.name, locale);
        let mut names = Vec::new();
        for (number, slide) in (1..).zip(store.current_slide().expect("it is open").0.slides()) {
            names.push(format!("{number:03}"));
            if let Slide::Card { lesson, name } = slide {
                let cards =
                    crate::store::base::catalogue::lesson(lesson).expect("it is built in").cards;
                names.extend(cards.contains(&(name, true)).then(|| format!("{number:03}a")));
            }
        }
        let (pictures, status) = export(&store);
        assert_eq!(Vec::from_iter(pictures.iter().map(|it| it.name.clone())), names);
        assert_eq!(status, Status::Done { count: names.len(), next_step: None });
        assert!(pictures.windows(2).all(|pair| pair[0].caption != pair[1].caption));
        for picture in pictures {
            let drawn = String::from_iter(picture.caption_lines.iter().map(|it| it.text.as_str()));
            assert_eq!(drawn.replace(' ', ""), picture.caption.replace(' ', ""));
            let mut prose = picture.caption_lines.iter().filter(|it| it.style != LineStyle::Code);
            assert!(prose.all(|it| it.font >= 14), "{} is too small", picture.name);
        }
    }
}

/// Returns a store with a lecture of two cards, of which the second has this text.
fn with_second_text(text: String) -> Store {
    let mut store = in_lecture("01:start,02:start", Locale::EN);
    store.view.is_standalone = true;
    store.reduce(Lecture::OpenForm(Some(EditedText::Slide(1))));
    store.reduce(Lecture::Edit(SlideEdit::Write(TextField::Text, text)));
    store.reduce(Study::Start(Box::new(lesson_files("02-an-election"))));
    store
}

#[test]
fn the_longest_text_that_gets_no_warning_fits_into_16_by_9() {
    for sentence in ["The leader appends a value to its log. ", "领导者把值追加到自己的日志。"]
    {
        let text = String::from_iter(sentence.chars().cycle().take(LONG_TEXT - 1)) + "$";
        let (pictures, _) = export(&with_second_text(text));
        let last = pictures[1].caption_lines.last().expect("there are lines");
        assert!(last.text.ends_with('$') && pictures[1].height == 720, "{last:?}");
    }
}

#[test]
fn a_picture_grows_until_it_has_all_of_a_longer_text() {
    for (text, words) in [("- word\n", 100), ("A word. ", 1_000), ("日志word", 1_000)] {
        let (pictures, _) = export(&with_second_text(text.repeat(words)));
        let (lines, height) = (&pictures[1].caption_lines, pictures[1].height);
        let drawn = String::from_iter(lines.iter().map(|it| it.text.as_str()));
        assert_eq!(drawn.matches("word").count(), words, "{text}");
        assert!(lines.iter().all(|it| it.baseline + it.font / 2 < height), "{text}: {height}");
        assert_eq!(pictures[0].height, 720);
    }
}

#[test]
fn a_question_of_a_lecture_shows_its_options_and_then_its_answer() {
    let (pictures, _) = export(&in_lecture("lecture-2", Locale::EN));
    let mut of_card = pictures.iter().filter(|it| it.caption.starts_with("The first history"));
    let (asked, answered) = (of_card.next().expect("one"), of_card.next().expect("another"));
    assert!(asked.caption.contains("(2) The history is") && !asked.caption.contains("Answer"));
    assert!(answered.caption.contains(". The history is linearizable The write can"));
}

#[test]
fn a_code_block_on_a_card_keeps_its_lines_and_spaces() {
    let with_code = |id: &str, locale| {
        let mut files = lesson_in(id, locale);
        let code = "```
unstable  2 x=1

Storage   1 ∅
```

### Notes";
        files.texts[0].1 = files.texts[0].1.replacen("### Notes", code, 1);
        files
    };
    let (pictures, _) = export_with(&in_lecture("lecture-3", Locale::EN), with_code);
    let lines = pictures.iter().flat_map(|it| &it.caption_lines);
    let code = lines.filter(|line| line.style == LineStyle::Code).map(|line| &line.text);
    assert_eq!(Vec::from_iter(code.take(3)), ["unstable  2 x=1", "", "Storage   1 ∅"]);
}

#[test]
fn a_list_on_a_card_keeps_the_numbers_that_the_text_refers_to() {
    let (pictures, _) = export(&in_lecture("lecture-2", Locale::EN));
    let mut lines = pictures.iter().flat_map(|picture| &picture.caption_lines);
    assert!(lines.any(|line| line.text == "2. Send heartbeats."));
}

#[test]
fn a_lecture_whose_second_lesson_is_damaged_fails() {
    let damaged = |id: &str, _| {
        let files = lesson_files(id);
        if id.starts_with("22") { LessonFiles { script: "?".to_owned(), ..files } } else { files }
    };
    assert_eq!(export_with(&in_lecture("lecture-3", Locale::EN), damaged).1, Status::Failed);
}

fn print(store: &mut Store) -> Vec<PageVm> {
    store.fetch_lecture_steps();
    store.view.slides.output = Output::Print;
    let mut slides = Slides::new(store).expect("it is a lecture");
    Vec::from_iter(std::iter::from_fn(|| match slides.advance() {
        Advance::Page(page) => Some(*page),
        _ => None,
    }))
}

#[test]
fn a_page_has_the_answer_only_if_that_is_asked_for() {
    let mut store = in_lecture("01:start,02:start,first", Locale::EN);
    for has_answers in [true, false] {
        store.reduce(View::Slides(SlidesAction::Answers(has_answers)));
        let is_answered = |page: &PageVm| matches!(&page.content, PageContent::Step { text, .. } | PageContent::Inside { text, .. } if text.answer.is_some());
        let found = Vec::from_iter(print(&mut store).iter().map(is_answered));
        assert_eq!(found, [false, false, has_answers]);
    }
}

#[test]
fn each_section_of_a_prepared_lecture_has_one_view() {
    for lecture in path::lectures() {
        let mut store = in_lecture(lecture.name, Locale::EN);
        let (pages, mut view) = (print(&mut store), None);
        assert_eq!(pages.len(), store.current_slide().expect("it is open").0.slides().len());
        for page in pages {
            match page.content {
                PageContent::Title(_) => view = None,
                PageContent::Inside { text, .. } => {
                    assert!(*view.get_or_insert(true), "{}", text.title)
                }
                PageContent::Step { is_etcd_view, text, .. } => {
                    assert_eq!(*view.get_or_insert(is_etcd_view), is_etcd_view, "{}", text.title);
                }
            }
        }
    }
}

#[test]
fn the_pages_and_the_pictures_of_a_lesson_have_the_same_large_diagrams() {
    let mut store = in_lecture("08:a,08:b..saved", Locale::EN);
    let (mut pictures, _) = export(&store);
    pictures.retain(|picture| !picture.name.ends_with('a'));
    let pages = print(&mut store);
    assert!(pages.len() > 10 && pages.len() == pictures.len());
    for (page, picture) in pages.into_iter().zip(pictures) {
        let PageContent::Step { diagram, text, .. } = page.content else {
            panic!("the lecture has only cards");
        };
        let logs = diagram.lanes().expect("the cards have lanes");
        assert!(logs.scale >= diagram::Scale(150) && !logs.scrolls, "{}", text.title);
        assert!(lanes(&picture).lanes == logs.lanes, "{}", text.title);
    }
}

#[test]
fn each_page_and_picture_has_the_diagram_and_the_network_of_its_slide() {
    let mut store = in_lecture("01:start,02:start..back", Locale::EN);
    store.reduce(View::TogglePresentation);
    let (mut pictures, _) = export(&store);
    pictures.retain(|picture| !picture.name.ends_with('a'));
    let mut places = Vec::new();
    for (index, (page, picture)) in print(&mut store).into_iter().zip(pictures).enumerate().skip(1)
    {
        store.show_slide(index);
        let PageContent::Step { diagram, text, .. } = page.content else { panic!("{index}") };
        let place = store.screen().network_place();
        let expected = (place == Some(NetworkPlace::Main), place == Some(NetworkPlace::Card));
        assert_eq!((diagram.lanes().is_none(), text.drawing.is_some()), expected, "{index}");
        let is_network = picture.diagram.is_some_and(|it| it.lanes().is_none());
        assert_eq!((is_network, picture.drawing.is_some()), expected, "{index}");
        places.extend(place);
    }
    assert!(places.contains(&NetworkPlace::Main) && places.contains(&NetworkPlace::Card));
}

#[test]
fn an_image_of_a_slide_is_its_picture_in_the_archive() {
    let mut store = in_lecture("01:start,02:start..back", Locale::EN);
    let (all, _) = export(&store);
    store.reduce(crate::action::Export::Png);
    assert!(store.view.slides.is_running());
    assert_eq!(export(&store).0, all[1..2]);
}

#[test]
fn the_pictures_of_a_run_have_its_diagram() {
    let store = Store::with_options(&[("scenario", "split-vote"), ("diagram", "network")]);
    let (pictures, _) = export(&store);
    assert!(pictures.len() > 1);
    assert!(pictures.iter().all(|it| matches!(it.diagram, Some(Marks::Network(_)))));
}

#[test]
fn a_card_about_the_ready_loop_keeps_its_drawing_on_paper_and_in_a_picture() {
    let mut store = in_lecture("05:start,05:news..taken", Locale::EN);
    let (pictures, _) = export(&store);
    let mut has_drawing = Vec::new();
    for (index, (page, picture)) in print(&mut store).into_iter().zip(pictures).enumerate() {
        store.show_slide(index);
        let shown = inside::in_place_of_logs(store.scene(), store.screen(), &store.playback);
        let printed = match page.content {
            PageContent::Inside { drawing, .. } => Some(drawing),
            _ => None,
        };
        assert_eq!([printed.as_deref(), picture.inside.as_deref()], [shown.as_ref(); 2]);
        has_drawing.push(picture.diagram.is_none());
    }
    assert_eq!(has_drawing, [true, false, true]);
}

/// Prints the open lecture. Returns how many commands its pages name that are in some log, and
/// those that the page's diagram lacks.
fn unprinted_commands(store: &mut Store) -> (usize, Vec<String>) {
    let (mut named, mut missing) = (0, Vec::new());
    for (index, page) in print(store).into_iter().enumerate() {
        let PageContent::Step { text, diagram, .. } = page.content else { continue };
        let Some(logs) = diagram.lanes() else { continue };
        store.show_slide(index);
        let lab = store.lab();
        let entries = lab.nodes().into_iter();
        let entries = entries.flat_map(|it| lab.entries(it.id, it.log.first..=it.log.last));
        let mut commands = Vec::from_iter(entries.map(|entry| entry.text.to_string()));
        commands.sort();
        commands.dedup();
        let prose = text.body.iter().fold(text.title.clone(), |all, it| all + " " + &it.text());
        let words = Vec::from_iter(prose.split(|c: char| !c.is_ascii_alphanumeric() && c != '='));
        commands.retain(|command| command.contains('=') && words.contains(&command.as_str()));
        named += commands.len();
        let cells = logs.all(Role::Cell).chain(logs.all(Role::DeletedCell));
        let in_cells = cells.map(|it| String::from_iter(it.texts().skip(1).map(|it| &*it.words)));
        let drawn = Vec::from_iter(in_cells.chain(logs.words(Role::Caption)));
        commands.retain(|command| !drawn.iter().any(|it| it.ends_with(command)));
        missing.extend(commands.iter().map(|command| format!("{command} in “{}”", text.title)));
    }
    (named, missing)
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn a_prepared_lecture_prints_the_commands_that_its_texts_name() {
    for lecture in path::lectures() {
        let (named, missing) = unprinted_commands(&mut in_lecture(lecture.name, Locale::EN));
        assert!(named > 0 && missing.is_empty(), "{}: {named}, {missing:#?}", lecture.name);
    }
}

#[test]
fn an_own_run_of_five_nodes_prints_the_commands_that_its_texts_name() {
    let script = "cluster nodes=5
        # n1 is the leader.\ncampaign 1\nrun until quiet\nmark elected
        # All nodes commit x=1.\npropose 1 x=1\nrun until quiet\nmark first
        # Only n2 gets y=2 and z=3.\npartition (1,2) (3,4,5)
        propose 1 y=2\npropose 1 z=3\nrun 100ms\nmark minority
        # n3 commits a=4 after x=1, but n1 still has y=2.\ncampaign 3\nrun 300ms
        propose 3 a=4\nrun 300ms\nmark majority
        # The heal leaves x=1 and a=4.\nheal\nrun 1s\nmark healed";
    let figure_8 = include_str!("../../../../sim/scenarios/figure-8.raft");
    for (script, depth) in [(script, "etcd"), (script, "paper"), (figure_8, "etcd")] {
        let mut store = Store::with_options(&[("depth", depth), ("keys", "page")]);
        store.open_script_text(script);
        assert_eq!(store.view.script.error, None);
        store.reduce(Lecture::Add(Addition::Marks));
        store.reduce(Lecture::OpenSaved(1, 0));
        assert!(store.current_slide().is_some());
        let (named, missing) = unprinted_commands(&mut store);
        assert!(named > 3 && missing.is_empty(), "{depth}: {named}, {missing:#?}");
    }
}
