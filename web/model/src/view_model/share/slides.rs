//! Pictures for slides: the form, and one picture for each key step or sentence.
mod caption;

pub use caption::CaptionLineVm;

use crate::action::View;
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::prefs::Prefs;
use crate::store::sizes::Size;
use crate::store::slides::{MAX_PICTURES, SlidesAction, Status};
use crate::view_model::labels::Choice;
use crate::view_model::logs::{LogsVm, logs};
use crate::view_model::rich_text::plain;
use crate::view_model::timeline_pane::{TimelineVm, timeline, tracks};
use crate::view_model::{narration, script, settings};
use std::rc::Rc;

/// The size of a picture in CSS pixels.
pub const SLIDE: Size = Size::new(1280.0, 720.0);
/// The height of the caption, which is at the bottom.
pub const CAPTION_HEIGHT: f64 = 116.0;
/// The space on both sides of the caption and the sequence diagram.
pub const SIDE_MARGIN: f64 = 20.0;
/// The height of the sequence diagram, which is between the logs and the caption.
const SEQUENCE_HEIGHT: f64 = 220.0;

/// The form in the share panel.
#[derive(Clone, Debug, PartialEq)]
pub struct SlidesFormVm {
    /// What the archive contains, and its limit.
    pub help: String,
    /// Whether each key step or each sentence gets a picture.
    pub sizes: Vec<Choice>,
    pub from: EventFieldVm,
    pub to: EventFieldVm,
    /// The number of the current event, which a button copies into a field.
    pub current_event: usize,
    /// While the export runs, the percentage and its description.
    pub progress: Option<(usize, String)>,
    pub status: String,
}

/// A field for an event number.
#[derive(Clone, Debug, PartialEq)]
pub struct EventFieldVm {
    pub text: String,
    /// The event that applies if the field is empty.
    pub default: usize,
}

/// Builds the form, if this page can make archives.
pub fn form(store: &Store) -> Option<SlidesFormVm> {
    let (state, part) = (&store.view.slides, store.screen().default_slide_part());
    let field = |text: &String, position: &usize| EventFieldVm {
        text: text.clone(),
        default: store.screen().event_at(*position),
    };
    let message = store.screen().slides_message();
    let size = |(key, on)| Choice {
        label: store.text(key),
        selected: state.has_every_sentence == on,
        action: View::Slides(SlidesAction::EverySentence(on)).into(),
    };
    store.view.has_packager.then(|| SlidesFormVm {
        sizes: [(keys::SLIDES_KEY_STEPS, false), (keys::SLIDES_SENTENCES, true)].map(size).to_vec(),
        help: match store.study.lesson {
            Some(_) => store.text(keys::SLIDES_LESSON_HELP),
            None => store.fill(keys::SLIDES_HELP, args![limit = MAX_PICTURES]),
        },
        from: field(&state.from, part.start()),
        to: field(&state.to, part.end()),
        current_event: store.screen().event_at(store.position()),
        progress: match state.status {
            Status::Running { count, percent } => {
                Some((percent, store.fill(keys::SLIDES_PROGRESS, args![count])))
            }
            _ => None,
        },
        status: message.map_or_else(String::new, |(key, args)| store.fill(key, &args)),
    })
}

/// One picture.
#[derive(Clone, Debug, PartialEq)]
pub struct SlideVm {
    /// The name of its files, without the extension. The names sort in the order of the run.
    pub name: String,
    pub prefs: Prefs,
    pub logs: Rc<LogsVm>,
    /// The height of the area for the logs, which is at the top.
    pub logs_height: f64,
    pub sequence_diagram: Option<Rc<TimelineVm>>,
    /// The caption as plain text.
    pub caption: String,
    pub caption_lines: Vec<CaptionLineVm>,
}

/// Builds the picture with this number from a store that is set up for slides.
pub(crate) fn picture(store: &Store, number: usize, logs_warning: Option<String>) -> SlideVm {
    let (scene, view) = (store.scene(), &store.view);
    let sequence_diagram = view.presentation.tall_timeline.then(|| {
        let width = SLIDE.width - 2.0 * SIDE_MARGIN;
        // A picture has no tracks for branches, so the diagram gets their height too.
        let height = SEQUENCE_HEIGHT + f64::from(tracks::height(scene, view));
        let (playback, selection) = (&store.playback, &store.selection);
        Rc::new(timeline(scene, playback, selection, &store.study, view, width, height))
    });
    let sequence_height = sequence_diagram.as_ref().map_or(0.0, |_| SEQUENCE_HEIGHT);
    let logs_height = SLIDE.height - CAPTION_HEIGHT - sequence_height;
    let narration = narration::narration(scene, store.screen(), &store.playback, &store.selection);
    let headline = plain(&narration.headline);
    let notes = [
        settings::disabled_rules_warning(scene),
        logs_warning,
        script::caption(scene).filter(|_| !narration.is_authored),
    ];
    let note = Vec::from_iter(notes.into_iter().flatten()).join(" ");
    SlideVm {
        name: format!("{:03}", number),
        prefs: view.prefs,
        logs: Rc::new(logs(store, Size::new(SLIDE.width, logs_height))),
        logs_height,
        sequence_diagram,
        caption: format!("{headline} {note}").trim().replace('\n', " "),
        caption_lines: caption::lay_out(&headline, &note),
    }
}
