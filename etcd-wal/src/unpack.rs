//! The files in archives. What is packed is known by its first bytes: browsers and chats rename and unpack what they pass on.
use flate2::bufread::{DeflateDecoder, MultiGzDecoder};
use std::io::{self, BufRead, BufReader, Read};

/// A `.wal.gz` in a `.tar.gz` in a `.zip` is packed four times.
const MAX_DEPTH: usize = 6;
const ZIP_ENTRY: &[u8; 4] = b"PK\x03\x04";
/// xz, bzip2, zstd, 7z and rar.
const OTHER_FORMATS: [&[u8]; 5] = [b"\xfd7zXZ", b"BZh", b"\x28\xb5\x2f\xfd", b"7z\xbc", b"Rar!"];

type Each<'a> = dyn FnMut(&str, &mut dyn Read) -> io::Result<()> + 'a;

/// Hands out a plain file, or all that are packed in it, up to an error.
pub(crate) fn files(
    path: &str,
    from: &mut dyn Read,
    depth: usize,
    each: &mut Each,
) -> io::Result<()> {
    let mut head = Vec::new();
    from.take(512).read_to_end(&mut head)?;
    let mut from = BufReader::with_capacity(1 << 16, head.chain(from));
    let path = path.trim_end_matches(".gz");
    let mut inner =
        |name: &str, from: &mut dyn Read| files(&format!("{path}/{name}"), from, depth + 1, each);
    if depth > MAX_DEPTH || OTHER_FORMATS.iter().any(|other| head.starts_with(other)) {
        Err(io::Error::other("only gz, tar and zip are unpacked"))
    } else if head.starts_with(b"\x1f\x8b") {
        files(path, &mut MultiGzDecoder::new(from), depth + 1, each)
    } else if head.starts_with(ZIP_ENTRY) {
        zip(&mut from, &mut inner)
    } else if head.get(257..262) == Some(b"ustar") {
        for entry in tar::Archive::new(from).entries()? {
            let mut entry = entry?;
            inner(&entry.path()?.display().to_string(), &mut entry)?;
        }
        Ok(())
    } else {
        each(path, &mut from)
    }
}

/// Reads from the front, by the header before each file: a stream cannot seek to the directory at the end.
fn zip(from: &mut dyn BufRead, each: &mut Each) -> io::Result<()> {
    let mut mark = [0; 4];
    while &mark != b"PK\x01\x02" {
        // Sizes of varying length may follow a file.
        mark.rotate_left(1);
        from.read_exact(&mut mark[3..])?;
        if &mark != ZIP_ENTRY {
            continue;
        }
        let mut header = [0; 26];
        from.read_exact(&mut header)?;
        let number = |at: usize| usize::from(u16::from_le_bytes([header[at], header[at + 1]]));
        let (is_locked, method) = (number(2) & 1 == 1, number(4));
        let (size, name_length) = (number(14) | number(16) << 16, number(22));
        let mut name = vec![0; name_length + number(24)];
        from.read_exact(&mut name)?;
        let name = String::from_utf8_lossy(&name[..name_length]).replace('\\', "/");
        let mut file: Box<dyn Read> = match (method, is_locked) {
            (0, false) => Box::new(from.take(size as u64)),
            (8, false) => Box::new(DeflateDecoder::new(&mut *from)),
            _ => return Err(io::Error::other("it has a password or a rare compression")),
        };
        each(&name, &mut file)?;
        io::copy(&mut file, &mut io::sink())?;
    }
    Ok(())
}
