//! Turns files into the text that members wrote: unpacks archives, decodes UTF-16, and converts exports of log databases.
mod archive;
mod export;

use archive::Tar;
use flate2::write::MultiGzDecoder;
use std::io::{Cursor, Read, Write};
use std::num::NonZeroUsize;
use xz4rust::{XzDecoder, XzReader};

/// Archives in archives are unpacked up to this depth.
const MAX_DEPTH: u8 = 4;

/// Later bytes do not tell more about the format.
const MAX_START: usize = 4096;

/// The largest dictionary of an `.xz` file, in bytes: `xz -9` uses half of it.
const MAX_DICTIONARY: usize = 1 << 27;

/// The reason why a file could not be read, or could be read only in part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Unreadable {
    /// The file is compressed with bzip2.
    Bzip2,
    /// The file is compressed with zstd.
    Zstd,
    /// The file is a 7z archive.
    SevenZip,
    /// The file is a rar archive.
    Rar,
    /// The file is a binary systemd journal.
    SystemdJournal,
    /// The file is a PDF document.
    Pdf,
    /// The file is a PNG or JPEG image.
    Image,
    /// The file interleaves the lines of several members without naming their authors.
    MixedMembers,
    /// The file is an encrypted archive.
    Encrypted,
    /// The file is corrupt or truncated.
    Damaged,
}

/// Recognizes an unsupported file format by its first bytes.
fn unsupported_format(start: &[u8]) -> Option<Unreadable> {
    Some(match start {
        [b'B', b'Z', b'h', ..] => Unreadable::Bzip2,
        [0x28, 0xb5, 0x2f, 0xfd, ..] => Unreadable::Zstd,
        [b'7', b'z', 0xbc, 0xaf, ..] => Unreadable::SevenZip,
        [b'R', b'a', b'r', b'!', ..] => Unreadable::Rar,
        _ if start.starts_with(b"LPKSHHRH") => Unreadable::SystemdJournal,
        [b'%', b'P', b'D', b'F', ..] => Unreadable::Pdf,
        [0x89, b'P', b'N', b'G', ..] | [0xff, 0xd8, 0xff, ..] => Unreadable::Image,
        _ => return None,
    })
}

/// What a file turns out to hold.
pub(crate) enum Part<'a> {
    /// A file within an archive begins.
    File(&'a str),
    Text(&'a [u8]),
    Unreadable(Unreadable),
}

type Out<'o> = &'o mut dyn FnMut(Part);

/// Reads one file in chunks.
#[derive(Default)]
pub(crate) struct Unpacker {
    depth: u8,
    /// What was read before the format was known.
    start: Vec<u8>,
    format: Option<Format>,
}

enum Format {
    Plain,
    Gzip(Box<(MultiGzDecoder<Vec<u8>>, Unpacker)>),
    /// Whether the first byte is the lower one, and the half of a letter that is not complete yet.
    Utf16(bool, Vec<u8>),
    Tar(Tar, Box<Unpacker>),
    /// Has to be read as a whole.
    Whole(Whole, Vec<u8>),
    Skipped,
}

#[derive(Clone, Copy)]
enum Whole {
    Zip,
    Xz,
    Json,
    Csv,
}

impl Unpacker {
    fn nested(&self) -> Self {
        Self {
            depth: self.depth + 1,
            ..Self::default()
        }
    }

    pub fn is_plain(&self) -> bool {
        matches!(self.format, None | Some(Format::Plain))
    }

    pub fn push(&mut self, bytes: &[u8], out: Out) {
        if self.format.is_some() {
            return self.read(bytes, out);
        }
        self.start.extend_from_slice(bytes);
        self.format = self.detect(false, out);
        if self.format.is_some() {
            let start = std::mem::take(&mut self.start);
            self.read(&start, out);
        }
    }

    pub fn close(&mut self, out: Out) {
        if self.format.is_none() {
            self.format = self.detect(true, out);
            let start = std::mem::take(&mut self.start);
            self.read(&start, out);
        }
        let mut nested = self.nested();
        match self.format.take() {
            Some(Format::Gzip(mut gzip)) => gzip.1.close(out),
            Some(Format::Tar(_, mut inner)) => inner.close(out),
            Some(Format::Whole(Whole::Zip, bytes)) => archive::unzip(&bytes, &mut |name, bytes| {
                out(Part::File(name));
                let mut nested = self.nested();
                nested.push(bytes, out);
                nested.close(out);
            })
            .unwrap_or_else(|problem| out(Part::Unreadable(problem))),
            Some(Format::Whole(Whole::Xz, bytes)) => {
                let decoder = XzDecoder::in_heap_with_alloc_dict_size(1 << 16, MAX_DICTIONARY);
                let buffer = NonZeroUsize::new(1 << 13).expect("it is not zero");
                let mut xz =
                    XzReader::new_with_buffer_size_and_decoder(Cursor::new(bytes), buffer, decoder);
                let mut buffer = vec![0; 1 << 16];
                loop {
                    match xz.read(&mut buffer) {
                        Ok(0) => break,
                        Ok(length) => nested.push(&buffer[..length], out),
                        Err(_) => {
                            out(Part::Unreadable(Unreadable::Damaged));
                            break;
                        }
                    }
                }
                nested.close(out);
            }
            Some(Format::Whole(Whole::Json, bytes)) => out(Part::Text(&export::json(&bytes))),
            Some(Format::Whole(Whole::Csv, bytes)) => out(Part::Text(&export::csv(&bytes))),
            _ => {}
        }
        *self = Self::default();
    }

    /// Recognizes a format; `None` if more bytes are needed.
    fn detect(&self, is_all: bool, out: Out) -> Option<Format> {
        let start = &self.start[..];
        let whole = |whole| Some(Format::Whole(whole, Vec::new()));
        let is_all = is_all || start.len() >= MAX_START;
        if self.depth > MAX_DEPTH {
            return Some(Format::Skipped);
        }
        if let Some(problem) = unsupported_format(start) {
            out(Part::Unreadable(problem));
            return Some(Format::Skipped);
        }
        match start {
            _ if start.len() < 8 && !is_all => None,
            [] => Some(Format::Plain),
            [0x1f, 0x8b, ..] => Some(Format::Gzip(Box::new((
                MultiGzDecoder::new(Vec::new()),
                self.nested(),
            )))),
            [b'P', b'K', 3, 4, ..] => whole(Whole::Zip),
            [0xfd, b'7', b'z', b'X', b'Z', ..] => whole(Whole::Xz),
            [0xff, 0xfe, ..] | [1..=255, 0, 1..=255, 0, ..] => {
                Some(Format::Utf16(true, Vec::new()))
            }
            [0xfe, 0xff, ..] | [0, 1..=255, 0, 1..=255, ..] => {
                Some(Format::Utf16(false, Vec::new()))
            }
            _ => match export::is_json(start) {
                Some(true) => whole(Whole::Json),
                None if !is_all => None,
                _ if start[0].is_ascii_digit() || start[0] == b'{' => Some(Format::Plain),
                _ if start.get(257..262) == Some(b"ustar") => {
                    Some(Format::Tar(Tar::default(), Box::new(self.nested())))
                }
                _ if !start.contains(&b'\n') && !is_all => None,
                _ if export::is_csv(start) => whole(Whole::Csv),
                _ => Some(Format::Plain),
            },
        }
    }

    fn read(&mut self, bytes: &[u8], out: Out) {
        match &mut self.format {
            Some(Format::Plain) => out(Part::Text(bytes)),
            Some(Format::Gzip(gzip)) => {
                let (decoder, inner) = &mut **gzip;
                // In small pieces, which bounds the size of the decompressed ones.
                for piece in bytes.chunks(1 << 14) {
                    let result = decoder.write_all(piece).and_then(|()| decoder.flush());
                    inner.push(&std::mem::take(decoder.get_mut()), out);
                    if result.is_err() {
                        out(Part::Unreadable(Unreadable::Damaged));
                        inner.close(out);
                        self.format = Some(Format::Skipped);
                        return;
                    }
                }
            }
            Some(Format::Utf16(is_little, rest)) => {
                rest.extend_from_slice(bytes);
                let pairs = rest.chunks_exact(2).map(|pair| match is_little {
                    true => u16::from_le_bytes([pair[0], pair[1]]),
                    false => u16::from_be_bytes([pair[0], pair[1]]),
                });
                let letters = char::decode_utf16(pairs).map(|letter| letter.unwrap_or('\u{fffd}'));
                let text: String = letters.filter(|letter| *letter != '\u{feff}').collect();
                rest.drain(..rest.len() / 2 * 2);
                out(Part::Text(text.as_bytes()));
            }
            Some(Format::Tar(tar, inner)) => tar.read(bytes, &mut |name, bytes| match name {
                Some(name) => {
                    inner.close(out);
                    inner.depth = self.depth + 1;
                    out(Part::File(name));
                }
                None => inner.push(bytes, out),
            }),
            Some(Format::Whole(_, whole)) => whole.extend_from_slice(bytes),
            Some(Format::Skipped) | None => {}
        }
    }
}

/// The whole text of a file, with all files of an archive one after the other: the places of lines refer to it.
pub fn unpack(bytes: &[u8]) -> Vec<u8> {
    let mut text: Vec<u8> = Vec::new();
    let mut unpacker = Unpacker::default();
    let mut add = |part: Part| match part {
        Part::Text(more) => text.extend_from_slice(more),
        Part::File(_) if text.last().is_some_and(|last| *last != b'\n') => text.push(b'\n'),
        _ => {}
    };
    unpacker.push(bytes, &mut add);
    unpacker.close(&mut add);
    text
}
