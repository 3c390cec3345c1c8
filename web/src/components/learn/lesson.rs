//! The card of a lesson, a challenge or Predict.
mod facts;
mod fit;
mod question;
mod tools;

use crate::components::lecture::slide_drawing::slide_drawing;
use crate::components::lecture::slide_text::slide_text;
use crate::components::lecture::title_slide::{card_counter, counter};
use crate::components::widgets::button::{Button, on_single_click};
use crate::components::widgets::focus::{reveal_in, use_focused_heading};
use crate::components::widgets::rich_text::styled;
use model::action::{Direction, Export, Study};
use model::i18n::{args, keys};
use model::view_model::learn::lesson::{
    Block, CardVm, GoalDoneVm, GoalVm, Inline, LinkedResultVm, split_key_hints,
};
use wasm_bindgen::JsCast;
use yew::prelude::*;

type CardProps = crate::components::widgets::props::Props<CardVm>;

#[derive(Properties, PartialEq)]
pub(crate) struct LessonCardProps {
    pub card: CardProps,
    /// The field that the card names, or an embed's open panel or message. It is below the text, so
    /// that the task stays in view.
    #[prop_or_default]
    pub panel: Option<Html>,
}

/// The space below a button that is scrolled into view, in CSS pixels.
const REVEAL_MARGIN: i32 = 8;

/// Renders a lesson card, and moves the focus and the scroll position when the card changes.
#[component]
pub(crate) fn LessonCard(LessonCardProps { card: props, panel }: &LessonCardProps) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let (card, heading) = (use_node_ref(), use_node_ref());
    use_focused_heading(heading.clone(), (vm.lesson.clone(), vm.number, vm.card_count));
    fit::use_fitted_text(card.clone(), props.vm.clone());
    // The facts are long, so the verdict above them must be brought back into view.
    let verdict = (!vm.facts.is_empty()).then(|| vm.title.clone());
    let shown_card = (vm.lesson.clone(), vm.number, vm.card_count, verdict);
    use_effect_with(shown_card, {
        let card = card.clone();
        // A new card starts at its top.
        move |_| scroll_to_top(&card)
    });
    let is_solved = vm.goal.as_ref().is_some_and(|goal| goal.done.is_some());
    let has_link = vm.result_link.is_some() && is_solved;
    use_effect_with(has_link, {
        let card = card.clone();
        move |has_link| {
            if *has_link {
                reveal_result_link(&card);
            }
        }
    });
    let hints = vm.goal.as_ref().map_or(0, |goal| goal.hints.len());
    use_effect_with((hints, is_solved), {
        let card = card.clone();
        move |(hints, is_solved)| {
            if !has_link && (*hints > 0 || *is_solved) {
                reveal_latest_remark(&card);
            }
        }
    });
    let explanation = vm.question.as_ref().and_then(|question| question.explanation.as_ref());
    // Leaving is not the main action while the goal is open or its link is waiting to be copied.
    let has_work_left = has_link || vm.goal.as_ref().is_some_and(|goal| goal.done.is_none());
    let is_asking = vm.question.is_some() && explanation.is_none();
    let keeps_options = vm.question.as_ref().is_some_and(|it| it.keeps_options);
    let (at, count) = (vm.number, vm.card_count);
    let tick = |index: usize| match index + 1 {
        _ if vm.missed_cards.contains(&index) => "is-missed",
        number if number < at || number <= vm.done_count => "is-done",
        number if number == at => "is-current",
        _ => "",
    };
    html! {
        <section ref={card} class={classes!("card", vm.is_turning.then_some("is-leaving"), is_asking.then_some("is-asking"), vm.goal.is_some().then_some("has-goal"), vm.is_caption.then_some("is-caption"), panel.is_some().then_some("has-insert"))} data-name="lesson" data-own-text={(!vm.own_text.is_empty()).then_some("")} aria-label={vm.lesson.clone()}>
            <p class="card-progress">
                if count > 0 {
                    <span class="ticks" aria-hidden="true">{ for (0..count).map(|index| html! { <i class={tick(index)}></i> }) }</span>
                }
                if vm.is_slide {
                    { counter(&vm.progress_text, props.locale, dispatch) }
                } else if vm.has_card_list {
                    { card_counter(&vm.progress_text, props.locale, dispatch) }
                } else {
                    <span class="note" data-name="lesson-step">{ vm.progress_text.clone() }</span>
                }
            </p>
            <div class="card-text scrolls" tabindex="0" role="group" aria-label={vm.progress_text.clone()}>
                // The key makes a new element, because focusing the same one again is silent.
                <h2 key={format!("{at} {}", vm.title)} ref={heading} tabindex="-1" class="big-title" data-name="card-title">{ vm.title.clone() }</h2>
                { for vm.linked.iter().map(|it| linked_result(it, props)) }
                if let Some(warning) = &vm.seed_warning {
                    <p class="problem" data-name="seed-warning">{ warning.clone() }</p>
                }
                if !vm.problems.is_empty() {
                    <details class="problem author-warnings" open=true data-name="lesson-warnings">
                        <summary>{ props.text(keys::LESSON_WARNINGS) }</summary>
                        <ul>{ for vm.problems.iter().map(|it| finding(it)) }</ul>
                    </details>
                }
                // The score comes first because the summary of an exam can be long.
                if let Some(score) = &vm.score {
                    { for score.context.iter().map(|line| html! { <p data-name="score-context">{ line.clone() }</p> }) }
                    <p data-name="exam"><strong>{ score.count.clone() }</strong></p>
                    { for vm.result_link.iter().map(|link| result_link(link, props)) }
                    if !score.wrong.is_empty() {
                        <p>{ props.text(keys::LESSON_REVIEW) }</p>
                        <ul class="review">{ for score.wrong.iter().map(|(title, link)| html! { <li>{ title.clone() }<span aria-hidden="true">{ " → " }</span>{ inline(link) }</li> }) }</ul>
                    }
                }
                { facts::misses(&vm.misses, props) }
                if explanation.is_some() && !keeps_options {
                    <div class="note">{ answered_blocks(&vm.body) }{ slide_text(&vm.own_text) }</div>
                } else {
                    { blocks(&vm.body) }{ slide_text(&vm.own_text) }
                }
                { for vm.drawing.iter().map(|it| slide_drawing(it, props.locale)) }
                { facts::facts(&vm.facts) }
                if let Some(question) = &vm.question {
                    { question::question(question, props) }
                }
                if let Some(explanation) = explanation {
                    <div class="card-verdict" data-name="lesson-verdict">{ blocks(explanation) }</div>
                } else if keeps_options {
                    <div class="card-verdict"></div>
                }
                if let Some(goal) = &vm.goal {
                    { self::goal(goal) }
                }
                if let Some(text) = &vm.earlier_result {
                    <p class="hint" data-name="earlier-result">{ text.clone() }</p>
                }
                if let (Some(link), None) = (&vm.result_link, &vm.score) {
                    { result_link(link, props) }
                }
                if !vm.offers.is_empty() {
                    <div class="deeds">{ for vm.offers.iter().map(|offer| Button::new(offer.name, offer.label.clone(), "", offer.action.clone()).render(dispatch)) }</div>
                }
                if !vm.other_attempts.is_empty() {
                    <details class="left-out" data-name="other-attempts">
                        <summary>{ props.locale.format(keys::LESSON_OTHER_ATTEMPTS, args![count = vm.other_attempts.len()]) }</summary>
                        <div class="deeds">{ for vm.other_attempts.iter().map(|it| html! { <a class="button" href={it.url.clone()} target="_blank">{ it.label.clone() }</a> }) }</div>
                    </details>
                }
                if !vm.advice.is_empty() {
                    <details class="left-out" data-name="lesson-advice">
                        <summary>{ props.locale.format(keys::LESSON_ADVICE, args![count = vm.advice.len()]) }</summary>
                        <ul class="note">{ for vm.advice.iter().map(|it| finding(it)) }</ul>
                    </details>
                }
                if !vm.left_out.is_empty() || vm.sources.is_some() {
                    <details class="left-out">
                        <summary>{ props.text(if vm.left_out.is_empty() { keys::LESSON_TO_READ } else { keys::LESSON_LEFT_OUT }) }</summary>
                        { blocks(&vm.left_out) }
                        { for vm.sources.iter().map(|sources| html! { <p class="note">{ sources.clone() }</p> }) }
                    </details>
                }
            </div>
            { for vm.goal.iter().map(|goal| tools::tools(goal, dispatch)) }
            { for panel.clone() }
            <div class="card-actions">
                if vm.can_go_back {
                    { Button::new("card-back", props.text(keys::LESSON_BACK), "", Study::TurnCard(Direction::Previous)).render(dispatch) }
                }
                if vm.can_show_solution {
                    <button type="button" class="button" data-name="solution" onclick={on_single_click(dispatch, Study::ShowSolution)}>{ props.text(keys::LESSON_SHOW) }</button>
                }
                for offer in &vm.pinned_offers {
                    { Button::new(offer.name, offer.label.clone(), "", offer.action.clone()).render(dispatch) }
                }
                // This button is outside the text, which scrolls, so that it is always visible.
                if let Some(submit) = vm.question.as_ref().and_then(|question| question.submit.as_ref()) {
                    <button type="button" class="button go" data-name="send" onclick={on_single_click(dispatch, Study::Answer(submit.value.clone()))}>{ submit.label.clone() }</button>
                }
                if let Some(next) = &vm.next {
                    { Button::new("card-next", next.clone(), "Enter", Study::TurnCard(Direction::Next)).primary(!has_work_left).render(dispatch) }
                }
            </div>
        </section>
    }
}

/// Scrolls the card's text to the top, and also the surrounding pane in case that scrolls instead.
fn scroll_to_top(card: &NodeRef) {
    let Some(card) = card.cast::<web_sys::Element>() else {
        return;
    };
    let text = card.query_selector(".card-text");
    for pane in [text, card.closest(".scrolls, :is(.part, .has-card-pane, .question-first) .bench")]
    {
        if let Ok(Some(pane)) = pane {
            pane.set_scroll_top(0);
        }
    }
}

/// Scrolls the verdict or the latest hint into view, because the buttons that lead to them are
/// outside the text.
fn reveal_latest_remark(card: &NodeRef) -> Option<()> {
    let card = card.cast::<web_sys::Element>()?;
    let text = card.query_selector(".card-text").ok()??;
    let remarks = text.query_selector_all(".goal > :is(.hint, .verdict)").ok()?;
    let latest = remarks.get(remarks.length().checked_sub(1)?)?;
    reveal_in(&text, latest.unchecked_ref(), 0.0);
    Some(())
}

/// Scrolls the button that copies the result link into view, if the card has one. Unlike
/// `scrollIntoView`, this never scrolls a host page.
fn reveal_result_link(card: &NodeRef) -> Option<()> {
    let card = card.cast::<web_sys::Element>()?;
    let button = card.query_selector("[data-name=copy-result]").ok()??;
    let actions = card.query_selector(".card-actions").ok()??;
    // In the outer panes, the card's buttons can stick to the bottom and cover the text.
    let covered = actions.client_height();
    for (css, covered) in [(".card-text", 0), (".column", covered), (".bench", covered)] {
        if let Ok(Some(pane)) = button.closest(css) {
            let bottom = |element: &web_sys::Element| element.get_bounding_client_rect().bottom();
            let hidden = (bottom(&button) - bottom(&pane)) as i32 + covered + REVEAL_MARGIN;
            pane.set_scroll_top(pane.scroll_top() + hidden.max(0));
        }
    }
    Some(())
}

/// Renders the task of a goal card, for the place above a panel that has replaced the card.
pub(crate) fn goal_reminder(vm: &CardVm) -> Html {
    html! {
        <section class="goal-reminder card-text scrolls" data-name="goal-reminder" tabindex="0" aria-label={vm.title.clone()}>
            <h2>{ vm.title.clone() }</h2>
            { blocks(&vm.body) }{ slide_text(&vm.own_text) }
        </section>
    }
}

/// Renders a task with its hints and, once it is solved, the closing text.
fn goal(vm: &GoalVm) -> Html {
    html! {
        <div class="goal" data-name="goal">
            if let Some(count) = &vm.count {
                <p class="note" data-name="inputs">{ count.clone() }</p>
            }
            if let Some(forbidden) = &vm.forbidden {
                <p class="problem" data-name="forbidden">{ with_key_hints(forbidden) }</p>
            }
            { for vm.hints.iter().map(|hint| html! { <div class="hint">{ blocks(hint) }</div> }) }
            if let Some(GoalDoneVm { heading: title, text, is_own_work }) = &vm.done {
                <div class={classes!("verdict", is_own_work.then_some("good"))} data-name="goal-reached">
                    <p><strong>{ title.clone() }</strong></p>
                    { blocks(text) }
                </div>
            }
        </div>
    }
}

/// Renders the note that a result is from a link, and a challenge's verdict.
fn linked_result(vm: &LinkedResultVm, props: &CardProps) -> Html {
    let start = Button::new("start-own", vm.start_label.clone(), "", Study::StartAgain);
    html! {
        <div class="linked-result" data-name="linked-result">
            if let Some(verdict) = &vm.verdict {
                <p class={classes!("verdict", if vm.is_solved { "good" } else { "bad" })} data-name="linked-verdict"><strong>{ verdict.clone() }</strong></p>
            }
            <p class="note">{ vm.note.clone() }</p>
            { start.render(&props.dispatch) }
        </div>
    }
}

/// Renders the buttons that open and copy the link to the learner's result.
fn result_link(link: &str, props: &CardProps) -> Html {
    let copy =
        Button::new("copy-result", props.text(keys::LESSON_COPY_RESULT), "", Export::ResultLink);
    html! {
        <div class="hand-in">
            <p>{ props.text(keys::LESSON_HAND_IN) }</p>
            <div class="deeds">
                <a class="button" data-name="result-link" href={link.to_owned()} target="_blank">{ props.text(keys::LESSON_OPEN_RESULT) }</a>
                { copy.primary(props.vm.goal.is_some() || props.vm.next.is_none()).render(&props.dispatch) }
            </div>
        </div>
    }
}

/// Renders an answered question. A small card keeps only the code blocks, which the explanation
/// refers to, and the last block, which is the question.
fn answered_blocks(body: &[Block]) -> Html {
    let block = |(at, block): (usize, &Block)| {
        let is_kept = matches!(block, Block::Code(_)) || at + 1 == body.len();
        let content = blocks(std::slice::from_ref(block));
        if is_kept {
            content
        } else {
            html! { <div class="premise">{ content }</div> }
        }
    };
    body.iter().enumerate().map(block).collect()
}

/// Renders the paragraphs, code blocks and lists of a lesson text.
pub(super) fn blocks(list: &[Block]) -> Html {
    let block = |block: &Block| match block {
        Block::Paragraph(spans) => html! { <p>{ for spans.iter().map(inline) }</p> },
        Block::Code(code) => html! { <pre>{ code.clone() }</pre> },
        Block::List { numbered, items } => {
            let items = items.iter().map(|item| html! { <li>{ for item.iter().map(inline) }</li> });
            if *numbered {
                html! { <ol>{ for items }</ol> }
            } else {
                html! { <ul>{ for items }</ul> }
            }
        }
    };
    list.iter().map(block).collect()
}

/// Renders a text so that a touch screen or a slide can hide the keys that it names.
fn with_key_hints(text: &str) -> Html {
    let part = |(part, is_hint): (&str, bool)| {
        html! { if is_hint { <span class="key-hint">{ part }</span> } else { { part } } }
    };
    split_key_hints(text).into_iter().map(part).collect()
}

fn inline(span: &Inline) -> Html {
    styled(span, with_key_hints)
}

/// Renders a line from `raftglass check`, which is always in English.
fn finding(text: &str) -> Html {
    html! { <li lang="en">{ text.to_owned() }</li> }
}
