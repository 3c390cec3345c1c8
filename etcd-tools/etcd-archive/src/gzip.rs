//! Decompresses gzip files, which may consist of several concatenated members.
use crate::sink::{Error, Output};
use crate::stream::{Contents, Decoder};
use flate2::write::GzDecoder;
use std::io::Write;

pub(crate) const MAGIC: &[u8] = b"\x1f\x8b";

#[derive(Default)]
pub(crate) struct GzipDecoder {
    /// The decoder of the current member. `None` between members.
    member: Option<GzDecoder<Vec<u8>>>,
}

impl Decoder for GzipDecoder {
    fn push(&mut self, mut bytes: &[u8], to: &mut Contents, out: &mut Output) -> Result<(), Error> {
        while !bytes.is_empty() && to.wants_data() {
            let Some(member) = &mut self.member else {
                match bytes[0] {
                    byte if byte == MAGIC[0] => self.member = Some(GzDecoder::new(Vec::new())),
                    // Tape blocking and uploads can leave padding after a member.
                    0 | b'\r' | b'\n' => bytes = &bytes[1..],
                    _ => return Err(Error::Corrupt),
                }
                continue;
            };
            // One call decompresses at most 32 KiB, however well the data is compressed.
            let written = member.write(bytes);
            deliver_output(member, to, out);
            match written.map_err(|_| Error::Corrupt)? {
                0 => self.finish_member(to, out)?,
                count => bytes = &bytes[count..],
            }
        }
        if let Some(member) = &mut self.member {
            let flushed = member.flush();
            deliver_output(member, to, out);
            flushed.map_err(|_| Error::Corrupt)?;
        }
        Ok(())
    }

    fn finish(&mut self, to: &mut Contents, out: &mut Output) -> Result<(), Error> {
        // flate2 returns the same error for a missing trailer and for a wrong checksum. They
        // differ in that a complete member accepts no further byte.
        match self.member.as_mut().map(|member| member.write(&[0])) {
            None => Ok(()),
            Some(Ok(0)) => self.finish_member(to, out),
            Some(_) => Err(Error::Truncated),
        }
    }
}

impl GzipDecoder {
    /// Ends the current member, if any: delivers its remaining data, and verifies its checksum and
    /// length.
    fn finish_member(&mut self, to: &mut Contents, out: &mut Output) -> Result<(), Error> {
        let Some(mut member) = self.member.take() else {
            return Ok(());
        };
        let verified = member.try_finish();
        deliver_output(&mut member, to, out);
        verified.map_err(|_| Error::Corrupt)
    }
}

/// Moves the bytes that have been decompressed so far from the member's buffer to `to`.
fn deliver_output(member: &mut GzDecoder<Vec<u8>>, to: &mut Contents, out: &mut Output) {
    to.push(member.get_ref(), out);
    member.get_mut().clear();
}
