//! The presentation panel: display modes, the speaker window and exports.
use super::button::{on_click, shortcut_hint};
use crate::action::{Action, Export, Panel, Run, View};
use yew::prelude::*;

/// The state of the display modes that the panel toggles.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct PresentationVm {
    pub is_presenting: bool,
    pub has_large_text: bool,
    pub is_timeline_tall: bool,
}

type Props = super::props::Props<PresentationVm>;

/// Renders the presentation panel.
pub(crate) fn panel(props: &Props) -> Html {
    let button = |name: &'static str, label, key, pressed: Option<bool>, action: Action| {
        let onclick = on_click(&props.dispatch, action);
        html! {
            <button type="button" class="button" data-name={name} aria-pressed={pressed.map(|on| on.to_string())} {onclick}>
                { props.text(label) }
                { shortcut_hint(key) }
            </button>
        }
    };
    let PresentationVm {
        is_presenting,
        has_large_text,
        is_timeline_tall,
    } = *props.vm;
    let body = html! {
        <>
            <p class="note">{ props.text("present.help") }</p>
            <h3>{ props.text("present.show") }</h3>
            <div class="deeds">
                { button("logs-only", "present.logs_only", "F", Some(is_presenting), Action::View(View::TogglePresentation)) }
                { button("time-big", "present.time_big", "Z", Some(is_timeline_tall), Action::View(View::ToggleTallTimeline)) }
                { button("big", "present.big", "G", Some(has_large_text), Action::View(View::ToggleLargeText)) }
                { button("black", "present.black", "B", None, Action::View(View::ToggleBlackScreen)) }
                { button("speaker", "present.speaker", "", None, Action::View(View::OpenSpeakerWindow)) }
            </div>
            <h3>{ props.text("present.take") }</h3>
            <div class="deeds">
                { button("export-svg", "present.svg", "", None, Action::Export(Export::Svg)) }
                { button("export-png", "present.png", "", None, Action::Export(Export::Png)) }
                { button("export-text", "present.text", "", None, Action::Export(Export::Text)) }
                { button("share", "present.share", "U", None, Action::View(View::Open(Panel::Share))) }
            </div>
            <h3>{ props.text("present.work") }</h3>
            <p class="note">{ props.text("present.work_help") }</p>
            <div class="deeds">{ button("fresh", "present.fresh", "", None, Action::Run(Run::Reset)) }</div>
        </>
    };
    props.panel("present", "present-dialog", "present.title", body)
}
