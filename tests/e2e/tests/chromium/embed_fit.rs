//! Tests that an embed fits its page: its height on a screen, its title while it loads, and print.

use crate::frames::FIND;
use crate::host_page::{add_element, open_host_page, wait_inside};
use crate::printing::{poppler, save_pdf};
use e2e::{Page, Result, Site, Size};
use serde_json::json;

const LAPTOP: Size = Size::new(1280, 585);

/// Opens the host page in this window, with an element that is as high as it chooses.
async fn open(window: Size, width: u32, attributes: &str) -> Result<(Site, Page)> {
    let (site, page) = open_host_page().await?;
    page.resize(window).await?;
    page.js(
        "window.errors = [];
         addEventListener('error', ({ message }) => errors.push(message));
         addEventListener('raftglass-resize', ({ detail }) => { window.reported = detail.height; });",
    )
    .await?;
    add_element(&page, attributes).await?;
    page.js(&format!("el.style.cssText = 'width: {width}px; height: auto'")).await?;
    Ok((site, page))
}

/// Returns the heights of the element and of its lanes, once they have stopped changing.
async fn settled_heights(page: &Page) -> Result<(u32, u32)> {
    page.read(&format!(
        "{FIND} await document.fonts.ready;
         const heights = () => [el.offsetHeight, find('.logs').offsetHeight];
         for (let same = 0, before; same < 8; ) {{
           await new Promise(requestAnimationFrame);
           same = String(heights()) === before ? same + 1 : 0;
           before = String(heights());
         }}
         return heights();"
    ))
    .await
}

async fn click(page: &Page, css: &str) -> Result {
    wait_inside(page, css).await?;
    let event = "new MouseEvent('click', { bubbles: true, composed: true })";
    page.js(&format!("{FIND} find({css:?}).dispatchEvent({event})")).await.map(drop)
}

#[tokio::test]
async fn an_element_keeps_its_height_while_each_panel_opens_and_closes() -> Result {
    let panels = [
        (&["[data-why]"][..], ".why-pane", "[data-name=close-why]"),
        (&["[data-name=tabs]"], ".tabs", "[data-name=tabs]"),
        (&["[data-name=more]"], ".open-panel", ".open-panel [data-name=close]"),
        (&["[data-name=more]", "[data-name=legend]"], ".legend", ".open-panel [data-name=close]"),
    ];
    for width in [688, 358] {
        // The window is so high that it limits nothing.
        let (_site, page) =
            open(Size::new(800, 2000), width, "{ nodes: 5, depth: 'etcd' }").await?;
        let before = settled_heights(&page).await?;
        for (buttons, panel, close) in panels {
            for button in buttons {
                click(&page, button).await?;
            }
            wait_inside(&page, panel).await?;
            assert_eq!(settled_heights(&page).await?.0, before.0, "{width} px with {panel}");
            click(&page, close).await?;
            page.until(&format!("!el.shadowRoot.querySelector('{panel}')")).await?;
            assert_eq!(settled_heights(&page).await?, before, "{width} px after {panel}");
        }
        // Only the source has a row of its own.
        click(&page, "[data-name=tabs]").await?;
        click(&page, "[data-name=tab-inspect]").await?;
        wait_inside(&page, "[data-name=inspector-tab]").await?;
        page.js(&format!(
            "{FIND} const list = find('[data-name=inspector-tab]');
             list.selectedIndex = [...list.options].findIndex((it) => it.text === 'Calls');
             list.dispatchEvent(new Event('change', {{ bubbles: true }}));"
        ))
        .await?;
        click(&page, "[data-name=show-source]").await?;
        wait_inside(&page, ".has-source").await?;
        assert!(settled_heights(&page).await?.0 > before.0, "{width} px with the source");
        click(&page, "[data-name=close-source]").await?;
        click(&page, "[data-name=tabs]").await?;
        assert_eq!(settled_heights(&page).await?, before, "{width} px after the source");
        page.expect("errors", json!([])).await?;
        page.finish().await?;
    }
    Ok(())
}

#[tokio::test]
async fn an_element_is_no_higher_than_the_window_but_reports_its_full_height() -> Result {
    let (_site, page) = open(Size::new(390, 664), 358, "{ nodes: 7, depth: 'etcd' }").await?;
    assert_eq!(settled_heights(&page).await?.0, 664);
    page.expect("reported > 900", true).await?;
    page.js("el.style.height = '800px'").await?;
    assert_eq!(settled_heights(&page).await?.0, 800);

    page.js(
        "const { contentWindow: inner } = window.frame = put('iframe', { src: 'course.html' });
         await new Promise((loaded) => frame.addEventListener('load', loaded));
         window.el = inner.put('raft-glass', { nodes: 7, depth: 'etcd', loading: 'eager' });
         el.style.cssText = 'width: 358px; height: auto';
         frame.scrollIntoView();",
    )
    .await?;
    page.until("el.offsetHeight === reported").await?;
    page.finish().await
}

#[tokio::test]
async fn both_snippets_fit_under_a_header_and_keep_the_explanation_of_three_nodes() -> Result {
    const HEADER: u32 = 56;
    let (site, page) = open_host_page().await?;
    page.visit(&site.url("raftglass/?locale=en&nodes=3&depth=etcd")).await?;
    page.keys("u").await?;
    page.click("[data-name=fold-embed]").await?;
    page.fill("[data-name=embed-title]", "Three nodes").await?;
    page.click("[data-name=embed-theme] :last-child").await?;
    page.wait_for_element("[data-name=embed-theme] :last-child[aria-pressed=true]").await?;
    let read = "return ['frame', 'tag'].map((it) => document.querySelector(`[data-name=share-${it}]`).value)";
    let snippets: Vec<String> = page.read(read).await?;
    page.expect_clean_console().await?;
    page.expect_accessible().await?;

    // This page has no policy against the snippets' inline styles.
    page.cdp("Page.setBypassCSP", json!({ "enabled": true })).await?;
    for (window, width) in [(LAPTOP, 688), (Size::new(390, 664), 358)] {
        page.resize(window).await?;
        for snippet in &snippets {
            page.goto(&site.url("course.html")).await?;
            page.until("!!window.put").await?;
            page.js(&format!(
                "document.querySelector('link[rel=stylesheet]').remove();
                 const place = document.getElementById('place');
                 place.style.width = '{width}px';
                 place.innerHTML = {snippet:?};
                 window.el = place.lastElementChild;
                 window.inside = (css) => (el.contentDocument?.querySelector('raft-glass') ?? el).shadowRoot?.querySelector(css);"
            ))
            .await?;
            page.until(&format!("el.offsetHeight === {}", window.height - HEADER)).await?;
            page.until(
                "inside('[data-theme=dark]:not(.low) .sentence .why')?.innerText.endsWith('.')",
            )
            .await?;
            page.until("!inside('.logs-pane[tabindex]')").await?;
            page.expect("el.title || el.textContent", "Three nodes").await?;
        }
    }
    page.close().await
}

#[tokio::test]
async fn a_slow_frame_shows_its_title_until_the_card_is_drawn() -> Result {
    const IS_TITLE_VISIBLE: &str =
        "inside('.raftglass-title, .raftglass-poster b')?.innerText === 'Logs'
        && inside('.raftglass-title, .raftglass-poster b').checkVisibility()
        && !inside('.raftglass')?.checkVisibility({ opacityProperty: true })";
    // The requests for these files wait forever.
    for (files, has_arrived) in [
        (&["*/embed.js"][..], "inside('body > noscript')"),
        (&["*/element.css", "*.wasm"], "inside('.raftglass-poster')"),
        (&["*.wasm"], "inside('.raftglass-poster img')?.naturalWidth"),
        (&["*/lessons/*"], "inside('.is-loading')"),
    ] {
        let (_site, page) = open_host_page().await?;
        let patterns = Vec::from_iter(files.iter().map(|file| json!({ "urlPattern": file })));
        page.cdp("Fetch.enable", json!({ "patterns": patterns })).await?;
        page.js(
            "const frame = put('iframe', { src: 'raftglass/embed.html?locale=en&lesson=07&title=Logs' });
             window.inside = (css) => (frame.contentDocument.querySelector('raft-glass')?.shadowRoot ?? frame.contentDocument).querySelector(css);",
        )
        .await?;
        page.until(&format!("{has_arrived} && {IS_TITLE_VISIBLE}")).await?;
        page.close().await?;
    }
    Ok(())
}

#[tokio::test]
async fn a_printed_page_has_the_title_and_the_link_of_each_embed_and_the_text_of_a_loaded_one()
-> Result {
    let (site, page) =
        open(Size::new(1000, 2000), 900, "{ scenario: 'stale-tail', mark: 'opening' }").await?;
    page.js(
        "put('iframe', { src: 'raftglass/embed.html?locale=en&lesson=07&step=3&title=Framed' }).style.cssText = 'width: 100%; height: 640px';
         const far = document.createElement('raft-glass');
         far.className = 'far';
         far.setAttribute('practice', '5');
         far.append(Object.assign(document.createElement('a'), { textContent: 'Not loaded' }));
         document.body.append(far);",
    )
    .await?;
    page.until("messages.some(({ name }) => name === 'ready')").await?;
    settled_heights(&page).await?;
    let pdf = save_pdf(&page, "course-page", json!({})).await?;
    let text =
        poppler("pdftotext", &["-raw".as_ref(), &pdf, "-".as_ref()]).replace([' ', '\n'], "");
    for expected in ["Framed", "n3appendsitafteritsownentry2", "isnotpersistedyet.", "Notloaded"] {
        assert!(text.contains(expected), "{expected} is missing: {text}");
    }
    assert!(!text.contains("Loading") && !text.contains("Openfullapp"), "{text}");
    let links = poppler("pdfinfo", &["-url".as_ref(), &pdf]);
    for query in ["scenario=stale-tail&mark=opening", "lesson=07&step=3", "practice=5"] {
        let url = site.url(&format!("raftglass/index.html?locale=en&{query}"));
        assert!(links.contains(&url), "{url} is missing: {links}");
    }

    page.emulate("setEmulatedMedia", json!({ "media": "print" })).await?;
    let overhang = format!(
        "{FIND} el.style.width = '600px';
         const [lanes, overlay] = ['.logs__lanes', '.logs__overlay'].map((it) => find(it).getBoundingClientRect());
         return Math.max(Math.abs(lanes.bottom - overlay.bottom), overlay.right - el.getBoundingClientRect().right);"
    );
    let overhang: f64 = page.read(&overhang).await?;
    assert!(overhang < 2.0, "the lanes and what is drawn over them shrink alike: {overhang}");
    page.finish().await
}

#[tokio::test]
async fn an_open_tab_prints_only_its_drawing_below_logs_of_full_width() -> Result {
    for (tab, drawn) in [("message", "n5"), ("progress", "Snapshot"), ("node", "stepsOnAdvance")] {
        let attributes = format!("{{ nodes: 5, depth: 'etcd', tab: '{tab}' }}");
        let (_site, page) = open(Size::new(800, 900), 688, &attributes).await?;
        settled_heights(&page).await?;
        let width = "el.shadowRoot.querySelector('.logs').offsetWidth";
        page.js(&format!("addEventListener('beforeprint', () => window.printed = {width})"))
            .await?;
        let pdf = save_pdf(&page, "open-tab", json!({})).await?;
        let text = poppler("pdftotext", &["-raw".as_ref(), &pdf, "-".as_ref()]);
        assert!(text.contains(drawn) && !text.contains("Safety"), "{text}");
        assert_eq!(text.matches("unstable none").count(), 5, "{text}");
        page.until(&format!("printed > 680 && {width} < 400")).await?;
        page.finish().await?;
    }
    Ok(())
}

#[tokio::test]
async fn an_element_on_a_scaled_slide_has_its_height_from_the_start() -> Result {
    for attributes in ["{ nodes: 5, depth: 'etcd' }", "{ nodes: 9 }", "{ lesson: '07' }"] {
        let (_site, page) = open_host_page().await?;
        let first: u32 = page
            .read(&format!(
                "window.el = put('raft-glass', {attributes});
                 el.style.cssText = 'width: 960px; height: auto; transform: scale(.9)';
                 return el.offsetHeight;"
            ))
            .await?;
        page.until("events.some(([name]) => name === 'ready')").await?;
        assert_eq!(settled_heights(&page).await?.0, first, "{attributes}");
        page.finish().await?;
    }
    Ok(())
}
