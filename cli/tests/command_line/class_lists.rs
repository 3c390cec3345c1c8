//! `check --links` and `worksheet` with class lists as forms and spreadsheets export them.
mod activities;
mod certainty;
mod encodings;
mod exports;
mod gradebook;
mod messages;
mod readings;
mod students;

use crate::support::{TestDir, assert_like};
use expect_test::expect;

const EXERCISE: &str = "https://example.org/puzzle.html#exercise=6&level=easy&v=1&reachable=no";

/// Two results of one exercise, with 7 and 5 of 7 correct answers.
const FULL: &str = "#exercise=2&level=easy&v=1&reachable=yes&winners=13&fates=slslu";
const PARTLY: &str = "#exercise=2&level=easy&v=1&reachable=yes&winners=1&fates=slsuu";

/// Writes the submissions to `a.csv` and the assignment to `links.csv`. In both, `FULL` and
/// `PARTLY` stand for those links.
fn class(name: &str, submissions: &str, assignment: &str) -> TestDir {
    let dir = TestDir::new(name);
    for (file, text) in [("a.csv", submissions), ("links.csv", assignment)] {
        dir.write(file, text.replace("FULL", FULL).replace("PARTLY", PARTLY));
    }
    dir
}

/// Returns a link that reaches the goal of `01-two-leaders`.
fn result() -> &'static str {
    let released = include_str!("../../../tests/released/4d8aadc/results.txt");
    released.split(' ').next().expect("it begins with a link")
}

#[test]
fn a_spreadsheet_with_a_title_and_two_links_is_graded() {
    let dir = TestDir::new("class-spreadsheet");
    let link = result();
    let table = format!(
        "sep=;\r\nWeek 5;;\r\nTimestamp;Email Address;Name;Link 1;Link 2\r\n\
         2026/12/01 10:15:02 AM GMT+1;s00482913@students.university.example;Zoe\u{308};\
         ({link});{EXERCISE}.\r\n;;李雷;\"Here:\r\n{link}\";\r\n"
    );
    let units = "\u{feff}".encode_utf16().chain(table.encode_utf16());
    dir.write("a.csv", Vec::from_iter(units.flat_map(u16::to_le_bytes)));
    expect![[r#"
        who   challenge        result   inputs  par  score  why
        Zoe   01-two-leaders   reached  1       1           link 1 of 2; same link as 李雷
        Zoe   exercise 6 easy  reached               100%   link 2 of 2
        李雷  01-two-leaders   reached  1       1           same link as Zoe
        3 of 3 submissions reached the goal
    "#]]
    .assert_eq(&dir.exits(0, "check --links a.csv").out.replace('\u{308}', ""));
}

#[test]
fn the_url_of_a_challenge_is_refused_with_advice() {
    let dir = TestDir::new("class-challenge-url");
    let url = "http://127.0.0.1:8080/?lesson=01-two-leaders&seed=5";
    for list in [
        format!("Eve {url}\n"),
        format!("Eve\n{url}\n"),
        format!("Name,Link\nEve,{url}\n"),
        format!("From: Eve <eve@uni.example>\n\nSolved: {url}\n"),
    ] {
        dir.write("a.txt", list);
        assert_like(
            &dir.exits(1, "check --links a.txt").out,
            "who…\nEve  …the challenge's URL…\"Copy the link\"\n0 of 1 submission reached the goal\n",
        );
    }
    dir.write("a.txt", format!("Eve {url}{}\n", result()));
    dir.exits(0, "check --links a.txt");
}

#[test]
fn no_cell_becomes_a_formula() {
    let dir = TestDir::new("class-formulas");
    let names = ["Ada;=1+1", "=1+1", "\u{7}@SUM(1)", "Ben; Okri", "Mary-Jo"];
    let lines = names.map(|name| format!("{name} {}\n", result()));
    dir.write("a.txt", lines.concat());
    expect![[r#"
        who,challenge,result,inputs,par,why,score,points
        "Ada;'=1+1",01-two-leaders,reached,1,1,same link as =1+1,,100
        '=1+1,01-two-leaders,reached,1,1,"same link as Ada;'=1+1",,100
        '@SUM(1),01-two-leaders,reached,1,1,"same link as Ada;'=1+1",,100
        "Ben; Okri",01-two-leaders,reached,1,1,"same link as Ada;'=1+1",,100
        Mary-Jo,01-two-leaders,reached,1,1,"same link as Ada;'=1+1",,100
    "#]]
    .assert_eq(&dir.exits(0, "check --links a.txt --csv").out.replace('\r', ""));
}

#[test]
fn csv_keeps_the_identifiers_of_each_export() {
    let dir = TestDir::new("class-identifiers");
    let exports = [
        "Last name,First name,ID number,Email address,State,Response 1\nLee,Ada,007,a@x,Done,LINK",
        "Student,ID,SIS User ID,SIS Login ID,Section,Link\n\"Lee, Ada\",51,,alee,B,LINK",
        "Timestamp,Username,Your name,Paste the link\n2026/12/01 10:15,a@x,Ada Lee,LINK",
        "Id;Start time;Email;Name;Link\n1;12/1/26 9:00;a@x;Ada Lee;LINK",
        "Aikaleima,Osoite,Name,Link\n1.12.2026 10:15,a@x,Ada Lee,LINK",
        "who,=Student ID,Email,Link\nAda,=1+1,\u{7}@a,LINK",
        "Ada,a@x,LINK",
        "From: Ada <a@x>\n\nLINK",
    ];
    let mut appended = String::new();
    for export in exports {
        dir.write("a.csv", export.replace("LINK", EXERCISE));
        let printed = dir.exits(0, "check --links a.csv --csv").out;
        let (header, row) = printed.split_once("\r\n").expect("there are two lines");
        let headings = header.strip_prefix("who,challenge,result,inputs,par,why,score,points,");
        let (_, cells) = row.split_once(",100%,100,").expect("the score is full");
        appended += &format!("{}: {}\n", headings.expect(header), cells.trim_end());
    }
    expect![[r#"
        Last name,First name,ID number,Email address: Lee,Ada,007,a@x
        Student,ID,SIS User ID,SIS Login ID,Section: "Lee, Ada",51,,alee,B
        Username,Your name: a@x,Ada Lee
        Id,Email,Name: 1,a@x,Ada Lee
        Osoite,Name: a@x,Ada Lee
        '=Student ID,Email: '=1+1,'@a
        email: a@x
        email: a@x
    "#]]
    .assert_eq(&appended);
}

#[test]
fn every_row_has_points() {
    let dir = TestDir::new("class-points");
    let partly = "#exercise=3&level=easy&v=1&reachable=yes&winners=2&fates=sssulu";
    let link = result();
    let table = format!("Name,Link,Email\nAda,{link},a@x\nBen,{partly}\nChi,#r1.eN,c@x\nDan,,d@x");
    dir.write("a.csv", table);
    expect![[r#"
        who,challenge,result,inputs,par,why,score,points,Name,Email
        Ada,01-two-leaders,reached,1,1,,,100,Ada,a@x
        Ben,exercise 3 easy,not reached,,,"wrong: winners, entry 4:3",75%,75,Ben,
        Chi,,refused,,,the link is damaged: part of it is missing or was changed,,0,Chi,c@x
        Dan,,refused,,,no link found on this line,,0,Dan,d@x
    "#]]
    .assert_eq(&dir.exits(1, "check --links a.csv --csv").out.replace('\r', ""));
}

#[test]
fn a_long_name_is_shortened_only_in_the_table() {
    let dir = TestDir::new("class-long-name");
    let name = "Ada ".repeat(40) + "Lovelace";
    dir.write("a.txt", format!("{name} {}", result()));
    assert!(dir.exits(0, "check --links a.txt --csv").out.contains(&name));
    assert!(dir.exits(0, "check --links a.txt").out.contains("Ada…  01-two"));
}

/// Only Linux enforces `ulimit -v`.
#[cfg(target_os = "linux")]
#[test]
fn a_heavy_link_does_not_stop_the_others() {
    let dir = TestDir::new("class-heavy");
    let script = course::link::Link::parse(result()).expect("the link is valid").script;
    let heavy = course::challenge::result_link(
        "01-two-leaders",
        script + "tick 1 100000\nexpect up(9)\n",
        0,
    );
    let (heavy, link) = (heavy.encode().expect("the link is short"), result());
    dir.write("a.txt", format!("Ada {link}\nBen {heavy}\nChi {link}\n"));
    let output = std::process::Command::new("sh")
        .args(["-c", "ulimit -v 300000; exec \"$0\" check --links a.txt"])
        .arg(env!("CARGO_BIN_EXE_raftglass"))
        .current_dir(&dir.0)
        .output()
        .expect("the shell runs");
    let rows = "…Ada…reached…Ben…refused…Chi…reached…2 of 3 submissions reached the goal\n";
    assert_like(&crate::support::stdout(&output), rows);
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn a_worksheet_takes_its_names_from_an_export() {
    let dir = TestDir::new("class-worksheet");
    let table = "Participants\n\nFirst name,Last name,Email address\nAda,Lovelace,a@uni.example\n\
        Ben,\"Okri, Jr.\",b@uni.example\n";
    dir.write("a.csv", table);
    dir.exits(0, "worksheet a.csv --level easy --seed 2 --out a");
    let links = "name,exercise,link,First name,Last name,Email address\r\n\
        Ada Lovelace,exercise 2…v=1,Ada,Lovelace,a@uni.example\r\n\
        \"Ben Okri, Jr.\",exercise 3…v=1,Ben,\"Okri, Jr.\",b@uni.example\r\n";
    assert_like(&dir.read("a/links.csv"), links);
}

#[test]
fn a_workbook_is_rejected_with_advice() {
    let dir = TestDir::new("class-workbook");
    dir.write("a.xlsx", b"PK\x03\x04\x14\x00");
    for line in ["check --links a.xlsx", "worksheet a.xlsx --out a"] {
        assert_like(&dir.exits(2, line).err, "a.xlsx: …save it as \"CSV UTF-8\"\n");
    }
}

#[test]
fn a_list_without_students_fails_with_a_reason() {
    let dir = TestDir::new("class-empty");
    dir.write("a.csv", "Name,Link\n");
    assert_like(&dir.exits(1, "check --links a.csv").err, "a.csv: …found no students\n");
}

#[test]
fn checking_a_class_list_as_a_script_suggests_the_flag() {
    let dir = TestDir::new("class-without-flag");
    dir.write("a.csv", format!("Name,Link\nAda,{}\n", result()));
    assert_like(&dir.exits(1, "check a.csv").out, "…check --links…");
    dir.write("b.csv", "Name,Link\n");
    assert!(!dir.exits(1, "check b.csv").out.contains("--links"));
}
