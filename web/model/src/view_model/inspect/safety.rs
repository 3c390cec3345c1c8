//! The safety properties of the paper's Figure 3, which are checked after every input.
use crate::view_model::Scene;
use crate::view_model::inspect::clients::unchecked_note;
use ::history::History;
use ::narration::invariant_key;
use cluster::event::Violation;
use timeline::lab::Lab;

/// The results of the invariant checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChecksVm {
    /// The name of each violated invariant, and how it was first violated.
    pub violations: Vec<(String, String)>,
    /// The names of the checked invariants.
    pub checked: Vec<String>,
    /// Whether a script set the initial logs directly. The checks then cannot verify the history
    /// that led to those logs.
    pub has_initial_logs: bool,
    /// Says how many responses were not fully checked for linearizability.
    pub unchecked_note: Option<String>,
}

/// Returns the translated name of an invariant, or `name` itself if there is no translation.
pub(crate) fn invariant_label(scene: Scene, name: &str) -> String {
    invariant_key(name).map_or_else(|| name.to_owned(), |key| scene.text(key))
}

/// Returns the checked invariants and their violations at the current position.
pub fn checks(scene: Scene) -> ChecksVm {
    let lab = scene.lab();
    let name = |invariant| invariant_label(scene, invariant);
    let row = |first: &Violation| (name(first.invariant), sentence(scene, first));
    let violations = first_violations(lab).into_iter().map(row);
    ChecksVm {
        violations: violations.collect(),
        has_initial_logs: scene.run.log_check.logs != ::script::InitialLogs::Empty,
        unchecked_note: unchecked_note(scene),
        checked: lab.checked_invariants().into_iter().map(name).collect(),
    }
}

/// Returns the first violation of each invariant. Later ones mostly follow from it.
pub(crate) fn first_violations(lab: &Lab) -> Vec<&Violation> {
    let mut first: Vec<&Violation> = Vec::new();
    for violation in lab.violations() {
        if first.iter().all(|it| it.invariant != violation.invariant) {
            first.push(violation);
        }
    }
    first
}

/// The author of a trace needs the checker's own evidence.
fn sentence(scene: Scene, first: &Violation) -> String {
    let of_history = |history: &History| {
        let view = history.view(&scene.run.timeline, scene.locale, scene.depth);
        view.first_violation(first.invariant)
    };
    let told = match scene.lab().recording() {
        Some(_) => None,
        None => scene.run.with_history(scene.depth, of_history).flatten(),
    };
    told.unwrap_or_else(|| first.evidence.clone())
}

/// Returns the name of the violated invariant, followed by the evidence.
pub(crate) fn describe_violation(scene: Scene, violation: &Violation) -> String {
    let name = invariant_label(scene, violation.invariant);
    format!("{name}: {}", violation.evidence)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Locale;
    use crate::store::Store;
    use cluster::invariants::TABLE;
    use trace::recording::CHECKED_INVARIANTS;

    #[test]
    fn each_violated_invariant_has_one_sentence_in_every_language() {
        let rows = ["en", "zh"].map(|locale| {
            let options = [("scenario", "without-up-to-date-vote"), ("locale", locale)];
            let violations = checks(Store::with_options(&options).scene()).violations;
            String::from_iter(violations.iter().map(|(name, text)| format!("{name}: {text}\n")))
        });
        expect_test::expect![[r#"
            Leader Completeness: n3 is the leader in term 2 but lacks x=1, which was committed.
            committed entries are durable on a quorum: x=1 counts as committed, but it is on only 1 of 3 disks.
            State Machine Safety: A client was told that x=1 succeeded, but n3 has the no-op entry of term 2 at that write’s index.
            linearizable client history: A client reads the stale value “not found”, which is not linearizable.
            领导者完整性: n3 是任期 2 的领导者，却没有已提交的 x=1。
            持久化了已提交条目的节点构成多数派: x=1 被当作已提交，但 3 块磁盘中只有 1 块存有它。
            状态机安全性: 客户端已收到 x=1 成功的响应，n3 在同一索引却是任期 2 的空条目。
            客户端历史线性一致: 客户端读到了过期的值“未找到”，不满足线性一致性。
        "#]].assert_eq(&rows.concat());
    }

    #[test]
    fn responses_that_are_not_fully_checked_are_counted() {
        let note = |writes: usize| {
            let mut store = Store::fresh();
            store.open_script_text(&format!(
                "cluster clock=off\ncampaign 1\nstabilize\nrepeat {writes} put 1 x={{n}}\nstabilize"
            ));
            store.reduce(crate::action::Time::End);
            checks(store.scene()).unchecked_note
        };
        assert_eq!(note(3), None);
        assert!(note(9).unwrap().starts_with("9 responses were"));
    }

    #[test]
    fn every_invariant_has_a_name_in_every_language() {
        for locale in Locale::all() {
            let names = TABLE.iter().map(|invariant| invariant.name);
            for name in names.chain(CHECKED_INVARIANTS) {
                let key = invariant_key(name).expect("every invariant has a key");
                // A language that lacks a text shows its key instead.
                assert_ne!(locale.get(key), key.as_str(), "{}", locale.tag());
            }
        }
    }
}
