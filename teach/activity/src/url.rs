//! Reads and writes the parameters of a URL.

use std::borrow::Cow;

/// Returns the decoded value of the first parameter with this name. `query` has no leading `?`.
pub fn parameter(query: &str, name: &str) -> Option<String> {
    parameters(query).find_map(|(key, value)| (key == name).then(|| value.into_owned()))
}

/// Iterates over the decoded name and value of each parameter. `query` has no leading `?`.
pub fn parameters(query: &str) -> impl Iterator<Item = (Cow<'_, str>, Cow<'_, str>)> {
    form_urlencoded::parse(query.as_bytes())
}

/// Decodes the percent escapes in `text`. A broken escape stays as it is.
pub fn decode(text: &str) -> String {
    let decoded = percent_encoding::percent_decode_str(text);
    decoded.decode_utf8_lossy().into_owned()
}

/// Encodes a text as the value of a parameter.
pub fn encode(text: &str) -> String {
    form_urlencoded::byte_serialize(text.as_bytes()).collect()
}

/// Reads the value of an option that is on or off. As in HTML, an empty value or the option's own
/// name means on.
pub fn switch(name: &str, value: &str) -> Option<bool> {
    match value {
        "" | "true" | "on" | "1" | "yes" => Some(true),
        "false" | "off" | "0" | "no" => Some(false),
        word => (word == name).then_some(true),
    }
}
