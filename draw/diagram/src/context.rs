//! What the diagrams read: a request, the state of its run, and the rules that follow from both.
pub(crate) mod call;
mod chosen;
pub(crate) mod entry_source;
pub(crate) mod policy;
mod recent;
pub(crate) mod run;
pub mod sides;
pub(crate) mod timer;
pub mod traffic;
pub(crate) mod variables;

use crate::content::style::RoleStyle;
use crate::demand::rules::Rules;
use crate::request::composition::Composition;
use crate::request::details::Details;
use crate::request::disclosure::Disclosure;
use crate::request::highlights::Highlights;
use crate::request::inspected::{Inspected, Target};
use crate::request::layers::Layer;
use crate::request::look::Look;
use crate::request::moment::Moment;
use crate::request::narrated::Narrated;
use crate::request::network::{NetworkChoices, NetworkShare};
use crate::request::room::{Fit, Room};
use crate::request::selection::Selection;
use crate::request::subject::Subject;
use crate::request::{Audience, Request};
use call::CallChanges;
use causes::why::{Variable, Watch};
use cluster::view::NodeView;
use i18n::{Key, Locale, args, keys};
use narration::format::Depth;
use policy::Policy;
use raft_core::{Index, NodeId};
use run::RunContext;
use timeline::journal::RepairScope;
use variables::Variables;

/// The fields with the names of a [`Request`]'s are those of the request.
pub struct Context<'a> {
    pub run: RunContext<'a>,
    pub(crate) look: &'a Look,
    pub(crate) room: &'a Room,
    pub(crate) locale: Locale,
    pub(crate) audience: Audience,
    pub(crate) subject: &'a Subject,
    pub(crate) narrated: &'a Narrated,
    pub(crate) details: Details,
    pub(crate) disclosure: Disclosure,
    pub(crate) highlights: &'a Highlights,
    pub(crate) selection: &'a Selection,
    pub(crate) network: &'a NetworkChoices,
    pub(crate) policy: Policy,
    pub(crate) rules: Rules,
    /// The message that leads to the decision in the picture.
    pub(crate) deciding_message: Option<u64>,
    /// What the call in the picture changes.
    pub(crate) call: Option<CallChanges>,
    /// The variables of that call.
    pub(crate) variables: Option<Variables>,
    /// The entries and values that have an outline.
    pub(crate) inspected: Inspected,
}

impl<'a> Context<'a> {
    pub fn new(request: &'a Request) -> Self {
        let (call, deciding_message) = match request.moment {
            Moment::Call(call) => (Some(call), None),
            Moment::Decision { message, .. } => (None, message),
            _ => (None, None),
        };
        let changes =
            call.and_then(|it| CallChanges::new(it.state, request.locale, request.look.depth));
        // These values can still be the old ones, which a yellow highlight would deny.
        let mut inspected = request.selection.inspected.clone();
        inspected.0.extend(changes.iter().flat_map(|it| &it.values.0));
        let run = RunContext::new(request);
        let (policy, rules) = Policy::resolve(request, &run);
        Context {
            run,
            look: &request.look,
            room: &request.room,
            locale: request.locale,
            audience: request.audience,
            subject: &request.subject,
            narrated: &request.narrated,
            details: request.details,
            disclosure: request.disclosure,
            highlights: &request.highlights,
            selection: &request.selection,
            network: &request.network,
            policy,
            rules,
            deciding_message,
            call: changes,
            variables: call.and_then(|it| Variables::new(it.calls, it.reach, it.state)),
            inspected,
        }
    }

    pub(crate) fn shows(&self, layer: Layer) -> bool {
        self.look.shows(layer)
    }

    /// Returns whether the user has switched a layer off, so that it has no marks and no room.
    pub(crate) fn hides(&self, layer: Layer) -> bool {
        self.look.hidden.has(layer)
    }

    pub(crate) fn composition(&self) -> Option<&Composition> {
        match &self.room.fit {
            Fit::Composed(composition) => Some(composition),
            _ => None,
        }
    }

    /// Returns `false` if the lanes have a composition in which a layer has had no place.
    pub(crate) fn may_place(&self, layer: Layer) -> bool {
        self.composition().is_none_or(|it| it.placed.has(layer))
    }

    /// Returns whether the gutter has every message, and not only the narrated one. From the back
    /// of a room, the messages of free play could not be told apart.
    pub(crate) fn has_every_message(&self) -> bool {
        let is_projected_play = self.audience == Audience::Room
            && self.room.fit == Fit::Steady
            && self.room.reserved.is_none();
        self.network.share == NetworkShare::Nothing
            && !is_projected_play
            && self.may_place(Layer::Traffic)
    }

    pub(crate) fn is_anchored(&self) -> bool {
        matches!(self.room.fit, Fit::Anchored(_))
    }

    /// Returns the leader whose `Progress` is shown: the preferred one, or else the one with the
    /// highest term.
    pub(crate) fn shown_leader(&self) -> Option<&NodeView> {
        let leaders = self.run.leaders();
        let preferred = leaders.iter().find(|it| self.selection.preferred_leader == Some(it.id));
        preferred.or(leaders.first()).copied()
    }

    /// Like [`RoleStyle::new`], but tells a learner from a voter.
    pub(crate) fn role_style(&self, node: &NodeView) -> RoleStyle {
        match RoleStyle::new(node.up, node.role) {
            RoleStyle::Follower if self.run.role_key(node) == keys::ROLE_LEARNER => {
                RoleStyle::Learner
            }
            style => style,
        }
    }

    /// Returns the query that a click on a node's variable opens in the Why panel, or `None` if
    /// that panel is not offered.
    pub(crate) fn watch(&self, node: NodeId, variable: Variable) -> Option<Watch> {
        self.selection.offers_why.then_some(Watch { node, variable })
    }

    /// Returns whether the picture shows its subject itself, and not a step on the way to it.
    pub(crate) fn is_at_subject(&self) -> bool {
        self.details.is_about_subject && self.room.reserved.is_none()
    }

    /// Returns the repairs for which the layout is fixed.
    pub(crate) fn repair_scope(&self) -> Option<&RepairScope> {
        if self.rules.holds_repair { self.run.recent.scope.as_deref() } else { None }
    }

    /// Returns whether the timers and the votes are only in the drawing of the network. An author's
    /// text or a question can refer to their column.
    pub(crate) fn leaves_elections_to_network(&self) -> bool {
        let is_about_headline = !self.run.evidence.is_summary && self.disclosure.forecasts;
        self.network.share == NetworkShare::Messages
            && !self.details.keeps_elections
            && is_about_headline
    }

    /// Returns whether a value is highlighted in yellow. If the text names any values, only those
    /// are. Otherwise changed values are, unless the highlight would look like an answer.
    pub(crate) fn is_lit(&self, node: NodeId, target: Target, has_changed: bool) -> bool {
        if self.highlights.named.0.is_empty() {
            has_changed && (self.disclosure.verdicts || !self.is_at_subject())
        } else {
            self.highlights.named.has(node, target)
        }
    }

    /// Returns the translation of `key`.
    pub(crate) fn text(&self, key: Key) -> String {
        self.locale.get(key).into_owned()
    }

    /// Returns the translation of `key` with its placeholders filled in.
    pub(crate) fn fill(&self, key: Key, args: &[(&str, String)]) -> String {
        self.locale.format(key, args)
    }

    /// Joins some labels into a sentence.
    pub(crate) fn sentence(&self, labels: &[String]) -> String {
        self.fill(keys::SPOKEN_SENTENCE, args![text = labels.join(&self.text(keys::SPOKEN_COMMA))])
    }

    /// Prefixes `text` with the entry that it is about, as in `entry 3: on disk`.
    pub(crate) fn about_entry(&self, index: Index, text: &str) -> String {
        let name = self.fill(keys::WORD_ENTRY, args![index]);
        self.fill(keys::WORD_LABELLED, args![name, text])
    }

    /// Returns whether the etcd view is selected rather than the Paper view.
    pub(crate) fn is_etcd_view(&self) -> bool {
        self.look.depth == Depth::Etcd
    }

    /// Returns the highest index at which a node has a committed entry without knowing that it is
    /// committed. Returns 0 if there is no such entry above the node's commit index.
    pub fn last_unknowingly_committed_index(&self, node: &NodeView) -> Index {
        if !self.disclosure.forecasts {
            return 0;
        }
        let last = node.log.last.min(self.run.entries.committed());
        let is_committed = |index: &Index| {
            let term = self.run.term_at(node.id, *index);
            term.is_some() && term == self.run.entries.committed_term(*index)
        };
        let known_elsewhere = (node.log.committed + 1..=last).rev().find(is_committed);
        let known_nowhere = self.run.last_on_quorum().filter(|(index, term)| {
            *index > node.log.committed && self.run.term_at(node.id, *index) == Some(*term)
        });
        known_nowhere.map(|(index, _)| index).or(known_elsewhere).unwrap_or(0)
    }
}
