//! etcd's protobuf encoding, as used in its WAL, its snapshot files and its messages.
//!
//! The output matches etcd 3.4 and 3.5, which encode every numeric field even when it is 0. Later
//! versions omit some of these fields, but all versions can read each other's output.

use super::wire::{DecodeError, Field, Reader, Writer};
use super::{
    ConfState, Entry, EntryType, HardState, Message, MessageType, Snapshot, SnapshotMetadata,
};
use crate::types::NodeId;

/// A record that is encoded as one protobuf message.
trait ProtoMessage: Default {
    /// Writes all fields.
    fn write(&self, writer: &mut Writer);

    /// Merges one field into `self`. Unknown fields are skipped.
    fn read(&mut self, number: u64, field: Field<'_>) -> Result<(), DecodeError>;
}

fn encode(value: &impl ProtoMessage) -> Vec<u8> {
    let mut writer = Writer::default();
    value.write(&mut writer);
    writer.finish()
}

fn decode<T: ProtoMessage>(data: &[u8]) -> Result<T, DecodeError> {
    let mut value = T::default();
    merge(&mut value, data)?;
    Ok(value)
}

/// Decodes `data` into an existing value. Protobuf allows an embedded message to occur several
/// times, and the occurrences are merged.
fn merge(value: &mut impl ProtoMessage, data: &[u8]) -> Result<(), DecodeError> {
    let mut reader = Reader::new(data);
    while let Some((number, field)) = reader.next_field()? {
        value.read(number, field)?;
    }
    Ok(())
}

impl Entry {
    /// Encodes the entry as protobuf, as in etcd's WAL records.
    pub fn encode(&self) -> Vec<u8> {
        encode(self)
    }

    /// Decodes the output of [`encode`](Self::encode) or of etcd. [`type_set`](Self::type_set) is
    /// not encoded; it is set to true for membership changes.
    pub fn decode(data: &[u8]) -> Result<Self, DecodeError> {
        decode(data)
    }
}

impl HardState {
    /// Encodes the hard state as protobuf, as in etcd's WAL records.
    pub fn encode(&self) -> Vec<u8> {
        encode(self)
    }

    /// Decodes the output of [`encode`](Self::encode) or of etcd.
    pub fn decode(data: &[u8]) -> Result<Self, DecodeError> {
        decode(data)
    }
}

impl Snapshot {
    /// Encodes the snapshot as protobuf. etcd's snapshot files hold these bytes after a checksum.
    pub fn encode(&self) -> Vec<u8> {
        encode(self)
    }

    /// Decodes the output of [`encode`](Self::encode) or of etcd.
    pub fn decode(data: &[u8]) -> Result<Self, DecodeError> {
        decode(data)
    }
}

impl Message {
    /// Encodes the message as protobuf, as etcd members send it.
    pub fn encode(&self) -> Vec<u8> {
        encode(self)
    }

    /// Decodes the output of [`encode`](Self::encode) or of etcd. The empty snapshot that older
    /// etcd versions put in every message becomes `None`. The content is validated later, by
    /// [`step`](crate::RawNode::step).
    pub fn decode(data: &[u8]) -> Result<Self, DecodeError> {
        decode_message(data, Nesting::TopLevel)
    }
}

/// Where a message occurs in the encoded data.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Nesting {
    TopLevel,
    /// In the `responses` of another message.
    Response,
}

/// Decodes a message. Only messages to a storage thread have responses, and those responses have
/// none of their own. Deeper nesting is rejected so that input cannot overflow the stack.
fn decode_message(data: &[u8], nesting: Nesting) -> Result<Message, DecodeError> {
    let (mut message, mut reader) = (Message::default(), Reader::new(data));
    let (mut entries, mut responses) = (Vec::new(), Vec::new());
    while let Some((number, field)) = reader.next_field()? {
        match number {
            7 => entries.push(decode(field.bytes(number)?)?),
            14 if nesting == Nesting::TopLevel => {
                responses.push(decode_message(field.bytes(number)?, Nesting::Response)?)
            }
            14 => return Err(DecodeError::NestedTooDeep),
            _ => message.read(number, field)?,
        }
    }
    message.entries = entries.into();
    message.responses = responses.into();
    Ok(message)
}

impl ProtoMessage for Entry {
    fn write(&self, writer: &mut Writer) {
        writer.varint_field(1, self.entry_type as u64);
        writer.varint_field(2, self.term);
        writer.varint_field(3, self.index);
        if !self.data.is_nil() {
            writer.bytes_field(4, self.data.as_slice());
        }
    }

    fn read(&mut self, number: u64, field: Field<'_>) -> Result<(), DecodeError> {
        match number {
            1 => {
                let all = [
                    EntryType::EntryNormal,
                    EntryType::EntryConfChange,
                    EntryType::EntryConfChangeV2,
                ];
                self.entry_type = field.variant(number, "EntryType", &all)?;
                self.type_set = self.entry_type != EntryType::EntryNormal;
            }
            2 => self.term = field.varint(number)?,
            3 => self.index = field.varint(number)?,
            4 => self.data = field.bytes(number)?.into(),
            _ => {}
        }
        Ok(())
    }
}

impl ProtoMessage for HardState {
    fn write(&self, writer: &mut Writer) {
        writer.varint_field(1, self.term);
        writer.varint_field(2, self.vote);
        writer.varint_field(3, self.commit);
    }

    fn read(&mut self, number: u64, field: Field<'_>) -> Result<(), DecodeError> {
        match number {
            1 => self.term = field.varint(number)?,
            2 => self.vote = field.varint(number)?,
            3 => self.commit = field.varint(number)?,
            _ => {}
        }
        Ok(())
    }
}

impl ProtoMessage for ConfState {
    fn write(&self, writer: &mut Writer) {
        let lists = [
            &self.voters,
            &self.learners,
            &self.voters_outgoing,
            &self.learners_next,
        ];
        for (number, ids) in (1..).zip(lists) {
            ids.iter().for_each(|&id| writer.varint_field(number, id));
        }
        writer.varint_field(5, self.auto_leave.into());
    }

    fn read(&mut self, number: u64, field: Field<'_>) -> Result<(), DecodeError> {
        match number {
            1 => read_ids(&mut self.voters, field),
            2 => read_ids(&mut self.learners, field),
            3 => read_ids(&mut self.voters_outgoing, field),
            4 => read_ids(&mut self.learners_next, field),
            5 => {
                self.auto_leave = field.varint(number)? != 0;
                Ok(())
            }
            _ => Ok(()),
        }
    }
}

/// Appends the ids in a repeated field: a single id, or a packed list as other encoders write it.
fn read_ids(ids: &mut Vec<NodeId>, field: Field<'_>) -> Result<(), DecodeError> {
    match field {
        Field::Varint(id) => ids.push(id),
        Field::Bytes(packed) => {
            let mut reader = Reader::new(packed);
            while !reader.is_at_end() {
                ids.push(reader.varint()?);
            }
        }
    }
    Ok(())
}

impl ProtoMessage for SnapshotMetadata {
    fn write(&self, writer: &mut Writer) {
        writer.message_field(1, |writer| self.conf_state.write(writer));
        writer.varint_field(2, self.index);
        writer.varint_field(3, self.term);
    }

    fn read(&mut self, number: u64, field: Field<'_>) -> Result<(), DecodeError> {
        match number {
            1 => merge(&mut self.conf_state, field.bytes(number)?)?,
            2 => self.index = field.varint(number)?,
            3 => self.term = field.varint(number)?,
            _ => {}
        }
        Ok(())
    }
}

impl ProtoMessage for Snapshot {
    fn write(&self, writer: &mut Writer) {
        if !self.data.is_nil() {
            writer.bytes_field(1, self.data.as_slice());
        }
        writer.message_field(2, |writer| self.metadata.write(writer));
    }

    fn read(&mut self, number: u64, field: Field<'_>) -> Result<(), DecodeError> {
        match number {
            1 => self.data = field.bytes(number)?.into(),
            2 => merge(&mut self.metadata, field.bytes(number)?)?,
            _ => {}
        }
        Ok(())
    }
}

impl ProtoMessage for Message {
    fn write(&self, writer: &mut Writer) {
        writer.varint_field(1, self.msg_type as u64);
        let numbers = [self.to, self.from, self.term, self.log_term, self.index];
        for (number, value) in (2..).zip(numbers) {
            writer.varint_field(number, value);
        }
        for entry in &self.entries {
            writer.message_field(7, |writer| entry.write(writer));
        }
        writer.varint_field(8, self.commit);
        writer.message_field(9, |writer| match &self.snapshot {
            Some(snapshot) => snapshot.write(writer),
            None => Snapshot::default().write(writer),
        });
        writer.varint_field(10, self.reject.into());
        writer.varint_field(11, self.reject_hint);
        if !self.context.is_nil() {
            writer.bytes_field(12, self.context.as_slice());
        }
        if self.vote.0 != 0 {
            writer.varint_field(13, self.vote.0);
        }
        for response in &self.responses {
            writer.message_field(14, |writer| response.write(writer));
        }
    }

    fn read(&mut self, number: u64, field: Field<'_>) -> Result<(), DecodeError> {
        match number {
            1 => self.msg_type = field.variant(number, "MessageType", &MessageType::ALL)?,
            2 => self.to = field.varint(number)?,
            3 => self.from = field.varint(number)?,
            4 => self.term = field.varint(number)?,
            5 => self.log_term = field.varint(number)?,
            6 => self.index = field.varint(number)?,
            8 => self.commit = field.varint(number)?,
            9 => {
                let mut snapshot = self.snapshot.take().unwrap_or_default();
                merge(&mut *snapshot, field.bytes(number)?)?;
                self.snapshot = (*snapshot != Snapshot::default()).then_some(snapshot);
            }
            10 => self.reject = field.varint(number)? != 0,
            11 => self.reject_hint = field.varint(number)?,
            12 => self.context = field.bytes(number)?.into(),
            13 => self.vote = field.varint(number)?.into(),
            _ => {}
        }
        Ok(())
    }
}
