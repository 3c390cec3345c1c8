//! What most parts of the page are drawn from, and the frame of a panel.
use super::button::Button;
use super::focus::focused;
use crate::action::{Action, View};
use crate::i18n::Locale;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props<T: PartialEq> {
    pub vm: Rc<T>,
    pub locale: Locale,
    pub dispatch: Callback<Action>,
}

impl<T: PartialEq> Props<T> {
    pub fn text(&self, key: &str) -> String {
        self.locale.text(key).into_owned()
    }

    /// The same language and dispatch, for a part of this one.
    pub fn part<P: PartialEq>(&self, vm: &Rc<P>) -> Props<P> {
        Props {
            vm: vm.clone(),
            locale: self.locale,
            dispatch: self.dispatch.clone(),
        }
    }

    /// The head of a panel: its title and the close button.
    pub fn head(&self, title: String) -> Html {
        head(title, self.locale, &self.dispatch)
    }

    /// A panel that has the focus while it is open.
    pub fn panel(&self, class: &'static str, name: &'static str, title: &str, body: Html) -> Html {
        let title = self.text(title);
        let place = NodeRef::default();
        let panel = html! {
            <section ref={place.clone()} tabindex="-1" class={classes!("panel", class)} data-name={name} aria-label={title.clone()}>
                { self.head(title) }
                { body }
            </section>
        };
        focused(name, place, panel)
    }
}

/// Not generic, so that the page has its code only once.
fn head(title: String, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let close = Button::new("close", locale.text("app.close"), "Esc", View::Close);
    html! { <div class="panel-head"><h2>{ title }</h2>{ close.draw(dispatch) }</div> }
}
