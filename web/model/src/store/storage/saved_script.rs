//! The text in which a typed script is listed among the saved runs.

use super::saved_run::{MAX_BYTES, RunToSave, SavedRun};
use crate::store::base::digest::Digest;
use crate::store::screen::script_draft::ScriptDraft;

/// The lines before the script. The first names the format and its version.
const HEADER: &str = "raftglass-script 1\n\n";

/// Returns what to save of the script panel, if the user has typed something other than a link.
pub(in crate::store) fn to_save(draft: &ScriptDraft) -> Option<RunToSave> {
    (draft.is_edited && draft.link().is_none()).then(|| RunToSave {
        state: draft.save_state.clone(),
        text: (draft.text.len() <= MAX_BYTES).then(|| format!("{HEADER}{}", draft.text)),
    })
}

/// Puts a saved script into the panel, so that an edit updates its entry.
pub(in crate::store) fn resume(draft: &mut ScriptDraft, script: &str) {
    if draft.text != script {
        draft.replace(String::new());
    }
    draft.edit(script.to_owned());
    draft.save_state.saved_as.set(Some(Digest::new(&format!("{HEADER}{script}"))));
}

impl SavedRun {
    /// Returns the typed script, if the entry has one in place of a run.
    pub(crate) fn typed_script(&self) -> Option<&str> {
        self.text.strip_prefix(HEADER)
    }
}
