//! The side panels: counts, the election timers, or the state machines.
use super::counts::{self, CountColumn};
use super::labels;
use crate::context::Context;
use crate::request::inspected::Target;
use crate::request::layers::Layer;
use crate::request::network::NetworkShare;
use causes::evidence::{Count, Decision, Kind, Outcome, Timer, Timers};
use cluster::event::LogEvent;
use cluster::observe::escape_control_chars;
use cluster::view::NodeView;
use i18n::{Locale, args, keys};
use raft_core::{Index, NodeId};
use sorting::SortWithKey;
use std::cmp::Reverse;

/// The most values of a state machine that are drawn, and the most entries that are searched for
/// the latest keys.
const MAX_VALUES: usize = 4;
/// The most values in the tooltip and for screen readers. The Node tab has all.
const MAX_DESCRIBED: usize = 12;

/// Columns that are shown together or not at all.
pub(crate) enum Panel {
    Counts(Vec<CountColumn>),
    Timers(TimerColumn),
    Machines(Vec<Machine>),
}

impl Panel {
    pub(crate) fn layer(&self) -> Layer {
        match self {
            Panel::Counts(_) => Layer::Voters,
            Panel::Timers(_) => Layer::Election,
            Panel::Machines(_) => Layer::StateMachine,
        }
    }

    pub(crate) fn column_count(&self) -> usize {
        self.counts().len().max(1)
    }

    pub(crate) fn counts(&self) -> &[CountColumn] {
        match self {
            Panel::Counts(columns) => columns,
            Panel::Timers(_) | Panel::Machines(_) => &[],
        }
    }
}

/// Returns the panels, most important first.
pub(crate) fn panels(context: &Context) -> Vec<Panel> {
    if context.network.share == NetworkShare::MessagesAndCount {
        return Vec::new();
    }
    let evidence = &context.run.evidence;
    let mut panels = Vec::from_iter(counts::panels(context).into_iter().map(Panel::Counts));
    if context.leaves_elections_to_network() {
        panels.retain(|panel| !counts::are_votes(panel.counts()));
    } else if let Some(timers) =
        evidence.timers.as_ref().filter(|_| !context.hides(Layer::Election))
    {
        let rank = |wanted: fn(Kind) -> bool| evidence.kinds.iter().position(|kind| wanted(*kind));
        let is_first = rank(|kind| kind == Kind::Timers) < rank(Kind::has_columns);
        let at = if is_first { 0 } else { panels.len() };
        panels.insert(at, Panel::Timers(TimerColumn::new(context, timers)));
    }
    if let Some(machines) = machines(context) {
        let at =
            if yields_to_machines(context) || have_diverged(context) { 0 } else { panels.len() };
        panels.insert(at, Panel::Machines(machines));
    }
    panels
}

/// Returns whether the state machines come before the other panels. They do on a card that asks for
/// them, unless it shows timers, an example, or any count other than a finished commit.
fn yields_to_machines(context: &Context) -> bool {
    let evidence = &context.run.evidence;
    let is_committed = |it: &Count| {
        matches!(it.decision, Decision::Commit { .. }) && it.outcome == Outcome::Reached
    };
    let is_over = evidence.timers.is_none()
        && evidence.example.is_none()
        && evidence.counts.iter().all(is_committed);
    evidence.is_summary && is_over && context.subject.layers.has(Layer::StateMachine)
}

/// Returns whether nodes in free play have applied different entries, which matters more than any
/// count.
fn have_diverged(context: &Context) -> bool {
    let mut violations = context.run.violations.iter();
    !context.details.is_about_subject && violations.any(|it| it.invariant == "state-machine-safety")
}

/// The election timers, drawn to a common scale. They are either running, or frozen at the moment
/// when one of them expired.
pub(crate) struct TimerColumn {
    pub heading: Vec<String>,
    pub timers: Vec<TimerBar>,
    /// The timeout that fills the column.
    pub longest_ms: u64,
    /// Describes frozen timers for screen readers. Running timers are in the table of nodes
    /// instead.
    pub description: Option<String>,
}

pub(crate) struct TimerBar {
    pub node: NodeId,
    pub timeout_ms: u64,
    pub elapsed_percent: i32,
    pub has_expired: bool,
}

impl TimerColumn {
    fn new(context: &Context, timers: &Timers) -> Self {
        let bar = |timer: &Timer| {
            let frozen = (timer.elapsed_ms * 100 / timer.timeout_ms.max(1)) as i32;
            let running = match context.run.node(timer.node) {
                Some(node) if timers.expired.is_none() => context.run.election_timer_percent(node),
                _ => None,
            };
            TimerBar {
                node: timer.node,
                timeout_ms: timer.timeout_ms,
                elapsed_percent: running.unwrap_or(frozen),
                has_expired: timers.expired == Some(timer.node),
            }
        };
        // The scale fits the longest possible timeout, so that a new timeout resizes no other bar.
        let tick_ms = context.run.nodes.iter().map(|node| node.timers.tick_ms).min().unwrap_or(0);
        let timeouts = timers.timers.iter().map(|timer| timer.timeout_ms);
        let mut column = TimerColumn {
            heading: vec![context.text(keys::PICTURE_TIMERS)],
            timers: timers.timers.iter().map(bar).collect(),
            longest_ms: timeouts.fold(2 * context.run.election_tick * tick_ms, u64::max).max(1),
            description: None,
        };
        if let Some(node) = timers.expired.map(labels::node) {
            let describe = |timer: &Timer| {
                let (elapsed, timeout) = (timer.elapsed_ms, timer.timeout_ms);
                let time = context.fill(keys::PICTURE_TIMER_MS, args![elapsed, timeout]);
                format!("{} {time}", labels::node(timer.node))
            };
            let list = Vec::from_iter(timers.timers.iter().map(describe));
            let list = list.join(&context.text(keys::WORD_LIST));
            column.heading.push(context.fill(keys::PICTURE_TIMERS_FROZEN, args![node = node]));
            column.description = Some(context.fill(keys::SPOKEN_FROZEN_TIMERS, args![node, list]));
        }
        column
    }
}

/// A node's state machine.
pub(crate) struct Machine {
    pub node: NodeId,
    /// Up to `MAX_VALUES` pairs as `KEY=VALUE`, most important first.
    pub values: Vec<String>,
    key_count: usize,
    /// Whether the newest value matters more than the number of keys, as under steady writes.
    omits_count: bool,
    /// Whether a card asks for the state machines.
    pub is_named: bool,
    /// Whether it is highlighted, because it applied a command in this step or a card refers to it.
    pub is_lit: bool,
    /// Whether the state machine was lost with its process.
    pub is_lost: bool,
    /// The tooltip, and the text for screen readers.
    pub description: String,
}

/// Returns each node's state machine, if they are shown. If all are empty, a card shows them only
/// if it asks for them.
fn machines(context: &Context) -> Option<Vec<Machine>> {
    let has_values = context.run.nodes.iter().any(|node| !node.kv.is_empty());
    let is_asked_for = context.subject.layers.has(Layer::StateMachine);
    let shows_empty =
        !context.run.kind.is_trace && (!context.details.is_about_subject || is_asked_for);
    let is_shown = context.run.kind.has_state_machines
        && context.shows(Layer::StateMachine)
        && (has_values || shows_empty);
    is_shown.then(|| context.run.nodes.iter().map(|node| Machine::new(context, node)).collect())
}

impl Machine {
    /// Returns the `count` most important values, sorted, followed by a text that counts the
    /// others.
    pub(crate) fn items(&self, count: usize, locale: Locale) -> Vec<String> {
        let mut items = self.values[..count].to_vec();
        items.sort_with_key(Clone::clone);
        if self.omits_count && count == 1 && self.key_count > 1 {
            items.push("…".to_owned());
        } else if count < self.key_count {
            let key =
                if count == 0 { keys::PICTURE_MACHINE_KEYS } else { keys::PICTURE_MACHINE_MORE };
            items.push(locale.format(key, args![count = self.key_count - count]));
        }
        items
    }

    fn new(context: &Context, node: &NodeView) -> Self {
        let applies_command = |event: &LogEvent| match event {
            LogEvent::Applied { node: id, text, .. } => *id == node.id && !text.is_empty(),
            _ => false,
        };
        let has_changed = context.run.log_events().any(applies_command);
        let count = node.kv.len();
        let key = match count {
            _ if !node.up => keys::SPOKEN_MACHINE_LOST,
            0 => keys::SPOKEN_MACHINE_EMPTY,
            1..=MAX_DESCRIBED => keys::SPOKEN_MACHINE,
            _ => keys::SPOKEN_MACHINE_MANY,
        };
        let values = Vec::from_iter((0..count.min(MAX_DESCRIBED)).map(|at| pair(node, at)));
        let values = values.join(&context.text(keys::WORD_LIST));
        Machine {
            node: node.id,
            values: latest_values(context, node),
            key_count: count,
            omits_count: context.run.recent.is_under_load,
            is_named: context.subject.layers.has(Layer::StateMachine),
            is_lit: context.is_lit(node.id, Target::StateMachine, has_changed),
            is_lost: !node.up,
            description: context.fill(key, args![count, values]),
        }
    }
}

/// Returns up to [`MAX_VALUES`] values as `KEY=VALUE`: first the subject's keys, then the keys that
/// were written last. Nodes with equal state machines all look these up in the same node's log, so
/// that they show the same keys.
fn latest_values(context: &Context, node: &NodeView) -> Vec<String> {
    let replicas = context.run.nodes.iter().filter(|other| other.kv == node.kv);
    let source = replicas.max_by_key(|it| (it.log.machine, Reverse(it.log.first))).unwrap_or(node);
    let applied = source.log.machine;
    let first = applied.saturating_sub(MAX_VALUES as Index - 1).max(source.log.first);
    let entries =
        (node.kv.len() > 1).then(|| context.run.entries.in_range(source.id, first..=applied));
    let named = context.subject.commands.iter().map(String::as_str);
    let commands = named.chain(entries.iter().flatten().rev().map(|entry| &*entry.text));
    let written = commands.filter_map(|command| {
        let (key, _) = command.split_once('=')?;
        node.kv.binary_search_by(|(other, _)| (**other).cmp(key)).ok()
    });
    let mut chosen = Vec::new();
    for at in written.chain(0..node.kv.len().min(MAX_VALUES)) {
        if !chosen.contains(&at) {
            chosen.push(at);
        }
    }
    chosen.into_iter().take(MAX_VALUES).map(|at| pair(node, at)).collect()
}

fn pair(node: &NodeView, at: usize) -> String {
    let (key, value) = node.kv[at].clone();
    format!("{}={}", escape_control_chars(key), escape_control_chars(value))
}
