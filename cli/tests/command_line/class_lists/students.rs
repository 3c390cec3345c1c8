//! Points go to the right student, or the row or a warning says why not.
use super::{PARTLY, class};
use crate::support::assert_like;
use expect_test::expect;

const CHECK: &str = "check --links a.csv --assignment links.csv";
const LISTED: &str = "name,student id,link\nAda Lee,1001,FULL\nBen Ito,1002,FULL";

#[test]
fn a_row_with_the_id_of_one_student_and_the_name_of_another_is_refused() {
    let links = "name,student id,link\nAda Lee,1002,FULL\nBen Ito,1002,PARTLY";
    let dir = class("students-wrong-id", links, LISTED);
    expect![[r#"
        who,challenge,result,inputs,par,why,score,points,name,student id
        Ada Lee,exercise 2 easy,refused,,,"the email or ID belongs to Ben Ito, but the row also matches Ada Lee; correct it",,0,Ada Lee,
        Ben Ito,exercise 2 easy,not reached,,,"wrong: winners, entry 3:1",71%,71,Ben Ito,1002
        Ada Lee,exercise 2 easy,refused,,,"nothing was handed in; line 2 might be this student's submission",,0,Ada Lee,1001
    "#]].assert_eq(&dir.exits(1, &format!("{CHECK} --csv")).out.replace('\r', ""));
    expect![[r#"
        who      challenge        result       inputs  par  score  why
        Ada Lee  exercise 2 easy  reached                   100%   same email or ID as Ben Ito on line 3
        Ben Ito  exercise 2 easy  not reached               71%    wrong: winners, entry 3:1; same email or ID as Ada Lee on line 2
        1 of 2 submissions reached the goal
    "#]].assert_eq(&dir.exits(1, "check --links a.csv").out);
}

#[test]
fn an_id_needs_a_similar_name_or_a_second_identifier() {
    let listed = "name,email,student id,link\nAda Lee,a@x,1,FULL\nBéla Lee,b@x,2,FULL";
    for (cells, why) in [
        ("B. Lee,,2", ""),
        ("bela,,２", ""),
        (",,2", ""),
        ("Bob,b@x,2", ""),
        ("A. Lee,,2", "in links.csv, this email or ID belongs to Béla Lee"),
        (
            "Bob,a@x,2",
            "the email or ID belongs to Ada Lee, but the row also matches Béla Lee; correct it",
        ),
    ] {
        let links = format!("name,email,student id,link\n{cells},FULL");
        let printed = class("students-similar", &links, listed).exits(1, CHECK).out;
        let row = printed.lines().nth(1).expect("there is a row");
        let found = row.rsplit("  ").next().filter(|last| *last != "100%");
        assert_eq!(found.unwrap_or_default().trim(), why, "{cells}");
    }
}

#[test]
fn each_submission_of_a_student_is_numbered() {
    let links = "Name,Email,Link\nAda Lee,a@x,PARTLY\nLi,l1@x,FULL\nAda,A@x,FULL\nLi,l2@x,FULL\n\
        Ada Lee,,none\nBo,,FULL\nbo,,FULL";
    let dir = class("students-repeats", links, "Ada Lee,a@x,FULL");
    expect![[r#"
        who        challenge        result       inputs  par  score  why
        Ada Lee    exercise 2 easy  not reached               71%    wrong: winners, entry 3:1; submission 1 of 3
        Li (l1@x)  exercise 2 easy  reached                   100%
        Ada        exercise 2 easy  reached                   100%   submission 2 of 3
        Li (l2@x)  exercise 2 easy  reached                   100%
        Ada Lee                     refused                          no link found on this line; submission 3 of 3
        Bo         exercise 2 easy  reached                   100%   submission 1 of 2
        bo         exercise 2 easy  reached                   100%   submission 2 of 2
        5 of 7 submissions reached the goal
    "#]].assert_eq(&dir.exits(1, "check --links a.csv").out);
    let numbers = "…submission 1 of 3\n…submission 2 of 3\n…submission 3 of 3\n…";
    assert_like(&dir.exits(1, CHECK).out, numbers);
}

#[test]
fn namesakes_without_ids_keep_a_row_each() {
    let listed = "name,link\nLi Wei,FULL\nLi Wei,FULL\nBo Chen,FULL";
    let dir = class("students-namesakes", "Li Wei FULL\nBo Chen FULL", listed);
    expect![[r#"
        who      challenge        result   inputs  par  score  why
        Li Wei   exercise 2 easy  reached               100%   lines 2 and 3 of links.csv have this name, so add an email or ID
        Bo Chen  exercise 2 easy  reached               100%
        Li Wei   exercise 2 easy  refused                      nothing was handed in; lines 2 and 3 of links.csv have this name, so add an email or ID
        2 of 3 submissions reached the goal
    "#]].assert_eq(&dir.exits(1, CHECK).out);
}

#[test]
fn composed_and_combining_accents_are_the_same_name() {
    let links = "Pre\u{301}nom,Nom,Link\nJose\u{301},Garci\u{301}a,FULL";
    class("students-accents", links, "José García FULL").exits(0, CHECK);
}

#[test]
fn a_first_row_that_might_be_a_student_is_named() {
    for (top, below) in [
        ("Chi Wu,my link does not work", "Ada,FULL"),
        ("Chi Wu,not submitted,none", "Ada,a@x,FULL"),
        ("Chi Wu,sent by email,no link", "Ada,a@x,FULL"),
    ] {
        let dir = class("students-first-row", &format!("{top}\n{below}"), "");
        let warning = format!("a.csv:1: warning: skipped `{top}` as a header;…");
        assert_like(&dir.exits(0, "check --links a.csv").err, &warning);
    }
    let dir = class("students-first-row", "Week 5\nName,Link\nAda,FULL", "");
    assert_eq!(dir.exits(0, "check --links a.csv").err, "");
}

#[test]
fn summary_rows_are_not_students_in_any_language() {
    let canvas = "Student,ID,SIS User ID,SIS Login ID,Section,Raft (1)\nROW\nAda,11,,ada,CS1,FULL";
    let moodle = "Nachname;Vorname;E-Mail-Adresse;Antwort 1\nLee;Ada;a@x;FULL\nROW";
    for (table, row, is_known) in [
        (canvas, ",,,,,Manual Posting", true),
        (canvas, ",,,,,Publication manuelle", false),
        (canvas, "  Points possibles,,,,,100", false),
        (moodle, "Gesamtdurchschnitt;;;", true),
        (moodle, "Moyenne globale;;;7,5", false),
    ] {
        let dir = class("students-summaries", &table.replace("ROW", row), "");
        let warning = dir.exits(0, "check --links a.csv").err;
        assert_eq!(warning.contains("as a summary row"), !is_known, "{row}");
    }
    for (table, row) in [
        (moodle, "Wu;Chi;;"),
        (moodle, &format!("Wu;;;{PARTLY}")),
        ("Name,Email,Link\nAda,a@x,FULL\nROW", "Wu,,"),
    ] {
        let dir = class("students-summaries", &table.replace("ROW", row), "");
        assert_like(&dir.exits(1, "check --links a.csv").out, "…Wu…1 of 2…");
    }
}

#[test]
fn name_columns_with_unknown_headings_are_joined_by_a_space() {
    let list = "Vardas;Pavardė;Nuoroda\nEglė;Petrauskaitė;FULL";
    let printed = class("students-unknown-names", list, "").exits(0, "check --links a.csv");
    assert_like(&printed.out, "who…\nEglė Petrauskaitė  …");
}

#[test]
fn an_id_that_looks_like_a_date_is_not_the_time_of_submission() {
    let list = "Zaman,E-posta,Öğrenci No,Link\n2026-11-02 09:15,y@uni.example,20261001,PARTLY
2026-11-03 09:15,s@uni.example,20261002,FULL\n2026-11-13 22:10,y@uni.example,20261001,FULL";
    let dir = class("students-id-as-time", list, "");
    // The unknown headings get a warning.
    let printed = dir.exits(1, "check --links a.csv --gradebook moodle:7");
    let points = printed.out.lines().skip(1).filter_map(|line| line.split(',').nth(2));
    assert_eq!(Vec::from_iter(points), ["5", "7"], "{}{}", printed.out, printed.err);
}
