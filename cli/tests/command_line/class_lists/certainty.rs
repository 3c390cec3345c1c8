//! A gradebook has a student's points only if they are certain.
use super::class;
use super::gradebook::export;
use crate::attempts::{lesson, perfect, url};
use crate::support::assert_like;
use expect_test::expect;

const LISTED: &str = "Name,Email,Student ID,Link\nIvy Fox,i@x,1,FULL\nJon Gray,j@x,2,FULL\n\
    Kim Hall,k@x,3,FULL";
const ASSIGNED: &str = "moodle:7 --assignment links.csv";

/// A practice set with three questions, of which this link has two right.
const PRACTICE: &str = "?practice=7&v=1&predict=vote&answers=grant,deny,-";

/// Returns each student's name and points in a Moodle file, or the name and `out` if a warning says
/// that the student was left out.
pub(super) fn points(printed: &str) -> String {
    let is_message = |line: &&str| line.contains("note: ") || line.contains("warning: ");
    let file = String::from_iter(printed.split_inclusive('\n').take_while(|it| !is_message(it)));
    let written = csv::Reader::from_reader(file.as_bytes()).into_records().map(|row| {
        let row = row.expect("the file is CSV");
        format!("{} {}", &row[0], &row[row.len() - 2])
    });
    let omissions =
        printed.lines().filter_map(|it| it.strip_prefix("warning: ")?.split_once(": left out: "));
    let left_out = omissions.flat_map(|(names, _)| names.split("; ")).map(|it| format!("{it} out"));
    Vec::from_iter(written.chain(left_out)).join(", ")
}

#[test]
fn the_points_are_the_mean_of_the_assigned_tasks() {
    let exam = url(&perfect(lesson("exam-heart"), &["exam-heart"]).to_link());
    let listed = "Name,Email,Link 1,Link 2\nIvy,i@x,FULL\nIvy,i@x,?lesson=exam-heart\nIvy,i@x,FULL\n\
        Jon,j@x,FULL,?lesson=exam-heart\nKim,k@x,?lesson=01,?lesson=exam-heart";
    let links =
        format!("Name,Email,Link\nIvy,i@x,{exam}\nIvy,i@x,PARTLY\nJon,j@x,FULL\nKim,k@x,{exam}");
    let dir = class("certainty-mean", &links, listed);
    expect![[r#"
        who,Email,a,why
        Ivy,i@x,6,"exercise 2 easy: wrong: winners, entry 3:1"
        Jon,j@x,3.5,exam-heart: nothing was handed in
        Kim,k@x,3.5,01-one-leader-one-log: nothing was handed in
        note: Jon: 3.5 points: exam-heart: nothing was handed in
        note: Kim: 3.5 points: 01-one-leader-one-log: nothing was handed in
    "#]]
    .assert_eq(&export(&dir, 1, ASSIGNED));
    let table = dir.exits(1, "check --links a.csv --assignment links.csv").out;
    assert_like(&table, "…\nJon  exam-heart …refused…nothing was handed in\n…");
}

#[test]
fn a_doubtful_row_leaves_out_each_student_whose_first_link_it_might_be() {
    for (rows, expected) in [
        ("Ivy Fix,i@x,,PARTLY\nIvy Fox,i@x,,FULL", "Jon Gray 0, Kim Hall 0, Ivy Fox out"),
        ("Ivy Fox,,2,PARTLY\nIvy Fox,,1,FULL", "Kim Hall 0, Ivy Fox out, Jon Gray out"),
        ("Ivy Fox,other@x,,PARTLY\nIvy Fox,i@x,,FULL", "Jon Gray 0, Kim Hall 0, Ivy Fox out"),
        ("Ivy Fox,i@x,,FULL\nIvy Fox,other@x,,PARTLY", "Ivy Fox 7, Jon Gray 0, Kim Hall 0"),
        ("Kay,i@x,,FULL", "Ivy Fox out, Jon Gray out, Kim Hall out"),
        ("Kay,k@home,,FULL\nIvy Fox,i@x,,PARTLY", "Ivy Fox 5, Jon Gray out, Kim Hall out"),
    ] {
        let links = format!("Name,Email,Student ID,Link\n{rows}");
        let dir = class("certainty-identity", &links, LISTED);
        let printed = export(&dir, 1, &format!("{ASSIGNED} --order oldest-first"));
        assert_eq!(points(&printed), expected, "{rows}");
    }
}

#[test]
fn a_doubtful_row_also_counts_against_a_retry_without_an_assignment() {
    for (rows, expected) in [
        ("Ivy,2,PARTLY\nJon,2,FULL\nIvy,1,FULL\nKim,3,FULL", "Kim 7, Jon out, Ivy (1) out"),
        ("Ivy,1,FULL\nIvy,,PARTLY\nIvy,2,FULL", "Ivy (1) 7, Ivy (2) out"),
    ] {
        let dir = class("certainty-no-list", &format!("Name,Student ID,Link\n{rows}"), "");
        assert_eq!(points(&export(&dir, 1, "moodle:7 --order oldest-first")), expected, "{rows}");
    }
}

#[test]
fn a_name_is_enough_if_one_list_has_addresses_and_the_other_ids() {
    let listed = "Name,Student ID,Link\nIvy Fox,1,FULL";
    let dir = class("certainty-name", "Name,Email,Link\nIvy Fox,i@x,FULL", listed);
    assert_like(&export(&dir, 0, ASSIGNED), "…\nIvy Fox,1,7,…note: Ivy Fox: …only the name…");
}

#[test]
fn attempts_and_times_decide_which_link_is_the_first() {
    for (heading, upper, lower, expected) in [
        ("Attempt", "2", "1", "Ivy 5"),
        ("Attempt", "10", "9", "Ivy 5"),
        ("Attempt", "1", "1", "Ivy out"),
        ("Timestamp", "2026/12/01 1:00:00 PM", "2026/12/01 11:00:00 AM", "Ivy 5"),
        ("Aikaleima", "2.12.2026 9:00", "3.11.2026 9:00", "Ivy 5"),
        ("Completed", "1/12/26 9:00", "30/11/26 9:00", "Ivy 5"),
        ("Completed", "2/11/26 9:00", "1/12/26 9:00", "Ivy out"),
        ("Completed", "1/12/26 9:00", "1/12/26 9:00", "Ivy out"),
        ("Completed", "1/12/26 9:00", "", "Ivy out"),
        ("Completed", "2026-12-01 9:00 CET", "2026-12-01 8:30 UTC", "Ivy out"),
        ("Completed", "yes", "yes", "Ivy out"),
    ] {
        let links =
            format!("Name,Email,{heading},Link\nIvy,i@x,{upper},FULL\nIvy,i@x,{lower},PARTLY");
        let dir = class("certainty-order", &links, "");
        assert_eq!(points(&export(&dir, 1, "moodle:7")), expected, "{links}");
    }
}

#[test]
fn equal_times_have_no_order_in_a_list_that_is_not_sorted_by_time() {
    let links = "Name,Email,Time,Link\nIvy,i@x,1/1/27 9:05,FULL\nIvy,i@x,1/1/27 9:05,PARTLY\n\
        Jon,j@x,1/1/27 9:00,FULL\nJon,j@x,1/1/27 9:00,FULL";
    expect![[r#"
        who,Email,a,why
        Jon,j@x,7,submission 1 of 2
        note: Jon: 7 points for the first valid link (line 4)
        warning: Ivy: left out: the points depend on how the list is read
          What shows which submission came first? Grade again with one of these options:
            --order C:oldest-first  the times in column C `Time`, then the lines, oldest at the top
            --order C:newest-first  the times in column C `Time`, then the lines, newest at the top
    "#]]
    .assert_eq(&export(&class("certainty-ties", links, ""), 1, "moodle:7"));
}

#[test]
fn equal_times_follow_the_lines_in_a_list_that_is_sorted_from_the_oldest() {
    let links = "Name,Email,Time,Link\nJon,j@x,1/1/27 9:00,FULL\nIvy,i@x,1/1/27 9:05,PARTLY\n\
        Ivy,i@x,1/1/27 9:05,FULL";
    assert_eq!(
        points(&export(&class("certainty-sorted", links, ""), 1, "moodle:7")),
        "Jon 7, Ivy 5"
    );
}

#[test]
fn a_cut_link_counts_only_through_a_later_link_that_completes_it() {
    let (cut, _) = PRACTICE.split_once(',').expect("it has several answers");
    let other = PRACTICE.replace("grant", "deny");
    let links = format!(
        "Name,Email,Link\nIvy,i@x,{cut}\nJon,j@x,{cut}\nJon,j@x,\"{other}\"\n\
         Jon,j@x,\"{PRACTICE}\"\nKim,k@x,{cut}\nKim,k@x,\"{other}\"\nLou,l@x,#r1.eN\n\
         Max,m@x,https://example.org/\nNia,n@x,?practice=7&v=1\nNia,n@x,\"{PRACTICE}\""
    );
    let dir = class("certainty-cut", &links, "");
    expect![[r#"
        who,Email,a,why
        Jon,j@x,2,"no misconception matches; submission 3 of 3"
        Nia,n@x,2,"no misconception matches; submission 2 of 2"
        note: Jon: line 3 is not counted: the link ends after 1 of 3 answers; no misconception matches; submission 1 of 3
        note: Jon: 2 points for the first valid link (line 5)
        note: Nia: line 10 is not counted: the link has no answers; submission 1 of 2
        note: Nia: 2 points for the first valid link (line 11)
        warning: Ivy: line 2 is not counted: the link ends after 1 of 3 answers; no misconception matches
        warning: Ivy: left out: the link on line 2 is incomplete; replace it with the whole link, or delete it
        warning: Kim: line 6 is not counted: the link ends after 1 of 3 answers; no misconception matches; submission 1 of 2
        warning: Kim: left out: the link on line 6 is incomplete; replace it with the whole link, or delete it
        warning: Lou: line 8 is not counted: the link is damaged: part of it is missing or was changed
        warning: Lou: left out: the link on line 8 is incomplete; replace it with the whole link, or delete it
        warning: Max: line 9 is not counted: no link found on this line
        warning: Max: left out: the link on line 9 is incomplete; replace it with the whole link, or delete it
    "#]].assert_eq(&export(&dir, 1, "moodle:3 --order oldest-first"));
    assert_like(&dir.exits(1, "check --links a.csv --csv").out, "…\nIvy,…,33%,33,Ivy,i@x…");
}

#[test]
fn a_lesson_that_the_grader_lacks_gives_no_points_until_it_is_passed() {
    let own = url(&perfect(lesson("own"), &[]).to_link());
    let links = format!("Name,Email,Link\nIvy,i@x,{own}\nJon,j@x,");
    let dir = class("certainty-lesson", &links, "");
    let printed = export(&dir, 1, "moodle:7");
    assert_eq!(points(&printed), "Jon 0, Ivy out");
    assert_like(&printed, "…warning: Ivy: …--challenges…");
    dir.write("own/lesson.raft", "cluster nodes=3\nmark start\n");
    assert_eq!(points(&export(&dir, 1, "moodle:7 --challenges own")), "Ivy 7, Jon 0");
}

#[test]
fn a_partner_is_named_and_gets_no_zero() {
    for (headings, partner) in [
        ("Name 1,Email 1,Name 2,Email 2", "Jon Gray,j@x"),
        ("Name,Email,Partner", "Jon Gray"),
        ("Name,Email,Name of your partner", "Jon Grey"),
    ] {
        let links = format!("{headings},Link\nIvy Fox,i@x,{partner},FULL");
        let dir = class("certainty-partner", &links, LISTED);
        let printed = export(&dir, 1, ASSIGNED);
        assert_like(&printed, "…\na.csv:2: warning: skipped the partner `Jon Gr…");
        assert_eq!(points(&printed), "Ivy Fox 7, Kim Hall 0, Jon Gray out");
    }
    let one_student = "Name,Name2,Email 1,Email 2,Partner,Link\nIvy,Ivy,i@x,i@y,none,FULL";
    assert_eq!(class("certainty-partner", one_student, "").exits(0, "check --links a.csv").err, "");
}
