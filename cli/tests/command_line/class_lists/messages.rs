//! The stderr of `--gradebook` ends with what the lecturer has to do, and the numbers of students.
use super::class;
use crate::support::assert_like;
use expect_test::expect;

const CHECK: &str = "check --links a.csv --gradebook moodle:7";

#[test]
fn notes_come_before_warnings_and_the_numbers_come_last() {
    let list = "Name,Email,Partner,Link\nAda,a@x,,#r1.eN\nBen,b@x,Eve,FULL\nChi,c@x,,\n\
        Dan,d@x,,\nDan,d@x,,PARTLY";
    let dir = class("messages-order", list, "");
    expect![[r#"
        a.csv: note: read the links in column D `Link`; ordered by the lines in any order
        a.csv: note: graded `exercise 2 easy` (2 links)
        note: Chi: 0 points: no link found on this line
        note: Dan: 5 points for the first valid link (line 6)
        a.csv:3: warning: skipped the partner `Eve`; add a row for each student
        warning: Ada: line 2 is not counted: the link is damaged: part of it is missing or was changed
        warning: Ada: left out: the link on line 2 is incomplete; replace it with the whole link, or delete it
        3 students written, 1 left out
    "#]].assert_eq(&dir.exits(1, CHECK).err);
    dir.write("taken/file", "");
    assert!(!dir.exits(2, &format!("{CHECK} --out taken")).err.contains("students written"));
}

#[test]
fn each_doubt_about_the_list_is_one_question() {
    let list = "Aika,Name,Email,Vastaus,Palaute\n2/11/2026 9:00,Ada,a@x,PARTLY,\n\
        1/12/2026 9:00,Ada,a@x,FULL,\n2/12/2026 9:00,Ben,b@x,,FULL\n3/12/2026 9:00,Chi,c@x,FULL,";
    let dir = class("messages-questions", list, "");
    expect![[r#"
        a.csv: note: read the links in column D `Vastaus` or column E `Palaute`; ordered by the times in column A `Aika`
        a.csv: note: graded `exercise 2 easy` (4 links)
        warning: Ada; Ben; Chi: left out: the points depend on how the list is read
          Where are the students' links? Grade again with one of these options:
            --link-column D                  column D `Vastaus`
            --link-column E                  column E `Palaute`
            --link-column D --link-column E  column D `Vastaus` and column E `Palaute`
          What shows which submission came first? Grade again with one of these options:
            --order A:dmy  the times in column A `Aika` as day/month/year
            --order A:mdy  the times in column A `Aika` as month/day/year
        0 students written, 3 left out
    "#]].assert_eq(&dir.exits(1, CHECK).err);
    let answered = dir.exits(1, &format!("{CHECK} --link-column D --order A:dmy")).err;
    assert!(!answered.contains("warning"), "{answered}");
    assert_like(&answered, "…\n3 students written, 0 left out\n");
}

#[test]
fn a_student_with_two_spellings_is_left_out_once() {
    let list = "Name,Email,Link\nIşıl Kaya,i@x,PARTLY\nIsil Kaya,i@x,FULL\nBen,b@x,FULL";
    for (list, expected) in [
        (list, "…Işıl Kaya: left out: line 2…line 3; use one name…1 student written, 1 left out\n"),
        (
            &list.replace("Isil Kaya,i@x,FULL", "Işıl Kaya,i@x,PARTLY"),
            "…\n2 students written, 0 left out\n",
        ),
        (&list.replace("Isil Kaya", "Chi"), "…Chi: left out…\n1 student written, 2 left out\n"),
    ] {
        assert_like(&class("messages-spellings", list, "").exits(1, CHECK).err, expected);
    }
}

#[test]
fn a_list_without_any_result_gets_a_warning() {
    let dir = class("messages-no-result", "Name,Email,Link\nAda,a@x,", "");
    assert_like(&dir.exits(1, CHECK).err, "…warning: no link is a valid result…");
}
