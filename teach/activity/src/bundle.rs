//! The files of an author's own lesson or challenge, in a link.
use crate::{fields, lesson_id};
use course::lesson::Kind;
use course::link::Link;

/// A lesson or challenge that is not built in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bundle {
    /// Its ID, which is usually the name of its directory. See also [`Bundle::own_id`].
    pub id: String,
    /// Whether it is a lesson or a challenge.
    pub kind: Kind,
    /// The whole script, including the solution.
    pub script: String,
    /// The language tag and the Markdown source of each text.
    pub texts: Vec<(String, String)>,
}

impl Bundle {
    /// Returns the ID. Earlier releases left it empty for files without a directory, in which case
    /// it is derived from the files.
    pub fn own_id(&self) -> String {
        match self.id.as_str() {
            "" => lesson_id::derive(&script::unpin(&self.script), &self.texts),
            id => id.to_owned(),
        }
    }

    /// Returns the link. The lesson's script is the link's script, so the link pins its simulator
    /// version.
    pub fn to_link(&self) -> Link {
        let mut view = String::new();
        fields::push(&mut view, "files", &[&self.id, self.kind.script()]);
        for (tag, text) in &self.texts {
            fields::push(&mut view, "text", &[tag, text]);
        }
        Link { view, script: self.script.clone(), ..Link::default() }
    }

    /// Reads the lesson in a link. Returns `None` if there is none or it is malformed.
    pub fn from_link(link: &Link) -> Option<Self> {
        let [id, script] = fields::all(&link.view, "files").next()?.try_into().ok()?;
        let text = |parts: Vec<String>| <[String; 2]>::try_from(parts).ok().map(Into::into);
        let mut kinds = [Kind::Lesson, Kind::Challenge].into_iter();
        Some(Self {
            id,
            kind: kinds.find(|kind| kind.script() == script)?,
            script: link.script.clone(),
            texts: fields::all(&link.view, "text").map(text).collect::<Option<_>>()?,
        })
    }
}
