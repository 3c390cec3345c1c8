//! Learn: lessons, challenges, scenarios and saved runs.
pub(crate) mod lesson;
mod search;
mod topic;

use crate::components::menu::puzzle;
use crate::components::widgets::button::{Button, on_click, on_single_click};
use crate::components::widgets::focus::with_focus;
use crate::components::widgets::handlers::on_files_picked;
use crate::components::widgets::props::Props;
use crate::effects::dropped::Dropped;
use diagram::style::{RoleStyle, hue_class};
use model::action::{Action, Deletion, Export, Lecture, Panel, Predict, Run, Study, View};
use model::i18n::{Key, keys};
use model::view_model::learn::thumbnail::ThumbnailRowVm;
use model::view_model::learn::{ItemVm, LectureVm, LibraryVm, PathVm, RunVm};
use model::view_model::lecture::saved::SavedLectureVm;
use topic::Topic;
use yew::prelude::*;

/// Renders the library, which replaces everything but the header. `files` receives the lesson
/// directory or the exported file that the user picks.
pub(crate) fn library(props: &Props<LibraryVm>, files: &Callback<Dropped>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let button = |name, key: Key, action: Action| {
        Button::new(name, props.text(key), "", action).render(dispatch)
    };
    let focus_target = NodeRef::default();
    let panel = html! {
        <div ref={focus_target.clone()} tabindex="-1" class="library scrolls" data-name="library" role="region" aria-label={props.text(keys::LIBRARY_TITLE)}>
            { search::search(props) }
            <div class="course" hidden={vm.found.is_some()}>
                <section class="hero">
                    <span class="only-narrow">{ Button::new("close", props.text(keys::APP_CLOSE), "Esc", View::Close).render(dispatch) }</span>
                    <h2 class="big-title">{ vm.headline.clone() }</h2>
                    <p>{ vm.watch.clone() }</p>
                    { Button::new("start-lesson", vm.start_label.clone(), "", Study::OpenPath { path: vm.start_path.to_owned(), step: None }).primary(true).render(dispatch) }
                </section>
                <div class="paths">{ for vm.paths.iter().map(|item| path(item, dispatch)) }</div>
                <h3>{ props.text(keys::LIBRARY_MORE) }</h3>
                <ul class="item-list more">{ for vm.lessons.iter().map(|item| item_button(item, Study::Open(item.id.clone()).into(), dispatch)) }</ul>
                <h3>{ props.text(keys::LIBRARY_SCENARIOS) }</h3>
                <div class={classes!("topics", vm.open_topic.map(|_| "has-wanted"))}>{ for vm.topics.iter().map(|it| html! { <Topic key={it.title.clone()} vm={it.clone()} is_wanted={vm.open_topic == Some(it.key)} dispatch={dispatch.clone()} /> }) }</div>
            </div>
            <div class="others" hidden={vm.found.is_some()}>
                if !vm.runs.is_empty() {
                    <h3>{ props.text(keys::LIBRARY_RUNS) }</h3>
                    <ul class="runs">{ for vm.runs.iter().map(|run| saved_run(run, dispatch)) }</ul>
                }
                <h3>{ props.text(keys::LIBRARY_LECTURES) }</h3>
                <ul class="item-list lectures">{ for vm.lectures.iter().map(|it| lecture(props, it)) }</ul>
                { for vm.my_lectures.iter().map(|it| my_lectures(props, it)) }
                <h3>{ props.text(keys::PRACTICE_TITLE) }</h3>
                <p class="note">{ props.text(keys::PRACTICE_HELP) }</p>
                <div class="deeds">
                    for (at, (label, kinds)) in vm.practice_sets.iter().cloned().enumerate() {
                        <button type="button" class={classes!("button", (at == 0).then_some("go"))} data-name={if at == 0 { "practice" } else { "other-practice" }}
                            onclick={dispatch.reform(move |_| Predict::Practice(random_seed(), kinds).into())}>{ label }</button>
                    }
                    if let Some(url) = vm.puzzle_url.clone() {
                        { puzzle::link("button", "log-puzzles", url, props.text(keys::PRACTICE_PUZZLES)) }
                    }
                </div>
                <h3>{ props.text(keys::LIBRARY_CHALLENGES) }</h3>
                <ul class="item-list">{ for vm.challenges.iter().map(|item| item_button(item, Study::Open(item.id.clone()).into(), dispatch)) }</ul>
                <h3>{ props.text(keys::LIBRARY_OWN) }</h3>
                <p class="note">{ props.text(keys::LIBRARY_OWN_HELP) }</p>
                <div class="deeds">
                    <label class="button file">{ props.text(keys::LIBRARY_FOLDER) }
                        <input type="file" class="hidden" data-name="lesson-folder" webkitdirectory=true multiple=true onchange={on_files_picked(&files.reform(Dropped::Files))} />
                    </label>
                    { button("library-script", keys::LIBRARY_OPEN_SCRIPT, View::Open(Panel::Script).into()) }
                </div>
                <h3>{ props.text(keys::LIBRARY_PROGRESS) }</h3>
                <p class="note">{ props.text(keys::LIBRARY_LEARNED) }</p>
                <div class="deeds">
                    if vm.can_export() {
                        { button("export-learned", keys::LIBRARY_EXPORT, Export::Backup.into()) }
                    }
                    <label class="button file">{ props.text(keys::LIBRARY_IMPORT) }
                        <input type="file" class="hidden" data-name="import-learned" accept=".txt,text/plain" onchange={on_files_picked(&files.reform(Dropped::Work))} />
                    </label>
                    if vm.has_saved_data {
                        { Button::new("forget-learned", vm.delete_label.clone(), "", Study::Delete(Deletion::Progress)).render(dispatch) }
                    }
                </div>
            </div>
        </div>
    };
    with_focus("library", focus_target, panel)
}

/// Returns a seed that is short enough to read out or to write on a board.
fn random_seed() -> u64 {
    (js_sys::Math::random() * 100_000.0) as u64
}

/// Renders a learning path with a button for each of its steps.
fn path(vm: &PathVm, dispatch: &Callback<Action>) -> Html {
    let step = |(at, item): (usize, &ItemVm)| {
        let open = Study::OpenPath { path: vm.name.to_owned(), step: Some(at) };
        item_button(item, open.into(), dispatch)
    };
    html! {
        <section key={vm.name} data-path={vm.name}>
            <span class="thumbnail">{ thumbnail(&vm.thumbnail) }</span>
            <h3>{ vm.title.clone() }</h3>
            <p class="note">{ vm.description.clone() }</p>
            <ol class="item-list">{ for vm.steps.iter().enumerate().map(step) }</ol>
        </section>
    }
}

fn lecture(props: &Props<LibraryVm>, vm: &LectureVm) -> Html {
    let link = |name: &'static str, key, url: &String| {
        let label = props.text(key);
        html! { <a class="button" data-name={name} href={url.clone()} aria-label={format!("{label}: {}", vm.title)}>{ label }</a> }
    };
    html! {
        <li>
            <p><b>{ vm.title.clone() }</b>{ " " }<span>{ vm.duration.clone() }</span></p>
            { link("present-lecture", keys::HEADER_PRESENT, &vm.url) }
            { for vm.plan.iter().map(|url| link("lecture-plan", keys::LIBRARY_PLAN, url)) }
        </li>
    }
}

fn my_lectures(props: &Props<LibraryVm>, lectures: &[SavedLectureVm]) -> Html {
    let note = if lectures.is_empty() { keys::LECTURE_EMPTY } else { keys::LECTURE_KEEP_LINK };
    html! {
        <>
            { for lectures.iter().map(|it| my_lecture(props, it)) }
            <div class="my-lecture">
                <p class="note">{ props.text(note) }</p>
                <button type="button" class="button" data-name="new-lecture" onclick={on_click(&props.dispatch, Lecture::New)}>{ props.text(keys::LECTURE_NEW) }</button>
            </div>
        </>
    }
}

fn my_lecture(props: &Props<LibraryVm>, vm: &SavedLectureVm) -> Html {
    let (title, present) = (&vm.name, props.text(keys::HEADER_PRESENT));
    html! {
        <div class="my-lecture">
            <button type="button" data-name="my-lecture" onclick={on_click(&props.dispatch, vm.open.clone())}>
                <b>{ title.clone() }</b>{ " " }<span class="note">{ vm.note.clone() }</span>
            </button>
            if let Some(url) = &vm.url {
                <a class="button" data-name="present-my-lecture" href={url.clone()} aria-label={format!("{present}: {title}")}>{ present }</a>
            }
        </div>
    }
}

fn saved_run(run: &RunVm, dispatch: &Callback<Action>) -> Html {
    let delete = on_single_click(dispatch, Study::Delete(Deletion::Run(run.name.clone())));
    let delete_name = format!("{}: {}, {}", run.delete_label, run.title, run.note);
    html! {
        <li key={run.name.clone()}>
            <button type="button" class="lesson" data-run={run.name.clone()} onclick={on_click(dispatch, Run::Reopen(run.name.clone()))}>
                <span class="thumbnail">
                    if let Some(excerpt) = &run.excerpt { <code>{ excerpt.clone() }</code> } else { { thumbnail(&run.thumbnail) } }
                </span>
                <b>{ run.title.clone() }</b><small>{ run.note.clone() }</small>
            </button>
            <button type="button" class="button" data-name="delete-run" aria-label={delete_name} onclick={delete}>{ run.delete_label.clone() }</button>
        </li>
    }
}

/// The height of a thumbnail row, in pixels.
const THUMBNAIL_ROW_HEIGHT: usize = 14;
/// The horizontal distance between two entries in a thumbnail.
const THUMBNAIL_ENTRY_WIDTH: usize = 17;
/// The width of the node's disc and the gap after it.
const THUMBNAIL_NODE_WIDTH: usize = 18;

/// Renders a thumbnail with a disc for each node and a rectangle for each entry.
fn thumbnail(rows: &[ThumbnailRowVm]) -> Html {
    let longest = rows.iter().map(|row| row.entries.len()).max().unwrap_or(0);
    let row = |(at, row): (usize, &ThumbnailRowVm)| {
        let y = at * THUMBNAIL_ROW_HEIGHT + THUMBNAIL_ROW_HEIGHT / 2;
        let class = match row.role {
            RoleStyle::Leader => "is-leader",
            RoleStyle::Down | RoleStyle::Candidate => "is-down",
            _ => "",
        };
        html! {
            <g transform={format!("translate(0 {y})")} class={hue_class(row.hue)}>
                <circle class={class} cx="6" r="4.5" />
                { for row.entries.iter().enumerate().map(|(at, entry)| html! {
                    <rect class={classes!(hue_class(entry.hue), (!entry.persisted).then_some("is-unstable"))} x={(THUMBNAIL_NODE_WIDTH + 1 + at * THUMBNAIL_ENTRY_WIDTH).to_string()} y="-5" width="15" height="10" rx="2.5" />
                }) }
            </g>
        }
    };
    let (width, height) =
        (THUMBNAIL_NODE_WIDTH + longest * THUMBNAIL_ENTRY_WIDTH, rows.len() * THUMBNAIL_ROW_HEIGHT);
    html! {
        <svg width={width.to_string()} viewBox={format!("0 0 {width} {height}")} aria-hidden="true">{ for rows.iter().enumerate().map(row) }</svg>
    }
}

fn item_button(item: &ItemVm, action: Action, dispatch: &Callback<Action>) -> Html {
    let (lesson, scenario) = match action {
        Action::Study(_) => (Some(item.id.clone()), None),
        _ => (None, Some(item.id.clone())),
    };
    html! {
        <li key={item.id.clone()}>
            <button type="button" data-lesson={lesson} data-scenario={scenario} onclick={on_click(dispatch, action)}>
                <b>{ item.title.clone() }</b><span>{ if item.done { "✓ " } else { "" } }{ item.note.clone() }</span>
            </button>
        </li>
    }
}
