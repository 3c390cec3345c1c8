//! What surrounds the content of a page: its header, the list of pages, and on the front page the
//! list of all sections.

use bilingual::html::escape;
use site_sources::CSP;

use super::links::{file_name, original, translation};
use super::render::{Body, Heading};
use super::{FRONT_PAGE, Page};

/// The texts of the frame in one language.
struct Language {
    tag: &'static str,
    /// The query with which the app opens in this language.
    app: &'static str,
    manual: &'static str,
    pages: &'static str,
    sections: &'static str,
    source: &'static str,
    open_app: &'static str,
    /// Follows a link to a page that exists only in English.
    english_only: &'static str,
}

const ENGLISH: Language = Language {
    tag: "en",
    app: "",
    manual: "Manual",
    pages: "All pages",
    sections: "All sections",
    source: "Source code",
    open_app: "Open the app",
    english_only: "",
};

const CHINESE: Language = Language {
    tag: "zh-Hans",
    app: "?locale=zh",
    manual: "手册",
    pages: "全部页面",
    sections: "全部章节",
    source: "源代码",
    open_app: "打开应用",
    english_only: "（英文）",
};

fn language(source: &str) -> &'static Language {
    if original(source).is_some() { &CHINESE } else { &ENGLISH }
}

pub(super) fn document(
    source: &str,
    body: &Body,
    pages: &[Page],
    repository: Option<&str>,
) -> String {
    let own @ Language { tag, app, manual, open_app, .. } = language(source);
    let listed = Vec::from_iter(in_language(pages, own));
    let (title, content, front) = (escape(body.title()), &body.html, file_name(&listed[0].source));
    let item = |page: &&Page| page_item(page, own, page.source == source);
    let navigation = String::from_iter(listed.iter().map(item));
    let is_front = original(source).as_deref().unwrap_or(source) == FRONT_PAGE;
    let sections = if is_front { all_sections(&listed[1..], own) } else { String::new() };
    let code =
        repository.map_or(String::new(), |url| format!("<a href=\"{url}\">{}</a>\n", own.source));
    let all_pages = own.pages;
    format!(
        r##"<!doctype html>
<html lang="{tag}" class="raftglass-page">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="{CSP}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title} · Raftglass</title>
<link rel="icon" href="../icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="manual.css">
</head>
<body>
<header>
<a class="brand" href="../index.html{app}"><img src="../icon.svg" alt="" width="24" height="24">Raftglass</a>
<a class="to-front" href="{front}">{manual}</a>
<a class="to-pages" href="#manual-pages">{all_pages}</a>
{code}<a class="to-app" href="../index.html{app}">{open_app}</a>
</header>
<main>
{content}{sections}</main>
<nav id="manual-pages" aria-label="{all_pages}"><ul>
{navigation}</ul></nav>
</body>
</html>
"##
    )
}

/// Iterates over the pages in a language, with the English ones that have no translation.
fn in_language<'a>(pages: &'a [Page], language: &Language) -> impl Iterator<Item = &'a Page> {
    let is_chinese = language.tag == CHINESE.tag;
    pages.iter().filter(|it| original(&it.source).is_none()).map(move |english| {
        let chinese = pages.iter().find(|it| it.source == translation(&english.source));
        chinese.filter(|_| is_chinese).unwrap_or(english)
    })
}

/// Lists every heading of the manual, so that the browser's search finds it.
fn all_sections(pages: &[&Page], own: &Language) -> String {
    let item = |page: &&Page| {
        let sections = page.body.headings[1..].iter().map(|it| section_item(page, it));
        format!("<li>{}<ul>{}</ul></li>\n", page_link(page, own, ""), String::from_iter(sections))
    };
    let (heading, items) = (own.sections, String::from_iter(pages.iter().map(item)));
    format!("<h2 id=\"all-sections\">{heading}</h2>\n<ul class=\"sections\">\n{items}</ul>\n")
}

/// Returns the link to a page. The current page also lists its sections.
fn page_item(page: &Page, own: &Language, is_current: bool) -> String {
    let sections = page.body.headings.iter().filter(|it| is_current && it.level == 2);
    let sections = match String::from_iter(sections.map(|it| section_item(page, it))) {
        items if items.is_empty() => items,
        items => format!("<ul>{items}</ul>"),
    };
    let current = if is_current { r#" aria-current="page""# } else { "" };
    format!("<li>{}{sections}</li>\n", page_link(page, own, current))
}

fn page_link(page: &Page, own: &Language, attributes: &str) -> String {
    let (file, title, tag) =
        (file_name(&page.source), escape(page.body.title()), language(&page.source).tag);
    let note = if tag == own.tag { "" } else { own.english_only };
    format!(r#"<a href="{file}"{attributes}><span lang="{tag}">{title}</span>{note}</a>"#)
}

fn section_item(page: &Page, heading: &Heading) -> String {
    let (file, tag) = (file_name(&page.source), language(&page.source).tag);
    format!(
        r#"<li lang="{tag}"><a href="{file}#{}">{}</a></li>"#,
        heading.id,
        escape(&heading.text)
    )
}
