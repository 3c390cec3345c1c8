//! A gradebook has a student's points only if every reading of the class list agrees on them.
use super::certainty::points;
use super::class;
use super::gradebook::remarks;
use crate::support::{TestDir, assert_like, stderr, stdout};

const CHECK: &str = "check --links a.csv --gradebook moodle:7";

const OTHER_TASK: &str = "#exercise=6&level=easy&v=1&reachable=no";

/// Returns the file and the warnings. The exit code says only whether all answers are right.
#[track_caller]
fn export(dir: &TestDir, options: &str) -> String {
    let output = dir.run(&format!("{CHECK} {options}"));
    assert_ne!(output.status.code(), Some(2), "{}", stderr(&output));
    stdout(&output) + &remarks(&stderr(&output))
}

/// Asserts that Ada is left out, and that the warning shows an `option` which gives `expected`.
#[track_caller]
fn assert_settled_by(dir: &TestDir, given: &str, option: &str, expected: &str) {
    let printed = export(dir, given);
    assert!(points(&printed).contains("Ada out"), "{printed}");
    let mut offered = printed.lines().filter_map(|line| line.trim().split("  ").next());
    let copied = offered.find(|it| *it == option).expect(&printed);
    assert_eq!(points(&export(dir, &format!("{given} {copied}"))), expected, "{printed}");
}

/// Returns Ada's two submissions in either direction. The earlier link has 5 points.
fn both_directions(headings: &str, earlier: &str, later: &str) -> [(String, &'static str); 2] {
    let rows = [format!("{earlier},a@x,Ada,PARTLY"), format!("{later},a@x,Ada,FULL")];
    let list = |top: usize| format!("{headings},Email,Name,Link\n{}\n{}", rows[top], rows[1 - top]);
    [(list(0), "oldest-first"), (list(1), "newest-first")]
}

#[test]
fn times_that_have_one_order_need_no_option() {
    for (headings, earlier, later) in [
        ("提交时间", "26/11/30 09:50", "26/12/01 13:05"),
        ("提交时间", "26年11月30日 09:50", "26年12月1日 13:05"),
        ("完成于", "2026年11月30日 星期一 09:50", "2026年12月1日 星期二 13:05"),
        ("提交日期", "2026/11/28", "2026/12/1"),
        ("提交时间（自动）", "46356.41", "46357.545"),
        ("Timestamp", "46356.41", "46356.545"),
        ("时间戳记", "2026/12/01 9:50:00 上午 GMT+8", "2026/12/01 1:05:00 下午 GMT+8"),
        ("タイムスタンプ", "2026/12/01 9:50:00 午前 GMT+9", "2026/12/01 1:05:00 午後 GMT+9"),
        ("Zeitstempel", "2026/12/01 9:50:00 AM MEZ", "2026/12/01 1:05:00 PM MEZ"),
        ("Beendet", "28. Oktober 2026 09:50", "1. Dezember 2026 13:05"),
        ("Timestamp", "2026/11/01 1:50:00 AM EDT", "2026/11/01 1:05:00 AM EST"),
        ("Timestamp", "2026-10-25T02:50+02:00", "2026-10-25T02:05+01:00"),
        ("Start time,Completion time", "1.12.26 9:40,1.12.26 9:50", "1.12.26 9:00,1.12.26 11:00"),
        ("Timestamp,Date", "23/11/2026 9:50,23/11/2026", "24/11/2026 9:50,16/11/2026"),
        ("Timestamp,Attempt", "2/11/26 9:00,1", "1/12/26 9:00,2"),
        ("Timestamp,Attempt", "2026-12-01 9:00,1", "2026-12-01 9:00,2"),
        (
            "最后修改（学生）,最后修改（教师）",
            "1.12.26 9:00,4.12.26 9:00",
            "2.12.26 9:00,3.12.26 9:00",
        ),
        ("Alku,Loppu", "1.12.2026 9:40,1.12.2026 9:50", "1.12.2026 10:00,1.12.2026 11:00"),
    ] {
        for (list, _) in both_directions(headings, earlier, later) {
            assert_eq!(points(&export(&class("readings-times", &list, ""), "")), "Ada 5", "{list}");
        }
    }
}

#[test]
fn an_option_from_the_warning_settles_the_order() {
    for (headings, earlier, later, option) in [
        ("Terminé", "30 novembre 2026 09:50", "1 décembre 2026 13:05", "DIRECTION"),
        ("Kello", "9:50", "13:05", "DIRECTION"),
        ("Timestamp", "2026/11/30 12:30 em CET", "2026/11/30 1:10 em CET", "A:DIRECTION"),
        ("Päivä", "2026-12-01", "2026-12-01", "A:DIRECTION"),
        ("Timestamp", "2/11/26 9:00", "1/12/26 9:00", "A:dmy"),
        ("Timestamp", "26/12/28 9:00", "27/01/25 9:00", "A:ymd"),
        ("Anfang,Ende", "1.12.2026 9:40,1.12.2026 9:50", "1.12.2026 9:00,1.12.2026 11:00", "B"),
        ("Horodateur,Date", "23/11/2026 9:50,23/11/2026", "24/11/2026 9:50,16/11/2026", "A"),
    ] {
        for (list, direction) in both_directions(headings, earlier, later) {
            let option = format!("--order {}", option.replace("DIRECTION", direction));
            assert_settled_by(&class("readings-order", &list, ""), "", &option, "Ada 5");
        }
    }
}

#[test]
fn the_lines_of_a_list_without_times_have_no_order_until_the_lecturer_gives_one() {
    for (list, direction) in both_directions("Group", "a", "a") {
        let dir = class("readings-lines", &format!("{list}\na,b@x,Ben,FULL"), "");
        assert_eq!(points(&export(&dir, "")), "Ben 7, Ada out");
        assert_settled_by(&dir, "", &format!("--order {direction}"), "Ada 5, Ben 7");
    }
    let mails = "From: Ada <a@x>\n\nFULL\nFrom: Ada <a@x>\n\nPARTLY";
    assert_settled_by(&class("readings-lines", mails, ""), "", "--order newest-first", "Ada 5");
}

#[test]
fn a_row_in_the_middle_might_be_the_first() {
    for (heading, cell, option) in
        [("Group", "a", "--order oldest-first"), ("Date", "2026-12-01", "--order A:oldest-first")]
    {
        let rows = ["FULL", "PARTLY", "FULL"].map(|link| format!("\n{cell},a@x,Ada,{link}"));
        let list = format!("{heading},Email,Name,Link{}", rows.concat());
        assert_settled_by(&class("readings-middle", &list, ""), "", option, "Ada 7");
    }
}

#[test]
fn attempts_that_contradict_the_times_are_a_second_reading() {
    let ben = "2026-12-03 9:00,1,b@x,Ben,FULL\n2026-12-02 9:00,1,b@x,Ben,PARTLY";
    for (list, _) in both_directions("Timestamp,Attempt", "2026-12-01 9:00,2", "2026-12-05 9:00,1")
    {
        let dir = class("readings-attempts", &format!("{list}\n{ben}"), "");
        assert_eq!(points(&export(&dir, "")), "Ben 5, Ada out");
        assert_settled_by(&dir, "", "--order A", "Ada 5, Ben 5");
        assert_settled_by(&dir, "", "--order B", "Ada 7, Ben 5");
    }
}

#[test]
fn a_question_that_starts_with_feedback_is_the_students() {
    let list = "Name,Email,Feedback - paste your link to get it\nAda,a@x,FULL";
    assert_eq!(points(&export(&class("readings-question", list, ""), "")), "Ada 7");
}

#[test]
fn different_links_with_the_same_points_need_no_order() {
    let other = super::PARTLY.replace("winners=1", "winners=2");
    let list = format!("Kello,Email,Name,Link\n9:50,a@x,Ada,PARTLY\n13:05,a@x,Ada,{other}");
    assert_eq!(points(&export(&class("readings-equal", &list, ""), "")), "Ada 5");
}

#[test]
fn a_list_without_a_header_is_read_in_the_same_way() {
    let list = "2026-12-02 9:00,a@x,Ada,FULL\n2026-12-01 9:00,a@x,Ada,PARTLY";
    assert_eq!(points(&export(&class("readings-no-header", list, ""), "")), "Ada 5");
    let list = "2 déc. 2026 9:00,a@x,Ada,FULL\n1 déc. 2026 9:00,a@x,Ada,PARTLY";
    assert_settled_by(&class("readings-no-header", list, ""), "", "--order newest-first", "Ada 5");
    let dir = class("readings-no-header", "Ada,a@x,,FULL\nBen,b@x,PARTLY,", "");
    assert_settled_by(&dir, "", "--link-column C", "Ada 0, Ben 5");
}

#[test]
fn a_link_under_a_heading_for_feedback_or_the_right_answer_never_counts() {
    for headings in [
        "Online text,Feedback comments",
        "Response 1,Right answer 1",
        "在线文本提交,评语反馈",
        "Week 5 - your link,Feedback - Week 5 - your link",
        "Your result,Quiz feedback",
    ] {
        let rows = "Ada,a@x,-,Solution: FULL\nBen,b@x,PARTLY,FULL\nChi,c@x,FULL,FULL";
        let list = format!("Name,Email,{headings}\n{rows}");
        let dir = class("readings-feedback", &list, "Ada,a@x,FULL\nBen,b@x,FULL\nChi,c@x,FULL");
        for options in ["", "--assignment links.csv"] {
            assert_eq!(points(&export(&dir, options)), "Ada 0, Ben 5, Chi 7", "{list}");
        }
        let csv = dir.exits(1, "check --links a.csv --csv").out;
        assert_like(&csv, "…\nAda,…feedback…,100,Ada,…\nBen,…,71,Ben,…\nBen,…,100,Ben,…");
    }
}

#[test]
fn a_link_under_an_unknown_heading_counts_only_if_the_lecturer_says_so() {
    let list = "Name,Email,Link,Palaute\nAda,a@x,,FULL\nBen,b@x,PARTLY,FULL";
    let dir = class("readings-columns", list, "");
    assert_eq!(points(&export(&dir, "")), "Ben 5, Ada out");
    assert_settled_by(&dir, "", "--link-column C", "Ada 0, Ben 5");
    assert_settled_by(&dir, "", "--link-column C --link-column D", "Ada 7, Ben 5");

    let list = "Name,Email,Palaute,Vastaus\nAda,a@x,FULL,PARTLY\nBen,b@x,FULL,FULL";
    let dir = class("readings-columns", list, "");
    assert_eq!(points(&export(&dir, "")), "Ben 7, Ada out");
    assert_settled_by(&dir, "", "--link-column D", "Ada 5, Ben 7");
}

#[test]
fn each_assigned_task_can_have_a_column() {
    let listed = format!("Name,Email,A,B\nAda,a@x,FULL,{OTHER_TASK}\nBen,b@x,FULL,{OTHER_TASK}");
    let list = format!("Name,Email,Eka,Toka,Palaute\nAda,a@x,,{OTHER_TASK}\nBen,b@x,FULL,");
    let given = "--assignment links.csv";
    assert_eq!(
        points(&export(&class("readings-tasks", &list, &listed), given)),
        "Ada 3.5, Ben 3.5"
    );
    let with_feedback = list.replace("\nBen", ",FULL\nBen");
    let dir = class("readings-tasks", &with_feedback, &listed);
    assert_settled_by(&dir, given, "--link-column C --link-column D", "Ada 3.5, Ben 3.5");
}

#[test]
fn many_columns_of_links_are_still_compared() {
    let list = "Name,Email,A,B,C,D,E,F\nAda,a@x,FULL,FULL,FULL,FULL,FULL,PARTLY\n\
        Ben,b@x,FULL,FULL,FULL,FULL,FULL,FULL";
    let dir = class("readings-many", list, "");
    assert_eq!(points(&export(&dir, "")), "Ben 7, Ada out");
    assert_settled_by(&dir, "", "--link-column H", "Ada 5, Ben 7");
}

#[test]
fn one_line_names_the_columns_that_were_read() {
    let list = "Aika,Email,Name,Palaute,Feedback\n30/11/2026 9:00,a@x,Ada,FULL,PARTLY";
    let printed = class("readings-note", list, "").exits(0, CHECK).err;
    let first = printed.lines().next().expect("there is a note");
    assert_like(first, "a.csv: note: …D `Palaute`…ignored…E `Feedback`…A `Aika`…day/month/year");
}

#[test]
fn an_option_that_does_not_fit_the_list_is_an_error() {
    let dir = class("readings-errors", "Time,Email,Name,Link\n30/11/2026 9:00,a@x,Ada,FULL", "");
    for (option, error) in [
        ("--order A:mdy", "--order A:mdy: …`30/11/2026 9:00` on line 2…"),
        ("--order C", "--order C: …`Ada` on line 2…"),
        ("--order Z", "--order Z: …"),
        ("--order dmy", "error: …`B:dmy`…"),
        ("--order A:", "error: …`B:dmy`…"),
        ("--link-column C", "--link-column C: …D `Link`\n"),
        ("--link-column Link", "error: …letter…"),
    ] {
        assert_like(&dir.exits(2, &format!("{CHECK} {option}")).err, error);
    }
    assert_like(&dir.exits(2, "check --links a.csv --csv --order A").err, "error: …");
}

#[test]
fn a_url_in_a_heading_does_not_make_the_header_a_student() {
    let question = "Solve https://example.org/puzzle.html#exercise=2&level=easy&v=1 and paste it";
    let rows = "2026-12-02 9:00,a@x,Ada,FULL\n2026-12-01 9:00,a@x,Ada,PARTLY";
    for headings in ["Timestamp,Email,Name", "Aika,Osoite,Nimi"] {
        let dir = class("readings-url", &format!("{headings},{question}\n{rows}"), "");
        assert_like(&dir.exits(1, "check --links a.csv").out, "…1 of 2 submissions…");
        assert_eq!(points(&export(&dir, "")), "Ada 5");
    }
    let titled = format!("{question}\nName,Email,Link,Feedback\nAda,a@x,,FULL");
    assert_eq!(points(&export(&class("readings-url", &titled, ""), "")), "Ada 0");
    let canvas = format!("name,id,SISID,section,901: {question}\nAda,502,1502,CS 1,FULL");
    let dir = class("readings-url", &canvas, "");
    let printed = dir.exits(0, "check --links a.csv --gradebook canvas:7").out;
    assert_like(&printed, "…\nAda,502,1502,,,7\r\n");
}

#[test]
fn a_student_who_appears_only_in_the_row_of_another_gets_no_zero() {
    let listed = "姓名,学号,链接\n张伟,2026001,FULL\n李娜,2026002,FULL\nBen Ito,2026003,FULL";
    for (cell, expected) in [
        ("李娜", "张伟 7, Ben Ito 0, 李娜 out"),
        ("和李娜一起", "张伟 7, Ben Ito 0, 李娜 out"),
        ("2026002", "张伟 7, Ben Ito 0, 李娜 out"),
        ("Ben Itto", "张伟 7, 李娜 0, Ben Ito out"),
        ("B", "张伟 7, 李娜 0, Ben Ito 0"),
    ] {
        let list = format!("姓名,学号,同组同学,链接\n张伟,2026001,{cell},FULL");
        let dir = class("readings-partner", &list, listed);
        assert_eq!(points(&export(&dir, "--assignment links.csv")), expected, "{cell}");
    }
    let list = "Name,Email,Pari,Link\nAda,a@x,with Ben Ito,FULL\nBen Ito,b@x,,";
    assert_eq!(points(&export(&class("readings-partner", list, ""), "")), "Ada 7, Ben Ito out");
}
