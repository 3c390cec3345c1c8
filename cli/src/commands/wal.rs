//! `raftglass wal`: compares the logs of an etcd cluster's members, read from their data
//! directories.
use crate::error::CliError;
use crate::files;
use crate::outcome::Outcome;
use crate::{output, table};
use bilingual::Language;
use catalogues::logs::wal_command as templates;
use clap::{Args, ValueEnum};
use etcd_wal::{Cluster, Member, Reader};
use serde_json::{Value, json};
use std::fmt::Write;
use std::path::{Path, PathBuf};

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// Each member's data directory or its files, optionally compressed as `.gz`, `.tar.gz` or
    /// `.zip`. With `-`, standard input is read as an archive or as one WAL file.
    #[arg(required = true, value_name = "templates::MEMBER")]
    members: Vec<PathBuf>,
    /// The output format.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    /// Show values as well as keys, in every format. Values can be secrets.
    #[arg(long)]
    values: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    /// A report of which log is most up to date, where the logs diverge, and which entries are at
    /// risk.
    Text,
    /// One JSON object. See docs/command-line.md for the schema.
    Json,
    /// A scenario that starts from these logs.
    Script,
}

/// Reads the data directories and prints the comparison.
pub(crate) fn run(options: &Options, language: Language) -> Result<Outcome, CliError> {
    let mut reader = Reader::new(options.values);
    for member in &options.members {
        let found = files::find(member, &["wal", "snap", "gz", "tgz", "tar", "zip"]);
        for path in found? {
            reader.add(&input_name(&path), &mut files::open(&path)?);
        }
    }
    let cluster =
        reader.into_cluster().map_err(|reason| CliError::Failed(reason.get(language).clone()))?;
    if options.format != Format::Text {
        for problem in cluster.file_problems() {
            eprintln!("{}", problem.get(language));
        }
    }
    let printed = match options.format {
        Format::Text => comparison_text(&cluster, language),
        Format::Json => output::json(&comparison_json(&cluster)) + "\n",
        Format::Script => cluster.script(),
    };
    print!("{printed}");
    Ok(Outcome::Passed)
}

/// Returns the name that the reader gets for an input. The reader recognizes an archive by its
/// content but a WAL file by its extension, which standard input and most pipes lack.
fn input_name(path: &Path) -> String {
    if files::is_dash(path) {
        "stdin.wal".to_owned()
    } else if path.is_file() || path.extension().is_some() {
        path.to_string_lossy().into_owned()
    } else {
        format!("{}.wal", path.to_string_lossy())
    }
}

/// Returns the comparison as JSON. docs/command-line.md documents the fields.
fn comparison_json(cluster: &Cluster) -> Value {
    let member = |member: &Member| {
        let (first, last) = (member.first(), member.last().index);
        let entries = (first..=last).filter_map(|index| {
            let (term, text) = cluster.entry(member, index)?;
            Some(json!([index, term, text]))
        });
        let mut object = json!({
            "name": member.name,
            "id": format!("{:x}", member.id),
            "term": member.state.term,
            "vote": format!("{:x}", member.state.vote),
            "commit": member.state.commit,
            "snapshot": member.snapshot.index,
            "first": first,
            "last": last,
            "entries": entries.collect::<Vec<_>>(),
        });
        if !member.entries_after_damage().is_empty() {
            object["after_damage"] = json!(member.entries_after_damage());
        }
        object
    };
    let members: Vec<Value> = cluster.members.iter().map(member).collect();
    json!({ "agree": cluster.agree, "members": members })
}

/// Returns the verdict and its notes, followed by the tables of states and of entries.
fn comparison_text(cluster: &Cluster, language: Language) -> String {
    let mut text = format!("{}\n", cluster.summary().get(language));
    for note in cluster.details() {
        let _ = writeln!(text, "\n{}", note.get(language));
    }
    let _ = writeln!(text, "\n{}", state_table(cluster, language));
    if cluster.members.len() > 1 {
        let args = bilingual::Args::new().text("index", cluster.agree);
        let _ = writeln!(text, "{}\n", templates::LOGS_MATCH.format(language, &args));
    }
    text + &entry_table(cluster, language)
}

/// Returns a table with each member's `HardState`, snapshot index and range of entries.
fn state_table(cluster: &Cluster, language: Language) -> String {
    let members = &cluster.members;
    let mut rows = vec![
        [
            templates::MEMBER,
            templates::TERM,
            templates::VOTE,
            templates::COMMIT,
            templates::SNAPSHOT,
            templates::ENTRIES,
        ]
        .map(|heading| heading.get(language).to_string())
        .to_vec(),
    ];
    rows.extend(members.iter().map(|member| {
        let vote = Some(member.state.vote).filter(|vote| *vote != 0);
        let range =
            bilingual::Args::new().text("first", member.first()).text("last", member.last().index);
        let entries = templates::INDEX_RANGE.format(language, &range);
        let numbers = [member.state.commit, member.snapshot.index].map(|number| number.to_string());
        let [commit, snapshot] = numbers;
        let vote = vote.map_or("-".to_owned(), |vote| cluster.name(vote));
        vec![member.name.clone(), member.state.term.to_string(), vote, commit, snapshot, entries]
    }));
    table::format(&rows)
}

/// Returns a table with the members' entries side by side. `…` replaces omitted indexes.
fn entry_table(cluster: &Cluster, language: Language) -> String {
    let members = &cluster.members;
    let mut rows = vec![vec![templates::INDEX.get(language).to_string()]];
    rows[0].extend(members.iter().map(|member| member.name.clone()));
    let mut before = None;
    for index in cluster.notable_indexes() {
        if before.is_some_and(|before| before + 1 < index) {
            rows.push(vec!["…".to_owned(); members.len() + 1]);
        }
        before = Some(index);
        let entry = |member: &Member| match cluster.entry(member, index) {
            Some((term, text)) if text.is_empty() => {
                format!("{term} {}", templates::NO_OP.get(language))
            }
            Some((term, text)) => format!("{term} {text}"),
            None => "-".to_owned(),
        };
        rows.push([index.to_string()].into_iter().chain(members.iter().map(entry)).collect());
    }
    table::format(&rows)
}
