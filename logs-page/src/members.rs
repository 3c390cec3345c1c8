//! The page about data folders: who has the newest log, the laboratory that starts from these logs, and what a link would tell.
use crate::markup::escape;
use crate::page::{Page, Stage};
use crate::words::{self, fill};
use etcd_wal::{Cluster, Member, Reader, Words};

/// What was read from data folders.
#[derive(Default)]
pub(crate) struct Members {
    /// The members, or why they are none.
    pub read: Option<Result<Cluster, Words>>,
    pub with_values: bool,
}

impl Page {
    /// Shows members in place of logs.
    pub fn show_members(&mut self, reader: Reader) {
        self.stage = Stage::Start;
        self.members = Members {
            with_values: reader.has_values(),
            read: Some(reader.finish()),
        };
    }

    pub(crate) fn members(&self, read: &Result<Cluster, Words>) -> String {
        let say = |words: &Words| escape(&words[self.view.language as usize]);
        let cluster = match read {
            Ok(cluster) => cluster,
            Err(reason) => {
                return format!(
                    "<div class=\"logs-start\"><p class=\"problem\" role=\"alert\">{}</p>{}</div>",
                    say(reason),
                    self.other_files()
                );
            }
        };
        let notes = cluster.notes();
        let notes: String = notes
            .iter()
            .map(|note| format!("<p>{}</p>", say(note)))
            .collect();
        let name = |(node, member): (usize, &Member)| format!("n{node} = {}", escape(&member.name));
        let names: Vec<String> = (1..).zip(&cluster.members).map(name).collect();
        let invitation = fill(self.text(words::IN_THE_PICTURE), &[&names.join(", ")]);
        let link = crate::link::link(&cluster.script());
        let tells = match self.members.with_values {
            true => words::LINK_WITH_VALUES,
            false => words::LINK_WITHOUT_VALUES,
        };
        let with_values = self.members.with_values;
        format!(
            "<div class=\"logs-members\"><h1 class=\"big-title\">{}</h1>{notes}<p class=\"note\">{invitation}</p>\
             <raft-glass link=\"{link}\" locale=\"{}\" controls=\"full\"></raft-glass>\
             <p class=\"note\">{}</p>\
             <div class=\"deeds\"><button type=\"button\" class=\"button go\" data-name=\"copy-link\" data-copy=\"./{link}\" data-done=\"{}\">{}</button>\
             <button type=\"button\" class=\"button\" data-act=\"values\" data-first=\"{}\" aria-pressed=\"{with_values}\">{}</button>{}</div>{}{}</div>",
            say(&cluster.headline()),
            ["en", "zh"][self.view.language as usize],
            self.text(tells),
            self.text(words::COPIED),
            self.text(words::COPY_LINK),
            u8::from(!with_values),
            self.text(words::WITH_VALUES),
            self.other_files(),
            self.entries(cluster),
            self.states(cluster)
        )
    }

    fn other_files(&self) -> String {
        let text = self.text(words::OTHER_FILES);
        format!(
            "<button type=\"button\" class=\"button\" data-act=\"home\" data-name=\"other-files\">{text}</button>"
        )
    }

    /// What each member has to remember.
    fn states(&self, cluster: &Cluster) -> String {
        let row = |(node, member): (usize, &Member)| {
            let vote = Some(member.state.vote).filter(|vote| *vote != 0);
            let vote = vote.map_or("–".to_owned(), |vote| escape(&cluster.name(vote)));
            let (first, last) = (member.first().to_string(), member.last().index.to_string());
            let [term, commit, snapshot] = [
                member.state.term,
                member.state.commit,
                member.snapshot.index,
            ]
            .map(|number| number.to_string());
            let entries = fill(self.text(words::FROM_TO), &[&first, &last]);
            let name = escape(&member.name);
            [
                name,
                format!("n{node}"),
                term,
                vote,
                commit,
                snapshot,
                entries,
            ]
            .to_vec()
        };
        let heads = words::STATES.map(|name| self.text(name).to_owned());
        table(&heads, (1..).zip(&cluster.members).map(row))
    }

    /// The entries where logs end, begin or differ, side by side.
    fn entries(&self, cluster: &Cluster) -> String {
        let mut heads = vec![self.text(words::INDEX).to_owned()];
        // The picture above knows them by their numbers.
        let heading = |(node, member): (usize, &Member)| match format!("n{node}") {
            node if node == member.name => node,
            node => format!("{} ({node})", escape(&member.name)),
        };
        heads.extend((1..).zip(&cluster.members).map(heading));
        let lost = cluster
            .members
            .iter()
            .map(|member| cluster.lost_from(member));
        let lost: Vec<_> = lost.collect();
        let mut before = None;
        let mut rows = Vec::new();
        for index in cluster.shown() {
            if before.is_some_and(|before| before + 1 < index) {
                rows.push(vec!["…".to_owned(); heads.len()]);
            }
            before = Some(index);
            let entry = |(member, lost): (&Member, &Option<u64>)| {
                let Some((term, text)) = cluster.entry(member, index) else {
                    return String::new();
                };
                let text = if text.is_empty() { "∅" } else { &text };
                let text = escape(&format!("{term} {text}"));
                match lost.is_some_and(|lost| index >= lost) {
                    true => format!("<del>{text}</del>"),
                    false => text,
                }
            };
            let entries = cluster.members.iter().zip(&lost).map(entry);
            rows.push([index.to_string()].into_iter().chain(entries).collect());
        }
        table(&heads, rows.into_iter())
    }
}

/// Cells are markup.
fn table(heads: &[String], rows: impl Iterator<Item = Vec<String>>) -> String {
    let cells = |tag: &str, cells: &[String]| -> String {
        let cells = cells.iter().map(|cell| format!("<{tag}>{}</{tag}>", cell));
        format!("<tr>{}</tr>", cells.collect::<String>())
    };
    let rows: String = rows.map(|row| cells("td", &row)).collect();
    format!(
        "<div class=\"logs-table\"><table>{}{rows}</table></div>",
        cells("th", heads)
    )
}
