//! Builds the URLs that lead back to the current step.
use super::Store;
use super::catalogue::{self, LessonLocation};
use crate::store::{RunState, StudyState};
use course::link::{Link, LinkError};

impl StudyState {
    /// Returns the URL fragment that records the solved challenge, if there is one.
    pub fn result_link(&self) -> Option<&str> {
        let lesson = self.lesson.as_ref()?;
        lesson.goal_result.as_ref()?.link.as_deref()
    }
}

impl Store {
    /// Returns the query and fragment of a URL that opens the current step, view, tab and
    /// selection. A card of a built-in lesson is referenced by name, and chooses its own view. Any
    /// other run is encoded in the fragment.
    pub fn share_query(&self) -> Result<String, LinkError> {
        let (locale, inspection) = (self.locale().tag(), self.inspection_query());
        if let Some(lesson) = &self.study.lesson
            && let Some(LessonLocation { id, .. }) = catalogue::locate(&lesson.id)
        {
            let card = &lesson.anchor().name;
            return Ok(format!(
                "?locale={locale}&lesson={id}&mark={card}{inspection}"
            ));
        }
        let fragment = self.run.share_fragment()?;
        let depth = self.screen().depth().as_str();
        Ok(format!(
            "?locale={locale}&depth={depth}{inspection}{fragment}"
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
