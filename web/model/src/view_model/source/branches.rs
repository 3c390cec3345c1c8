//! For each branch that did not run, a link to an example run in which it does, or the reason why
//! there is no example.

use super::LineVm;
use crate::action::{Action, Code};
use crate::i18n::{self, args, keys};
use crate::store::run::setup::Source;
use crate::view_model::Scene;
use analysis::calls::call_name;
use analysis::examples::{self, Listing, Reason};
use raft_core::calls::Call;

#[derive(Clone, Debug, PartialEq)]
pub enum BranchVm {
    Example {
        label: String,
        /// The label for screen readers, which includes the branch's line number.
        description: String,
        action: Action,
    },
    Missing(String),
}

/// For each branch that `call` did not take, adds its `BranchVm` to the branch's first line.
pub(super) fn add_offers(scene: Scene, call: &Call, lines: &mut [LineVm]) {
    let function = call_name(call);
    for (index, branch) in call.branches().enumerate().filter(|(_, branch)| !branch.ran) {
        let number = *branch.lines.start();
        let line = lines.iter_mut().find(|line| line.number == number);
        let Some((line, listing)) = line.zip(examples::listing(function, index)) else {
            continue;
        };
        line.branches.push(match listing {
            Listing::Example(_) => BranchVm::Example {
                label: scene.text(keys::SOURCE_EXAMPLE),
                description: scene.fill(keys::SOURCE_EXAMPLE_OF, args![line = number]),
                action: Code::OpenBranch { function, index }.into(),
            },
            Listing::Missing(reason) => BranchVm::Missing(scene.text(match reason {
                Reason::Misuse => keys::SOURCE_NO_EXAMPLE_MISUSE,
                Reason::Guard => keys::SOURCE_NO_EXAMPLE_GUARD,
                Reason::NotSimulated => keys::SOURCE_NO_EXAMPLE_NOT_SIMULATED,
                Reason::Unreached => keys::SOURCE_NO_EXAMPLE_UNREACHED,
            })),
        });
    }
}

/// Returns the sentence above the source if the run is an example. An example script's caption is
/// used only at the example's step and before any user input, because it may be untrue elsewhere.
pub(super) fn example_note(scene: Scene) -> Option<String> {
    let (example, setup) = (scene.run.origin.example?, &scene.run.setup);
    let is_at_step = scene.position() == example.position && !scene.run.user.has_input;
    Some(match (&setup.source, setup.notes.caption_at(0)) {
        (Source::BuiltIn(id), _) => {
            let title = i18n::scenario_title(scene.locale, id);
            let reason = if is_at_step {
                story::rich_text::plain(
                    &scene.run.explain_step(scene.depth).render_report(scene.locale),
                )
            } else {
                scene.text(keys::SOURCE_EXAMPLE_LEFT)
            };
            scene.fill(keys::SOURCE_EXAMPLE_FROM, args![title, reason])
        }
        (Source::Custom(_), Some(caption)) if is_at_step => {
            caption.text_in(scene.locale.tag()).replace('\n', " ")
        }
        (Source::Custom(_), None) if is_at_step => scene.text(keys::SOURCE_EXAMPLE_PLAIN),
        (Source::Custom(_), _) => scene.text(keys::SOURCE_EXAMPLE_LEFT),
    })
}

pub(super) fn return_label(scene: Scene) -> Option<String> {
    let (function, _) = scene.run.origin.example?.found_origin?;
    Some(scene.fill(keys::SOURCE_RETURN_TO_FOUND, args![function]))
}
