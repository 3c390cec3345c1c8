//! Decodes a text file: UTF-8, or UTF-16 after a byte order mark. Any other encoding is ambiguous.
use raft_core::texts;

texts! {
    /// The reason why a file cannot be decoded as text.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum DecodeError {
        /// The file might be a word processor document, an archive or an image.
        Binary => "the file is not plain text; save it as UTF-8 text";
        /// The file is in a legacy encoding, or is damaged.
        NotUtf8 => "the file is not UTF-8; save it as UTF-8, or in Excel as \"CSV UTF-8\"";
    }
}

impl std::error::Error for DecodeError {}

/// Decodes a file, removes byte order marks and converts line endings to line feeds.
pub fn decode(bytes: Vec<u8>) -> Result<String, DecodeError> {
    let text = match bytes[..] {
        [0xff, 0xfe, ..] => String::from_utf16le(&bytes).ok(),
        [0xfe, 0xff, ..] => String::from_utf16be(&bytes).ok(),
        // TextEdit saves RTF by default, which is valid UTF-8.
        _ if bytes.contains(&0) || bytes.starts_with(br"{\rtf") => return Err(DecodeError::Binary),
        _ => String::from_utf8(bytes).ok(),
    };
    let text = text.ok_or(DecodeError::NotUtf8)?;
    Ok(if text.contains(['\u{feff}', '\r']) {
        text.replace('\u{feff}', "").replace("\r\n", "\n").replace('\r', "\n")
    } else {
        text
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unicode_gives_the_same_text_with_any_mark_and_line_ending() {
        let text = "# „Größe“ – 一次选举\ncluster\n";
        let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        for file in [
            text.as_bytes().to_vec(),
            text.replace('\n', "\r").into_bytes(),
            windows.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            windows.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            windows.into_bytes(),
        ] {
            assert_eq!(decode(file).as_deref(), Ok(text));
        }
    }

    #[test]
    fn anything_else_is_an_error() {
        for file in [&b"# Plze\xf2"[..], b"# \xd2\xbb\xb4\xce", b"\xff\xfe\0\xd8", b"\xff\xfea"] {
            assert_eq!(decode(file.to_vec()), Err(DecodeError::NotUtf8));
        }
        for file in [&b"PK\x03\x04\x14\0"[..], br"{\rtf1 cluster}", b"c\0l\0"] {
            assert_eq!(decode(file.to_vec()), Err(DecodeError::Binary));
        }
    }
}
