//! The search field and its results.

use super::calls::values::{arguments, value_text};
use crate::action::{Action, Code, Table};
use crate::i18n::{self, args, keys};
use crate::store::base::options::example_options;
use crate::store::base::prefs::Depth;
use crate::store::run::selection::SourceView;
use crate::store::screen::Screen;
use crate::view_model::{Scene, labels};
use causes::calls::{SourceTarget, is_host_function};
use causes::examples;
use causes::search::{Hit, Kind, Name, Relation, Search, Tally};
use causes::tables;
use etcd_map::fields;
use sorting::SortWithKey;

/// The search field, with its results while it is open.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SearchVm {
    pub query: String,
    pub is_open: bool,
    /// A note that no name matches the query, so the listed names are only suggestions. Otherwise
    /// it can explain why the source of the typed name is not shown.
    pub note: Option<String>,
    pub names: Vec<NameVm>,
    /// The actions of the up and down arrow keys.
    pub previous: Option<Action>,
    pub next: Option<Action>,
    /// The action of the selected row.
    pub choose: Option<Action>,
    /// Equal to `choose` once the user has pressed Enter and the running search can no longer
    /// change the selected row. `None` until then.
    pub submitted: Option<Action>,
}

/// A name in the results.
#[derive(Clone, Debug, PartialEq)]
pub struct NameVm {
    pub name: &'static str,
    pub is_host: bool,
    /// The name's alias, such as its Rust name, in three parts: before, in and after the match.
    pub alias: [String; 3],
    /// The number of calls, or the kind of name.
    pub count: String,
    /// The rows of the expanded name. The other names have none.
    pub rows: Vec<ResultVm>,
    /// Texts that count the unlisted hits before and after the listed ones.
    pub earlier: Option<String>,
    pub later: Option<String>,
    /// Expands the name.
    pub action: Action,
}

/// A row under a name: a hit (a matching call), or an action such as opening an example.
#[derive(Clone, Debug, PartialEq)]
pub struct ResultVm {
    /// The time and the node of a hit.
    pub place: Option<(String, String)>,
    pub text: String,
    pub result: Option<String>,
    pub is_selected: bool,
    pub action: Action,
}

/// Builds the search.
pub fn search(scene: Scene, screen: Screen, view: &SourceView) -> SearchVm {
    let query = view.query.clone();
    let Some(search) = &scene.run.panels.calls.search else {
        return SearchVm { query, ..SearchVm::default() };
    };
    let names = search.names.iter().zip(search.tallies()).enumerate();
    let mut names =
        Vec::from_iter(names.map(|(at, (name, tally))| name_vm(scene, search, at, name, tally)));
    let word = query.split_whitespace().next().filter(|_| search.are_suggestions);
    let no_match = if names.is_empty() { keys::SEARCH_NO_RESULT } else { keys::SEARCH_NO_NAME };
    let mut vm = SearchVm {
        is_open: true,
        note: word.map(|word| scene.fill(no_match, args![word])),
        ..SearchVm::default()
    };
    if let Some(expanded) = names.get_mut(search.expanded) {
        let (name, tally) = (&search.names[search.expanded], &search.tallies()[search.expanded]);
        if vm.note.is_none() && matches!(name.alias.relation, Relation::Unshown(_)) {
            let key = format!("about {}", name.alias.text);
            vm.note = tables::get(Table::Functions, scene.locale, &key).map(str::to_owned);
        }
        let default = add_hits(scene, expanded, tally);
        expanded.rows.extend(offer(scene, screen, search, name, tally));
        let prefers_example = needs_example(search, name, tally);
        let (name, count) = (search.expanded, expanded.rows.len());
        let default = if prefers_example { count } else { default };
        let selected = search.row.unwrap_or(default).min(count.saturating_sub(1));
        if let Some(row) = expanded.rows.get_mut(selected) {
            row.is_selected = true;
            vm.choose = Some(row.action.clone());
            let is_final = search.row.is_some() || search.is_best_hit_known();
            vm.submitted = (search.is_submitted && is_final).then(|| row.action.clone());
        }
        let select = |name, row| Action::from(Code::SelectResult { name, row });
        let (above, below) =
            (selected.checked_sub(1), Some(selected + 1).filter(|row| *row < count));
        vm.previous = above
            .map(|row| select(name, Some(row)))
            .or(name.checked_sub(1).map(|name| select(name, Some(usize::MAX))));
        vm.next = below
            .map(|row| select(name, Some(row)))
            .or((name + 1 < search.names.len()).then(|| select(name + 1, Some(0))));
    }
    SearchVm { query, names, ..vm }
}

fn name_vm(scene: Scene, search: &Search, at: usize, name: &Name, tally: &Tally) -> NameVm {
    let (text, matched) = (name.alias.text, name.alias.matched.clone());
    // Omit the alias's `Type::` prefix if etcd's name has no type, unless the match starts in it.
    let start = text.rfind("::").filter(|_| !name.etcd.contains('.')).map_or(0, |at| at + 2);
    let (start, matched) = if matched.is_empty() {
        (start, start..start)
    } else {
        (if matched.start < start { 0 } else { start }, matched)
    };
    let prefix = match (name.alias.relation, name.kind) {
        (Relation::Older, _) => scene.text(keys::SEARCH_FORMERLY) + " ",
        (Relation::Inline(_), _) => scene.text(keys::SEARCH_INLINE) + " ",
        (Relation::Message, _) => scene.text(keys::SEARCH_FOR_MESSAGE) + " ",
        (Relation::Unshown(_), _) => scene.text(keys::SEARCH_NEAREST_TO) + " ",
        (Relation::Used, _) => scene.text(keys::SEARCH_USES) + " ",
        (Relation::Rust, Kind::Channel(_)) => scene.text(keys::SEARCH_CHANNEL_TO) + " ",
        (Relation::Rust, _) => String::new(),
    };
    let more = if search.is_counted() { "" } else { "+" };
    let (count, hits) = (tally.calls, tally.hits);
    NameVm {
        name: name.etcd,
        is_host: name.kind == Kind::Function && is_host_function(name.etcd),
        alias: [
            prefix + &text[start..matched.start],
            text[matched.clone()].to_owned(),
            text[matched.end..].to_owned(),
        ],
        count: match name.kind {
            Kind::Field(_) => scene.text(keys::SEARCH_FIELD),
            _ if count == 0 && search.is_counted() => scene.text(keys::SEARCH_NO_CALLS),
            _ if search.has_filter() => scene.fill(keys::SEARCH_FILTERED, args![hits, count, more]),
            _ => scene.fill(keys::SEARCH_CALLS, args![count, more]),
        },
        rows: Vec::new(),
        earlier: None,
        later: None,
        action: Code::SelectResult { name: at, row: None }.into(),
    }
}

/// Adds a row for each of the hits nearest to the current position, in the order in which they ran.
/// Returns the index of the nearest hit's row.
fn add_hits(scene: Scene, vm: &mut NameVm, tally: &Tally) -> usize {
    let place = |hit: &Hit| (hit.position, hit.index);
    let mut hits = Vec::from_iter(&tally.nearest);
    hits.sort_with_key(|hit| place(hit));
    let past = hits.iter().filter(|hit| hit.position <= scene.position()).count();
    let count = |key, count: usize| (count > 0).then(|| scene.fill(key, args![count]));
    vm.earlier = count(keys::SEARCH_EARLIER, tally.past_hits - past);
    vm.later = count(keys::SEARCH_LATER, tally.hits - tally.past_hits - (hits.len() - past));
    vm.rows.extend(hits.iter().map(|hit| {
        let (text, result) = (arguments(&hit.call), hit.call.result().map(value_text));
        // A call without arguments, such as `Ready`, is described by its result.
        let (text, result) = match result {
            Some(result) if text.is_empty() => (result.trim_matches(['{', '}']).to_owned(), None),
            result => (text, result),
        };
        let place = Some((scene.moment(hit.position, hit.at_ms), labels::node(hit.call.node)));
        ResultVm { place, text, result, is_selected: false, action: open(hit) }
    }));
    hits.iter().position(|hit| place(hit) == place(&tally.nearest[0])).unwrap_or(0)
}

fn open(hit: &Hit) -> Action {
    let subject = hit.cursor.map_or(SourceTarget::Call(hit.index), SourceTarget::Line);
    Code::Open { position: hit.position, subject }.into()
}

/// Returns whether to suggest the function's example run, because the hits in this run are idle
/// calls, which show little of what the function does.
fn needs_example(search: &Search, name: &Name, tally: &Tally) -> bool {
    let mut hits = tally.nearest.iter().chain(&tally.next);
    search.is_finished()
        && !search.has_filter()
        && !name.example.is_empty()
        && (tally.hits > 0 || tally.next.is_some())
        && hits.all(|hit| hit.is_idle)
}

/// Returns the extra row below the hits, which opens a field, the next call, the source or an
/// example. A name without hits always has this row once the search has finished.
fn offer(
    scene: Scene,
    screen: Screen,
    search: &Search,
    name: &Name,
    tally: &Tally,
) -> Option<ResultVm> {
    let is_listed = |next: &&Hit| {
        tally.nearest.iter().any(|it| (it.position, it.index) == (next.position, next.index))
    };
    let field = match name.kind {
        Kind::Field(path) => find_field(scene, screen, path),
        _ => None,
    };
    let needs_example = needs_example(search, name, tally);
    let next = tally.next.as_ref().filter(|next| !is_listed(next) && !needs_example);
    let (text, action) = if let Some(field) = field {
        (scene.text(keys::SEARCH_SHOW_FIELD), Code::OpenField(field).into())
    } else if let Some(next) = next {
        (scene.text(keys::SEARCH_CONTINUE), open(next))
    } else if tally.hits > 0 && !needs_example || !search.is_finished() {
        return None;
    } else if name.example.is_empty() || !screen.offers.page.leads_to_site {
        let (position, subject) = (scene.position(), SourceTarget::Function(name.etcd));
        (scene.text(keys::SEARCH_READ), Code::Open { position, subject }.into())
    } else if let Some(index) = tally.missed_branch
        && examples::of_branch(name.etcd, index).is_some()
    {
        (
            scene.text(keys::SEARCH_OPEN_EXAMPLE),
            Code::OpenBranch { function: name.etcd, index }.into(),
        )
    } else {
        let text = match example_options(name.example).scenario {
            Some(id) => scene.fill(
                keys::SEARCH_OPEN_SCENARIO,
                args![title = i18n::scenario_title(scene.locale, &id)],
            ),
            None => scene.text(keys::SEARCH_OPEN_EXAMPLE),
        };
        (text, Code::OpenExample(name.example.to_owned()).into())
    };
    Some(ResultVm { place: None, text, result: None, is_selected: false, action })
}

/// Finds a node with the field whose path is `example`, and returns the full path, such as
/// `n1.trk.Progress.2.Next`. Numbers in the path are ignored when matching. The node of the Node
/// tab is tried first, except that only a leader keeps its `Progress` up to date.
fn find_field(scene: Scene, screen: Screen, example: &str) -> Option<String> {
    let shape = |path: &str| path.replace(|c: char| c.is_ascii_digit(), "");
    let nodes = scene.lab().node_summaries().into_iter().map(|node| node.id);
    // A lesson fixes the view, so only that view's fields are searched during a lesson.
    let depths =
        Depth::ALL.into_iter().filter(|depth| *depth == scene.depth || !screen.in_lesson());
    let leader = if example.starts_with("trk.Progress") { scene.run.leader() } else { None };
    leader.into_iter().chain(screen.inspected_node()).chain(nodes).find_map(|node| {
        let paths = depths.clone().flat_map(|depth| fields::paths(scene.lab(), node, depth));
        let tree = fields::tree(scene.lab(), node, Depth::Etcd);
        // A leader's Progress for itself and a flag that is off show little of what a field is for.
        let dullness = |path: &String| {
            let is_own = path.starts_with(&format!("trk.Progress.{node}."));
            let off = fields::Value::Code(false.to_string());
            (is_own, tree.iter().any(|field| field.path == *path && field.value == off))
        };
        let path = paths.filter(|path| shape(path) == shape(example)).min_by_key(dullness)?;
        Some(format!("n{node}.{path}"))
    })
}
