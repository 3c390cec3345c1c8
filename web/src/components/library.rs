//! The library: lessons, challenges, scenarios and saved runs.
use super::button::{Button, press};
use super::focus::focused;
use super::handlers::chosen;
use super::props::Props;
use crate::action::{Action, Dialog, Export, Run, Study, View};
use crate::effects::dropped::PathAndFile;
use crate::view_model::library::thumb::RowVm;
use crate::view_model::library::{ChoiceVm, LibraryVm, PathVm, RunVm};
use crate::view_model::mark::hue_class;
use yew::prelude::*;

/// Replaces everything but the header.
pub fn library(props: &Props<LibraryVm>, files: &Callback<Vec<PathAndFile>>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let button = |name, key: &str, action: Action| {
        Button::new(name, props.text(key), "", action).draw(dispatch)
    };
    let place = NodeRef::default();
    let panel = html! {
        <div ref={place.clone()} tabindex="-1" class="library scrolls" data-name="library" role="region" aria-label={props.text("library.title")}>
            <div class="course">
                <section class="hero">
                    <span class="only-narrow">{ Button::new("close", props.text("app.close"), "Esc", View::Close).draw(dispatch) }</span>
                    <h2 class="big-title">{ vm.headline.clone() }</h2>
                    <p>{ vm.watch.clone() }</p>
                    { Button::new("start-lesson", vm.start.1.clone(), "", Study::Follow(vm.start.0.to_owned(), None)).primary(true).draw(dispatch) }
                </section>
                <div class="paths">{ for vm.paths.iter().map(|one| path(one, dispatch)) }</div>
                <h3>{ props.text("library.more") }</h3>
                <ul class="ways more">{ for vm.lessons.iter().map(|one| choice_button(one, Study::Open(one.id.clone()).into(), dispatch)) }</ul>
            </div>
            <div class="others">
                if !vm.runs.is_empty() {
                    <h3>{ props.text("library.runs") }</h3>
                    <ul class="runs">{ for vm.runs.iter().map(|run| saved_run(run, dispatch)) }</ul>
                }
                <h3>{ props.text("library.challenges") }</h3>
                <ul class="ways">{ for vm.challenges.iter().map(|one| choice_button(one, Study::Open(one.id.clone()).into(), dispatch)) }</ul>
                <h3>{ props.text("library.scenarios") }</h3>
                <div class="topics">{ for vm.topics.iter().map(|topic| html! {
                    <details class="topic" key={topic.title.clone()}>
                        <summary><b>{ topic.title.clone() }</b><span>{ topic.scenarios.len() }</span></summary>
                        <ul class="ways">{ for topic.scenarios.iter().map(|one| choice_button(one, Run::Load(one.id.clone()).into(), dispatch)) }</ul>
                    </details>
                }) }</div>
                <h3>{ props.text("library.own") }</h3>
                <p class="note">{ props.text("library.own_help") }</p>
                <div class="deeds">
                    <label class="button file">{ props.text("library.folder") }
                        <input type="file" class="hidden" data-name="lesson-folder" webkitdirectory=true multiple=true onchange={chosen(files)} />
                    </label>
                    { button("library-script", "library.open_script", View::Open(Dialog::Script).into()) }
                </div>
                if vm.lesson_progress {
                    <p class="note">{ props.text("library.learned") }</p>
                    <div class="deeds">
                        { button("export-learned", "library.export", Export::LessonProgress.into()) }
                        { Button::new("forget-learned", vm.delete_label.clone(), "", Study::DeleteProgress).draw(dispatch) }
                    </div>
                }
            </div>
        </div>
    };
    focused("library", place, panel)
}

fn path(vm: &PathVm, dispatch: &Callback<Action>) -> Html {
    let step = |(at, one): (usize, &ChoiceVm)| {
        let open = Study::Follow(vm.name.to_owned(), Some(at));
        choice_button(one, open.into(), dispatch)
    };
    html! {
        <section key={vm.name} data-path={vm.name}>
            <span class="thumb">{ thumb(&vm.picture) }</span>
            <h3>{ vm.title.clone() }</h3>
            <p class="note">{ vm.about.clone() }</p>
            <ol class="ways">{ for vm.steps.iter().enumerate().map(step) }</ol>
        </section>
    }
}

fn saved_run(run: &RunVm, dispatch: &Callback<Action>) -> Html {
    html! {
        <li key={run.name.clone()}>
            <button type="button" class="lesson" data-run={run.name.clone()} onclick={press(dispatch, Run::Reopen(run.name.clone()))}>
                <span class="thumb">{ thumb(&run.picture) }</span>
                <b>{ run.title.clone() }</b><small>{ run.note.clone() }</small>
            </button>
        </li>
    }
}

/// Height of a row and width of an entry of a thumbnail.
const ROW: usize = 14;
const ENTRY: usize = 17;

/// A thumbnail of logs: a disc for each node, a box for each entry.
fn thumb(rows: &[RowVm]) -> Html {
    let longest = rows.iter().map(|row| row.entries.len()).max().unwrap_or(0);
    let row = |(at, row): (usize, &RowVm)| {
        let y = at * ROW + ROW / 2;
        let class = match row.role {
            '*' => "is-leader",
            'x' | '?' => "is-down",
            _ => "",
        };
        html! {
            <g transform={format!("translate(0 {y})")} class={hue_class(row.hue)}>
                <circle class={class} cx="6" r="4.5" />
                { for row.entries.iter().enumerate().map(|(at, (hue, stored))| html! {
                    <rect class={classes!(hue_class(*hue), (!stored).then_some("is-unstable"))} x={(19 + at * ENTRY).to_string()} y="-5" width="15" height="10" rx="2.5" />
                }) }
            </g>
        }
    };
    let (width, height) = (18 + longest * ENTRY, rows.len() * ROW);
    html! {
        <svg width={width.to_string()} viewBox={format!("0 0 {width} {height}")} aria-hidden="true">{ for rows.iter().enumerate().map(row) }</svg>
    }
}

fn choice_button(choice: &ChoiceVm, action: Action, dispatch: &Callback<Action>) -> Html {
    let (lesson, scenario) = match action {
        Action::Study(_) => (Some(choice.id.clone()), None),
        _ => (None, Some(choice.id.clone())),
    };
    html! {
        <li key={choice.id.clone()}>
            <button type="button" data-lesson={lesson} data-scenario={scenario} onclick={press(dispatch, action)}>
                <b>{ choice.title.clone() }</b><span>{ if choice.done { "✓ " } else { "" } }{ choice.note.clone() }</span>
            </button>
        </li>
    }
}
