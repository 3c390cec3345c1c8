//! Compares the check with two oracles that share no code with it, on seeded random histories.
use super::*;
use crate::input::ReadMode;
use crate::prng::Prng;
use std::sync::Arc;
use test_support::sweep;

/// A request with the positions of its call and its end in the history.
#[derive(Clone, Debug)]
struct Operation {
    request: Request,
    called: usize,
    ended: usize,
    /// `None` if the client gave up.
    reply: Option<Reply>,
}

impl Operation {
    fn writes(&self) -> Option<Value> {
        match &self.request {
            Request::Put { value, .. } | Request::Cas { value, .. } => Some(Some(value.clone())),
            Request::Delete { .. } => Some(None),
            Request::Get { .. } => None,
        }
    }

    /// Returns the value that the key had when the request took effect, if the reply proves one.
    fn shows(&self) -> Option<Value> {
        match self.reply.as_ref()? {
            Reply::Value(value) => Some(value.clone()),
            Reply::Swapped { swapped: false } => None,
            _ => self.writes(),
        }
    }
}

fn execute(request: &Request, data: &mut Value) -> Reply {
    match request {
        Request::Get { .. } => Reply::Value(data.clone()),
        Request::Put { value, .. } => {
            *data = Some(value.clone());
            Reply::Put
        }
        Request::Delete { .. } => {
            let existed = data.take().is_some();
            Reply::Deleted { existed }
        }
        Request::Cas {
            expected, value, ..
        } => {
            let swapped = data == expected;
            if swapped {
                *data = Some(value.clone());
            }
            Reply::Swapped { swapped }
        }
    }
}

fn random_request(rng: &mut Prng, values: u64) -> Request {
    let key = Arc::from("x");
    let [value, other] = [(); 2].map(|()| Arc::from(rng.below(values).to_string()));
    match rng.below(10) {
        0..4 => Request::Put { key, value },
        4 => Request::Delete { key },
        5 => Request::Cas {
            key,
            expected: Some(other),
            value,
        },
        _ => Request::Get {
            key,
            mode: ReadMode::Index,
        },
    }
}

/// Returns a linearizable history, in the order in which its requests took effect. About `overlap`
/// requests are open at a time. A request whose client gave up can take effect later, or never.
fn linearizable_history(rng: &mut Prng, length: usize, overlap: u64) -> Vec<Operation> {
    let values = [2, 5, 1_000][rng.below(3) as usize];
    let mut data = None;
    let operation = |number: usize| {
        let request = random_request(rng, values);
        let [before, after] = [(); 2].map(|()| rng.below(overlap) as usize);
        // The remainders make all positions distinct.
        let position = |slot: usize, offset: usize| slot * 2 * length + offset + number;
        let effect = overlap as usize + 2 * number;
        let called = position(effect - before, 0);
        let (ended, reply) = if rng.below(6) > 0 {
            let reply = execute(&request, &mut data);
            (position(effect + after, length), Some(reply))
        } else {
            if rng.below(2) == 0 {
                execute(&request, &mut data);
            }
            (called + length, None)
        };
        Operation {
            request,
            called,
            ended,
            reply,
        }
    };
    (0..length).map(operation).collect()
}

/// Returns a short history in which some reads return the value of a random request.
fn faulty_history(seed: u64) -> Vec<Operation> {
    let mut rng = Prng::new(seed);
    let overlap = 1 + rng.below(6);
    let mut history = linearizable_history(&mut rng, 8, overlap);
    for at in 0..history.len() {
        let other = history[rng.below(8) as usize].writes().flatten();
        if let (Some(Reply::Value(value)), 0) = (&mut history[at].reply, rng.below(2)) {
            *value = other;
        }
    }
    history
}

/// Returns the position of the first reply that the check rejects.
fn first_alarm(history: &[Operation]) -> Option<usize> {
    let mut events = BTreeMap::new();
    for (id, operation) in (0..).zip(history) {
        events.insert(operation.called, (id, operation));
        events.insert(operation.ended, (id, operation));
    }
    let mut overwrites = Overwrites::new(&None);
    for (position, (id, operation)) in events {
        match &operation.reply {
            _ if position == operation.called => overwrites.record_call(id, &operation.request),
            None => overwrites.record_unknown(id),
            Some(reply) if overwrites.check_reply(id, reply).is_ok() => {}
            Some(_) => return Some(position),
        }
    }
    None
}

/// Returns the history as it was at `position`.
fn prefix(history: &[Operation], position: usize) -> Vec<Operation> {
    let mut called = history.to_vec();
    called.retain(|it| it.called < position);
    for open in called.iter_mut().filter(|it| it.ended > position) {
        open.reply = None;
    }
    called
}

/// Tries every order of the requests, starting from `data`.
fn is_linearizable(history: &[Operation], data: &Value) -> bool {
    let answered = history.iter().filter(|it| it.reply.is_some());
    let Some(first_end) = answered.map(|it| it.ended).min() else {
        return true;
    };
    (0..history.len()).any(|at| {
        let (mut rest, mut data) = (history.to_vec(), data.clone());
        let next = rest.remove(at);
        let reply = execute(&next.request, &mut data);
        next.called < first_end
            && next.reply.is_none_or(|actual| actual == reply)
            && is_linearizable(&rest, &data)
    })
}

/// Returns whether, before `read` began, a request had shown another value, and every write of the
/// value that was read had ended before that request began.
fn is_overwritten(history: &[Operation], read: &Operation) -> bool {
    let Some(Reply::Value(value)) = &read.reply else {
        return false;
    };
    let history = prefix(history, read.ended);
    let precedes = |write: &Operation, later: &Operation| match write.reply {
        Some(Reply::Swapped { swapped: false }) => true,
        Some(_) => write.ended < later.called,
        None => false,
    };
    history.iter().any(|later| {
        let mut writes = history
            .iter()
            .filter(|it| it.writes().as_ref() == Some(value));
        later.ended < read.called
            && later.shows().is_some_and(|shown| shown != *value)
            && writes.all(|write| precedes(write, later))
    })
}

#[test]
fn every_alarm_is_a_violation_and_every_overwritten_read_is_an_alarm() {
    let (mut overwritten_reads, mut linearizable) = (0, 0);
    for seed in sweep::seeds(40_000) {
        let history = faulty_history(seed);
        let alarm = first_alarm(&history);
        if let Some(position) = alarm {
            let is_false = is_linearizable(&prefix(&history, position), &None);
            assert!(!is_false, "seed {seed}: {history:#?}");
        }
        for read in history.iter().filter(|it| is_overwritten(&history, it)) {
            let is_found = alarm.is_some_and(|position| position <= read.ended);
            assert!(is_found, "seed {seed}: {history:#?}");
            overwritten_reads += 1;
        }
        linearizable += usize::from(is_linearizable(&history, &None));
    }
    assert!(overwritten_reads > 100, "only {overwritten_reads} reads");
    assert!(linearizable > 100, "only {linearizable} histories");
}

#[test]
fn linearizable_histories_raise_no_alarm_at_any_concurrency() {
    for seed in sweep::seeds(1_000) {
        let overlap = [1, 4, 30, 1_000][seed as usize % 4];
        let history = linearizable_history(&mut Prng::new(seed), 2_000, overlap);
        assert_eq!(first_alarm(&history), None, "seed {seed}");
    }
}

#[test]
fn a_write_that_was_read_cannot_take_effect_again() {
    let put = |value: &str| Request::Put {
        key: "x".into(),
        value: value.into(),
    };
    let get = Request::Get {
        key: "x".into(),
        mode: ReadMode::Index,
    };
    let old = Some(Reply::Value(Some("old".into())));
    let requests = [
        (put("old"), None),
        (get.clone(), old.clone()),
        (put("new"), Some(Reply::Put)),
        (get, old),
    ];
    let in_sequence = |(number, (request, reply))| Operation {
        request,
        called: 2 * number,
        ended: 2 * number + 1,
        reply,
    };
    let mut history = Vec::from_iter(requests.into_iter().enumerate().map(in_sequence));
    assert_eq!(first_alarm(&history), Some(7));
    history.remove(1);
    assert_eq!(first_alarm(&history), None, "the write can be late");
}
