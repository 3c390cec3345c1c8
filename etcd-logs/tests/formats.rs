//! What people have instead of plain files: archives, exports of log databases, texts of Windows.
mod support;

use etcd_logs::{Language, Reader, unpack};
use support::{field, quoted, read_named, recording, summary, texts};

/// The files of a recording as text.
fn logs() -> Vec<(String, String)> {
    let names = (1..).map(|number| format!("m{number}.log"));
    names.zip(texts(&recording("paused"))).collect()
}

/// What the files tell, without their names.
fn story(files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> String {
    let mut reader = Reader::default();
    for (name, bytes) in files {
        reader.open(name.as_ref(), Some(1_797_620_000_000));
        for chunk in bytes.as_ref().chunks(1000) {
            reader.push(chunk);
        }
    }
    reader.close();
    let story = summary(&reader.story());
    let lines = story
        .lines()
        .map(|line| line.split(" (").next().unwrap_or_default());
    lines.collect::<Vec<_>>().join("\n")
}

/// A zip archive without compression.
fn zip(files: &[(String, String)]) -> Vec<u8> {
    let (mut bytes, mut list) = (Vec::new(), Vec::new());
    for (name, text) in files {
        let size = (text.len() as u32).to_le_bytes();
        let mut entry = [0; 46];
        entry[..4].copy_from_slice(b"PK\x01\x02");
        entry[20..28].copy_from_slice(&[size, size].concat());
        entry[28] = name.len() as u8;
        entry[42..].copy_from_slice(&(bytes.len() as u32).to_le_bytes());
        list.extend([&entry, name.as_bytes()].concat());
        // The header before a file repeats a part of its entry in the list.
        bytes.extend(b"PK\x03\x04");
        bytes.extend([&entry[6..32], name.as_bytes(), text.as_bytes()].concat());
    }
    let mut end = b"PK\x05\x06\0\0\0\0".to_vec();
    end.extend((files.len() as u16).to_le_bytes().repeat(2));
    end.extend((list.len() as u32).to_le_bytes());
    end.extend((bytes.len() as u32).to_le_bytes());
    [bytes, list, end, vec![0; 2]].concat()
}

fn tar(files: &[(String, String)]) -> Vec<u8> {
    let mut bytes = Vec::new();
    for (name, text) in files {
        let mut header = [0_u8; 512];
        header[..name.len()].copy_from_slice(name.as_bytes());
        header[124..135].copy_from_slice(format!("{:011o}", text.len()).as_bytes());
        header[257..262].copy_from_slice(b"ustar");
        bytes.extend([&header, text.as_bytes()].concat());
        bytes.resize(bytes.len().next_multiple_of(512), 0);
    }
    bytes.resize(bytes.len() + 1024, 0);
    bytes
}

#[test]
fn reads_archives() {
    let logs = logs();
    for (name, bytes) in [("logs.zip", zip(&logs)), ("must-gather.tar", tar(&logs))] {
        assert_eq!(story(&[(name, bytes.clone())]), story(&logs), "{name}");
        // The page shows lines by their place in the whole text.
        let all: String = logs.iter().map(|(_, text)| &**text).collect();
        assert!(unpack(&bytes) == all.as_bytes(), "{name}");
    }
    let reader = read_named([("logs.zip", zip(&logs))]);
    assert_eq!(
        reader.story().files,
        ["logs.zip/m1.log", "logs.zip/m2.log", "logs.zip/m3.log"]
    );
    assert_eq!(reader.source(2), (0, true));
}

#[test]
fn reads_xz() {
    assert!(unpack(include_bytes!("formats/m1.log.xz")) == logs()[0].1.as_bytes());
}

#[test]
fn reads_the_line_ends_of_any_system() {
    for (end, last) in [("\r\n", ""), ("\r", ""), ("\r", "\n")] {
        let mut files = logs();
        for (_, text) in &mut files {
            *text = text.replace('\n', end) + last;
        }
        assert_eq!(story(&files), story(&logs()), "{end:?}");
    }
}

#[test]
fn reads_what_windows_writes() {
    let utf16 = |text: &str, big: bool| -> Vec<u8> {
        match big {
            true => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            false => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        }
    };
    for (mark, big) in [("\u{feff}", false), ("\u{feff}", true), ("", false)] {
        let logs = logs();
        let files: Vec<_> = logs
            .iter()
            .map(|(name, text)| (&**name, utf16(&format!("{mark}{text}"), big)))
            .collect();
        assert_eq!(story(&files), story(&logs), "{mark:?} {big}");
    }
}

/// All members in one file, sorted by time, the newest line first.
#[test]
fn reads_exports_of_log_databases() {
    let logs = logs();
    let mut lines: Vec<(&str, &str, &str)> = Vec::new();
    for (name, text) in &logs {
        for line in text.lines().filter(|line| line.starts_with('{')) {
            lines.push((field(line, "ts"), &name[..2], line));
        }
    }
    lines.sort_by_key(|(time, ..)| *time);
    let each = |form: &dyn Fn(&str, &str, &str) -> String| -> Vec<String> {
        lines
            .iter()
            .rev()
            .map(|(time, host, line)| form(time, host, line))
            .collect()
    };
    let kibana =
        each(&|time, host, line| format!("{time},{host},\"{}\"", line.replace('"', "\"\"")));
    let grafana = each(&|time, host, line| {
        format!(
            "{{\n  \"line\": \"{}\",\n  \"timestamp\": \"{time}\",\n  \"labels\": {{\"pod\": \"{host}\"}}\n}}",
            quoted(line)
        )
    });
    let search = each(&|time, host, line| {
        format!(
            r#"{{"_index":"logs","_source":{{"@timestamp":"{time}","host":{{"name":"{host}"}},"message":"{}"}}}}"#,
            quoted(line)
        )
    });
    let stream = |host: &str| {
        let own = lines.iter().rev().filter(|line| line.1 == host);
        let values: Vec<_> = own
            .map(|(time, _, line)| format!("[\"{time}\",\"{}\"]", quoted(line)))
            .collect();
        format!(
            r#"{{"stream":{{"pod":"{host}"}},"values":[{}]}}"#,
            values.join(",")
        )
    };
    let loki = ["m1", "m2", "m3"].map(stream).join(",");
    for (name, text) in [
        (
            "Kibana, CSV",
            format!("\"@timestamp\",host,message\r\n{}\r\n", kibana.join("\r\n")),
        ),
        ("Grafana", format!("[{}]", grafana.join(","))),
        (
            "Elasticsearch",
            format!(r#"{{"took":3,"hits":{{"hits":[{}]}}}}"#, search.join(",")),
        ),
        (
            "Loki",
            format!(r#"{{"status":"success","data":{{"result":[{loki}]}}}}"#),
        ),
    ] {
        assert_eq!(story(&[("export", text)]), story(&logs), "{name}");
    }
}

#[test]
fn a_deeply_nested_export_does_not_overflow_the_stack() {
    let nested = "[".repeat(60_000) + &"]".repeat(60_000);
    assert_eq!(story(&[("export", nested)]), "");
}

#[test]
fn says_what_to_do_with_other_formats() {
    for (bytes, words) in [
        (&b"BZh91AY&SY"[..], "`bunzip2`"),
        (b"LPKSHHRH\0\0\0\0", "`journalctl --file"),
        (b"PK\x03\x04\0\0\0\0 torn", "copy it again"),
        (b"\xfd7zXZ\0\0\x04torn", "copy it again"),
    ] {
        let story = read_named([("m1", bytes)]).story();
        assert_eq!(story.other_files, [""; 0]);
        let (name, problem) = &story.unreadable[0];
        assert_eq!(name, "m1");
        assert!(
            problem.describe(Language::English).contains(words),
            "{problem:?}"
        );
    }
}
