use crate::path::{PathStep, steps};
use crate::{Attempt, Bundle, GivenAnswer, Subject};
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
    let mut attempt = Attempt::new(Subject::Path("01:a..b,https://x/y/".to_owned()), 2);
    (attempt.step, attempt.is_complete) = (1, true);
    attempt.record(answer("who", Some("1,2")));
    attempt.record(answer("why", None));
    let mut link = bundle.to_link();
    attempt.write(&mut link);
    let link = through_a_url(&link);
    assert_eq!(Attempt::from_link(&link), Some(attempt.clone()));
    assert_eq!(Bundle::from_link(&link), Some(bundle));
    assert_eq!(Bundle::from_link(&through_a_url(&attempt.to_link())), None);
}

#[test]
fn only_the_first_answer_counts_even_in_an_edited_link() {
    let mut attempt = Attempt::new(Subject::Lesson("x".to_owned()), 1);
    attempt.record(answer("who", None));
    let mut link = attempt.to_link();
    let revealed = &link.view[link.view.find(";answer").unwrap()..];
    link.view = format!("{}{revealed}:2:right", link.view);
    assert_eq!(Attempt::from_link(&link), Some(attempt));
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
        let link = Link {
            view: view.to_owned(),
            ..Link::default()
        };
        assert_eq!(Attempt::from_link(&link), None, "{view}");
    }
}

#[test]
fn a_step_names_its_lesson_and_selects_its_cards() {
    let built_in = |id: &str| (id == "01").then_some("01-x");
    let found = steps("01:a,c..,../my-lesson/", &built_in).unwrap();
    let ids = Vec::from_iter(found.iter().map(PathStep::lesson_id));
    assert_eq!(ids, [Some("01-x"), Some("my-lesson")]);
    let names = ["a", "b", "c", "d"];
    assert_eq!(
        found[0].shown_cards("01-x", &names),
        Ok(vec![true, false, true, true])
    );
    assert_eq!(found[0].shown_cards("01-x", &["a"]), Err("c".to_owned()));
    assert_eq!(found[1].shown_cards("my-lesson", &names), Ok(vec![true; 4]));
}
