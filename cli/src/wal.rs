//! `raftglass wal`: the logs of an etcd cluster side by side, from the data folders of its members.
use crate::files;
use crate::outcome::Outcome;
use crate::script::impossible;
use clap::{Args, ValueEnum};
use etcd_wal::{Cluster, Member, Reader};
use serde_json::{Value, json};
use std::fmt::Write;
use std::fs::File;
use std::path::PathBuf;

#[derive(Debug, Args)]
pub struct Options {
    /// The data folder of each member, or its files; as they are, or packed as `.gz`, `.tar.gz` or `.zip`.
    #[arg(required = true, value_name = "MEMBER")]
    members: Vec<PathBuf>,
    /// What is printed.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    /// Show the values of keys, too. JSON always has them.
    #[arg(long)]
    values: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Which log is the newest, what the others have to give up, and where they differ.
    Text,
    /// One JSON object; docs/command-line.md has the schema.
    Json,
    /// A scenario that starts from these logs.
    Script,
}

pub fn run(options: &Options) -> Result<Outcome, Outcome> {
    let mut reader = Reader::new(options.values || options.format == Format::Json);
    for member in &options.members {
        let found = files::find(member, &["wal", "snap", "gz", "tgz", "tar", "zip"]);
        for path in found.map_err(|error| impossible(&error.path, &error.reason))? {
            let mut file =
                File::open(&path).map_err(|error| impossible(&path, &error.to_string()))?;
            reader.add(&path.to_string_lossy(), &mut file);
        }
    }
    let cluster = reader
        .finish()
        .map_err(|[reason, _]| Outcome::Failed.because(reason))?;
    if options.format != Format::Text {
        for [trouble, _] in cluster.troubles() {
            eprintln!("{trouble}");
        }
    }
    let printed = match options.format {
        Format::Text => text(&cluster),
        Format::Json => format!("{}\n", json(&cluster)),
        Format::Script => cluster.script(),
    };
    files::put(None, &printed)?;
    Ok(Outcome::Passed)
}

fn json(cluster: &Cluster) -> Value {
    let member = |member: &Member| {
        let (first, last) = (member.first(), member.last().index);
        let entries = (first..=last).filter_map(|index| {
            let (term, text) = cluster.entry(member, index)?;
            Some(json!([index, term, text]))
        });
        json!({
            "name": member.name,
            "id": format!("{:x}", member.id),
            "term": member.state.term,
            "vote": format!("{:x}", member.state.vote),
            "commit": member.state.commit,
            "snapshot": member.snapshot.index,
            "first": first,
            "last": last,
            "entries": entries.collect::<Vec<_>>(),
        })
    };
    let members: Vec<Value> = cluster.members.iter().map(member).collect();
    json!({ "agree": cluster.agree, "members": members })
}

fn text(cluster: &Cluster) -> String {
    let mut text = format!("{}\n", cluster.headline()[0]);
    for [note, _] in cluster.notes() {
        let _ = writeln!(text, "{note}");
    }
    let members = &cluster.members;
    let mut rows = vec![
        ["member", "term", "vote", "commit", "snapshot", "entries"]
            .map(str::to_owned)
            .to_vec(),
    ];
    rows.extend(members.iter().map(|member| {
        let vote = Some(member.state.vote).filter(|vote| *vote != 0);
        let entries = format!("{} to {}", member.first(), member.last().index);
        let numbers = [member.state.commit, member.snapshot.index].map(|number| number.to_string());
        let [commit, snapshot] = numbers;
        let vote = vote.map_or("-".to_owned(), |vote| cluster.name(vote));
        vec![
            member.name.clone(),
            member.state.term.to_string(),
            vote,
            commit,
            snapshot,
            entries,
        ]
    }));
    text += &format!("\n{}\n", table(&rows));
    if members.len() > 1 {
        let _ = writeln!(text, "Up to {} all agree.\n", cluster.agree);
    }
    let mut rows = vec![vec!["index".to_owned()]];
    rows[0].extend(members.iter().map(|member| member.name.clone()));
    let mut before = None;
    for index in cluster.shown() {
        if before.is_some_and(|before| before + 1 < index) {
            rows.push(vec!["…".to_owned(); members.len() + 1]);
        }
        before = Some(index);
        let entry = |member: &Member| match cluster.entry(member, index) {
            Some((term, text)) if text.is_empty() => format!("{term} (empty)"),
            Some((term, text)) => format!("{term} {text}"),
            None => "-".to_owned(),
        };
        rows.push(
            [index.to_string()]
                .into_iter()
                .chain(members.iter().map(entry))
                .collect(),
        );
    }
    text + &table(&rows)
}

/// Columns as wide as their longest cell.
fn table(rows: &[Vec<String>]) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max();
    let line = |row: &Vec<String>| {
        let cells = row.iter().enumerate();
        let cells = cells.map(|(column, cell)| format!("{cell:<0$}", width(column).unwrap_or(0)));
        format!("{}\n", cells.collect::<Vec<_>>().join("  ").trim_end())
    };
    rows.iter().map(line).collect()
}
