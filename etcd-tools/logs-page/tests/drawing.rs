//! Tests that render recordings of real clusters after various actions.
use etcd_logs::{Language, Reader};
use raftglass_logs::Page;
use std::path::{Path, PathBuf};

const RECORDINGS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/recordings/logs/faults");

/// Returns a page that shows the recording in `directory`, with a measured diagram.
fn page(directory: &Path) -> Page {
    page_of(&read(&user_files::list(directory).expect("the directory exists")))
}

fn read(files: &[PathBuf]) -> Reader {
    let mut reader = Reader::default();
    for file in files {
        reader.open(&file.to_string_lossy(), Some(1_797_600_000_000));
        reader.push(&std::fs::read(file).expect("the file is readable"));
    }
    reader.close();
    reader
}

fn page_of(reader: &Reader) -> Page {
    let mut page = Page::new("en", |_| 60);
    page.show_analysis(reader.analysis(), reader.progress());
    page.act("size", 900.0, 500.0);
    page
}

/// Returns whether the start tags and end tags of the common elements are balanced.
fn has_balanced_tags(markup: &str) -> bool {
    ["div", "svg", "text", "button", "article", "details", "li", "a"].into_iter().all(|name| {
        let opened = [" ", ">"].map(|end| markup.matches(&format!("<{name}{end}")).count());
        opened.iter().sum::<usize>() == markup.matches(&format!("</{name}>")).count()
    })
}

#[test]
fn every_recording_renders_balanced_tags_after_each_action() {
    let directories = user_files::list(RECORDINGS).expect("the recordings exist");
    assert!(directories.len() > 30, "{directories:?}");
    for directory in directories {
        let mut page = page(&directory);
        for (name, first, second) in [
            ("whole", 0.0, 0.0),
            ("finding", 1.0, 0.0),
            ("proof", 1.0, 0.0),
            ("zoom", 50.0, 300.0),
            ("zoom", 1e9, -1.0),
            ("step", 5.0, 0.0),
            ("move", -4000.0, 0.0),
            ("zone", 1.0, 0.0),
            ("zoom", 1e-9, 880.0),
            ("point", 600.0, 0.0),
            ("step", 1e9, 0.0),
            ("language", 0.0, 0.0),
            ("size", 90.0, 50.0),
            ("size", 0.0, 0.0),
            ("point", 3.0, 0.0),
            ("home", 0.0, 0.0),
        ] {
            page.act(name, first, second);
            let markup = page.draw();
            assert!(has_balanced_tags(&markup), "{directory:?}, {name}: {markup}");
        }
    }
}

#[test]
fn shows_the_worst_finding_with_its_lines() {
    let mut page = page(&Path::new(RECORDINGS).join("paused"));
    let missing = page.missing_lines();
    assert!(!missing.is_empty());
    page.set_line(missing[0], "a <line> of etcd's");
    let markup = page.draw();
    for part in [
        "<b>m1</b> was unresponsive for 4.1 s.",
        "16:54:15.8–16:54:17.5 UTC, 1.7 s without a leader",
        "data-copy=\"etcd: m1 was unresponsive for 4.1 s.\nWhen: 2026-12-18, 16:54:15.8",
        "\nWhat to do: Check the host for CPU throttling",
        "leader, term 3",
        "unresponsive for 4.1 s",
        "a &lt;line&gt; of etcd's",
        "all members stopped",
        "href=\"./?lesson=14-",
        "href=\"./?autoplay=true#r1.",
    ] {
        assert!(markup.contains(part), "{part}: {markup}");
    }
}

#[test]
fn a_click_on_a_gap_opens_its_finding() {
    let mut page = page(&Path::new(RECORDINGS).join("partition"));
    let open = "aria-expanded=\"true\"><b>m2</b> ";
    assert!(page.draw().contains(&format!("{open}was running")));
    let markup = page.draw();
    // The third gap follows the leadership of m3.
    let gap = markup.split("class=\"logs-gap").nth(3).expect("there are three gaps");
    let x = gap.split("x=\"").nth(1).and_then(|x| x.split('"').next());
    let x: f64 = x.expect("the gap has an x attribute").parse().expect("x is a number");
    page.act("point", x + 5.0, 0.0);
    assert!(page.draw().contains(&format!("{open}rejoined")));
    page.act("gap", x + 5.0, 0.0);
    let gaps = |markup: &str| markup.matches("class=\"logs-gap").count();
    assert!(gaps(&page.draw()) < gaps(&markup));
}

#[test]
fn labels_a_leader_without_followers_as_stale() {
    let mut page = page(&Path::new(RECORDINGS).join("partition-5-old"));
    page.act("event", 20.0, 0.0);
    assert!(page.draw().contains("\">stale leader</text>"));
}

#[test]
fn adds_names_to_member_ids_and_lists_missing_logs() {
    let directory = Path::new(RECORDINGS).join("paused");
    let mut reader = Reader::default();
    reader.open("m1.log", None);
    reader.push(&std::fs::read(directory.join("m1.log.gz")).expect("the file is readable"));
    reader.close();
    let analysis = reader.analysis();
    let id = format!("{:x}", analysis.members[0].id);
    let mut page = Page::new("en", |_| 60);
    page.show_analysis(analysis, reader.progress());
    assert!(page.draw().contains("Missing logs: m2, m3"));
    let line = page.missing_lines()[0];
    page.set_line(line, &format!("{id} became leader"));
    assert!(page.draw().contains(&format!("{id} (m1) became leader")));
}

#[test]
fn names_each_file_without_lines_of_etcd_and_does_not_count_it() {
    let logs = user_files::list(Path::new(RECORDINGS).join("paused")).expect("it exists");
    for (logs, title) in [(&logs[..0], None), (&logs[..], Some("· 3 files"))] {
        for content in ["", "milk\nbread\n"] {
            let mut reader = read(logs);
            reader.open("<notes>.txt", None);
            reader.push(content.as_bytes());
            reader.close();
            let html = page_of(&reader).draw();
            assert!(html.contains("No etcd log entries found in &lt;notes&gt;.txt"), "{html}");
            assert!(title.is_none_or(|title| html.contains(title)), "{html}");
        }
    }
}

#[test]
fn the_example_is_not_the_users_cluster_and_takes_no_more_files() {
    let mut page = page(&Path::new(RECORDINGS).join("paused"));
    assert!(page.has_files() && page.draw().contains("Your cluster"));
    page.is_example = true;
    let html = page.draw();
    assert!(!page.has_files() && html.contains("Example cluster"), "{html}");
    assert!(!html.contains("Your cluster") && !html.contains("add-files"), "{html}");
}

#[test]
fn the_logs_of_two_clusters_get_a_choice_instead_of_findings() {
    let list = |name| user_files::list(Path::new(RECORDINGS).join(name)).expect("it exists");
    let html = page_of(&read(&[list("paused"), list("slow-disk")].concat())).draw();
    for expected in ["2 different clusters", "paused/m1.log.gz", "slow-disk/m1.log.gz"] {
        assert!(html.contains(expected), "{expected}: {html}");
    }
    assert!(!html.contains("logs-finding") && !html.contains("No etcd log"), "{html}");
}

/// Reads two files that each hold half of a compressed log, and returns the markup.
/// `missing_bytes` is the size of the announced input that is never read.
fn draw_truncated_files(missing_bytes: u64) -> String {
    let path = Path::new(RECORDINGS).join("paused/m1.log.gz");
    let bytes = std::fs::read(path).expect("the file is readable");
    let half = &bytes[..bytes.len() / 2];
    let (mut reader, mut page) = (Reader::default(), Page::new("en", |_| 0));
    page.start_reading(2 * half.len() as u64 + missing_bytes);
    for name in ["a.gz", "b.gz"] {
        reader.open(name, None);
        reader.push(half);
        page.show_progress(name, reader.progress());
    }
    reader.close();
    page.show_analysis(reader.analysis(), reader.progress());
    page.draw()
}

#[test]
fn reports_a_truncated_file_unless_the_user_stopped_reading_it() {
    let is_reported = |markup: &str, name| markup.contains(&format!("<b>{name}</b> was cut off"));
    let (finished, stopped) = (draw_truncated_files(0), draw_truncated_files(1));
    assert!(is_reported(&finished, "a.gz") && is_reported(&finished, "b.gz"));
    assert!(is_reported(&stopped, "a.gz") && !is_reported(&stopped, "b.gz"));
}

#[test]
fn a_pasted_line_gets_an_answer() {
    for (line, answer) in [
        (
            "the clock difference against peer b2 is too high [7.5s > 1s]",
            "The clock of <b>b2</b> differs by 7.5 s.",
        ),
        ("etcdserver: publish error: etcdserver: request timed out", "first proposal"),
        ("a1 is starting a new election at term 7", "who won"),
        ("open wal error: wal: file not found \u{202e}", "wal: file not found"),
    ] {
        let mut reader = Reader::default();
        reader.push(line.as_bytes());
        reader.close();
        let mut page = Page::new("en", |_| 0);
        page.show_analysis(reader.analysis(), reader.progress());
        page.show_notes(reader.notes(&reader.analysis()));
        page.act("size", 900.0, 500.0);
        for location in page.missing_lines() {
            page.set_line(location, line);
        }
        let html = page.draw();
        assert!(html.contains(answer) && has_balanced_tags(&html), "{html}");
        for wrong in ["No etcd log entries", "1970", "NaN", "\u{202e}"] {
            assert!(!html.contains(wrong), "{wrong}: {html}");
        }
    }
}

#[test]
fn a_leader_is_not_stale_in_a_term_that_it_led_before_a_restore() {
    let log = "\
2026-12-01 10:00:00.100000 I | raft: a1 became leader at term 2
2026-12-01 10:00:30.100000 N | pkg/osutil: received terminated signal, shutting down...
2026-12-01 10:01:00.100000 I | raft: newRaft a1 [peers: [a1], term: 1, commit: 1, applied: 1, lastindex: 1, lastterm: 1]
2026-12-01 10:01:01.100000 I | raft: a1 became leader at term 2
2026-12-01 10:01:30.100000 I | etcdserver: saved snapshot at index 9
";
    let mut reader = Reader::default();
    reader.open("m1.log", None);
    reader.push(log.as_bytes());
    reader.close();
    let mut page = Page::new("en", |_| 60);
    page.show_analysis(reader.analysis(), reader.progress());
    page.act("size", 900.0, 500.0);
    page.act("whole", 0.0, 0.0);
    let markup = page.draw();
    assert_eq!(markup.matches("class=\"logs-leader term-2").count(), 2, "{markup}");
    assert!(!markup.contains("logs-stale-leader term-2"), "{markup}");
    assert!(markup.contains("restored from a backup"), "{markup}");
}

#[test]
fn an_excerpt_without_a_member_has_no_diagram() {
    for time in ["", r#""ts":"2024-03-01T10:00:00.100Z","#] {
        let line = format!(
            r#"{{"level":"fatal",{time}"caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":"permission denied"}}"#
        );
        let mut reader = Reader::default();
        reader.open("pasted", None);
        reader.push(line.as_bytes());
        reader.close();
        let mut page = Page::new("en", |_| 0);
        page.show_analysis(reader.analysis(), reader.progress());
        let markup = page.draw();
        for part in ["permission denied", "A member exits"] {
            assert!(markup.contains(part), "{part}: {markup}");
        }
        for part in ["logs-picture", "logs-totals", "logs-footer"] {
            assert!(!markup.contains(part), "{part}: {markup}");
        }
        for part in ["<time>", "UTC"] {
            assert_eq!(markup.contains(part), !time.is_empty(), "{part}: {markup}");
        }
    }
}

#[test]
fn a_replaced_member_has_its_own_label() {
    let directory = Path::new(RECORDINGS).join("../recoveries/replaced-by-learner/after");
    let markup = page(&directory).draw();
    assert_eq!(markup.matches(" (old)</title>").count(), 1, "{markup}");
}

#[test]
fn a_proved_finding_does_not_offer_other_causes() {
    let markup = page(&Path::new(RECORDINGS).join("paused")).draw();
    assert!(markup.contains("What the logs cannot tell"), "{markup}");
    assert!(!markup.contains("Other possible causes"), "{markup}");
}

#[test]
fn the_total_time_without_a_leader_excludes_harmless_gaps() {
    let markup = page(&Path::new(RECORDINGS).join("paused")).draw();
    let total = "<dd>1.7 s</dd><dt>without a leader</dt>";
    assert!(markup.contains(total), "{markup}");
}

/// Tries the logs of each recording together, and one at a time.
#[test]
fn the_page_is_no_more_certain_than_the_summary_of_the_cli() {
    let mut quiet_single_logs = 0;
    for directory in user_files::list(RECORDINGS).expect("the recordings exist") {
        let all = user_files::list(directory).expect("the directory exists");
        for files in all.chunks(1).chain([&all[..]]) {
            let reader = read(files);
            let summary = reader.analysis().summary(Language::English);
            let markup = page_of(&reader).draw();
            let Some((before, _)) = markup.split_once("</dd><dt>without a leader") else {
                continue;
            };
            let (_, total) = before.rsplit_once("<dd>").expect("the total has a value");
            let claim = match total {
                "unknown" => String::new(),
                "0 ms" => "had a leader throughout".to_owned(),
                _ if total.starts_with("at least") => "until the logs end".to_owned(),
                _ => format!("for {total}"),
            };
            assert!(summary.contains(&claim), "{files:?}: {total}, but: {summary}");
            if markup.contains("<dd>none</dd>") {
                assert!(summary.contains("had no leader from"), "{files:?}: {summary}");
            }
            if !markup.contains("<h2>Problems") {
                let text = markup.replace("<b>", "**").replace("</b>", "**");
                let start = summary.split('`').next().unwrap_or_default();
                assert!(text.contains(start), "{files:?}: {summary}");
                quiet_single_logs += usize::from(summary.starts_with("The logs of"));
            }
        }
    }
    assert!(quiet_single_logs > 0, "every single log shows a problem");
}

#[test]
fn says_which_part_of_the_input_was_not_analyzed() {
    let notice = "were not read to the end";
    assert!(!draw_truncated_files(0).contains(notice));
    let stopped = draw_truncated_files(1);
    assert!(stopped.contains(notice) && stopped.contains("unknown</dd><dt>without"), "{stopped}");

    let mut page = page(&Path::new(RECORDINGS).join("paused"));
    page.progress.left_out = 7;
    assert!(page.draw().contains("skipped because of the size limit: 7."));
}

#[test]
fn the_entry_table_names_no_op_entries() {
    let mut reader = etcd_wal::Reader::new(false);
    for member in ["m1", "m2", "m3"] {
        let name = format!("{member}/member/wal/0000000000000000-0000000000000000.wal");
        let file = format!("{RECORDINGS}/../../wal/faults/split/{name}");
        let bytes = std::fs::read(file).expect("the file is readable");
        reader.add(&name, &mut &bytes[..]);
    }
    let mut page = Page::new("en", |_| 0);
    page.show_members(reader);
    let markup = page.draw();
    assert!(markup.contains(" (no-op)</td>"), "{markup}");
}
