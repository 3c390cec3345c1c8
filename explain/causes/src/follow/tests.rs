//! Checks Follow against the values that its calls recorded, and against a replay of the run.

use super::*;
use crate::calls::Channel;
use crate::test_runs::{random_run, scenario};
use crate::why::{Reading, Variable, Watch};
use cluster::event::{Event, LogEvent, NodeEvent};
use expect_test::expect;
use raft_core::MessageType;
use raft_core::calls::Call;
use std::collections::BTreeSet;
use test_support::sweep;

fn follow(timeline: &Timeline) -> Journey {
    let target = Target::of_step(timeline).expect("the step has an entry");
    Journey::of(timeline, &target, Reach::Until(timeline.len())).expect("it is recorded")
}

fn proposals(timeline: &Timeline) -> Vec<usize> {
    let mut lab = timeline.origin().clone();
    let proposes = |event: &Event| match event {
        Event::Node(NodeEvent::Proposed { .. } | NodeEvent::ProposalDropped { .. }) => true,
        Event::Node(NodeEvent::ProposalBlocked { proposal, .. }) => proposal.is_own_write,
        _ => false,
    };
    let steps = (1..).zip(timeline.inputs().iter());
    let is_new = |events: Vec<Event>| {
        !matches!(events[..], [Event::Node(NodeEvent::ProposalUnblocked { .. }), ..])
            && events.iter().any(proposes)
    };
    steps.filter_map(|(at, input)| is_new(lab.apply(&input)).then_some(at)).collect()
}

fn describe(timeline: &Timeline, journey: &Journey) -> String {
    let mut past = Past::new(timeline);
    let line = |stop: &Stop| {
        let calls = &past.step(stop.position).calls;
        let Some(SourceTarget::Line(cursor)) = stop.subject(calls) else {
            let happening = format!("{:?}", stop.happening);
            return format!("n{} {}\n", stop.node, happening.split('(').next().unwrap_or_default());
        };
        let (call, number) = (&calls[cursor.call], calls.stop_at(cursor).line);
        let text = crate::calls::FunctionText::for_call(call).expect("the source is loaded");
        let code = text.lines().find(|it| it.0 == number).expect("the line exists").1.trim();
        format!("n{} {}: {code}\n", stop.node, call.name().as_str())
    };
    format!("{}{:?}", String::from_iter(journey.stops.iter().map(line)), journey.ending)
}

fn from_first_proposal(mut timeline: Timeline) -> String {
    timeline.seek(proposals(&timeline)[0]);
    describe(&timeline, &follow(&timeline))
}

fn after_election(commands: &str) -> String {
    let script = format!("cluster clock=off\ncampaign 1\nstabilize\n{commands}");
    from_first_proposal(script::open(&script, &Default::default()).expect("it runs"))
}

#[test]
fn a_routine_write_is_followed_to_both_stores() {
    expect![[r#"
        n1 ServeHTTP: HttpRequest::Put(write) => self.propose_write(&write),
        n1 node.run: Propc(Msg::Prop(data)) => rn.propose(data.0).into(),
        n1 appendEntry: let li = self.log.append(es, &mut self.events);
        n1 maybeSendAppend: self.send(Message {
        n1 readyWithoutAccept: let ents = r.log.unstable.next_entries();
        n1 wal.Save: for entry in ents {
        n1 raftStorage.Append: for entry in entries {
        n1 transport.Send: for m in ms {
        n1 MaybeUpdate: self.matched = n;
        n1 raft.maybeCommit: self.log.maybe_commit(EntryId { term, index })
        n1 stableTo: self.offset = index + 1;
        n2 matchTerm: term == id.term
        n2 truncateAndAppend: if from_index == self.end() {
        n2 send: self.msgs_after_append.push(m);
        n2 wal.Save: for entry in ents {
        n2 transport.Send: for m in ms {
        n2 stableTo: self.offset = index + 1;
        n1 MaybeUpdate: self.matched = n;
        n1 raft.maybeCommit: self.log.maybe_commit(EntryId { term, index })
        n1 readCommits: let _old = self.map.insert(pair.key, pair.value);
        n1 raftLog.appliedTo: self.applied = index;
        n2 commitTo: self.committed = tocommit;
        n2 readCommits: let _old = self.map.insert(pair.key, pair.value);
        n2 raftLog.appliedTo: self.applied = index;
        Applied"#]]
    .assert_eq(&from_first_proposal(scenario("life-of-an-entry")));
}

#[test]
fn a_proposal_without_a_leader_ends_where_it_is_dropped() {
    let timeline = script::open("cluster clock=off\npropose 1 x=1", &Default::default());
    expect![[r#"
        n1 ServeHTTP: HttpRequest::Put(write) => self.propose_write(&write),
        n1 stepWithWaitOption: if self.propc.blocks() {
        Open"#]]
    .assert_eq(&from_first_proposal(timeline.expect("it runs")));
}

#[test]
fn a_forwarded_entry_that_only_the_leader_has_in_memory_ends_at_its_crash() {
    expect![[r#"
        n2 ServeHTTP: HttpRequest::Put(write) => self.propose_write(&write),
        n2 node.run: Propc(Msg::Prop(data)) => rn.propose(data.0).into(),
        n2 forward_proposal: Ok(self.forward_to_leader(m)?)
        n1 appendEntry: let li = self.log.append(es, &mut self.events);
        n1 LostInCrash
        Lost"#]]
    .assert_eq(&after_election("propose 2 x=1\nstabilize 2\ndeliver to=1\ncrash 1"));
}

#[test]
fn an_entry_of_an_isolated_leader_ends_where_it_is_overwritten() {
    let commands =
        "isolate 1\npropose 1 x=1\nstabilize\ncampaign 2\nstabilize\nheal\ntick 2\nstabilize";
    expect![[r#"
        n1 ServeHTTP: HttpRequest::Put(write) => self.propose_write(&write),
        n1 node.run: Propc(Msg::Prop(data)) => rn.propose(data.0).into(),
        n1 appendEntry: let li = self.log.append(es, &mut self.events);
        n1 maybeSendAppend: self.send(Message {
        n1 readyWithoutAccept: let ents = r.log.unstable.next_entries();
        n1 wal.Save: for entry in ents {
        n1 raftStorage.Append: for entry in entries {
        n1 transport.Send: for m in ms {
        n1 MessageLost
        n1 MaybeUpdate: self.matched = n;
        n1 raft.maybeCommit: self.log.maybe_commit(EntryId { term, index })
        n1 stableTo: self.offset = index + 1;
        n1 findConflict: if id.index <= self.last_index() {
        n1 truncateAndAppend: self.offset = from_index;
        Lost"#]]
    .assert_eq(&after_election(commands));
}

#[test]
fn before_any_response_the_request_to_a_running_voter_is_followed() {
    let script = "cluster nodes=3 seed=1\ncrash 1\ncampaign 2\nrun 20ms";
    let timeline = script::open(script, &Default::default()).expect("it runs");
    let requested = follow(&timeline).stops.into_iter().find_map(|stop| match stop.happening {
        Happening::VoteRequested(ballot) => Some(ballot.peer),
        _ => None,
    });
    assert_eq!(requested, Some(3));
}

#[test]
fn an_election_is_followed_from_the_tick_through_pre_vote_to_become_leader() {
    let script = "cluster nodes=3 seed=1 prevote=true\nrun until leader";
    let mut timeline = script::open(script, &Default::default()).expect("it runs");
    let from_end = describe(&timeline, &follow(&timeline));
    timeline.seek(0);
    assert_eq!(describe(&timeline, &follow(&timeline)), from_end);
    expect![[r#"
        n3 tickElection: self.step_local(MsgHup);
        n3 becomePreCandidate: self.state = StateType::PreCandidate;
        n3 send: self.msgs.push(m);
        n3 send: self.msgs_after_append.push(m);
        n3 transport.Send: for m in ms {
        n3 poll: self.trk.tally_votes()
        n2 isUpToDate: if their.term != our.term {
        n2 step_vote: if m.msg_type == MsgVote {
        n2 transport.Send: for m in ms {
        n3 poll: self.trk.tally_votes()
        n3 becomeCandidate: self.state = StateType::Candidate;
        n3 send: self.msgs.push(m);
        n3 send: self.msgs_after_append.push(m);
        n3 wal.Save: if let Some(state) = st {
        n3 transport.Send: for m in ms {
        n3 poll: self.trk.tally_votes()
        n2 isUpToDate: if their.term != our.term {
        n2 step_vote: self.vote = m.from;
        n2 wal.Save: if let Some(state) = st {
        n2 transport.Send: for m in ms {
        n3 poll: self.trk.tally_votes()
        n3 becomeLeader: self.state = StateType::Leader;
        Elected"#]]
    .assert_eq(&from_end);
}

/// Returns whether a recorded value contains the entry, or is its proposal.
fn mentions(value: &Value, entry: Option<EntryId>, command: &str) -> bool {
    let index = entry.map(|it| it.index);
    match value {
        Value::EntryId(id) => Some(*id) == entry,
        Value::Entries(range) => index.is_some_and(|it| range.contains(&it)),
        Value::Text(text) => text.contains(command),
        Value::Struct(fields) => fields.iter().any(|it| mentions(&it.1, entry, command)),
        Value::List(items) | Value::Tuple(items) => {
            items.iter().any(|it| mentions(it, entry, command))
        }
        Value::Message(message) => match message.msg_type {
            MessageType::MsgAppResp => {
                !message.reject && index.is_some_and(|it| message.index >= it)
            }
            MessageType::MsgProp => message
                .entries
                .iter()
                .any(|it| cluster::observe::payload_text(&it.data).contains(command)),
            _ => {
                let has_entry = message.entries.iter().any(|it| Some(it.id()) == entry);
                let acknowledges = |it| mentions(&Value::Message(Box::new(it)), entry, command);
                has_entry || message.responses.iter().cloned().any(acknowledges)
            }
        },
        _ => false,
    }
}

/// Returns whether a call moves an index from below the entry's to it or beyond.
fn passes(call: &Call, entry: EntryId) -> bool {
    let pairs = call.notes.windows(2).filter(|it| it[0].kind == raft_core::calls::NoteKind::Before);
    let mut numbers = pairs.filter_map(|it| it[0].value.number().zip(it[1].value.number()));
    numbers.any(|(before, after)| before < entry.index && entry.index <= after)
}

fn has_entry(past: &mut Past, position: usize, node: NodeId, entry: EntryId) -> bool {
    let watch = Watch { node, variable: Variable::Entry(entry.index) };
    [Reading::Entry(entry.term), Reading::Compacted].contains(&watch.read(&past.lab(position)))
}

fn check_stop(past: &mut Past, stop: &Stop, entry: Option<EntryId>, command: &str) -> bool {
    let (position, node) = (stop.position, stop.node);
    let step = past.step(position);
    let has = entry.is_some_and(|entry| has_entry(past, position, node, entry));
    match (&stop.happening, stop.call) {
        (Happening::Overwritten | Happening::ReplacedBySnapshot | Happening::LostInCrash, _) => {
            let is_removed = |event: &Event| {
                matches!(event, Event::Log(LogEvent::Truncated { node: it, removed, .. })
                if *it == node && removed.iter().any(|it| Some(EntryId { term: it.term, index: it.index }) == entry))
            };
            step.events.iter().any(is_removed)
        }
        (
            Happening::Matched(..) | Happening::LearnedOfCommit(_) | Happening::Advanced(_),
            Some(call),
        ) => has && entry.is_some_and(|entry| passes(&step.calls[call], entry)),
        // These calls decide about the entry without naming it. The narration's oracle checks them.
        (
            Happening::Queued { has_entry: false, .. }
            | Happening::PreviousMatches { .. }
            | Happening::Rejected(_)
            | Happening::Hinted(_)
            | Happening::BackedOff(_)
            | Happening::Conflict(_)
            | Happening::Counted(_)
            | Happening::Stable(_),
            Some(call),
        ) => step.calls[call].node == node,
        (_, Some(call)) => {
            // A dispatcher or `appendEntry` gets the proposal from its caller.
            let near = step.calls.callers(call).chain([call]).chain(step.calls.inside(call));
            let is_early =
                matches!(stop.happening, Happening::ProposalDropped | Happening::Forwarded(_));
            let calls = near.filter(|at| is_early || *at >= call);
            let mut values = calls.flat_map(|at| &step.calls[at].notes).map(|it| &it.value);
            step.calls[call].node == node && values.any(|it| mentions(it, entry, command))
        }
        (_, None) => step.events.iter().any(|it| {
            use cluster::event::{MachineEvent::Crashed, NetworkEvent::Lost};
            matches!(it, Event::Network(Lost { .. }) | Event::Machine(Crashed { .. }))
                || matches!(it, Event::Node(NodeEvent::ProposalCancelled { .. }))
        }),
    }
}

/// Returns the nodes that apply the entry, and whether any log has it at the end of the run.
fn fate(timeline: &Timeline, entry: EntryId) -> (BTreeSet<NodeId>, bool) {
    let (mut lab, mut appliers) = (timeline.origin().clone(), BTreeSet::new());
    let has = |lab: &timeline::lab::Lab, node| {
        lab.entries(node, entry.index..=entry.index).first().is_some_and(|it| it.term == entry.term)
    };
    for input in timeline.inputs().iter() {
        for event in lab.apply(&input) {
            if let Event::Log(LogEvent::Applied { node, index, .. }) = event
                && index == entry.index
                && has(&lab, node)
            {
                appliers.insert(node);
            }
        }
    }
    (appliers, lab.node_summaries().iter().any(|node| has(&lab, node.id)))
}

fn check_journey(timeline: &Timeline, journey: &Journey, command: &str) -> Result<(), String> {
    let (mut past, stops) = (Past::new(timeline), &journey.stops);
    let require = |holds: bool, what: &str| if holds { Ok(()) } else { Err(what.to_owned()) };
    require(stops[0].position == timeline.position(), "it starts at the proposal")?;
    require(
        stops.is_sorted_by_key(|it| (it.position, it.call.unwrap_or(usize::MAX))),
        "the order",
    )?;
    for stop in stops {
        require(check_stop(&mut past, stop, journey.entry, command), &format!("{stop:?}"))?;
    }
    let (appliers, is_kept) = journey.entry.map(|it| fate(timeline, it)).unwrap_or_default();
    let last = &stops[stops.len() - 1].happening;
    match journey.ending {
        Ending::Applied => require(
            matches!(last, Happening::Applied | Happening::Advanced(_)) && !appliers.is_empty(),
            "applied",
        ),
        Ending::Lost => {
            use Happening::*;
            let is_loss = matches!(
                last,
                ProposalDropped
                    | WaitEnded
                    | MessageLost(_)
                    | Overwritten
                    | LostInCrash
                    | ReplacedBySnapshot
                    | NeverSent(_)
                    | Hinted(_)
            );
            require(is_loss && appliers.is_empty() && !is_kept, "lost")
        }
        Ending::Open => require(appliers.len() <= 1, "a follower applies it"),
        Ending::Elected | Ending::NotElected => require(false, "it is not an election"),
    }
}

#[test]
fn on_random_runs_every_stop_handles_the_entry_and_the_last_one_is_its_fate() {
    let endings = sweep::map(sweep::seeds(200), |seed| {
        let mut endings = Vec::new();
        let mut timeline = random_run(seed);
        for position in proposals(&timeline) {
            timeline.seek(position);
            let (target, journey) = (Target::of_step(&timeline), follow(&timeline));
            let command = target.expect("it has been followed").command;
            // A recorded command is split into its key and its value, and has no control
            // characters.
            let key = command
                .split(|it: char| it == ' ' || it == '=' || it.is_control())
                .next_back()
                .unwrap_or_default();
            if let Err(what) = check_journey(&timeline, &journey, key) {
                let stops = describe(&timeline, &journey);
                panic!("seed {seed} at {position}, {command}: {what}\n{stops}");
            }
            endings.push(journey.ending);
        }
        endings
    });
    for ending in [Ending::Applied, Ending::Lost, Ending::Open] {
        let count = endings.iter().flatten().filter(|it| **it == ending).count();
        assert!(count as u64 >= sweep::size(100), "only {count} journeys are {ending:?}");
    }
}

/// `node.run` sets `propc` to nil when it loses its leader, and sets it again at the next one.
#[test]
fn no_call_tree_receives_from_a_nil_channel() {
    let mut received = 0;
    for seed in 0..30 {
        let timeline = crate::test_runs::random_run(seed);
        let mut lab = timeline.origin().clone();
        for input in timeline.inputs().iter() {
            let before = lab.node_summaries();
            let (events, calls) = Calls::record(|| lab.apply(&input));
            // A node that resumes can learn of a leader and receive a proposal in one step.
            let is_resuming = matches!(events[..], [Event::Machine(_), ..]);
            for call in calls.iter().filter(|it| Channel::of(it) == Some(Channel::Prop)) {
                received += 1;
                assert!(is_resuming || before[call.node as usize - 1].lead != 0, "seed {seed}");
            }
        }
    }
    assert!(received > 100, "{received}");
}
