//! The three answers, each with the buttons that play its proofs.

use super::{View, diagram::fate_style, paragraphs};
use crate::analysis::Analysis;
use crate::link::Proof;
use crate::page::Message;
use bilingual::{Args, Localized};
use catalogues::puzzle::page as text;
use puzzle::{EntryFate, EntryOutlook, History, Reachability, Tally, Vote, report};
use yew::{Html, html};

impl View<'_> {
    pub(super) fn answers(&self, analysis: &Analysis) -> Html {
        html! {
            <>
                { self.reachability(analysis) }
                if !analysis.solution.elections.is_empty() {
                    { self.elections(analysis) }
                }
                if let Some(entry) = self.selected_entry(analysis) {
                    { self.entry(analysis, entry) }
                }
            </>
        }
    }

    fn reachability(&self, analysis: &Analysis) -> Html {
        let (puzzle, answer) = (analysis.puzzle(), &analysis.solution.reachability);
        let (verdict, body) = match answer {
            Reachability::Reachable(history) => self.origin(analysis, history),
            Reachability::Unreachable(reason) => {
                let mut lines = vec![report::reason(puzzle, reason, self.language)];
                lines.push(self.text(text::NO_OTHER_ANSWERS).to_owned());
                // An exercise always shows the whole cluster.
                if self.state.attempt.is_none() {
                    lines.extend(report::larger_cluster(puzzle, answer, self.language));
                }
                (self.text(text::NO).to_owned(), paragraphs(&lines.join("\n")))
            }
            Reachability::Unknown => {
                (report::reachability(puzzle, answer, self.language), Html::default())
            }
        };
        let assumptions = report::assumptions(&analysis.picture, &analysis.solution, self.language);
        let body = html! { <>{ body }{ paragraphs(&assumptions.join("\n")) }</> };
        let question = report::reachability_question(self.language);
        section("reachability", question, &verdict, body)
    }

    /// Returns the verdict and the explanation for logs that Raft can produce.
    fn origin(&self, analysis: &Analysis, history: &History) -> (String, Html) {
        let yes = if analysis.picture.is_complete() { text::YES } else { text::YES_IN_PART };
        let yes = self.text(yes).to_owned();
        if history.rounds.is_empty() {
            return (yes, paragraphs(self.text(text::INITIAL)));
        }
        let later = analysis.not_before.map(|term| {
            let args = || Args::new().text("term", term).text("earlier", term - 1);
            [text::NOT_BEFORE, text::LATER_LEADER].map(|it| self.format(it, args()))
        });
        let [verdict, explanation] = later.unwrap_or([yes, String::new()]);
        let round = |round| {
            html! { <li>{ report::round(analysis.puzzle(), round, self.language) }</li> }
        };
        let body = html! {
            <>
                { paragraphs(&explanation) }
                <div class="puzzle-origin">
                    { self.play("play-origin", text::PLAY_HOW, Proof::Origin) }
                    <details data-name="history">
                        <summary>{ self.text(text::HISTORY) }</summary>
                        <ol>{ for history.rounds.iter().map(round) }</ol>
                    </details>
                </div>
            </>
        };
        (verdict, body)
    }

    fn elections(&self, analysis: &Analysis) -> Html {
        let elections = &analysis.solution.elections;
        // A proof starts from the logs of the example.
        let in_example = puzzle::votes(&analysis.solution.example);
        let row = |it: &Tally| self.election(it, in_example[it.candidate].wins);
        let equals = |group: Vec<usize>| {
            Vec::from_iter(group.into_iter().map(|node| self.label(node))).join(" = ")
        };
        let order = Vec::from_iter(analysis.ranking().into_iter().map(equals)).join(" < ");
        let voter = |it: &Tally| html! { <th scope="col">{ self.label(it.candidate) }</th> };
        let body = html! {
            <>
                <div class="puzzle-votes" tabindex="0" role="group"
                    aria-label={self.text(text::VOTES)}>
                    <table>
                        <tr>
                            <th scope="col">{ self.text(text::CANDIDATE_VOTER) }</th>
                            { for elections.iter().map(voter) }
                            <td />
                        </tr>
                        { for elections.iter().map(row) }
                    </table>
                </div>
                <p data-name="order">{ self.text(text::ORDER) }<b>{ order }</b></p>
            </>
        };
        let verdict = report::winners(&analysis.picture, &analysis.solution, self.language);
        section("elections", self.text(text::WHO_WINS), &verdict, body)
    }

    fn election(&self, election: &Tally, has_proof: bool) -> Html {
        let candidate = self.label(election.candidate);
        let vote = |(voter, vote): (usize, &Option<Vote>)| {
            let reason = match vote {
                Some(Vote::Own) => text::OWN_VOTE,
                Some(Vote::GrantedByTerm) => text::GRANTED_BY_TERM,
                Some(Vote::GrantedByLength) => text::GRANTED_BY_LENGTH,
                Some(Vote::DeniedByTerm) => text::DENIED_BY_TERM,
                Some(Vote::DeniedByLength) => text::DENIED_BY_LENGTH,
                None => text::UNKNOWN_VOTE,
            };
            let args = Args::new().text("candidate", candidate);
            let reason = self.format(reason, args.text("voter", self.label(voter)));
            let (class, symbol) = match vote.map(Vote::is_granted) {
                Some(true) => ("", "✓"),
                Some(false) => ("is-bad", "✗"),
                None => ("", "?"),
            };
            html! {
                <td {class} title={reason.clone()}>
                    <span role="img" aria-label={reason}>{ symbol }</span>
                </td>
            }
        };
        html! {
            <tr>
                <th scope="row">{ candidate }</th>
                { for election.votes.iter().enumerate().map(vote) }
                <td>
                    if has_proof {
                        { self.play("play-election", text::PLAY,
                            Proof::Election(election.candidate)) }
                    }
                </td>
            </tr>
        }
    }

    /// Returns the selected entry, or the last entry of its log if the empty cell is selected.
    fn selected_entry<'a>(&self, analysis: &'a Analysis) -> Option<&'a EntryOutlook> {
        let cell = self.state.selected;
        let entry = analysis.outlook(cell.node, cell.index);
        let entry = entry.or_else(|| analysis.outlook(cell.node, cell.index - 1));
        entry.or_else(|| analysis.notable_entry())
    }

    fn entry(&self, analysis: &Analysis, entry: &EntryOutlook) -> Html {
        let (index, term) = (entry.index, entry.term);
        let on_majority = analysis.holders(index, term).len() >= analysis.puzzle().majority();
        let is_partial = !analysis.picture.is_complete();
        let has_proof = entry.committed.is_some() || entry.overwritten.is_some();
        let (verdict, explanation) = match entry.fate {
            EntryFate::Safe => (text::SAFE, text::SAFE_REASON),
            EntryFate::Undecided if is_partial => (text::UNDECIDED, text::RIVAL_WINNERS),
            EntryFate::Undecided if on_majority => (text::ON_MAJORITY, text::UNDECIDED_REASON),
            EntryFate::Undecided => (text::UNDECIDED, text::UNDECIDED_REASON),
            EntryFate::Lost => (text::LOST, text::LOST_REASON),
            EntryFate::Unknown if is_partial => (text::UNKNOWN, text::OPEN_REASON),
            EntryFate::Unknown => (text::UNKNOWN, text::UNKNOWN_REASON),
        };
        let leaders = |history: &Option<History>| {
            let rounds = history.iter().flat_map(|history| &history.rounds);
            Vec::from_iter(rounds.map(|round| self.label(round.leader))).join(self.text(text::THEN))
        };
        let args = Args::new().text("keepers", leaders(&entry.committed));
        let args = args.text("rivals", leaders(&entry.overwritten));
        let legend = [EntryFate::Safe, EntryFate::Undecided, EntryFate::Lost]
            .map(|fate| format!("{} {}", fate_style(fate).1, report::fate(fate, self.language)));
        let body = html! {
            <>
                <p>{ self.format(explanation, args) }</p>
                if is_partial && has_proof {
                    <p>{ self.text(text::PLAYS_EXAMPLE) }</p>
                }
                <p class="puzzle-plays">
                    if entry.overwritten.is_some() {
                        { self.play("play-lost", text::PLAY_LOST, Proof::Overwritten(index, term)) }
                    }
                    if entry.committed.is_some() {
                        { self.play("play-committed", text::PLAY_COMMITTED,
                            Proof::Committed(index, term)) }
                    }
                </p>
                <p class="puzzle-legend">
                    { self.format(text::LEGEND, Args::new().text("fates", legend.join(" · "))) }
                </p>
            </>
        };
        section("entry", &self.entry_name(index, term), self.text(verdict), body)
    }

    pub(super) fn entry_name(&self, index: puzzle::Index, term: puzzle::Term) -> String {
        self.format(text::ENTRY, Args::new().text("index", index).text("term", term))
    }

    fn play(&self, name: &'static str, label: Localized, proof: Proof) -> Html {
        html! {
            <button type="button" class="puzzle-link" data-name={name}
                onclick={self.send(Message::Play(proof))}>{ self.text(label) }</button>
        }
    }
}

fn section(name: &'static str, question: &str, verdict: &str, body: Html) -> Html {
    html! {
        <section class="puzzle-answer" data-name={name}>
            <h2>{ question }</h2>
            <p class="puzzle-verdict" aria-live="polite">{ verdict }</p>
            { body }
        </section>
    }
}
