//! A student's unchecked answers as a parameter of the URL fragment, such as `&draft=y13sxl`.
//!
//! The first letter answers the first question. Each digit is a winner, and each later letter is
//! the fate of an entry. Unlike a hand-in link, a draft reveals nothing and gets no grade.

use puzzle::EntryFate;
use puzzle::exercise::{Answers, Exercise};

const PARAMETER: &str = "&draft=";

const REACHABLE: [(char, bool); 2] = [('y', true), ('n', false)];

const FATES: [(char, EntryFate); 4] = [
    ('s', EntryFate::Safe),
    ('u', EntryFate::Undecided),
    ('l', EntryFate::Lost),
    ('x', EntryFate::Unknown),
];

/// Returns the parameter, or nothing if the student has not started.
pub(super) fn encode(answers: &Answers) -> String {
    let Some(reachable) = answers.reachable else {
        return String::new();
    };
    let mut text = PARAMETER.to_owned();
    text.extend(letter(&REACHABLE, reachable));
    text.extend(answers.winners.iter().map(|node| (node + 1).to_string()));
    text.extend(answers.fates.iter().filter_map(|&it| letter(&FATES, it)));
    text
}

/// Returns the answers in a fragment, or `None` if they do not fit the exercise.
pub(super) fn decode(fragment: &str, exercise: &Exercise) -> Option<Answers> {
    let mut answers = Answers::default();
    let Some((_, draft)) = fragment.split_once(PARAMETER) else {
        return Some(answers);
    };
    let mut letters = draft.chars().take_while(|&c| c != '&');
    answers.reachable = Some(value(&REACHABLE, letters.next()?)?);
    for letter in letters {
        match letter.to_digit(10) {
            Some(number) => answers.winners.push((number as usize).checked_sub(1)?),
            None => answers.fates.push(value(&FATES, letter)?),
        }
    }
    let nodes = exercise.puzzle.nodes.len();
    let fits = answers.winners.iter().all(|&node| node < nodes);
    fits.then_some(answers)
}

fn letter<T: PartialEq>(letters: &[(char, T)], value: T) -> Option<char> {
    Some(letters.iter().find(|(_, known)| *known == value)?.0)
}

fn value<T: Copy>(letters: &[(char, T)], letter: char) -> Option<T> {
    Some(letters.iter().find(|(known, _)| *known == letter)?.1)
}
