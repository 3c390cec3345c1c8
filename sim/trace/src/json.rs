//! Typed access to the fields of a JSON object, with errors that name the field.
use etcd_scripts::closest_match;
use serde_json::{Map, Value};
use std::cell::RefCell;

/// The largest index, term, message id or time that a trace may contain. It is far beyond any real
/// run and small enough for the web app.
pub(super) const MAX_NUMBER: u64 = 1_000_000_000;

/// A field that the trace format does not define.
pub(super) struct UnknownField {
    /// The full path of the field.
    pub(super) path: String,
    /// The known field that was probably intended.
    pub(super) suggestion: Option<&'static str>,
}

/// A JSON object that remembers which of its fields were read.
pub(super) struct Object<'a> {
    fields: &'a Map<String, Value>,
    /// The prefix of field names in errors, such as `message.entries[0].`. It is empty at the top
    /// level.
    path: &'a str,
    /// The names of the fields that were looked up so far.
    looked_up: RefCell<Vec<&'static str>>,
    /// Collects the unknown fields of this object and of nested objects.
    unknown: &'a RefCell<Vec<UnknownField>>,
}

/// Field names from the Raft paper and other implementations, each with its name in the trace
/// format. They are suggested as corrections, because the field would otherwise silently count as
/// empty.
const FOREIGN_FIELD_NAMES: [(&str, &str); 10] = [
    ("command", "data"),
    ("cmd", "data"),
    ("value", "data"),
    ("payload", "data"),
    ("prevLogIndex", "index"),
    ("lastLogIndex", "index"),
    ("prevLogTerm", "logTerm"),
    ("lastLogTerm", "logTerm"),
    ("leaderCommit", "commit"),
    ("votedFor", "vote"),
];

/// Fields that loggers such as slog, zap and logrus add to a line. They are not typos, even if they
/// resemble a field of the trace format.
const LOGGER_FIELD_NAMES: &str =
    "msg message level lvl ts time timestamp date ns us caller source logger name pid tid";

impl<'a> Object<'a> {
    /// Parses `value` as an object with the function `read`, then adds the fields that `read` did
    /// not look up to `unknown`.
    pub(super) fn read<T>(
        value: &'a Value,
        path: &'a str,
        unknown: &'a RefCell<Vec<UnknownField>>,
        read: impl FnOnce(&Self) -> Result<T, String>,
    ) -> Result<T, String> {
        let Value::Object(fields) = value else {
            return Err(type_error(path.trim_end_matches('.'), "an object", value));
        };
        let object = Self { fields, path, looked_up: RefCell::default(), unknown };
        let result = read(&object)?;
        object.report_unknown_fields();
        Ok(result)
    }

    /// Adds each field that was never looked up to `unknown`, and suggests a similar field that is
    /// absent.
    fn report_unknown_fields(&self) {
        let looked_up = self.looked_up.borrow();
        let unknown = self.fields.keys().filter(|name| !looked_up.contains(&&***name));
        for name in unknown {
            let absent = || looked_up.iter().filter(|name| !self.fields.contains_key(**name));
            let other = FOREIGN_FIELD_NAMES.iter().find(|(other, _)| other == name);
            let is_from_logger =
                self.path.is_empty() && LOGGER_FIELD_NAMES.split(' ').any(|known| known == name);
            let suggestion = match other {
                _ if is_from_logger => None,
                Some((_, suggestion)) => absent().find(|name| *name == suggestion),
                None => {
                    let similar_name = closest_match(name, absent().copied());
                    absent().find(|name| similar_name.as_deref() == Some(**name))
                }
            };
            self.unknown.borrow_mut().push(UnknownField {
                path: self.field_path(name),
                suggestion: suggestion.copied(),
            });
        }
    }

    /// Parses a nested object with the function `read`. `path` is the prefix of its field names in
    /// errors.
    pub(super) fn read_nested<T>(
        &self,
        value: &Value,
        path: &str,
        read: impl FnOnce(&Object<'_>) -> Result<T, String>,
    ) -> Result<T, String> {
        Object::read(value, path, self.unknown, read)
    }

    /// Returns the full path of a field, for error messages.
    pub(super) fn field_path(&self, field: &str) -> String {
        format!("{}{field}", self.path)
    }

    /// Marks a field as looked up and returns its value, or `None` if it is missing or `null`.
    pub(super) fn get(&self, field: &'static str) -> Option<&'a Value> {
        self.looked_up.borrow_mut().push(field);
        self.fields.get(field).filter(|value| !value.is_null())
    }

    /// Returns a field's value. If it is missing, the error says that `description` was expected
    /// and names a similar field if there is one.
    pub(super) fn required(
        &self,
        field: &'static str,
        description: &str,
    ) -> Result<&'a Value, String> {
        self.get(field).ok_or_else(|| {
            let looked_up = self.looked_up.borrow();
            let others = self.fields.keys().map(|name| &**name);
            let similar_name =
                closest_match(field, others.filter(|name| !looked_up.contains(name)));
            let missing =
                format!("`{}` is missing: expected {description}", self.field_path(field));
            similar_name.map_or(missing.clone(), |similar_name| {
                format!("{missing}, found `{similar_name}`")
            })
        })
    }

    /// Returns a required non-negative integer.
    pub(super) fn integer(&self, field: &'static str) -> Result<u64, String> {
        let value = self.required(field, "a whole number")?;
        parse_integer(&self.field_path(field), value)
    }

    /// Returns a non-negative integer, or `default` if the field is missing or -1. Many
    /// implementations write -1 for "none", such as the term of a dummy entry.
    pub(super) fn integer_or(&self, field: &'static str, default: u64) -> Result<u64, String> {
        let value = self.get(field).filter(|value| value.as_i64() != Some(-1));
        value.map_or(Ok(default), |value| parse_integer(&self.field_path(field), value))
    }

    /// Returns an optional time in milliseconds, which can be a Unix timestamp. Fractions are
    /// dropped.
    pub(super) fn time_ms(&self, field: &'static str) -> Result<Option<u64>, String> {
        const MAX_EXACT_INTEGER: f64 = (1_u64 << 53) as f64;
        let Some(value) = self.get(field) else {
            return Ok(None);
        };
        // This avoids `str::parse::<f64>`, whose tables would enlarge the WebAssembly module.
        let text = || serde_json::from_str(value.as_str()?).ok();
        let ms = value.as_f64().or_else(text);
        let ms = ms.filter(|ms| (0.0..=MAX_EXACT_INTEGER).contains(ms));
        ms.map(|ms| Some(ms as u64))
            .ok_or_else(|| type_error(&self.field_path(field), "a time in ms", value))
    }

    /// Returns a boolean, or `default` if the field is missing.
    pub(super) fn bool_or(&self, field: &'static str, default: bool) -> Result<bool, String> {
        match self.get(field) {
            None => Ok(default),
            Some(Value::Bool(value)) => Ok(*value),
            Some(other) => Err(type_error(&self.field_path(field), "true or false", other)),
        }
    }

    /// Returns a required string.
    pub(super) fn string(&self, field: &'static str) -> Result<&'a str, String> {
        match self.required(field, "a string")? {
            Value::String(text) => Ok(text),
            other => Err(type_error(&self.field_path(field), "a string", other)),
        }
    }

    /// Returns a required non-negative integer, where -1 counts as 0.
    pub(super) fn integer_or_none(&self, field: &'static str) -> Result<u64, String> {
        self.required(field, "a whole number")?;
        self.integer_or(field, 0)
    }

    /// Returns a string, the JSON text of any other value, or `""` if the field is missing.
    pub(super) fn text(&self, field: &'static str) -> String {
        match self.get(field) {
            None => String::new(),
            Some(Value::String(text)) => text.clone(),
            Some(other) => other.to_string(),
        }
    }

    /// Returns an array, which is empty if the field is missing.
    pub(super) fn array(&self, field: &'static str) -> Result<&'a [Value], String> {
        match self.get(field) {
            None => Ok(&[]),
            Some(Value::Array(values)) => Ok(values),
            Some(other) => Err(type_error(&self.field_path(field), "an array", other)),
        }
    }

    /// Returns an array of non-negative integers, which is empty if the field is missing.
    pub(super) fn integers(&self, field: &'static str) -> Result<Vec<u64>, String> {
        let name = self.field_path(field);
        self.array(field)?.iter().map(|value| parse_integer(&name, value)).collect()
    }

    /// Returns the item of `all` whose text equals a required string field. Fails if there is none.
    pub(super) fn one_of<T: Copy + ToString>(
        &self,
        field: &'static str,
        all: &[T],
    ) -> Result<T, String> {
        let found = self.string(field)?;
        let known = all.iter().find(|word| word.to_string() == found);
        known.copied().ok_or_else(|| {
            let words: Vec<_> = all.iter().map(ToString::to_string).collect();
            format!(
                "`{}`: expected {}, found \"{}\"",
                self.field_path(field),
                join_with_or(&words),
                shorten(found)
            )
        })
    }
}

/// Parses an integer from 0 to [`MAX_NUMBER`], given as a number or a string. `name` is the field's
/// path for the error.
fn parse_integer(name: &str, value: &Value) -> Result<u64, String> {
    let text = value.as_str().and_then(|text| text.parse().ok());
    let number = value.as_u64().or(text).or_else(|| {
        // Languages that only have floating-point numbers write `10.0`.
        let number = value.as_f64().filter(|number| number.fract() == 0.0)?;
        (0.0..=MAX_NUMBER as f64).contains(&number).then_some(number as u64)
    });
    let number = number.filter(|number| *number <= MAX_NUMBER);
    number.ok_or_else(|| type_error(name, &format!("a whole number from 0 to {MAX_NUMBER}"), value))
}

/// Formats the error for a field whose value has the wrong type or range.
fn type_error(name: &str, description: &str, found: &Value) -> String {
    format!("`{name}`: expected {description}, found {}", shorten(&found.to_string()))
}

/// Truncates a long value so that it can be quoted in an error.
fn shorten(text: &str) -> String {
    const MAX_CHARS: usize = 40;
    match text.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_string(),
    }
}

/// Joins words as alternatives: `a, b or c`.
fn join_with_or(words: &[String]) -> String {
    match words {
        [] => String::new(),
        [one] => one.clone(),
        [first @ .., last] => format!("{} or {last}", first.join(", ")),
    }
}
