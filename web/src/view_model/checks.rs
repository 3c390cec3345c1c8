//! The invariants of the paper's Figure 3, checked after every input.
use crate::store::Store;
use cluster::event::Violation;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChecksVm {
    /// The violations, with their evidence.
    pub broken: Vec<String>,
    /// The names of the checked invariants.
    pub checked: Vec<String>,
}

/// The key of an invariant's name.
fn key(name: &str) -> String {
    format!("check.{name}")
}

pub fn checks(store: &Store) -> ChecksVm {
    let lab = store.lab();
    let name = |invariant| store.text(&key(invariant));
    let broken = lab.violations().iter().map(|each| sentence(store, each));
    ChecksVm {
        broken: broken.collect(),
        checked: lab.checked().into_iter().map(name).collect(),
    }
}

/// The name of the invariant, and the evidence.
pub fn sentence(store: &Store, violation: &Violation) -> String {
    let name = store.text(&key(violation.invariant));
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
                let key = key(name);
                assert_ne!(locale.text(&key), key, "{} lacks {key}", locale.tag());
            }
        }
    }
}
