//! Tests the printed pages of a lecture.

use crate::app::App;
use base64::prelude::{BASE64_STANDARD, Engine};
use e2e::{Page, Result, Size};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Returns the output of a program from poppler-utils.
pub(crate) fn poppler(program: &str, arguments: &[&Path]) -> String {
    let output = Command::new(program).args(arguments).output();
    let output = output.unwrap_or_else(|error| panic!("{program}: {error}; install poppler-utils"));
    String::from_utf8_lossy(&output.stdout).into_owned()
}

/// Prints a page with the options of `Page.printToPDF`, and returns the file.
pub(crate) async fn save_pdf(page: &Page, name: &str, options: Value) -> Result<PathBuf> {
    let printed = page.cdp("Page.printToPDF", options).await?;
    let pdf = BASE64_STANDARD.decode(printed["data"].as_str().expect("there is a PDF"));
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{name}.pdf"));
    std::fs::write(&path, pdf.expect("it is base64")).expect("the directory is writable");
    Ok(path)
}

/// Returns the texts and the nodes of the printed diagrams that reach beyond their frame.
async fn clipped_marks(page: &Page) -> Result<Vec<String>> {
    let clipped = "return [...document.querySelectorAll('.handout-page__logs :is(text, .badge__disc)')].filter((mark) => {
        const [own, frame] = [mark, mark.closest('.handout-page__logs')].map((it) => it.getBoundingClientRect());
        return Math.max(frame.left - own.left, own.right - frame.right, frame.top - own.top, own.bottom - frame.bottom) > 1;
    }).map((mark) => mark.outerHTML)";
    page.read(clipped).await
}

/// Prints the open lecture as the dialog's *Save as PDF* would, and returns the file.
async fn print(app: &App, name: &str, options: Value) -> Result<PathBuf> {
    app.page
        .js("window.isPrinting = false; window.print = () => { window.isPrinting = true; }")
        .await?;
    app.click("print-lecture").await?;
    app.page.until("window.isPrinting").await?;
    let scales = "const logs = [...document.querySelectorAll('.handout-page .logs')];
        return new Set(logs.map((it) => it.style.scale)).size";
    assert_eq!(app.page.js(scales).await?, 1, "no text makes its diagram smaller");
    let read_texts = "return [...document.querySelectorAll('.handout-page')].map((page) =>
        [...page.querySelectorAll('.logs__lanes > :last-child text, .handout-page__text :is(h2, p), footer b')]
            .map((it) => it.textContent))";
    let texts: Vec<Vec<String>> = app.page.read(read_texts).await?;
    assert_eq!(app.page.count("[data-is-long]").await?, 0);
    let path = save_pdf(&app.page, &format!("lecture-{name}"), options).await?;
    app.page.wait_for_element("[data-name=handout]").await?;
    app.page.js("document.body.dispatchEvent(new KeyboardEvent('keydown'))").await?;
    app.page.until("!document.querySelector('[data-name=handout]')").await?;
    let text = poppler("pdftotext", &["-raw".as_ref(), &path, "-".as_ref()]);
    assert_eq!(text.matches('\u{c}').count(), texts.len(), "one page for each slide");
    for (page, labels) in text.replace([' ', '\n'], "").split('\u{c}').zip(texts) {
        for label in labels {
            assert!(
                page.contains(&label.replace(char::is_whitespace, "")),
                "{label} is cut off: {page}"
            );
        }
    }
    Ok(path)
}

#[tokio::test]
async fn a_long_lecture_prints_one_page_per_slide_with_its_text_and_its_link() -> Result {
    for (locale, of, heading, answer, has_answers) in
        [("en", "of", "Figure8", "Answer:", true), ("zh", "/", "一致性检查", "答案：", false)]
    {
        let app =
            App::open_page(Size::DESKTOP, &format!("?locale={locale}&path=lecture-1")).await?;
        app.keys("u").await?;
        app.click("fold-export").await?;
        if !has_answers {
            app.click("print-answers").await?;
        }
        let pdf = print(&app, locale, json!({ "preferCSSPageSize": true })).await?;
        let text = poppler("pdftotext", &[&pdf, "-".as_ref()]).replace([' ', '\n'], "");
        let pages = Vec::from_iter(text.split_terminator('\u{c}'));
        assert!(pages.len() > 60 && text.contains(heading), "{} pages", pages.len());
        assert_eq!(text.contains(answer), has_answers);
        for (number, page) in (1..).zip(&pages) {
            assert!(page.contains(&format!("{number}{of}{}", pages.len())), "{number}: {page}");
        }
        let listed = poppler("pdfinfo", &["-url".as_ref(), &pdf]);
        let links = BTreeMap::from_iter(listed.lines().filter_map(|line| {
            let mut words = line.split_whitespace();
            Some((words.next()?.parse::<usize>().ok()?, words.next_back()?))
        }));
        assert_eq!(links.len(), pages.len());
        // These pages have a title slide, a card and a step of the log repair.
        let repair = links.iter().rfind(|(at, url)| {
            url.contains("slide=") && links.get(&(*at + 1)).is_some_and(|it| it.contains("slide="))
        });
        for number in [2, 4, *repair.expect("the lecture has a run").0] {
            app.page.visit(links[&number]).await?;
            app.page.wait_for_element("[data-name=card-title]").await?;
            let title = app.page.text("[data-name=card-title]").await?.replace([' ', '\n'], "");
            assert!(pages[number - 1].contains(&title), "{number}: {title}");
        }
        app.finish().await?;
    }
    Ok(())
}

#[tokio::test]
async fn every_slide_has_its_whole_text_on_a4_without_the_page_rule() -> Result {
    let app = App::open_page(Size::DESKTOP, "?locale=en&path=07:start..rejected").await?;
    let remove_rule =
        "const sheet = [...document.styleSheets].find((it) => it.href?.endsWith('app.css'));
        sheet.deleteRule([...sheet.cssRules].findIndex((it) => it instanceof CSSPageRule));";
    app.page.js(remove_rule).await?;
    app.keys("u").await?;
    app.click("fold-export").await?;
    for is_landscape in [false, true] {
        let paper = json!({ "paperWidth": 8.27, "paperHeight": 11.69, "landscape": is_landscape });
        let info = poppler("pdfinfo", &[&print(&app, "a4", paper).await?]);
        assert!(info.contains("(A4)"), "{info}");
    }
    app.finish().await
}

#[tokio::test]
async fn a_network_slide_is_printed_whole_with_or_without_a_text() -> Result {
    let app = App::open_page(Size::DESKTOP, "?locale=en&nodes=5&diagram=network").await?;
    let print_whole = async || -> Result {
        app.click("fold-export").await?;
        app.page.js("window.print = () => { window.isPrinting = true; }").await?;
        app.click("print-lecture").await?;
        app.page.until("window.isPrinting").await?;
        assert!(app.page.count(".handout-page__logs > .ring").await? > 0);
        assert_eq!(clipped_marks(&app.page).await?, [""; 0]);
        Ok(())
    };
    app.keys("u").await?;
    for name in ["add-to-lecture", "offer", "slide-edit"] {
        app.click(name).await?;
    }
    app.click("slide-text").await?;
    app.keys("Control+a Backspace").await?;
    app.click("slide-done").await?;
    app.click("lecture-share").await?;
    print_whole().await?;
    assert_eq!(app.page.count(".handout-page .is-caption").await?, 1);
    app.visit("?locale=en&path=02:candidate..heartbeats").await?;
    app.keys("u").await?;
    print_whole().await?;
    app.finish().await
}

#[tokio::test]
async fn a_text_that_is_too_long_for_its_page_continues_on_the_next() -> Result {
    let app = App::open_page(Size::DESKTOP, "?locale=en&path=01:start,02:start&slide=2").await?;
    app.keys("#").await?;
    app.click_css("[data-slide='2'] [data-name=slide-edit]").await?;
    app.page.fill("[data-name=slide-text]", "").await?;
    let (long_line, bullets) = ("commit ".repeat(40), "- Point\n".repeat(100));
    let text = format!("```\n{long_line}\n```\n{bullets}");
    app.page.cdp("Input.insertText", json!({ "text": text })).await?;
    app.click("slide-done").await?;
    app.click("lecture-share").await?;
    app.click("fold-export").await?;
    app.page.js("window.print = () => { window.isPrinting = true; }").await?;
    app.click("print-lecture").await?;
    app.page.until("window.isPrinting").await?;
    let pdf = save_pdf(&app.page, "long-text", json!({ "preferCSSPageSize": true })).await?;
    assert_eq!(poppler("pdftotext", &[&pdf, "-".as_ref()]).matches("Point").count(), 100);
    let hidden_width = "const code = document.querySelector('.handout-page pre');
        return code.scrollWidth - code.clientWidth";
    assert_eq!(app.page.js(hidden_width).await?, 0, "a long line of code wraps");
    app.finish().await
}
