//! The indexes above the columns.

use crate::action::{Action, Study};
use crate::components::px::{pixels, px};
use crate::view_model::logs::RulerVm;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub struct RulerProps {
    pub ruler: Rc<RulerVm>,
    pub width: i32,
    /// Takes an index as the answer to a question.
    pub answer: Option<Callback<Action>>,
}

pub fn ruler(props: &RulerProps) -> Html {
    let ruler = &*props.ruler;
    let y = px(ruler.height - 11);
    html! {
        <div class="logs__ruler" aria-hidden="true">
            <svg class={classes!("ruler", props.answer.is_some().then_some("ruler--asks"))} width={px(props.width)} height={px(ruler.height)} viewBox={pixels(props.width, ruler.height)} preserveAspectRatio="xMinYMid">
                if let Some((x, width)) = ruler.band {
                    <path class="lane__band" d={format!("M{x} {0}v-{1}q0 -6 6 -6h{2}q6 0 6 6v{1}z", ruler.height, ruler.height - 12, width - 12)} />
                }
                { for ruler.ticks.iter().map(|tick| html! {
                    <text key={tick.text.clone()} class={classes!("ruler__index", tick.lit.then_some("is-lit"))}
                        x={px(tick.x)} y={y.clone()} onclick={answer(props, &tick.text)}>{ &tick.text }</text>
                }) }
                { for ruler.pins.iter().map(|(x, pin)| html! {
                    <text class={classes!("pin__sign", pin.class())} x={px(*x + 11)} y={y.clone()}>{ pin.sign() }</text>
                }) }
                { for ruler.folds.iter().map(|(x, text)| html! {
                    <text class="ruler__index" x={px(*x)} y={y.clone()}>{ text }</text>
                }) }
            </svg>
        </div>
    }
}

fn answer(props: &RulerProps, index: &str) -> Option<Callback<MouseEvent>> {
    let (answer, index) = (props.answer.clone()?, index.to_owned());
    Some(answer.reform(move |_| Action::Study(Study::Answer(index.clone()))))
}
