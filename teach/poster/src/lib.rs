//! Draws one step of a run as a standalone SVG, which an embed shows while the WebAssembly module
//! loads.
#![forbid(unsafe_code)]

#[cfg(test)]
mod tests;

use bilingual::html::xml_text;
use diagram::request::layers::Layer;
use diagram::request::layers::Layers;
use diagram::request::look::Look;
use diagram::request::room::{Fit, Room};
use diagram::{Marks, PaneSize, Request, Still};
use i18n::{Depth, Locale};
use svg::Writer;
use timeline::Timeline;

/// The CSS class of the root element, which scopes the style sheet.
const CLASS: &str = "raftglass-poster";

/// A poster is as wide as a text column, and takes the height that it needs.
const PANE: PaneSize = PaneSize::new(688.0, 4_000.0);

/// Draws the current step of `run` for both light and dark themes, without the layers that `hidden`
/// names as `look hide=` does. The words are English, or Chinese if the URL of the SVG ends with
/// `#zh`. The title describes the drawn logs for screen readers.
pub fn draw(run: &Timeline, view: Depth, hidden: &[&str]) -> String {
    let hidden = Layers::from_iter(hidden.iter().filter_map(|word| Layer::from_word(word)));
    let [english, chinese] = [Locale::EN, Locale::ZH].map(|it| logs(run, it, view, hidden).still());
    let (width, height) = english.size();

    let mut writer = Writer::light_or_dark();
    let background = writer.background(width, height);
    let common = writer.picture(&part(&english, &chinese, true));
    let only_english = writer.picture(&part(&english, &chinese, false));
    let only_chinese = writer.picture(&part(&chinese, &english, false));
    let (title, dark) = (xml_text(&english.description), writer.dark_rules(&format!(".{CLASS}")));
    // The ID of the root element is `zh`, so the fragment `#zh` makes it the target. Renderers that
    // ignore media queries and `:target` use the light theme and English.
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" id="zh" class="{CLASS}" viewBox="0 0 {width} {height}" width="{width}" height="{height}" role="img">
<title>{title}</title>
<style>.{CLASS}:target .en{{display:none}}.{CLASS}:target .zh{{display:inline}}{dark}</style>
{background}{common}
<g class="en">{only_english}</g>
<g class="zh" display="none">{only_chinese}</g>
</svg>
"#
    )
}

fn logs(run: &Timeline, locale: Locale, view: Depth, hidden: Layers) -> Marks {
    let room = Room { fit: Fit::Natural, prefers_commands: true, ..Room::default() };
    let look = Look { withheld: hidden, ..Look::of_logs(view) };
    diagram::draw(&Request { locale, room, ..Request::new(run, look, PANE) })
}

/// Returns the groups of `own` that `other` also has, or else the rest. Both have the same layout.
fn part(own: &Still, other: &Still, is_shared: bool) -> Still {
    let mut part = own.clone();
    for (layer, other) in part.layers.iter_mut().zip(&other.layers) {
        layer.groups.retain(|group| other.groups.contains(group) == is_shared);
    }
    part
}
