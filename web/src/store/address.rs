//! The current moment as an address.
use super::{Store, catalogue};
use course::link::{Link, LinkError};

impl Store {
    pub fn result_link(&self) -> Option<&str> {
        let lesson = self.study.lesson.as_ref()?;
        lesson.reached.as_ref()?.link.as_deref()
    }

    /// The current moment as query and fragment of the page's address: a card of a lesson by its name, everything else as a link.
    pub fn moment_address(&self) -> Result<String, LinkError> {
        let locale = self.locale().tag();
        if let Some(lesson) = &self.study.lesson
            && let Some((id, _)) = catalogue::files(&lesson.id)
        {
            let card = &lesson.place().name;
            return Ok(format!("?locale={locale}&lesson={id}&mark={card}"));
        }
        Ok(format!("?locale={locale}{}", self.moment_link()?))
    }

    /// The current moment as the fragment of an address.
    pub fn moment_link(&self) -> Result<String, LinkError> {
        let link = Link {
            position: Some(self.position()),
            script: self.run_text(),
            ..Link::default()
        };
        link.encode()
    }
}
