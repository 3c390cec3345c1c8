//! Membership change records: V1 changes one node, and V2 can change several through a joint
//! configuration.

use super::wire::{DecodeError, Reader, Writer};
use super::{Entry, EntryType, Payload};
use crate::errors::ParseConfChangeError;
use crate::types::NodeId;
use std::fmt;

/// The operation that a membership change performs on one node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ConfChangeType {
    /// The node becomes a voter.
    #[default]
    ConfChangeAddNode,
    /// The node is removed from the configuration.
    ConfChangeRemoveNode,
    /// No effect on the configuration. The application uses it to update its own data about the
    /// node.
    ConfChangeUpdateNode,
    /// The node becomes a learner.
    ConfChangeAddLearnerNode,
}

impl ConfChangeType {
    const ALL: [Self; 4] = [
        Self::ConfChangeAddNode,
        Self::ConfChangeRemoveNode,
        Self::ConfChangeUpdateNode,
        Self::ConfChangeAddLearnerNode,
    ];
}

impl fmt::Display for ConfChangeType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

/// Whether and how a change uses a joint configuration (thesis, section 4.3).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ConfChangeTransition {
    /// Applies a single operation directly, and otherwise uses the implicit joint transition.
    #[default]
    ConfChangeTransitionAuto,
    /// Enters a joint configuration that the leader leaves automatically.
    ConfChangeTransitionJointImplicit,
    /// Enters a joint configuration that lasts until the application proposes an empty change.
    ConfChangeTransitionJointExplicit,
}

impl ConfChangeTransition {
    const ALL: [Self; 3] = [
        Self::ConfChangeTransitionAuto,
        Self::ConfChangeTransitionJointImplicit,
        Self::ConfChangeTransitionJointExplicit,
    ];

    /// Returns the keyword that etcd's test scripts use: `auto`, `implicit` or `explicit`.
    pub fn name(self) -> &'static str {
        match self {
            Self::ConfChangeTransitionAuto => "auto",
            Self::ConfChangeTransitionJointImplicit => "implicit",
            Self::ConfChangeTransitionJointExplicit => "explicit",
        }
    }
}

impl fmt::Display for ConfChangeTransition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

/// One operation of a membership change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ConfChangeSingle {
    /// The operation to perform.
    pub change_type: ConfChangeType,
    /// The affected node. An operation on node 0 is skipped.
    pub node_id: NodeId,
}

/// A membership change of one node (etcd's V1 format).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ConfChange {
    /// The operation to perform.
    pub change_type: ConfChangeType,
    /// The affected node.
    pub node_id: NodeId,
    /// Opaque bytes for the application.
    pub context: Payload,
    /// An identifier for the application's use. Some etcd versions encode it even when it is 0.
    pub id: Option<u64>,
}

impl ConfChange {
    /// Encodes the change as protobuf, the form in which an entry stores it.
    pub fn encode(&self) -> Vec<u8> {
        let mut writer = Writer::default();
        if let Some(id) = self.id {
            writer.varint_field(1, id);
        }
        writer.varint_field(2, self.change_type as u64);
        writer.varint_field(3, self.node_id);
        if !self.context.is_nil() {
            writer.bytes_field(4, self.context.as_slice());
        }
        writer.finish()
    }

    /// Decodes the output of [`encode`](Self::encode), skipping unknown fields.
    pub fn decode(data: &[u8]) -> Result<Self, DecodeError> {
        let mut change = Self::default();
        let mut reader = Reader::new(data);
        while let Some((number, field)) = reader.next_field()? {
            match number {
                1 => change.id = Some(field.varint(number)?),
                2 => {
                    change.change_type =
                        field.variant(number, "ConfChangeType", &ConfChangeType::ALL)?
                }
                3 => change.node_id = field.varint(number)?,
                4 => change.context = field.bytes(number)?.into(),
                _ => {}
            }
        }
        Ok(change)
    }

    /// Converts the change to an equivalent [`ConfChangeV2`] (etcd `AsV2`).
    pub fn to_v2(&self) -> ConfChangeV2 {
        ConfChangeV2 {
            transition: ConfChangeTransition::default(),
            changes: vec![ConfChangeSingle {
                change_type: self.change_type,
                node_id: self.node_id,
            }],
            context: self.context.clone(),
        }
    }
}

/// A membership change of any number of nodes. An empty change leaves a joint configuration.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ConfChangeV2 {
    /// How the change takes effect.
    pub transition: ConfChangeTransition,
    /// The operations, applied in order.
    pub changes: Vec<ConfChangeSingle>,
    /// Opaque bytes for the application.
    pub context: Payload,
}

impl ConfChangeV2 {
    /// Encodes the change as protobuf, the form in which an entry stores it.
    pub fn encode(&self) -> Vec<u8> {
        let mut writer = Writer::default();
        writer.varint_field(1, self.transition as u64);
        for change in &self.changes {
            let mut single = Writer::default();
            single.varint_field(1, change.change_type as u64);
            single.varint_field(2, change.node_id);
            writer.bytes_field(2, &single.finish());
        }
        if !self.context.is_nil() {
            writer.bytes_field(3, self.context.as_slice());
        }
        writer.finish()
    }

    /// Decodes the output of [`encode`](Self::encode). Empty input gives the empty change.
    pub fn decode(data: &[u8]) -> Result<Self, DecodeError> {
        let mut change = Self::default();
        let mut reader = Reader::new(data);
        while let Some((number, field)) = reader.next_field()? {
            match number {
                1 => {
                    change.transition =
                        field.variant(number, "ConfChangeTransition", &ConfChangeTransition::ALL)?
                }
                2 => change.changes.push(decode_single(field.bytes(number)?)?),
                3 => change.context = field.bytes(number)?.into(),
                _ => {}
            }
        }
        Ok(change)
    }

    /// Returns `Some(auto_leave)` if the change enters a joint configuration, and otherwise `None`
    /// (etcd `EnterJoint`).
    pub fn enter_joint(&self) -> Option<bool> {
        use ConfChangeTransition::{ConfChangeTransitionAuto, ConfChangeTransitionJointExplicit};
        let joint = self.transition != ConfChangeTransitionAuto || self.changes.len() > 1;
        joint.then_some(self.transition != ConfChangeTransitionJointExplicit)
    }

    /// Returns whether the change leaves a joint configuration (etcd `LeaveJoint`).
    pub fn leave_joint(&self) -> bool {
        self.transition == ConfChangeTransition::ConfChangeTransitionAuto && self.changes.is_empty()
    }
}

impl Entry {
    /// Decodes the entry's membership change in V2 form, or returns `None` for application data.
    /// Fails if the data is not a valid change; a leader does not append such an entry.
    pub fn conf_change(&self) -> Result<Option<ConfChangeV2>, DecodeError> {
        let data = self.data.as_slice();
        match self.entry_type {
            EntryType::EntryNormal => Ok(None),
            EntryType::EntryConfChange => {
                ConfChange::decode(data).map(|change| Some(change.to_v2()))
            }
            EntryType::EntryConfChangeV2 => ConfChangeV2::decode(data).map(Some),
        }
    }
}

impl From<ConfChange> for ConfChangeV2 {
    fn from(change: ConfChange) -> Self {
        change.to_v2()
    }
}

/// A membership change that can be proposed as an entry (etcd `ConfChangeI`).
pub trait IntoConfChangeEntry {
    /// Returns the entry's type and encoded data.
    fn into_entry(self) -> (EntryType, Payload);
}

impl IntoConfChangeEntry for ConfChange {
    fn into_entry(self) -> (EntryType, Payload) {
        (EntryType::EntryConfChange, self.encode().into())
    }
}

impl IntoConfChangeEntry for ConfChangeV2 {
    fn into_entry(self) -> (EntryType, Payload) {
        (EntryType::EntryConfChangeV2, self.encode().into())
    }
}

/// Decodes one operation of a [`ConfChangeV2`].
fn decode_single(data: &[u8]) -> Result<ConfChangeSingle, DecodeError> {
    let mut single = ConfChangeSingle::default();
    let mut reader = Reader::new(data);
    while let Some((number, field)) = reader.next_field()? {
        match number {
            1 => {
                single.change_type =
                    field.variant(number, "ConfChangeType", &ConfChangeType::ALL)?
            }
            2 => single.node_id = field.varint(number)?,
            _ => {}
        }
    }
    Ok(single)
}

/// Parses operations such as `v1 l2 r3 u4`, where the letters mean voter, learner, remove and
/// update (etcd `ConfChangesFromString`).
pub fn conf_changes_from_str(text: &str) -> Result<Vec<ConfChangeSingle>, ParseConfChangeError> {
    let text = text.trim();
    if text.is_empty() {
        return Ok(Vec::new());
    }
    text.split(' ').map(parse_single).collect()
}

/// Parses one operation, such as `v1`.
fn parse_single(token: &str) -> Result<ConfChangeSingle, ParseConfChangeError> {
    if token.len() < 2 {
        return Err(ParseConfChangeError::UnknownToken(token.into()));
    }
    let change_type = match token.as_bytes()[0] {
        b'v' => ConfChangeType::ConfChangeAddNode,
        b'l' => ConfChangeType::ConfChangeAddLearnerNode,
        b'r' => ConfChangeType::ConfChangeRemoveNode,
        b'u' => ConfChangeType::ConfChangeUpdateNode,
        _ => return Err(ParseConfChangeError::UnknownInput(token.into())),
    };
    Ok(ConfChangeSingle {
        change_type,
        node_id: parse_id(&token[1..])?,
    })
}

/// Parses a node id digit by digit, so that a string that both overflows and contains a non-digit
/// gives the same error as in Go.
fn parse_id(digits: &str) -> Result<NodeId, ParseConfChangeError> {
    let mut id: NodeId = 0;
    for byte in digits.bytes() {
        if !byte.is_ascii_digit() {
            return Err(ParseConfChangeError::InvalidSyntax(digits.into()));
        }
        let longer = id.checked_mul(10);
        let longer = longer.and_then(|id| id.checked_add(NodeId::from(byte - b'0')));
        id = longer.ok_or_else(|| ParseConfChangeError::ValueOutOfRange(digits.into()))?;
    }
    Ok(id)
}

/// Formats operations in the notation that [`conf_changes_from_str`] parses (etcd
/// `ConfChangesToString`).
pub fn conf_changes_to_string(changes: &[ConfChangeSingle]) -> String {
    let token = |change: &ConfChangeSingle| {
        let letter = match change.change_type {
            ConfChangeType::ConfChangeAddNode => 'v',
            ConfChangeType::ConfChangeAddLearnerNode => 'l',
            ConfChangeType::ConfChangeRemoveNode => 'r',
            ConfChangeType::ConfChangeUpdateNode => 'u',
        };
        format!("{letter}{}", change.node_id)
    };
    changes.iter().map(token).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn v2(transition: ConfChangeTransition, changes: &str) -> ConfChangeV2 {
        let changes = conf_changes_from_str(changes).unwrap();
        ConfChangeV2 {
            transition,
            changes,
            ..ConfChangeV2::default()
        }
    }

    #[test]
    fn encoded_sizes_match_etcd() {
        let v1 = ConfChange {
            node_id: 3,
            ..ConfChange::default()
        };
        assert_eq!(v1.encode(), [0x10, 0, 0x18, 3]);
        assert_eq!(v2(ConfChangeTransition::default(), "").encode(), [8, 0]);
        assert_eq!(
            v2(ConfChangeTransition::default(), "v1 l2").encode().len(),
            2 + 6 + 6
        );
    }

    #[test]
    fn decoding_inverts_encoding() {
        let change = ConfChangeV2 {
            context: "x".into(),
            ..v2(
                ConfChangeTransition::ConfChangeTransitionJointExplicit,
                "v1 l300 r3 u4",
            )
        };
        assert_eq!(ConfChangeV2::decode(&change.encode()), Ok(change));
        let change = ConfChange {
            id: Some(7),
            node_id: 900,
            context: "y".into(),
            ..ConfChange::default()
        };
        assert_eq!(ConfChange::decode(&change.encode()), Ok(change));
        assert_eq!(ConfChangeV2::decode(&[]), Ok(ConfChangeV2::default()));
    }

    #[test]
    fn several_changes_or_an_explicit_transition_need_a_joint_configuration() {
        use ConfChangeTransition::*;
        for (transition, changes, auto_leave) in [
            (ConfChangeTransitionAuto, "v1", None),
            (ConfChangeTransitionAuto, "v1 v2", Some(true)),
            (ConfChangeTransitionJointImplicit, "v1", Some(true)),
            (ConfChangeTransitionJointExplicit, "v1", Some(false)),
        ] {
            assert_eq!(v2(transition, changes).enter_joint(), auto_leave);
        }
        assert!(v2(ConfChangeTransitionAuto, "").leave_joint());
        assert!(!v2(ConfChangeTransitionJointExplicit, "").leave_joint());
    }

    #[test]
    fn invalid_tokens_give_the_same_errors_as_etcd() {
        let error = |text| conf_changes_from_str(text).unwrap_err().to_string();
        assert_eq!(error("v"), "unknown token v");
        assert_eq!(error("x1"), "unknown input: x1");
        assert_eq!(
            error("vx"),
            "strconv.ParseUint: parsing \"x\": invalid syntax"
        );
        assert_eq!(
            error("v18446744073709551616x"),
            "strconv.ParseUint: parsing \"18446744073709551616x\": value out of range"
        );
        assert_eq!(
            conf_changes_to_string(&conf_changes_from_str("v1 l2").unwrap()),
            "v1 l2"
        );
    }
}
