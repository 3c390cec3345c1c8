//! Tests putting a lecture together, its slide list, and printing it.

use crate::app::App;
use base64::prelude::{BASE64_STANDARD, Engine};
use e2e::{Result, Size};
use serde_json::json;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;

const CAPTION: &str = "<b>n1</b> & n2 are the minority.";

async fn wait_for_slide(app: &App, place: &str) -> Result {
    app.page.wait_for_text("[data-name=slide-counter]", place).await
}

async fn wait_for_focus(app: &App, css: &str) -> Result {
    app.page.until(&format!("document.activeElement.matches({css:?})")).await.map(drop)
}

/// Presses Tab until the element with this name has the focus, and then Enter.
async fn tab_to_and_press(app: &App, name: &str) -> Result {
    for _ in 0..30 {
        if app.page.js("return document.activeElement.dataset.name ?? ''").await? == name {
            return app.keys("Enter").await;
        }
        app.keys("Tab").await?;
    }
    panic!("Tab does not reach {name}");
}

#[tokio::test]
async fn a_lecture_is_put_together_with_the_keyboard_and_presented_from_its_link() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=02&mark=candidate").await?;
    app.keys("u").await?;
    tab_to_and_press(&app, "add-to-lecture").await?;
    app.keys("o").await?;
    let script = format!(
        "cluster nodes=5\ncampaign 1\n# n1 leads.\nrun 1s\nmark a\n# {CAPTION}\npartition (1,2) (3,4,5)\nmark b\n"
    );
    app.drop_files(&[("run.raft", &script)]).await?;
    app.page.until("document.querySelector('.script-text')?.value").await?;
    tab_to_and_press(&app, "open-script").await?;
    app.keys("u").await?;
    tab_to_and_press(&app, "add-all-marks").await?;
    tab_to_and_press(&app, "offer").await?;
    wait_for_focus(&app, "[data-slide='2'] [data-name=slide-jump]").await?;

    app.keys("ArrowDown").await?;
    tab_to_and_press(&app, "slide-move-up").await?;
    app.keys("Enter").await?;
    app.page.wait_for_text("[data-slide='1']", CAPTION).await?;
    tab_to_and_press(&app, "slide-remove").await?;
    app.keys("Control+z").await?;
    app.page.wait_for_text("[data-slide='1']", CAPTION).await?;
    tab_to_and_press(&app, "add-title-slide").await?;
    wait_for_focus(&app, "[data-name=slide-text]").await?;
    app.expect_accessible().await?;
    app.page.type_text("Week 5").await?;
    app.keys("Enter").await?;
    app.page.wait_for_text("[data-name=card-title]", "Week 5").await?;
    app.expect_accessible().await?;
    tab_to_and_press(&app, "lecture-share").await?;
    tab_to_and_press(&app, "fold-export").await?;
    app.until(|view| view.has("print-lecture")).await?;
    app.expect_accessible().await?;
    let link = app.page.eval_on("[data-name=share-link]", "value").await?;

    app.page.js("localStorage.clear()").await?;
    app.page.goto("about:blank").await?;
    app.page.visit(link.as_str().expect("it is a text")).await?;
    app.page.wait_for_text(".presenting [data-name=card-title]", CAPTION).await?;
    app.keys("PageDown").await?;
    wait_for_slide(&app, "2 of 4").await?;
    app.keys("#").await?;
    app.expect_accessible().await?;
    app.keys("ArrowDown Enter").await?;
    wait_for_slide(&app, "3 of 4").await?;
    assert_eq!(app.page.count("[data-name=slide-list]").await?, 0);
    app.page.driver().refresh().await?;
    app.page.wait_for_text("[data-name=card-title]", "Week 5").await?;
    app.finish().await
}

/// Returns the output of a program from poppler-utils.
fn poppler(program: &str, arguments: &[&Path]) -> String {
    let output = Command::new(program).args(arguments).output();
    let output = output.unwrap_or_else(|error| panic!("{program}: {error}; install poppler-utils"));
    String::from_utf8_lossy(&output.stdout).into_owned()
}

/// Prints the open lecture as the dialog's *Save as PDF* would, and returns the file.
async fn print(app: &App, name: &str) -> Result<PathBuf> {
    app.page.js("window.print = () => { window.isPrinting = true; }").await?;
    app.click("print-lecture").await?;
    app.page.until("window.isPrinting").await?;
    let scales = "const logs = [...document.querySelectorAll('.handout-page .logs')];
        return new Set(logs.map((it) => it.style.scale)).size";
    assert_eq!(app.page.js(scales).await?, 1, "no text makes its diagram smaller");
    let read_last_lanes = "return [...document.querySelectorAll('.handout-page')].map((page) =>
        [...page.querySelectorAll('.logs__lanes > :last-child text')].map((it) => it.textContent))";
    let last_lanes: Vec<Vec<String>> = app.page.read(read_last_lanes).await?;
    let options = json!({ "preferCSSPageSize": true });
    let printed = app.page.cdp("Page.printToPDF", options).await?;
    let pdf = BASE64_STANDARD.decode(printed["data"].as_str().expect("there is a PDF"));
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("lecture-{name}.pdf"));
    std::fs::write(&path, pdf.expect("it is base64")).expect("the directory is writable");
    app.page.until("!document.querySelector('[data-name=handout]')").await?;
    let text = poppler("pdftotext", &["-raw".as_ref(), &path, "-".as_ref()]);
    for (page, labels) in text.replace([' ', '\n'], "").split('\u{c}').zip(last_lanes) {
        for label in labels {
            assert!(page.contains(&label.replace(' ', "")), "{label} is cut off: {page}");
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
        let pdf = print(&app, locale).await?;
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
