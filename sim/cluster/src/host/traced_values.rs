//! How the host's types appear in recorded calls.
use super::Host;
use crate::log_tail::LogTail;
use crate::view::HostStage;
use raft_core::NodeId;
use raft_core::calls::{OnNode, ToValue, Value};

impl OnNode for Host {
    fn node(&self) -> NodeId {
        self.id
    }
}

impl ToValue for HostStage {
    fn to_value(&self) -> Value {
        Value::Text(format!("{self:?}"))
    }
}

impl ToValue for LogTail {
    fn to_value(&self) -> Value {
        Value::Entries(self.first()..=self.last())
    }
}
