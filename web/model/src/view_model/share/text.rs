//! The current state as plain text, for an email, a bug report or a note.
use super::handout::card_text;
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::screen::view::ViewState;
use crate::store::study::StudyState;
use crate::view_model::Scene;
use crate::view_model::{labels, narration};
use cluster::view::{Durability, NodeView};
use raft_core::Index;

/// Number of entries that are listed per log. Earlier entries are only counted.
const MAX_ENTRIES: Index = 24;

/// Returns the caption lines for an exported diagram: the run's name, seed and position, any
/// warnings, and the summary of the step. On a card, the seed and the position are omitted.
pub fn caption(store: &Store) -> Vec<String> {
    let (scene, study) = (store.scene(), &store.study);
    let is_card = card_text(store).is_some();
    let run = if is_card {
        crate::view_model::page::header::title(scene, study)
    } else {
        heading(scene, study)
    };
    let mut lines = vec![format!("Raftglass · {run}")];
    lines.extend(warnings(scene, study, &store.view));
    lines.extend(Some(summary(store)).filter(|it| !it.is_empty()));
    lines
}

/// Returns a summary of the current step: the card's title, or else the author's caption, or else
/// the narration's headline.
pub(super) fn summary(store: &Store) -> String {
    let of_card = card_text(store).map(|it| it.title);
    let authored = of_card.or_else(|| crate::view_model::menu::script::narrated_caption(store));
    authored.unwrap_or_else(|| narration::headline(store.scene()))
}

fn warnings(scene: Scene, study: &StudyState, view: &ViewState) -> Vec<String> {
    let impossible = crate::view_model::menu::puzzle::warning(scene, study, view);
    let impossible =
        impossible.map(|it| format!("{} {}", scene.text(keys::PUZZLE_IMPOSSIBLE), it.text));
    crate::view_model::menu::settings::disabled_rules_warning(scene)
        .into_iter()
        .chain(impossible)
        .collect()
}

/// Describes the run, its position, the last step, every log and every `Progress`.
pub fn describe_state(scene: Scene, study: &StudyState, view: &ViewState) -> String {
    let lab = scene.lab();
    let mut text = format!("Raftglass · {}\n", heading(scene, study));
    for warning in warnings(scene, study, view) {
        text.push_str(&format!("{warning}\n"));
    }
    let headline = narration::headline(scene);
    if !headline.is_empty() {
        text.push_str(&format!("{headline}\n"));
    }
    text.push('\n');
    for node in &lab.nodes() {
        text.push_str(&format!(
            "{} {} t{}  {}\n    {} {}  {} {}\n",
            labels::node(node.id),
            labels::role(scene.locale, node),
            node.term,
            format_log(scene, node),
            scene.text(keys::TEXT_COMMITTED),
            node.log.committed,
            scene.text(keys::TEXT_APPLIED),
            node.log.machine,
        ));
        for progress in crate::view_model::inspect::progress::followers(node).filter(|_| node.up) {
            text.push_str(&format!(
                "    → {} {} Match {} Next {}{}\n",
                labels::node(progress.follower),
                labels::progress_state(progress.state),
                progress.matched,
                progress.next,
                if progress.paused { " ‖" } else { "" },
            ));
        }
    }
    text
}

/// Returns the name of the run, its seed and its position.
fn heading(scene: Scene, study: &StudyState) -> String {
    let (name, seed) = (crate::view_model::page::header::title(scene, study), scene.run.setup.seed);
    let label = scene.text(keys::MENU_SEED);
    format!("{name} · {label} {seed} · {}", position_text(scene))
}

/// Returns the position, such as `step 12 of 40`, and the virtual time.
pub(crate) fn position_text(scene: Scene) -> String {
    let timeline = &scene.run.timeline;
    let (position, len) = (timeline.position(), timeline.len());
    let step = scene.fill(keys::TIME_POSITION, args![position, len]);
    format!("{step} · {}", labels::time(timeline.lab().now_ms()))
}

/// Formats a log as in `[≤3 t1] 4:t1 5:t2 6:t2~`: the snapshot, then each entry's index and term.
/// `~` means that the entry is not durable yet.
fn format_log(scene: Scene, node: &NodeView) -> String {
    let lab = scene.lab();
    let (snapshot, last) = (node.log.snapshot, node.log.last);
    let first = node.log.first.max(last.saturating_sub(MAX_ENTRIES - 1));
    let mut parts = Vec::new();
    if snapshot.0 > 0 {
        parts.push(format!("[≤{} t{}]", snapshot.0, snapshot.1));
    }
    if first > node.log.first {
        parts.push(format!("+{}", first - node.log.first));
    }
    parts.extend(lab.entries(node.id, first..=last).iter().map(|cell| {
        let suffix = match cell.durability {
            Durability::Stored => "",
            Durability::Written | Durability::Unstable => "~",
        };
        format!("{}:t{}{suffix}", cell.index, cell.term)
    }));
    if parts.is_empty() {
        return "–".to_owned();
    }
    parts.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::Client;
    use crate::store::Store;

    #[test]
    fn contains_every_log_and_every_progress() {
        let mut store = Store::fresh();
        store.reduce(Client::ProposeDraft);
        let text = describe_state(store.scene(), &store.study, &store.view);
        for node in ["n1 ", "n2 ", "n3 "] {
            assert!(text.lines().any(|line| line.starts_with(node)), "{text}");
        }
        assert!(text.contains("2:t1~"), "the new entry is unstable: {text}");
        assert_eq!(text.matches("→ n").count(), 2, "{text}");
    }

    #[test]
    fn mentions_a_modified_raft() {
        use cluster::input::{Input, Setting};
        let mut store = Store::fresh();
        let rule = cluster::rule::Rule::PersistVote;
        let setting = Setting::Rule { rule, on: false };
        store.reduce(Input::Set(setting));
        assert!(describe_state(store.scene(), &store.study, &store.view).contains("persist-vote"));
    }
}
