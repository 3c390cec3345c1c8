//! Checks that the diagram shows what each lesson card names, on five screens. The web model has
//! the same test without a browser, for the pane sizes that this one finds.

use crate::app::App;
use e2e::{Result, Size};
use serde::Deserialize;

const MEASURE: &str = include_str!("cards.js");

/// The name, the size and the URL of each setting.
const SETTINGS: [(&str, Size, &str); 5] = [
    ("app", Size::new(1366, 768), "?"),
    ("presentation", Size::PROJECTOR, "?present&"),
    ("embed", Size::new(800, 580), "embed.html?"),
    ("tablet", Size { width: 820, height: 1180, touch: true }, "?"),
    ("phone", Size::PHONE, "?"),
];
/// In a window of this size, the diagram has every entry.
const HUGE: Size = Size::new(3600, 900);

/// One card on one screen.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct View {
    commands: Vec<String>,
    indexes: Vec<String>,
    nodes: Vec<String>,
    fields: Vec<String>,
    has_question: bool,
    is_etcd: bool,
    lanes: usize,
    pane: (f64, f64),
    /// The tooltip and the label of each cell.
    entries: Vec<(String, String)>,
    /// The text, the size and the node of each label that is in view.
    labels: Vec<(String, f64, String)>,
    hidden: usize,
    overlaps: Vec<String>,
    unreachable: Vec<String>,
}

impl View {
    /// Returns what the card names but the diagram lacks. `whole` has every entry.
    fn missing(&self, whole: &View) -> Vec<String> {
        let has_entry = |view: &View, label: &str| view.entries.iter().any(|it| it.1 == label);
        let is_named_change = |title: &str| {
            let is_at = |index: &String| title.contains(&format!("index {index}:"));
            title.contains("membership change") && self.indexes.iter().any(is_at)
        };
        let changes = whole.entries.iter().filter(|it| is_named_change(&it.0)).map(|it| &it.1);
        let entries = self.commands.iter().chain(changes);
        let entries = entries.filter(|label| has_entry(whole, label) && !has_entry(self, label));
        let fields =
            self.fields.iter().filter(|it| !self.labels.iter().any(|label| label.0.contains(*it)));
        entries.chain(fields).map(|name| format!("no {name}")).collect()
    }

    fn faults(&self, setting: &str, whole: &View) -> Vec<String> {
        let mut faults = self.missing(whole);
        let is_slide = setting == "presentation";
        let large = if self.is_etcd { 18.0 } else { 24.0 };
        // All lanes of a slide have one size, so many lanes or a question make all of them smaller.
        let least = match (is_slide, self.lanes > 5 || self.has_question) {
            (true, false) => large,
            (true, true) => 13.0,
            (false, _) => 11.0,
        };
        let small = self.labels.iter().find(|label| label.1 < least - 0.05);
        faults.extend(small.map(|(text, size, _)| format!("{text} has {size:.1} px")));
        let is_drawn = |it: &(String, f64, String)| self.nodes.contains(&it.2);
        if whole.labels.iter().any(is_drawn) && !self.labels.iter().any(is_drawn) {
            faults.push("the named nodes are out of view".to_owned());
        }
        let may_scroll = self.lanes > 5 && ["embed", "phone"].contains(&setting);
        if self.hidden > 0 && !may_scroll {
            faults.push(format!("{} labels are out of view", self.hidden));
        }
        faults.extend(self.overlaps.iter().map(|pair| format!("{pair} overlap")));
        faults.extend(self.unreachable.iter().map(|label| format!("{label} is out of reach")));
        faults
    }
}

async fn measure(app: &App, size: Size, page: &str, lesson: &str) -> Result<Vec<View>> {
    app.page.resize(size).await?;
    app.page.visit(&app.site.url(&format!("{page}locale=en&lesson={lesson}&step=1"))).await?;
    app.until(|view| view.has("card-title")).await?;
    let views = app.page.read(&format!("{MEASURE} return await measureCards();")).await?;
    // Otherwise the next visit would find the questions answered.
    app.page.js("localStorage.clear(); Storage.prototype.setItem = () => {};").await?;
    Ok(views)
}

/// Checks every lesson. The faults cluster in a few, so a sample does not estimate their share.
#[tokio::test]
async fn at_least_99_percent_of_the_views_show_what_their_card_names() -> Result {
    let entries = std::fs::read_dir(e2e::workspace().join("lessons")).expect("it exists").flatten();
    let directories = entries.filter(|entry| entry.path().is_dir());
    let mut lessons =
        Vec::from_iter(directories.filter_map(|it| it.file_name().into_string().ok()));
    lessons.sort();
    let app = App::open(Size::DESKTOP, "?").await?;
    let (mut count, mut wrong) = (0, Vec::new());
    for lesson in lessons {
        let whole = measure(&app, HUGE, "?", &lesson).await?;
        for (setting, size, page) in SETTINGS {
            for (at, view) in measure(&app, size, page, &lesson).await?.iter().enumerate() {
                count += 1;
                let (faults, step) = (view.faults(setting, &whole[at]), at + 1);
                if !faults.is_empty() {
                    let pane = view.pane;
                    wrong.push(format!(
                        "{setting} {lesson} card {step} {pane:?}: {}",
                        faults.join(", ")
                    ));
                }
            }
        }
    }
    println!("{} of {count} views are right\n{}", count - wrong.len(), wrong.join("\n"));
    assert!(wrong.len() * 100 <= count, "{} of {count} views are wrong", wrong.len());
    app.finish().await
}
