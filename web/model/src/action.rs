//! Every action that the user, the clock or the host page can dispatch.
//!
//! Actions are grouped by topic. The store has one reducer per group, which matches it
//! exhaustively, so a forgotten case does not compile.

mod export;
mod figure;
mod lecture;
mod panel;
mod study;
mod view;

use crate::store::base::options::Options;
use crate::store::base::saving::SaveProblem;
use crate::store::base::speed::Speed;
use crate::store::run::client::RequestEdit;
use crate::store::run::compare::variation::Change;
use crate::store::run::faults::partition::Side;
use crate::store::run::selection::SourcePicture;
use crate::store::storage::saved_run::SavedRun;
use crate::store::study::lesson_progress::LessonProgress;
use crate::subject::Diagram;
use causes::calls::SourceTarget;
use causes::route::Stop;
use causes::why::Watch;
use cluster::input::Input;
use cluster::view::HostStage;
use diagram::Point;
use diagram::meaning::Named;
use diagram::request::layers::Layer;
pub use diagram::request::selection::Hover;
use raft_core::ProbeStrategy;
use std::ops::RangeInclusive;
use timeline::EventFilter;

pub use causes::calls::Stride;
pub use causes::tables::Table;
pub use export::{Export, ShareFormat};
pub use figure::{FigureAction, RangeEnd};
pub use lecture::{Addition, EditedText, Lecture, SlideEdit, TextField};
pub use panel::Panel;
pub use study::{Deletion, Predict, Study};
pub use timeline::Direction;
pub use view::{View, Zoom};

/// An input to [`Store::reduce`](crate::store::Store::reduce).
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    Time(Time),
    Select(Select),
    Code(Code),
    Why(Why),
    Client(Client),
    Command(Command),
    Run(Run),
    Study(Study),
    Lecture(Lecture),
    Predict(Predict),
    View(View),
    Figure(FigureAction),
    Export(Export),
    /// The host page changed the options. If `is_new_run` is false, only the appearance and the
    /// speed change.
    SetOptions {
        options: Box<Options>,
        is_new_run: bool,
    },
}

/// Actions that move through the run or control playback.
#[derive(Clone, Debug, PartialEq)]
pub enum Time {
    /// Real time has passed since the last animation frame, in milliseconds.
    Elapsed(f64),
    TogglePlay,
    /// Steps forward. The [`StopAt`] preference sets how far.
    Step,
    /// Steps back. The [`StopAt`] preference sets how far.
    Back,
    /// Jumps to this position.
    Seek(usize),
    /// Jumps to the step whose number the user has typed.
    SeekText(String),
    /// Jumps back to the position at which the run opened, or from there to position 0.
    Home,
    /// Jumps to the last recorded position.
    End,
    /// Jumps to the next event that matches the event filter.
    NextMatch,
    /// Jumps to the previous event that matches the event filter.
    PrevMatch,
    /// Sets which events `NextMatch` and `PrevMatch` search for and the timeline shows. With
    /// `None`, the timeline shows all events and the search stops at any notable one, such as a
    /// role change, commit, rejection or crash.
    SetEventFilter(Option<EventFilter>),
    /// Runs on from the end of the run until a follower rejects a `MsgApp`.
    SkipToRejection,
    /// Runs ten seconds of virtual time ahead at full speed.
    Skip,
    /// Runs the next part of those seconds.
    ContinueSkip,
    /// Jumps to the last step up to this virtual time, in milliseconds.
    SeekTime(u64),
    Faster,
    Slower,
    SetSpeed(Speed),
    /// Runs until the node's application has completed this stage of handling a `Ready`.
    RunToStage {
        node: u64,
        stage: HostStage,
    },
    /// A button on a presentation clicker was pressed. In a lesson it shows the next or previous
    /// card, and otherwise it steps.
    Clicker(Direction),
}

/// Actions that change the selection.
#[derive(Clone, Debug, PartialEq)]
pub enum Select {
    /// Selects the node with this ID, or clears the selection.
    Node(Option<u64>),
    /// The user clicked this node in a diagram.
    ClickNode(u64),
    /// The user opened the context menu of this node at this point of the app, in CSS pixels.
    OpenMenu(u64, Point),
    CloseMenu,
    /// The user pressed a digit key. It answers the open question if there is one, and otherwise
    /// selects a node.
    Digit(u64),
    /// Selects the message with this ID, or clears the selection.
    Message(Option<u64>),
    /// Selects a message in the sequence diagram. Unless it is in flight, first seeks to the
    /// position at which it was `sent`.
    SentMessage {
        id: u64,
        sent: usize,
    },
    /// Selects the next message in flight, in the order of sending, and wraps around.
    NextMessage,
    /// Chooses whose controls the list of links shows.
    Link(LinkChoice),
    /// The user clicked the link between these nodes in the drawing of the network.
    ClickLink(u64, u64),
    /// The pointer entered or left something that can be highlighted.
    Hover(Option<Hover>),
    /// Shows as many entries of this fold as fit, until the position changes.
    Expand(RangeInclusive<u64>),
    /// Chooses the diagram of the main pane.
    Diagram(Diagram),
    /// Shows a layer of the diagram if the flag is set, or else hides it.
    Layer(Layer, bool),
    /// Hides the layers that the current write, election or repair does not need.
    OnlySubject,
    EveryLayer,
    /// Adds this node to the diagram's focus, or removes it.
    ToggleFocus(u64),
    /// The same for the selected node.
    ToggleFocusOfSelected,
    /// Shows the probes of Backoff up to the one with this number. `None` shows all.
    Probe(Option<usize>),
    /// Makes this follower the focus of the Backoff diagram.
    BackoffOf(u64),
    /// Selects the follower whose Progress is shown in detail.
    Follower(Option<u64>),
    /// Pins the Node tab to this node. With `None`, the tab shows the node that acted in each step.
    Inspect(Option<u64>),
    /// Selects the field of the Node tab with this dotted path, such as `raftLog.unstable.offset`,
    /// and expands it and its ancestors. `None` clears the selection.
    Field(Option<String>),
    /// Selects a visible row of the Node tab. `expand` shows or hides its children.
    FieldRow {
        path: String,
        expand: Option<bool>,
    },
    /// Moves this node to one side of the partition in the partition editor, or removes it from
    /// that side.
    ToggleSide(u64, Side),
    /// Sets whether the partition editor cuts only the links from side A to side B.
    OneWay(bool),
}

/// An item in the list of links.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkChoice {
    /// Both directions between two nodes.
    Between(u64, u64),
    All,
}

/// What a setting applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    Cluster,
    Node(u64),
    /// One direction of a link.
    Link {
        from: u64,
        to: u64,
    },
}

/// Actions of the source view and its search.
#[derive(Clone, Debug, PartialEq)]
pub enum Code {
    /// Pauses, seeks to `position` and shows the source of `subject`.
    Open {
        position: usize,
        subject: SourceTarget,
    },
    /// Shows the line of the Ready loop for this stage. With a `direction`, first moves to the next
    /// or previous step in which the current step's node completes the stage.
    OpenStage {
        stage: HostStage,
        direction: Option<Direction>,
    },
    /// Shows the call that queued the first message or entry of the current step's stage.
    OpenOrigin,
    /// Shows a field, such as `n1.trk`, in the Node tab.
    OpenField(String),
    /// Opens the run, step and call or field in the query of a link from the etcd map.
    OpenExample(String),
    /// Opens an example run that takes the `if` or `match` branch with this `index` in `function`.
    OpenBranch {
        function: &'static str,
        index: usize,
    },
    /// Returns from the example of a branch to the user's own run and call.
    LeaveExample,
    /// Returns from the example of a branch to the example that the search has opened.
    ReturnToFound,
    Close,
    /// Moves the cursor to the next or previous line that ran, as a debugger does.
    Move(Stride, Direction),
    /// Moves to the next or previous call that handles the followed entry or election.
    Follow(Direction),
    /// Keeps this picture beside the source until that is closed.
    ShowPicture(SourcePicture),
    /// Shows or hides the folded lines.
    ToggleFolds,
    /// Opens the source and its search. With `None`, the search keeps its last query.
    Search(Option<String>),
    /// Expands the search result with the index `name`, and selects its `row`. `None` selects its
    /// default row.
    SelectResult {
        name: usize,
        row: Option<usize>,
    },
    /// Asks for the selected result to be opened as soon as it is known.
    SubmitSearch,
    /// Replays some more steps for the search.
    ContinueSearch,
    CloseSearch,
}

/// Actions of the Why panel and of the routes of messages.
#[derive(Clone, Debug, PartialEq)]
pub enum Why {
    /// Pauses and explains the current value of a variable.
    Ask(Watch),
    /// Pauses and shows the definition of a value that has no causes to show.
    Define(Named),
    /// Seeks to the next or previous change of the variable, and explains the value there.
    Adjacent(Direction),
    /// Selects the row with this index and seeks to its step. If both are already done, opens its
    /// source.
    Row(usize),
    /// Seeks to a stop on a message's route, and opens its source.
    Stop(Stop),
    /// Shows or hides the chain of causes with its code.
    ToggleChain,
    /// Shows more causes.
    More,
    /// Continues the search for causes, which runs in short slices.
    Continue,
    Close,
}

/// Actions that edit or send client requests.
#[derive(Clone, Debug, PartialEq)]
pub enum Client {
    /// Replaces the text of the proposal field.
    Draft(String),
    /// Proposes the drafted text, or the suggested value if the draft is empty.
    ProposeDraft,
    /// Proposes a value without using the draft.
    Propose {
        /// The node that receives the proposal. `None` means the leader, or the first running node
        /// if there is no leader.
        via: Option<u64>,
        /// The key and value, such as `x=1`.
        text: String,
    },
    /// Replaces the text of the field for several membership changes.
    DraftChanges(String),
    /// Edits one field of the request in the client panel.
    Edit(RequestEdit),
    /// Sends the request in the client panel.
    SendRequest,
}

/// Actions that change the simulated cluster.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// Applies a simulator input.
    Input(Box<Input>),
    /// Repairs the network's faults, and keeps the user's settings of all links.
    Heal,
    /// Partitions the network as set up in the partition editor.
    Partition,
    /// Proposes the typed membership changes together, for example `v4 r3`.
    ChangeMembership(String),
    /// Changes the setting `name` to the typed number or range.
    Set { scope: Scope, name: &'static str, text: String },
    /// Applies a keyboard shortcut to the selected node or message.
    OnSelected(Shortcut),
    /// Makes a follower's log diverge, and plays the rejection and the backoff.
    CauseRejection,
    /// Lets two nodes time out together, and plays their election until the votes are split.
    CauseSplitVote,
    /// Sets the number of steady writes per second. 0 stops them.
    Load(u64),
    /// Starts or stops causing random faults. An open fault is still repaired.
    ToggleRandomFaults,
    /// Turns the virtual clock off, so that no timer expires, or on again.
    StopTimers(bool),
    /// Returns to the step at which the start page's run opens, and plays one of the start page's
    /// actions.
    Start(StartAction),
}

/// An action of the start page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StartAction {
    /// Plays until the pending proposal is applied.
    FollowProposal,
    /// Heals the partition, and plays until the follower's stale tail is replaced.
    Reconnect,
    /// Crashes the leader, and plays until another one is elected.
    CrashLeader,
}

/// Actions that choose which run or branch is shown.
#[derive(Clone, Debug, PartialEq)]
pub enum Run {
    /// Starts the built-in scenario with this ID.
    LoadScenario(String),
    /// Like `LoadScenario`, but with the seed that the scenario was written for, and at its first
    /// caption.
    OpenScenario(String),
    /// Replaces a rule's story with a run of the same commands in which the rule is on.
    TurnRuleOn,
    /// Plays the scenario that takes every transition of `Progress`, with the Progress tab open.
    WatchTransitions,
    /// Plays a new cluster of five nodes under steady writes.
    LetItRun,
    /// Restarts the default scenario with this number of nodes.
    SetNodes(u64),
    /// Starts an empty cluster with the current settings and these hosts.
    NewCluster(Hosts),
    /// Restarts the scenario with this seed.
    SetSeed(u64),
    /// Parses the typed seed and restarts the scenario with it.
    SeedText(String),
    /// Restarts the scenario with this probe strategy.
    SetProbe(ProbeStrategy),
    /// Returns to the start page, or in an embed to the default scenario. This can be undone.
    Reset,
    /// Returns to the step at which the current cluster or scenario opened, without the user's
    /// actions. This can be undone.
    StartOver,
    /// Replays the actions of a run from an earlier simulator version under today's. This can be
    /// undone.
    ReplayInCurrentVersion,
    /// Returns to the step at which an embed has opened, and discards the reader's actions.
    ReturnToOpening,
    /// Undoes the last command. If there is none, returns to the previous run.
    Undo,
    /// Works like [`Self::Undo`], but never undoes an edit of a lecture.
    UndoInRun,
    Redo,
    /// Starts a new branch here. The recorded steps after this position stay on the old branch and
    /// are not replayed.
    Fork,
    /// The saved runs and the progress of all tabs have been read from browser storage.
    SavedWorkLoaded {
        runs: Vec<SavedRun>,
        progress: LessonProgress,
        /// Whether the storage has other work, such as the answers to an exercise.
        has_items: bool,
    },
    /// A save has failed.
    SaveProblem(SaveProblem),
    /// Opens the saved run with this name.
    Reopen(String),
    /// Plays more of the long saved run that is being restored.
    ContinueRestore,
    /// Reads some more steps of a long run for its history.
    ContinueHistory,
    /// Stops restoring a long saved run, and keeps it among the saved runs.
    CancelRestore,
    /// Switches to the branch with this index.
    SwitchBranch(usize),
    /// Opens the text in the script panel as a new run.
    OpenScript,
    /// Replaces the text in the script panel.
    ScriptText(String),
    /// Writes the current run into the script panel as a script.
    CopyRunToScript,
    /// Brings back the typed text that a file or a run has replaced in the script panel.
    RestoreScriptText,
    /// A script was dropped, chosen or fetched. Unless `open_now` is set, it is only shown in the
    /// script panel, or imported if it is a file of exported work.
    ScriptLoaded {
        text: String,
        open_now: bool,
    },
    /// Adds the work in an exported file to the user's.
    ImportWork(String),
    /// A dropped or chosen file could not be opened.
    FileUnreadable(FileError),
    /// Fetches and opens the lesson, challenge or script at this URL.
    OpenSource(String),
    /// Nothing could be fetched from this URL.
    SourceMissing(String),
    /// The solver has found that Raft cannot produce the puzzle `logs`.
    ImpossibleLogs {
        logs: String,
        reason: String,
    },
    /// Pauses and opens the Backoff diagram for the backoff that the narration is about.
    CompareStrategies,
    /// Shows the branch with this index next to the current run. `None` ends the comparison.
    CompareBranch(Option<usize>),
    /// Replays the run's actions with one setting changed. `None` ends the comparison.
    CompareSetting(Option<Change>),
    /// Replays some more steps for that comparison.
    ContinueComparison,
    /// Makes the run with the other setting the current one.
    OpenCompared,
}

/// The reason why dropped or chosen files could not be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileError {
    pub kind: FileErrorKind,
    /// The name of the file. Empty for [`FileErrorKind::NoFile`].
    pub name: String,
}

/// What is wrong with a dropped or chosen file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileErrorKind {
    /// The file is a trace that exceeds its limit.
    TooLarge,
    /// The file is not a trace, and is larger than even a trace can be.
    ScriptTooLarge,
    /// More files were dropped than the app reads.
    TooMany,
    /// The browser cannot read the file or the directory.
    Unreadable,
    /// The file has nothing but white space.
    Empty,
    /// The file is binary.
    NotText,
    /// The file is text in an unsupported legacy encoding.
    NotUtf8,
    /// The file is part of an etcd data directory, which the logs page opens.
    EtcdWal,
    /// The file is a lesson script, but an editor has added `.txt` to its name.
    DoubleExtension,
    /// Only hidden or system files were dropped, or none at all.
    NoFile,
}

impl From<script::DecodeError> for FileErrorKind {
    fn from(error: script::DecodeError) -> Self {
        match error {
            script::DecodeError::Binary => Self::NotText,
            script::DecodeError::NotUtf8 => Self::NotUtf8,
        }
    }
}

/// Implements `From<Group> for Action` for each group of actions.
macro_rules! groups {
    ($($group:ident),*) => { $(
        impl From<$group> for Action {
            fn from(action: $group) -> Self {
                Action::$group(action)
            }
        }
    )* };
}
groups!(Time, Select, Code, Why, Client, Command, Run, Study, Lecture, Predict, View, Export);

impl From<FigureAction> for Action {
    fn from(action: FigureAction) -> Self {
        Action::Figure(action)
    }
}

impl From<Input> for Action {
    fn from(input: Input) -> Self {
        Action::Command(Command::Input(Box::new(input)))
    }
}

/// A keyboard shortcut that acts on the selected node or message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shortcut {
    Crash,
    Restart,
    Campaign,
    Isolate,
    Deliver,
    Drop,
}

/// The settings of the hosts that only a new cluster can have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hosts {
    pub bootstrap: bool,
    pub is_server: bool,
}
