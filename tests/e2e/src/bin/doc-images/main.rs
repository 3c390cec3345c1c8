//! Regenerates the pictures in `docs/images/` and the README's figure: `cargo xtask doc-images`.

#![forbid(unsafe_code)]

mod addresses;
mod animation;
mod callouts;
mod images;
mod language;

use std::{env, process::ExitCode};

use e2e::tour::{self, Step};
use e2e::{Page, Result, Site, Size, workspace};
use images::Images;
use language::Language;
use serde_json::json;

/// The window size for screenshots.
const WINDOW: Size = Size::new(1280, 800);
/// The screenshots of the tour whose panel would be cut off in [`WINDOW`].
const TALL_IMAGES: [&str; 4] = ["tour-history", "tour-why", "tour-node", "tour-branch"];
const TALL_WINDOW: Size = Size::new(1280, 980);
/// The window size for a diagram that would leave half of [`WINDOW`] empty.
const SHORT_WINDOW: Size = Size::new(1280, 580);
const COURSE_WINDOW: Size = Size::new(980, 860);
/// The slide of the first lecture that the teaching guide shows.
const SHOWN_SLIDE: usize = 44;
/// The selector for a screenshot of the whole window.
const WHOLE_WINDOW: &str = "html";

/// A script that adds `#doc-report`, an invisible element from the top of the logs page to just
/// above the end of the last lane. The margin of the screenshot covers the rest of that lane.
const MARK_REPORT: &str = "
  const lanes = document.querySelector('raft-glass').shadowRoot.querySelectorAll('.lane');
  const { bottom } = lanes[lanes.length - 1].getBoundingClientRect();
  const report = document.body.appendChild(document.createElement('div'));
  report.id = 'doc-report';
  report.style.cssText = `position: fixed; inset: 0 0 auto; height: ${bottom - 7}px`;";

#[tokio::main]
async fn main() -> ExitCode {
    if env::args().len() > 1 {
        eprintln!("doc-images: expected no arguments");
        return ExitCode::from(2);
    }
    match regenerate().await {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("doc-images: {error}");
            ExitCode::FAILURE
        }
    }
}

/// Creates all images before it replaces any, so that a failed step leaves the old ones intact.
async fn regenerate() -> Result {
    let mut images = Images::new(workspace().join("target/doc-images"))?;
    capture_embed(&mut images).await?;
    capture_tour(&mut images).await?;
    capture_tools(&mut images).await?;
    for language in Language::ALL {
        capture_lecture(&mut images, language).await?;
        animation::record(&mut images, language).await?;
    }
    images.copy_to(&workspace().join("docs/images"))
}

/// Opens an empty page in English and in the light theme, whatever the system's settings are.
async fn open(size: Size) -> Result<Page> {
    let page = Page::open(size).await?;
    page.prefer_languages("en").await?;
    page.emulate_media(&[("prefers-color-scheme", "light"), ("prefers-reduced-motion", "reduce")])
        .await?;
    Ok(page)
}

/// Takes the screenshots of `docs/getting-started.md` in each language.
async fn capture_tour(images: &mut Images) -> Result {
    let site = Site::dist("/").await?;
    let page = open(WINDOW).await?;
    page.visit(&site.url("")).await?;
    page.wait_for_lanes(3).await?;
    for language in Language::ALL {
        language.select(&page).await?;
        callouts::add(&page).await?;
        images.still(&page, &language.image_name("overview"), WHOLE_WINDOW).await?;
        callouts::remove(&page).await?;
    }
    for step in tour::STEPS {
        step.perform(&page).await?;
        if let Step::Screenshot(name, css) = step {
            if TALL_IMAGES.contains(name) {
                page.resize(TALL_WINDOW).await?;
            }
            for language in Language::ALL {
                language.select(&page).await?;
                images.still(&page, &language.image_name(name), css).await?;
            }
            if *name == "tour-backoff" {
                capture_parts(images, &page).await?;
            }
            page.resize(WINDOW).await?;
            page.wait_for_layout().await?;
        }
    }
    page.finish().await
}

/// Takes the screenshot of `ARCHITECTURE.md`, which names the parts of the diagram.
async fn capture_parts(images: &mut Images, page: &Page) -> Result {
    callouts::name_parts(page).await?;
    images.still(page, "diagram-parts", ".logs").await?;
    callouts::remove(page).await
}

/// Takes the screenshots of `docs/teaching.md`: the slide list, and a page of the PDF.
async fn capture_lecture(images: &mut Images, language: Language) -> Result {
    let site = Site::dist("/").await?;
    let page = open(Size::PROJECTOR).await?;
    let lecture = site.url(&format!("?path=lecture-1&locale={}", language.tag()));
    page.visit(&format!("{lecture}&present&slide={SHOWN_SLIDE}")).await?;
    page.click("[data-name=slide-counter]").await?;
    page.wait_for_element("[data-name=slide-list]").await?;
    images.still(&page, &language.image_name("slide-list"), WHOLE_WINDOW).await?;

    page.visit(&lecture).await?;
    page.wait_for_element("[data-name=slide-counter]").await?;
    page.keys("u").await?;
    page.js("window.print = () => { window.isPrinting = true; }").await?;
    page.click("[data-name=fold-export]").await?;
    page.click("[data-name=print-lecture]").await?;
    page.until("window.isPrinting").await?;
    page.emulate("setEmulatedMedia", json!({ "media": "print" })).await?;
    let sheet = format!("[data-name=handout] > :nth-child({SHOWN_SLIDE})");
    page.eval_on(&sheet, "scrollIntoView()").await?;
    addresses::show_example_host(&page).await?;
    images.still(&page, &language.image_name("handout"), &sheet).await?;
    page.finish().await
}

/// Takes the screenshot of `docs/publishing.md`: an iframe in the text column of a course page.
async fn capture_embed(images: &mut Images) -> Result {
    let site = Site::course(&workspace().join("tests/e2e/src/bin/doc-images"), false).await?;
    let page = open(COURSE_WINDOW).await?;
    page.goto(&site.url("course.html")).await?;
    page.until(
        "!!frames[0]?.document.querySelector('raft-glass')?.shadowRoot?.querySelector('.lane__head')",
    )
    .await?;
    images.still(&page, "embed", WHOLE_WINDOW).await?;
    page.finish().await
}

/// Takes the screenshots of a lesson card, the puzzle page and the logs page. Only English pages
/// show them.
async fn capture_tools(images: &mut Images) -> Result {
    let site = Site::dist("/").await?;
    let page = open(SHORT_WINDOW).await?;
    page.visit(&site.url("?lesson=07-when-logs-disagree&mark=decrement")).await?;
    page.wait_for_element("[data-name=lesson]").await?;
    images.still(&page, "lesson-evidence", ".sheet").await?;

    page.resize(WINDOW).await?;
    page.visit(&site.url("puzzle.html")).await?;
    page.wait_for_element("[data-name=reachability]").await?;
    images.still(&page, "puzzle", WHOLE_WINDOW).await?;

    page.visit(&site.url("logs.html")).await?;
    page.click("[data-name=example]").await?;
    page.wait_for_element("[data-name=finding]").await?;
    images.still(&page, "etcd-logs", WHOLE_WINDOW).await?;

    page.visit(&site.url("logs.html")).await?;
    let recording = workspace().join("tests/recordings/wal/faults/split");
    let wal = "member/wal/0000000000000000-0000000000000000.wal";
    let files = ["m1", "m2", "m3"].map(|name| recording.join(name).join(wal).display().to_string());
    let input = page.find("[data-name=choose] input").await?;
    input.send_keys(files.join("\n")).await?;
    page.until("document.querySelector('raft-glass')?.shadowRoot?.querySelector('.lane')").await?;
    images::settle(&page).await?;
    page.js(MARK_REPORT).await?;
    images.still(&page, "data-directories", "#doc-report").await?;
    page.finish().await
}
