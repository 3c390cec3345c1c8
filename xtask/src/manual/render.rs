//! Renders one Markdown page.

use anyhow::{Result, bail};
use bilingual::html::escape;
use pulldown_cmark::{CowStr, Event, Options, Parser, Tag, TagEnd, html};
use site_sources::anchors::anchor;

use super::examples;
use super::links::{Links, Target, image_name, resolve};
use super::tables::Table;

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
    /// The paths in the repository of its pictures, and of the examples that it links to.
    pub images: Vec<String>,
    pub examples: Vec<String>,
}

impl Body {
    pub(super) fn title(&self) -> &str {
        self.headings.first().map_or("", |heading| &heading.text)
    }

    pub(super) fn anchors(&self) -> Vec<String> {
        self.headings.iter().map(|it| it.id.clone()).collect()
    }

    /// Adds a heading, and returns its anchor.
    pub(super) fn add_heading(&mut self, level: usize, text: String) -> String {
        let id = anchor(&text, &self.anchors());
        self.headings.push(Heading { level, id: id.clone(), text });
        id
    }

    /// Returns the URL of a target, and notes an example.
    fn url(&mut self, target: Target) -> String {
        match target {
            Target::Url(url) => url,
            Target::Example(path) => {
                let url = examples::page_name(&path);
                self.examples.push(path);
                url
            }
        }
    }
}

pub(super) fn parse(markdown: &str) -> Parser<'_> {
    Parser::new_ext(markdown, Options::ENABLE_TABLES)
}

/// Renders the page at `source`. A link without a target in the site becomes plain text. Each
/// heading also gets the anchor at its place in `aliases`.
pub(super) fn body(
    source: &str,
    markdown: &str,
    links: &Links,
    aliases: &[String],
) -> Result<Body> {
    let (mut body, mut table, mut is_link_kept) = (Body::default(), Table::default(), true);
    let parsed = Vec::from_iter(parse(markdown));
    let (mut events, mut is_in_comment) = (Vec::new(), false);
    for (at, mut event) in parsed.iter().cloned().enumerate() {
        if let Some(markup) = table.markup(&parsed[at..]) {
            events.push(Event::Html(markup.into()));
            continue;
        }
        match &mut event {
            Event::Start(Tag::Heading { level, id, .. }) => {
                let alias = aliases.get(body.headings.len());
                let own = body.add_heading(*level as usize, text_of(&parsed[at..]));
                if let Some(alias) = alias.filter(|it| **it != own) {
                    events.push(Event::Html(
                        format!(r#"<span id="{}"></span>"#, escape(alias)).into(),
                    ));
                }
                *id = Some(own.into());
            }
            Event::Start(Tag::Link { dest_url, .. }) => {
                let target = links.target(source, dest_url);
                is_link_kept = target.is_some();
                let Some(target) = target else { continue };
                *dest_url = body.url(target).into();
            }
            Event::End(TagEnd::Link) if !is_link_kept => continue,
            // Markdown has no syntax for a subscript.
            Event::InlineHtml(html) if matches!(html.as_ref(), "<sub>" | "</sub>") => {}
            // Comments mark the generated parts of a page.
            Event::Html(html) | Event::InlineHtml(html) => {
                if !is_in_comment && !html.trim_start().starts_with("<!--") {
                    bail!("{source}: expected Markdown or a comment, found the HTML {html}");
                }
                is_in_comment = !html.contains("-->");
                continue;
            }
            // A keyboard must be able to scroll wide content.
            Event::Start(Tag::CodeBlock(_)) => {
                event = Event::Html(r#"<pre tabindex="0"><code>"#.into())
            }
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
    Ok(body)
}

/// Returns the text of the heading or the table cell that starts with the first event.
pub(super) fn text_of(events: &[Event]) -> String {
    let is_end = |it: &&Event| matches!(it, Event::End(TagEnd::Heading(_) | TagEnd::TableCell));
    let texts = events.iter().take_while(|it| !is_end(it)).filter_map(|event| match event {
        Event::Text(text) | Event::Code(text) => Some(&**text),
        _ => None,
    });
    texts.collect()
}
