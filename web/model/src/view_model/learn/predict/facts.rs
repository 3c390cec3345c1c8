//! The values on which a node bases its decision, other than the logs that the diagram shows.
use crate::i18n::{args, keys};
use crate::store::base::prefs::Depth;
use crate::store::study::predict::QuestionCard;
use crate::view_model::{Scene, labels};
use cluster::view::{MessageView, NodeView};
use diagram::message_fields::fields;
use predict::Kind;
use raft_core::{NodeId, ProgressState};

/// A titled group of names and values.
#[derive(Clone, Debug, PartialEq)]
pub struct FactsVm {
    pub title: String,
    pub values: Vec<(String, String)>,
}

pub(super) fn facts(scene: Scene, card: &QuestionCard) -> Vec<FactsVm> {
    let (scene, question) = (Scene { depth: card.depth, ..scene }, &card.question);
    // In a Send question the incoming message, such as a forwarded proposal, only triggers the
    // sending, so its fields are not shown.
    let message = question.message.as_ref().filter(|_| question.kind != Kind::Send);
    let own = scene.run.node(question.node).and_then(|node| match question.kind {
        Kind::Vote => Some(vote(scene, &node)),
        Kind::Next | Kind::Send => progress(scene, &node, question.peer?),
        Kind::Commit if question.is_leader => Some(matches(scene, &node)),
        Kind::Append | Kind::Hint | Kind::Commit | Kind::Crash => None,
    });
    let message = message.map(|message| message_fields(scene, message));
    // A Commit question lists the node's commit index, because a small diagram has no room for it.
    let asked = scene.run.node(question.node).filter(|_| question.kind == Kind::Commit);
    let committed = asked.map(|node| FactsVm {
        title: scene.text(keys::PREDICT_YOUR_STATE),
        values: vec![
            (in_view(scene, "Term", "currentTerm"), node.term.to_string()),
            (in_view(scene, "committed", "commitIndex"), node.log.committed.to_string()),
        ],
    });
    message.into_iter().chain(committed).chain(own).collect()
}

fn in_view(scene: Scene, etcd: &str, paper: &str) -> String {
    String::from(match scene.depth {
        Depth::Etcd => etcd,
        Depth::Paper => paper,
    })
}

fn message_fields(scene: Scene, message: &MessageView) -> FactsVm {
    // The first two fields (the type, and the sender and receiver) are replaced by the title.
    let fields = fields(scene.locale, scene.depth, message).into_iter().skip(2);
    let values = fields.map(|field| match field.name {
        "Entries" | "entries" => (field.name.to_owned(), entry_terms(scene, message)),
        // This field gets its own label, because the paper's response has no index. There, the
        // leader remembers which entries it has sent.
        "Index" if scene.depth == Depth::Paper => {
            (scene.text(keys::PREDICT_INDEX_IN_PAPER), field.value)
        }
        name => (name.to_owned(), field.value),
    });
    let (kind, peer) =
        (labels::message_name(scene.locale, scene.depth, message.kind), labels::node(message.from));
    FactsVm {
        title: scene.fill(keys::PREDICT_MESSAGE_FROM, args![message = kind, peer]),
        values: values.collect(),
    }
}

/// Lists a message's entries with their terms, which the sender's log might no longer show.
fn entry_terms(scene: Scene, message: &MessageView) -> String {
    let entries = message.text.entries();
    let runs = entries.chunk_by(|one, other| one.term == other.term).map(|run| {
        let range = labels::index_list(Some((run[0].index, run[run.len() - 1].index)));
        scene.fill(keys::PREDICT_ENTRIES_OF_TERM, args![range, term = run[0].term])
    });
    match runs.collect::<Vec<_>>() {
        runs if runs.is_empty() => scene.text(keys::PREDICT_NONE),
        runs => runs.join(", "),
    }
}

fn vote(scene: Scene, node: &NodeView) -> FactsVm {
    let vote = match node.vote {
        0 => scene.text(keys::PREDICT_NONE),
        id => labels::node(id),
    };
    FactsVm {
        title: scene.text(keys::PREDICT_YOUR_STATE),
        values: vec![
            (in_view(scene, "Term", "currentTerm"), node.term.to_string()),
            (in_view(scene, "Vote", "votedFor"), vote),
        ],
    }
}

fn progress(scene: Scene, leader: &NodeView, follower: NodeId) -> Option<FactsVm> {
    let progress = leader.progress.iter().find(|it| it.follower == follower)?;
    let mut values = vec![
        (in_view(scene, "Match", "matchIndex"), progress.matched.to_string()),
        (in_view(scene, "Next", "nextIndex"), progress.next.to_string()),
    ];
    let mut title = keys::PREDICT_YOUR_VIEW;
    if scene.depth == Depth::Etcd {
        title = keys::PREDICT_YOUR_PROGRESS;
        let mut state = labels::progress_state(progress.state).to_string();
        if progress.paused {
            state = scene.fill(keys::PREDICT_PAUSED, args![state]);
        }
        values.insert(0, ("State".to_owned(), state));
        if progress.state == ProgressState::Replicate {
            let (used, limit) = (progress.inflights.slots.len(), progress.inflights.limit);
            values.push(("Inflights".to_owned(), format!("{used}/{limit}")));
        }
    }
    let title = scene.fill(title, args![peer = labels::node(follower)]);
    Some(FactsVm { title, values })
}

fn matches(scene: Scene, leader: &NodeView) -> FactsVm {
    let voters = leader.progress.iter().filter(|it| leader.config.voters.contains(&it.follower));
    let name = in_view(scene, "Match", "matchIndex");
    FactsVm {
        title: scene.fill(keys::PREDICT_MATCHES, &[("match", name)]),
        values: Vec::from_iter(
            voters.map(|it| (labels::node(it.follower), it.matched.to_string())),
        ),
    }
}
