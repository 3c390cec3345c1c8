//! The inputs whose growth is measured.
use crate::web_app;
use etcd_archive::builders::{self, File, TarFormat, ZipOptions};
use model::store::Store;

const MEGABYTE: usize = 1_000_000;

/// The logs of three members whose leader is killed, all within the hour [`RECORDED_HOUR`].
const RECORDING: [&[u8]; 3] = [
    include_bytes!("../../../../recordings/logs/faults/killed/m1.log.gz"),
    include_bytes!("../../../../recordings/logs/faults/killed/m2.log.gz"),
    include_bytes!("../../../../recordings/logs/faults/killed/m3.log.gz"),
];
const RECORDED_HOUR: &str = "2026-12-18T16";

/// One kind of input.
pub(crate) struct Case {
    /// What grows, and the unit of `size`.
    pub(crate) name: &'static str,
    /// The smaller of the two sizes that are compared.
    pub(crate) size: usize,
    pub(crate) input: Input,
}

/// Generates an input of a given size.
pub(crate) enum Input {
    /// The commands that follow the election of n1 in a cluster of three nodes.
    Script(fn(usize) -> String),
    /// Like `Script`, for commands that are past a limit.
    RejectedScript(fn(usize) -> String),
    /// Like `Script`, and the steps are narrated.
    NarratedScript(fn(usize) -> String),
    /// A whole script, whose history is read.
    History(fn(usize) -> String),
    /// A whole script, which is told as by `raftglass tell`.
    Transcript(fn(usize) -> String),
    /// Like `Script`, but only what the user then does in the web app is timed.
    WebApp(fn(usize) -> String, fn(&mut Store)),
    /// The headings of a lecture's slides. Only typing in one of its forms is timed.
    Lecture(fn(usize) -> String),
    /// A trace, whose steps are narrated.
    Trace(fn(usize) -> String),
    Logs(fn(usize) -> Vec<File>),
}

impl Case {
    /// Returns how many times as large the second input is.
    pub(crate) fn factor(&self) -> usize {
        if matches!(self.input, Input::Lecture(_)) { 40 } else { 10 }
    }

    pub(crate) fn files(&self, size: usize) -> Vec<File> {
        match self.input {
            Input::Script(commands)
            | Input::RejectedScript(commands)
            | Input::NarratedScript(commands)
            | Input::WebApp(commands, _) => {
                let setup = "cluster nodes=3 seed=7\ncampaign 1\nrun until quiet";
                let text = format!("{setup}\n{}\n", commands(size));
                vec![("input.raft".into(), text.into_bytes())]
            }
            Input::History(script) | Input::Transcript(script) => {
                vec![("input.raft".into(), script(size).into_bytes())]
            }
            Input::Lecture(text) => vec![("input.txt".into(), text(size).into_bytes())],
            Input::Trace(text) => vec![("input.jsonl".into(), text(size).into_bytes())],
            Input::Logs(files) => files(size),
        }
    }
}

const fn case(name: &'static str, size: usize, input: Input) -> Case {
    Case { name, size, input }
}

const fn script(name: &'static str, size: usize, commands: fn(usize) -> String) -> Case {
    case(name, size, Input::Script(commands))
}

const fn logs(name: &'static str, files: fn(usize) -> Vec<File>) -> Case {
    case(name, 10, Input::Logs(files))
}

pub(crate) const CASES: &[Case] = &[
    script("ticks", 10_000, |n| format!("tick leader {n}")),
    script("ticks, then their heartbeats", 5_000, |n| format!("tick leader {n}\nrun 1s")),
    script("concurrent puts of one key", 1_000, |n| {
        format!("repeat {n} put leader x=v{{n}}\nrun 10s")
    }),
    script("concurrent puts of different keys", 1_000, concurrent_puts),
    script("consecutive puts", 1_000, consecutive_puts),
    case("narrated concurrent puts of different keys", 300, Input::NarratedScript(concurrent_puts)),
    case(
        "narrated consecutive puts of different keys",
        300,
        Input::NarratedScript(consecutive_puts),
    ),
    case("a proposal after minutes of a run", 2, Input::WebApp(long_run, web_app::propose)),
    case("steps after minutes of a run", 2, Input::WebApp(long_run, web_app::step)),
    case("steps after writes", 1_000, Input::WebApp(spaced_writes, web_app::step)),
    case("Share after minutes of a run", 2, Input::WebApp(long_run, web_app::share)),
    case("the evidence after minutes of a run", 2, Input::WebApp(long_run, web_app::find_evidence)),
    case(
        "typing 100,000 keys among slides",
        5,
        Input::Lecture(|n| lines(n, |n| format!("Slide {n}"))),
    ),
    script("minutes of 10 steady writes a second", 1, |n| format!("load 10/s\nrun {n}m")),
    script("seconds of a backlog at the append threads", 30, append_backlog),
    case(
        "the history of seconds of a backlog",
        60,
        Input::History(|n| slow_append_threads("group-commit=false", n)),
    ),
    case(
        "the history of seconds of slow append threads",
        60,
        Input::History(|n| slow_append_threads("group-commit=true", n)),
    ),
    case("the history of seconds with a stalled disk", 60, Input::History(stalled_disk)),
    case("the history of seconds of waiting proposals", 16, Input::History(waiting_proposals)),
    case(
        "the transcript of seconds of waiting proposals",
        16,
        Input::Transcript(waiting_proposals),
    ),
    script("concurrent gets", 1_000, |n| format!("repeat {n} get leader x\nrun 1s")),
    script("minutes of an idle cluster", 3, |n| format!("run {n}m")),
    script("minutes with a stalled disk", 3, |n| {
        format!("stall-disk 2 on\npropose 2 x=1\nrun {n}m")
    }),
    script("minutes with a paused node", 3, |n| format!("pause 2\nrun {n}m")),
    script("minutes with a held link", 3, |n| format!("link 1->2 hold\nrun {n}m")),
    script("marks, 100 ms apart", 100, |n| lines(n, |n| format!("mark m{n}\nrun 100ms"))),
    case(
        "marks past the limit",
        10_000,
        Input::RejectedScript(|n| lines(n, |n| format!("mark m{n}"))),
    ),
    case("actions past the limit", 500_000, Input::RejectedScript(|n| "heal\n".repeat(n))),
    case("events of a narrated trace", 9_000, Input::Trace(trace)),
    case("leader changes in a log", 4_000, Input::Logs(leader_changes)),
    logs("MB of logs, mostly slow requests", noisy_logs),
    logs("MB of logs, only restarts and elections", eventful_logs),
    logs("MB of logs in a .tar.gz archive", |megabytes| {
        let tar = builders::tar(TarFormat::Gnu, &noisy_logs(megabytes));
        vec![("logs.tar.gz".into(), builders::gzip(&tar))]
    }),
    logs("MB of logs in a .zip archive", |megabytes| {
        let options = ZipOptions { deflate: true, ..ZipOptions::default() };
        let zip = builders::zip(options, &noisy_logs(megabytes));
        vec![("logs.zip".into(), zip)]
    }),
    logs("MB of small files in a .tar archive", |megabytes| {
        // A small entry takes a header block and a data block.
        const ENTRY_BYTES: usize = 1_024;
        let note = |n| (format!("notes/{n}.txt"), b"not a log\n".to_vec());
        let mut files = noisy_logs(0);
        files.extend((0..megabytes * MEGABYTE / ENTRY_BYTES).map(note));
        vec![("logs.tar".into(), builders::tar(TarFormat::Gnu, &files))]
    }),
];

/// Steady writes to five nodes, whose append threads fall further and further behind.
fn append_backlog(seconds: usize) -> String {
    let members = "add-node\nadd-node\npropose-conf-change 1 v4 v5\nrun 1s\n";
    let restarts = lines(5, |n| format!("crash {n}\nrestart {n}"));
    format!(
        "{members}set async-writes=true fsync=100ms\n{restarts}\ncampaign 1\nrun until quiet\n\
         load 20/s\nrun {seconds}s"
    )
}

fn slow_append_threads(settings: &str, seconds: usize) -> String {
    format!(
        "cluster async-writes=true {settings}\nrun until leader\nload 20/s\nset fsync=300ms\n\
         run {seconds}s"
    )
}

/// A follower that is being probed queues its heartbeat responses, and then sends them at once.
fn stalled_disk(seconds: usize) -> String {
    format!(
        "cluster host=etcdserver\nrun until leader\nload 20/s\nstall-disk 1 on\n\
         run {seconds}s\nstall-disk 1 off\nrun 3s"
    )
}

/// The steady writes wait at three nodes without a leader, and then all reach the first one.
fn waiting_proposals(seconds: usize) -> String {
    format!("cluster\npartition (1) (2) (3)\nload 50/s\nrun {seconds}s\nload off\nheal\nrun 6s")
}

fn concurrent_puts(keys: usize) -> String {
    format!("repeat {keys} put leader k{{n}}=v\nrun until quiet")
}

fn consecutive_puts(keys: usize) -> String {
    lines(keys, |n| format!("put leader k{n}=v\nrun until answered({n})"))
}

/// Returns a run with the same number of proposals, however long it is.
fn long_run(minutes: usize) -> String {
    const PROPOSALS: usize = 60;
    let put = |n| format!("put leader x={n}\nrun {}s\n", minutes * 60 / PROPOSALS);
    (1..=PROPOSALS).map(put).collect()
}

fn lines(count: usize, line: fn(usize) -> String) -> String {
    (1..=count).map(line).collect::<Vec<_>>().join("\n")
}

/// Returns a trace in which three nodes append, commit and apply one new key after another.
fn trace(events: usize) -> String {
    const EVENTS_PER_KEY: usize = 9;
    let record = |node, fields: &str| format!("{{\"node\":{node},\"term\":1,\"what\":{fields}}}\n");
    let header = r#"{"trace":"raftglass","version":1,"nodes":[{"node":1},{"node":2},{"node":3}]}"#;
    let mut text = format!("{header}\n{}", record(1, r#""role","role":"StateLeader""#));
    for index in 1..=events / EVENTS_PER_KEY {
        let data = format!(r#""index":{index},"data":"k{index}=v""#);
        for fields in [
            format!(r#""append","entries":[{{"term":1,{data}}}]"#),
            format!(r#""commit","index":{index}"#),
            format!(r#""apply",{data}"#),
        ] {
            text.extend((1..=3).map(|node| record(node, &fields)));
        }
    }
    text
}

/// Returns the log of a follower that gets a new leader every five seconds.
fn leader_changes(count: usize) -> Vec<File> {
    const FOLLOWER: &str = "a1a1a1a1a1a1a1a1";
    const LEADERS: [&str; 2] = ["b2b2b2b2b2b2b2b2", "c3c3c3c3c3c3c3c3"];
    let mut text = String::new();
    for change in 0..count {
        let (term, old, new) = (change + 2, LEADERS[change % 2], LEADERS[1 - change % 2]);
        let messages = [
            format!("raft.node: {FOLLOWER} lost leader {old} at term {term}"),
            format!("{FOLLOWER} became follower at term {term}"),
            format!("raft.node: {FOLLOWER} elected leader {new} at term {term}"),
        ];
        for (message, seconds) in messages.iter().zip(5 * change..) {
            let (day, hour) = (1 + seconds / 86_400, seconds / 3_600 % 24);
            let (minute, second) = (seconds / 60 % 60, seconds % 60);
            text += &format!(
                "{{\"level\":\"info\",\"ts\":\"2027-01-{day:02}T{hour:02}:{minute:02}:{second:02}.000Z\",\
                 \"logger\":\"raft\",\"caller\":\"etcdserver/zap_raft.go:77\",\"msg\":\"{message}\"}}\n"
            );
        }
    }
    vec![("m1.log".into(), text.into_bytes())]
}

/// Returns one file per member, made by `extend` from its recorded log.
fn member_logs(extend: impl Fn(&str) -> String) -> Vec<File> {
    let file = |(packed, member): (&[u8], usize)| {
        let log = String::from_utf8(etcd_logs::unpack(packed)).expect("the log is UTF-8");
        (format!("m{member}.log"), extend(&log).into_bytes())
    };
    RECORDING.into_iter().zip(1..).map(file).collect()
}

/// Returns the recording with the warnings of a busy cluster in the middle.
fn noisy_logs(megabytes: usize) -> Vec<File> {
    member_logs(|log| {
        let middle = log[..log.len() / 2].rfind('\n').map_or(0, |end| end + 1);
        let (before, after) = log.split_at(middle);
        let time = after.split('"').find(|it| it.starts_with(RECORDED_HOUR));
        let time = time.expect("every line has a time");
        let mut text = before.to_owned();
        while text.len() < megabytes * MEGABYTE / RECORDING.len() {
            let key = text.len();
            text += &format!(
                "{{\"level\":\"warn\",\"ts\":\"{time}\",\"caller\":\"etcdserver/util.go:170\",\
                 \"msg\":\"apply request took too long\",\"took\":\"123.4ms\",\
                 \"expected-duration\":\"100ms\",\"prefix\":\"read-only range \",\
                 \"request\":\"key:/registry/leases/{key}\",\"response\":\"size:512\"}}\n"
            );
        }
        text + after
    })
}

/// Returns copies of the recording, an hour apart, so that the findings grow with the size too.
fn eventful_logs(megabytes: usize) -> Vec<File> {
    let recorded_bytes: usize = noisy_logs(0).iter().map(|(_, log)| log.len()).sum();
    let copies = megabytes * MEGABYTE / recorded_bytes;
    member_logs(|log| {
        let shifted = |copy: usize| {
            let (hour, days) = (copy % 24, copy / 24);
            // Every month has 28 days.
            let (month, day) = (1 + days / 28, 1 + days % 28);
            log.replace(RECORDED_HOUR, &format!("2027-{month:02}-{day:02}T{hour:02}"))
        };
        (0..copies).map(shifted).collect()
    })
}

/// Returns a script whose writes each have their own rows in History.
fn spaced_writes(count: usize) -> String {
    lines(count, |n| format!("put 1 x={n}\nrun 100ms"))
}
