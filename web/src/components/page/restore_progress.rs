//! The screen that replaces the app while a long saved run is being restored.
use crate::components::widgets::button::Button;
use model::action::Run;
use model::i18n::keys;
use yew::prelude::*;

/// The view model is the percentage.
type Props = crate::components::widgets::props::Props<u64>;

pub(crate) fn restore_progress(props: &Props) -> Html {
    let cancel = props.text(keys::SLIDES_CANCEL);
    html! {
        <main class="restore-progress" data-name="restore-progress">
            <p role="status">{ props.text(keys::RESTORE_PROGRESS) }</p>
            <progress max="100" value={props.vm.to_string()} aria-label={props.text(keys::RESTORE_PROGRESS)}></progress>
            { Button::new("cancel-restore", cancel, "Esc", Run::CancelRestore).render(&props.dispatch) }
        </main>
    }
}
