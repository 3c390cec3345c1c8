//! A compact list of inputs. Nearly all inputs of a run are [`Input::Next`], so only the others,
//! the *actions*, are stored.
use crate::step_summaries::partition_point;
use cluster::input::Input;
use imbl::Vector;

/// A list of inputs. Two values are equal if they hold the same inputs in the same order.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Inputs {
    len: usize,
    /// The inputs other than [`Input::Next`] with their indexes, in ascending order.
    actions: Vector<(usize, Input)>,
}

impl Inputs {
    /// Returns the number of inputs, including [`Input::Next`].
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns whether the list has no inputs.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the input at index `at`, or `None` if the index is past the end.
    pub fn get(&self, at: usize) -> Option<Input> {
        if at >= self.len {
            return None;
        }
        let found = self.actions_before(at);
        match self.actions.get(found) {
            Some((index, input)) if *index == at => Some(input.clone()),
            _ => Some(Input::Next),
        }
    }

    /// Iterates over all inputs, including [`Input::Next`].
    pub fn iter(&self) -> impl Iterator<Item = Input> + '_ {
        (0..self.len).filter_map(|at| self.get(at))
    }

    /// Iterates over the inputs other than [`Input::Next`], each with its index.
    pub fn actions(&self) -> impl ExactSizeIterator<Item = (usize, &Input)> + DoubleEndedIterator {
        self.actions.iter().map(|(index, input)| (*index, input))
    }

    /// Iterates over the inputs that do more than [let time pass](Input::is_passing_time), each
    /// with its index.
    pub fn interventions(&self) -> impl DoubleEndedIterator<Item = (usize, &Input)> {
        self.actions().filter(|(_, input)| !input.is_passing_time())
    }

    /// Returns the number of inputs other than [`Input::Next`] before index `at`.
    pub(super) fn actions_before(&self, at: usize) -> usize {
        partition_point(&self.actions, |(index, _)| *index < at)
    }

    /// Returns the number of leading inputs that are the same in both lists.
    pub fn common_prefix(&self, other: &Self) -> usize {
        let (own, theirs) = (self.actions.iter(), other.actions.iter());
        let shortest = self.len.min(other.len);
        let same = own.zip(theirs).take_while(|(a, b)| a == b).count();
        let next = |list: &Self| list.actions.get(same).map_or(usize::MAX, |(index, _)| *index);
        shortest.min(next(self)).min(next(other))
    }

    /// Appends an input.
    pub fn push(&mut self, input: Input) {
        if input != Input::Next {
            self.actions.push_back((self.len, input));
        }
        self.len += 1;
    }

    /// Keeps only the first `len` inputs.
    pub fn truncate(&mut self, len: usize) {
        if len < self.len() {
            drop(self.split_off(len));
        }
    }

    /// Removes and returns the inputs from index `at` on.
    pub(super) fn split_off(&mut self, at: usize) -> Self {
        let cut = self.actions_before(at);
        let actions = self.actions.iter().skip(cut);
        let tail = Self {
            len: self.len.saturating_sub(at),
            actions: actions.map(|(index, input)| (index - at, input.clone())).collect(),
        };
        self.actions.truncate(cut);
        self.len = self.len.min(at);
        tail
    }

    /// Returns a new list with the inputs in `from..to`, followed by `tail`.
    pub(super) fn slice_and_append(&self, from: usize, to: usize, tail: &Self) -> Self {
        assert!(from <= to && to <= self.len, "{from}..{to} of {} inputs", self.len);
        let shift = to - from;
        let own = self.actions().skip_while(|(index, _)| *index < from);
        let own = own.take_while(|(index, _)| *index < to);
        let own = own.map(|(index, input)| (index - from, input.clone()));
        let appended = tail.actions().map(|(index, input)| (index + shift, input.clone()));
        let actions = own.chain(appended).collect();
        Self { len: shift + tail.len, actions }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use cluster::input::NodeInput;

    fn crash(node: u64) -> Input {
        Input::Node(node, NodeInput::Crash)
    }

    fn list_of(inputs: &[Input]) -> Inputs {
        let mut all = Inputs::default();
        inputs.iter().cloned().for_each(|input| all.push(input));
        all
    }

    #[test]
    fn a_list_returns_the_inputs_that_were_pushed() {
        let inputs = [Input::Next, crash(1), Input::Next, Input::Next, crash(2)];
        assert_eq!(list_of(&inputs).iter().collect::<Vec<_>>(), inputs);
        assert_eq!(list_of(&inputs).get(5), None);
    }

    #[test]
    fn the_common_prefix_ends_at_the_first_difference() {
        let inputs = [Input::Next, crash(1), Input::Next, crash(2), Input::Next];
        for at in 0..inputs.len() {
            let mut other = inputs.to_vec();
            other[at] = crash(9);
            assert_eq!(list_of(&inputs).common_prefix(&list_of(&other)), at);
            assert_eq!(list_of(&inputs).common_prefix(&list_of(&inputs[..at])), at);
        }
        assert_eq!(list_of(&inputs).common_prefix(&list_of(&inputs)), inputs.len());
    }

    #[test]
    fn a_split_list_can_be_joined_again() {
        let inputs = [Input::Next, crash(1), Input::Next, crash(2), Input::Next];
        for at in 0..=inputs.len() {
            let mut head = list_of(&inputs);
            let tail = head.split_off(at);
            assert_eq!(head, list_of(&inputs[..at]), "head at {at}");
            assert_eq!(tail, list_of(&inputs[at..]), "tail at {at}");
            assert_eq!(head.slice_and_append(0, at, &tail), list_of(&inputs), "joined at {at}");
        }
    }
}
