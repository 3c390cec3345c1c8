//! The safety properties of the paper's Figure 3, which are checked after every input.
use crate::store::Store;
use cluster::event::Violation;

/// The results of the invariant checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ChecksVm {
    /// A description of each violation, with its evidence.
    pub violations: Vec<String>,
    /// The names of the checked invariants.
    pub checked: Vec<String>,
}

/// Returns the locale key of an invariant's name.
fn invariant_key(name: &str) -> String {
    format!("check.{name}")
}

/// Returns the checked invariants and their violations at the current position.
pub(crate) fn checks(store: &Store) -> ChecksVm {
    let lab = store.lab();
    let name = |invariant| store.text(&invariant_key(invariant));
    let violations = lab
        .violations()
        .iter()
        .map(|each| describe_violation(store, each));
    ChecksVm {
        violations: violations.collect(),
        checked: lab.checked().into_iter().map(name).collect(),
    }
}

/// Returns the name of the violated invariant, followed by the evidence.
pub(crate) fn describe_violation(store: &Store, violation: &Violation) -> String {
    let name = store.text(&invariant_key(violation.invariant));
    format!("{name}: {}", violation.evidence)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Locale;
    use cluster::invariants::TABLE;
    use trace::recording::CHECKED;

    #[test]
    fn every_invariant_has_a_name_in_every_language() {
        for locale in Locale::all() {
            let names = TABLE.iter().map(|invariant| invariant.name);
            for name in names.chain(CHECKED) {
                let key = invariant_key(name);
                assert_ne!(locale.text(&key), key, "{} lacks {key}", locale.tag());
            }
        }
    }
}
