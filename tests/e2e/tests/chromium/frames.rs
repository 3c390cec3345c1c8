//! Tests the frame around the diagram: the size of its pane, and the controls that make room.

use crate::app::App;
use e2e::{Result, Size};
use test_support::panes::{Card, Screen, least_card_pane, other_embeds};
use test_support::sweep;

const LAPTOP: Size = Size::new(1366, 768);
/// An iframe in a course page on a phone.
pub(crate) const PHONE_EMBED: Size = Size { width: 358, height: 640, touch: true };

/// Defines `find`, which also looks into an embed.
pub(crate) const FIND: &str =
    "const root = document.querySelector('raft-glass')?.shadowRoot ?? document;
    const find = (css) => root.querySelector(css);";

/// Defines a module with one test for each screen, so that a long walk uses several cores. The
/// module has the name of the function `$check`, which takes the screen.
macro_rules! test_each_screen {
    ($check:ident) => {
        $crate::frames::test_each_screen!($check:
            app App, laptop Laptop, presentation Presentation, embed Embed, tablet Tablet, phone Phone);
    };
    ($check:ident: $($name:ident $screen:ident),*) => {
        mod $check {
            use test_support::panes::Screen;

            // This does not compile if a screen lacks its test.
            const _: [Screen; Screen::ALL.len()] = [$(Screen::$screen),*];
            $(
                #[tokio::test]
                async fn $name() -> e2e::Result {
                    super::$check(Screen::$screen).await
                }
            )*
        }
    };
}
pub(crate) use test_each_screen;

/// Returns the size of a screen's window, and its URL up to the next option.
pub(crate) fn window(screen: Screen) -> (Size, &'static str) {
    match screen {
        Screen::App => (LAPTOP, "?"),
        Screen::Laptop => (Size::new(1280, 585), "?"),
        Screen::Presentation => (Size::PROJECTOR, "?present&"),
        Screen::Embed => (Size::new(688, 640), "embed.html?"),
        Screen::Tablet => (Size { width: 820, height: 1180, touch: true }, "?"),
        Screen::Phone => (Size::PHONE, "?"),
    }
}

/// Shows the run or card of `query` on `screen`, and waits for the element that matches `css`.
pub(crate) async fn show(app: &App, screen: Screen, query: &str, css: &str) -> Result {
    let (size, page) = window(screen);
    app.page.resize(size).await?;
    app.page.visit(&app.site.url(&format!("{page}locale=en&{query}"))).await?;
    until(app, &format!("find('.raftglass:not(.is-loading) {css}')")).await
}

/// Waits for a JavaScript condition, which can use `find`.
pub(crate) async fn until(app: &App, condition: &str) -> Result {
    app.page.until(&format!("(() => {{ {FIND} return !!({condition}); }})()")).await.map(drop)
}

/// Returns the size of the diagram's pane in whole pixels, as the app measures it.
pub(crate) async fn pane(app: &App) -> Result<(f64, f64)> {
    app.page.wait_for_layout().await?;
    let measure = "const { width, height } = find('.logs-pane').getBoundingClientRect();
        return [width, height].map(Math.floor);";
    app.page.read(&format!("{FIND} {measure}")).await
}

#[tokio::test]
async fn free_play_has_the_pane_that_the_native_tests_assume() -> Result {
    let app = App::open(LAPTOP, "?nodes=3").await?;
    let mut runs = [(1, "etcd"), (3, "paper"), (3, "etcd"), (5, "etcd"), (7, "paper"), (7, "etcd")];
    for screen in Screen::ALL {
        runs.rotate_left(1);
        for (lanes, depth) in sweep::one_in(3, runs) {
            show(&app, screen, &format!("nodes={lanes}&depth={depth}"), ".logs").await?;
            let expected = screen.free_play_pane(lanes, depth == "etcd");
            assert_eq!(pane(&app).await?, expected, "{screen:?} {lanes} {depth}");
        }
    }
    for lanes in [3, 5] {
        show(&app, Screen::Embed, &format!("nodes={lanes}"), ".logs").await?;
        for ((width, height), expected) in other_embeds(lanes) {
            app.page.resize(Size::new(width, height)).await?;
            assert_eq!(pane(&app).await?, expected, "{width}×{height} {lanes}");
        }
    }
    app.finish().await
}

#[tokio::test]
async fn cards_have_the_panes_that_the_native_tests_assume() -> Result {
    let paper = |lanes| Card { lanes, ..Card::default() };
    let mut cards = [
        ("lesson=01&step=2", paper(3)),
        ("lesson=01&step=3", paper(3)),
        ("lesson=01&mark=goal", Card { is_goal: true, ..paper(3) }),
        ("lesson=08&step=9", paper(5)),
        ("lesson=08&mark=goal", Card { is_goal: true, ..paper(5) }),
        ("lesson=07&step=10&tab=node", Card { is_etcd: true, has_pane: true, ..paper(7) }),
        ("lesson=28&mark=goal", Card { is_etcd: true, has_pane: true, is_goal: true, ..paper(3) }),
    ];
    let app = App::open(LAPTOP, "?nodes=3").await?;
    for screen in Screen::ALL {
        cards.rotate_left(1);
        for (query, card) in sweep::one_in(4, cards) {
            show(&app, screen, query, ".card").await?;
            let (real, assumed) = (pane(&app).await?, screen.pane(card));
            if screen == Screen::Phone && !card.is_goal {
                let (_, least_height) = least_card_pane(card.is_etcd);
                assert!(real.0 == assumed.0 && real.1 >= least_height, "{query}: {real:?}");
            } else {
                assert_eq!(real, assumed, "{screen:?} {query}");
            }
        }
    }
    app.finish().await
}

#[tokio::test]
async fn the_toolbar_keeps_one_row_and_the_pane_its_size_whatever_is_selected() -> Result {
    const BUTTONS_FIT: &str = "[...root.querySelectorAll('.sheet-bar :is(button, input)')]
        .map((it) => it.getBoundingClientRect())
        .every((box, at, all) => box.right <= (all[at + 1]?.left ?? find('.sheet-bar').getBoundingClientRect().right))";
    let app = App::open(LAPTOP, "?nodes=3").await?;
    // In a window of 1224 px, the toolbar only just has all of its buttons.
    for size in Size::ALL.into_iter().chain([LAPTOP, Size::new(1224, 768)]) {
        app.page.resize(size).await?;
        app.visit("?nodes=3&depth=etcd").await?;
        let before = pane(&app).await?;
        for keys in [
            "p Space 2",
            "x Space",
            "ArrowRight ArrowRight ArrowRight m",
            "2 c",
            "Escape Escape Escape",
        ] {
            app.keys(keys).await?;
            assert_eq!(pane(&app).await?, before, "{size:?} {keys}");
            until(&app, BUTTONS_FIT).await?;
        }
    }
    app.finish().await
}

#[tokio::test]
async fn more_leads_to_the_editor_and_the_legend_also_in_a_read_only_run() -> Result {
    for size in [LAPTOP, Size::PHONE] {
        for (query, has_actions) in [("?nodes=3", true), ("?nodes=3&readonly", false)] {
            let app = App::open(size, query).await?;
            app.click("more").await?;
            let view = app.until(|view| view.has("edit-logs")).await?;
            assert_eq!(view.has("changes"), has_actions, "{size:?} {query}");
            app.expect_accessible().await?;
            app.click("legend").await?;
            app.until(|view| view.has("marks-dialog")).await?;
            app.finish().await?;
        }
    }
    Ok(())
}

#[tokio::test]
async fn a_card_has_a_legend_button_unless_its_lesson_hides_it() -> Result {
    let app = App::open(LAPTOP, "?lesson=01&step=2").await?;
    assert!(!app.until(|view| view.has("lesson")).await?.has("card-legend"));
    app.visit("?lesson=06").await?;
    app.click("card-legend").await?;
    app.until(|view| view.has("marks-dialog")).await?;
    app.finish().await
}

#[tokio::test]
async fn the_menu_of_a_phone_has_the_speed_and_the_timeline() -> Result {
    let app = App::open(Size::PHONE, "?nodes=3").await?;
    assert!(!app.view().await?.has("speed"));
    app.click("menu").await?;
    app.until(|view| view.has("speed")).await?;
    app.expect_accessible().await?;
    app.click_css(".menu .timeline").await?;
    until(&app, "find('.timeline').ariaValueNow !== find('.timeline').ariaValueMax").await?;
    app.click("sequence-diagram").await?;
    app.page.wait_for_element(".tall-timeline .time .timeline").await?;
    app.finish().await
}

#[tokio::test]
async fn a_wide_pane_that_scrolls_keeps_the_node_of_the_sentence_in_view() -> Result {
    let app = App::open(Size::new(1000, 340), "?nodes=9&depth=etcd").await?;
    let bottom = |css| format!("find(\"{css}\").getBoundingClientRect().bottom");
    let (lane, pane) = (bottom("[data-node='9']"), bottom(".logs-pane"));
    until(&app, &format!("{lane} > {pane} + 1")).await?;
    app.keys("9 c").await?;
    until(&app, &format!("{lane} <= {pane} + 1")).await?;
    app.finish().await
}
