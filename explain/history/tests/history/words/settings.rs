//! What the rows about settings and armed crashes must say of their input.

use super::pattern::{Said, singular};
use cluster::event::{Event, LabEvent, SettingEffect};
use cluster::input::{Input, NodeInput, Setting};
use cluster::view::HostStage;
use raft_core::{NodeId, ProbeStrategy};

fn range((low, high): (u64, u64)) -> String {
    if low == high { format!("{low} ms") } else { format!("{low}–{high} ms") }
}

fn percent(per_thousand: u16) -> String {
    format!("{}%", f64::from(per_thousand) / 10.0)
}

impl Said<'_> {
    pub(super) fn sets_link(&self, ends: Option<(NodeId, NodeId)>) -> bool {
        let Input::Set(Setting::Link { link, settings }) = self.now().input else { return false };
        let order = |it| if it { "reordering allowed" } else { "in-order delivery" };
        let parts = [
            settings.delay_ms.map(|it| format!("delay {}", range(it))),
            settings.loss.map(|it| format!("loss {}", percent(it))),
            settings.duplication.map(|it| format!("duplication {}", percent(it))),
            settings.reorder.map(|it| order(it).to_owned()),
        ];
        link == ends && self.texts[0].split(", ").eq(parts.iter().flatten())
    }

    pub(super) fn changes_setting(&self) -> bool {
        let [Event::Lab(LabEvent::SettingChanged { effect, .. }), ..] = self.now().events[..]
        else {
            return false;
        };
        let when = match effect {
            SettingEffect::Now => "from now on",
            SettingEffect::NextTerm => "from each leader’s next term",
            SettingEffect::NextStart => "from each node’s next restart",
        };
        let switch = |on| if on { "on" } else { "off" };
        let of = |node: Option<NodeId>| node.map(|id| format!(" of n{id}")).unwrap_or_default();
        let Input::Set(setting) = &self.now().input else { return false };
        let what = match *setting {
            Setting::PreVote(on) => format!("PreVote: {}", switch(on)),
            Setting::CheckQuorum(on) => format!("CheckQuorum: {}", switch(on)),
            Setting::AsyncWrites(on) => format!("Async storage writes: {}", switch(on)),
            Setting::MaxInflightMsgs(count) => format!("MaxInflightMsgs: {count}"),
            Setting::MaxSizePerMsg(bytes) => format!("MaxSizePerMsg: {bytes}"),
            Setting::Snapshots { every: 0, .. } => "Snapshot interval: off".to_owned(),
            Setting::Snapshots { every, .. } => format!("Snapshot interval: {every}"),
            Setting::Fsync { node, ms } => format!("Fsync latency{}: {}", of(node), range(ms)),
            Setting::Tick { node, ms } => format!("Tick interval{}: {ms} ms", of(node)),
            _ => return false,
        };
        self.texts == [singular(when), singular(&what)]
    }

    pub(super) fn changes_probe(&self) -> bool {
        let name = match self.now().input {
            Input::Set(Setting::Probe(ProbeStrategy::Decrement)) => "Decrement",
            Input::Set(Setting::Probe(ProbeStrategy::LastIndex)) => "Last index",
            Input::Set(Setting::Probe(ProbeStrategy::TermHint)) => "Term hint",
            _ => return false,
        };
        self.texts[0].starts_with(name)
    }

    pub(super) fn arms_crash(&self, is_armed: bool) -> bool {
        let Input::Node(node, NodeInput::CrashAfter { stage }) = self.now().input else {
            return false;
        };
        let words = match stage {
            HostStage::TakeReady => "takes a Ready",
            HostStage::SnapSave => "snapshot to a file",
            HostStage::SnapMark => "received snapshot in the WAL",
            HostStage::WalSave => "write to the WAL",
            HostStage::WalSync => "fsyncs",
            HostStage::SnapInstall => "installs",
            HostStage::StorageAppend => "to its storage",
            HostStage::Send => "sends",
            HostStage::Apply => "applies",
            HostStage::SnapTake => "takes a snapshot",
            HostStage::SnapRecord => "own snapshot in the WAL",
            HostStage::Compact => "compacts",
            HostStage::Respond => "responses",
            HostStage::Advance => "Advance",
        };
        node == self.node(0)
            && self.texts[0].contains(words)
            && self.now().node(node).host.crash_after == is_armed.then_some(stage)
    }
}
