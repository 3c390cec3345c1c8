//! Builds the URLs that lead back to the current step.
use super::Store;
use crate::store::RunState;
use activity::PracticeLink;
use course::link::{Link, LinkError};
use predict::Kinds;

impl Store {
    /// Returns the query and fragment of a URL that opens the current step, view, tab and
    /// selection. A lesson's card is referenced by name, and chooses its own view. An author's own
    /// lesson, like any other run, is encoded in the fragment.
    pub fn share_query(&self) -> Result<String, LinkError> {
        let (locale, inspection) = (self.locale().tag(), self.inspection_query());
        if let Some(lesson) = &self.study.lesson {
            let (id, card) = (&lesson.id, &lesson.anchor().name);
            return Ok(match lesson.bundle_link() {
                Some(link) => format!("?locale={locale}&mark={card}{inspection}{}", link.encode()?),
                None => format!("?locale={locale}&lesson={id}&mark={card}{inspection}"),
            });
        }
        if let Some(practice) = &self.run.practice {
            let set = PracticeLink::new(practice.set.seed, practice.set.kinds);
            return Ok(format!("{set}&locale={locale}"));
        }
        let fragment = self.run.share_fragment()?;
        let predict = match &self.study.predict {
            state if !state.is_on => String::new(),
            state if state.kinds == Kinds::ALL => "&predict".to_owned(),
            state => format!("&predict={}", state.kinds),
        };
        let depth = self.screen().depth().as_str();
        Ok(format!(
            "?locale={locale}&depth={depth}{predict}{inspection}{fragment}"
        ))
    }
}

impl RunState {
    /// Encodes the run and the current position as a URL fragment. Fails if the run is too long.
    pub fn share_fragment(&self) -> Result<String, LinkError> {
        let link = Link {
            position: Some(self.position()),
            script: self.to_script(),
            ..Link::default()
        };
        link.encode()
    }
}
