//! Encodes a script as a link for the main page, in the format that `course::link` reads.
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use flate2::Compression;
use flate2::write::ZlibEncoder;
use std::io::Write;

/// Returns the URL fragment that opens `script` at its first step.
pub(crate) fn script_link(script: &str) -> String {
    // `+6` stands for version 6 of the simulator.
    let text = format!("{}+6\n0\n\n{script}", env!("CARGO_PKG_VERSION"));
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::best());
    let compressed = encoder.write_all(text.as_bytes()).and_then(|()| encoder.finish());
    format!("#r1.{}", URL_SAFE_NO_PAD.encode(compressed.unwrap_or_default()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_main_page_can_read_the_link() {
        for script in ["cluster nodes=3\n", "cluster nodes=3\nrun 1s\n", "x"] {
            let read = course::link::Link::parse(&script_link(script)).expect("the link is valid");
            assert_eq!((read.script.as_str(), read.position), (script, Some(0)));
            assert!(read.is_current_engine());
        }
    }
}
