use std::{env, path::PathBuf, process};

use super::*;
use crate::page::{copy_index, copy_static, files_in};

fn site(test: &str) -> Result<PathBuf> {
    let dir = env::temp_dir().join(format!("raftglass-{test}-{}", process::id()));
    copy_static(&dir)?;
    copy_index(&dir)?;
    write(&dir)?;
    Ok(dir)
}

fn attributes<'a>(html: &'a str, name: &str) -> Vec<&'a str> {
    let start = format!(" {name}=\"");
    let tags = html.split('<').filter_map(|rest| Some(rest.split_once('>')?.0));
    tags.filter_map(|tag| tag.split_once(&start)?.1.split('"').next()).collect()
}

fn percent_encoded(id: &str) -> String {
    let byte =
        |it: u8| if it.is_ascii() { char::from(it).to_string() } else { format!("%{it:02X}") };
    id.bytes().map(byte).collect()
}

/// Returns the links and pictures of a page that lead to no file of the site or to no heading.
fn broken_links(dir: &Path, page: &str) -> Result<Vec<String>> {
    let html = fs::read_to_string(dir.join(page))?;
    let is_broken = |url: &&str| {
        let (address, anchor) = url.split_once('#').unwrap_or((url, ""));
        let file = address.split('?').next().unwrap_or_default();
        let target = dir.join(if file.is_empty() { page } else { file });
        // In the app, what follows `#` is a run and not a heading.
        let needs_heading = !anchor.is_empty() && !file.starts_with("../");
        let has_heading = || {
            let html = fs::read_to_string(&target).unwrap_or_default();
            attributes(&html, "id")
                .into_iter()
                .any(|id| id == anchor || percent_encoded(id) == anchor)
        };
        file.starts_with('/') || !target.is_file() || needs_heading && !has_heading()
    };
    let urls = [attributes(&html, "href"), attributes(&html, "src")].concat();
    let own = urls.into_iter().filter(|url| !url.starts_with("https://"));
    Ok(own.filter(is_broken).map(|url| format!("{page}: {url}")).collect())
}

#[test]
fn every_link_of_the_built_manual_leads_to_a_file_of_the_site_and_no_page_has_a_script()
-> Result<()> {
    let site = site("manual-links")?;
    let dir = site.join(DIR);
    let pages = Vec::from_iter(files_in(&dir)?.into_iter().filter(|it| it.ends_with(".html")));
    for page in
        ["index", "getting-started", "teaching", "publishing", "lessons", "your-own", "glossary"]
    {
        assert!(pages.contains(&format!("{page}.html")), "{page}");
    }
    for page in &pages {
        assert_eq!(broken_links(&dir, page)?, [""; 0]);
        let html = fs::read_to_string(dir.join(page))?;
        assert!(!html.contains("<script") && !html.contains("<td style"), "{page}");
    }
    fs::write(dir.join("planted.html"), r#"<a href="gone.html"><a href="index.html#gone">"#)?;
    assert_eq!(broken_links(&dir, "planted.html")?.len(), 2);
    Ok(fs::remove_dir_all(site)?)
}

#[test]
fn each_lecture_of_the_library_has_a_plan() -> Result<()> {
    let plans = render::body("docs/lectures.md", &read("docs/lectures.md")?, &[]);
    let lectures = read("lessons/lectures.txt")?;
    for (name, _) in lectures.lines().filter_map(|line| line.split_once(' ')) {
        assert!(plans.headings.iter().any(|it| it.id == name), "{name}");
        assert!(plans.html.contains(&format!("../index.html?present&amp;path={name}\"")), "{name}");
    }
    Ok(())
}

#[test]
fn a_link_leads_to_the_app_or_to_another_page_or_becomes_text() {
    let markdown = "# A `b`\n\n## A b\n\n[app](http://127.0.0.1:8080/?lesson=07), \
        [term](../GLOSSARY.md#log) and [code](../web/src/app.rs).";
    let body = render::body("docs/limits.md", markdown, &["GLOSSARY.md".to_owned()]);
    let expected = "<h1 id=\"a-b\">A <code>b</code></h1>\n<h2 id=\"a-b-1\">A b</h2>\n\
        <p><a href=\"../index.html?lesson=07\">app</a>, <a href=\"glossary.html#log\">term</a> and code.</p>\n";
    assert_eq!(body.html, expected);
}

#[test]
fn the_next_build_recognizes_the_manual_but_not_a_page_that_was_added_to_it() -> Result<()> {
    let dir = env::temp_dir().join(format!("raftglass-manual-only-{}", process::id()));
    write(&dir)?;
    crate::output_dir::check(&dir)?;
    fs::write(dir.join(DIR).join("syllabus.html"), "")?;
    assert!(crate::output_dir::check(&dir).is_err());
    Ok(fs::remove_dir_all(dir)?)
}
