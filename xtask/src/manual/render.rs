//! Renders one Markdown page, and turns its links into those of the site.

use pulldown_cmark::{CowStr, Event, Options, Parser, Tag, TagEnd, html};

use super::{file_name, image_name};

/// The URL by which the Markdown links to the app, so that its links also work in a clone.
const LOCAL_APP: &str = "http://127.0.0.1:8080/";

pub(super) struct Heading {
    pub level: usize,
    pub id: String,
    pub text: String,
}

/// The content of a page.
#[derive(Default)]
pub(super) struct Body {
    pub html: String,
    pub headings: Vec<Heading>,
    /// The paths of its pictures in the repository.
    pub images: Vec<String>,
}

impl Body {
    pub(super) fn title(&self) -> &str {
        self.headings.first().map_or("", |heading| &heading.text)
    }

    /// Adds a heading, and returns the anchor that GitHub gives it, so that a link works in both.
    fn add_heading(&mut self, level: usize, text: String) -> String {
        let is_kept = |it: &char| it.is_alphanumeric() || " -_".contains(*it);
        let plain =
            String::from_iter(text.to_lowercase().chars().filter(is_kept)).replace(' ', "-");
        let mut id = plain.clone();
        for number in 1.. {
            if self.headings.iter().all(|it| it.id != id) {
                break;
            }
            id = format!("{plain}-{number}");
        }
        self.headings.push(Heading { level, id: id.clone(), text });
        id
    }
}

fn parse(markdown: &str) -> Parser<'_> {
    Parser::new_ext(markdown, Options::ENABLE_TABLES)
}

/// Returns the paths of the Markdown files that a page links to, in order.
pub(super) fn linked_pages(source: &str, markdown: &str) -> Vec<String> {
    let target = |event| match event {
        Event::Start(Tag::Link { dest_url, .. }) if !dest_url.contains("://") => {
            Some(resolve(source, split_anchor(&dest_url).0))
        }
        _ => None,
    };
    parse(markdown).filter_map(target).filter(|path| path.ends_with(".md")).collect()
}

/// Renders the page at `source`. A link to a file that is not among `pages` becomes plain text,
/// because a site does not know where its repository is.
pub(super) fn body(source: &str, markdown: &str, pages: &[String]) -> Body {
    let (mut body, mut is_link_kept) = (Body::default(), true);
    let parsed = Vec::from_iter(parse(markdown));
    let mut events = Vec::new();
    for (at, mut event) in parsed.iter().cloned().enumerate() {
        match &mut event {
            Event::Start(Tag::Heading { level, id, .. }) => {
                *id = Some(body.add_heading(*level as usize, heading_text(&parsed[at..])).into());
            }
            Event::Start(Tag::Link { dest_url, .. }) => {
                let url = site_url(source, dest_url, pages);
                is_link_kept = url.is_some();
                let Some(url) = url else { continue };
                *dest_url = url.into();
            }
            Event::End(TagEnd::Link) if !is_link_kept => continue,
            // The pages' only HTML is the comments that mark their generated parts.
            Event::Html(_) | Event::InlineHtml(_) => continue,
            Event::Start(Tag::Image { dest_url, .. }) => {
                let path = resolve(source, dest_url);
                *dest_url = CowStr::from(image_name(&path));
                body.images.push(path);
            }
            _ => {}
        }
        events.push(event);
    }
    html::push_html(&mut body.html, events.into_iter());
    // A keyboard must be able to scroll wide content. The policy forbids `style` attributes.
    for (plain, marked) in [
        ("<pre>", r#"<pre tabindex="0">"#),
        ("<table>", r#"<div class="table" tabindex="0"><table>"#),
        ("</table>", "</table></div>"),
        (r#" style="text-align: right""#, r#" class="number""#),
    ] {
        body.html = body.html.replace(plain, marked);
    }
    body
}

/// Returns the text of the heading that starts with the first event.
fn heading_text(events: &[Event]) -> String {
    let inside = events.iter().take_while(|it| !matches!(it, Event::End(TagEnd::Heading(_))));
    let texts = inside.filter_map(|event| match event {
        Event::Text(text) | Event::Code(text) => Some(&**text),
        _ => None,
    });
    texts.collect()
}

fn site_url(source: &str, url: &str, pages: &[String]) -> Option<String> {
    if let Some(rest) = url.strip_prefix(LOCAL_APP) {
        // Some hosts, such as an LMS, do not serve a directory's `index.html`.
        let has_file = rest.starts_with(char::is_alphanumeric);
        return Some(format!("../{}{rest}", if has_file { "" } else { "index.html" }));
    }
    let (file, anchor) = split_anchor(url);
    if url.contains("://") || file.is_empty() {
        return Some(url.to_owned());
    }
    let path = resolve(source, file);
    pages.contains(&path).then(|| format!("{}{anchor}", file_name(&path)))
}

fn split_anchor(url: &str) -> (&str, &str) {
    url.split_at(url.find('#').unwrap_or(url.len()))
}

/// Returns the path in the repository of a file that the page at `source` refers to.
fn resolve(source: &str, relative: &str) -> String {
    let mut segments = Vec::from_iter(source.split('/'));
    segments.pop();
    for segment in relative.split('/') {
        match segment {
            ".." => drop(segments.pop()),
            "." => {}
            name => segments.push(name),
        }
    }
    segments.join("/")
}

pub(super) fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;")
}
