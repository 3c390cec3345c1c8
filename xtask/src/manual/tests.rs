use std::{env, path::PathBuf, process};

use pulldown_cmark::{Event, Tag, TagEnd};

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
fn each_lecture_of_the_library_has_a_plan_in_both_languages() -> Result<()> {
    for source in ["docs/lectures.md", "docs/lectures.zh.md"] {
        let plans = body(source, &Links::default())?.html;
        for name in ["lecture-1", "lecture-2", "lecture-3"] {
            assert!(plans.contains(&format!(" id=\"{name}\"")), "{source}: {name}");
            assert!(plans.contains(&format!("../index.html?present&amp;path={name}")), "{name}");
        }
    }
    Ok(())
}

#[test]
fn a_link_leads_to_the_app_a_page_an_example_or_the_repository_or_becomes_text() -> Result<()> {
    let markdown = "[app](http://127.0.0.1:8080/?lesson=07) [term](../GLOSSARY.md#log) \
        [example](../lessons/paths.txt) [code](../web/src/app.rs) [clone](../)";
    let targets = |repository| -> Result<Vec<String>> {
        let links = Links { pages: vec!["GLOSSARY.md".to_owned()], repository };
        let html = render::body("docs/limits.md", markdown, &links, &[])?.html;
        Ok(attributes(&html, "href").into_iter().map(str::to_owned).collect())
    };
    let in_site = ["../index.html?lesson=07", "glossary.html#log", "lessons-paths-txt.html"];
    assert_eq!(targets(None)?, in_site);
    let in_repository =
        ["https://example.org/a/b/blob/HEAD/web/src/app.rs", "https://example.org/a/b"];
    assert_eq!(targets(Some("https://example.org/a/b/"))?, [&in_site[..], &in_repository].concat());
    Ok(())
}

#[test]
fn repeated_headings_get_the_anchors_of_github() -> Result<()> {
    let body = render::body(
        "docs/limits.md",
        "# A `b`

## A b",
        &Links::default(),
        &[],
    )?;
    assert_eq!(body.anchors(), ["a-b", "a-b-1"]);
    Ok(())
}

#[test]
fn html_a_repeated_file_name_and_a_wrong_repository_are_errors() {
    assert!(render::body("docs/limits.md", "a <b>c</b>", &Links::default(), &[]).is_err());
    let mut files = Files::default();
    assert!(
        files.add("a.html".to_owned(), "1").is_ok() && files.add("a.html".to_owned(), "2").is_err()
    );
    assert!(write_for(Path::new("unused"), Some("git@example.org:a/b")).is_err());
}

#[test]
fn the_front_pages_link_to_every_section() -> Result<()> {
    let site = site("manual-sections")?;
    let links = Links { pages: sources()?, repository: None };
    for source in links.pages.iter().filter(|it| !it.starts_with("docs/README")) {
        let front = if links::original(source).is_some() { "index.zh.html" } else { "index.html" };
        let html = fs::read_to_string(site.join(DIR).join(front))?;
        let urls = attributes(&html, "href");
        for id in &body(source, &links)?.anchors()[1..] {
            assert!(urls.contains(&&*format!("{}#{id}", file_name(source))), "{source}: {id}");
        }
    }
    Ok(fs::remove_dir_all(site)?)
}

/// What a translation must share with its original: the level of each section, and the links,
/// pictures and commands in it.
fn outline(source: &str, markdown: &str) -> Result<Vec<BTreeSet<String>>> {
    let (mut sections, mut is_code) = (Vec::<BTreeSet<String>>::new(), false);
    for event in render::parse(markdown) {
        let item = match event {
            Event::Start(Tag::Heading { level, .. }) => {
                sections.push(BTreeSet::new());
                level.to_string()
            }
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                english_target(source, &dest_url)?
            }
            Event::Start(Tag::CodeBlock(_)) | Event::End(TagEnd::CodeBlock) => {
                is_code = !is_code;
                continue;
            }
            Event::Text(code) if is_code => code.to_string(),
            _ => continue,
        };
        sections.last_mut().context("a page starts with its title")?.insert(item);
    }
    Ok(sections)
}

/// Returns what a link leads to, without regard to the language.
fn english_target(source: &str, url: &str) -> Result<String> {
    if url.contains("://") {
        return Ok(url.replace("&locale=zh", "").replace("?locale=zh", ""));
    }
    let (file, anchor) = links::split_anchor(url);
    let path = if file.is_empty() { source.to_owned() } else { links::resolve(source, file) };
    let path = path.replace(".zh.webp", ".webp");
    let anchors =
        if anchor.is_empty() { Vec::new() } else { body(&path, &Links::default())?.anchors() };
    let section = anchors.iter().position(|it| *it == anchor[1..]);
    Ok(format!("{} {section:?}", links::original(&path).unwrap_or(path)))
}

#[test]
fn a_translation_has_the_sections_links_and_commands_of_its_original() -> Result<()> {
    let translations =
        Vec::from_iter(sources()?.into_iter().filter_map(|it| Some((links::original(&it)?, it))));
    assert!(translations.len() >= 4, "{translations:?}");
    for (english, chinese) in translations {
        let text = read(&chinese)?;
        let (expected, found) = (outline(&english, &read(&english)?)?, outline(&chinese, &text)?);
        assert_eq!(found.len(), expected.len(), "the number of sections in {chinese}");
        for (at, (found, expected)) in found.iter().zip(&expected).enumerate() {
            let differences = Vec::from_iter(found.symmetric_difference(expected));
            assert!(differences.is_empty(), "section {at} of {chinese}: {differences:#?}");
        }
        assert_ne!(
            outline(
                &chinese,
                &format!(
                    "{text}
[a](../LICENSE)"
                )
            )?,
            expected
        );
    }
    Ok(())
}

#[test]
fn a_chinese_page_links_to_translations_and_marks_its_links_to_english_pages() -> Result<()> {
    let pages = sources()?;
    for source in pages.iter().filter(|it| links::original(it).is_some()) {
        let text = read(source)?;
        for rest in text.split("](").skip(1) {
            let (url, after) = rest.split_once(')').context("a link ends")?;
            let path = links::resolve(source, links::split_anchor(url).0);
            if pages.contains(&path)
                && links::original(&path).is_none()
                && translation(&path) != *source
            {
                assert!(!pages.contains(&translation(&path)), "{source}: {url} has a translation");
                assert!(after.starts_with("（英文"), "{source}: {url}");
            }
        }
    }
    Ok(())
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
