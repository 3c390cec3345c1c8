//! The crash report. After a panic the last render stays on screen, below a card with a report that
//! the user can copy.
use crate::action::{Action, Command, Select, Time, View};
use crate::i18n::Locale;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::panic::PanicHookInfo;
use std::sync::Once;
use web_sys::Element;

/// The number of recent actions that a report lists.
const ACTIONS: usize = 20;
/// Maximum number of characters per action in a report.
const WIDTH: usize = 120;

/// A mounted app that shows the report after a panic.
struct Page {
    number: u32,
    root: Element,
    locale: Locale,
}

thread_local! {
    static PAGES: RefCell<Vec<Page>> = const { RefCell::new(Vec::new()) };
    static RECENT_ACTIONS: RefCell<VecDeque<Action>> = const { RefCell::new(VecDeque::new()) };
}

/// Registers a mounted app and returns its ID. The first call installs the panic hook.
pub(crate) fn watch(root: &Element, locale: Locale) -> u32 {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| yew::set_custom_panic_hook(Box::new(show)));
    PAGES.with_borrow_mut(|pages| {
        let number = pages.last().map_or(1, |page| page.number + 1);
        pages.push(Page {
            number,
            root: root.clone(),
            locale,
        });
        number
    })
}

/// Removes the app with this ID, after it was unmounted.
pub(crate) fn forget(number: u32) {
    PAGES.with_borrow_mut(|pages| pages.retain(|page| page.number != number));
}

/// Records an action for the report, except hovers and resizes. It is formatted only after a panic.
pub(crate) fn note(action: &Action) {
    if matches!(
        action,
        Action::Select(Select::Hover(_)) | Action::View(View::Resized(..))
    ) {
        return;
    }
    RECENT_ACTIONS.with_borrow_mut(|actions| {
        actions.push_back(action.clone());
        if actions.len() > ACTIONS {
            actions.pop_front();
        }
    });
}

/// Describes an action in one short line.
fn brief(action: &Action) -> String {
    let text = match action {
        Action::Command(Command::Input(input)) => script::command_text(input),
        Action::Command(_) => "Command".to_owned(),
        // Naming every action would add 5 kB to the WebAssembly module.
        Action::Time(Time::Step) => "Step".to_owned(),
        Action::Time(_) => "Time".to_owned(),
        Action::Select(_) => "Select".to_owned(),
        Action::Client(_) => "Client".to_owned(),
        Action::Run(_) => "Run".to_owned(),
        Action::Study(_) => "Study".to_owned(),
        Action::View(_) => "View".to_owned(),
        Action::Export(_) => "Export".to_owned(),
        Action::Options(..) => "Host".to_owned(),
    };
    text.chars().take(WIDTH).collect()
}

/// The panic hook. Logs the report to the console and shows it in every mounted app.
fn show(info: &PanicHookInfo) {
    let actions = RECENT_ACTIONS.try_with(|actions| {
        actions
            .try_borrow()
            .map(|actions| actions.iter().map(brief).collect::<Vec<_>>())
    });
    let actions = actions.ok().and_then(Result::ok).unwrap_or_default();
    let version = env!("CARGO_PKG_VERSION");
    let report = format!("Raftglass {version}\n{info}\n\n{}", actions.join("\n"));
    web_sys::console::error_1(&report.as_str().into());
    let _ = PAGES.try_with(|pages| {
        if let Ok(pages) = pages.try_borrow() {
            pages.iter().for_each(|page| {
                let _ = card(page, &report);
            });
        }
    });
}

/// Inserts the card with the report at the top of an app.
fn card(page: &Page, report: &str) -> Option<()> {
    let document = page.root.owner_document()?;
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
    let title = element("strong", "", &page.locale.text("app.failed"))?;
    let text = element("p", "", &page.locale.text("app.failed_text"))?;
    card.append_child(&title).ok()?;
    card.append_child(&text).ok()?;
    card.append_child(&area).ok()?;
    page.root.prepend_with_node_1(&card).ok()
}
