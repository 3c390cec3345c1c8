//! The presentation panel: display modes, the speaker window and exports.
use crate::components::share::slides;
use crate::components::widgets::button::{on_click, shortcut_hint};
use model::action::{Action, Export, Panel, Run, View};
use model::i18n::keys;
use model::view_model::share::slides::SlidesFormVm;
use yew::prelude::*;

/// The state of the display modes that the panel toggles.
#[derive(Clone, PartialEq)]
pub(crate) struct PresentationVm {
    pub is_presenting: bool,
    pub has_large_text: bool,
    pub is_timeline_tall: bool,
    pub can_share: bool,
    pub slides: Option<SlidesFormVm>,
}

type Props = crate::components::widgets::props::Props<PresentationVm>;

/// Renders the presentation panel.
pub(crate) fn panel(props: &Props) -> Html {
    let button = |name: &'static str, label, shortcut, pressed: Option<bool>, action: Action| {
        let onclick = on_click(&props.dispatch, action);
        html! {
            <button type="button" class="button" data-name={name} aria-pressed={pressed.map(|on| on.to_string())} {onclick}>
                { props.text(label) }
                { shortcut_hint(shortcut) }
            </button>
        }
    };
    let PresentationVm { is_presenting, has_large_text, is_timeline_tall, can_share, .. } =
        *props.vm;
    let body = html! {
        <>
            <p class="note">{ props.text(keys::PRESENT_HELP) }</p>
            <h3>{ props.text(keys::PRESENT_SHOW) }</h3>
            <div class="deeds">
                { button("logs-only", keys::PRESENT_LOGS_ONLY, "F", Some(is_presenting), Action::View(View::TogglePresentation)) }
                { button("time-big", keys::PRESENT_TIME_BIG, "Z", Some(is_timeline_tall), Action::View(View::ToggleTallTimeline)) }
                { button("big", keys::PRESENT_BIG, "G", Some(has_large_text), Action::View(View::ToggleLargeText)) }
                { button("black", keys::PRESENT_BLACK, "B", None, Action::View(View::ToggleBlackScreen)) }
                { button("speaker", keys::PRESENT_SPEAKER, "", None, Action::View(View::OpenSpeakerWindow)) }
            </div>
            <h3>{ props.text(keys::PRESENT_TAKE) }</h3>
            <div class="deeds">
                { button("export-svg", keys::PRESENT_SVG, "", None, Action::Export(Export::Svg)) }
                { button("export-png", keys::PRESENT_PNG, "", None, Action::Export(Export::Png)) }
                { button("export-text", keys::PRESENT_TEXT, "", None, Action::Export(Export::Text)) }
                if can_share { { button("share", keys::PRESENT_SHARE, "U", None, Action::View(View::Open(Panel::Share))) } }
            </div>
            { for props.vm.slides.iter().map(|form| slides::form(form, props.locale, &props.dispatch)) }
            <h3>{ props.text(keys::PRESENT_WORK) }</h3>
            <p class="note">{ props.text(keys::PRESENT_WORK_HELP) }</p>
            <div class="deeds">{ button("fresh", keys::PRESENT_FRESH, "", None, Action::Run(Run::StartOver)) }</div>
        </>
    };
    props.panel("present", "present-dialog", keys::PRESENT_TITLE, body)
}
