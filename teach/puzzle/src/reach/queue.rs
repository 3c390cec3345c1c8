//! The order in which the search expands states. It affects only the work, never the answer.

/// How promising a state is.
#[derive(Clone, Copy)]
pub(super) struct Priority {
    /// The number of visible terms that have been written.
    pub level: usize,
    /// The number of nodes that wait for entries that no later visible leader can send.
    pub waiting: usize,
    /// The number of rounds that wrote no visible entry.
    pub detours: usize,
}

/// How states are grouped into buckets, and which bucket is next.
#[derive(Clone, Copy, Default)]
enum Order {
    /// The fewest extra rounds first, which finds short histories.
    #[default]
    Cheapest,
    /// One bucket per level and number of waiting nodes, each in turn. A large cluster has too many
    /// equally cheap states to expand them all before one that needs an extra round.
    InTurn { levels: usize, next: usize },
}

/// The ids of the states to expand. Within a bucket the newest is first, so the search goes deep.
#[derive(Default)]
pub(super) struct Queue {
    buckets: Vec<Vec<(usize, Priority)>>,
    order: Order,
}

impl Queue {
    pub(super) fn push(&mut self, id: usize, priority: Priority) {
        let bucket = match self.order {
            Order::Cheapest => priority.waiting + priority.detours,
            Order::InTurn { levels, .. } => priority.waiting * levels + priority.level,
        };
        if self.buckets.len() <= bucket {
            self.buckets.resize(bucket + 1, Vec::new());
        }
        self.buckets[bucket].push((id, priority));
    }

    pub(super) fn pop(&mut self) -> Option<usize> {
        let (id, _) = match &mut self.order {
            Order::Cheapest => self.buckets.iter_mut().find_map(Vec::pop)?,
            Order::InTurn { next, .. } => (0..self.buckets.len()).find_map(|_| {
                let bucket = *next % self.buckets.len();
                *next = bucket + 1;
                self.buckets[bucket].pop()
            })?,
        };
        Some(id)
    }

    /// Stops preferring the cheapest states. Every level must be below `levels`.
    pub(super) fn take_turns(&mut self, levels: usize) {
        if matches!(self.order, Order::Cheapest) {
            self.order = Order::InTurn { levels, next: 0 };
            for (id, priority) in std::mem::take(&mut self.buckets).into_iter().flatten() {
                self.push(id, priority);
            }
        }
    }
}
