use super::*;

/// Has one lesson, which is built in and also at a URL.
struct OneLesson;

const URL: &str = "get?a=1&b=c/";

impl Lessons for OneLesson {
    fn built_in(&self, name: &str) -> Option<&'static str> {
        ["01", "01-x"].contains(&name).then_some("01-x")
    }

    fn cards(&self, target: &str) -> Option<Vec<&str>> {
        ["01-x", URL].contains(&target).then(|| vec!["a", "b", "c", "d"])
    }
}

fn card(name: &str) -> Slide {
    Slide::Card { lesson: "01-x".to_owned(), name: name.to_owned() }
}

fn step(position: usize) -> Slide {
    let run = Run { script: "cluster nodes=3\n".to_owned(), simulator: 2, is_etcd_view: true };
    Slide::Step(
        Rc::new(run),
        Mark {
            position,
            caption: format!("ok: 100%; <b>{position}</b> 任期"),
            picture: Vec::new(),
        },
    )
}

fn every_kind() -> Vec<Slide> {
    let title = Slide::Title(Title { heading: "a;b=c".to_owned(), line: String::new() });
    let custom = Slide::Card { lesson: URL.to_owned(), name: "b".to_owned() };
    let script = PathStep { target: "run.raft".to_owned(), cards: vec!["a..b".to_owned()] };
    let missing = Slide::Missing("01-x:gone".to_owned());
    let cards = ["a", "b", "d"].map(card);
    [&cards[..], &[title, step(3), step(9), custom, Slide::Source(script), missing]].concat()
}

fn deck(slides: &[Slide]) -> Deck {
    Deck::new("Week 5".to_owned(), slides, Vec::new())
}

fn link(slides: &[Slide]) -> LectureLink {
    deck(slides).write(&OneLesson).expect("the lecture is short")
}

#[test]
fn slides_in_any_order_survive_their_link() {
    let kinds = every_kind();
    for code in 0..kinds.len().pow(3) {
        let slide = |place| kinds[code / kinds.len().pow(place) % kinds.len()].clone();
        let slides = [0, 1, 2].map(slide);
        let read = LectureLink::parse(&link(&slides).to_url("&slide=2"));
        let contents = read.contents().expect("the link is intact");
        let outline = Outline::of_link(&read.path, &contents.items, &OneLesson);
        assert_eq!((&contents.name[..], &outline.slides[..]), ("Week 5", &slides[..]));

        let on_path = slides.iter().zip(&outline.steps).filter(|(_, step)| step.is_some());
        let on_path: (Vec<_>, Vec<_>) = on_path.map(|(slide, step)| (slide.clone(), *step)).unzip();
        let plain = Outline::of_path(&outline.path, &|_| None, &OneLesson);
        assert_eq!((plain.slides, plain.steps), on_path);
    }
}

#[test]
fn a_cut_link_keeps_its_cards_and_all_numbers() {
    let whole = link(&[step(1), step(2), step(3), card("c")]);
    assert_eq!(whole.path, "@1:1..3,01-x:c");
    for length in 0..whole.fragment.len() {
        let cut = LectureLink { fragment: whole.fragment[..length].to_owned(), ..whole.clone() };
        assert!(cut.is_composed());
        assert_eq!(cut.contents(), Err(LectureLinkError::Damaged));
    }
    let outline = Outline::of_link(&whole.path, &[], &OneLesson);
    assert_eq!((outline.mistakes.len(), &outline.slides[3]), (3, &card("c")));
    assert_eq!(LectureLink::parse("?path=@1#l2.x").contents(), Err(LectureLinkError::Newer));
}

#[test]
fn a_mistyped_plain_path_is_reported_and_shows_the_cards_that_it_is_graded_on() {
    for (path, count, mistake) in [
        ("01:c..a", 4, Mistake::WholeLesson("01-x:c..a".to_owned())),
        ("01:a,nope", 4, Mistake::WholeLesson("01-x:nope".to_owned())),
        ("01:a,d..c", 1, Mistake::Reversed("01-x:d..c".to_owned())),
    ] {
        let outline = Outline::of_path(path, &|_| None, &OneLesson);
        assert_eq!((outline.slides.len(), outline.mistakes), (count, vec![mistake]));
    }
}

#[test]
fn the_number_of_slides_is_limited() {
    let outline = Outline::of_link("@1:1..999999999,@2:1..999999999,01", &[], &OneLesson);
    assert_eq!(outline.slides.len(), SLIDE_LIMIT);
    let cards = vec![card("a"); SLIDE_LIMIT + 1];
    assert_eq!(deck(&cards).write(&OneLesson), Err(LectureLinkError::TooLong));
}

#[test]
fn words_stay_on_their_slides_even_if_a_card_repeats_or_its_lesson_is_unknown() {
    struct NoCards;
    impl Lessons for NoCards {
        fn built_in(&self, name: &str) -> Option<&'static str> {
            OneLesson.built_in(name)
        }
        fn cards(&self, _: &str) -> Option<Vec<&str>> {
            None
        }
    }
    let plain = [every_kind(), every_kind()].concat();
    let mut deck = deck(&plain);
    for (index, slide) in deck.slides.iter_mut().enumerate() {
        slide.words.note = format!("a:b;\n{index}");
    }
    let noted = deck.write(&OneLesson).unwrap();
    assert!(noted.is_fully_readable());
    assert_eq!(noted.without_notes(), link(&plain));
    let rewritten = Deck::read(&noted, &NoCards).write(&NoCards).unwrap();
    assert_eq!(Deck::read(&rewritten, &OneLesson), deck);
}
