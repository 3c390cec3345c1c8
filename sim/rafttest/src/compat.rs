//! Deprecated aliases that keep code written for earlier releases compiling.

pub(crate) mod interaction {
    use crate::interaction::{Interaction, command_names, verify};
    use datadriven::Difference;
    use raft_core::NodeId;

    impl Interaction {
        /// Returns 0, because an interaction script has no seed.
        #[deprecated(note = "use `Lab::seed`")]
        pub fn seed(&self) -> u64 {
            0
        }

        /// Returns no links, because an interaction script can only drop messages.
        #[deprecated(note = "use `Lab::cuts`")]
        pub fn cuts(&self) -> Vec<(NodeId, NodeId)> {
            Vec::new()
        }
    }

    /// The former name of [`verify`].
    #[deprecated(note = "renamed to `verify`")]
    pub fn judge(interaction: &mut Interaction) -> Result<(), Box<Difference>> {
        verify(interaction)
    }

    /// The former name of [`command_names`].
    #[deprecated(note = "renamed to `command_names`")]
    pub fn names() -> Vec<&'static str> {
        command_names()
    }
}

pub(crate) mod suites {
    use crate::suites::{Suite, verify};
    use datadriven::{Difference, Directive, ScriptError};

    /// The former name of [`verify`].
    #[deprecated(note = "renamed to `verify`")]
    pub fn judge(
        suite: Suite,
        directives: &[Directive],
    ) -> Result<Option<Box<Difference>>, ScriptError> {
        verify(suite, directives)
    }
}

#[cfg(test)]
#[allow(deprecated)]
mod tests {
    use crate::interaction::{self, Interaction, Script};
    use crate::suites::{self, Suite};

    #[test]
    fn the_old_paths_still_work() {
        assert!(interaction::judge(&mut Interaction::new(Script::default())).is_ok());
        let empty = Interaction::new(Script::default());
        assert_eq!((empty.seed(), empty.cuts()), (0, Vec::new()));
        assert_eq!(interaction::names(), interaction::command_names());
        assert!(matches!(suites::judge(Suite::Quorum, &[]), Ok(None)));
    }
}
