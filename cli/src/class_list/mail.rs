//! Reads mails that were saved or pasted into one file. The sender of each mail is the student.
use super::{Identifier, PageUrl, Student, links, names, submissions};

/// The start of the line that names the sender, in the languages of common mail programs.
const SENDER_LABELS: [&str; 6] = ["From:", "Von:", "De:", "De :", "发件人:", "发件人："];

const QUOTED_PRINTABLE: &str = "content-transfer-encoding: quoted-printable";

/// Whether a line starts a mail.
pub(super) fn starts(line: &str) -> bool {
    sender(line).is_some()
}

fn sender(line: &str) -> Option<&str> {
    let mut labels = SENDER_LABELS.iter();
    let sender = labels.find_map(|label| line.strip_prefix(label))?;
    links::find(sender).is_empty().then_some(sender.trim())
}

/// Decodes the parts of a mail's source that are marked as quoted-printable (RFC 2045).
pub(super) fn decode(text: &str) -> String {
    let (mut decoded, mut pending) = (String::new(), String::new());
    let (mut is_encoded, mut soft_breaks) = (false, 0);
    for line in text.lines() {
        is_encoded = (is_encoded && !starts(line)) || line.eq_ignore_ascii_case(QUOTED_PRINTABLE);
        if !is_encoded {
            decoded.extend([line, "\n"]);
        } else if let Some(start) = line.strip_suffix('=') {
            pending += start;
            soft_breaks += 1;
        } else {
            decoded += &unquote(&(std::mem::take(&mut pending) + line));
            // The following lines keep their numbers.
            decoded += &"\n".repeat(1 + std::mem::take(&mut soft_breaks));
        }
    }
    decoded + &unquote(&pending)
}

/// Decodes one line, whose soft breaks are already removed.
fn unquote(line: &str) -> String {
    // Such a line was pasted after the encoded part, and the decoder would drop its letters.
    if !line.is_ascii() {
        return line.to_owned();
    }
    let bytes = quoted_printable::decode(line, quoted_printable::ParseMode::Robust);
    String::from_utf8_lossy(&bytes.expect("the robust mode accepts any text")).into_owned()
}

/// Returns the text before the first mail, and a student for each mail.
pub(super) fn split(text: &str) -> (&str, Vec<Student>) {
    let (mut senders, mut offset) = (Vec::new(), 0);
    for (at, line) in text.split_inclusive('\n').enumerate() {
        senders.extend(sender(line).map(|sender| (offset, at + 1, sender)));
        offset += line.len();
    }
    let start = |mail: usize| senders.get(mail).map_or(text.len(), |sender| sender.0);
    let student = |(mail, &(_, line, sender)): (usize, &(usize, usize, &str))| {
        let body = &text[start(mail)..start(mail + 1)];
        let (name, address) = sender.split_once(['<', '[']).unwrap_or((sender, ""));
        let address = address.trim_start_matches("mailto:");
        let address = address.trim_end_matches(['>', ']']);
        let name = name.trim().trim_matches('"');
        // The source of a mail encodes a name that is not ASCII, so the address is more readable.
        let is_readable = !name.is_empty() && !name.starts_with("=?");
        let found = links::find(body);
        Student {
            line,
            name: names::single_line(if is_readable { name } else { address }),
            id: address.to_owned(),
            identifiers: Vec::from_iter(Identifier::address(address)),
            links: submissions(body, &found),
            page_urls: PageUrl::find_all(body, &found),
            has_url: body.contains("://"),
            cells: Vec::new(),
            partners: Vec::new(),
        }
    };
    let students = senders.iter().enumerate().map(student).collect();
    (&text[..start(0)], students)
}
