//! Messages, drawn as copies of what they will change, in front of the place that they will change: a still picture says who sends what to
//! whom. Each stands in the lane of the follower or voter, on the side of the other end, so nothing queues at the leader. A thread joins
//! it to that end: to the leader's entry on the right, or to the candidate's disc on the left.

use super::columns::Columns;
use super::frame::{CUT, Frame, GAP};
use super::lane::value_of;
use super::{FlightVm, FlightsVm, Look, TagVm, ThreadVm};
use crate::i18n::args;
use crate::view_model::mark::{hue, text_width};
use crate::view_model::moment::Moment;
use crate::view_model::ring::groups;
use cluster::event::{Event, LossReason, NetworkEvent};
use cluster::view::{MessageView, NodeView};
use raft_core::{Index, MessageType, NodeId, StateType};

/// Nobody can tell more of them apart. The list of messages has all.
const MAX_DRAWN: usize = 60;
/// The width of a tag at a disc, on a phone and elsewhere.
const AT_DISC: [i32; 2] = [36, 74];

/// Where everything in the picture is. The origin is the upper left corner of the first lane.
pub(super) struct Picture<'p> {
    pub moment: &'p Moment<'p>,
    /// From top to bottom.
    pub nodes: &'p [&'p NodeView],
    /// The lane at which the other side of a split network begins.
    pub cut: Option<usize>,
    pub columns: &'p Columns,
    pub frame: &'p Frame,
}

/// A message with both of its ends, seen from the lane in which it stands.
struct Letter<'m> {
    message: &'m MessageView,
    lost: Option<LossReason>,
    /// How many equal ones there are.
    count: usize,
    /// Its lane.
    place: usize,
    /// The lane of the leader or candidate.
    other: usize,
    is_reply: bool,
}

pub(super) fn flights(picture: &Picture) -> FlightsVm {
    let mut letters: Vec<Letter> = Vec::new();
    let moment = picture.moment;
    let lost = moment.events.iter().filter_map(|event| match event {
        Event::Network(NetworkEvent::Lost { message, reason }) => Some((message, Some(*reason))),
        _ => None,
    });
    let flying = moment.messages.iter().map(|message| (message, None));
    for (message, lost) in lost.chain(flying) {
        let same = |letter: &&mut Letter| is_copy(letter.message, message) && letter.lost == lost;
        match letters.iter_mut().find(same) {
            Some(letter) => letter.count += 1,
            None => letters.extend(picture.letter(message, lost)),
        }
    }
    letters.truncate(MAX_DRAWN);
    let mut flights = FlightsVm {
        wire: picture.wire(),
        ..FlightsVm::default()
    };
    let mut at_discs = Vec::new();
    for letter in &letters {
        let (flight, thread) = match letter.message.kind {
            MessageType::MsgApp if picture.is_beat(letter) => picture.at_disc(letter, 0),
            MessageType::MsgApp
            | MessageType::MsgAppResp
            | MessageType::MsgSnap
            | MessageType::MsgProp => picture.at_log(letter),
            _ => {
                let side = (letter.place, letter.other < letter.place);
                at_discs.push(side);
                let before = at_discs.iter().filter(|other| **other == side).count() - 1;
                picture.at_disc(letter, before as i32)
            }
        };
        flights.list.push(flight);
        flights.threads.extend(thread.map(|path| ThreadVm {
            hue: hue(letter.message.term),
            lost: letter.lost.is_some(),
            path,
        }));
    }
    flights
}

fn tag(x: i32, width: i32, term: u64, text: String) -> TagVm {
    TagVm {
        x,
        width,
        hue: hue(term),
        text,
    }
}

/// Whether two messages say the same to the same node.
fn is_copy(a: &MessageView, b: &MessageView) -> bool {
    (a.kind, a.from, a.to, a.term, a.index, a.entries, a.commit)
        == (b.kind, b.from, b.to, b.term, b.index, b.entries, b.commit)
        && (a.reject, a.held) == (b.reject, b.held)
}

impl Picture<'_> {
    fn place(&self, id: NodeId) -> Option<usize> {
        self.nodes.iter().position(|node| node.id == id)
    }

    fn letter<'m>(&self, message: &'m MessageView, lost: Option<LossReason>) -> Option<Letter<'m>> {
        let (from, to) = (self.place(message.from)?, self.place(message.to)?);
        // Followers ask, too: for a read, to lead, or for an entry.
        let (is_reply, stands_at_sender) = match message.kind {
            MessageType::MsgHeartbeatResp => return None,
            MessageType::MsgAppResp | MessageType::MsgVoteResp | MessageType::MsgPreVoteResp => {
                (true, true)
            }
            MessageType::MsgReadIndexResp => (true, false),
            MessageType::MsgReadIndex | MessageType::MsgTransferLeader => (false, true),
            _ => (false, false),
        };
        let (place, other) = if stands_at_sender {
            (from, to)
        } else {
            (to, from)
        };
        Some(Letter {
            message,
            lost,
            count: 1,
            place,
            other,
            is_reply,
        })
    }

    /// Whether a message only says that its leader is there: a heartbeat, or an append with neither entries nor news.
    fn is_beat(&self, letter: &Letter) -> bool {
        let (message, log) = (letter.message, &self.nodes[letter.place].log);
        let has_news = log.committed < message.commit.min(log.last);
        match message.kind {
            MessageType::MsgApp => message.entries.is_none() && !has_news,
            kind => kind == MessageType::MsgHeartbeat,
        }
    }

    /// The upper edge of a lane.
    fn lane(&self, place: usize) -> i32 {
        let cut = self.cut.is_some_and(|cut| place >= cut);
        place as i32 * self.frame.lane + i32::from(cut) * CUT
    }

    fn cells(&self, place: usize) -> i32 {
        self.lane(place) + self.frame.top
    }

    fn x(&self, index: Index) -> i32 {
        self.frame.head + self.columns.left(index) + GAP / 2
    }

    fn width(&self, first: Index, last: Index) -> i32 {
        (self.columns.right(last) - self.columns.left(first) - GAP).max(8)
    }

    /// Lines between the discs of nodes that hear each other.
    fn wire(&self) -> String {
        let sides = groups(self.moment);
        let side = |place: usize| {
            let id = self.nodes[place].id;
            let holds = |side: &Vec<usize>| side.iter().any(|at| self.moment.nodes[*at].id == id);
            sides.iter().position(holds)
        };
        let (x, middle) = self.frame.disc();
        let lanes = (1..self.nodes.len()).filter(|place| side(place - 1) == side(*place));
        let line = |place| {
            format!(
                "M{x} {}V{}",
                self.lane(place - 1) + middle,
                self.lane(place) + middle
            )
        };
        lanes.map(line).collect()
    }

    /// Top and height of a tag in front of the cells of a lane. `above`: where the other end is.
    fn room(&self, letter: &Letter, above: bool) -> (i32, i32) {
        let (frame, place) = (self.frame, letter.place);
        let carets = if self.moment.is_deep() { 12 } else { 0 };
        let under = frame.under();
        let (mut top, mut bottom) = if above {
            (
                self.cells(place - 1) + under,
                self.cells(place) - 3 - carets,
            )
        } else {
            (self.cells(place) + under, self.cells(place + 1) - 3)
        };
        // What is lost between the two sides of a network ends at the line between them.
        let crossed = self
            .cut
            .filter(|cut| (place < *cut) != (letter.other < *cut));
        if let Some(cut) = crossed {
            let line = self.lane(cut) - CUT / 2;
            (top, bottom) = if above {
                (line - 30, line - 7)
            } else {
                (line + 7, line + 30)
            };
        }
        // In its own lane, if that has room for a text.
        let own = match above {
            _ if crossed.is_some() => bottom - top,
            true => frame.top - 3 - carets,
            false => frame.lane - frame.top - under,
        };
        let height = (own - 4).clamp((bottom - top - 3).clamp(3, 16), 32);
        let gap = ((own - height) / 2).clamp(1, 24);
        match above {
            true => (bottom - height - gap, height),
            false => (top + gap, height),
        }
    }

    /// A message about entries.
    fn at_log(&self, letter: &Letter) -> (FlightVm, Option<String>) {
        let (message, above) = (letter.message, letter.other < letter.place);
        let receiver = &self.nodes[letter.place].log;
        let (look, first, last) = match (message.kind, message.entries) {
            (MessageType::MsgProp, _) => (Look::Copy, receiver.last + 1, receiver.last + 1),
            (MessageType::MsgSnap, _) => {
                let leader = self.nodes[letter.other];
                let sent = Moment::belief(leader, message.to).map_or(0, |it| it.pending_snapshot);
                (Look::Copy, 1, sent.max(leader.log.snapshot.0).max(1))
            }
            (MessageType::MsgAppResp, _) if message.reject => {
                (Look::Refusal, message.index, message.index)
            }
            (MessageType::MsgAppResp, _) => (Look::Answer, message.index, message.index),
            (_, Some((first, last))) => (Look::Copy, first, last),
            // Without entries it tells what is committed.
            _ => (
                Look::News,
                receiver.committed + 1,
                message.commit.min(receiver.last),
            ),
        };
        let (y, height) = self.room(letter, above);
        let (x, width) = (self.x(first), self.width(first, last));
        let height = if look == Look::News {
            height.min(12)
        } else {
            height
        };
        let tags = match (message.kind, look) {
            (MessageType::MsgApp, Look::Copy) => self.copies(letter, first, last),
            _ => {
                let text = match message.kind {
                    MessageType::MsgSnap => format!("≤ {last}"),
                    MessageType::MsgProp => message
                        .text
                        .entries()
                        .first()
                        .map_or_else(String::new, |cell| value_of(cell).to_owned()),
                    MessageType::MsgApp => String::new(),
                    _ if message.reject => "✗".to_owned(),
                    _ => "✓".to_owned(),
                };
                vec![tag(0, width, message.term, text)]
            }
        };
        let hint = message.reject && message.reject_hint != message.index;
        let (from, to) = match letter.is_reply {
            true => (self.cells(letter.place), self.cells(letter.other)),
            false => (self.cells(letter.other), self.cells(letter.place)),
        };
        let inset = (self.frame.cell - height) / 2;
        let flight = FlightVm {
            at: (x, y),
            from: (x, from + inset),
            to: (x, to + inset),
            size: (width, height),
            points_down: above != letter.is_reply,
            tags,
            hint: hint.then(|| {
                let at = self.x(message.reject_hint)
                    + self.width(message.reject_hint, message.reject_hint) / 2;
                (at - x, message.reject_hint.to_string())
            }),
            ..self.flight(letter, look)
        };
        let thread = self.thread_to_entry(letter, last, y + height / 2);
        (flight, Some(thread))
    }

    /// A tag for each entry; one for all of a folded range.
    fn copies(&self, letter: &Letter, first: Index, last: Index) -> Vec<TagVm> {
        let replaces = self.nodes[letter.place].log.last >= first;
        let entries = letter.message.text.entries();
        let mut tags: Vec<TagVm> = Vec::new();
        let mut folded = 0;
        for cell in &entries {
            let index = cell.index.clamp(first, last);
            let x = self.x(index) - self.x(first);
            let span = self
                .columns
                .folded()
                .find(|span| (span.first..=span.last).contains(&index));
            if let Some(span) = span {
                if folded != span.first {
                    folded = span.first;
                    let width = self.width(index, span.last.min(last));
                    tags.push(tag(x, width, cell.term, String::new()));
                }
                continue;
            }
            let width = self.width(index, index);
            let value = value_of(cell);
            let fits = text_width(value, 13) <= width - 2;
            let text = if replaces || !fits {
                cell.term.to_string()
            } else {
                value.to_owned()
            };
            tags.push(tag(x, width, cell.term, text));
        }
        tags
    }

    /// A message about votes, leadership or reads, or a heartbeat. `before`: how many others stand there.
    fn at_disc(&self, letter: &Letter, before: i32) -> (FlightVm, Option<String>) {
        let (frame, message) = (self.frame, letter.message);
        let above = letter.other < letter.place;
        let (centre, middle) = frame.disc();
        let middle_of = |place: usize| self.lane(place) + middle;
        let is_beat = self.is_beat(letter);
        let rim = frame.radius + if frame.is_tight() { 2 } else { 7 };
        let height = match is_beat {
            true => 9,
            false => ((frame.lane - 2 * frame.radius - 14) * 9 / 20).clamp(8, 19),
        };
        let tag = AT_DISC[usize::from(frame.head >= 160)];
        let width = if is_beat { 9 } else { tag };
        let tip = width.min(AT_DISC[0]) / 2;
        let x = centre - tip + before * (tag + 4);
        let y = match above {
            true => middle_of(letter.place) - rim - height - 2,
            false => middle_of(letter.place) + rim + 2,
        };
        let far = (centre - tip, middle_of(letter.other) - height / 2);
        let near = (centre - tip, middle_of(letter.place) - height / 2);
        let text = |key: &str| self.moment.text(key);
        let sign = match letter.is_reply {
            false => "?",
            true if message.reject => " ✗",
            true => " ✓",
        };
        let text = match message.kind {
            MessageType::MsgReadIndex => text("picture.flight.read"),
            MessageType::MsgReadIndexResp => "✓".to_owned(),
            MessageType::MsgTransferLeader | MessageType::MsgTimeoutNow => {
                text("picture.flight.lead")
            }
            _ => {
                let candidate = self.nodes[letter.other].id;
                let key = match frame.head {
                    ..160 => "picture.flight.vote_short",
                    _ => "picture.flight.vote",
                };
                let args = args![node = candidate, sign];
                self.moment.fill(key, args)
            }
        };
        let look = match letter.is_reply {
            _ if is_beat => Look::Beat,
            true if message.reject => Look::Refusal,
            true => Look::Answer,
            false => Look::Copy,
        };
        let starts_here = letter.message.from == self.nodes[letter.place].id;
        let flight = FlightVm {
            at: (x, y),
            from: match (is_beat, starts_here) {
                (true, _) => (x, if above { y - 14 } else { y + 14 }),
                (_, true) => near,
                _ => far,
            },
            to: if starts_here { far } else { near },
            size: (width, height),
            tip: Some(tip),
            points_down: above != starts_here,
            tags: match is_beat {
                true => Vec::new(),
                false => vec![self::tag(0, width, message.term, text)],
            },
            ..self.flight(letter, look)
        };
        let thread = (!is_beat && before == 0).then(|| self.thread_to_disc(letter, y + height / 2));
        (flight, thread)
    }

    /// What all messages have.
    fn flight(&self, letter: &Letter, look: Look) -> FlightVm {
        let message = letter.message;
        let locale = self.moment.locale;
        let mut title = crate::view_model::message::label(self.moment.depth, message);
        if let Some(reason) = letter.lost {
            title = format!("{title}: {}", locale.text(loss_key(reason)));
        }
        FlightVm {
            id: message.id.0,
            look,
            hue: hue(message.term),
            lost: letter.lost.is_some(),
            held: message.held,
            selected: self.moment.message == Some(message.id.0),
            // One answer or heartbeat of several is enough.
            count: (letter.count > 1 && !letter.is_reply && look != Look::Beat)
                .then(|| format!("×{}", letter.count)),
            title,
            ..FlightVm::default()
        }
    }

    /// From the entry of the leader, beside its column, to the tag.
    fn thread_to_entry(&self, letter: &Letter, index: Index, y: i32) -> String {
        let above = letter.other < letter.place;
        let right = self.x(index) + self.width(index, index);
        let last = self.nodes.iter().map(|node| node.log.last).max();
        let room = if last.is_none_or(|last| index >= last) {
            9
        } else {
            2
        };
        let start = self.cells(letter.other) + self.frame.cell * if above { 3 } else { 2 } / 5;
        bracket((right, start), y, room)
    }

    /// From the disc of the candidate or leader to the tag, on the left.
    fn thread_to_disc(&self, letter: &Letter, y: i32) -> String {
        let (centre, middle) = self.frame.disc();
        let left = centre - self.frame.radius;
        // Threads of two candidates stay apart.
        let candidates = self.nodes.iter().enumerate();
        let mut candidates = candidates.filter(|(_, node)| node.role != StateType::Follower);
        let place = candidates.position(|(place, _)| place == letter.other);
        let room = (left - 5 - place.unwrap_or(0) as i32 * 5).clamp(3, 12);
        bracket((left, self.lane(letter.other) + middle), y, -room)
    }
}

/// A line from a point to the height `y`, at a distance to the right, or to the left if that is negative.
fn bracket((x, start): (i32, i32), y: i32, distance: i32) -> String {
    let round = distance.clamp(-6, 6);
    let down = if y > start { round.abs() } else { -round.abs() };
    let rest = distance - round;
    format!(
        "M{x} {start}h{rest}q{round} 0 {round} {down}V{}q0 {down} {} {down}h{}",
        y - down,
        -round,
        -rest
    )
}

fn loss_key(reason: LossReason) -> &'static str {
    match reason {
        LossReason::Cut => "picture.lost.cut",
        LossReason::Down | LossReason::QueueFull => "picture.lost.down",
        LossReason::Dropped => "picture.lost.dropped",
        LossReason::Chance => "picture.lost.chance",
        LossReason::Unrecorded => "picture.lost.untold",
    }
}
