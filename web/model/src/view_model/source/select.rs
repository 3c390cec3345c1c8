//! The table of the `select` in `node.run`, which the simulator has no code for.

use crate::i18n::keys;
use crate::view_model::Scene;
use crate::view_model::calls::channels;
use analysis::calls::{Channel, StepCalls};

/// The cases of the `select`, and how the simulator differs from etcd's `Node`.
#[derive(Clone, Debug, PartialEq)]
pub struct SelectVm {
    pub cases: Vec<CaseVm>,
    pub differences: Vec<String>,
}

/// A row of the table.
#[derive(Clone, Debug, PartialEq)]
pub struct CaseVm {
    pub channel: &'static str,
    /// Whether the case ran or its channel was nil, in words. Otherwise empty.
    pub state: String,
    pub is_taken: bool,
    /// The calls that the simulator makes for this case.
    pub calls: String,
    pub nil_condition: String,
}

pub(super) fn select(scene: Scene, step: &StepCalls, outermost: usize) -> SelectVm {
    let states = channels(step, outermost);
    let case = |channel: Channel| {
        let state = states.iter().find(|it| it.channel == channel);
        let (is_taken, is_nil) = state.map_or((false, false), |it| (it.is_taken, it.is_nil));
        let calls = match channel {
            Channel::Prop => scene.text(keys::SELECT_PROPC_CALLS),
            Channel::Recv => scene.text(keys::SELECT_RECVC_CALLS),
            _ => channel.functions().join(", "),
        };
        CaseVm {
            channel: channel.name(),
            state: match (is_taken, is_nil) {
                (true, true) => scene.text(keys::SELECT_WOULD_BLOCK),
                (true, false) => scene.text(keys::SELECT_TAKEN),
                (false, true) => "nil".to_owned(),
                (false, false) => String::new(),
            },
            is_taken,
            calls,
            nil_condition: scene.text(match channel {
                Channel::Prop => keys::SELECT_PROPC_NIL,
                Channel::Ready => keys::SELECT_READYC_NIL,
                Channel::Advance => keys::SELECT_ADVANCEC_NIL,
                Channel::Recv | Channel::Conf | Channel::Tick => keys::SELECT_NEVER,
            }),
        }
    };
    let differences = [
        keys::SELECT_DIFFERS_BLOCK,
        keys::SELECT_DIFFERS_FROM,
        keys::SELECT_DIFFERS_READY,
        keys::SELECT_DIFFERS_TICKS,
        keys::SELECT_DIFFERS_ORDER,
    ];
    SelectVm {
        cases: Channel::ALL.into_iter().map(case).collect(),
        differences: differences.into_iter().map(|key| scene.text(key)).collect(),
    }
}
