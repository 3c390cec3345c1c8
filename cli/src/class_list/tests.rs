//! Tests of the forms that class lists take. `{A}`, `{B}`, `{E}` and `{P}` stand for links.
use super::{Student, from_text};
use course::challenge::result_link;
use std::sync::LazyLock;
use test_support::sweep;

const SITE: &str = "https://example.org/raft/";
const EXERCISE: &str = "#exercise=2&level=easy&v=1&reachable=yes&winners=13&fates=slslu";
const PRACTICE: &str = "?practice=4711&v=1&answers=probe3,4,replicate10,-,nothing,append12,2,\
    probe11,0,-&predict=hint,next,send";

static FRAGMENTS: LazyLock<[(&str, String); 4]> = LazyLock::new(|| {
    let result = |nodes: usize| {
        let script = String::from_iter((0..40).map(|key| format!("put {nodes} k{key}={key}\n")));
        let link = result_link("01-two-leaders", script, 0);
        link.encode().expect("the link is short")
    };
    [("A", result(1)), ("B", result(2)), ("E", EXERCISE.to_owned()), ("P", PRACTICE.to_owned())]
});

fn parse(text: &str) -> Vec<Student> {
    from_text(text).students
}

fn expand(template: &str) -> String {
    let mut text = template.to_owned();
    for (letter, fragment) in &*FRAGMENTS {
        let url = format!("{SITE}{fragment}");
        let mut encoded = url.clone();
        for c in ":/#&=?,".chars() {
            encoded = encoded.replace(c, &format!("%{:02X}", c as u8));
        }
        text = text.replace(&format!("{{{letter}}}"), &url);
        text = text.replace(&format!("{{%{letter}}}"), &encoded);
        text = text.replace(&format!("{{*{letter}}}"), &url.replace('#', "*"));
    }
    text
}

/// Asserts the students in a text, written as `name=links`. An unknown link is written as `?`.
#[track_caller]
fn assert_reads(template: &str, expected: &str) {
    let text = expand(template);
    let students = parse(&text).into_iter().map(|student| {
        let letters = student.links.iter().map(|link| {
            let known = FRAGMENTS.iter().find(|(_, it)| *it == link.fragment);
            known.map_or("?", |(letter, _)| letter)
        });
        format!("{}={}", student.name, String::from_iter(letters))
    });
    assert_eq!(Vec::from_iter(students).join(" / "), expected, "{text}");
}

fn wrap(template: &str, width: usize, line_break: &str) -> String {
    let text = expand(template);
    let lines = text.as_bytes().chunks(width).map(String::from_utf8_lossy);
    Vec::from_iter(lines).join(line_break)
}

#[test]
fn names_survive_the_columns_of_forms() {
    for table in [
        "Timestamp,Email Address,Name,Link\n2026/12/01 10:15:02 AM GMT+1,s1@uni.example,Ada Lee,{A}",
        "ID,Start time,Email,Name,What is your name?,Paste it\n1,12/1/26 9:00,anonymous,,Ada Lee,{A}",
        "Surname\tFirst name\tCourse name\tResponse 1\nLee\tAda\tRaft\t{A}\nOverall average\t\t\t",
        "Name;Vorname;Abgabe\nLee;Ada;{A}",
        "Link,Student ID,Student\n{A},17,Ada Lee\nPoints Possible,,",
        "Identifier,Full name,Online text\n7,Ada Lee,\"<p>Hi,\n<a href=\"\"{A}\"\">{A}</a></p>\"",
        "Aikaleima,Osoite,Nimi,Vastaus\n1.12.2026 10:15,s1@uni.example,Ada Lee,{A}",
        "\"2026/12/01 10:15:02 AM GMT+1\",\"s1@uni.example\",\"Ada Lee\",\"{A}\"",
        "Ada Lee,\"{A}\nSorry, it is late\"",
        "| Name | Link |\n|---|---|\n| Ada Lee | {A} |",
    ] {
        assert_reads(table, "Ada Lee=A");
    }
    assert_reads("提交时间,姓,名,链接\n2026-12-01,李,雷,{E}", "李雷=E");
    assert_reads("Email,Link\ns1@uni.example,{A}", "s1@uni.example=A");
    assert_reads(
        "Name,Email,Link\nLi,a@x,{A}\nLi,b@x,{B}\nBo,c@x,{A}\nBo,c@x,{B}",
        "Li (a@x)=A / Li (b@x)=B / Bo=A / Bo=B",
    );
}

#[test]
fn titles_and_headers_are_not_students() {
    for top in [
        "sep=;\nname;link",
        "Raft lab, week 5\n\nCourse name:;Systems\n;\nName;Link",
        "Links for week 5;\nName;Link",
        "Results and their links",
        "sep=;",
    ] {
        assert_reads(&format!("{top}\nAda;{{A}}\nDan;"), "Ada=A / Dan=");
    }
    assert_reads("name,link\nAda,{A}\nname,link\nBen,{B}", "Ada=A / Ben=B");
}

#[test]
fn no_student_is_lost() {
    assert_reads("Curly Linklater\nAda {A}", "Curly Linklater= / Ada=A");
    assert_reads("Name,Link\n\"Ada,{A}\n\"Ben\",{B}", "\"Ada=A / Ben=B");
    assert_reads("Dan,absent\nAda,{A}", "Dan,absent= / Ada=A");
    assert_reads("Name,Link\nLee, Ben,{B}\nAda {A}", "Lee, Ben=B / Ada=A");
    assert_reads("Ada #r1.eNo\nDan\n\n{B}", "Ada=? / Dan= / =B");
    assert_reads(
        "Student 1\nLink, Zelda\n\"Lee, Ben\"\nAda (TA)",
        "Student 1= / Link, Zelda= / Lee, Ben= / Ada (TA)=",
    );
}

#[test]
fn each_recipient_of_a_mail_is_a_student() {
    for line in [
        "Ada Lee <ada@mail.example>; Ode, Ben <ben@mail.example>; chi@mail.example",
        "To: \"Ada Lee\" <ada@x>, \"Ode, Ben\" <ben@x>, <chi@mail.example>,",
        "Ada Lee<ada@x>；'Ode, Ben' <ben@x>;\nchi@mail.example",
        "Ada Lee <ada@x>\nOde, Ben <ben@x>\nchi@mail.example",
    ] {
        assert_reads(line, "Ada Lee= / Ode, Ben= / chi@mail.example=");
    }
    assert_reads("a@x, b@x c@x", "a@x= / b@x= / c@x=");
    assert_reads("Li <a@x>; Li <b@x>", "Li (a@x)= / Li (b@x)=");
    assert_reads("Ada,ada@uni.example,ada@home.example", "Ada=");
}

#[test]
fn names_have_no_control_characters() {
    assert_reads("A\u{1b}d\u{7}a\u{202e} {A}", "Ada=A");
    assert_reads("Name,Link\nA\u{9b}d\u{0}a,{A}", "Ada=A");
}

#[test]
fn a_link_ends_at_punctuation() {
    for line in [
        "Ada ({A})",
        "Ada {A}.",
        "Ada [result]({A})",
        "[Ada]({A})",
        "- Ada: <{A}>,",
        "Ada：（{A}）。",
        "Ada \"{A}\"!",
        "Ada _{A}_",
        "Ada **{A}**",
        "Ada <a href=\"{A}\">https://example.org/raft/#r1.eN…</a>",
        "({A}) Ada",
        "Ada\n{A}",
    ] {
        assert_reads(line, "Ada=A");
        if !line.contains("#r1") {
            assert_reads(&line.replace("{A}", "{E}"), "Ada=E");
            assert_reads(&line.replace("{A}", "{P}"), "Ada=P");
        }
    }
}

#[test]
fn every_link_of_a_row_is_found() {
    assert_reads("Name,Link 1,Link 2\nAda,{A},{B}", "Ada=AB");
    assert_reads("Ada {B} and {E}, {A}{B}", "Ada=BEA");
    assert_reads("Ada,#exercise=2&level=easy&v=1,{E}", "Ada=E");
}

#[test]
fn the_commas_of_a_practice_link_do_not_separate_cells() {
    assert_reads("Name,Link,Group\nAda,\"{P}\",4", "Ada=P");
    assert_reads("Name,Link\nAda,{P}\nBen,{P}", "Ada=P / Ben=P");
    assert_reads("Ada,{P},{A}", "Ada=PA");
    assert_reads(&format!("Ada {}", PRACTICE.replace(',', "%2C")), "Ada=P");
    assert_reads(&format!("Ada {SITE}?lang=zh"), &format!("Ada {SITE}?lang=zh="));
}

#[test]
fn redirects_are_decoded() {
    for line in [
        "Ada https://safelinks.example/?url={%A}&data=05%7C02&reserved=0",
        "Ada {A}<https://safelinks.example/?url={%A}&amp;data=05>",
        "https://search.example/url?q={%A}&sa=D Ada",
        "Ada https://defense.example/v3/__{*A}__;Iw!!abc$",
    ] {
        assert_reads(line, "Ada=A");
        assert_reads(&line.replace("A}", "E}"), "Ada=E");
        assert_reads(&line.replace("A}", "P}"), "Ada=P");
    }
}

#[test]
fn wrapped_links_are_joined_at_any_width() {
    for width in sweep::sample((40..=80).step_by(3)) {
        for (line, expected) in [
            ("Ada {A}", "Ada=A"),
            ("Ada {E}", "Ada=E"),
            ("Ada {P}", "Ada=P"),
            ("Ada <https://safelinks.example/?url={%A}&data=05>.", "Ada=A"),
        ] {
            for line_break in ["\n", " \n> "] {
                let wrapped = wrap(line, width, line_break);
                // A line that starts with `>` looks like a quotation.
                if !wrapped.contains("\n>.") && !wrapped.contains("> >.") {
                    let text = format!("{wrapped}\nDan\nBen {{B}}");
                    assert_reads(&text, &format!("{expected} / Dan= / Ben=B"));
                }
            }
        }
    }
    let text = format!("{}\n{EXERCISE}", wrap("Ada {A}", 60, "\n"));
    assert_eq!(parse(&text)[1].line, text.lines().count());
}

#[test]
fn the_sender_of_a_mail_is_the_student() {
    let source = wrap(&expand("{E}").replace('=', "=3D"), 50, "=\n");
    let mails = format!(
        "From: \"Lee, Ada\" <ada@uni.example>\nSubject: my link\n\nHi,\nit is <{{A}}>.\nAda\n\n\
         From: Dan\nSubject: Link\n\nI forgot.\n\
         From: =?UTF-8?B?5p2O6Zu3?= <li@uni.example>\n\
         Content-Transfer-Encoding: quoted-printable\n\n{source}\n"
    );
    assert_reads(&mails, "Lee, Ada=A / Dan= / li@uni.example=E");
    assert_reads("Coursework: my link\nFrom: Ada\n\nHi,\n{A}", "Ada=A");
}

#[test]
fn any_mixture_of_syntax_keeps_a_link_on_its_own_line() {
    let pieces = [
        "\"",
        ",",
        "，",
        "\n",
        "<",
        ">",
        "#r1.",
        "%23r1.%",
        "*r1.",
        "李",
        "](",
        "[",
        " ",
        "Name",
        "https://",
        "=",
        "_",
        "#exercise=",
        "From:",
        "&",
    ];
    let mut state = 1_u32;
    for _ in 0..sweep::size(500) {
        let noise = String::from_iter((0..12).map(|_| {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            pieces[(state >> 16) as usize % pieces.len()]
        }));
        let text = format!("{noise}\nAda #exercise=6&level=easy&v=1&reachable=no\n");
        let mut links = parse(&text).into_iter().flat_map(|student| student.links);
        assert!(links.any(|link| link.fragment.ends_with("=no")), "{text}");
    }
}
