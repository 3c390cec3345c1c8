//! The state of an export of pictures or printed pages: what it includes, and its progress.
use super::Screen;
use crate::i18n::{Key, args, keys};
use crate::store::base::notice::Args;
use std::ops::RangeInclusive;

/// Maximum number of pictures in one archive, which the browser has to keep in memory.
pub(crate) const MAX_PICTURES: usize = 200;

/// An action of the export.
#[derive(Clone, Debug, PartialEq)]
pub enum SlidesAction {
    /// Replaces the text of the field for the first step.
    From(String),
    /// Replaces the text of the field for the last step.
    To(String),
    /// Chooses between a picture for each sentence and one for each key step.
    EverySentence(bool),
    /// Chooses whether the export of a lecture includes the answers to its questions.
    Answers(bool),
    /// Starts to download pictures.
    Start,
    /// Starts to print the open lecture.
    Print,
    /// Reports progress or ends the export. It is ignored unless an export is running.
    Report(Status),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Output {
    /// The pictures of all slides or steps.
    #[default]
    Archive,
    Print,
    /// The picture of the slide on screen.
    Png,
    Svg,
}

impl Output {
    pub fn is_one_image(self) -> bool {
        matches!(self, Output::Png | Output::Svg)
    }
}

/// How far the export is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Status {
    #[default]
    Idle,
    /// The fields for the first and the last step are not a valid range of the run.
    InvalidPart,
    Running {
        count: usize,
        percent: usize,
    },
    /// The archive is downloaded. If it reached `MAX_PICTURES`, `next_step` is the position of the
    /// first picture that was left out.
    Done {
        count: usize,
        next_step: Option<usize>,
    },
    /// The archive is downloaded, but it has only this many of a lecture's slides.
    Shortened {
        count: usize,
    },
    /// The print dialog has opened. The pages stay in the document, because the browser can render
    /// them again.
    Printed,
    Cancelled,
    Failed,
}

/// The export form in the share panel.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SlidesState {
    /// The typed numbers of the first and the last step. An empty field selects the default.
    pub from: String,
    pub to: String,
    /// Whether each sentence gets a picture, instead of each key step.
    pub has_every_sentence: bool,
    pub omits_answers: bool,
    /// What the export with this status makes.
    pub output: Output,
    pub status: Status,
}

impl SlidesState {
    pub fn is_print(&self) -> bool {
        self.output == Output::Print
    }

    pub fn is_running(&self) -> bool {
        matches!(self.status, Status::Running { .. } | Status::Printed)
    }
}

impl Screen<'_> {
    /// Returns the text that describes the export, with its arguments.
    pub(crate) fn slides_message(&self) -> Option<(Key, Args)> {
        let is_print = self.view.slides.is_print();
        Some(match self.view.slides.status {
            Status::Idle | Status::Printed => return None,
            Status::Done { .. } if self.view.slides.output.is_one_image() => return None,
            Status::InvalidPart => {
                let last = *self.default_slide_part().end();
                (keys::SLIDES_INVALID, args![last].to_vec())
            }
            Status::Running { .. } if is_print => (keys::LECTURE_PRINTING, Vec::new()),
            Status::Failed if is_print => (keys::LECTURE_PRINT_FAILED, Vec::new()),
            Status::Cancelled if is_print => return None,
            Status::Shortened { count } => (keys::SLIDES_SHORTENED, args![count].to_vec()),
            Status::Running { .. } => (keys::SLIDES_RUNNING, Vec::new()),
            Status::Done { count, next_step } => match next_step {
                Some(position) => (keys::SLIDES_LIMITED, args![count, position].to_vec()),
                None => (keys::SLIDES_DONE, args![count].to_vec()),
            },
            Status::Cancelled => (keys::SLIDES_CANCELLED, Vec::new()),
            Status::Failed => (keys::SLIDES_FAILED, Vec::new()),
        })
    }

    /// Returns the positions that are exported by default: the whole run, without the scenario's
    /// setup steps and the steps that a lesson or a question still hides.
    pub(crate) fn default_slide_part(&self) -> RangeInclusive<usize> {
        let end = self.horizon().unwrap_or(self.run.timeline.len());
        let start = self.run.setup.start_position;
        (if start < end { start } else { 0 })..=end
    }

    /// Returns whether the export runs past the recorded steps until the cluster is idle. It does
    /// for a scenario that only sets up a state, such as Figure 7, unless the user has played it or
    /// has chosen a last step.
    pub(crate) fn exports_what_follows(&self) -> bool {
        let is_scenario = self.study.lesson.is_none() && self.shown_question().is_none();
        let is_unplayed = self.run.timeline.len() == self.run.setup.start_position;
        is_scenario && is_unplayed && self.view.slides.to.trim().is_empty()
    }

    /// Returns the positions that the fields select, or `None` if the fields are invalid.
    pub(crate) fn chosen_slide_part(&self) -> Option<RangeInclusive<usize>> {
        let (start, end) = self.default_slide_part().into_inner();
        let position_of =
            |text: &str| crate::typed::parse::<usize>(text).filter(|position| *position <= end);
        let to = match self.view.slides.to.trim() {
            "" => end,
            text => position_of(text)?,
        };
        let from = match self.view.slides.from.trim() {
            "" if start <= to => start,
            "" => 0,
            text => position_of(text)?,
        };
        (from <= to).then_some(from..=to)
    }
}
