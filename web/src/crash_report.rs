//! The crash report. After a panic the last render stays on screen, below a card with a report that
//! the user can copy.
use model::action::{Action, Command, Select, Time, View};
use model::i18n::{Locale, keys};
use std::cell::RefCell;
use std::collections::VecDeque;
use std::panic::PanicHookInfo;
use std::sync::Once;
use web_sys::Element;

/// The number of recent actions that a report lists.
const MAX_ACTIONS: usize = 20;
/// Maximum number of characters per action in a report.
const MAX_ACTION_CHARS: usize = 120;

/// A mounted app that shows the report after a panic.
struct MountedApp {
    id: u32,
    root: Element,
    locale: Locale,
}

thread_local! {
    static APPS: RefCell<Vec<MountedApp>> = const { RefCell::new(Vec::new()) };
    static RECENT_ACTIONS: RefCell<VecDeque<Action>> = const { RefCell::new(VecDeque::new()) };
}

/// Registers a mounted app and returns its ID. The first call installs the panic hook.
pub(crate) fn register(root: &Element, locale: Locale) -> u32 {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| yew::set_custom_panic_hook(Box::new(on_panic)));
    APPS.with_borrow_mut(|apps| {
        let id = apps.last().map_or(1, |app| app.id + 1);
        apps.push(MountedApp { id, root: root.clone(), locale });
        id
    })
}

/// Removes the app with this ID, after it was unmounted.
pub(crate) fn unregister(id: u32) {
    APPS.with_borrow_mut(|apps| apps.retain(|app| app.id != id));
}

/// Records an action for the report, except hovers and resizes. Only the last [`MAX_ACTIONS`] are
/// kept.
pub(crate) fn record_action(action: &Action) {
    if matches!(action, Action::Select(Select::Hover(_)) | Action::View(View::Resized(..))) {
        return;
    }
    RECENT_ACTIONS.with_borrow_mut(|actions| {
        actions.push_back(action.clone());
        if actions.len() > MAX_ACTIONS {
            actions.pop_front();
        }
    });
}

/// Returns a simulator input as a script command, and most other actions as the name of their
/// group, because they can contain a learner's answers or a whole file.
fn describe(action: &Action) -> String {
    let text = match action {
        Action::Command(Command::Input(input)) => script::command_text(input),
        Action::Command(_) => "Command".to_owned(),
        Action::Time(Time::Step) => "Step".to_owned(),
        Action::Time(_) => "Time".to_owned(),
        Action::Select(_) => "Select".to_owned(),
        Action::Code(_) => "Code".to_owned(),
        Action::Why(_) => "Why".to_owned(),
        Action::Client(_) => "Client".to_owned(),
        Action::Run(_) => "Run".to_owned(),
        Action::Study(_) => "Study".to_owned(),
        Action::Lecture(_) => "Lecture".to_owned(),
        Action::Predict(_) => "Predict".to_owned(),
        Action::View(_) => "View".to_owned(),
        Action::Figure(_) => "Figure".to_owned(),
        Action::Export(_) => "Export".to_owned(),
        Action::SetOptions { .. } => "Host".to_owned(),
    };
    text.chars().take(MAX_ACTION_CHARS).collect()
}

/// The panic hook. Logs the report to the console and shows it in every mounted app.
fn on_panic(info: &PanicHookInfo) {
    let actions = RECENT_ACTIONS.try_with(|actions| {
        actions.try_borrow().map(|actions| actions.iter().map(describe).collect::<Vec<_>>())
    });
    let actions = actions.ok().and_then(Result::ok).unwrap_or_default();
    let version = env!("CARGO_PKG_VERSION");
    let report = format!("Raftglass {version}\n{info}\n\n{}", actions.join("\n"));
    web_sys::console::error_1(&report.as_str().into());
    let _ = APPS.try_with(|apps| {
        if let Ok(apps) = apps.try_borrow() {
            apps.iter().for_each(|app| {
                let _ = show_card(app, &report);
            });
        }
    });
}

/// Inserts the card with the report at the top of an app. Returns `None` if a DOM call fails.
fn show_card(app: &MountedApp, report: &str) -> Option<()> {
    let document = app.root.owner_document()?;
    let element = |tag: &str, class: &str, text: &str| {
        let element = document.create_element(tag).ok()?;
        element.set_class_name(class);
        element.set_text_content(Some(text));
        Some(element)
    };
    let card = element("div", "raftglass-failed", "")?;
    let area = element("textarea", "raftglass-report", report)?;
    let _ = card.set_attribute("role", "alert");
    let _ = area.set_attribute("readonly", "");
    let _ = area.set_attribute("aria-label", "Report");
    let title = element("strong", "", &app.locale.get(keys::APP_FAILED))?;
    let text = element("p", "", &app.locale.get(keys::APP_FAILED_TEXT))?;
    card.append_child(&title).ok()?;
    card.append_child(&text).ok()?;
    card.append_child(&area).ok()?;
    app.root.prepend_with_node_1(&card).ok()
}
