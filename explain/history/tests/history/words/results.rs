//! The rules for results. Their steps are those of the experiment.

use super::copies::happened;
use super::pattern::{Rules, Said};
use super::record::name_of;
use cluster::event::Event::Node;
use cluster::event::{NodeEvent, UnknownReason};
use cluster::view::NodeView;
use narration::format::Depth;
use raft_core::NodeId;
use raft_core::StateType::Leader;

#[rustfmt::skip]
pub(super) const RULES: Rules = &[
    ("A invariant was violated: {t}", |s| s.violates()),
    ("A invariant was violated earlier: {t}", |s| s.whole_run().violates()),
    ("{#} committed write was lost earlier", |s| s.counts(|it| s.is_revoked(it))),
    ("{w} was committed, but is replaced", |s| s.each(|it| s.is_replaced(it))),
    ("{w} was committed, but its last copy was on the disk that {n} lost", |s| s.each(|it| s.whole_run().was_wiped(it))),
    ("{w} was committed, but no copy is left", |s| s.each(|it| s.now().log_holders(it).is_empty() && s.is_revoked(it))),
    ("{w} was committed, but the leader {n} does not has it", |s| {
        let leader = s.now().node(s.node(0));
        leader.role == Leader && s.each(|name| {
            let is_missing = |index| s.now().cluster.entry(leader.id, index).is_none_or(|it| name_of(it) != name);
            let commits = s.commits(name);
            !commits.is_empty() && commits.iter().all(|it| it.index > leader.log.snapshot.0 && is_missing(it.index))
        })
    }),
    ("{t} on {n} returned a stale value, {t}", |s| s.answers_read(true)),

    ("{w} can never commit", |s| s.each(|it| s.is_doomed(it))),
    ("{w} was lost with {n}", |s| s.each(|it| s.is_doomed(it) && s.is_lost_in_crash(it))),
    ("{w} was lost with {n}, but {w} survived", |s| {
        s.each(|it| s.is_doomed(it) && s.is_lost_in_crash(it)) && s.all_of(&s.writes[1], |it| !s.known_commits(it).is_empty())
    }),
    ("{n} ignored {w}", |s| s.ignores_change()),
    ("{w} is undecided", |s| s.each(|it| s.is_undecided(it))),
    ("{w} waits for a quorum", |s| s.each(|it| s.is_undecided(it)) && s.now().able_leader().is_none()),
    ("{w} is committed", |s| s.each(|it| !s.known_commits(it).is_empty())),
    ("{w} is committed, but no node knows that yet", |s| s.each(|it| s.known_commits(it).len() < s.commits(it).len())),
    ("{w} is committed and applied on every node", |s| s.appliers() == s.now().nodes_where(|_| true)),
    ("{w} is committed and applied on {n}", |s| {
        s.nodes[0] == s.appliers() || s.writes[0].count != s.writes[0].listed.len() && s.each_node(|it| s.appliers().contains(&it))
    }),
    ("{w} is committed, but did not swap, because the value was {t}", |s| s.fails_to_swap()),
    ("{w} is committed, but the state machine ignores it", |s| s.each(|it| s.is_outside_window(it))),
    ("{w} is committed again, but the state machine skips the copy", |s| {
        s.each(|it| s.gains_commit(it, 2) && s.run.writes[it].request.is_some())
    }),
    ("{w} is committed a second time", |s| s.is_repeated(2..3)),
    ("{w} is committed again", |s| s.is_repeated(3..usize::MAX)),
    ("{w} is committed and applied a second time, after {w}", |s| s.is_repeated(2..3) && s.is_after_other() && s.has_applied_copy(1)),
    ("{w} is committed and applied again, after {w}", |s| s.is_repeated(3..usize::MAX) && s.is_after_other() && s.has_applied_copy(2)),

    ("The response to {t} was {t}", |s| s.answers_read(false)),
    ("The transfer to {n} timed out", |s| s.at_some_step(|s| s.transfer_has_timed_out())),
    ("The transfer to {n} failed", |s| s.at_some_step(|s| s.transfer_has_failed())),
    ("{n} was the leader already", |s| s.at_some_step(|s| s.transfer_was_needless())),
    ("A {t} timed out", |s| s.with_article().gives_up_read(UnknownReason::TimedOut)),
    ("{t} got no response, because {n} had crashed", |s| s.gives_up_read(UnknownReason::Crashed)),
    ("{n} dropped a {t}", |s| s.with_article().drops_read()),
    ("The new configuration has {t}", |s| s.has_new_config(false)),
    ("The new configuration is joint, with {t}", |s| s.has_new_config(true)),
    ("{n} is still the leader, but it appends no write, because it is no longer a member", |s| {
        let node = s.now().node(s.node(0));
        node.role == Leader && node.progress.iter().all(|it| it.follower != node.id)
    }),

    ("{n} is the new leader, in term {#}", |s| s.earlier_leader().is_some_and(|it| it != s.node(0))),
    ("{n} is the leader again, in term {#}", |s| s.earlier_leader() == Some(s.node(0))),
    ("{n} has caught up", |s| s.have_caught_up()),
    ("{n} has discarded {w} and caught up", |s| s.have_caught_up() && s.whole_run().discards_writes()),
    ("{n} has discarded entry {t} and caught up", |s| s.have_caught_up() && s.whole_run().discards_entries()),
    ("{n} lost {w} from unstable in a crash, but has caught up", |s| s.has_recovered()),
    ("{n} lost {w} in a crash, but has caught up", |s| s.has_recovered()),

    ("{n} is the leader, and has a quorum", |s| s.now().able_leader().is_some_and(|it| it.id == s.node(0))),
    ("No leader has a working majority", |s| s.now().able_leader().is_none()),
    ("{n} is still down", |s| s.names_all(|it| !it.up)),
    ("{n} is still paused", |s| s.names_all(|it| it.paused)),
    ("The disk of {n} is still stalled", |s| s.names_all(|it| it.host.disk_stalled)),
    ("No node can reach a working quorum", |s| s.now().nodes.iter().all(|it| !s.now().has_quorum(it))),
    ("{t} leaders: {n} has a quorum, and {n} has not stepped down", |s| s.names_leaders()),
    ("{t} leaders: {n} has a quorum, and {n} has not stepped down but cannot commit new entry", |s| s.names_leaders() && !s.run.is_unsafe(s.at)),
    ("{n} is still cut off from the leader", |s| s.has_links(false, false)),
    ("{n} receives nothing from the leader", |s| s.has_links(false, true)),
    ("{n} receives from the leader, but its responses do not arrive", |s| s.has_links(true, false)),
    ("{n} receives from the leader, but its responses do not arrive, so its {t} stays behind", |s| {
        let lags = |leader: &NodeView| s.each_node(|id| leader.progress.iter().any(|it| it.follower == id && it.matched < leader.log.last));
        s.has_links(true, false) && s.now().able_leader().is_some_and(lags)
    }),
    ("Some links is still cut", |s| s.now().cluster.links().iter().any(|it| it.cut || it.loss == 1_000)),
    ("The network still loses message", |s| s.now().cluster.links().iter().any(|it| it.loss > 0)),
];

impl Said<'_> {
    fn whole_run(&self) -> Self {
        Said { since: 1, ..self.clone() }
    }

    fn with_article(&self) -> Self {
        Said { texts: vec![format!("a {}", self.texts[0])], ..self.clone() }
    }

    pub(super) fn is_revoked(&self, name: &str) -> bool {
        self.is_replaced(name) || self.run.vanished.get(name).is_some_and(|it| *it <= self.at)
    }

    fn count_writes(&self, test: impl Fn(&str) -> bool) -> u64 {
        let is_sent_write = |name: &&String| {
            self.run.writes[*name].attempts[0].0 <= self.at && !name.starts_with("the membership")
        };
        self.run.writes.keys().filter(is_sent_write).filter(|it| test(it)).count() as u64
    }

    fn counts(&self, test: impl Fn(&str) -> bool) -> bool {
        self.count_writes(test) == self.numbers[0]
    }

    fn has_applied(&self, node: &NodeView, index: u64) -> bool {
        index <= if self.run.depth == Depth::Etcd { node.log.applied } else { node.log.machine }
    }

    fn appliers(&self) -> Vec<NodeId> {
        self.now().nodes_where(|node| {
            self.each(|name| {
                self.commits(name).first().is_some_and(|it| self.has_applied(node, it.index))
            })
        })
    }

    fn has_applied_copy(&self, number: usize) -> bool {
        self.each(|name| {
            self.now()
                .nodes
                .iter()
                .any(|node| self.has_applied(node, self.commits(name)[number].index))
        })
    }

    /// Returns the leader at the start of the experiment, or else its first one, if the leader in
    /// the sentence was elected after that.
    fn earlier_leader(&self) -> Option<NodeId> {
        let named = (self.node(0), self.numbers[0]);
        let is_elected = happened!(self, Node(NodeEvent::RoleChanged { node, term, to: Leader, .. }) if (*node, *term) == named);
        if !is_elected || self.now().able_leader().map(|it| (it.id, it.term)) != Some(named) {
            return None;
        }
        let earlier = |event: &cluster::event::Event| match event {
            Node(NodeEvent::RoleChanged { node, term, to: Leader, .. }) if *term < named.1 => {
                Some(*node)
            }
            _ => None,
        };
        let before = self.run.steps[..self.since].iter().flat_map(|it| &it.events);
        before.rev().chain(self.events()).find_map(earlier)
    }

    fn have_caught_up(&self) -> bool {
        self.each_node(|id| self.run.matches_leader(self.at, id))
    }

    fn has_recovered(&self) -> bool {
        self.have_caught_up()
            && self.each(|name| self.whole_run().removes(self.node(0), name, true))
    }

    fn names_all(&self, test: impl Fn(&NodeView) -> bool) -> bool {
        self.now().nodes_where(test) == self.nodes[0]
    }

    fn names_leaders(&self) -> bool {
        let mut leaders = self.now().nodes_where(|it| it.role == Leader);
        let count = if leaders.len() == 2 { "Two" } else { "Several" };
        leaders.retain(|id| *id != self.node(0));
        self.now().able_leader().is_some_and(|it| it.id == self.node(0))
            && (count, &leaders) == (&*self.texts[0], &self.nodes[1])
    }

    /// Returns whether the links from and to the leader deliver as stated, for each node.
    fn has_links(&self, inward: bool, outward: bool) -> bool {
        let now = self.now();
        now.able_leader().is_some_and(|leader| {
            self.each_node(|id| {
                (now.delivers(leader.id, id), now.delivers(id, leader.id)) == (inward, outward)
            })
        })
    }
}
