//! Drops the incidents in `tests/recordings` on the logs page.

use crate::app::App;
use e2e::{Page, Result, Size, workspace};
use etcd_logs::Language;
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};
use test_support::sweep;
use walkdir::WalkDir;

/// The files of one case, each with its path relative to the case's directory.
type Files = Vec<(String, PathBuf)>;

/// The page must show what the libraries report, and nothing that the case rules out.
#[tokio::test]
async fn every_recorded_case_is_explained_in_both_languages() -> Result {
    let root = workspace().join("tests/recordings").canonicalize();
    let root = root.expect("the recordings exist");
    let app = App::open_page(Size::DESKTOP, "logs.html").await?;
    let page = &app.page;
    for (locale, language) in [("en", Language::English), ("zh", Language::Chinese)] {
        for (kind, count) in [("logs", 14), ("wal", 7)] {
            let cases = walk(&root.join(kind).join("incidents"), 1);
            assert_eq!(cases.len(), count, "{kind}");
            for case in sweep::one_in(4, &cases) {
                let url = app.site.url(&format!("logs.html?locale={locale}"));
                page.visit(&url).await?;
                let files = files_of(case);
                drop_files(page, &files).await?;
                let (shown, expected) = if kind == "logs" {
                    (open_findings(page).await?, findings(&files, language))
                } else {
                    page.wait_for_element(".logs-members").await?;
                    (text(page).await?, comparison(&files, language))
                };
                let name = format!("{} in {locale}", case.display());
                for sentence in expected {
                    assert!(shown.contains(&sentence), "{name}: {sentence}\n{shown}");
                }
                let forbidden = forbidden_text(page, case, &shown).await?;
                assert_eq!(forbidden, Value::Null, "{name}: {shown}");
            }
        }
    }
    app.finish().await
}

/// Returns the paths below `directory`, down to `depth` levels.
fn walk(directory: &Path, depth: usize) -> Vec<PathBuf> {
    let entries = WalkDir::new(directory).min_depth(1).max_depth(depth);
    let paths = entries.into_iter();
    let paths = paths.map(|entry| entry.expect("the case is readable").into_path());
    paths.collect()
}

fn files_of(case: &Path) -> Files {
    let mut paths = walk(case, usize::MAX);
    paths.retain(|path| path.is_file() && !path.ends_with("expected.json"));
    let with_name = |path: PathBuf| {
        let name = path.strip_prefix(case).expect("the file is in the case");
        (name.display().to_string(), path)
    };
    paths.into_iter().map(with_name).collect()
}

/// Drops the files with their relative paths, as dropping their directories would. Only a file
/// input can give the browser access to them.
async fn drop_files(page: &Page, files: &Files) -> Result {
    page.wait_for_element("[data-name=paste]").await?;
    page.js("const input = document.createElement('input');
        document.body.append(Object.assign(input, { id: 'case', type: 'file', multiple: true }));")
        .await?;
    let paths = files.iter().map(|(_, path)| path.display().to_string());
    let paths = paths.collect::<Vec<_>>().join("\n");
    page.find("#case").await?.send_keys(paths).await?;
    let names: Vec<&String> = files.iter().map(|(name, _)| name).collect();
    page.js(&format!(
        "const input = document.querySelector('#case');
        const dataTransfer = new DataTransfer();
        {}.forEach((name, at) => dataTransfer.items.add(new File([input.files[at]], name)));
        input.remove();
        const event = new DragEvent('drop', {{ dataTransfer, bubbles: true, cancelable: true }});
        document.body.dispatchEvent(event);",
        json!(names)
    ))
    .await?;
    Ok(())
}

async fn text(page: &Page) -> Result<String> {
    page.read("return document.body.textContent").await
}

/// Opens each finding in turn, and returns all the text that the page showed.
async fn open_findings(page: &Page) -> Result<String> {
    page.wait_for_element("[data-name=findings]").await?;
    let mut shown = text(page).await?;
    for index in 0..page.count(".logs-finding").await? {
        let button = format!(".logs-head [data-first='{index}']");
        let open = format!("{button}[aria-expanded=true]");
        if page.count(&open).await? == 0 {
            page.eval_on(&button, "click()").await?;
            page.wait_for_element(&open).await?;
        }
        shown += &text(page).await?;
    }
    Ok(shown)
}

/// Returns the headline, the cause and the advice of each finding, without markup.
fn findings(files: &Files, language: Language) -> Vec<String> {
    let mut reader = etcd_logs::Reader::default();
    for (name, path) in files {
        reader.open(name, None);
        reader.push(&fs::read(path).expect("the file is readable"));
    }
    reader.close();
    let analysis = reader.analysis();
    assert!(!analysis.findings.is_empty(), "{files:?} have no finding");
    let texts = analysis.findings.iter().flat_map(|finding| {
        let explanation = analysis.explain(finding, language);
        [explanation.headline, explanation.why, explanation.remedy]
    });
    let plain = texts.map(|text| text.replace("**", "").replace('`', ""));
    plain.collect()
}

/// Returns the summary and the notes about data directories.
fn comparison(files: &Files, language: Language) -> Vec<String> {
    let mut reader = etcd_wal::Reader::default();
    for (name, path) in files {
        let mut file = fs::File::open(path).expect("the file is readable");
        reader.add(name, &mut file);
    }
    let cluster = reader.into_cluster().expect("the files form a cluster");
    let texts = cluster.details().into_iter().chain([cluster.summary()]);
    texts.map(|text| text.get(language).clone()).collect()
}

/// Returns the part of `shown` that matches the case's `never` pattern, or null.
async fn forbidden_text(page: &Page, case: &Path, shown: &str) -> Result<Value> {
    let expected = fs::read(case.join("expected.json")).expect("the case has expectations");
    let expected: Value = serde_json::from_slice(&expected).expect("they are JSON");
    match expected.get("never") {
        Some(never) => {
            let script = format!("return {}.match({never})?.[0] ?? null", json!(shown));
            page.js(&script).await
        }
        None => Ok(Value::Null),
    }
}
