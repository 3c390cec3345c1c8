//! `raftglass fmt`: lays scenarios out in the canonical form.
use crate::files;
use crate::outcome::Outcome;
use crate::script::report;
use std::path::{Path, PathBuf};

/// Formats scripts, or with `check` only reports those that would change. Fails if a file is invalid or would change.
pub fn run(paths: &[PathBuf], check: bool) -> Outcome {
    let mut passed = true;
    let mut fail = |lines: String| {
        println!("{lines}");
        passed = false;
    };
    for path in paths {
        match files::find(path, &["raft"]) {
            Ok(files) => {
                for file in files {
                    format(&file, check).unwrap_or_else(&mut fail);
                }
            }
            Err(error) => fail(format!("{}: {}", path.display(), error.reason)),
        }
    }
    Outcome::of(passed)
}

fn format(file: &Path, check: bool) -> Result<(), String> {
    let name = file.display();
    let source = files::read(file).map_err(|error| format!("{name}: {}", error.reason))?;
    let new = script::format(&source).map_err(|errors| report(file, &errors))?;
    if new != source {
        if check {
            return Err(format!("{name}: would be laid out anew"));
        }
        std::fs::write(file, new).map_err(|error| format!("{name}: {error}"))?;
        println!("{name}: laid out anew");
    }
    Ok(())
}
