//! The safety properties of the paper's Figure 3, which are checked after every input.
use crate::view_model::Scene;
use ::story::invariant_key;
use cluster::event::Violation;

/// The results of the invariant checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChecksVm {
    /// A description of each violation, with its evidence.
    pub violations: Vec<String>,
    /// The names of the checked invariants.
    pub checked: Vec<String>,
    /// Whether a script set the initial logs directly. The checks then cannot verify the history
    /// that led to those logs.
    pub has_initial_logs: bool,
}

/// Returns the translated name of an invariant, or `name` itself if there is no translation.
pub(crate) fn invariant_label(scene: Scene, name: &str) -> String {
    invariant_key(name).map_or_else(|| name.to_owned(), |key| scene.text(key))
}

/// Returns the checked invariants and their violations at the current position.
pub fn checks(scene: Scene) -> ChecksVm {
    let lab = scene.lab();
    let name = |invariant| invariant_label(scene, invariant);
    let violations = lab.violations().iter().map(|each| describe_violation(scene, each));
    ChecksVm {
        violations: violations.collect(),
        has_initial_logs: scene.run.log_check.logs != ::script::InitialLogs::Empty,
        checked: lab.checked_invariants().into_iter().map(name).collect(),
    }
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
    use cluster::invariants::TABLE;
    use trace::recording::CHECKED_INVARIANTS;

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
