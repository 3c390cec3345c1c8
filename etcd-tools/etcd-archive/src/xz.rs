//! Decompresses xz files, which may consist of several concatenated streams.
use crate::sink::{Error, Output};
use crate::stream::{BUFFER_SIZE, Contents, Decoder};
use std::panic::UnwindSafe;

pub(crate) const MAGIC: &[u8] = b"\xfd7zXZ";

const INITIAL_DICTIONARY_SIZE: usize = 1 << 16;

/// The largest dictionary that is allocated, in bytes. `xz -9` uses half of this.
const MAX_DICTIONARY_SIZE: usize = 1 << 27;

pub(crate) struct XzDecoder {
    decoder: Box<xz4rust::XzDecoder<'static>>,
    buffer: Vec<u8>,
    position: Position,
}

// `xz4rust::XzDecoder` can borrow its dictionary, but ours is allocated, so nothing is borrowed.
impl UnwindSafe for XzDecoder {}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Position {
    InStream,
    /// After a stream, where zero padding or another stream may follow.
    BetweenStreams,
    /// In trailing data that is not xz, which is ignored.
    AfterLastStream,
}

impl Default for XzDecoder {
    fn default() -> Self {
        Self {
            decoder: xz4rust::XzDecoder::in_heap_with_alloc_dict_size(
                INITIAL_DICTIONARY_SIZE,
                MAX_DICTIONARY_SIZE,
            ),
            buffer: vec![0; BUFFER_SIZE],
            position: Position::InStream,
        }
    }
}

impl Decoder for XzDecoder {
    fn push(&mut self, mut bytes: &[u8], to: &mut Contents, out: &mut Output) -> Result<(), Error> {
        while !bytes.is_empty() && to.wants_data() {
            match self.position {
                Position::InStream => {
                    let step = self.decoder.decode(bytes, &mut self.buffer);
                    let step = step.map_err(|_| Error::Corrupt)?;
                    to.push(&self.buffer[..step.output_produced()], out);
                    bytes = &bytes[step.input_consumed()..];
                    if step.is_end_of_stream() {
                        self.position = Position::BetweenStreams;
                    }
                }
                Position::BetweenStreams if bytes[0] == 0 => bytes = &bytes[1..],
                Position::BetweenStreams if bytes[0] == MAGIC[0] => {
                    self.decoder.reset();
                    self.position = Position::InStream;
                }
                Position::BetweenStreams => self.position = Position::AfterLastStream,
                Position::AfterLastStream => break,
            }
        }
        Ok(())
    }

    fn finish(&mut self, _: &mut Contents, _: &mut Output) -> Result<(), Error> {
        match self.position {
            Position::InStream => Err(Error::Truncated),
            Position::BetweenStreams | Position::AfterLastStream => Ok(()),
        }
    }
}
