//! Draws recordings of real clusters after various actions.
use etcd_logs::Reader;
use raftglass_logs::Page;
use std::path::Path;

const RECORDINGS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../etcd-logs/tests/recordings");

fn page(folder: &Path) -> Page {
    let mut reader = Reader::default();
    let entries = std::fs::read_dir(folder).expect("the folder exists");
    for file in entries.flatten().map(|entry| entry.path()) {
        reader.open(&file.to_string_lossy(), Some(1_797_600_000_000));
        reader.push(&std::fs::read(&file).expect("it can be read"));
    }
    reader.close();
    let mut page = Page::new("en", |_| 60);
    page.show_story(reader.story(), reader.progress());
    page.act("size", 900.0, 500.0);
    page
}

/// Whether each element has a start tag and an end tag.
fn is_well_formed(markup: &str) -> bool {
    [
        "div", "svg", "text", "button", "article", "details", "li", "a",
    ]
    .into_iter()
    .all(|name| {
        let opened = [" ", ">"].map(|end| markup.matches(&format!("<{name}{end}")).count());
        opened.iter().sum::<usize>() == markup.matches(&format!("</{name}>")).count()
    })
}

#[test]
fn draws_every_recording_in_every_view() {
    let folders = std::fs::read_dir(RECORDINGS).expect("the recordings exist");
    for folder in folders.flatten().map(|entry| entry.path()) {
        let mut page = page(&folder);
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
            assert!(is_well_formed(&markup), "{folder:?}, {name}: {markup}");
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
        "<b>m1</b> did nothing for 4.1 s.",
        "16:54:15.8–16:54:17.5 UTC, 1.7 s without a leader",
        "data-copy=\"etcd: m1 did nothing for 4.1 s.\nWhen: 2026-12-18, 16:54:15.8",
        "\nWhat to do: Give it more CPU",
        "leads term 3",
        "silent for 4.1 s",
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
    // The gap after m3, the third one.
    let gap = markup.split("class=\"logs-gap").nth(3).expect("a gap");
    let x = gap.split("x=\"").nth(1).and_then(|x| x.split('"').next());
    let x: f64 = x.expect("a position").parse().expect("a number");
    page.act("point", x + 5.0, 0.0);
    assert!(page.draw().contains(&format!("{open}came back")));
    page.act("gap", x + 5.0, 0.0);
    let gaps = |markup: &str| markup.matches("class=\"logs-gap").count();
    assert!(gaps(&page.draw()) < gaps(&markup));
}

#[test]
fn a_leader_without_followers_only_thinks_that_it_leads() {
    let mut page = page(&Path::new(RECORDINGS).join("partition-5-old"));
    page.act("event", 20.0, 0.0);
    assert!(page.draw().contains("\">thinks it leads</text>"));
}

#[test]
fn names_members_after_their_ids_and_missing_logs() {
    let folder = Path::new(RECORDINGS).join("paused");
    let mut reader = Reader::default();
    reader.open("m1.log", None);
    reader.push(&std::fs::read(folder.join("m1.log.gz")).expect("it can be read"));
    reader.close();
    let story = reader.story();
    let id = format!("{:x}", story.members[0].id);
    let mut page = Page::new("en", |_| 60);
    page.show_story(story, reader.progress());
    assert!(page.draw().contains("Missing logs: m2, m3"));
    let line = page.missing_lines()[0];
    page.set_line(line, &format!("{id} became leader"));
    assert!(page.draw().contains(&format!("{id} (m1) became leader")));
}

#[test]
fn reports_files_without_lines_of_etcd() {
    let mut reader = Reader::default();
    reader.open("notes.txt", None);
    reader.push(b"milk\nbread\n");
    reader.close();
    let mut page = Page::new("zh-CN", |_| 0);
    page.show_story(reader.story(), reader.progress());
    assert!(page.draw().contains("2 行中没有 etcd 成员的记录"));
}
