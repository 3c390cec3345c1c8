//! The fields in the `view` of a link: `name=part:part;name=part`. A challenge's result has had the
//! first field `challenge=ID` since the first release.

/// The characters that a part cannot contain, and their escapes.
const ESCAPES: [(&str, &str); 5] = [
    ("%", "%25"),
    (";", "%3B"),
    (":", "%3A"),
    ("\n", "%0A"),
    ("\r", "%0D"),
];

/// Appends a field to `view`.
pub(crate) fn push(view: &mut String, name: &str, parts: &[&str]) {
    if !view.is_empty() {
        view.push(';');
    }
    view.push_str(name);
    for (at, part) in parts.iter().enumerate() {
        view.push(if at == 0 { '=' } else { ':' });
        let escape = |text: String, (plain, escaped): &(&str, &str)| text.replace(plain, escaped);
        view.push_str(&ESCAPES.iter().fold((*part).to_owned(), escape));
    }
}

/// Returns the parts of each field with this name.
pub(crate) fn all<'a>(view: &'a str, name: &'a str) -> impl Iterator<Item = Vec<String>> + 'a {
    let unescape = |text: String, (plain, escaped): &(&str, &str)| text.replace(escaped, plain);
    let part = move |part: &str| ESCAPES.iter().rev().fold(part.to_owned(), unescape);
    let fields = view.split(';').filter_map(|field| field.split_once('='));
    let named = fields.filter(move |(key, _)| *key == name);
    named.map(move |(_, value)| value.split(':').map(part).collect())
}
