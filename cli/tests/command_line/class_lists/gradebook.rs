//! Tests of `raftglass check --links --gradebook`.
use super::class;
use crate::attempts::{lesson, perfect, url};
use crate::support::{TestDir, assert_like};
use expect_test::expect;

const CANVAS: &str = "Student,ID,SIS User ID,SIS Login ID,Section,Link\n,,,,,Manual Posting\n\
    Points Possible,,,,,100\n\"Lee, Ada\",51,,a@x,B,FULL\nBen Ito,52,S2,b@x,B,FULL\n\
    Li Wei,53,,,B,FULL\nLi Wei,54,,,B,FULL\nDan,55,,,B,FULL";

/// Returns the file, followed by the notes about students and the warnings.
#[track_caller]
pub(super) fn export(dir: &TestDir, code: i32, options: &str) -> String {
    let printed = dir.exits(code, &format!("check --links a.csv --gradebook {options}"));
    printed.out.replace('\r', "") + &remarks(&printed.err)
}

/// Returns stderr without the notes about the whole list and the numbers of students.
pub(super) fn remarks(errors: &str) -> String {
    let is_remark =
        |line: &&str| !line.starts_with("a.csv: note: ") && !line.ends_with(" left out\n");
    errors.split_inclusive('\n').filter(is_remark).collect()
}

#[test]
fn moodle_gets_the_first_valid_link_of_each_student_scaled_to_the_maximum() {
    let links = "Name,ID number,Email address,Link\nAda,1,a@x,\nBen,,b@x,FULL PARTLY\n\
        Ada,1,a@x,PARTLY\nAda,1,a@x,FULL\nChi,3,c@x,\nDan,4,d@x,FULL";
    let dir = class("gradebook-moodle", links, "");
    expect![[r#"
        who,Email address,a,why
        Ada,a@x,7.14,"wrong: winners, entry 3:1; submission 2 of 3"
        Ben,b@x,10,link 1 of 2
        Chi,c@x,0,no link found on this line
        Dan,d@x,10,
        note: Ada: 7.14 points for the first valid link (line 4)
        note: Ben: 10 points for the first valid link (line 3)
        note: Chi: 0 points: no link found on this line
    "#]]
    .assert_eq(&export(&dir, 1, "moodle:10 --order oldest-first"));
    assert_like(&export(&dir, 1, "moodle:2.5 --order oldest-first"), "…a@x,1.79,…b@x,2.5,…");
}

#[test]
fn canvas_gets_its_own_student_columns_and_the_points_possible() {
    let form = "ID,Email,Name,Link\n52,a@x,Ada Lee,PARTLY\n53,b@x,Ben,FULL\n54,,Li Wei,FULL";
    let dir = class("gradebook-canvas", form, CANVAS);
    expect![[r#"
        Student,ID,SIS User ID,SIS Login ID,Section,a
        Points Possible,,,,,7
        "Lee, Ada",51,,a@x,,5
        Ben Ito,52,S2,b@x,,7
        Dan,55,,,,0
        note: Dan: 0 points: nothing was handed in
        warning: Li Wei: line 4 is not counted: several students in links.csv match; add an email or ID
        warning: Li Wei: left out: line 4 might be this student's submission; correct its name, email or ID, or delete it
        warning: Li Wei: left out: line 4 might be this student's submission; correct its name, email or ID, or delete it
    "#]].assert_eq(&export(&dir, 1, "canvas:7 --assignment links.csv"));
    // The numbers of a form's responses are not Canvas users.
    assert_like(&export(&dir, 2, "canvas:7"), "--gradebook: …Canvas export…");
    let dir = class("gradebook-canvas", CANVAS, "");
    expect![[r#"
        Student,ID,SIS User ID,SIS Login ID,Section,a
        Points Possible,,,,,7
        "Lee, Ada",51,,a@x,,7
        Ben Ito,52,S2,b@x,,7
        Li Wei,53,,,,7
        Li Wei,54,,,,7
        Dan,55,,,,7
    "#]]
    .assert_eq(&export(&dir, 0, "canvas:7"));
}

#[test]
fn a_doubtful_row_neither_gives_nor_takes_points() {
    let listed = "name,student id,link\nAda Lee,1,FULL\nBen Ito,2,FULL\nChi Wu,3,FULL\n\
        Dan Roe,4,FULL\nEve Orr,5,FULL";
    let links = "name,student id,link\nAda Lee,2,FULL\nBen Ito,2,PARTLY\nChi,4,FULL\n\
        Eve Orr,55,FULL\nFay,6,FULL";
    let dir = class("gradebook-doubts", links, listed);
    expect![[r#"
        who,student id,a,why
        warning: Ada Lee: line 2 is not counted: the email or ID belongs to Ben Ito, but the row also matches Ada Lee; correct it
        warning: Chi: line 4 is not counted: in links.csv, this email or ID belongs to Dan Roe
        warning: Eve Orr: line 5 is not counted: only the name matches links.csv, not the email or ID
        warning: Fay: line 6 is not counted: the student is not in links.csv
        warning: Ada Lee: left out: line 2 might be this student's submission; correct its name, email or ID, or delete it
        warning: Ben Ito: left out: line 2 might be this student's submission; correct its name, email or ID, or delete it
        warning: Chi Wu: left out: line 4 might be this student's submission; correct its name, email or ID, or delete it
        warning: Dan Roe: left out: line 4 might be this student's submission; correct its name, email or ID, or delete it
        warning: Eve Orr: left out: line 4 might be this student's submission; correct its name, email or ID, or delete it
    "#]].assert_eq(&export(&dir, 1, "moodle:7 --assignment links.csv --order oldest-first"));
}

#[test]
fn a_student_needs_one_id_that_no_other_student_has() {
    let links = "name,student id,email,link\nAda,2,,FULL\nBen,2,,FULL\nChi,,,FULL\n\
        Dan,4,d@x,FULL\nDan,5,d@x,FULL\nEve,6,,FULL\n,7,,FULL\n,,g@x,FULL\n,7,g@x,FULL";
    let dir = class("gradebook-ids", links, "");
    expect![[r#"
        who,student id,a,why
        Eve,6,1,
        warning: Ada: left out: line 2 has the same email or ID as Ben on line 3; use one name on both lines, or correct the email or ID
        warning: Ben: left out: line 3 has the same email or ID as Ada on line 2; use one name on both lines, or correct the email or ID
        warning: Chi: left out: "student id" on line 4 has no usable value; fill it in
        warning: Dan: left out: "student id" has different values on lines 5, 6; correct them
        warning: 7: left out: another student has the same "email" as lines 8, 10; correct it
        warning: g@x: left out: another student has the same "email" as line 9; correct it
    "#]]
    .assert_eq(&export(&dir, 0, "moodle:1"));
}

#[test]
fn a_later_attempt_is_pointed_out() {
    let mut attempt = perfect(lesson("exam-heart"), &["exam-heart"]);
    attempt.number = 2;
    let links = format!("Ada,a@x,{}", url(&attempt.to_link()));
    let printed = export(&class("gradebook-attempt", &links, ""), 0, "moodle:5");
    assert_like(&printed, "…\nnote: Ada: 5 points: attempt 2\n");
}

#[test]
fn unusable_options_and_lists_are_errors() {
    let dir = class("gradebook-errors", "Ada FULL", "");
    for value in ["moodle", "10", "moodle:0", "canvas:inf", "moodle:7,5", "other:1"] {
        assert_like(&export(&dir, 2, value), "error: …as in `moodle:10`…");
    }
    assert_like(&export(&dir, 2, "moodle:1 --csv"), "error: …--csv…");
    assert_like(&export(&dir, 2, "moodle:1"), "--gradebook: …email addresses…");
}
