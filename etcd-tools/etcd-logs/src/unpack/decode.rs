//! Detects the format of one extracted file, and decodes it to lines of text.
use super::export::{self, ExportFormat, MAX_EXPORT_SIZE, TooLarge};
use super::part::{Emit, Part, Unreadable};
use encoding_rs::{Decoder, UTF_8};
use std::ops::ControlFlow;

/// The number of bytes that holds every magic number and byte order mark.
const MIN_HEAD_SIZE: usize = 8;

/// The number of bytes after which the format is decided, even if no line has ended.
const MAX_HEAD_SIZE: usize = 4096;

/// Decodes one file that arrives in chunks.
pub(super) enum TextDecoder {
    /// The format is not known yet. Holds the bytes so far.
    Detecting(Vec<u8>),
    /// The file is already UTF-8 text.
    Plain,
    /// The file starts with the byte order mark of UTF-16.
    Utf16(Decoder),
    /// An export, which is collected in full and converted at the end.
    Export(ExportFormat, Vec<u8>),
    /// The rest of the file is ignored.
    Skipping,
}

impl Default for TextDecoder {
    fn default() -> Self {
        Self::Detecting(Vec::new())
    }
}

impl TextDecoder {
    /// Returns whether the text is identical to the input, as far as is known yet.
    pub(super) fn is_plain(&self) -> bool {
        matches!(self, Self::Detecting(_) | Self::Plain)
    }

    /// Decodes the next chunk. Returns `Break` if the rest of the file is not needed.
    pub(super) fn push(&mut self, bytes: &[u8], emit: Emit) -> ControlFlow<()> {
        match self {
            Self::Detecting(head) => {
                head.extend_from_slice(bytes);
                if head.len() >= MAX_HEAD_SIZE || is_enough_to_detect(head) {
                    return self.start(emit);
                }
            }
            Self::Plain => emit(Part::Text(bytes)),
            Self::Utf16(decoder) => {
                let capacity = decoder.max_utf8_buffer_length(bytes.len());
                let mut text = String::with_capacity(capacity.expect("a chunk fits in memory"));
                let _ = decoder.decode_to_string(bytes, &mut text, false);
                emit(Part::Text(text.as_bytes()));
            }
            Self::Export(_, export) => {
                if export::try_append(export, bytes, MAX_EXPORT_SIZE).is_err() {
                    *self = Self::Skipping;
                    emit(Part::Unreadable(Unreadable::ExportTooLarge));
                }
            }
            Self::Skipping => return ControlFlow::Break(()),
        }
        ControlFlow::Continue(())
    }

    /// Emits any buffered text, and resets the decoder for another file.
    pub(super) fn finish(&mut self, emit: Emit) {
        if matches!(self, Self::Detecting(head) if !head.is_empty()) {
            let _ = self.start(emit);
        }
        if let Self::Export(format, export) = std::mem::take(self) {
            let lines = export::convert(format, &export);
            drop(export);
            match lines {
                Ok(lines) => lines.emit_oldest_first(|text| emit(Part::Text(text))),
                Err(TooLarge) => emit(Part::Unreadable(Unreadable::ExportTooLarge)),
            }
        }
    }

    /// Chooses the format from the bytes that were held for detection, and decodes them. If the
    /// file is not text, reports it as unreadable and returns `Break`.
    fn start(&mut self, emit: Emit) -> ControlFlow<()> {
        let Self::Detecting(head) = std::mem::take(self) else {
            return ControlFlow::Continue(());
        };
        *self = Self::detect(&head).unwrap_or_else(|problem| {
            emit(Part::Unreadable(problem));
            Self::Skipping
        });
        self.push(&head, emit)
    }

    /// Returns the decoder for a file that starts with `head`, or the reason why it is not text.
    fn detect(head: &[u8]) -> Result<Self, Unreadable> {
        Ok(match head {
            _ if head.starts_with(b"LPKSHHRH") => return Err(Unreadable::SystemdJournal),
            _ if head.starts_with(b"%PDF") => return Err(Unreadable::Pdf),
            [0x89, b'P', b'N', b'G', ..] | [0xff, 0xd8, 0xff, ..] => return Err(Unreadable::Image),
            // The decoder follows the mark.
            [0xff, 0xfe, ..] | [0xfe, 0xff, ..] => Self::Utf16(UTF_8.new_decoder()),
            _ if export::is_json(head) == Some(true) => {
                Self::Export(ExportFormat::Json, Vec::new())
            }
            _ if !starts_like_log_line(head) && export::is_csv(head) => {
                Self::Export(ExportFormat::Csv, Vec::new())
            }
            _ => Self::Plain,
        })
    }
}

/// Returns whether the bytes after `head` cannot change the detected format.
fn is_enough_to_detect(head: &[u8]) -> bool {
    match TextDecoder::detect(head) {
        _ if head.len() < MIN_HEAD_SIZE => false,
        Ok(TextDecoder::Plain | TextDecoder::Export(ExportFormat::Csv, _)) => {
            export::is_json(head).is_some() && (starts_like_log_line(head) || head.contains(&b'\n'))
        }
        _ => true,
    }
}

/// Returns whether `head` starts with a timestamp or a JSON object, which rules out a CSV header.
fn starts_like_log_line(head: &[u8]) -> bool {
    matches!(head, [b'0'..=b'9' | b'{', ..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_export_over_the_limit_is_reported_once_and_not_read_further() {
        // Zeroed memory costs nothing until it is written.
        let mut decoder = TextDecoder::Export(ExportFormat::Json, vec![0; MAX_EXPORT_SIZE]);
        let mut reports = 0;
        let mut count = |part: Part| {
            assert!(matches!(part, Part::Unreadable(Unreadable::ExportTooLarge)));
            reports += 1;
        };
        let _ = decoder.push(b"{}", &mut count);
        assert!(decoder.push(b"{}", &mut count).is_break());
        decoder.finish(&mut count);
        assert_eq!(reports, 1);
    }
}
