//! `raftglass link` prints the link of a script; `raftglass check` replays a link.
use crate::check;
use crate::outcome::Outcome;
use crate::script::{finished, impossible, read_and_play};
use crate::trace::position;
use clap::Args;
use course::link::{ENGINE, Link};
use script::{OpenOptions, ScriptError};
use std::path::{Path, PathBuf};

#[derive(Debug, Args)]
pub struct Options {
    /// The script.
    file: PathBuf,
    /// The position to look at: a mark of the script, or a number of steps; without it the end.
    #[arg(long, value_name = "MARK|N")]
    at: Option<String>,
    /// The address of the page; without it only what stands behind it is printed.
    #[arg(long, value_name = "URL", default_value = "")]
    base: String,
    /// Name of the challenge whose result the script is.
    #[arg(long, value_name = "ID")]
    challenge: Option<String>,
}

pub fn run(options: &Options) -> Result<Outcome, Outcome> {
    let file = &options.file;
    let (source, mut run, failure) = read_and_play(file)?;
    finished(file, failure)?;
    let at = options
        .at
        .as_ref()
        .map(|at| position(&mut run.timeline, "--at", at));
    let position = at.transpose().map_err(|reason| impossible(file, &reason))?;
    let link = match &options.challenge {
        Some(id) => course::challenge::result(id, source, run.timeline.len()),
        None => Link {
            position,
            script: source,
            ..Link::default()
        },
    };
    let link = link
        .encode()
        .map_err(|error| impossible(file, &error.to_string()))?;
    println!("{}{link}", options.base.trim_end_matches('#'));
    Ok(Outcome::Passed)
}

/// Whether an argument is a link rather than a path: it looks like one and no such file exists.
pub fn is_link(text: &str) -> bool {
    let looks_like_one = text.starts_with('#') || text.contains("://") || text.contains("#r");
    looks_like_one && !Path::new(text).exists()
}

/// Replays a link and checks its goals. Both results are lines to print.
pub fn check(text: &str) -> Result<String, String> {
    let link = Link::parse(text).map_err(|error| format!("link: {error}"))?;
    let mut engine = format!("engine {}", link.engine);
    if !link.is_current_engine() {
        engine += &format!(", played by {ENGINE}, which may play it differently");
    }
    let describe = |errors: Vec<ScriptError>| {
        let lines = errors.iter().map(|error| format!("\nlink: {error}"));
        format!("link: {engine}{}", lines.collect::<String>())
    };
    let mut run = link.open().map_err(describe)?;
    let steps = run.timeline.len();
    let at = match link.position {
        Some(position) => format!(", looks at step {}", position.min(steps)),
        None => String::new(),
    };
    let mut lines = vec![format!("link: {engine}, {}{at}", check::summary(&run))];
    let departures = run.departures.iter();
    lines.extend(departures.map(|error| format!("  goes another way now: {error}")));
    let plays =
        run.departures.is_empty() || script::play(&link.script, &OpenOptions::default()).is_ok();
    let verdict = check::verdict(&run).err();
    let mut met = 0;
    for goal in &run.goals {
        lines.push(match goal.first_reached(&mut run.timeline) {
            Some(step) => {
                met += 1;
                format!("  goal met at step {step}: {}", goal.condition)
            }
            None => format!("  goal not met: {}", goal.condition),
        });
    }
    let broken = verdict.map(|reason| format!("  {reason}"));
    let failed = met < run.goals.len() || broken.is_some() || !plays;
    lines.extend(broken);
    let text = lines.join("\n");
    if failed { Err(text) } else { Ok(text) }
}
