//! A gradebook has only IDs by which the LMS finds the right student.
use super::class;
use super::gradebook::export;
use crate::support::assert_like;
use expect_test::expect;

#[test]
fn a_canvas_quiz_report_is_read_from_its_last_line() {
    let report = "name,id,sis_id,section,section_id,submitted,attempt,9: Link\n\
        Ivy,71,S1,B,4,2027-01-05 09:30:00 UTC,2,FULL\nIvy,71,S1,B,4,2027-01-05 09:00:00 UTC,1,PARTLY";
    expect![[r#"
        Student,ID,SIS User ID,SIS Login ID,Section,a
        Points Possible,,,,,7
        Ivy,71,S1,,,5
        note: Ivy: 5 points for the first valid link (line 3)
    "#]]
    .assert_eq(&export(&class("exports-quiz", report, ""), 1, "canvas:7"));
    let without_sis = report.replace("sis_id,", "").replace("S1,", "");
    let dir = class("exports-quiz", &without_sis, "");
    assert_like(&export(&dir, 1, "canvas:7"), "…\nIvy,71,,,,5\n…");
}

#[test]
fn the_number_of_a_response_is_never_a_canvas_user() {
    let dir = class("exports-form", "ID,Email,Name,SIS User ID,Link\n3,i@x,Ivy,S1,FULL", "");
    assert_like(&export(&dir, 0, "canvas:7"), "…\nIvy,,S1,,,7\n");
    for form in
        ["ID,Email,Student,Section,Link\n3,i@x,Ivy,B,FULL", "name,id,section,link\nIvy,3,B,FULL"]
    {
        assert_like(&export(&class("exports-form", form, ""), 2, "canvas:7"), "…--assignment…");
    }
}

#[test]
fn a_placeholder_is_not_an_id() {
    let links = "Name,Email,Student ID,Link\nIvy,i@x,N/A,FULL\nJon,j@x,n/a,FULL\nKim,k@x,3,FULL";
    expect![[r#"
        who,Email,a,why
        Ivy,i@x,7,
        Jon,j@x,7,
        Kim,k@x,7,
    "#]]
    .assert_eq(&export(&class("exports-placeholder", links, ""), 0, "moodle:7"));
}

#[test]
fn a_placeholder_in_any_language_is_not_a_shared_address() {
    for (first, second) in [("(空)", "(空)"), ("keine", "keine"), ("keine", "j@x")] {
        let links = format!("Name,学号,邮箱,Link\nIvy,1,{first},FULL\nJon,2,{second},FULL");
        let printed = export(&class("exports-no-address", &links, ""), 0, "moodle:7");
        assert_eq!(printed, "who,学号,a,why\nIvy,1,7,\nJon,2,7,\n", "{links}");
    }
    let usernames = class("exports-no-address", "Name,Email,Link\nIvy,ivy,FULL\nJon,jon,FULL", "");
    assert_like(&export(&usernames, 0, "moodle:7"), "…\nIvy,ivy,7,\nJon,jon,7,\n");
}

#[test]
fn the_headings_and_digits_of_chinese_and_japanese_forms_are_read() {
    for top in ["姓名,学号", "1、姓名,2、学号", "姓名（必填）,学号（必填）", "氏名,学籍番号"]
    {
        let dir = class("exports-cjk", &format!("{top},链接\n张伟,２０２６００１,FULL"), "");
        assert_like(&export(&dir, 0, "moodle:7"), "who,…,why\n张伟,2026001,7,\n");
    }
}

#[test]
fn the_number_of_a_response_is_not_part_of_a_name() {
    for top in ["ID,メール,名前,リンク", "Nro,Osoite,Nimi,Vastaus"] {
        let links = format!("{top}\n1,i@x,Ivy,PARTLY\n2,i@x,Ivy,FULL");
        let printed =
            export(&class("exports-number", &links, ""), 1, "moodle:7 --order oldest-first");
        assert_like(&printed, "…\nIvy,i@x,5,…");
    }
}

#[test]
fn an_id_that_a_spreadsheet_has_rounded_is_never_written() {
    let links = "Name,Student ID,Link\nIvy,2.02611E+11,FULL\nJon,\"2,02611E+11\",FULL\nKim,3,FULL";
    let printed = export(&class("exports-rounded", links, ""), 0, "moodle:7");
    assert_like(&printed, "who,Student ID,a,why\nKim,3,7,\na.csv:2: …");
    assert_like(&printed, "…Ivy: left out: …Student ID…line 2…Jon: left out: …line 3…");
    let links = "Name,Student ID,Email,Link\nIvy,2.02611E+11,i@x,FULL\nJon,2.02611E+11,j@x,FULL";
    let printed = export(&class("exports-rounded", links, ""), 0, "moodle:7");
    assert_like(&printed, "who,Email,a,why\nIvy,i@x,7,\nJon,j@x,7,\n…");
}

#[test]
fn one_name_with_two_addresses_keeps_both_grades_and_gets_a_warning() {
    let links = "Name,Email,Link\nIvy,i@home,PARTLY\nIvy,i@x,FULL";
    for links in [links, &links.replace("Email", "Osoite")] {
        let printed = export(&class("exports-two-addresses", links, ""), 1, "moodle:7");
        assert_like(&printed, "…,i@home,5,…,i@x,7,\nwarning: Ivy…line 2…line 3…");
    }
}

#[test]
fn an_address_is_written_without_its_wrapping() {
    let links = "Name,Email,Link\nIvy,mailto:i@x,FULL\nJon,Jon Gray <j@x>,FULL";
    let printed = export(&class("exports-address", links, ""), 0, "moodle:7");
    assert_eq!(printed, "who,Email,a,why\nIvy,i@x,7,\nJon,j@x,7,\n");
}

#[test]
fn the_address_of_a_tutor_is_not_an_id() {
    for (heading, second) in [("Tutor", "t@x"), ("Tutor", "u@x"), ("Betreuer", "t@x")] {
        let links = format!("Name,ID number,{heading},Link\nIvy,1,t@x,FULL\nJon,2,{second},FULL");
        let printed = export(&class("exports-tutor", &links, ""), 0, "moodle:7");
        assert_eq!(printed, "who,ID number,a,why\nIvy,1,7,\nJon,2,7,\n", "{links}");
    }
}

#[test]
fn the_points_are_not_named_like_a_total_of_canvas() {
    let dir = class("exports-title", "Name,SIS User ID,Link\nIvy,S1,FULL", "");
    dir.write("Current Score.csv", dir.read("a.csv"));
    let printed = dir.exits(0, "check --links \"Current Score.csv\" --gradebook canvas:7");
    assert_like(&printed.out, "Student,…,Section,Raftglass\r\n…");
}

#[test]
fn traditional_headings_are_read_like_simplified_ones() {
    let form = "時間戳記,姓名,學號,連結,評語\n\
        2026/11/9 下午 1:00:00,王小明,B1,FULL,\n2026/11/9 上午 9:05:01,王小明,B1,PARTLY,FULL";
    let printed = export(&class("exports-traditional", form, ""), 1, "moodle:7");
    assert_like(&printed, "…\n王小明,B1,5,…");
}

#[test]
fn the_code_of_a_response_is_no_reason_to_doubt_times_that_agree() {
    let form = r#"Start,End,Response ID,Name,Email,Link
"{""ImportId"":""startDate""}",b,c,d,e,f
2026-11-12 07:00,2026-11-12 07:01,R_1a4,Ivy,i@x,FULL
2026-11-09 09:05,2026-11-09 09:06,R_1a0,Ivy,i@x,PARTLY"#;
    let printed = export(&class("exports-qualtrics", form, ""), 1, "moodle:7");
    assert_like(&printed, "…\nIvy,i@x,5,…");
    assert!(!printed.contains("warning"), "{printed}");
}

#[test]
fn the_second_row_of_a_surveymonkey_header_is_not_a_student() {
    let form = "Respondent ID,Group,Name,Email,Link\n\
        ,Response,Open-Ended Response,Open-Ended Response,Open-Ended Response\n\
        1145,A,Ivy,i@x,FULL";
    let printed = export(&class("exports-surveymonkey", form, ""), 0, "moodle:7");
    assert!(printed.contains("Ivy") && !printed.contains("Open-Ended"), "{printed}");
}
