//! Runs the binary.
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

/// Creates an empty folder for a test.
pub fn folder(name: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&path);
    fs::create_dir_all(&path).expect("a folder can be made");
    path
}

/// A file or folder of the project.
pub fn project(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)
}

/// A command that runs the binary in the folder of the project.
pub fn command(args: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raftglass"));
    command.args(args).current_dir(project(""));
    command
}

pub fn raftglass(args: &[&str]) -> Output {
    command(args).output().expect("the binary runs")
}

pub fn stdout(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}

pub fn stderr(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

pub fn text(path: &Path) -> &str {
    path.to_str().expect("a path of letters")
}

/// What the binary wrote to stdout and to stderr.
pub struct Printed {
    pub out: String,
    pub err: String,
}

/// Runs a command line in the folder of the project, and checks its exit code.
#[track_caller]
pub fn exits(code: i32, line: &str) -> Printed {
    Folder(project("")).exits(code, line)
}

/// A folder in which commands run.
pub struct Folder(pub PathBuf);

impl Folder {
    /// An empty one; no other test may use its name.
    pub fn new(name: &str) -> Self {
        Self(folder(name))
    }

    /// Writes a file, and makes its folders.
    pub fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        let path = self.0.join(name);
        fs::create_dir_all(path.parent().expect("it is in a folder")).expect("it can be made");
        fs::write(path, content).expect("a file can be written");
    }

    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).expect("the file is there")
    }

    /// Runs a command line, whose words may be quoted.
    pub fn run(&self, line: &str) -> Output {
        let mut command = command(&[]);
        command.current_dir(&self.0);
        for (at, part) in line.split('"').enumerate() {
            match at % 2 {
                0 => command.args(part.split_whitespace()),
                _ => command.arg(part),
            };
        }
        command.output().expect("the binary runs")
    }

    /// As [`Folder::run`], and checks the exit code.
    #[track_caller]
    pub fn exits(&self, code: i32, line: &str) -> Printed {
        let output = self.run(line);
        let (out, err) = (stdout(&output), stderr(&output));
        assert_eq!(output.status.code(), Some(code), "{line}\n{out}{err}");
        Printed { out, err }
    }
}

/// Checks a whole text against a pattern in which `…` stands for anything.
#[track_caller]
pub fn assert_like(text: &str, pattern: &str) {
    let mut parts = pattern.split('…');
    let (start, end) = parts.next().zip(parts.next_back()).expect("it has a `…`");
    let mut rest = text.strip_prefix(start);
    for part in parts {
        rest = rest.and_then(|rest| Some(rest.split_once(part)?.1));
    }
    let is_like = rest.is_some_and(|rest| rest.ends_with(end));
    assert!(is_like, "expected {pattern:?}, found:\n{text}");
}
