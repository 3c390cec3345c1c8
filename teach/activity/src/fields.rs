//! The fields in the `view` of a link: `name=part:part;name=part`. A challenge's result has had the
//! first field `challenge=ID` since the first release.
use crate::url;

/// The characters that a part cannot contain. Others stay as they are, because escaping would
/// triple the length of a Chinese text.
const ESCAPED: [char; 5] = ['%', ';', ':', '\n', '\r'];

/// Appends a field to `view`.
pub fn push(view: &mut String, name: &str, parts: &[&str]) {
    if !view.is_empty() {
        view.push(';');
    }
    view.push_str(name);
    for (at, part) in parts.iter().enumerate() {
        view.push(if at == 0 { '=' } else { ':' });
        for character in part.chars() {
            if ESCAPED.contains(&character) {
                view.push_str(percent_encoding::percent_encode_byte(character as u8));
            } else {
                view.push(character);
            }
        }
    }
}

/// Returns the name and the parts of each field, in order.
pub(crate) fn in_order(view: &str) -> impl Iterator<Item = (&str, Vec<String>)> {
    let fields = view.split(';').filter_map(|field| field.split_once('='));
    fields.map(|(name, value)| (name, value.split(':').map(url::decode).collect()))
}

/// Returns the parts of each field with this name.
pub fn all<'a>(view: &'a str, name: &'a str) -> impl Iterator<Item = Vec<String>> + 'a {
    in_order(view).filter_map(move |(key, parts)| (key == name).then_some(parts))
}
