//! Tests panels and dialogs: settings, the host and its disk, presenting, image export and scripts.

use crate::app::App;
use e2e::{Result, Size};

#[tokio::test]
async fn settings_change_by_keyboard_and_modified_rules_stay_visible() -> Result {
    let app = App::open(Size::PROJECTOR, "?nodes=3").await?;
    app.keys("s").await?;
    app.until(|view| view.has("settings-dialog")).await?;
    app.click_css(".settings-group summary").await?;
    app.fill("set-max_inflight_msgs", "2").await?;
    app.until(|view| view.text("set-max_inflight_msgs") == "2").await?;
    app.click_css(".settings-group:nth-of-type(3) summary").await?;
    app.fill("set-delay", "nonsense").await?;
    let view = app.wait_for_notice("“nonsense” is not a valid range").await?;
    assert!(!view.has("modified"));
    assert_ne!(view.text("set-delay"), "nonsense");
    let rules = ".settings-group:last-of-type summary";
    app.click_css(rules).await?;
    app.focus("set-persist-vote").await?;
    app.keys("Space").await?;
    app.wait_for_text("modified", "persist-vote").await?;
    app.expect_accessible().await?;
    app.keys("Escape f").await?;
    app.until(|view| view.has("modified") && !view.has("menu")).await?;
    app.keys("f").await?;
    app.inspect("Safety").await?;
    app.keys("s").await?;
    app.click_css(rules).await?;
    app.click("set-persist-vote").await?;
    app.until(|view| !view.has("modified")).await?;
    app.finish().await
}

#[tokio::test]
async fn a_process_crashes_after_the_chosen_stage() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3&depth=etcd").await?;
    app.keys("p Space").await?;
    app.inspect("Node").await?;
    app.click_css("[data-part=Wal]").await?;
    app.click_css("[data-field=WAL]").await?;
    app.click("stage-WalSave").await?;
    app.wait_for_text("tab-summary", "fsync").await?;
    // The new entry, and the HardState that committed entry 1 without an fsync.
    assert_eq!(app.page.count(".field-row.is-unsynced").await?, 2);
    app.click("crash-after-WalSync").await?;
    let down =
        app.keys_until("ArrowRight", |view| view.text_contains("node-title", "down")).await?;
    assert!(down.has("restart") && !down.has("crash"));
    assert_eq!(app.page.count(".field-row.is-unsynced").await?, 0, "only fsynced records are left");
    app.finish().await
}

#[tokio::test]
async fn runs_survive_a_reload_and_a_new_run_can_be_undone() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    app.keys("p ArrowRight ArrowRight ArrowRight").await?;
    let before = app.view().await?.position();
    app.page.until("sessionStorage.getItem('raftglass.here.1')").await?;
    app.visit("?").await?;
    let again = app.wait_for_notice("restored where you left off").await?;
    assert_eq!(again.position(), before);
    app.click("menu").await?;
    app.click("fresh").await?;
    app.until(|view| view.position() != before).await?;
    app.click("undo").await?;
    app.until(|view| view.position() == before).await?;
    app.finish().await
}

#[tokio::test]
async fn presentation_mode_hides_the_header_and_the_timeline_can_be_enlarged() -> Result {
    let app = App::open(Size::PROJECTOR, "?nodes=5&theme=projector").await?;
    app.click("present").await?;
    let stage = app.until(|view| !view.has("menu")).await?;
    assert!(stage.lanes.len() == 5 && stage.has("headline"));
    app.keys("Escape").await?;
    app.until(|view| view.has("menu")).await?;
    app.keys("z").await?;
    let strip = app.page.find(".timeline-pane").await?.rect().await?;
    assert!(strip.height > 240.0, "{strip:?}");
    app.expect_accessible().await?;
    app.finish().await
}

async fn export_svg(app: &App) -> Result<String> {
    let page = &app.page;
    // Intercept the download link that the page clicks.
    page.js(
        "window.saved = null;
         HTMLAnchorElement.prototype.click = function () { window.saved = { name: this.download, text: fetchable(this.href) }; };
         const blobs = new Map(), real = URL.createObjectURL;
         URL.createObjectURL = (blob) => { const address = real.call(URL, blob); blobs.set(address, blob); return address; };
         window.fetchable = (address) => blobs.get(address) ?? address;",
    )
    .await?;
    app.click("export-svg").await?;
    page.until("window.saved?.name === 'raftglass.svg'").await?;
    page.read("return await window.saved.text.text()").await
}

#[tokio::test]
async fn an_exported_picture_ends_after_its_last_word() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=07-when-logs-disagree&mark=takes").await?;
    app.until(|view| view.has("card-title")).await?;
    app.keys("v").await?;
    let svg = export_svg(&app).await?;
    let width: f64 =
        svg.split("width=\"").nth(1).and_then(|it| it.split('"').next()?.parse().ok()).unwrap();
    let measure = "
        const words = [...document.querySelectorAll('.logs text')];
        const right = Math.max(...words.map((it) => it.getBoundingClientRect().right));
        return right - document.querySelector('.logs').getBoundingClientRect().left;";
    let margins = width - app.page.read::<f64>(measure).await?;
    assert!((24.0..80.0).contains(&margins), "the margins take {margins} px");
    app.finish().await
}

#[tokio::test]
async fn the_diagram_is_exported_as_standalone_svg_and_png() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3&depth=etcd").await?;
    app.keys("p Space v").await?;
    let page = &app.page;
    let svg = export_svg(&app).await?;
    assert!(svg.starts_with("<svg ") && svg.trim_end().ends_with("</svg>"));
    assert!(svg.contains("x=1") && svg.contains("fill=\"#"), "{svg}");
    for word in [">Leader<", ">Follower<", ">Replicate<"] {
        assert!(svg.contains(word), "{word}: {svg}");
    }
    assert!(svg.contains("url(\"data:font/woff2"), "it includes the fonts");
    assert!(!svg.contains("var(--"), "it does not depend on styles of the page");
    app.click("export-png").await?;
    page.until(
        "window.saved?.name === 'raftglass.png' && window.saved.text.startsWith('data:image/png')",
    )
    .await?;
    app.finish().await
}

#[tokio::test]
async fn a_scenario_is_played_by_commands_and_a_typed_script_opens() -> Result {
    let app = App::open(Size::DESKTOP, "?scenario=split-vote").await?;
    app.keys("Home Home").await?;
    app.click("position").await?;
    app.choose("step-size", "command").await?;
    app.keys("Escape").await?;
    let mut captions = Vec::new();
    for _ in 0..6 {
        app.keys("ArrowRight").await?;
        captions.push(app.page.text("[data-name=why]").await.unwrap_or_default());
    }
    captions.dedup();
    assert!(captions.len() >= 2, "{captions:?}");
    app.keys("o").await?;
    app.click("take-script").await?;
    app.until(|view| view.text("script-text").contains("\ncluster nodes=4 ")).await?;
    let script = "cluster nodes=5 seed=3\n\nrun until quiet\n";
    app.page.fill("[data-name=script-text]", script).await?;
    app.click("open-script").await?;
    app.until(|view| view.lanes.len() == 5).await?;
    app.finish().await
}

#[tokio::test]
async fn membership_changes_are_proposed_by_enter_and_not_by_leaving_the_field() -> Result {
    let app = App::open(Size::DESKTOP, "").await?;
    app.click("more").await?;
    let before = app.view().await?.position();
    app.fill("changes", "r3").await?;
    app.page.wait_for_layout().await?;
    assert_eq!(app.view().await?.position(), before);
    app.focus("changes").await?;
    app.keys("Enter").await?;
    app.until(|view| view.position() > before).await?;
    app.finish().await
}
