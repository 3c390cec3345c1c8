//! Without an assignment, a gradebook has points only if all links are for one activity.
use super::certainty::points;
use super::gradebook::export;
use super::{EXERCISE, class};
use crate::attempts::{lesson, perfect, url};
use crate::support::assert_like;

const PRACTICE: &str = "?practice=7&v=1&predict=vote&answers=grant,deny,deny";

fn list(first: &str, second: &str) -> String {
    format!("Name,Email,Link\nAda,a@x,\"{first}\"\nBen,b@x,\"{second}\"\nChi,c@x,")
}

fn perfect_lesson(id: &str) -> String {
    url(&perfect(lesson(id), &[id]).to_link())
}

#[test]
fn links_of_different_activities_leave_out_every_student_with_a_result() {
    let harder = EXERCISE.replace("easy", "hard");
    let other_kind = "?practice=7&v=1&predict=commit&answers=-,-,-,-";
    for (first, second) in [
        (&*perfect_lesson("exam-heart"), &*perfect_lesson("01-one-leader-one-log")),
        (&harder, EXERCISE),
        (PRACTICE, other_kind),
        (PRACTICE, "FULL"),
    ] {
        let dir = class("activities-several", &list(first, second), "");
        let printed = export(&dir, 1, "moodle:7");
        assert_eq!(points(&printed), "Chi 0, Ada out, Ben out", "{printed}");
        assert!(printed.contains("(line 2)") && printed.contains("(line 3)"), "{printed}");
        assert_like(&printed, "…--assignment…");
    }
}

#[test]
fn a_lesson_that_the_grader_lacks_might_be_the_assigned_activity() {
    let own = url(&perfect(lesson("own"), &[]).to_link());
    let printed = export(&class("activities-unknown", &list(&own, "FULL"), ""), 1, "moodle:7");
    assert_eq!(points(&printed), "Chi 0, Ada out, Ben out", "{printed}");
}

#[test]
fn an_assignment_says_which_activity_counts() {
    let assigned = "Ada,a@x,FULL\nBen,b@x,FULL\nChi,c@x,FULL";
    let dir = class("activities-assigned", &list("PARTLY", PRACTICE), assigned);
    let printed = export(&dir, 1, "moodle:7 --assignment links.csv");
    assert_eq!(points(&printed), "Ada 5, Ben 0, Chi 0");
}

#[test]
fn the_variants_of_one_activity_need_no_assignment() {
    let revealed = "?practice=8&v=1&predict=vote&answers=-,-,-";
    for (first, second, expected) in
        [("PARTLY", EXERCISE, "Ada 5, Ben 7, Chi 0"), (PRACTICE, revealed, "Ada 7, Ben 0, Chi 0")]
    {
        let printed =
            export(&class("activities-variants", &list(first, second), ""), 1, "moodle:7");
        assert_eq!(points(&printed), expected, "{printed}");
    }
}
