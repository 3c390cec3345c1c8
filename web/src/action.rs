//! Everything that a person, the clock or the host page can ask of the page, as one closed enum in groups. One function of the store
//! matches each group exhaustively, so a forgotten case does not compile.

use crate::i18n::Locale;
use crate::store::client::Edit;
use crate::store::layout::{Pane, Size};
use crate::store::lesson::Files;
use crate::store::options::Options;
use crate::store::playback::Speed;
use crate::store::prefs::{Depth, StopAt, Theme};
use crate::store::saved_run::SavedRun;
use crate::store::view::Fold;
use cluster::input::Input;
use cluster::view::HostStage;
use raft_core::ProbeStrategy;
use timeline::Kind;

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    Time(Time),
    Select(Select),
    Client(Client),
    Command(Command),
    Run(Run),
    Study(Study),
    View(View),
    Export(Export),
    /// New options of the host page. `true` starts another run, `false` only changes how this one looks.
    Options(Box<Options>, bool),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Time {
    /// Real time since the last frame, ms.
    Elapsed(f64),
    TogglePlay,
    /// One step forward; `StopAt` says how far.
    Step,
    Back,
    Seek(usize),
    /// To the opening position; from there to position 0.
    Home,
    End,
    /// Forward to the next event that the filter matches.
    NextMatch,
    /// Back to the previous one.
    PrevMatch,
    /// Which events `NextMatch` and `PrevMatch` look for and the strip shows. `None`: the strip shows everything, and they go to whatever
    /// changes the story (a role, a commit, a rejection, a crash, ...).
    SetEventFilter(Option<Kind>),
    Faster,
    Slower,
    SetSpeed(Speed),
    /// Run until a node's host has completed a stage.
    RunTo(u64, HostStage),
    /// A key of a presenter remote: the next card of a lesson (`true`) or the previous one; without a lesson, a step.
    Remote(bool),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Select {
    Node(Option<u64>),
    /// A press on a node in a picture.
    Press(u64),
    /// A digit key: an answer to the open question, or else a node.
    Number(u64),
    Message(Option<u64>),
    /// The next message in flight in order of sending; after the last one the first.
    NextMessage,
    /// What the pointer rests on.
    Hover(Option<Hover>),
    /// The follower whose Progress is shown in full.
    Follower(Option<u64>),
    /// Moves a node to the next side of the partition that is being picked.
    Side(u64),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Client {
    /// Edits the text of the proposal.
    Draft(String),
    /// Proposes the drafted text, or the suggestion if there is none.
    ProposeDraft,
    Propose {
        /// `None`: the leader, or else the first node that runs.
        via: Option<u64>,
        /// A key-value command.
        text: String,
    },
    /// Edits the request of the client panel.
    Edit(Edit),
    /// Sends that request.
    Ask,
}

/// What a person does to the cluster.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    Input(Box<Input>),
    Heal,
    Divide,
    /// Membership changes as typed, proposed together: `v4 r3`.
    ChangeMembers(String),
    /// A number or range of the settings, as typed.
    Set(&'static str, String),
    /// A key that acts on the selected node or message.
    OnSelected(Verb),
}

/// Which run is shown.
#[derive(Clone, Debug, PartialEq)]
pub enum Run {
    /// Starts a built-in scenario, by id.
    Load(String),
    /// Restarts the opening scenario with this many nodes.
    SetNodes(u64),
    SetSeed(u64),
    /// The seed as typed.
    SeedText(String),
    /// Restarts the scenario with this probe strategy.
    SetProbe(ProbeStrategy),
    /// Restarts the opening scenario with its defaults; can be undone.
    Fresh,
    /// Undoes the last action; without one, returns to the run that this one replaced.
    Undo,
    Redo,
    /// Branches off here: the recorded future is kept as a branch, and is not replayed.
    Fork,
    /// The saved runs, read from the browser's storage.
    SavedRuns(Vec<SavedRun>),
    /// Opens a saved run, by name.
    Reopen(String),
    SwitchBranch(usize),
    OpenScript,
    ScriptText(String),
    /// Writes the current run into the script panel.
    TakeScript,
    /// A script was dropped, chosen or fetched. `true` opens it at once, `false` only shows its text.
    ScriptLoaded(String, bool),
    /// The key of the notice that says why, and the name of the file.
    FileUnreadable(&'static str, String),
    /// Fetches and opens a lesson, a challenge or a script at an address.
    OpenSource(String),
    SourceMissing(String),
    /// Runs every probe strategy on the logs of the opening.
    CompareStrategies,
    /// Shows a branch next to this run, or none.
    CompareBranch(Option<usize>),
}

/// Lessons and challenges.
#[derive(Clone, Debug, PartialEq)]
pub enum Study {
    /// Fetches the files of a lesson or challenge and begins it.
    Open(String),
    /// Opens a step of a path; without a number the next one for this learner.
    Follow(String, Option<usize>),
    Start(Box<Files>),
    /// Its files could not be fetched.
    Missing(String),
    /// The texts of the lesson with this id in another language, by tag.
    Translated(String, &'static str, String),
    /// The next card (`true`), or the one before.
    Turn(bool),
    Answer(String),
    Hint,
    /// Shows the right answer, or plays the worked solution.
    ShowSolution,
    /// Ends the lesson; the run stays.
    Leave,
    /// Resumes the lesson that was left.
    Return,
    First,
    /// Deletes the learning progress; has to be pressed twice.
    DeleteProgress,
}

#[derive(Clone, Debug, PartialEq)]
pub enum View {
    Theme(Theme),
    Locale(Locale),
    Depth(Depth),
    /// Where a step stops.
    Stop(StopAt),
    /// Opens a panel, or closes it if it is open.
    Open(Dialog),
    Close,
    Fold(Fold),
    Dismiss(u32),
    /// Closes or deselects one thing at a time: panel, message, node.
    Leave,
    /// Toggles the view for an audience: only the logs, the sentence and the strip.
    Present,
    /// Toggles a black screen.
    Black,
    Big,
    /// Toggles a strip of time that is tall enough to read.
    TimeBig,
    /// Zooms the strip in (1) or out (-1).
    ZoomTime(i8),
    /// Whether clicking a stage crashes the node after it, rather than running until it is completed.
    CrashMode(bool),
    /// Focuses the field for a proposal.
    FocusValue,
    /// Opens the speaker's window, or brings it to the front.
    Speaker,
    Resized(Pane, Size),
    /// Shows a notice with this key: the result of something done outside of the store.
    Notify(&'static str),
    /// Of several files only the one with this name was opened.
    OnlyOpened(String),
}

macro_rules! groups {
    ($($group:ident),*) => { $(
        impl From<$group> for Action {
            fn from(action: $group) -> Self {
                Action::$group(action)
            }
        }
    )* };
}
groups!(Time, Select, Client, Command, Run, Study, View, Export);

impl From<Input> for Action {
    fn from(input: Input) -> Self {
        Action::Command(Command::Input(Box::new(input)))
    }
}

/// What the pointer rests on. Everything that shows the same thing is highlighted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hover {
    Node(u64),
    Message(u64),
    Cell { node: u64, index: u64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Export {
    Svg,
    Png,
    /// The current moment as text, to the clipboard.
    Text,
    /// The text of the script panel, as a file.
    Script,
    /// The result of a challenge as a link, to the clipboard.
    Result,
    /// The learning progress, as a file.
    LessonProgress,
    /// The current moment on the full page, in a new window.
    Whole,
    /// The run as a script, as a file.
    Run,
    /// The current moment as a link or a snippet, to the clipboard.
    Share(Shared),
}

/// The form in which the current moment is shared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shared {
    Link,
    /// An `<iframe>`.
    Frame,
    /// A `<raft-glass>` element.
    Tag,
}

/// What a key does to the selected node or message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    Crash,
    Restart,
    TimeOut,
    Isolate,
    Deliver,
    Drop,
}

/// A panel. It replaces the story column, the selected node or the whole page, but never the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// This run, the look of the page, and links to the rarer panels.
    Menu,
    Keys,
    /// What the marks of the picture mean.
    Marks,
    /// Opens a script, a trace, a link or the logs of an etcd.
    Script,
    Settings,
    Requests,
    Present,
    /// Probe strategies, and this run next to a branch.
    Compare,
    /// Links, partitions and network faults.
    Network,
    /// The rarer actions on the selected node.
    Node,
    /// Speed, step size, event filter.
    Pace,
    Library,
    Share,
}
