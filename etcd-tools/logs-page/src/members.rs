//! Renders the comparison of data directories: the verdict, an embedded simulator that starts from
//! the members' logs, and tables of their entries and state.
use crate::link::script_link;
use crate::markup::escape;
use crate::page::{Page, Screen};
use bilingual::{Args, Localized};
use catalogues::logs::page as templates;
use etcd_wal::{Cluster, Member, Reader};

/// The length in bytes from which a note scrolls, so that a long list of keys does not push the
/// diagram off the page.
const LONG_NOTE: usize = 1500;

/// The result of reading data directories.
pub(crate) struct Comparison {
    /// The cluster, or the reason why the files do not form one.
    cluster: Result<Cluster, Localized<String>>,
    /// Whether the entries show values as well as keys.
    has_values: bool,
}

impl Comparison {
    pub(crate) fn has_cluster(&self) -> bool {
        self.cluster.is_ok()
    }
}

impl Page {
    /// Shows the comparison of the data directories that `reader` has read.
    pub fn show_members(&mut self, reader: Reader) {
        self.screen = Screen::Comparison(Box::new(Comparison {
            has_values: reader.has_values(),
            cluster: reader.into_cluster(),
        }));
    }

    pub(crate) fn render_comparison(&self, comparison: &Comparison) -> String {
        let localize = |text: &Localized<String>| escape(text.get(self.view.language));
        let other_files_button = format!(
            "<button type=\"button\" class=\"button\" data-act=\"home\" data-name=\"other-files\">{}</button>",
            self.text(templates::OTHER_FILES)
        );
        let cluster = match &comparison.cluster {
            Ok(cluster) => cluster,
            Err(reason) => {
                return format!(
                    "<div class=\"logs-start\"><p class=\"problem\" role=\"alert\">{}</p>{other_files_button}</div>",
                    localize(reason)
                );
            }
        };
        let notes = cluster.details().into_iter();
        let notes: String = notes.map(|note| render_note(note.get(self.view.language))).collect();
        let names =
            nodes(cluster).map(|(node, member)| format!("{node} = {}", escape(&member.name)));
        let names = Args::new().text("names", names.collect::<Vec<_>>().join(", "));
        let link = script_link(&cluster.script());
        let has_values = comparison.has_values;
        let privacy =
            if has_values { templates::LINK_WITH_VALUES } else { templates::LINK_WITHOUT_VALUES };
        format!(
            "<div class=\"logs-members\"><h1 class=\"big-title\">{}</h1>\
             <div class=\"logs-overview\"><div>{notes}</div><div><p class=\"note\">{}</p>\
             <raft-glass link=\"{link}\" locale=\"{}\" controls=\"full\"></raft-glass>\
             <p class=\"note\">{}</p>\
             <div class=\"deeds\"><button type=\"button\" class=\"button go\" data-name=\"copy-link\" data-copy=\"./{link}\" data-done=\"{}\">{}</button>\
             <button type=\"button\" class=\"button\" data-act=\"values\" data-first=\"{}\" aria-pressed=\"{has_values}\">{}</button>{}{other_files_button}</div>\
             </div></div>{}{}</div>",
            localize(&cluster.summary()),
            self.format(templates::NODE_NAMES, names),
            self.text(templates::EMBED_LOCALE),
            self.text(privacy),
            self.text(templates::COPIED),
            self.text(templates::COPY_LINK),
            u8::from(!has_values),
            self.text(templates::WITH_VALUES),
            self.render_add_files(),
            self.render_entry_table(cluster),
            self.render_state_table(cluster)
        )
    }

    /// Renders the persisted state of each member: term, vote, commit index, snapshot and log
    /// range.
    fn render_state_table(&self, cluster: &Cluster) -> String {
        let headings = [
            templates::COLUMN_MEMBER,
            templates::COLUMN_NODE,
            templates::COLUMN_TERM,
            templates::COLUMN_VOTE,
            templates::COLUMN_COMMIT,
            templates::COLUMN_SNAPSHOT,
            templates::COLUMN_ENTRIES,
        ];
        let rows = nodes(cluster).map(|(node, member)| {
            let vote = match member.state.vote {
                0 => "–".to_owned(),
                id => escape(&cluster.name(id)),
            };
            let range = Args::new().text("first", member.first()).text("last", member.last().index);
            vec![
                escape(&member.name),
                node,
                member.state.term.to_string(),
                vote,
                member.state.commit.to_string(),
                member.snapshot.index.to_string(),
                self.format(templates::INDEX_RANGE, range),
            ]
        });
        render_table(&headings.map(|heading| self.text(heading).to_owned()), rows)
    }

    /// Renders the entries side by side around the points where logs start, end or diverge. Entries
    /// that a member would have to truncate are struck through.
    fn render_entry_table(&self, cluster: &Cluster) -> String {
        let mut headings = vec![self.text(templates::COLUMN_INDEX).to_owned()];
        headings.extend(nodes(cluster).map(|(node, member)| {
            if node == member.name { node } else { format!("{} ({node})", escape(&member.name)) }
        }));
        let lost_from: Vec<_> =
            cluster.members.iter().map(|member| cluster.lost_from(member)).collect();
        let mut previous_index = None;
        let mut rows = Vec::new();
        for index in cluster.notable_indexes() {
            if previous_index.is_some_and(|previous| previous + 1 < index) {
                rows.push(vec!["…".to_owned(); headings.len()]);
            }
            previous_index = Some(index);
            let cells = cluster.members.iter().zip(&lost_from).map(|(member, lost_from)| {
                let Some((term, text)) = cluster.entry(member, index) else {
                    return String::new();
                };
                let text = if text.is_empty() { self.text(templates::NO_OP) } else { &text };
                let cell = escape(&format!("{term} {text}"));
                if lost_from.is_some_and(|first_lost| index >= first_lost) {
                    format!("<del>{cell}</del>")
                } else {
                    cell
                }
            });
            rows.push([index.to_string()].into_iter().chain(cells).collect());
        }
        render_table(&headings, rows.into_iter())
    }
}

fn render_note(note: &str) -> String {
    let attributes =
        if note.len() < LONG_NOTE { "" } else { " class=\"logs-long\" tabindex=\"0\"" };
    format!("<p{attributes}>{}</p>", escape(note))
}

/// Returns each member with the name of its node in the simulator, such as `n1`.
fn nodes(cluster: &Cluster) -> impl Iterator<Item = (String, &Member)> {
    (1_usize..).map(|number| format!("n{number}")).zip(&cluster.members)
}

/// Renders a table. The headings and cells are HTML.
fn render_table(headings: &[String], rows: impl Iterator<Item = Vec<String>>) -> String {
    let render_row = |tag: &str, cells: &[String]| {
        let cells = cells.iter().map(|cell| format!("<{tag}>{cell}</{tag}>"));
        format!("<tr>{}</tr>", cells.collect::<String>())
    };
    let rows: String = rows.map(|row| render_row("td", &row)).collect();
    format!("<div class=\"logs-table\"><table>{}{rows}</table></div>", render_row("th", headings))
}
