//! The name, texts and keyboard shortcut of each button that acts on a node.
use crate::i18n::{Key, keys};

/// The parts of a button that do not depend on the node.
pub(super) struct ButtonInfo {
    /// The `data-name` attribute.
    pub name: &'static str,
    pub label: Key,
    /// The tooltip, which is not shown if its text is empty.
    pub tooltip: Option<Key>,
    /// The keyboard shortcut, or empty.
    pub shortcut: &'static str,
}

pub(super) const RESTART: ButtonInfo =
    ButtonInfo { name: "restart", label: keys::DEED_RESTART, tooltip: None, shortcut: "R" };

pub(super) const CRASH: ButtonInfo = ButtonInfo {
    name: "crash",
    label: keys::DEED_CRASH,
    tooltip: Some(keys::DEED_TITLE_CRASH),
    shortcut: "C",
};

/// *Crash* in a cluster with the setting `torn-tail`.
pub(super) const CRASH_TORN: ButtonInfo =
    ButtonInfo { tooltip: Some(keys::DEED_TITLE_CRASH_TORN), ..CRASH };

pub(super) const RESUME: ButtonInfo =
    ButtonInfo { name: "resume", label: keys::DEED_RESUME, tooltip: None, shortcut: "" };

pub(super) const RECONNECT: ButtonInfo = ButtonInfo {
    name: "reconnect",
    label: keys::DEED_RECONNECT,
    tooltip: Some(keys::DEED_TITLE_RECONNECT),
    shortcut: "X",
};

pub(super) const ISOLATE: ButtonInfo = ButtonInfo {
    name: "isolate",
    label: keys::DEED_ISOLATE,
    tooltip: Some(keys::DEED_TITLE_ISOLATE),
    shortcut: "X",
};

pub(super) const PARTITION: ButtonInfo = ButtonInfo {
    name: "partition",
    label: keys::NETWORK_PARTITION,
    tooltip: Some(keys::PARTITION_OPEN_TITLE),
    shortcut: "",
};

pub(super) const TIME_OUT: ButtonInfo = ButtonInfo {
    name: "time-out",
    label: keys::DEED_TIME_OUT,
    tooltip: Some(keys::DEED_TITLE_TIME_OUT),
    shortcut: "T",
};

pub(super) const PROPOSE_HERE: ButtonInfo = ButtonInfo {
    name: "propose-here",
    label: keys::DEED_PROPOSE_HERE,
    tooltip: Some(keys::DEED_TITLE_PROPOSE_HERE),
    shortcut: "",
};

pub(super) const PAUSE: ButtonInfo = ButtonInfo {
    name: "pause",
    label: keys::DEED_PAUSE,
    tooltip: Some(keys::DEED_TITLE_PAUSE),
    shortcut: "",
};

pub(super) const STALL_DISK: ButtonInfo = ButtonInfo {
    name: "stall-disk",
    label: keys::DEED_STALL_DISK,
    tooltip: Some(keys::DEED_TITLE_STALL_DISK),
    shortcut: "",
};

pub(super) const RESUME_DISK: ButtonInfo =
    ButtonInfo { name: "resume-disk", label: keys::DEED_RESUME_DISK, tooltip: None, shortcut: "" };

pub(super) const TAKE_SNAPSHOT: ButtonInfo = ButtonInfo {
    name: "take-snapshot",
    label: keys::DEED_TAKE_SNAPSHOT,
    tooltip: Some(keys::DEED_TITLE_TAKE_SNAPSHOT),
    shortcut: "",
};

pub(super) const TICK: ButtonInfo = ButtonInfo {
    name: "tick",
    label: keys::DEED_TICK,
    tooltip: Some(keys::DEED_TITLE_TICK),
    shortcut: "",
};

pub(super) const FORGET_LEADER: ButtonInfo = ButtonInfo {
    name: "forget-leader",
    label: keys::DEED_FORGET_LEADER,
    tooltip: None,
    shortcut: "",
};

pub(super) const TRANSFER_HERE: ButtonInfo = ButtonInfo {
    name: "transfer-here",
    label: keys::DEED_TRANSFER_HERE,
    tooltip: Some(keys::DEED_TITLE_TRANSFER_HERE),
    shortcut: "",
};

pub(super) const LOSE_DISK: ButtonInfo = ButtonInfo {
    name: "lose-disk",
    label: keys::DEED_LOSE_DISK,
    tooltip: Some(keys::DEED_TITLE_LOSE_DISK),
    shortcut: "",
};

pub(super) const MAKE_VOTER: ButtonInfo = ButtonInfo {
    name: "make-voter",
    label: keys::DEED_MAKE_VOTER,
    tooltip: Some(keys::DEED_TITLE_MAKE_VOTER),
    shortcut: "",
};

pub(super) const MAKE_LEARNER: ButtonInfo = ButtonInfo {
    name: "make-learner",
    label: keys::DEED_MAKE_LEARNER,
    tooltip: Some(keys::DEED_TITLE_MAKE_LEARNER),
    shortcut: "",
};

pub(super) const REMOVE_MEMBER: ButtonInfo = ButtonInfo {
    name: "remove-member",
    label: keys::DEED_REMOVE_MEMBER,
    tooltip: Some(keys::DEED_TITLE_REMOVE_MEMBER),
    shortcut: "",
};

pub(super) const LEAVE_JOINT: ButtonInfo =
    ButtonInfo { name: "leave-joint", label: keys::DEED_LEAVE_JOINT, tooltip: None, shortcut: "" };

pub(super) const ADD_MACHINE: ButtonInfo = ButtonInfo {
    name: "add-machine",
    label: keys::DEED_ADD_MACHINE,
    tooltip: Some(keys::DEED_TITLE_ADD_MACHINE),
    shortcut: "",
};

pub(super) const EXPLAIN: ButtonInfo =
    ButtonInfo { name: "explain-values", label: keys::DEED_EXPLAIN, tooltip: None, shortcut: "" };
