//! The link of a lecture, and the contents of its fragment.
//!
//! After its prefix, the fragment is encoded like a shared run, whose limits and checksum it
//! shares. `docs/compatibility.md` lists its fields.
use super::{Item, Mark, Run, StoredWords, Title, Words};
use crate::{fields, url};
use course::link::Link;
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use std::rc::Rc;

/// Maximum length of the `path` parameter. Common servers reject a request line above 8 kB.
pub(crate) const PATH_LIMIT: usize = 7_000;

/// Identifies this version of the format.
const PREFIX: &str = "#l1.";
const RUN_PREFIX: &str = "#r1.";
/// Precedes the plain fields of a lecture that is too long for a URL. They have no limit, so
/// [`LectureLink::is_fragment`] does not accept them from a URL.
const OVERSIZED_PREFIX: &str = "#fields.";

/// The characters of a step's URL that a query cannot contain.
const ESCAPED: &AsciiSet =
    &CONTROLS.add(b' ').add(b'"').add(b'#').add(b'%').add(b'&').add(b'+').add(b'=');

/// The two parts of a URL that make up a lecture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LectureLink {
    /// The value of the `path` parameter.
    pub path: String,
    /// The fragment with its `#`. It is empty for a prepared lecture and for a plain path.
    pub fragment: String,
}

/// Why a fragment cannot be read or written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LectureLinkError {
    /// A later release has written it.
    Newer,
    /// It is missing, cut or changed.
    Damaged,
    /// The lecture has too many slides.
    TooLong,
}

/// What the fragment holds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Contents {
    /// The name of the lecture, which can be empty.
    pub name: String,
    /// The titles and runs that the path refers to.
    pub items: Vec<Item>,
    /// The lecturer's own words.
    pub words: Vec<StoredWords>,
}

impl LectureLink {
    /// Reads the output of [`Self::to_url`].
    pub fn parse(text: &str) -> Self {
        let (query, fragment) = text.split_at(text.find('#').unwrap_or(text.len()));
        let path = url::parameter(query.trim_start_matches('?'), "path");
        LectureLink { path: path.unwrap_or_default(), fragment: fragment.to_owned() }
    }

    /// Returns the query and the fragment. Each of the other `parameters` starts with `&`.
    pub fn to_url(&self, parameters: &str) -> String {
        format!("?path={}{parameters}{}", utf8_percent_encode(&self.path, ESCAPED), self.fragment)
    }

    /// Returns whether a fragment belongs to a lecture, in any version of the format.
    pub fn is_fragment(fragment: &str) -> bool {
        version(fragment).is_some()
    }

    /// Returns whether somebody has put this lecture together, even if its fragment is lost.
    pub fn is_composed(&self) -> bool {
        let is_item = |part: &str| part.starts_with('@') && !crate::path::is_url(part);
        !self.fragment.is_empty() || self.path.split(',').any(is_item)
    }

    /// Returns whether the lecture is within the limits of a link. If not, it can only be stored.
    pub fn fits_url(&self) -> bool {
        !self.fragment.starts_with(OVERSIZED_PREFIX)
    }

    /// Decodes the fragment.
    ///
    /// # Errors
    /// Fails if it is damaged or has a newer format.
    pub fn contents(&self) -> Result<Contents, LectureLinkError> {
        Contents::from_fields(&self.fields()?).ok_or(LectureLinkError::Damaged)
    }

    /// Returns whether this release knows every field, so that an edit loses none.
    pub fn is_fully_readable(&self) -> bool {
        self.contents().is_ok_and(|contents| self.fields() == Ok(contents.to_fields()))
    }

    /// Returns the link without speaker notes, unless even that is too long for a URL.
    pub fn for_students(&self) -> Option<Self> {
        Some(self.without_notes()).filter(Self::fits_url)
    }

    /// Removes the speaker notes. Returns the same link if the lecture has none.
    pub fn without_notes(&self) -> Self {
        let mut contents = self.contents().unwrap_or_default();
        if contents.words.iter().all(|it| it.words.note.is_empty()) {
            return self.clone();
        }
        contents.words.iter_mut().for_each(|it| it.words.note.clear());
        contents.words.retain(|it| it.words != Words::default());
        contents.to_link(self.path.clone())
    }

    fn fields(&self) -> Result<String, LectureLinkError> {
        if let Some(fields) = self.fragment.strip_prefix(OVERSIZED_PREFIX) {
            return Ok(fields.to_owned());
        }
        if version(&self.fragment) > Some(1) {
            return Err(LectureLinkError::Newer);
        }
        let body = self.fragment.strip_prefix(PREFIX);
        let link = body.and_then(|body| Link::parse(&format!("{RUN_PREFIX}{body}")).ok());
        link.map(|link| link.view).ok_or(LectureLinkError::Damaged)
    }
}

fn version(fragment: &str) -> Option<usize> {
    fragment.strip_prefix("#l")?.split('.').next()?.parse().ok()
}

impl Contents {
    pub(super) fn to_link(&self, path: String) -> LectureLink {
        let link = Link { view: self.to_fields(), ..Link::default() };
        let fragment = match link.encode() {
            Ok(encoded) if path.len() <= PATH_LIMIT => encoded.replacen(RUN_PREFIX, PREFIX, 1),
            _ => format!("{OVERSIZED_PREFIX}{}", link.view),
        };
        LectureLink { path, fragment }
    }

    fn to_fields(&self) -> String {
        let mut view = String::new();
        fields::push(&mut view, "name", &[&self.name]);
        for item in &self.items {
            match item {
                Item::Title(it) => fields::push(&mut view, "title", &[&it.heading, &it.line]),
                Item::Run(run, marks) => {
                    let names = if run.is_etcd_view { "etcd" } else { "paper" };
                    let simulator = run.simulator.to_string();
                    fields::push(&mut view, "run", &[&simulator, names, &run.script]);
                    for Mark { position, caption, picture } in marks {
                        let position = position.to_string();
                        let parts =
                            [&position, caption].into_iter().chain(picture).map(String::as_str);
                        fields::push(&mut view, "mark", &Vec::from_iter(parts));
                    }
                }
            }
        }
        for StoredWords { key, repeat, words } in &self.words {
            let repeat = repeat.to_string();
            let mut parts: Vec<&str> = vec![key, &repeat, &words.heading, &words.note];
            parts.extend(words.text.as_deref());
            fields::push(&mut view, "words", &parts);
        }
        view
    }

    /// Ignores unknown fields and further parts, so that a later release can add some.
    fn from_fields(view: &str) -> Option<Self> {
        let mut contents = Contents::default();
        for (name, parts) in fields::in_order(view) {
            let mut parts = parts.into_iter();
            match (name, contents.items.last_mut()) {
                ("name", _) => contents.name = parts.next()?,
                ("title", _) => {
                    let title = Title { heading: parts.next()?, line: parts.next()? };
                    contents.items.push(Item::Title(title));
                }
                ("run", _) => {
                    let run = Run {
                        simulator: parts.next()?.parse().ok()?,
                        is_etcd_view: parts.next()? == "etcd",
                        script: parts.next()?,
                    };
                    contents.items.push(Item::Run(Rc::new(run), Vec::new()));
                }
                ("mark", Some(Item::Run(_, marks))) => {
                    let position = parts.next()?.parse().ok()?;
                    marks.push(Mark { position, caption: parts.next()?, picture: parts.collect() });
                }
                ("words", _) => {
                    let (key, repeat) = (parts.next()?, parts.next()?.parse().ok()?);
                    let words =
                        Words { heading: parts.next()?, note: parts.next()?, text: parts.next() };
                    contents.words.push(StoredWords { key, repeat, words });
                }
                _ => {}
            }
        }
        Some(contents)
    }
}
