//! Tests of input other than plain files: archives, exports from log databases, and UTF-16.

use crate::support::{field, json_escaped, read_named, recording, summary, texts};
use etcd_logs::{Language, Reader, unpack};

/// Returns the name and text of each file of the `paused` recording.
fn logs() -> Vec<(String, String)> {
    let names = (1..).map(|number| format!("m{number}.log"));
    names.zip(texts(&recording("paused"))).collect()
}

/// Reads `files` in small chunks, and returns a summary of the analysis without line locations.
fn summarize(files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> String {
    let mut reader = Reader::default();
    for (name, bytes) in files {
        reader.open(name.as_ref(), Some(1_797_620_000_000));
        for chunk in bytes.as_ref().chunks(1000) {
            reader.push(chunk);
        }
    }
    reader.close();
    let summary = summary(&reader.analysis());
    let lines = summary.lines().map(|line| line.split(" (").next().unwrap_or_default());
    lines.collect::<Vec<_>>().join("\n")
}

/// Writes a zip archive without compression or checksums.
fn zip(files: &[(String, String)]) -> Vec<u8> {
    let (mut bytes, mut directory) = (Vec::new(), Vec::new());
    for (name, text) in files {
        let size = (text.len() as u32).to_le_bytes();
        let mut entry = [0; 46];
        entry[..4].copy_from_slice(b"PK\x01\x02");
        entry[20..28].copy_from_slice(&[size, size].concat());
        entry[28] = name.len() as u8;
        entry[42..].copy_from_slice(&(bytes.len() as u32).to_le_bytes());
        directory.extend([&entry, name.as_bytes()].concat());
        // A local header repeats part of the entry in the central directory.
        bytes.extend(b"PK\x03\x04");
        bytes.extend([&entry[6..32], name.as_bytes(), text.as_bytes()].concat());
    }
    let mut end = b"PK\x05\x06\0\0\0\0".to_vec();
    end.extend((files.len() as u16).to_le_bytes().repeat(2));
    end.extend((directory.len() as u32).to_le_bytes());
    end.extend((bytes.len() as u32).to_le_bytes());
    [bytes, directory, end, vec![0; 2]].concat()
}

/// Writes a tar archive whose headers have no checksums.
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
        assert_eq!(summarize(&[(name, bytes.clone())]), summarize(&logs), "{name}");
        // The logs page finds a line by its offset in the concatenated text.
        let all: String = logs.iter().map(|(_, text)| &**text).collect();
        assert!(unpack(&bytes) == all.as_bytes(), "{name}");
    }
    let reader = read_named([("logs.zip", zip(&logs))]);
    assert_eq!(reader.analysis().files, ["logs.zip/m1.log", "logs.zip/m2.log", "logs.zip/m3.log"]);
    assert_eq!(reader.source(2), (0, true));
}

#[test]
fn reads_xz() {
    assert!(
        unpack(include_bytes!("../../../tests/recordings/logs/paused-m1.log.xz"))
            == logs()[0].1.as_bytes()
    );
}

#[test]
fn reads_crlf_and_cr_line_endings() {
    for (end, last) in [("\r\n", ""), ("\r", ""), ("\r", "\n")] {
        let mut files = logs();
        for (_, text) in &mut files {
            *text = text.replace('\n', end) + last;
        }
        assert_eq!(summarize(&files), summarize(&logs()), "{end:?}");
    }
}

#[test]
fn reads_utf16_in_both_byte_orders() {
    let utf16 = |text: &str, big_endian: bool| -> Vec<u8> {
        let to_bytes = if big_endian { u16::to_be_bytes } else { u16::to_le_bytes };
        text.encode_utf16().flat_map(to_bytes).collect()
    };
    for big_endian in [false, true] {
        let logs = logs();
        let files: Vec<_> = logs
            .iter()
            .map(|(name, text)| (&**name, utf16(&format!("\u{feff}{text}"), big_endian)))
            .collect();
        assert_eq!(summarize(&files), summarize(&logs), "{big_endian}");
    }
}

/// Each export has the lines of all members in one file, newest first.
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
    let format_lines = |format: &dyn Fn(&str, &str, &str) -> String| -> Vec<String> {
        lines.iter().rev().map(|(time, host, line)| format(time, host, line)).collect()
    };
    let kibana = format_lines(&|time, host, line| {
        format!("{time},{host},\"{}\"", line.replace('"', "\"\""))
    });
    let grafana = format_lines(&|time, host, line| {
        format!(
            "{{\n  \"line\": \"{}\",\n  \"timestamp\": \"{time}\",\n  \"labels\": {{\"pod\": \"{host}\"}}\n}}",
            json_escaped(line)
        )
    });
    let elasticsearch = format_lines(&|time, host, line| {
        format!(
            r#"{{"_index":"logs","_source":{{"@timestamp":"{time}","host":{{"name":"{host}"}},"message":"{}"}}}}"#,
            json_escaped(line)
        )
    });
    let stream = |host: &str| {
        let own = lines.iter().rev().filter(|line| line.1 == host);
        let values: Vec<_> =
            own.map(|(time, _, line)| format!("[\"{time}\",\"{}\"]", json_escaped(line))).collect();
        format!(r#"{{"stream":{{"pod":"{host}"}},"values":[{}]}}"#, values.join(","))
    };
    let loki = ["m1", "m2", "m3"].map(stream).join(",");
    for (name, text) in [
        ("Kibana, CSV", format!("\"@timestamp\",host,message\r\n{}\r\n", kibana.join("\r\n"))),
        ("Grafana", format!("[{}]", grafana.join(","))),
        (
            "Elasticsearch",
            format!(r#"{{"took":3,"hits":{{"hits":[{}]}}}}"#, elasticsearch.join(",")),
        ),
        ("Loki", format!(r#"{{"status":"success","data":{{"result":[{loki}]}}}}"#)),
    ] {
        assert_eq!(summarize(&[("export", text)]), summarize(&logs), "{name}");
    }
}

#[test]
fn a_deeply_nested_export_does_not_overflow_the_stack() {
    let nested = "[".repeat(60_000) + &"]".repeat(60_000);
    assert_eq!(summarize(&[("export", nested)]), "");
}

#[test]
fn gives_advice_for_unreadable_files() {
    for (bytes, advice) in [
        (&b"BZh91AY&SY"[..], "`bunzip2`"),
        (b"LPKSHHRH\0\0\0\0", "`journalctl --file"),
        (b"PK\x03\x04\0\0\0\0 torn", "copy it again"),
        (b"\xfd7zXZ\0\0\x04torn", "copy it again"),
    ] {
        let analysis = read_named([("m1", bytes)]).analysis();
        assert_eq!(analysis.other_files, [""; 0]);
        let (name, problem) = &analysis.unreadable[0];
        assert_eq!(name, "m1");
        assert!(problem.describe(Language::English).contains(advice), "{problem:?}");
    }
}
