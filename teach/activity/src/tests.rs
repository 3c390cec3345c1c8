use crate::path::{PathStep, steps};
use crate::{
    Attempt, Bundle, Coursework, GivenAnswer, PracticeLink, PracticeLinkError, ResultLink,
    ResultLinkError, lesson_id,
};
use course::lesson::Kind;
use course::link::Link;

const AWKWARD: &str = "a;b:c=d%3B\r\n中 \\\n";

fn answer(card: &str, given: Option<&str>) -> GivenAnswer {
    GivenAnswer {
        lesson: AWKWARD.to_owned(),
        card: card.to_owned(),
        given: given.map(str::to_owned),
        is_right: given.is_some(),
    }
}

fn through_a_url(link: &Link) -> Link {
    Link::parse(&link.encode().unwrap()).unwrap()
}

#[test]
fn an_attempt_and_a_lesson_share_a_link_whatever_they_contain() {
    let bundle = Bundle {
        id: AWKWARD.to_owned(),
        kind: Kind::Challenge,
        script: "cluster nodes=3\n".to_owned(),
        texts: vec![("en".to_owned(), AWKWARD.to_owned())],
    };
    let mut attempt = Attempt::new(Coursework::Path("01:a..b,https://x/y/".to_owned()), 2);
    (attempt.step, attempt.is_complete) = (1, true);
    attempt.record(answer("who", Some("1,2")));
    attempt.record(answer("why", None));
    let mut link = bundle.to_link();
    attempt.write(&mut link);
    let link = through_a_url(&link);
    assert_eq!(Attempt::from_fields(&link.view), Some(attempt.clone()));
    assert_eq!(Bundle::from_link(&link), Some(bundle));
    assert_eq!(Bundle::from_link(&through_a_url(&attempt.to_link())), None);
}

#[test]
fn only_the_first_answer_counts_even_in_an_edited_link() {
    let mut attempt = Attempt::new(Coursework::Lesson("x".to_owned()), 1);
    attempt.record(answer("who", None));
    let mut link = attempt.to_link();
    let revealed = &link.view[link.view.find(";answer").unwrap()..];
    link.view = format!("{}{revealed}:2:right", link.view);
    assert_eq!(Attempt::from_fields(&link.view), Some(attempt));
}

#[test]
fn a_malformed_attempt_is_none() {
    for view in [
        "",
        "challenge=01-two-leaders",
        "attempt=lesson:x:1",
        "attempt=quiz:x:1;at=0::open",
        "attempt=lesson:x:-1;at=0::open",
        "attempt=lesson:x:1;at=0::open;answer=x",
    ] {
        assert_eq!(Attempt::from_fields(view), None, "{view}");
    }
}

#[test]
fn a_step_names_its_lesson_and_selects_its_cards() {
    let built_in = |id: &str| ["01", "01-x"].contains(&id).then_some("01-x");
    let found = steps("01:a,c..,../my-lesson/", &built_in).unwrap();
    let ids = Vec::from_iter(found.iter().map(PathStep::lesson_id));
    assert_eq!(ids, [Some("01-x"), Some("my-lesson")]);
    let names = ["a", "b", "c", "d"];
    assert_eq!(found[0].shown_cards("01-x", &names), Ok(vec![true, false, true, true]));
    assert_eq!(found[0].shown_cards("01-x", &["a"]), Err("c".to_owned()));
    assert_eq!(found[1].shown_cards("my-lesson", &names), Ok(vec![true; 4]));
}

fn practice(query: &str) -> Result<PracticeLink, PracticeLinkError> {
    match ResultLink::parse(query) {
        Ok(ResultLink::Practice(link)) => Ok(link),
        Err(ResultLinkError::Practice(error)) => Err(error),
        other => panic!("{query} is not a practice link: {other:?}"),
    }
}

#[test]
fn a_practice_link_is_written_as_it_is_read_and_survives_being_stored() {
    for query in [
        "?practice=4711&v=1&answers=deny,accept7,-",
        "?practice=7&v=1&predict=hint,next",
        "?practice=7&v=1&attempt=2&answers=-,4&predict=hint",
    ] {
        let link = practice(query).unwrap();
        assert_eq!(link.to_string(), query);
        let stored = Attempt::from_fields(&link.to_attempt().to_link().view).unwrap();
        let mut restored = link.unanswered();
        restored.restore(&stored);
        assert_eq!(restored, link);
    }
    assert_eq!(practice("?predict&practice=7"), practice("?practice=7&v=1"));
    let escaped = practice("?practice=7&answers=deny%2C4");
    assert_eq!(escaped, practice("?practice=7&answers=deny,4"));
}

#[test]
fn an_invalid_practice_link_names_its_fault() {
    use PracticeLinkError::{Answer, Attempt, Kind, Seed, Version};
    for (query, error) in [
        ("?practice=x", Seed("x".to_owned())),
        ("?practice=x&v=9", Version("9".to_owned())),
        ("?practice=1&predict=vote,hints", Kind("hints".to_owned())),
        ("?practice=1&attempt=0", Attempt("0".to_owned())),
        ("?practice=1&answers=4,maybe", Answer("maybe".to_owned())),
    ] {
        assert_eq!(practice(query), Err(error));
    }
}

#[test]
fn a_derived_id_depends_on_the_title_and_the_script_but_not_on_line_ends_or_file_order() {
    let text = |tag: &str, title: &str| (tag.to_owned(), format!("# {title}\n\n## a: A\n\nB.\n"));
    let (english, chinese) = (text("en", "Week 2: Votes!"), text("zh", "第二周"));
    let id = lesson_id::derive("cluster\nmark a\n", &[chinese.clone(), english.clone()]);
    assert_eq!(id, "week-2-votes-1a9b86");
    assert_eq!(lesson_id::derive("cluster\r\nmark a", &[english, chinese.clone()]), id);
    assert_eq!(lesson_id::derive("cluster mark a", &[chinese]), "第二周-1a9b86");
    assert!(!lesson_id::is_derived_from(&id, "cluster\nmark b\n"));
}
