//! The files in archives. What is packed is known by its first bytes: browsers and chats rename and unpack what they pass on.
use flate2::bufread::{DeflateDecoder, MultiGzDecoder};
use std::io::{self, BufRead, BufReader, Read};

/// A `.wal.gz` in a `.tar.gz` in a `.zip` is packed four times.
const MAX_DEPTH: usize = 6;
const ZIP_ENTRY: &[u8; 4] = b"PK\x03\x04";
/// The flag of a file whose size stands after it.
const SIZE_FOLLOWS: usize = 8;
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
    } else if head.get(257..262) == Some(b"ustar")
        || path.ends_with(".tar")
        || path.ends_with(".tgz")
    {
        // The oldest format of tar has no mark.
        for entry in tar::Archive::new(from).entries()? {
            let mut entry = entry?;
            inner(&entry.path()?.display().to_string(), &mut entry)?;
        }
        Ok(())
    } else {
        each(path, &mut from)
    }
}

/// Reads from the front, by the header before each file: a stream cannot seek to the directory at the end, as `etcd-logs` does with
/// the whole archive in memory.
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
        let size = long_size(&name[name_length..]).unwrap_or(size as u64);
        if method == 0 && size == 0 && number(2) & SIZE_FOLLOWS != 0 {
            // Nothing shows where such a file ends, unless it is empty.
            from.read_exact(&mut mark)?;
            if &mark != b"PK\x07\x08" {
                return Err(io::Error::other("it does not say how long its files are"));
            }
        }
        let name = String::from_utf8_lossy(&name[..name_length]).replace('\\', "/");
        let mut file: Box<dyn Read> = match (method, is_locked) {
            (0, false) => Box::new(from.take(size)),
            (8, false) => Box::new(DeflateDecoder::new(&mut *from)),
            _ => return Err(io::Error::other("it has a password or a rare compression")),
        };
        each(&name, &mut file)?;
        io::copy(&mut file, &mut io::sink())?;
    }
    Ok(())
}

/// The size among the extra fields of a header, where zip64 has it.
fn long_size(mut extra: &[u8]) -> Option<u64> {
    loop {
        let ([kind @ .., low, high], rest) = extra.split_first_chunk::<4>()?;
        if *kind == [1, 0] {
            return rest.first_chunk().copied().map(u64::from_le_bytes);
        }
        extra = rest.get(usize::from(u16::from_le_bytes([*low, *high]))..)?;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn unpacked(path: &str, mut bytes: &[u8]) -> Result<String, String> {
        let mut text = String::new();
        let read = files(path, &mut bytes, 0, &mut |_, file| {
            file.read_to_string(&mut text).map(drop)
        });
        read.map(|()| text).map_err(|error| error.to_string())
    }

    /// A zip with one file, `log`, that is not compressed.
    fn stored(flags: u8, size: u32, extra: &[u8]) -> Vec<u8> {
        let mut header = [0; 26];
        (header[2], header[22], header[24]) = (flags, 1, extra.len() as u8);
        header[14..18].copy_from_slice(&size.to_le_bytes());
        [ZIP_ENTRY, &header[..], b"a", extra, b"logPK\x01\x02"].concat()
    }

    #[test]
    fn a_file_of_a_zip_is_read_whole_or_the_archive_is_refused() {
        let long = stored(0, u32::MAX, b"UT\x01\0x\x01\0\x08\0\x03\0\0\0\0\0\0\0");
        assert_eq!(unpacked("a.zip", &long).as_deref(), Ok("log"));
        assert!(unpacked("a.zip", &stored(8, 0, b"")).is_err_and(|why| why.contains("how long")));
    }

    #[test]
    fn a_tar_without_a_mark_is_known_by_its_name() -> io::Result<()> {
        let (mut archive, mut header) = (tar::Builder::new(Vec::new()), tar::Header::new_old());
        header.set_size(3);
        archive.append_data(&mut header, "a", &b"log"[..])?;
        assert_eq!(
            unpacked("a.tar", &archive.into_inner()?).as_deref(),
            Ok("log")
        );
        Ok(())
    }
}
