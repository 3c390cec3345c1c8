//! Files within zip and tar archives.
use super::Unreadable;
use flate2::read::DeflateDecoder;
use std::io::Read;

fn number(bytes: &[u8], at: usize, length: usize) -> Option<usize> {
    let digits = bytes.get(at..at + length)?.iter().rev();
    Some(digits.fold(0, |sum, byte| sum << 8 | usize::from(*byte)))
}

/// Whether a name is that of a file which people put into an archive, not a folder or what macOS adds.
fn is_file(name: &str) -> bool {
    let last = name.rsplit('/').next().unwrap_or_default();
    !last.is_empty() && !last.starts_with("._") && !name.starts_with("__MACOSX/")
}

/// Passes the name and the content of each file on. The list of files is at the end of the archive.
pub(super) fn unzip(bytes: &[u8], file: &mut dyn FnMut(&str, &[u8])) -> Result<(), Unreadable> {
    let end = memchr::memmem::rfind(bytes, b"PK\x05\x06").ok_or(Unreadable::Damaged)?;
    let (count, mut entry) = (
        number(bytes, end + 10, 2),
        number(bytes, end + 16, 4).ok_or(Unreadable::Damaged)?,
    );
    for _ in 0..count.unwrap_or(0) {
        let field = |at, length| number(bytes, entry + at, length).ok_or(Unreadable::Damaged);
        let (flags, method, size) = (field(8, 2)?, field(10, 2)?, field(20, 4)?);
        let (name_length, start) = (field(28, 2)?, field(42, 4)?);
        let name = bytes
            .get(entry + 46..entry + 46 + name_length)
            .ok_or(Unreadable::Damaged)?;
        let name = String::from_utf8_lossy(name);
        entry += 46 + name_length + field(30, 2)? + field(32, 2)?;
        if !is_file(&name) {
            continue;
        }
        if flags & 1 == 1 {
            return Err(Unreadable::Encrypted);
        }
        let skipped = number(bytes, start + 26, 2).zip(number(bytes, start + 28, 2));
        let from = start + 30 + skipped.map_or(0, |(name, more)| name + more);
        let packed = bytes.get(from..from + size).ok_or(Unreadable::Damaged)?;
        if method == 0 {
            file(&name, packed);
            continue;
        }
        let mut plain = Vec::new();
        let result = DeflateDecoder::new(packed)
            .take(MAX_SIZE)
            .read_to_end(&mut plain);
        file(&name, &plain);
        result.map_err(|_| Unreadable::Damaged)?;
    }
    Ok(())
}

/// More of a single file is not read: an archive may claim to hold anything.
const MAX_SIZE: u64 = 1 << 30;

/// A tar archive: blocks of 512 bytes, a header before each file.
#[derive(Default)]
pub(super) struct Tar {
    header: Vec<u8>,
    /// How much of the current file, and of the space after it, is still to come.
    left: usize,
    space: usize,
    is_skipped: bool,
}

impl Tar {
    /// Passes either the name of the next file on, or a part of its content.
    pub fn read(&mut self, mut bytes: &[u8], part: &mut dyn FnMut(Option<&str>, &[u8])) {
        while !bytes.is_empty() {
            let inside = self.left.min(bytes.len());
            if inside > 0 {
                if !self.is_skipped {
                    part(None, &bytes[..inside]);
                }
                self.left -= inside;
                bytes = &bytes[inside..];
                continue;
            }
            let space = self.space.min(bytes.len());
            self.space -= space;
            bytes = &bytes[space..];
            let missing = (512 - self.header.len()).min(bytes.len());
            self.header.extend_from_slice(&bytes[..missing]);
            bytes = &bytes[missing..];
            if self.header.len() == 512 {
                self.begin(part);
            }
        }
    }

    fn begin(&mut self, part: &mut dyn FnMut(Option<&str>, &[u8])) {
        let header = std::mem::take(&mut self.header);
        let text = |from: usize, until: usize| {
            let field = header[from..until].split(|byte| *byte == 0).next();
            String::from_utf8_lossy(field.unwrap_or_default())
                .trim()
                .to_owned()
        };
        self.left = usize::from_str_radix(&text(124, 136), 8).unwrap_or(0);
        self.space = self.left.wrapping_neg() % 512;
        let name = text(0, 100);
        self.is_skipped = !matches!(header[156], 0 | b'0') || !is_file(&name);
        if !self.is_skipped {
            part(Some(&name), &[]);
        }
    }
}
