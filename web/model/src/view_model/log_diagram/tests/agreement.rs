//! Checks that the diagram in free play agrees with the English narration. The checks parse the
//! sentences, so they are independent of the `StepSubject` from which the diagram is drawn.
use super::{SIZE, log_diagram, request};
use crate::action::View;
use crate::i18n::Locale;
use crate::store::Store;
use crate::view_model::narration::{NarrationVm, narration};
use crate::view_model::rich_text::plain;
use causes::evidence::Decision;
use cluster::view::MessageView;
use diagram::context::traffic::MessageState;
use diagram::transit::transits;
use diagram::{DiagramVm, Ground, Role};
use raft_core::{NodeId, StateType};

const MAX_WORDS: usize = 90;
const MAX_CHINESE_CHARACTERS: usize = 180;

fn told(store: &Store) -> NarrationVm {
    narration(store.scene(), store.screen(), &store.playback, &store.selection)
}

/// Returns the paragraphs that are visible without expanding the narration's collapsed part.
fn paragraphs(vm: &NarrationVm) -> Vec<String> {
    let own = [&vm.headline, &vm.explanation, &vm.next];
    vm.cause.iter().chain(own).chain(&vm.after).map(|it| plain(it)).collect()
}

fn node_in(word: &str) -> Option<NodeId> {
    word.trim_end_matches(['.', ',', ':']).trim_end_matches("’s").strip_prefix('n')?.parse().ok()
}

fn nodes_in(text: &str) -> Vec<NodeId> {
    let mut nodes = Vec::from_iter(text.split(' ').filter_map(node_in));
    nodes.sort_unstable();
    nodes.dedup();
    nodes
}

/// Returns the candidate whose election a headline is about.
fn candidate_in(headline: &str) -> Option<NodeId> {
    let words = Vec::from_iter(headline.split(' '));
    match words[..] {
        [node, "has", _, "of", _, "votes", ..]
        | [node, "starts", "an" | "another", ..]
        | [node, "becomes", "the", "leader", ..]
        | [node, "becomes", "a", "follower", "again:", ..]
        | [_, "votes", "for", node, ..]
        | [_, "denies", node, ..] => node_in(node),
        _ => None,
    }
}

/// The narration and the diagram at one stop of a run.
struct Stop<'a> {
    store: &'a Store,
    headline: String,
    named: Vec<NodeId>,
    /// The node that has acted in the step.
    actor: NodeId,
    label: Option<(MessageView, MessageState)>,
    vm: DiagramVm,
}

impl Stop<'_> {
    fn label_fault(&self) -> Option<String> {
        let (message, state) = self.label.as_ref()?;
        let named_ends =
            [message.from, message.to].iter().filter(|it| self.named.contains(it)).count();
        let is_right = if self.headline.contains("does not reach") {
            named_ends == 2 && matches!(state, MessageState::Lost(_))
        } else if self.headline.contains(" sends ") {
            named_ends == self.named.len().min(2)
        } else {
            named_ends > 0 || self.named.is_empty()
        };
        (!is_right).then(|| format!("the label is n{} → n{}, {state:?}", message.from, message.to))
    }

    /// Checks that the tinted lanes match the nodes that the narration names. `report` is the
    /// step's own headline with all of its reasons, which a summary can replace.
    fn tint_fault(&self, report: &str) -> Option<String> {
        let lanes = self.vm.lanes.iter().filter(|it| it.head.ground == Ground::Tinted);
        let tinted = Vec::from_iter(lanes.map(|it| it.head.node));
        let mut involved = [nodes_in(report), self.named.clone()].concat();
        involved.extend(self.label.iter().flat_map(|(it, _)| [it.from, it.to]));
        involved.push(self.actor);
        let lacks_named = self.vm.lanes.len() > 3
            && self.named.len() <= 2
            && self.named.iter().any(|it| !tinted.contains(it));
        let has_other = tinted.iter().any(|it| !involved.contains(it));
        (lacks_named || has_other).then(|| format!("{tinted:?} are tinted"))
    }

    fn votes_fault(&self) -> Option<String> {
        let counts = self.store.screen().illustration().evidence(&self.store.playback).counts;
        let Decision::Election { candidate, .. } = counts.first()?.decision else {
            return None;
        };
        let is_campaigning =
            self.store.run.node(candidate).is_some_and(|it| it.role == StateType::Candidate);
        let is_right = match candidate_in(&self.headline) {
            Some(named) => named == candidate,
            None => is_campaigning || self.named.contains(&candidate),
        };
        (!is_right).then(|| format!("the side has the votes for n{candidate}"))
    }

    fn arcs_fault(&self) -> Option<String> {
        let lanes = self.vm.lanes.iter().filter(|it| {
            it.drawing.groups.iter().any(|it| matches!(it.role, Role::Backoff | Role::Check))
        });
        let with_arcs = Vec::from_iter(lanes.map(|it| it.head.node));
        let is_right = match with_arcs[..] {
            [] => true,
            [only] => self.named.contains(&only) || only == self.actor,
            _ => false,
        };
        (!is_right).then(|| format!("{with_arcs:?} have a backoff"))
    }
}

/// Reads the narration and the count together with the drawn commit indexes. While none of those
/// has reached an entry, a text that calls it committed or safe must say that no node knows that.
/// A count that still needs acknowledgements must be headed as one.
fn commit_fault(store: &Store, narration: &NarrationVm, vm: &DiagramVm) -> Option<String> {
    const CLAIMS: [&str; 4] = ["is committed", "are committed", "no longer be lost", "survived"];
    const VIEWS: [&str; 3] = ["o node knows", "no node has marked", "Another entry is committed"];
    let nodes = store.lab().node_summaries();
    let is_index = |it: &&String| it.starts_with("commit");
    let values = vm.words(Role::Value);
    let drawn = values.iter().filter(is_index).filter_map(|it| it.split(' ').nth(1)?.parse().ok());
    // A thin line has no values, and a crash can lower a commit index.
    let reached = drawn.chain(store.lab().committed()).max()?;
    let unreached =
        nodes.iter().flat_map(|it| store.lab().entries(it.id, reached + 1..=it.log.last));
    let earlier =
        Vec::from_iter(nodes.iter().flat_map(|it| store.lab().entries(it.id, 1..=reached)));
    let mut names = Vec::new();
    for entry in unreached {
        names.extend([format!("ntry {} ", entry.index), format!("–{} ", entry.index)]);
        if !entry.text.is_empty() && earlier.iter().all(|it| it.text != entry.text) {
            names.push(format!("{} ", entry.text));
        }
    }
    let mut text = plain(&narration.headline);
    if narration.is_result {
        text += &format!(" {}", plain(&narration.explanation));
    }
    let claims = |name: &String| {
        CLAIMS.iter().any(|claim| text.contains(&format!("{name}{claim}")))
            || text.starts_with(name.as_str()) && text.contains(CLAIMS[2])
    };
    let is_claimed = names.iter().any(claims);
    if is_claimed && !VIEWS.iter().any(|view| text.contains(view)) {
        return Some(format!("no commit index is above {reached}"));
    }
    let count = [Role::Heading, Role::Result].map(|role| vm.words(role).join(" ")).join(" ");
    let counts_unreached = names.iter().any(|name| count.contains(&format!("acks for e{name}")));
    let says_committed = count.replace("not committed", "").contains("committed");
    let is_denied =
        is_claimed && count.contains("needs") && count.contains("entry") && !count.contains("acks");
    (counts_unreached && says_committed || is_denied).then(|| format!("the count is “{count}”"))
}

fn letters_fault(narration: &NarrationVm, vm: &DiagramVm) -> Option<String> {
    let mut drawn = vm.words(Role::Letter);
    drawn.sort();
    let told = String::from_iter(narration.parts.iter().map(|(letter, _)| letter));
    (drawn.concat() != told).then(|| format!("the letters {drawn:?} are drawn for {told}"))
}

/// Finds two reports that differ only in their nodes, and so should be one sentence.
fn repetition(vm: &NarrationVm) -> Option<String> {
    let anonymous = |text: &Vec<_>| {
        Vec::from_iter(plain(text).split(' ').filter(|it| node_in(it).is_none())).join(" ")
    };
    let reports = Vec::from_iter(vm.after.iter().chain(&vm.more).map(anonymous));
    let shown = &reports[..vm.after.len()];
    let repeated =
        shown.iter().find(|it| reports.iter().filter(|other| other == it).count() > 1)?;
    Some(format!("“{repeated}” is repeated"))
}

/// Finds a change of role or of a `Progress` state, a full window or a discarded write that is only
/// in the collapsed part, although a reason is visible.
fn hidden_change(vm: &NarrationVm) -> Option<String> {
    let changes = [
        "becomes the leader in",
        "steps down:",
        "starts an election for",
        "Progress from",
        "Inflights is full (",
        " discards ",
    ];
    let visible = paragraphs(vm).join(" ");
    let is_hidden = |words: &&str| {
        !visible.contains(words) && vm.more.iter().any(|it| plain(it).contains(words))
    };
    let hidden = changes.into_iter().find(is_hidden)?;
    (!vm.explanation.is_empty()).then(|| format!("“{hidden}” is hidden"))
}

/// Returns the faults of the current step: narration that is too long or repetitive, and parts of
/// the diagram that do not match the headline. The store must be in English.
pub(super) fn faults(store: &mut Store) -> Vec<String> {
    store.reduce(View::Locale(Locale::ZH));
    let characters = paragraphs(&told(store)).concat().replace(' ', "").chars().count();
    store.reduce(View::Locale(Locale::EN));
    let narration = told(store);
    let words = paragraphs(&narration).join(" ").split_whitespace().count();
    let is_long = words > MAX_WORDS || characters > MAX_CHINESE_CHARACTERS;

    let headline = plain(&narration.headline);
    let request = request(store, SIZE);
    let context = diagram::context::Context::new(&request);
    let label = transits(&context).into_iter().find(|it| it.is_narrated);
    let stop = Stop {
        store,
        named: nodes_in(&headline),
        actor: store.run.timeline.summary_at(store.position()).node,
        label: label.map(|it| (it.message.clone(), it.state)),
        vm: log_diagram(store, SIZE),
        headline,
    };
    let report = plain(&store.run.describe_step(request.look.depth).render_report(Locale::EN));
    // At a mark, the diagram can sum up the earlier steps, so its backoff need not match the
    // headline.
    let arcs = if context.run.evidence.is_summary { None } else { stop.arcs_fault() };
    let faults = [
        is_long.then(|| format!("{words} words, or {characters} Chinese characters")),
        letters_fault(&narration, &stop.vm),
        commit_fault(stop.store, &narration, &stop.vm),
        repetition(&narration),
        hidden_change(&narration),
        stop.label_fault(),
        stop.tint_fault(&report),
        stop.votes_fault(),
        arcs,
    ];
    faults.into_iter().flatten().map(|fault| format!("“{}”: {fault}", stop.headline)).collect()
}
