//! Downloads pictures for slides from Share.

use crate::app::App;
use e2e::{Result, Size};
use serde_json::json;
use std::collections::BTreeMap;
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};
use zip::ZipArchive;

const POSITION: &str = "[data-name=position]";
const STATUS: &str = "[data-name=slides-status]";
/// How many steps the tests export.
const STEPS: usize = 4;

/// Lets the page download into an empty directory, and returns the path that the archive will have.
pub(crate) async fn allow_download(app: &App, name: &str) -> Result<PathBuf> {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("slides-{name}"));
    fs::remove_dir_all(&dir).ok();
    fs::create_dir_all(&dir).expect("the directory is writable");
    let behavior = json!({ "behavior": "allow", "downloadPath": dir });
    app.page.cdp("Page.setDownloadBehavior", behavior).await?;
    Ok(dir.join("raftglass-slides.zip"))
}

/// Chooses the end of the start page's backoff in Share, and returns the path of the download.
async fn open_share(size: Size, name: &str) -> Result<(App, PathBuf)> {
    let app = App::open_page(size, "?locale=en&scenario=stale-tail&depth=etcd").await?;
    let path = allow_download(&app, name).await?;
    app.page.wait_for_lanes(3).await?;
    app.page.keys("h").await?;
    e2e::tour::Step::Forward("n3 rejected the MsgApp").perform(&app.page).await?;
    app.page.keys("u").await?;
    app.click("fold-export").await?;
    app.page.wait_for_element(STATUS).await?;
    let last = app.page.attr("[data-name=slides-to]", "placeholder").await?;
    let last: usize = last.and_then(|it| it.parse().ok()).expect("a number");
    let from = (last - STEPS).to_string();
    app.page.fill("[data-name=slides-from]", &from).await?;
    Ok((app, path))
}

/// Starts the export, and returns the content of each file in the archive.
pub(crate) async fn download(app: &App, path: &Path) -> Result<BTreeMap<String, Vec<u8>>> {
    app.click("slides-start").await?;
    // The timeout applies to each picture, so that the machine's speed does not decide the test.
    let progress = "document.querySelector('[data-name=share-dialog] progress')?.value";
    while let Some(percent) = app.page.js(&format!("return {progress}")).await?.as_f64() {
        app.page.until(&format!("{progress} !== {percent}")).await?;
    }
    let exists = async || Ok(path.exists());
    app.page.wait_for("a download", &exists, |it| *it).await?;
    let file = fs::File::open(path).expect("it is readable");
    let mut archive = ZipArchive::new(file).expect("the archive is valid");
    let mut files = BTreeMap::new();
    for at in 0..archive.len() {
        let mut file = archive.by_index(at).expect("the entry is valid");
        let mut content = Vec::new();
        file.read_to_end(&mut content).expect("the entry is valid");
        files.insert(file.name().expect("the name is valid").into_owned(), content);
    }
    Ok(files)
}

#[tokio::test]
async fn two_window_sizes_give_the_same_pictures() -> Result {
    let mut archives = Vec::new();
    for (size, name) in [(Size::DESKTOP, "desktop"), (Size::PHONE, "phone")] {
        let (app, path) = open_share(size, name).await?;
        let position = app.page.eval_on(POSITION, "textContent").await?;
        archives.push(download(&app, &path).await?);
        assert_eq!(app.page.eval_on(POSITION, "textContent").await?, position);
        app.page.expect_accessible().await?;
        app.finish().await?;
    }
    let files = &archives[0];
    assert!(*files == archives[1], "the archives differ");
    let count = String::from_utf8_lossy(&files["captions.txt"]).lines().count();
    assert!(count > 1);
    assert_eq!(files.len(), 2 * count + 1);
    let png_size = [1920_u32, 1080].map(u32::to_be_bytes).concat();
    assert_eq!(files["png/001.png"][16..24], png_size);
    let shows_hint = |number| {
        let svg = String::from_utf8_lossy(&files[&format!("svg/{number:03}.svg")]);
        svg.contains("RejectHint") && svg.contains("Next")
    };
    assert!((1..=count).any(shows_hint));
    Ok(())
}

#[tokio::test]
async fn a_cancelled_export_downloads_nothing_and_the_next_one_starts_afresh() -> Result {
    let (app, path) = open_share(Size::DESKTOP, "cancel").await?;
    // Holding back the first PNG keeps the export running until the test has cancelled it.
    let hold = "const { prototype } = HTMLCanvasElement, { toBlob } = prototype;
        prototype.toBlob = function (done) {
            prototype.toBlob = toBlob;
            window.release = () => this.toBlob(done);
        };";
    app.page.js(hold).await?;
    app.click("slides-start").await?;
    app.page.until("!!window.release").await?;
    assert_eq!(app.page.count(".slides-start progress").await?, 1);
    app.click("slides-cancel").await?;
    app.page.wait_for_text(STATUS, "Cancelled").await?;
    assert_eq!(app.page.count(".slides-start progress").await?, 0);
    app.page.js("release()").await?;
    app.click("slides-from-current").await?;
    let files = download(&app, &path).await?;
    let names = Vec::from_iter(files.keys());
    assert_eq!(names, ["captions.txt", "png/001.png", "svg/001.svg"]);
    app.finish().await
}

#[tokio::test]
async fn a_lecture_is_exported_whole_from_its_first_card() -> Result {
    let app = App::open_page(Size::DESKTOP, "?locale=en&path=lecture-3").await?;
    let path = allow_download(&app, "lecture").await?;
    app.page.wait_for_text("[data-name=lesson-step]", "1 of").await?;
    app.page.keys("u").await?;
    app.click("fold-export").await?;
    app.page.wait_for_element(STATUS).await?;
    app.page.expect_accessible().await?;
    let files = download(&app, &path).await?;
    let captions = String::from_utf8_lossy(&files["captions.txt"]);
    assert!(captions.contains("InstallSnapshot") && captions.contains("C_old,new"), "{captions}");
    assert_eq!(files.len(), 2 * captions.lines().count() + 1);
    app.page.keys("Escape").await?;
    app.page.wait_for_text("[data-name=lesson-step]", "1 of").await?;
    app.finish().await
}
