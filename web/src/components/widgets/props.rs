//! The props that most components take, and the common markup of a panel.
use super::button::Button;
use super::focus::with_focus;
use model::action::{Action, View};
use model::i18n::{Key, Locale, keys};
use std::rc::Rc;
use yew::prelude::*;

/// A view model, with the language and the callback that dispatches actions.
#[derive(Properties, PartialEq)]
pub(crate) struct Props<T: PartialEq> {
    pub vm: Rc<T>,
    pub locale: Locale,
    pub dispatch: Callback<Action>,
}

impl<T: PartialEq> Props<T> {
    /// Returns the translation of `key`.
    pub(crate) fn text(&self, key: Key) -> String {
        self.locale.get(key).into_owned()
    }

    /// Returns props for a child view model, with the same language and callback.
    pub(crate) fn with_vm<P: PartialEq>(&self, vm: &Rc<P>) -> Props<P> {
        Props { vm: vm.clone(), locale: self.locale, dispatch: self.dispatch.clone() }
    }

    /// Renders the header of a panel, with its title and a close button.
    pub(crate) fn panel_header(&self, title: String) -> Html {
        panel_header(title, self.locale, &self.dispatch)
    }

    /// Renders a panel that takes the focus while it is open. `name` is its `data-name` attribute.
    pub(crate) fn panel(
        &self,
        class: &'static str,
        name: &'static str,
        title: Key,
        body: Html,
    ) -> Html {
        self.titled_panel(class, name, self.text(title), body)
    }

    /// Works like [`Self::panel`], for a title that is not a translation.
    pub(crate) fn titled_panel(
        &self,
        class: &'static str,
        name: &'static str,
        title: String,
        body: Html,
    ) -> Html {
        let focus_target = NodeRef::default();
        let panel = html! {
            <section ref={focus_target.clone()} tabindex="-1" class={classes!("panel", class)} data-name={name} aria-label={title.clone()}>
                { self.panel_header(title) }
                { body }
            </section>
        };
        with_focus(name, focus_target, panel)
    }
}

fn panel_header(title: String, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let close = Button::new("close", locale.get(keys::APP_CLOSE), "Esc", View::Close);
    html! { <div class="panel-head"><h2>{ title }</h2>{ close.render(dispatch) }</div> }
}
