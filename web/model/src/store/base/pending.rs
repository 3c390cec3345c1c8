//! What has to happen once a lesson or script has been fetched.

use super::options::Start;
use activity::ResultLink;

/// How to start a run or lesson that is still being fetched.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PendingStart {
    /// The position or card that the options ask for.
    pub(in crate::store) start: Option<Start>,
    pub(in crate::store) autoplay: bool,
    /// Whether to apply the options that choose the diagram, its focus, the tab, the call and the
    /// field. They apply only to the first run.
    pub(in crate::store) opens_inspection: bool,
    /// Whether a presentation may jump to its first mark. This is false if the link has a position
    /// or the options select a call.
    pub(in crate::store) may_open_presentation: bool,
    /// The saved text from which to restore a lesson after a reload.
    pub(in crate::store) saved_text: Option<String>,
    /// The lines with the choices of a link or of the page before a reload, or an empty text.
    pub(in crate::store) screen: String,
    /// The option `seed`. It applies to a challenge, and to a script that names no seed.
    pub(in crate::store) seed: Option<u64>,
    /// The option `probe`. It applies to a script that names no seed.
    pub(in crate::store) probe: Option<raft_core::ProbeStrategy>,
    /// Where to resume when the user returns to a path step: a card index for a lesson, or a
    /// position for a script. A value past the end selects the end.
    pub(in crate::store) offset_in_step: Option<usize>,
    /// Whether the fetched script is a step of a path.
    pub(in crate::store) is_path_script: bool,
    /// Whether a specific slide of a lecture was requested. If so, it overrides the stored position
    /// in the path.
    pub(in crate::store) is_slide: bool,
    /// The lesson attempt or challenge run to resume, from a link or a host page.
    pub(in crate::store) state: Option<ResultLink>,
    /// The simulator version of the saved run that the fetched script continues.
    pub(in crate::store) version: cluster::SimulatorVersion,
}
