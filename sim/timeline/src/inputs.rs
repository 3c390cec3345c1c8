//! A compact list of inputs. Nearly all inputs of a run are [`Input::Next`], so only the others,
//! the *actions*, are stored.
use crate::marks::partition_point;
use cluster::input::Input;
use cluster::log_tail::truncate;
use imbl::Vector;

/// A list of inputs. Two values are equal if they hold the same inputs in the same order.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Inputs {
    len: usize,
    /// The inputs other than [`Input::Next`] with their indexes, in ascending order.
    others: Vector<(usize, Input)>,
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
        let found = partition_point(&self.others, |(index, _)| *index < at);
        match self.others.get(found) {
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
        self.others.iter().map(|(index, input)| (*index, input))
    }

    /// Returns the number of leading inputs that are the same in both lists.
    pub fn common_prefix(&self, other: &Self) -> usize {
        let (own, its) = (self.others.iter(), other.others.iter());
        let shortest = self.len.min(other.len);
        let same = own.zip(its).take_while(|(a, b)| a == b).count();
        let next = |list: &Self| {
            list.others
                .get(same)
                .map_or(usize::MAX, |(index, _)| *index)
        };
        shortest.min(next(self)).min(next(other))
    }

    /// Appends an input.
    pub fn push(&mut self, input: Input) {
        if input != Input::Next {
            self.others.push_back((self.len, input));
        }
        self.len += 1;
    }

    /// Removes and returns the inputs from index `at` on.
    pub(super) fn split_off(&mut self, at: usize) -> Self {
        let cut = partition_point(&self.others, |(index, _)| *index < at);
        let others = self.others.iter().skip(cut);
        let tail = Self {
            len: self.len.saturating_sub(at),
            others: others
                .map(|(index, input)| (index - at, input.clone()))
                .collect(),
        };
        truncate(&mut self.others, cut);
        self.len = self.len.min(at);
        tail
    }

    /// Returns a new list with the inputs in `from..to`, followed by `tail`.
    pub(super) fn joined(&self, from: usize, to: usize, tail: &Self) -> Self {
        assert!(
            from <= to && to <= self.len,
            "{from}..{to} of {} inputs",
            self.len
        );
        let shift = to - from;
        let own = self.actions().skip_while(|(index, _)| *index < from);
        let own = own.take_while(|(index, _)| *index < to);
        let own = own.map(|(index, input)| (index - from, input.clone()));
        let behind = tail
            .actions()
            .map(|(index, input)| (index + shift, input.clone()));
        let others = own.chain(behind).collect();
        Self {
            len: shift + tail.len,
            others,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use cluster::input::NodeInput;

    fn crash(node: u64) -> Input {
        Input::Node(node, NodeInput::Crash)
    }

    fn list(inputs: &[Input]) -> Inputs {
        let mut all = Inputs::default();
        inputs.iter().cloned().for_each(|input| all.push(input));
        all
    }

    #[test]
    fn a_list_returns_the_inputs_that_were_pushed() {
        let given = [Input::Next, crash(1), Input::Next, Input::Next, crash(2)];
        assert_eq!(list(&given).iter().collect::<Vec<_>>(), given);
        assert_eq!(list(&given).get(5), None);
    }

    #[test]
    fn lists_share_their_beginning() {
        let given = [Input::Next, crash(1), Input::Next, crash(2), Input::Next];
        for at in 0..given.len() {
            let mut other = given.to_vec();
            other[at] = crash(9);
            assert_eq!(list(&given).common_prefix(&list(&other)), at);
            assert_eq!(list(&given).common_prefix(&list(&given[..at])), at);
        }
        assert_eq!(list(&given).common_prefix(&list(&given)), given.len());
    }

    #[test]
    fn a_split_list_can_be_joined_again() {
        let given = [Input::Next, crash(1), Input::Next, crash(2), Input::Next];
        for at in 0..=given.len() {
            let mut head = list(&given);
            let tail = head.split_off(at);
            assert_eq!(head, list(&given[..at]), "head at {at}");
            assert_eq!(tail, list(&given[at..]), "tail at {at}");
            assert_eq!(head.joined(0, at, &tail), list(&given), "joined at {at}");
        }
    }
}
