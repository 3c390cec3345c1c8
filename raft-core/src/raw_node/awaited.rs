//! The responses that a node's storage threads have yet to deliver to it.

use crate::raftpb::Message;
use crate::types::LOCAL_APPLY_THREAD;
use std::collections::VecDeque;

/// Each thread has its own queue. A thread delivers its responses in order, so the next one is at
/// the front, however far the other thread is behind.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct AwaitedResponses {
    append: VecDeque<Message>,
    apply: VecDeque<Message>,
}

impl AwaitedResponses {
    pub(super) fn push(&mut self, response: Message) {
        self.queue_of(&response).push_back(response);
    }

    /// Removes a response, and returns whether it was awaited.
    pub(super) fn take(&mut self, response: &Message) -> bool {
        let queue = self.queue_of(response);
        let position = queue.iter().position(|awaited| awaited == response);
        position.and_then(|it| queue.remove(it)).is_some()
    }

    fn queue_of(&mut self, response: &Message) -> &mut VecDeque<Message> {
        if response.from == LOCAL_APPLY_THREAD {
            &mut self.apply
        } else {
            &mut self.append
        }
    }
}

impl Extend<Message> for AwaitedResponses {
    fn extend<I: IntoIterator<Item = Message>>(&mut self, responses: I) {
        responses.into_iter().for_each(|it| self.push(it));
    }
}
