//! Class lists in the encodings in which Excel saves them.
use super::FULL;
use crate::support::{TestDir, assert_like};

#[test]
fn unicode_keeps_the_names() {
    let dir = TestDir::new("encodings-unicode");
    let text = format!("\u{feff}Name,Link\r\nPaweł Woźniak,{FULL}\r\n");
    let utf16 = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [utf16, text.into_bytes()] {
        dir.write("a.csv", bytes);
        let printed = dir.exits(0, "check --links a.csv");
        assert!(printed.out.contains("Paweł Woźniak") && printed.err.is_empty(), "{}", printed.err);
    }
}

#[test]
fn a_code_page_is_refused_with_the_way_to_save_the_file() {
    let dir = TestDir::new("encodings-legacy");
    for name in [&b"Pawe\xb3 Wo\x9fniak"[..], b"H\xe9l\xe8ne", b"\xd5\xc5\xce\xb0\xc0\xee"] {
        dir.write("a.csv", [b"Name;Link\n", name, b";", FULL.as_bytes()].concat());
        for line in ["check --links a.csv", "worksheet a.csv --level easy --out a"] {
            assert_like(&dir.exits(2, line).err, "…a.csv: the file is not UTF-8;…\"CSV UTF-8\"\n");
        }
    }
}
