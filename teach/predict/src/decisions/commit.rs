//! A leader's commit index after a `MsgAppResp`.
use super::step::Step;
use crate::Misconception::{CountsOldTerms, OneAck, WaitsForAll};
use crate::explanation::fact;
use crate::{Answer, Explanation, Kind, Question};
use cluster::view::MessageView;
use raft_core::Index;

pub(super) fn question(step: &Step<'_>, response: &MessageView) -> Option<Question> {
    let leader = &step.before;
    let (before, after) = step.progress(response.from)?;
    let config = &leader.config;
    let counts = config.voters.contains(&response.from) && config.voters_outgoing.is_empty();
    if !counts || after.matched <= before.matched {
        return None;
    }
    let mut matches = vec![response.index];
    for progress in &leader.progress {
        if progress.follower != response.from && config.voters.contains(&progress.follower) {
            matches.push(progress.matched);
        }
    }
    matches.sort_unstable();
    let (on_all, on_majority) = (matches[0], matches[(matches.len() - 1) / 2]);
    let advance_to = |index: Index| Answer::at(index.max(leader.log.committed));
    let if_own_term = |index| {
        let is_own = step.term_at(leader, index) == Some(leader.term);
        advance_to(if is_own { index } else { 0 })
    };
    let answer = Answer::at(step.after.log.committed);
    let mut question = step.ask(Kind::Commit, answer, explain(step, response, on_majority));
    question.consider(CountsOldTerms, advance_to(on_majority));
    question.consider(WaitsForAll, if_own_term(on_all));
    question.consider(OneAck, if_own_term(response.index));
    Some(question)
}

fn explain(step: &Step<'_>, response: &MessageView, on_majority: Index) -> Explanation {
    let leader = &step.after;
    let (committed, term) = (step.before.log.committed, leader.term);
    // If no new entry is on a majority, the entry in the response shows what is missing.
    let index = if on_majority > committed { on_majority } else { response.index };
    if on_majority <= committed && response.index <= committed {
        let fact = fact!("already-committed", index = response.index, committed);
        return Explanation::new("never-back", [fact]).about(response.index);
    }
    let voters = &leader.config.voters;
    let rows = leader.progress.iter().filter(|it| it.matched >= index);
    let holders = Vec::from_iter(rows.map(|it| it.follower).filter(|id| voters.contains(id)));
    let (have, all) = (holders.len() as u64, voters.len() as u64);
    let explanation = match step.term_at(&step.before, index) {
        _ if on_majority < index => {
            Explanation::new("majority", [fact!("minority", index, holders, have, all)])
        }
        Some(own) if own < term => {
            let fact = fact!("old-term", index, holders, have, all, own, term);
            Explanation::new("own-term", [fact])
        }
        _ => {
            let earlier = (committed + 1 < index)
                .then(|| fact!("commits-with", entries = (committed + 1, index - 1)));
            let facts = [fact!("majority", index, holders, have, all, term)].into_iter();
            Explanation::new("majority", facts.chain(earlier))
        }
    };
    explanation.about(index)
}
