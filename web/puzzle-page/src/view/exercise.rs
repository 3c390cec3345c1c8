//! The questions of an exercise, and the grade with the link to hand in.

use super::View;
use crate::page::Message;
use crate::state::{Action, Answer, Attempt, Cell};
use bilingual::{Args, Localized};
use catalogues::puzzle::page as text;
use puzzle::exercise::Level;
use puzzle::{EntryFate, report};
use yew::{Html, html};

pub(super) fn level_name(level: Level) -> Localized {
    match level {
        Level::Easy => text::EASY,
        Level::Medium => text::MEDIUM,
        Level::Hard => text::HARD,
    }
}

impl View<'_> {
    pub(super) fn exercise(&self, attempt: &Attempt) -> Html {
        if attempt.is_submitted {
            return self.grade(attempt);
        }
        let (submit, help) = if attempt.is_solution_hidden {
            (text::FINISH, text::FINISH_HELP)
        } else {
            (text::SUBMIT, text::SUBMIT_HELP)
        };
        let answers = &attempt.answers;
        let reachable = |(value, label)| {
            let is_chosen = answers.reachable == Some(value);
            self.choice(self.text(label), is_chosen, Answer::Reachable(value))
        };
        let winner = |node| {
            let is_chosen = answers.winners.contains(&node);
            self.choice(self.label(node), is_chosen, Answer::ToggleWinner(node))
        };
        let entry = |(position, (index, term))| {
            let choices = [EntryFate::Safe, EntryFate::Undecided, EntryFate::Lost].map(|fate| {
                let name = report::fate(fate, self.language);
                let is_chosen = answers.fates[position] == fate;
                self.choice(name, is_chosen, Answer::Outlook(position, fate))
            });
            let name = self.entry_name(index, term);
            html! {
                <div class="puzzle-choices" role="group" aria-label={name.clone()}>
                    <span>{ name }</span>{ for choices }
                </div>
            }
        };
        html! {
            <div class="puzzle-questions">
                <fieldset data-name="ask-reachable">
                    <legend>{ report::reachability_question(self.language) }</legend>
                    <div class="puzzle-choices">
                        { for [(true, text::CHOOSE_YES), (false, text::CHOOSE_NO)].map(reachable) }
                    </div>
                </fieldset>
                if answers.reachable == Some(true) {
                    <fieldset data-name="ask-winners">
                        <legend>{ self.text(text::WHO_WINS) }</legend>
                        <p class="note">{ self.text(text::SELECT_ALL) }</p>
                        <div class="puzzle-choices">
                            { for (0..attempt.exercise.puzzle.nodes.len()).map(winner) }
                        </div>
                    </fieldset>
                    <fieldset data-name="ask-fates">
                        <legend>{ self.text(text::WHICH_FATES) }</legend>
                        <p class="note">{ self.text(text::FATES) }</p>
                        { for attempt.exercise.entries().into_iter().enumerate().map(entry) }
                    </fieldset>
                }
                <button type="button" class="button go" data-name="submit"
                    onclick={self.send(Message::Apply(Action::Submit))}>
                    { self.text(submit) }
                </button>
                <p class="note">{ self.text(help) }</p>
            </div>
        }
    }

    fn choice(&self, label: &str, checked: bool, answer: Answer) -> Html {
        let (kind, name) = match answer {
            Answer::Reachable(_) => ("radio", "reachable".to_owned()),
            Answer::ToggleWinner(_) => ("checkbox", "winners".to_owned()),
            Answer::Outlook(entry, _) => ("radio", format!("fate-{entry}")),
        };
        let onchange = self.send(Message::Apply(Action::Answer(answer)));
        html! { <label><input type={kind} {name} {checked} {onchange} />{ label }</label> }
    }

    fn grade(&self, attempt: &Attempt) -> Html {
        let grade = attempt.exercise.grade(&attempt.answers);
        let score = Args::new().text("correct", grade.correct());
        let score = score.text("total", grade.total());
        let link = self.page.options.full_page_url(&attempt.fragment());
        let another = Message::NewExercise(attempt.exercise.level);
        html! {
            <section class="puzzle-answer puzzle-grade" data-name="grade" tabindex="-1">
                <h2>{ self.text(text::YOUR_ANSWERS) }</h2>
                if attempt.is_solution_hidden {
                    <p class="puzzle-verdict">{ self.text(text::ANSWERS_FINAL) }</p>
                    <p>{ self.text(text::SOLUTION_HIDDEN) }</p>
                } else {
                    <p class="puzzle-verdict">{ self.format(text::SCORE, score) }</p>
                    <ul>{ for self.mistakes(attempt) }</ul>
                }
                { self.copy_field("hand-in", text::HAND_IN, link) }
                if !self.is_assigned() {
                    { self.button("another", text::ANOTHER, another) }
                }
            </section>
        }
    }

    /// Renders each wrong answer. After a wrong first answer, the others do not apply.
    fn mistakes(&self, attempt: &Attempt) -> Vec<Html> {
        let (exercise, answers) = (&attempt.exercise, &attempt.answers);
        let (grade, key) = (exercise.grade(answers), exercise.key());
        let mistake = |question: Html, given: &str, correct: &str| {
            let given = if given.is_empty() { "–" } else { given };
            let args = Args::new().text("given", given).text("correct", correct);
            html! { <li>{ question }{ " " }{ self.format(text::MISTAKE, args) }</li> }
        };
        if !grade.reachable {
            let word = |answer| match answer {
                Some(true) => self.text(text::CHOOSE_YES),
                Some(false) => self.text(text::CHOOSE_NO),
                None => "",
            };
            let question = report::reachability_question(self.language).into();
            return vec![mistake(question, word(answers.reachable), word(key.reachable))];
        }
        let mut mistakes = Vec::new();
        if grade.winners == Some(false) {
            let nodes = 0..exercise.puzzle.nodes.len();
            let given = self.labels(nodes.filter(|node| answers.winners.contains(node)));
            let question = self.text(text::WHO_WINS).into();
            mistakes.push(mistake(question, &given, &self.labels(key.winners)));
        }
        for (entry, &given) in exercise.solution.entries.iter().zip(&answers.fates) {
            if entry.fate != given {
                let index = entry.index;
                let node = self.state.analysis.holders(index, entry.term)[0];
                let onclick = self.send(Message::Apply(Action::Select(Cell { node, index })));
                let question = html! {
                    <button type="button" class="puzzle-link" {onclick}>
                        { self.entry_name(index, entry.term) }
                    </button>
                };
                let [given, correct] =
                    [given, entry.fate].map(|it| report::fate(it, self.language));
                mistakes.push(mistake(question, given, correct));
            }
        }
        mistakes
    }
}
