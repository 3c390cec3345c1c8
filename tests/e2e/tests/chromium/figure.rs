//! Tests figures: in the element, in Share, and as a file.

use std::fs;

use e2e::thirtyfour::By;
use e2e::{Error, Page, Result, Site, Size, figure, workspace};
use serde_json::Value;
use test_support::sweep;

use crate::host_page::{add_element, open_host_page, wait_inside};

const CALL: &str = "scenario=figure-7&call=maybeAppend&figure";

/// A function that goes through the stops of a figure, and returns the words and the marks of each.
/// The file has a text twice if it has a halo, and names its patterns differently.
const READ_STOPS: &str = "async (figure) => {
    const shape = ['x', 'y', 'width', 'height', 'rx', 'cx', 'cy', 'r', 'd', 'transform', 'text-anchor'];
    const paint = (value) => value.replace(/url.*/, 'hatched').replace('rgba(0, 0, 0, 0)', 'none');
    const describe = (mark) => {
        const { fill, stroke, strokeWidth, strokeDasharray, fontSize, fontWeight } = getComputedStyle(mark);
        const line = paint(stroke) === 'none' ? [] : [stroke, strokeWidth, strokeDasharray];
        const text = mark.matches('text') ? [mark.textContent, fontSize, fontWeight >= 600] : [];
        return [mark.tagName, ...shape.map((name) => mark.getAttribute(name)), paint(fill), ...line, ...text].join(' ');
    };
    const isCopy = (mark) => mark.matches('text[stroke] + text') && mark.previousSibling.textContent === mark.textContent
        && mark.previousSibling.getAttribute('x') === mark.getAttribute('x');
    const stops = [];
    for (const stop of figure.querySelectorAll('li')) {
        while (stop.hidden) await new Promise(requestAnimationFrame);
        const layout = stop.querySelector('.figure__layout:not([hidden])') ?? stop;
        const marks = layout.querySelectorAll('g > :not(g, defs)');
        const words = [...layout.querySelectorAll('.figure__function > span, .figure__line :is(code, i), mark code'), ...stop.querySelectorAll('.figure__words p')];
        stops.push([...Array.from(words, (it) => it.textContent), ...[...marks].filter((it) => !isCopy(it)).map(describe)]);
        figure.querySelector('[data-name=step]').click();
    }
    return stops;
}";

/// A function that goes through the stops of a figure, and returns its heights and the names of the
/// parts that leave it or scroll.
const MEASURE: &str = "async (figure) => {
    const [heights, clipped] = [new Set(), new Set()];
    for (const stop of figure.querySelectorAll('li')) {
        while (stop.hidden) await new Promise(requestAnimationFrame);
        const frame = figure.getBoundingClientRect();
        heights.add(Math.ceil(frame.height));
        for (const part of figure.querySelectorAll('li:not([hidden]) :is(text, p, code, i), button, input, a')) {
            const box = part.getBoundingClientRect();
            if (box.width > 0 && (box.left < frame.left || box.right > frame.right || box.bottom > frame.bottom)) clipped.add(part.textContent);
        }
        figure.querySelector('[data-name=step]').click();
    }
    if (figure.scrollWidth > figure.clientWidth) clipped.add('the figure');
    return [[...heights], [...clipped]];
}";

async fn open_file(name: &str, file: &str, width: u32) -> Result<Page> {
    let path = figure::save(name, file)?.join("figure.html");
    let page = Page::open(Size::new(width, 700)).await?;
    page.goto(&format!("file://{}", path.display())).await?;
    page.wait_for_element(".figure.is-live").await?;
    Ok(page)
}

/// Returns a fault and some writes, which differ from seed to seed.
fn random_commands(seed: u64) -> String {
    let node = 1 + seed % 3;
    let fault = ["isolate", "crash", "campaign"][(seed / 3 % 3) as usize];
    format!("{fault} {node}\nload 10/s\nrun 700ms\nheal\nrun 700ms")
}

/// Compares every third run, or all of them if the sweep is full.
#[tokio::test]
async fn each_stop_of_the_file_has_the_marks_and_words_of_the_live_figure() -> Result {
    let (_site, page) = open_host_page().await?;
    let subjects =
        ["diagram: 'logs'", "diagram: 'storage'", "diagram: 'network'", "call: 'maybeAppend'"];
    for seed in sweep::one_in(5, 0..24_u64) {
        let subject = subjects[seed as usize % subjects.len()];
        let (width, theme) = [(700, "light"), (360, "dark")][seed as usize / 12];
        page.js(&format!("document.getElementById('place').style.width = '{width}px'")).await?;
        add_element(&page, &format!("{{ seed: {seed}, depth: 'etcd', theme: '{theme}' }}")).await?;
        page.js(&format!(
            "const glass = el.glass(1);
             await glass.input({:?});
             const {{ length }} = (await glass.state()).value;
             await glass.seek(Math.floor(length * {} / 30));
             const link = (await glass.link()).value;
             await glass.load(Object.assign({{ link, figure: '', {subject} }}, {}));",
            random_commands(seed),
            seed + 5,
            if subject.starts_with("call") {
                "{ link: undefined, scenario: 'figure-7' }"
            } else {
                "{}"
            },
        ))
        .await?;
        wait_inside(&page, ".figure").await?;
        let file: String = page.read("return (await el.glass(1).export('figure')).value").await?;
        let read =
            |figure: &str| format!("return ({READ_STOPS})({figure}.querySelector('.figure'))");
        let live: Vec<Vec<String>> = page.read(&read("el.shadowRoot")).await?;
        page.js("el.remove()").await?;

        let reader = open_file("random", &file, width).await?;
        reader.emulate_media(&[("prefers-color-scheme", theme)]).await?;
        let written: Vec<Vec<String>> = reader.read(&read("document")).await?;
        reader.finish().await?;
        assert!(live.iter().all(|stop| stop.len() > 20), "seed {seed}: {live:?}");
        let (live, written) = (live.concat(), written.concat());
        assert_eq!(live.iter().zip(&written).find(|(a, b)| a != b), None, "seed {seed}");
        assert_eq!(live.len(), written.len(), "seed {seed}");
    }
    page.finish().await
}

#[tokio::test]
async fn the_file_works_from_the_disk_by_keyboard_and_requests_nothing() -> Result {
    let site = Site::dist("/").await?;
    for (name, options) in [("repair", figure::REPAIR), ("call", CALL)] {
        let file = figure::export(&site, &format!("{options}&caption=%3Cb%3EOne+point")).await?;
        for width in [360, 700] {
            let page = open_file(name, &file, width).await?;
            assert_eq!(page.text("figcaption").await?, "<b>One point");
            let count = page.count("li").await?;
            for (keys, stop) in
                [("ArrowRight", 2), ("End", count), ("ArrowRight", count), ("Home", 1)]
            {
                page.keys(keys).await?;
                assert_eq!(page.text(".figure__counter").await?, format!("{stop} of {count}"));
            }
            page.keys("Tab").await?;
            while page.focused().await? != r#"button "Play""# {
                page.keys("Tab").await?;
            }
            page.keys("Enter").await?;
            page.wait_for_text(".figure__counter", "2 of").await?;
            assert_eq!(page.focused().await?, r#"button "Pause""#);
            page.keys("Home").await?;
            page.expect_accessible().await?;

            let measure = format!("return ({MEASURE})(document.querySelector('.figure'))");
            let (heights, clipped): (Vec<u32>, Vec<String>) = page.read(&measure).await?;
            assert!(heights.len() == 1 && clipped.is_empty(), "{name}: {heights:?} {clipped:?}");
            let requests = page.requests().await?;
            let is_own = |url: &String| url.starts_with("data:") || url.ends_with("/figure.html");
            assert!(requests.iter().all(is_own), "{requests:?}");
            page.finish().await?;
        }
    }
    Ok(())
}

#[tokio::test]
async fn the_example_of_the_readme_is_what_the_app_makes() -> Result {
    let path = workspace().join(figure::EXAMPLE);
    let saved = fs::read_to_string(path).map_err(Error::io(figure::EXAMPLE))?;
    let made = figure::log_repair(&Site::dist("/").await?, "en").await?;
    assert!(made == saved, "{} is out of date: run `cargo xtask doc-images`", figure::EXAMPLE);
    Ok(())
}

/// Fails unless each stop shows one picture above its sentence, and no control is shown.
async fn expect_list_of_pictures(page: &Page) -> Result {
    let (stops, mut bottom) = (page.driver().find_all(By::Css("ol > li")).await?, 0.0);
    assert!(stops.len() > 5);
    for stop in stops {
        let mut boxes = Vec::new();
        for part in stop.find_all(By::Css("svg, .figure__headline")).await? {
            boxes.extend(Some(part.rect().await?).filter(|it| it.height > 0.0));
        }
        let [picture, sentence] = &boxes[..] else { panic!("{boxes:?}") };
        assert!(picture.y >= bottom && picture.height > 100.0 && sentence.y > picture.y);
        bottom = sentence.y + sentence.height;
    }
    assert!(!page.find("[data-name=step]").await?.is_displayed().await?);
    Ok(())
}

#[tokio::test]
async fn without_scripts_or_styles_the_file_is_a_list_of_pictures_and_sentences() -> Result {
    let file = figure::export(&Site::dist("/").await?, figure::REPAIR).await?;
    let directory = figure::save("list", &file)?;
    let host = r#"<iframe sandbox src="figure.html" width="700" height="600"></iframe>"#;
    fs::write(directory.join("host.html"), host).map_err(Error::io("host.html"))?;

    let (lax, strict) =
        (Site::without_policy(&directory).await?, Site::directory(&directory, "/").await?);
    let page = Page::open_url(&lax.url("host.html")).await?;
    page.find("iframe").await?.enter_frame().await?;
    expect_list_of_pictures(&page).await?;
    page.goto(&strict.url("figure.html")).await?;
    page.expect("document.styleSheets.length", 0).await?;
    expect_list_of_pictures(&page).await?;
    // The browser reports what it has blocked, so the console is not checked.
    page.close().await
}

#[tokio::test]
async fn the_element_is_as_high_as_its_figure_at_every_width() -> Result {
    let (_site, page) = open_host_page().await?;
    for subject in
        ["diagram: 'logs'", "diagram: 'storage'", "diagram: 'backoff'", "diagram: 'network'"]
    {
        for width in [360, 700, 900] {
            page.js(&format!("document.getElementById('place').style.width = '{width}px'")).await?;
            let attributes = format!("{{ scenario: 'figure-7', figure: '40..70', {subject} }}");
            add_element(&page, &attributes).await?;
            // The host page's style sheet sets a height.
            page.js("el.style.height = 'auto'").await?;
            wait_inside(&page, ".figure").await?;
            let measure = format!("return ({MEASURE})(el.shadowRoot.querySelector('.figure'))");
            page.wait_for_layout().await?;
            let (heights, clipped): (Vec<u32>, Vec<String>) = page.read(&measure).await?;
            assert!(heights.len() == 1 && clipped.is_empty(), "{subject}: {heights:?} {clipped:?}");
            page.until(&format!("Math.abs(el.offsetHeight - {}) <= 1", heights[0])).await?;
            page.js("el.remove()").await?;
        }
    }
    page.finish().await
}

#[tokio::test]
async fn share_makes_a_figure_whose_file_fits_its_iframe() -> Result {
    let site = Site::dist("/").await?;
    for query in ["scenario=figure-7&step=60", "scenario=figure-7&call=maybeAppend&locale=zh"] {
        let page = Page::open(Size::DESKTOP).await?;
        page.visit(&site.url(&format!("?{query}"))).await?;
        let file = figure::download(&page).await?;
        page.expect_accessible().await?;
        let iframe = page.eval_on("[data-name=share-figure-file]", "value").await?;
        page.finish().await?;

        let height = iframe.as_str().and_then(|it| it.split("height=\"").nth(1)?.split('"').next());
        let height: i64 = height.and_then(|it| it.parse().ok()).expect("the iframe has a height");
        let mut needed = 0;
        for width in [360, 639, 640] {
            let reader = open_file("shared", &file, width).await?;
            reader.wait_for_layout().await?;
            let own = reader.eval_on(".figure", "offsetHeight").await?;
            needed = needed.max(own.as_i64().unwrap_or(i64::MAX));
            reader.finish().await?;
        }
        assert!((needed..needed + 60).contains(&height), "{query}: {height} for {needed}");
    }
    Ok(())
}

#[tokio::test]
async fn an_exported_picture_of_three_nodes_is_small() -> Result {
    let (_site, page) = open_host_page().await?;
    add_element(&page, "{ scenario: 'stale-tail', depth: 'etcd' }").await?;
    let size = page.js("return new Blob([(await el.glass(1).export('svg')).value]).size").await?;
    assert!(matches!(Value::as_u64(&size), Some(5_000..=40_000)), "{size}");
    page.finish().await
}
