//! `--out` and rewritten files: nothing but the named file changes.
use crate::support::{TestDir, assert_like};

/// The commands that write one file.
const WRITERS: [&str; 3] =
    ["poster split-vote", "trace split-vote --format jsonl", "find up(1) --seeds 0..1"];

#[test]
fn out_changes_no_other_file_and_leaves_no_temporary_one() {
    for line in WRITERS {
        let dir = TestDir::new("out-neighbors");
        dir.write("a.part", "mine");
        dir.write("dir/kept", "mine");
        let expected = dir.exits(0, line).out;
        dir.exits(0, &format!("{line} --out a.out"));
        assert_eq!(dir.read("a.out"), expected);
        assert_eq!(dir.exits(0, &format!("{line} --out -")).out, expected);
        let err = dir.exits(2, &format!("{line} --out dir")).err;
        assert_like(&err, "…--out dir: expected a file, found a directory\n");
        assert_eq!(dir.read("a.part"), "mine");
        assert_eq!(dir.names(), ["a.out", "a.part", "dir"]);
    }
}

#[test]
fn grades_are_written_in_utf_8_but_never_over_a_class_list() {
    let dir = TestDir::new("out-grades");
    let list = "Name,Email,Link\n张伟,z@x,#exercise=6&level=easy&reachable=no\n";
    dir.write("a.csv", list);
    dir.write("b.csv", list);
    for format in ["", "--csv", "--gradebook moodle:10"] {
        let line = format!("check --links a.csv --assignment b.csv {format}");
        assert_eq!(dir.exits(0, &format!("{line} --out grades.csv")).out, "");
        assert_eq!(dir.read("grades.csv"), dir.exits(0, &line).out);
        assert_like(&dir.read("grades.csv"), "…张伟…");
        for input in ["a.csv", "b.csv"] {
            assert_like(&dir.exits(2, &format!("{line} --out {input}")).err, "--out …replace…");
            assert_eq!(dir.read(input), list);
        }
    }
    dir.exits(2, "check split-vote --out grades.csv");
}

#[test]
fn a_directory_that_has_one_of_the_files_gets_none_of_them() {
    let worksheet = "worksheet --students 2 --level easy --seed 2";
    for (line, taken) in [
        (worksheet, "links.csv"),
        (worksheet, "key.html"),
        (worksheet, "worksheet.html"),
        (worksheet, "figures/easy-3.svg"),
        ("man", "raftglass-wal.1"),
    ] {
        let dir = TestDir::new("out-taken");
        dir.write(taken, "mine");
        let names = dir.names();
        let err = dir.exits(2, &format!("{line} --out .")).err;
        assert_like(&err, &format!("--out …{taken}: the file already exists…"));
        assert_eq!((dir.read(taken), dir.names()), ("mine".to_owned(), names));
    }
}

#[test]
fn swarm_keeps_the_scripts_of_earlier_failures() {
    let dir = TestDir::new("out-swarm");
    dir.write("seed-0.raft", "mine");
    dir.write("seed-0-2.raft", "mine too");
    let out = dir.exits(1, "swarm --seeds 0..1 --rule-off quorum-size").out;
    assert_like(&out, "…seed-0-3.raft; replayed…");
    assert_like(&dir.read("seed-0-3.raft"), "# Seed 0: …");
    assert_eq!([dir.read("seed-0.raft"), dir.read("seed-0-2.raft")], ["mine", "mine too"]);
}

#[test]
fn a_dash_is_not_an_output_directory() {
    let dir = TestDir::new("out-dash");
    for line in ["swarm --seeds 0..1", "worksheet --students 1", "man"] {
        let err = dir.exits(2, &format!("{line} --out -")).err;
        assert_like(&err, "--out -: expected a directory…");
    }
    assert_eq!(dir.names(), [""; 0]);
}

#[cfg(unix)]
#[test]
fn out_writes_through_links_and_pipes_and_keeps_permissions() {
    use std::fs;
    use std::os::unix::fs::{FileTypeExt, PermissionsExt};
    let dir = TestDir::new("out-special");
    let metadata = |name| fs::symlink_metadata(dir.0.join(name)).expect("the file exists");
    let expected = dir.exits(0, "poster split-vote").out;
    dir.shell(0, "touch target private; chmod 600 private; ln -s target link; mkfifo pipe");
    // Holding the pipe open lets both ends open it without waiting for each other.
    let pipe = fs::File::options().read(true).write(true).open(dir.0.join("pipe"));
    let pipe = pipe.expect("the pipe opens");
    let reader = fs::File::open(dir.0.join("pipe")).expect("the pipe opens");
    let reader = std::thread::spawn(|| std::io::read_to_string(reader));
    for name in ["link", "private", "pipe"] {
        dir.exits(0, &format!("poster split-vote --out {name}"));
    }
    drop(pipe);
    assert!(metadata("link").is_symlink() && metadata("pipe").file_type().is_fifo());
    assert_eq!(metadata("private").permissions().mode() & 0o777, 0o600);
    let piped = reader.join().expect("it ends").expect("it is text");
    for written in [dir.read("target"), dir.read("private"), piped] {
        assert_eq!(written, expected);
    }
}

#[cfg(unix)]
#[test]
fn a_full_disk_leaves_the_old_content() {
    let dir = TestDir::new("out-full");
    for (code, line, old) in [
        (2, "poster split-vote --out old", "<svg/>"),
        (1, "fmt old", "cluster   nodes=3\n"),
        (1, "conformance --rewrite old", "log-level none\n----\nold\n"),
    ] {
        dir.write("old", old);
        // With a file size limit of zero, every write fails as it does on a full disk.
        dir.shell(code, &format!("trap '' XFSZ; ulimit -f 0; $RAFTGLASS {line}"));
        assert_eq!(dir.read("old"), old);
        assert_eq!(dir.names(), ["old"]);
    }
}
