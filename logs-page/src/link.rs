//! The link that opens a script on the main page: `#r1.` and a zlib stream in base64, as the crate `course` reads it.

use flate2::Compression;
use flate2::write::ZlibEncoder;
use std::io::Write;

const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// A link to the beginning of a script.
pub(crate) fn link(script: &str) -> String {
    let text = format!("{}\n0\n\n{script}", env!("CARGO_PKG_VERSION"));
    let mut packed = ZlibEncoder::new(Vec::new(), Compression::best());
    let packed = packed
        .write_all(text.as_bytes())
        .and_then(|()| packed.finish());
    format!("#r1.{}", base64(&packed.unwrap_or_default()))
}

fn base64(bytes: &[u8]) -> String {
    let mut text = String::new();
    for group in bytes.chunks(3) {
        let byte = |at: usize| u32::from(group.get(at).copied().unwrap_or_default());
        let bits = byte(0) << 16 | byte(1) << 8 | byte(2);
        for at in 0..=group.len() {
            text.push(char::from(LETTERS[(bits >> (18 - 6 * at) & 63) as usize]));
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_main_page_can_read_the_link() {
        for script in ["cluster nodes=3\n", "cluster nodes=3\nrun 1s\n", "x"] {
            let read = course::link::Link::parse(&link(script)).expect("it is a link");
            assert_eq!((read.script.as_str(), read.position), (script, Some(0)));
            assert!(read.is_current_engine());
        }
    }
}
