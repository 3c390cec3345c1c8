//! What has to happen once a lesson or script has been fetched.

use super::options::Start;
use activity::ResultLink;

/// How to start a run or lesson that is still being fetched.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PendingStart {
    /// The position or card that the options ask for.
    pub(in crate::store) start: Option<Start>,
    pub(in crate::store) autoplay: bool,
    /// Whether to open the tab, call and field of the options, which only the first run does.
    pub(in crate::store) opens_inspection: bool,
    /// Whether a presentation may open at its first key step, because no link or call has a
    /// position.
    pub(in crate::store) may_open_presentation: bool,
    /// The saved text from which to restore a lesson after a reload.
    pub(in crate::store) saved_text: Option<String>,
    /// The seed from the URL. Only challenges use it.
    pub(in crate::store) seed: Option<u64>,
    /// Where to resume when the user returns to a path step: a card index for a lesson, or a
    /// position for a script. A value past the end selects the end.
    pub(in crate::store) offset_in_step: Option<usize>,
    /// Whether the fetched script is a step of a path.
    pub(in crate::store) is_path_script: bool,
    /// Whether a slide of a lecture was asked for, so that the stored progress has no say.
    pub(in crate::store) is_slide: bool,
    /// The attempt or the challenge's run to resume, from a link or a host page.
    pub(in crate::store) state: Option<ResultLink>,
    /// The simulator version of the saved run that the fetched script continues.
    pub(in crate::store) version: cluster::SimulatorVersion,
}
