//! Tests of `raftglass check --links --assignment`.
use crate::attempts::{lesson, path, perfect, url};
use crate::support::{TestDir, assert_like};
use course::challenge::result_link;
use course::lesson::run;
use expect_test::expect;
use script::with_seed;

const CHECK: &str = "check --links a.csv --assignment links.csv";
const CHALLENGE: &str = include_str!("../../../challenges/01-two-leaders/challenge.raft");
const TWO: &str = "#exercise=2&level=easy&v=1&reachable=yes&winners=13&fates=slslu";
const THREE: &str = "#exercise=3&level=easy&v=1&reachable=yes&winners=2&fates=sssulu";

fn files(name: &str, assignment: &str, submissions: &str) -> TestDir {
    let dir = TestDir::new(name);
    dir.write("links.csv", assignment);
    dir.write("a.csv", submissions);
    dir
}

/// Returns the link of a challenge's reference solution.
fn solved(id: &str, script: &str, seed: u64) -> String {
    let run = run(&with_seed(script, seed)).expect("the solution works with this seed");
    url(&result_link(id, script::write(&run.timeline), 0))
}

#[test]
fn a_worksheet_shows_who_copied_who_is_unknown_and_who_is_missing() {
    let dir = TestDir::new("assignment-worksheet");
    let class = "Student,ID,SIS Login ID\n\"Lee, Ada\",51,a@x\nBen,52,b@x\nChi,53,c@x\nDan,54,d@x";
    dir.write("class.csv", class);
    dir.exits(0, "worksheet class.csv --level easy --seed 2 --out .");
    let form = format!("ID,Email,Name,Link\n1,A@X,A.,{TWO}\n2,c@x,Chi,{THREE}\n3,e@x,Eve,{TWO}");
    dir.write("a.csv", form + "\n4,d@x,Dan,#r1.eN");
    expect![[r#"
        who,challenge,result,inputs,par,why,score,points,name,Student,ID,SIS Login ID,Email
        A.,exercise 2 easy,reached,,,,100%,100,"Lee, Ada","Lee, Ada",51,a@x,A@X
        Chi,exercise 3 easy,refused,,,"the assigned task is exercise 4 easy; this link is for the task of Ben",,0,Chi,Chi,53,c@x,c@x
        Eve,exercise 2 easy,refused,,,"the student is not in links.csv; this link is for the task of Lee, Ada",,0,Eve,,,,e@x
        Dan,,refused,,,the link is damaged: part of it is missing or was changed,,0,Dan,Dan,54,d@x,d@x
        Ben,exercise 3 easy,refused,,,nothing was handed in,,0,Ben,Ben,52,b@x,
    "#]].assert_eq(
        &dir.exits(1, &format!("{CHECK} --csv"))
            .out
            .replace('\r', ""),
    );
}

#[test]
fn a_challenge_must_have_the_seed_that_the_web_app_gave_the_student() {
    let id = "01-two-leaders";
    let picky =
        CHALLENGE.replacen("run until leader\n", "run until leader\nexpect leader == 2\n", 1);
    let unusable = (1..100).find(|seed| run(&with_seed(&picky, *seed)).is_err());
    let unusable = unusable.expect("another node wins with some seed");
    let assignment = format!(
        "Ada https://x/?lesson={id}&seed=4711\nBen ?seed=4712&lesson={id}\n\
         Chi ?lesson={id}&seed=11\nDan ?lesson={id}&seed=4713\nEve ?src=picky/&seed={unusable}"
    );
    let (own, default) = (solved(id, CHALLENGE, 4711), solved(id, CHALLENGE, 11));
    let fallback = solved("picky", &picky, 11);
    let links = format!("Ada {own}\nBen {own}\nChi {default}\nDan {default}\nEve {fallback}");
    let dir = files("assignment-seeds", &assignment, &links);
    dir.write("picky/challenge.raft", picky);
    expect![[r#"
        who  challenge       result   inputs  par  why
        Ada  01-two-leaders  reached  1       1    seed 4711; same link as Ben
        Ben  01-two-leaders  refused  1       1    the assigned task is 01-two-leaders with seed 4712; this link is for the task of Ada; seed 4711; same link as Ada
        Chi  01-two-leaders  reached  1       1    same link as Dan
        Dan  01-two-leaders  refused  1       1    the assigned task is 01-two-leaders with seed 4713; this link is for the task of Chi; same link as Chi
        Eve  picky           reached  1       1
        3 of 5 submissions reached the goal
    "#]].assert_eq(&dir.exits(1, &format!("{CHECK} --challenges picky")).out);
}

#[test]
fn practice_sets_lessons_and_paths_must_be_the_assigned_ones() {
    let assignment = "Name,Student ID,Link\nAda,1,https://x/?practice=7&predict=vote,append\n\
        Ben,2,?practice=8&predict=on\nChi,3,https://x/?path=01:start,26:start\nDan,4,?path=hour\n\
        Eve,5,?lesson=01\nEve,5,?src=https%3A%2F%2Fx%2Fexam-heart%2F\n";
    let practice = "?practice=7&answers=-&predict=append,vote";
    let easy = url(&perfect(path("01:start,26:start"), &[]).to_link());
    let [first, exam] = ["01-one-leader-one-log", "exam-heart"]
        .map(|id| url(&perfect(lesson(id), &[id]).to_link()));
    let links = format!("Ada {practice}\nBen {practice}\nChi {easy}\nDan {easy}\n5 {first} {exam}");
    let dir = files("assignment-kinds", assignment, &links);
    expect![[r#"
        who  challenge               result       inputs  par  score  why
        Ada  practice 7 vote,append  not reached               0%     the link ends after 1 of 7 answers; no misconception matches
        Ben  practice 7 vote,append  refused                          the assigned task is practice 8; this link is for the task of Ada
        Chi  path 01:start,26:start  reached                   100%
        Dan  path 01:start,26:start  refused                          the assigned task is path hour; this link is for the task of Chi
        5    01-one-leader-one-log   reached                   100%   link 1 of 2
        5    exam-heart              reached                   100%   link 2 of 2
        3 of 6 submissions reached the goal
    "#]].assert_eq(&dir.exits(1, CHECK).out);
}

#[test]
fn students_are_matched_by_identifier_and_then_by_name() {
    let others = "Ben;;8;#exercise=9\nLi;l1@x;;#exercise=9\nLee Wei;;;#exercise=9\n";
    for (listed, submitted, expected) in [
        ("Ada Lee;a@x;7", "Ada,A@x,", "reached,,,,100%"),
        ("Ada Lee;a@x;7", "Ben,A@x,", "refused,,,\"the email or ID"),
        ("Ada Lee;;007", "A.,,7", "reached,,,,100%"),
        ("Lee, Ada;;", "ada  LEE,a@x,", "reached,,,,100%"),
        ("Wei Lee;;", "Wei Lee,,", "reached,,,,100%"),
        ("李 雷;;", "李雷,,", "reached,,,,100%"),
        ("'=Ada;;", "=Ada,,", "reached,,,,100%"),
        ("Li;l2@x;", "Li,l2@x,", "reached,,,,100%"),
        ("Li (l2@x);;", "Li,l2@x,", "reached,,,,100%"),
        ("Ada;a@x;", "Ada,a@home,", "reached,,,\"only the name"),
        ("Li;l2@x;", "Li,,", "refused,,,\"several students"),
        ("Ada;a@x;", "Adda,,", "refused,,,\"the student is not in"),
        ("Ada;a@x;", ",,", "refused,,,\"the student is not in"),
    ] {
        let dir = TestDir::new("assignment-matching");
        // Excel's "Unicode text" is UTF-16 with tabs.
        let list =
            format!("\u{feff}Week 5\n;;\nName;Email;Student ID;Link\n{others}{listed};{TWO}");
        let list = list.replace(';', "\t").replace('\n', "\r\n");
        let bytes = list.encode_utf16().flat_map(u16::to_le_bytes);
        dir.write("links.csv", Vec::from_iter(bytes));
        dir.write("a.csv", format!("Name,Email,ID number,Link\n{submitted},{TWO}"));
        let printed = dir.exits(1, &format!("{CHECK} --csv")).out;
        assert_like(&printed, &format!("…exercise 2 easy,{expected}…"));
    }
}

#[test]
fn a_task_that_was_assigned_twice_is_not_flagged() {
    let links = format!("Ada {TWO}\nBen {TWO}\nChi #exercise=6&level=easy&reachable=no");
    let dir = files("assignment-shared", &links, &links);
    assert!(!dir.exits(0, CHECK).out.contains("same exercise"));
}

#[test]
fn an_unusable_list_is_an_error_that_names_the_line() {
    let mut errors = String::new();
    for assignment in [
        "name,link\n",
        "name,exercise,link\n,exercise 2 easy,puzzle.html#exercise=2&level=easy",
        "Ada ?lesson=01\nBen",
        "Ada ?lesson=mine",
        "Ada ?lesson=09",
        "Ada ?lesson=01-two-leaders&seed=x",
        "Ada ?path=01,nope",
        "Ada ?practice=x",
        "Ada #exercise=2&level=tough",
        &format!("Ada {}", solved("01-two-leaders", CHALLENGE, 11)),
    ] {
        let dir = files("assignment-errors", assignment, &format!("Ada {TWO}"));
        errors += &dir.exits(2, CHECK).err;
    }
    expect![[r#"
        links.csv: expected a name and a link on each line, found no students
        links.csv: line 2: expected a name, an email address or an ID beside the link
        links.csv: line 2: expected the URL of an exercise, practice set, challenge, lesson or path
        links.csv: line 1: unknown lesson or challenge mine; use its full ID, or pass its directory with --challenges
        links.csv: line 1: unknown lesson or challenge 09; use its full ID, or pass its directory with --challenges
        links.csv: line 1: expected a whole number as the seed, found `x`
        links.csv: line 1: the path has an unknown step `nope`
        links.csv: line 1: the link has an invalid `practice`: expected a whole number, found `x`
        links.csv: line 1: the link has an invalid `level`: expected easy | medium | hard
        links.csv: line 1: expected the URL of an exercise, practice set, challenge, lesson or path
    "#]].assert_eq(&errors);
    let dir = TestDir::new("assignment-no-file");
    dir.write("a.csv", TWO);
    assert_like(&dir.exits(2, CHECK).err, "links.csv: …");
    dir.exits(2, "check --assignment a.csv");
}
