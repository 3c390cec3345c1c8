//! The modes of the app, and the table that says what each of them offers.
//!
//! ```text
//! Store -> Mode -> Offers -> reducer, keyboard, view models, layout and style sheets
//! ```
//!
//! A [`Mode`] says where the app is shown, what runs in it, and how much room it has. [`Offers`] is
//! plain data that follows from the mode alone. Other code reads the offers instead of asking
//! whether the app is embedded or presenting, so a rule is changed in one place.
//!
//! `web/src/app/layout/record.txt` lists the result for each mode.

mod actions;
mod classes;
pub mod embedding;
mod lecture;
mod page;
mod panels;
mod size;
mod study;
mod time;

pub use actions::ActionOffers;
pub use lecture::{LectureOffers, SlideListPlace};
pub use page::{PageLayout, PageOffers, PresentedNetwork, SourceLayout, SwitchForm, Tabs};
pub use panels::{PanelOffers, PanelSet};
pub use size::{Measures, PageSize};
pub use study::{GoalActions, StudyOffers};
pub use time::{EmbeddedTimeline, TimeOffers};

use embedding::EmbedOptions;

/// How the app is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Surface {
    /// The full app, with its header and side panel.
    App,
    Presentation,
    Embed,
    EmbeddedPresentation,
}

/// What surrounds the app.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Host {
    /// The app is a whole page of the site.
    Site,
    /// The app is an element of another page.
    Page,
    /// A SCORM package, which contains only the files that its activity needs.
    Package,
}

/// What runs in the app.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    /// The run that the app opens by default, before the user has stepped or acted in it.
    Start,
    FreePlay,
    /// A question of Predict during free play, or its feedback.
    Prediction,
    /// A question of a practice set, or its feedback.
    PracticeQuestion,
    /// A practice set is playing the consequences of an answer, away from the question's step.
    PracticeDetour,
    PracticeResult,
    /// A card of a lesson that has neither a question nor the goal.
    Card,
    Question,
    Goal,
}

/// What acts on the cluster at the current step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Drive {
    /// Only the user or a script, so the cluster comes to rest after each action.
    Actions,
    RandomFaults,
    /// With or without random faults.
    SteadyWrites,
}

impl Drive {
    pub(crate) fn runs_by_itself(self) -> bool {
        self != Drive::Actions
    }
}

/// The slide of a lecture that is on screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slide {
    /// A card of a lesson, or a script.
    OnPath,
    /// A step of a run with the lecturer's caption.
    Step,
    /// A slide without a diagram. It covers the activity.
    Title,
}

/// Everything that decides what the screen offers.
#[derive(Clone, Copy, Debug)]
pub struct Mode<'a> {
    pub surface: Surface,
    pub host: Host,
    pub activity: Activity,
    pub drive: Drive,
    pub slide: Option<Slide>,
    pub size: PageSize,
    pub options: &'a EmbedOptions,
    /// Whether the run is a simulated cluster, as opposed to a trace or an etcd test script.
    pub is_simulated: bool,
    pub has_tall_timeline: bool,
    /// Whether an action of the start page is being shown, and the user has only watched so far.
    pub is_demonstrating: bool,
    /// The panels that the solution of the open goal needs. An embed has a button for each.
    pub goal_panels: PanelSet,
}

/// What a mode shows and allows. It does not say which panel is open or which node is selected,
/// because that is state of the store.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Offers {
    pub actions: ActionOffers,
    pub panels: PanelOffers,
    pub page: PageOffers,
    pub time: TimeOffers,
    pub study: StudyOffers,
    pub lecture: LectureOffers,
}

impl Surface {
    pub fn new(is_embedded: bool, is_presenting: bool) -> Self {
        match (is_embedded, is_presenting) {
            (false, false) => Surface::App,
            (false, true) => Surface::Presentation,
            (true, false) => Surface::Embed,
            (true, true) => Surface::EmbeddedPresentation,
        }
    }

    fn is_presenting(self) -> bool {
        match self {
            Surface::Presentation | Surface::EmbeddedPresentation => true,
            Surface::App | Surface::Embed => false,
        }
    }

    fn is_embedded(self) -> bool {
        match self {
            Surface::Embed | Surface::EmbeddedPresentation => true,
            Surface::App | Surface::Presentation => false,
        }
    }
}

/// The groups of activities that most rules treat alike.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Course {
    None,
    Practice,
    Lesson,
}

impl Activity {
    fn course(self) -> Course {
        match self {
            Self::Start | Self::FreePlay | Self::Prediction => Course::None,
            Self::PracticeQuestion | Self::PracticeDetour | Self::PracticeResult => {
                Course::Practice
            }
            Self::Card | Self::Question | Self::Goal => Course::Lesson,
        }
    }

    fn has_predict_card(self) -> bool {
        match self {
            Self::Prediction | Self::PracticeQuestion | Self::PracticeResult => true,
            Self::Start | Self::FreePlay | Self::PracticeDetour => false,
            Self::Card | Self::Question | Self::Goal => false,
        }
    }

    fn has_question(self) -> bool {
        match self {
            Self::Prediction | Self::PracticeQuestion | Self::Question => true,
            Self::Start | Self::FreePlay | Self::PracticeDetour | Self::PracticeResult => false,
            Self::Card | Self::Goal => false,
        }
    }
}

impl Mode<'_> {
    pub fn offers(&self) -> Offers {
        let actions = ActionOffers::of(self);
        Offers {
            actions,
            panels: PanelOffers::of(self, &actions),
            page: PageOffers::of(self, &actions),
            time: TimeOffers::of(self),
            study: StudyOffers::of(self, &actions),
            lecture: LectureOffers::of(self),
        }
    }

    fn is_studying(&self) -> bool {
        self.activity.course() != Course::None
    }

    fn is_in_lesson(&self) -> bool {
        self.activity.course() == Course::Lesson
    }

    fn is_on_own_slide(&self) -> bool {
        match self.slide {
            Some(Slide::Step | Slide::Title) => true,
            Some(Slide::OnPath) | None => false,
        }
    }

    /// Returns whether a presentation of the full app shows free play, with room for its toolbar.
    fn presents_free_play(&self) -> bool {
        let is_free = !self.is_studying() && self.slide.is_none();
        self.surface == Surface::Presentation && is_free && !self.size.is_small()
    }

    /// Returns whether an embed shows a run with its narration, and not a card or a slide.
    fn embeds_run(&self) -> bool {
        let has_card =
            self.is_studying() || self.activity.has_predict_card() || self.is_on_own_slide();
        self.surface == Surface::Embed && !has_card
    }
}
