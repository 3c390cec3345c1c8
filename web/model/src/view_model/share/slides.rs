//! Pictures for slides: the form, and the picture of a step or a card.
mod caption;
mod paragraph;

pub use caption::CaptionLineVm;
pub use paragraph::LineStyle;
pub use paragraph::SpanStyle;

use super::handout::SlideTextVm;
use crate::action::View;
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::base::prefs::Prefs;
use crate::store::screen::network::NetworkPlace;
use crate::store::screen::sizes::Size;
use crate::store::screen::slides::{MAX_PICTURES, Output, SlidesAction, Status};
use crate::view_model::Scene;
use crate::view_model::inspect::inside::{self, InsideVm};
use crate::view_model::labels::Choice;
use crate::view_model::lecture::TitleSlideVm;
use crate::view_model::lecture::drawing::{SlideDrawingVm, slide_drawing};
use crate::view_model::menu::{script, settings};
use crate::view_model::narration;
use crate::view_model::network::drawing::network_of_size;
use crate::view_model::page::main_pane::main_pane;
use crate::view_model::playback::timeline::{TimelineVm, timeline, tracks};
use crate::view_model::rich_text::plain;
use caption::Caption;
use diagram::Marks;
use diagram::{NetworkVm, Point};
use paragraph::Paragraph;
use std::rc::Rc;

/// The size of a picture in CSS pixels, unless its text needs more height.
pub const SLIDE: Size = Size::new(1280.0, 720.0);
/// The size of the diagram in the picture of a step, which has its caption at the bottom.
pub(super) const LOGS_ABOVE_CAPTION: Size = Size::new(SLIDE.width, 604.0);
/// The size of the diagram in the picture of a card. A presentation uses the same size, so the
/// diagram has the same layout in both.
pub(super) const LOGS_BESIDE_TEXT: Size = Size::new(860.0, SLIDE.height);
/// The space on both sides of the caption and the sequence diagram.
pub const SIDE_MARGIN: f64 = 20.0;
/// The height of the sequence diagram, which is between the logs and the caption.
const SEQUENCE_HEIGHT: f64 = 220.0;
/// The height of a tab's drawing, which is below the text.
pub const DRAWING_HEIGHT: f64 = 310.0;
pub(crate) const NETWORK_BELOW_TEXT: Size =
    Size::new(SLIDE.width - LOGS_BESIDE_TEXT.width - 2.0 * SIDE_MARGIN, DRAWING_HEIGHT);
/// The width of the network beside the logs. A presentation uses the same.
const NETWORK_WIDTH: f64 = 420.0;

/// The form in the share panel.
#[derive(Clone, Debug, PartialEq)]
pub struct SlidesFormVm {
    /// A help text that says what the archive contains and, for a run, at most how many pictures.
    pub help: String,
    /// The controls that choose the steps. `None` in a lecture, because all its slides are
    /// exported.
    pub part: Option<PartFormVm>,
    /// While the export runs, the percentage and its description.
    pub progress: Option<(usize, String)>,
    pub status: String,
}

/// The form that prints a lecture.
#[derive(Clone, Debug, PartialEq)]
pub struct PrintFormVm {
    pub has_answers: bool,
    pub is_running: bool,
    pub status: String,
}

/// The controls that choose the steps of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct PartFormVm {
    /// The choice between a picture for each key step and a picture for each headline.
    pub sizes: Vec<Choice>,
    pub from: StepFieldVm,
    pub to: StepFieldVm,
    /// The number of the current step, which a button copies into a field.
    pub current_step: usize,
}

/// A field for a step number.
#[derive(Clone, Debug, PartialEq)]
pub struct StepFieldVm {
    pub text: String,
    /// The step that applies if the field is empty.
    pub default: usize,
}

/// Builds the form, if this page can make archives.
pub fn form(store: &Store) -> Option<SlidesFormVm> {
    let is_own = store.view.slides.output == Output::Archive;
    let is_lecture = store.current_slide().is_some();
    store.view.has_packager.then(|| SlidesFormVm {
        help: match store.study.lesson {
            _ if is_lecture => store.text(keys::SLIDES_LECTURE_HELP),
            Some(_) => store.text(keys::SLIDES_LESSON_HELP),
            None => store.fill(keys::SLIDES_HELP, args![limit = MAX_PICTURES]),
        },
        part: (!is_lecture).then(|| part_form(store)),
        progress: match store.view.slides.status {
            Status::Running { count, percent } if is_own => {
                Some((percent, store.fill(keys::SLIDES_PROGRESS, args![count])))
            }
            _ => None,
        },
        status: if is_own { status(store) } else { String::new() },
    })
}

/// Builds the form that prints a lecture, if one is on screen. An embed cannot print, because the
/// browser would print its host page.
pub(super) fn print_form(store: &Store) -> Option<PrintFormVm> {
    let state = &store.view.slides;
    (store.current_slide().is_some() && store.offers().lecture.has_saved_lectures).then(|| {
        PrintFormVm {
            has_answers: !state.omits_answers,
            is_running: state.is_print() && matches!(state.status, Status::Running { .. }),
            status: if state.is_print() { status(store) } else { String::new() },
        }
    })
}

fn status(store: &Store) -> String {
    store.screen().slides_message().map(|(key, args)| store.fill(key, &args)).unwrap_or_default()
}

fn part_form(store: &Store) -> PartFormVm {
    let (state, part) = (&store.view.slides, store.screen().default_slide_part());
    let field =
        |text: &String, position: &usize| StepFieldVm { text: text.clone(), default: *position };
    let size = |(key, on)| Choice {
        label: store.text(key),
        selected: state.has_every_sentence == on,
        action: View::Slides(SlidesAction::EverySentence(on)).into(),
    };
    PartFormVm {
        sizes: [(keys::SLIDES_KEY_STEPS, false), (keys::SLIDES_SENTENCES, true)].map(size).to_vec(),
        from: field(&state.from, part.start()),
        to: field(&state.to, part.end()),
        current_step: store.position(),
    }
}

/// One picture.
#[derive(Clone, Debug, PartialEq)]
pub struct SlideVm {
    /// The name of the picture's files, without the extension. The names sort in the order of the
    /// run.
    pub name: String,
    pub prefs: Prefs,
    /// `None` on a title slide, and if `inside` takes its place.
    pub diagram: Option<Marks>,
    pub inside: Option<Rc<InsideVm>>,
    /// The drawing to the left of the logs.
    pub network: Option<Rc<NetworkVm>>,
    /// The area for the logs and that drawing, which is at the top left.
    pub logs_size: Size,
    pub sequence_diagram: Option<Rc<TimelineVm>>,
    pub drawing: Option<SlideDrawingVm>,
    /// The top left corner of the area for the caption, which takes the rest of the picture.
    pub caption_corner: Point,
    /// The caption as plain text.
    pub caption: String,
    pub caption_lines: Vec<CaptionLineVm>,
    /// In CSS pixels. It is that of [`SLIDE`], unless the caption is too long for that.
    pub height: i32,
}

/// Builds the picture of the current step, with its narration.
pub(crate) fn step_picture(store: &Store, number: usize, logs_warning: Option<String>) -> SlideVm {
    let scene = store.scene();
    let narration = narration::narration(scene, store.screen(), &store.playback, &store.selection);
    let notes = [
        settings::disabled_rules_warning(scene),
        logs_warning,
        script::caption(scene, scene.position()).filter(|_| !narration.is_authored),
    ];
    let note = Vec::from_iter(notes.into_iter().flatten()).join(" ");
    let text = [
        Paragraph::new(LineStyle::Headline, plain(&narration.headline)),
        Paragraph::new(LineStyle::Note, note),
    ];
    picture(store, number, &text, LOGS_ABOVE_CAPTION)
}

/// Builds the picture of the card or the captioned step on screen. If `slide` has an answer, the
/// picture shows the answer instead of the options.
pub(crate) fn slide_picture(store: &Store, number: usize, slide: &SlideTextVm) -> SlideVm {
    let mut text = vec![Paragraph::new(LineStyle::Headline, slide.title.clone())];
    text.extend(slide.warning.clone().map(|it| Paragraph::new(LineStyle::Note, it)));
    text.extend(Paragraph::all_of(&slide.body, LineStyle::Note));
    if let Some(answer) = &slide.answer {
        text.push(Paragraph::new(LineStyle::Strong, answer.verdict.clone()));
        text.extend(Paragraph::all_of(&answer.explanation, LineStyle::Note));
    } else {
        let options = (1..).zip(&slide.options);
        text.extend(
            options.map(|(number, it)| Paragraph::new(LineStyle::Note, format!("({number}) {it}"))),
        );
    }
    let size = if slide.has_body() { LOGS_BESIDE_TEXT } else { LOGS_ABOVE_CAPTION };
    let picture = picture(store, number, &text, size);
    match inside::of_card(store.scene(), store.screen(), &store.playback) {
        Some(drawing) => SlideVm { diagram: None, inside: Some(Rc::new(drawing)), ..picture },
        None => picture,
    }
}

/// Builds the picture of a title slide, which has only text.
pub(crate) fn title_picture(store: &Store, number: usize, slide: &TitleSlideVm) -> SlideVm {
    let mut text = vec![Paragraph::new(LineStyle::Title, slide.heading.clone())];
    text.extend(Paragraph::all_of(&slide.text, LineStyle::Headline));
    let entries = slide.entries.iter().map(|it| format!("{}   {}", it.number, it.title));
    text.extend(entries.chain(slide.more.clone()).map(|it| Paragraph::new(LineStyle::Note, it)));
    picture(store, number, &text, Size::new(SLIDE.width, 0.0))
}

/// Builds the picture with this number from a store that is set up for slides. `room` is the
/// area for the diagrams.
fn picture(store: &Store, number: usize, text: &[Paragraph], room: Size) -> SlideVm {
    let (scene, view) = (store.scene(), &store.view);
    let sequence_diagram = view.presentation.tall_timeline.then(|| {
        let width = SLIDE.width - 2.0 * SIDE_MARGIN;
        let (playback, selection) = (&store.playback, &store.selection);
        // The steps that a lesson hides would be in the file, although they are clipped.
        let run = &store.run.until(store.screen().horizon().unwrap_or(usize::MAX));
        let scene = Scene { run, ..scene };
        // `timeline` subtracts the height of the branch lines under the timeline. A picture does
        // not show them, so add their height here.
        let height = SEQUENCE_HEIGHT + f64::from(tracks::height(scene, view));
        Rc::new(timeline(scene, playback, selection, &store.study, view, width, height))
    });
    let caption_corner = if room.width < SLIDE.width {
        Point::new(room.width as i32, 0)
    } else {
        Point::new(0, room.height as i32)
    };
    let sequence_height = if sequence_diagram.is_some() { SEQUENCE_HEIGHT } else { 0.0 };
    let logs_size = Size::new(room.width, room.height - sequence_height);
    let has_network = store.screen().network_place() == Some(NetworkPlace::BesideLogs);
    let network_width = if has_network { NETWORK_WIDTH } else { 0.0 };
    let network_size = Size::new(network_width, logs_size.height);
    let beside_network = Size::new(logs_size.width - network_width, logs_size.height);
    let caption = Vec::from_iter(text.iter().map(|it| it.text.clone())).join(" ");
    let (Caption { lines: caption_lines, overflow }, drawing) =
        text_and_drawing(store, text, caption_corner);
    SlideVm {
        name: format!("{:03}", number),
        prefs: Prefs { depth: store.screen().depth(), ..view.prefs },
        diagram: (logs_size.height > 0.0).then(|| main_pane(store, beside_network)),
        network: has_network.then(|| network_of_size(store, network_size)),
        inside: None,
        logs_size,
        sequence_diagram,
        drawing,
        caption_corner,
        caption: caption.trim().replace('\n', " "),
        caption_lines,
        height: SLIDE.height as i32 + overflow,
    }
}

/// Lays out the text above the slide's drawing. As on the screen, a card has the network only if
/// its text leaves room.
fn text_and_drawing(
    store: &Store,
    text: &[Paragraph],
    corner: Point,
) -> (Caption, Option<SlideDrawingVm>) {
    let lay_out = |bottom: f64| caption::lay_out(text, corner, bottom as i32);
    if let Some(drawing) = slide_drawing(store) {
        let caption = lay_out(SLIDE.height - DRAWING_HEIGHT);
        if caption.overflow == 0 || store.screen().network_place() != Some(NetworkPlace::Card) {
            return (caption, Some(drawing));
        }
    }
    (lay_out(SLIDE.height), None)
}
