//! A figure as one HTML file. Without its script and its style sheet, that is an ordered list of
//! pictures and sentences.

use super::{FigureVm, StopVm, counter, wide_and_narrow};
use crate::i18n::{Locale, keys};
use crate::store::Store;
use crate::store::screen::figure::Figure;
use crate::view_model::inspect::source::figure::CodeVm;
use bilingual::html::xml_text;
use causes::calls::call_name;
use diagram::Still;
use std::fmt::Write as _;
use std::rc::Rc;
use svg::Writer;

/// The outlines of the buttons that step back, play, pause and step forward.
pub const ICONS: [&str; 4] = [
    "M10.5 2.5 12 4 8 8l4 4-1.5 1.5L5 8z",
    "M4.5 2.5v11l9-5.5z",
    "M4 3h3v10H4zM9 3h3v10H9z",
    "M5.5 2.5 4 4l4 4-4 4 1.5 1.5L11 8z",
];

/// What a file is made of. It does not change while the browser fetches the style sheets.
pub struct FigureFile {
    figure: Rc<Figure>,
    caption: String,
    locale: Locale,
    /// `None` unless the author has asked for a link, which holds more than the figure shows.
    app_url: Option<String>,
}

impl FigureFile {
    /// Returns the file of the figure on the screen, or else of the one that Share would suggest.
    pub fn new(store: &Store) -> Result<Self, String> {
        let (figure, caption) = store.current_figure()?;
        let has_link = store.view.figure.as_ref().is_some_and(|it| it.has_link);
        Ok(FigureFile {
            figure,
            caption: caption.trim().to_owned(),
            locale: store.locale(),
            app_url: has_link.then(|| store.view.app_url.clone()),
        })
    }

    pub fn name(&self) -> String {
        name(&self.figure)
    }

    /// Returns whether it shows code, and so needs the monospaced font.
    pub fn has_code(&self) -> bool {
        self.figure.call.is_some()
    }

    /// Writes the file around the text of its style sheet and of its script.
    pub fn write(&self, css: &str, script: &str) -> String {
        let [wide, narrow] = wide_and_narrow(&self.figure, self.locale);
        let (mut writer, mut stops) = (Writer::light_or_dark(), String::new());
        for (number, (stop, narrow)) in wide.stops.iter().zip(&narrow.stops).enumerate() {
            let _ = writeln!(
                stops,
                r#"<li data-counter="{}" data-announcement="{}" data-ms="{}"><div class="figure__layout">{}</div><div class="figure__layout" hidden>{}</div>{}</li>"#,
                counter(self.locale, number, wide.stops.len()),
                xml_text(&stop.announcement()),
                stop.reading_ms(),
                picture_and_code(&mut writer, stop),
                picture_and_code(&mut writer, narrow),
                words(stop),
            );
        }
        let controls = self.controls(&wide);
        let (above, below) =
            if wide.has_controls_above() { (&*controls, "") } else { ("", &*controls) };
        format!(
            r#"<!doctype html>
<html lang="{}" class="raftglass-figure">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>{title}</title>
<style>{css}{}</style>
<main class="raftglass"><h1 class="figure__title">{title}</h1><figure class="figure">{}{above}<ol class="figure__stops">
{stops}</ol>{below}{}</figure></main>
<script type="module">{script}</script>
</html>
"#,
            self.locale.lang(),
            writer.dark_rules(".figure"),
            optional("p", "figure__warning", wide.warning.as_deref().unwrap_or_default()),
            optional("figcaption", "figure__caption", &self.caption),
            title = xml_text(title(&wide, &self.caption)),
        )
    }

    fn controls(&self, figure: &FigureVm) -> String {
        let text = |key| xml_text(&self.locale.get(key));
        let names = ["back", "play", "pause", "step"];
        let labels = [keys::TIME_BACK, keys::TIME_PLAY, keys::TIME_PAUSE, keys::TIME_STEP];
        let mut html =
            r#"<div class="figure__bar"><div class="figure__controls" hidden>"#.to_owned();
        for ((name, label), icon) in names.into_iter().zip(labels).zip(ICONS) {
            let _ = write!(
                html,
                r#"<button type="button" data-name="{name}" aria-label="{}"><svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true"><path d="{icon}"/></svg></button>"#,
                text(label),
            );
        }
        let _ = write!(
            html,
            r#"<input type="range" min="0" max="{}" value="0" aria-label="{}"><span class="figure__counter"></span><span class="figure__announcement" role="status"></span></div>"#,
            figure.stops.len() - 1,
            text(keys::FIGURE_SLIDER),
        );
        if let Some((site, place)) = self.app_url.as_ref().zip(figure.link.as_ref()) {
            html += &link(&self.locale.get(keys::FIGURE_OPEN_RUN), &format!("{site}{place}"));
        }
        html + "</div>"
    }
}

/// Returns the name of a figure's file, which differs for the figures of one page.
pub(in crate::view_model::share) fn name(figure: &Figure) -> String {
    let call = figure.call.as_ref().map(|it| call_name(it.call()));
    let subject = call.unwrap_or(figure.choice.diagram.as_str());
    format!("{subject}-{}.html", figure.steps().start())
}

/// Returns the title of a figure's document and of its iframe.
pub(super) fn title<'a>(figure: &'a FigureVm, caption: &'a str) -> &'a str {
    let first = &figure.stops[0];
    match &first.code {
        _ if !caption.is_empty() => caption,
        Some(code) => code.name,
        None => &first.headline,
    }
}

fn picture_and_code(writer: &mut Writer, stop: &StopVm) -> String {
    picture(writer, &stop.picture) + &stop.code.as_ref().map(code).unwrap_or_default()
}

/// A picture has a ground of its own, because without the style sheet it stays light on any page.
fn picture(writer: &mut Writer, still: &Still) -> String {
    let (width, height) = still.size();
    format!(
        r#"<div class="figure__picture"><svg viewBox="0 0 {width} {height}" width="{width}" height="{height}" role="img" aria-label="{}">{}{}</svg></div>"#,
        xml_text(&still.description),
        writer.background(width, height),
        writer.picture(still),
    )
}

fn words(stop: &StopVm) -> String {
    format!(
        r#"<div class="figure__words">{}{}</div>"#,
        optional("p", "figure__headline", &stop.headline),
        optional("p", "figure__reason", &stop.reason),
    )
}

fn code(code: &CodeVm) -> String {
    let go_link = code.go_link.as_ref().map(|(label, url)| link(label, url)).unwrap_or_default();
    let mut html = format!(
        r#"<div class="figure__code"><p class="figure__function"><span><b>{}</b> {}</span> {go_link}</p><pre>"#,
        xml_text(code.name),
        xml_text(&code.origin),
    );
    for line in &code.lines {
        let name = if line.is_cursor { "mark" } else { "span" };
        let _ = writeln!(
            html,
            r#"<{name} class="figure__line{}"><code><span>{}</span>{}</code>  {}</{name}>"#,
            if line.has_run { " has-run" } else { "" },
            line.indentation,
            xml_text(&line.code),
            optional("i", "figure__values", &line.values),
        );
    }
    html + "</pre></div>"
}

fn link(label: &str, url: &str) -> String {
    format!(
        r#"<a href="{}" target="_blank" rel="noreferrer">{}</a>"#,
        xml_text(url),
        xml_text(label)
    )
}

/// Returns an element with a text, or nothing if the text is empty.
fn optional(name: &str, class: &str, text: &str) -> String {
    if text.is_empty() {
        return String::new();
    }
    format!(r#"<{name} class="{class}">{}</{name}>"#, xml_text(text))
}
