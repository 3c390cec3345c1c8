//! Decodes text files that were saved as UTF-8, UTF-16 or Windows-1252.

/// The reason why a file cannot be decoded as text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoText {
    /// The file is not plain text. It might be a word processor document, an archive or an image.
    Binary,
    /// The file uses a legacy multi-byte encoding that cannot be identified from its content.
    OldEncoding,
}

impl std::fmt::Display for NoText {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Binary => "this is no plain text; save it as text, in UTF-8",
            Self::OldEncoding => "the text is in an old encoding; save it in UTF-8",
        })
    }
}

/// Decodes a file, removes byte order marks and converts line endings to `
/// `.
pub fn decode(bytes: Vec<u8>) -> Result<String, NoText> {
    let text = match bytes[..] {
        [0xff, 0xfe, ref units @ ..] => utf_16(units, u16::from_le_bytes)?,
        [0xfe, 0xff, ref units @ ..] => utf_16(units, u16::from_be_bytes)?,
        // These are the signatures of zip (including docx and odt) and RTF.
        [b'P', b'K', 3 | 5, ..] | [b'{', b'\\', b'r', b't', b'f', ..] => {
            return Err(NoText::Binary);
        }
        // ASCII alternating with zero bytes is UTF-16LE without a byte order mark.
        [1..=255, 0, 1..=255, 0, ..] => utf_16(&bytes, u16::from_le_bytes)?,
        _ if bytes.contains(&0) => return Err(NoText::Binary),
        _ => String::from_utf8(bytes).or_else(|error| western(error.as_bytes()))?,
    };
    let marks = ['\u{feff}', '\r'];
    Ok(match text.contains(marks) {
        true => text
            .replace('\u{feff}', "")
            .replace("\r\n", "\n")
            .replace('\r', "\n"),
        false => text,
    })
}

fn utf_16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, NoText> {
    let units: Vec<u16> = bytes
        .chunks_exact(2)
        .map(|pair| unit([pair[0], pair[1]]))
        .collect();
    String::from_utf16(&units).map_err(|_| NoText::Binary)
}

/// Decodes Windows-1252. Two consecutive non-ASCII bytes are rejected, because they usually
/// indicate a double-byte Asian encoding.
fn western(bytes: &[u8]) -> Result<String, NoText> {
    /// The characters for the bytes 0x80 to 0x9f, where Windows-1252 differs from Latin-1.
    const MARKS: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";
    if bytes
        .windows(2)
        .any(|pair| pair.iter().all(|byte| *byte > 0x7f))
    {
        return Err(NoText::OldEncoding);
    }
    let character = |byte: &u8| match byte {
        0x80..=0x9f => MARKS
            .chars()
            .nth(usize::from(byte - 0x80))
            .unwrap_or_default(),
        _ => char::from(*byte),
    };
    Ok(bytes.iter().map(character).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_read_in_the_encodings_in_which_they_are_saved() {
        let text = "# „Größe“ – 一次选举\ncluster\n";
        let units = || {
            text.replace('\n', "\r\n")
                .encode_utf16()
                .collect::<Vec<_>>()
        };
        let plain = units().into_iter().flat_map(u16::to_le_bytes);
        let files = [
            text.as_bytes().to_vec(),
            text.replace('\n', "\r").into_bytes(),
            format!("\u{feff}{text}").into_bytes(),
            [0xff, 0xfe].into_iter().chain(plain.clone()).collect(),
            [0xfe, 0xff]
                .into_iter()
                .chain(units().into_iter().flat_map(u16::to_be_bytes))
                .collect(),
            plain.collect(),
        ];
        for file in files {
            assert_eq!(decode(file).as_deref(), Ok(text));
        }
        assert_eq!(
            decode(b"na\xefve \x93x\x94".to_vec()).as_deref(),
            Ok("naïve “x”")
        );
    }

    #[test]
    fn what_is_no_text_is_refused_with_the_reason() {
        let chinese = b"# \xd2\xbb\xb4\xce\xd1\xa1\xbe\xd9".to_vec();
        assert_eq!(decode(chinese), Err(NoText::OldEncoding));
        for file in [
            &b"PK\x03\x04"[..],
            br"{\rtf1 cluster}",
            b"\x7fELF\0\0",
            b"\xff\xfe\0\xd8",
        ] {
            assert_eq!(decode(file.to_vec()), Err(NoText::Binary));
        }
    }
}
