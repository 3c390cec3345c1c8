//! Checks that the real glyphs of every card fit the boxes that the layout has given them. The web
//! model checks without a browser that those boxes meet nothing. The same walk checks that a phone
//! shows each card's text, and each question with its options.

use crate::app::App;
use crate::frames::{PHONE_EMBED, test_each_screen, window};
use e2e::{Result, Size};
use font::Font;
use serde::Deserialize;
use std::collections::BTreeSet;
use test_support::panes::Screen;
use test_support::sweep;

pub(crate) const MEASURE: &str = include_str!("cards.js");

/// The number of walks: one for each screen, one in Chinese, and one in an embed on a phone.
const WALKS: usize = Screen::ALL.len() + 2;

/// The layout works in whole pixels.
const ROUNDING: f64 = 0.5;

/// The last cards whose summary and score are too long for any phone, so that they scroll.
const LONG_SUMMARIES: [&str; 4] = [
    "07-when-logs-disagree card 13",
    "exam-etcd card 27",
    "exam-heart card 25",
    "exam-wrong card 27",
];

/// The cards that scroll in an embed on a phone, under two lanes of the etcd view.
const LONG_EMBEDDED_CARDS: [&str; 1] = ["06-probe-replicate-inflights card 1"];

/// One card on one screen.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct View {
    texts: Vec<Glyphs>,
    /// The buttons of the card that are outside the window.
    unreachable: Vec<String>,
    /// Why the text of a slide does not fit its column, before or after the answer.
    slide_fault: Option<String>,
    /// What is wrong with an open question on a phone.
    question_fault: Option<String>,
    /// Whether a phone shows the end of the card's text only after scrolling.
    hides_last_line: bool,
}

/// A text as the browser has drawn it.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Glyphs {
    words: String,
    size: i32,
    is_bold: bool,
    width: f64,
    ascent: f64,
    descent: f64,
}

impl Glyphs {
    fn fit_their_box(&self) -> bool {
        let font = Font { size: self.size, is_bold: self.is_bold };
        let fits = |real: f64, room: i32| real <= f64::from(room) + ROUNDING;
        fits(self.width, font.width(&self.words))
            && fits(self.ascent, font.ascent())
            && fits(self.descent, font.descent())
    }
}

async fn measure(
    app: &App,
    (size, page): (Size, &str),
    locale: &str,
    lesson: &str,
) -> Result<Vec<View>> {
    app.page.resize(size).await?;
    app.page.visit(&app.site.url(&format!("{page}locale={locale}&lesson={lesson}&step=1"))).await?;
    app.until(|view| view.has("card-title")).await?;
    let views = app.page.read(&format!("{MEASURE} return await measureCards();")).await?;
    // Otherwise the next visit would find the questions answered.
    app.page.js("localStorage.clear(); Storage.prototype.setItem = () => {};").await?;
    Ok(views)
}

test_each_screen!(the_glyphs_fit_their_boxes_and_the_buttons_are_in_reach);

async fn the_glyphs_fit_their_boxes_and_the_buttons_are_in_reach(screen: Screen) -> Result {
    check_cards(screen as usize, window(screen), "en").await
}

#[tokio::test]
async fn the_chinese_glyphs_fit_their_boxes_and_the_buttons_are_in_reach() -> Result {
    check_cards(WALKS - 2, window(Screen::App), "zh").await
}

#[tokio::test]
async fn an_embed_on_a_phone_shows_each_question_with_its_options() -> Result {
    check_cards(WALKS - 1, (PHONE_EMBED, "embed.html?"), "en").await
}

/// Returns the lessons of a walk. In a sample, the walks share the lessons, so that each is in one.
fn lessons_of(walk: usize) -> Vec<String> {
    let entries = std::fs::read_dir(e2e::workspace().join("lessons")).expect("it exists").flatten();
    let directories = entries.filter(|entry| entry.path().is_dir());
    let mut lessons =
        Vec::from_iter(directories.filter_map(|it| it.file_name().into_string().ok()));
    lessons.sort();
    lessons.rotate_left(walk);
    sweep::one_in(WALKS, lessons).collect()
}

async fn check_cards(walk: usize, window: (Size, &str), locale: &str) -> Result {
    let lessons = lessons_of(walk);
    let app = App::open(Size::DESKTOP, "?").await?;
    let (mut texts, mut faults, mut scrolling) = (0, BTreeSet::new(), BTreeSet::new());
    for lesson in &lessons {
        for (card, view) in (1..).zip(measure(&app, window, locale, lesson).await?) {
            texts += view.texts.len();
            if view.hides_last_line {
                scrolling.insert(format!("{lesson} card {card}"));
            }
            let too_large = view.texts.iter().filter(|it| !it.fit_their_box());
            faults.extend(too_large.map(|glyphs| format!("{glyphs:.1?} leave their box")));
            faults.extend(view.question_fault.map(|it| format!("{lesson} card {card} {it}")));
            faults.extend(view.slide_fault.map(|it| format!("{lesson} slide {card}: {it}")));
            faults.extend(
                view.unreachable
                    .iter()
                    .map(|label| format!("{lesson} card {card}: {label} is out of reach")),
            );
        }
    }
    let mut long_texts = BTreeSet::new();
    if window == crate::frames::window(Screen::Phone) {
        long_texts.extend(LONG_SUMMARIES);
    } else if window.0 == PHONE_EMBED {
        long_texts.extend(LONG_SUMMARIES.into_iter().chain(LONG_EMBEDDED_CARDS));
    }
    let is_walked = |card: &&str| lessons.iter().any(|it| card.starts_with(&format!("{it} ")));
    long_texts.retain(|card| sweep::is_full() || is_walked(card));
    assert_eq!(BTreeSet::from_iter(scrolling.iter().map(String::as_str)), long_texts);
    assert!(texts > 32 * lessons.len(), "only {texts} texts");
    assert!(faults.is_empty(), "{}", Vec::from_iter(faults).join("\n"));
    app.finish().await
}

#[tokio::test]
async fn the_check_finds_glyphs_of_another_font() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    let change = "for (const text of all('.logs text')) text.style.fontFamily = 'monospace';";
    let view: View = app.page.read(&format!("{MEASURE} {change} return measure();")).await?;
    assert!(view.texts.iter().any(|it| !it.fit_their_box()));
    app.finish().await
}
