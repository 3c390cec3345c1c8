//! Panels and dialogs: settings, the host and its disk, presenting, exported pictures, scripts.

use crate::glass::Glass;
use e2e::{Result, Size};

#[tokio::test]
async fn settings_change_by_keyboard_and_modified_rules_stay_visible() -> Result {
    let glass = Glass::open(Size::PROJECTOR, "?nodes=3").await?;
    glass.keys("s").await?;
    glass.until(|view| view.has("settings-dialog")).await?;
    glass.press_css(".settings-group summary").await?;
    glass.write("set-max_inflight_msgs", "2").await?;
    glass
        .until(|view| view.text("set-max_inflight_msgs") == "2")
        .await?;
    glass
        .press_css(".settings-group:nth-of-type(3) summary")
        .await?;
    glass.write("set-delay", "nonsense").await?;
    let view = glass.notice("“nonsense” is no range").await?;
    assert!(!view.has("modified"));
    assert_ne!(view.text("set-delay"), "nonsense");
    let rules = ".settings-group:last-of-type summary";
    glass.press_css(rules).await?;
    glass.focus("set-persist-vote").await?;
    glass.keys("Space").await?;
    glass.says("modified", "persist-vote").await?;
    glass.is_accessible().await?;
    glass.keys("Escape f").await?;
    glass
        .until(|view| view.has("modified") && !view.has("menu"))
        .await?;
    glass.keys("f").await?;
    glass.press("fold-rules").await?;
    glass.keys("s").await?;
    glass.press_css(rules).await?;
    glass.press("set-persist-vote").await?;
    glass.until(|view| !view.has("modified")).await?;
    let page = &glass.page;
    page.of(".column > .scrolls", "scrollTop = 9999").await?;
    glass.keys("Escape").await?;
    let top = page.of(".story", "scrollTop").await?;
    assert_eq!(top, 0, "the sentence is in view again");
    glass.finish().await
}

#[tokio::test]
async fn a_process_crashes_after_the_chosen_stage() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?nodes=3&depth=etcd").await?;
    glass.keys("p").await?;
    glass.press("fold-inside").await?;
    glass.press("stage-WalSave").await?;
    glass.says("fold-inside", "fsync").await?;
    assert_eq!(glass.page.count(".fsync-line").await?, 1);
    glass.press("mode-crash").await?;
    glass.press("stage-WalSync").await?;
    let down = glass
        .keys_until("ArrowRight", |view| {
            view.part_contains("node-title", "down")
        })
        .await?;
    assert!(down.has("restart") && !down.has("crash"));
    assert_eq!(
        glass.page.count(".record.is-behind").await?,
        0,
        "only fsynced records are left"
    );
    glass.finish().await
}

#[tokio::test]
async fn runs_survive_a_reload_and_a_new_run_can_be_undone() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    glass.keys("p ArrowRight ArrowRight ArrowRight").await?;
    let before = glass.view().await?.position();
    glass
        .page
        .until("sessionStorage.getItem('raftglass.here.1')")
        .await?;
    glass.visit("?").await?;
    let again = glass.notice("goes on where you left it").await?;
    assert_eq!(again.position(), before);
    glass.press("menu").await?;
    glass.press("fresh").await?;
    glass.until(|view| view.position() != before).await?;
    glass.press("offer").await?;
    glass.until(|view| view.position() == before).await?;
    glass.finish().await
}

#[tokio::test]
async fn presentation_mode_hides_panels() -> Result {
    let glass = Glass::open(Size::PROJECTOR, "?nodes=5&theme=projector").await?;
    glass.press("present").await?;
    let stage = glass.until(|view| !view.has("menu")).await?;
    assert!(stage.lanes.len() == 5 && stage.has("headline") && !stage.has("play"));
    glass.keys("Escape").await?;
    glass.until(|view| view.has("menu")).await?;
    glass.keys("z").await?;
    let strip = glass.page.find(".strip-box").await?.rect().await?;
    assert!(strip.height > 240.0, "{strip:?}");
    glass.is_accessible().await?;
    glass.finish().await
}

#[tokio::test]
async fn the_picture_is_exported_as_standalone_svg_and_png() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?nodes=3&depth=etcd").await?;
    glass.keys("p v").await?;
    let page = &glass.page;
    // Intercept the download link that the page clicks.
    page.js(
        "window.saved = null;
         HTMLAnchorElement.prototype.click = function () { window.saved = { name: this.download, text: fetchable(this.href) }; };
         const blobs = new Map(), real = URL.createObjectURL;
         URL.createObjectURL = (blob) => { const address = real.call(URL, blob); blobs.set(address, blob); return address; };
         window.fetchable = (address) => blobs.get(address) ?? address;",
    )
    .await?;
    glass.press("export-svg").await?;
    page.until("window.saved?.name === 'raftglass.svg'").await?;
    let svg: String = page.read("return await window.saved.text.text()").await?;
    assert!(svg.starts_with("<svg ") && svg.trim_end().ends_with("</svg>"));
    assert!(svg.contains("x=1") && svg.contains("fill=\"rgb("), "{svg}");
    for word in [">Leader<", ">Follower<", ">Replicate<"] {
        assert!(svg.contains(word), "{word}: {svg}");
    }
    assert!(
        !svg.contains("var(--"),
        "it does not depend on styles of the page"
    );
    glass.press("export-png").await?;
    page.until(
        "window.saved?.name === 'raftglass.png' && window.saved.text.startsWith('data:image/png')",
    )
    .await?;
    glass.finish().await
}

#[tokio::test]
async fn a_scenario_is_played_by_commands_and_a_typed_script_opens() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?scenario=split-vote").await?;
    glass.keys("Home Home").await?;
    glass.press("pace").await?;
    glass.choose("stop", "one command").await?;
    glass.keys("Escape").await?;
    let mut captions = Vec::new();
    for _ in 0..6 {
        glass.keys("ArrowRight").await?;
        captions.push(glass.page.text("[data-name=why]").await.unwrap_or_default());
    }
    captions.dedup();
    assert!(captions.len() >= 2, "{captions:?}");
    glass.keys("o").await?;
    glass.press("take-script").await?;
    glass
        .until(|view| view.text("script-text").starts_with("cluster "))
        .await?;
    let script = "cluster nodes=5 seed=3\n\nrun until quiet\n";
    glass.page.fill("[data-name=script-text]", script).await?;
    glass.press("open-script").await?;
    glass.until(|view| view.lanes.len() == 5).await?;
    glass.finish().await
}
