//! The candidate sentences for a step, before their claims are checked.

use crate::arg::Arg;
use crate::fact::{Args, typed_args};
use crate::format::Depth;
use crate::keys::{self, Key};
use crate::step_context::StepContext;
use crate::subject::{Scope, Stated};
use cluster::event::Event;
use raft_core::{Index, NodeId};
use status::{Half, VoterCount};

/// A headline with its candidate reasons and suggestions.
pub(crate) struct Draft {
    pub headline: Key,
    /// One list of alternatives per reason. The first alternative whose claims hold is used.
    pub reasons: Vec<Vec<Key>>,
    /// Alternatives for what the user could try next. The first applicable one is used.
    pub suggestions: Vec<Suggestion>,
    /// The placeholder values, which all sentences of the draft share.
    pub args: Vec<(&'static str, Arg)>,
    /// What the headline is about, besides its event and the entries in the fact `value`.
    pub subject: Stated,
    /// Whether the headline reports a violated invariant.
    pub is_violation: bool,
    /// The positions in the step of the other events that the draft accounts for.
    pub covered: Vec<usize>,
    /// A draft that is used instead of this one if its headline's claims hold.
    pub preferred: Option<Box<Draft>>,
}

/// A sentence that proposes something for the user to do.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Suggestion {
    /// The key of the text.
    pub sentence: Key,
    /// Whether it only proposes to step forward, which also works in a trace or an etcd test
    /// script.
    pub steps_forward: bool,
}

impl Draft {
    pub(crate) fn new(headline: Key, args: &Args) -> Self {
        Draft {
            headline,
            args: args.to_vec(),
            reasons: Vec::new(),
            suggestions: Vec::new(),
            subject: Stated::default(),
            is_violation: false,
            covered: Vec::new(),
            preferred: None,
        }
    }

    /// States the nodes that the headline is about, most important first, in place of its event's.
    pub(crate) fn about(mut self, nodes: &[NodeId]) -> Self {
        self.subject.nodes = Some(nodes.to_vec());
        self
    }

    /// States that the headline is about these indexes, so that the diagram does not fold them.
    pub(crate) fn at(mut self, indexes: &[Index]) -> Self {
        self.subject.indexes.extend(indexes);
        self
    }

    /// Gives the fact `index` to a headline that quotes a request, and states that as its entry.
    pub(crate) fn with_entry_of_request(mut self, index: Index) -> Self {
        self.subject.quoted = Some([index; 2]);
        self.with_args(typed_args![index])
    }

    /// States that the cluster is waiting for the election or the log of `node`.
    pub(crate) fn awaiting(mut self, node: NodeId) -> Self {
        self.subject.scope = Scope::Awaited(node);
        self.about(&[node])
    }

    /// States that the event's message goes to this many nodes.
    pub(crate) fn with_receivers(mut self, count: usize) -> Self {
        if count > 1 {
            self.subject.scope = Scope::Broadcast;
        }
        self
    }

    /// Marks the events that satisfy `test` as accounted for, so that they get no report of their
    /// own from this or a less important rule. The event that the draft is about needs no mark.
    pub(crate) fn covering(mut self, step: &StepContext, test: &dyn Fn(&Event) -> bool) -> Self {
        let positions = 0..step.events.len();
        let positions = positions.filter(|at| test(&step.events[*at]));
        self.covered.extend(positions);
        self
    }

    /// Starts a fallback draft with the same arguments, subject and covered events, which is used
    /// if the current headline's claims do not hold. Later calls change only the fallback.
    pub(crate) fn fall_back_to(self, headline: Key) -> Self {
        let mut fallback = Draft::new(headline, &self.args);
        fallback.covered.clone_from(&self.covered);
        fallback.subject.clone_from(&self.subject);
        fallback.preferred = Some(Box::new(self));
        fallback
    }

    /// Replaces the headline and keeps everything else.
    pub(crate) fn with_headline(self, headline: Key) -> Self {
        Draft { headline, ..self }
    }

    /// Adds a reason, which is used if its claims hold.
    pub(crate) fn reason(self, sentence: Key) -> Self {
        self.first_true_reason(&[sentence])
    }

    /// Adds one reason: the first of `alternatives` whose claims hold.
    pub(crate) fn first_true_reason(mut self, alternatives: &[Key]) -> Self {
        self.reasons.push(alternatives.to_vec());
        self
    }

    /// Adds the headline and the reasons of `cause` as reasons, with their arguments.
    pub(crate) fn because(mut self, cause: Draft) -> Self {
        self.reasons.push(vec![cause.headline]);
        self.reasons.extend(cause.reasons);
        self.args.extend(cause.args);
        self
    }

    /// Adds a reason only if `condition` is true.
    pub(crate) fn reason_if(self, condition: bool, sentence: Key) -> Self {
        if condition { self.reason(sentence) } else { self }
    }

    /// Adds a reason only in the etcd view.
    pub(crate) fn etcd_reason(self, step: &StepContext, sentence: Key) -> Self {
        self.reason_if(step.depth == Depth::Etcd, sentence)
    }

    /// Puts a reason before the others, because it happened first.
    pub(crate) fn first_reason(mut self, sentence: Key) -> Self {
        self.reasons.insert(0, vec![sentence]);
        self
    }

    /// Adds a suggestion for something that the user could do.
    pub(crate) fn suggest(mut self, sentence: Key) -> Self {
        self.suggestions.push(Suggestion { sentence, steps_forward: false });
        self
    }

    /// Suggests restarting a node, healing the network or both, depending on the present faults.
    pub(crate) fn suggest_recovery(self) -> Self {
        self.suggest(keys::TOLD_STUCK_NEXT)
            .suggest(keys::TOLD_RESTART_ANY_NEXT)
            .suggest(keys::TOLD_HEAL_NEXT)
    }

    /// Adds a suggestion to step forward.
    pub(crate) fn suggest_step(mut self, sentence: Key) -> Self {
        self.suggestions.push(Suggestion { sentence, steps_forward: true });
        self
    }

    /// Adds arguments, which take precedence over earlier ones with the same name.
    pub(crate) fn with_args(mut self, args: &Args) -> Self {
        self.args = [args, &self.args].concat();
        self
    }

    /// Adds the arguments `have` (the counted voters), `all` (all voters) and `needed` (the quorum
    /// size). If a half of a joint configuration is short, also adds those of
    /// `told.joint_short`.
    pub(crate) fn with_count(mut self, count: VoterCount) -> Self {
        if self.subject.scope == Scope::OfEvent {
            self.subject.scope = Scope::AllNodes;
        }
        let needed = Arg::QuorumSize { incoming: count.needed, outgoing: count.needed_outgoing };
        let draft = self.with_args(typed_args![have = count.have, all = count.all, needed]);
        let short = count.halves.as_ref().and_then(short_of_quorum);
        let (Some([new, old]), Some(short)) = (count.halves, short) else {
            return draft;
        };
        draft.with_args(typed_args![
            short = Arg::Localized(short),
            have_new = new.have,
            have_old = old.have,
            new_half = new.voters,
            old_half = old.voters
        ])
    }
}

/// Returns the phrase for the halves of a joint configuration that lack a quorum, if any does.
pub(crate) fn short_of_quorum([new, old]: &[Half; 2]) -> Option<Key> {
    match (new.is_quorum, old.is_quorum) {
        (true, true) => None,
        (false, true) => Some(keys::WORD_NEW_VOTERS),
        (true, false) => Some(keys::WORD_OLD_VOTERS),
        (false, false) => Some(keys::WORD_BOTH_HALVES),
    }
}
