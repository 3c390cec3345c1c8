//! The internals of a node: the stages of its host, its WAL and its state machine.

use super::button::on_click;
use super::node::fields;
use super::props::Props;
use crate::action::{Action, View};
use crate::i18n::{Key, Locale, args, keys};
use crate::view_model::node::{DiskVm, HostVm, RecordVm, StageProgress, StageVm, ThreadRowVm};
use yew::prelude::*;

/// Renders the internals of a node.
pub(crate) fn host(props: &Props<HostVm>) -> Html {
    let (vm, locale, dispatch) = (&*props.vm, props.locale, &props.dispatch);
    html! {
        <div class="inside" data-name="inside">
            { for vm.threads.iter().map(|row| thread_row(row, dispatch)) }
            if vm.accepts_input && !vm.threads.is_empty() {
                { crash_mode_switch(vm.crash_mode, locale, dispatch) }
            }
            { message_queue(keys::NODE_OUTBOX, &vm.outbox, locale) }
            { message_queue(keys::NODE_INBOX, &vm.inbox, locale) }
            { fields(&vm.state) }
            { for vm.disk.iter().map(|vm| disk(vm, locale)) }
            <h3>{ props.text(keys::NODE_KV) }<span class="note">{ vm.applied.clone() }</span></h3>
            if vm.pairs.is_empty() {
                <p class="note">{ props.text(keys::NODE_KV_EMPTY) }</p>
            } else {
                <p class="pairs">{ for vm.pairs.iter().map(|pair| html! { <code>{ format!("{}={}", pair.name, pair.value) }</code> }) }</p>
            }
            if vm.more_pairs > 0 {
                <p class="note">{ locale.format(keys::NODE_MORE_PAIRS, args![count = vm.more_pairs]) }</p>
            }
        </div>
    }
}

/// Renders the checkbox for crash mode. While it is checked, clicking a stage makes the node crash
/// after that stage. Otherwise the click runs the simulation up to that stage.
fn crash_mode_switch(crash: bool, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let onchange = dispatch.reform(move |_: Event| Action::View(View::SetCrashMode { on: !crash }));
    html! {
        <label class="setting-switch"><input type="checkbox" data-name="mode-crash" checked={crash} {onchange} /><span>{ locale.get(keys::NODE_MODE_CRASH).into_owned() }</span></label>
    }
}

/// Renders one thread of the host: its name and its queued work, followed by its stages. The main
/// loop has only the stages.
fn thread_row(row: &ThreadRowVm, dispatch: &Callback<Action>) -> Html {
    html! {
        <>
            if !row.title.is_empty() {
                <p class="host-thread">{ row.title.clone() }{ " " }<span class="note">{ row.queue.clone() }</span></p>
            }
            <ol class="stages">{ for row.stages.iter().map(|item| stage(item, dispatch)) }</ol>
        </>
    }
}

/// Renders one stage, as a button if it can be clicked. A cross shows that the node will crash
/// after it.
fn stage(stage: &StageVm, dispatch: &Callback<Action>) -> Html {
    let (class, current) = match stage.progress {
        StageProgress::Unused => ("stage is-unused", None),
        StageProgress::Done => ("stage is-done", None),
        StageProgress::Current => ("stage is-current", Some("step")),
        StageProgress::Pending => ("stage", None),
    };
    let label = html! {
        <><i aria-hidden="true"></i>{ stage.label }if stage.crashes_after { <span class="crash-point" aria-hidden="true">{ " ✕" }</span> }</>
    };
    html! {
        <li {class} aria-current={current}>
            if let Some(action) = stage.action.clone() {
                <button type="button" data-name={stage.name.clone()} title={stage.title.clone()} onclick={on_click(dispatch, action)}>{ label }</button>
            } else {
                { label }
            }
        </li>
    }
}

/// Renders a list of waiting messages under the heading `title`, unless it is
/// empty.
fn message_queue(title: Key, messages: &[String], locale: Locale) -> Html {
    if messages.is_empty() {
        return html! {};
    }
    html! {
        <>
            <h3>{ locale.get(title).into_owned() }</h3>
            <p class="pairs">{ for messages.iter().map(|message| html! { <span>{ message.clone() }</span> }) }</p>
        </>
    }
}

/// Renders the WAL records with a line at the fsync boundary, and the snapshot files.
fn disk(vm: &DiskVm, locale: Locale) -> Html {
    let text = |key: Key| locale.get(key).into_owned();
    let boundary = vm.records.iter().position(|record| !record.synced);
    let record = |(at, record): (usize, &RecordVm)| {
        html! {
            <>
                if boundary == Some(at) {
                    <li class="fsync-line">{ text(keys::NODE_FSYNC_LINE) }</li>
                }
                <li class={classes!("record", (!record.synced).then_some("is-unsynced"))}>
                    <b>{ record.name.clone() }</b><span>{ record.term.clone() }</span><code>{ record.value.clone() }</code>
                </li>
            </>
        }
    };
    html! {
        <>
            <h3>{ text(keys::NODE_DISK) }</h3>
            <ol class="records" data-name="wal" aria-label={text(keys::NODE_RECORDS)}>
                if vm.earlier > 0 {
                    <li class="note">{ locale.format(keys::NODE_EARLIER, args![count = vm.earlier]) }</li>
                }
                { for vm.records.iter().enumerate().map(record) }
            </ol>
            if let Some(torn) = &vm.torn {
                <p class="problem">{ torn.clone() }</p>
            }
            { for vm.snapshots.iter().map(|file| html! { <p class="note">{ file.clone() }</p> }) }
        </>
    }
}
