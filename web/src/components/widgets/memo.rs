//! Memoizes the markup of any view model with one shared component. A separate component for each
//! view model would cost about two kilobytes of generated code.
use std::any::Any;
use std::rc::Rc;
use yew::prelude::*;
use yew::virtual_dom::{Key, VComp};

/// Renders `props` with `draw`, and renders them again only when they change.
pub(crate) fn memo<P: PartialEq + 'static>(props: P, draw: fn(&P) -> Html) -> Html {
    component(None, Rc::new(Drawing { props, draw }))
}

/// Like [`memo`], but with a key that identifies the element among its siblings.
pub(crate) fn keyed<P: PartialEq + 'static>(
    key: impl Into<Key>,
    props: P,
    draw: fn(&P) -> Html,
) -> Html {
    component(Some(key.into()), Rc::new(Drawing { props, draw }))
}

fn component(key: Option<Key>, drawable: Rc<dyn Drawable>) -> Html {
    VComp::new::<Memo>(Rc::new(MemoProps { drawable }), key).into()
}

/// Props and their render function, with the type erased.
trait Drawable {
    fn draw(&self) -> Html;
    fn props(&self) -> &dyn Any;
    /// Returns whether `other` has equal props. The markup is then equal too, because each type of
    /// props has only one `draw` function.
    fn has_same_props(&self, other: &dyn Drawable) -> bool;
}

struct Drawing<P> {
    props: P,
    draw: fn(&P) -> Html,
}

impl<P: PartialEq + 'static> Drawable for Drawing<P> {
    fn draw(&self) -> Html {
        (self.draw)(&self.props)
    }

    fn props(&self) -> &dyn Any {
        &self.props
    }

    fn has_same_props(&self, other: &dyn Drawable) -> bool {
        let other = other.props().downcast_ref::<P>();
        other.is_some_and(|props| *props == self.props)
    }
}

#[derive(Properties)]
struct MemoProps {
    drawable: Rc<dyn Drawable>,
}

impl PartialEq for MemoProps {
    fn eq(&self, other: &Self) -> bool {
        self.drawable.has_same_props(&*other.drawable)
    }
}

struct Memo;

impl Component for Memo {
    type Message = ();
    type Properties = MemoProps;

    fn create(_: &Context<Self>) -> Self {
        Self
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        ctx.props().drawable.draw()
    }
}

/// Renders markup to a string, without a browser.
#[cfg(test)]
pub(crate) async fn markup(html: Html) -> String {
    #[derive(Clone, PartialEq, Properties)]
    struct Props {
        html: Html,
    }

    #[component]
    fn Page(props: &Props) -> Html {
        props.html.clone()
    }

    yew::LocalServerRenderer::<Page>::with_props(Props { html }).hydratable(false).render().await
}
