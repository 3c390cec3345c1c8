//! Derives the `Mode` from the state: where the app is shown, and which activity it runs.

use super::view::ViewState;
use crate::mode::{Activity, Host, Measures, Mode, PageSize, PanelSet, Slide, Surface};
use crate::store::base::scenarios::DEFAULT_SCENARIO;
use crate::store::lectures::Lectures;
use crate::store::run::RunState;
use crate::store::run::selection::Selection;
use crate::store::run::setup::Source;
use crate::store::study::StudyState;

pub(in crate::store) fn current_mode<'a>(
    run: &RunState,
    selection: &Selection,
    study: &StudyState,
    lectures: &Lectures,
    view: &'a ViewState,
) -> Mode<'a> {
    let options = &view.embed;
    let surface = Surface::new(options.is_embedded, view.presentation.presenting);
    let measures = Measures {
        page: view.sizes.page,
        logs_width: view.sizes.logs.width,
        lane_count: run.timeline.chronicle().nodes().count(),
        type_scale: view.type_scale(),
        toolbar_scale: if view.prefs.large_text { view.type_scale() } else { 1.0 },
    };
    let goal = study.lesson.as_ref().filter(|lesson| lesson.is_on_goal_card());
    let tools = goal.iter().flat_map(|lesson| &lesson.tools);
    Mode {
        surface,
        host: host(view),
        activity: activity(run, selection, study),
        drive: run.drive(),
        slide: slide(run, study, lectures),
        size: PageSize::new(measures, surface, !options.panes.is_empty()),
        options,
        is_simulated: run.lab().is_interactive(),
        has_tall_timeline: view.presentation.tall_timeline,
        is_demonstrating: is_watching_demonstration(run, selection, view),
        goal_panels: PanelSet::of(tools.filter_map(|tool| tool.panel())),
    }
}

fn host(view: &ViewState) -> Host {
    if view.embed.is_packaged {
        Host::Package
    } else if view.is_standalone {
        Host::Site
    } else {
        Host::Page
    }
}

fn activity(run: &RunState, selection: &Selection, study: &StudyState) -> Activity {
    let is_asked = study.shown_question(run).is_some();
    match (&study.lesson, &study.practice) {
        (Some(lesson), _) if lesson.is_on_goal_card() => Activity::Goal,
        (Some(lesson), _) if lesson.question().is_some() => Activity::Question,
        (Some(_), _) => Activity::Card,
        (None, Some(_)) if is_asked => Activity::PracticeQuestion,
        (None, Some(practice)) if practice.is_finished() => Activity::PracticeResult,
        (None, Some(_)) => Activity::PracticeDetour,
        (None, None) if is_asked => Activity::Prediction,
        (None, None) if is_at_start(run, selection, study) => Activity::Start,
        (None, None) => Activity::FreePlay,
    }
}

fn is_at_start(run: &RunState, selection: &Selection, study: &StudyState) -> bool {
    let is_default = matches!(&run.setup.source, Source::BuiltIn(id) if id == DEFAULT_SCENARIO);
    let is_untouched = !run.user.has_moved && selection.message.is_none();
    is_untouched && (is_default || run.is_start_run()) && study.own_slide.is_none()
}

fn is_watching_demonstration(run: &RunState, selection: &Selection, view: &ViewState) -> bool {
    let is_shown = run.user.demonstrations.is_watched && run.demonstration().is_some();
    let has_selected = selection.is_user_selected || selection.message.is_some();
    let has_opened = view.panel.is_some()
        || view.presentation.tall_timeline
        || selection.source.is_open
        || run.panels.why.is_some()
        || run.panels.defined.is_some();
    is_shown && !has_selected && !has_opened
}

fn slide(run: &RunState, study: &StudyState, lectures: &Lectures) -> Option<Slide> {
    match study.own_slide {
        Some(own) if own.position.is_some() => Some(Slide::Step),
        Some(_) => Some(Slide::Title),
        None => lectures.current_slide(study, run).map(|_| Slide::OnPath),
    }
}
