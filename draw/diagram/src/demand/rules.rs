//! The rules that a layout of lanes follows.
use raft_core::Index;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Rules {
    /// Whether the picture has only the rows and the columns that it uses. Otherwise it reserves
    /// every row, so that nothing moves between steps.
    pub is_tight: bool,
    /// Whether it is never enlarged, and only as high as its content.
    pub keeps_own_size: bool,
    /// Whether it has the folds and the digits of its reserved room, and not only its rows.
    pub shares_columns: bool,
    /// Whether the arrows in an opened lane get room for their labels in any diagram.
    pub labels_moves: bool,
    /// Whether the election timers go into the lanes if their panel has no room.
    pub moves_timers_into_lanes: bool,
    /// Whether a fold takes several entries at a time, so that the columns move less often.
    pub grows_folds: bool,
    /// Whether the columns of a few lost entries stay, because the next leader soon fills them.
    pub keeps_emptied_columns: bool,
    /// Whether the entries pass through fixed columns, of which a fold takes a whole number.
    pub passes_entries: bool,
    /// Whether the logs at the first append that fails decide the layout until the repair ends.
    pub holds_repair: bool,
    /// The number of entries for which the scale leaves room, if it does not follow the logs.
    pub anchored_entries: Option<Index>,
    /// Whether a focus or the Storage diagram has chosen the full lanes, and all others are thin.
    /// They get all the height that they can, so a message's label is in the ruler.
    pub is_focused: bool,
    /// Whether those lanes are all opened.
    pub is_storage: bool,
}

impl Rules {
    /// Returns the same rules for logs that grow, and are neither repaired nor passing through.
    pub(crate) fn for_growing_logs(self) -> Self {
        if !self.passes_entries && !self.holds_repair {
            return self;
        }
        Rules {
            passes_entries: false,
            holds_repair: false,
            grows_folds: true,
            keeps_emptied_columns: true,
            ..self
        }
    }
}
