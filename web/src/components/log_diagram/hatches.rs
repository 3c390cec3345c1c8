//! The hatch patterns that fill unstable entries, one for each hue.
use diagram::style::hue_class;
use yew::prelude::*;

/// Renders the pattern definitions, which are invisible themselves.
pub(crate) fn hatches((): &()) -> Html {
    html! {
        <svg class="hatches" width="0" height="0" aria-hidden="true" focusable="false">
            <defs>{ for (0..=8).map(hatch) }</defs>
        </svg>
    }
}

fn hatch(hue: u8) -> Html {
    html! {
        <pattern id={format!("hatch-{hue}")} class={hue_class(hue)} width="7" height="7" patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)">
            <rect class="hatch__background" width="7" height="7" />
            <rect class="hatch__line" width="2.6" height="7" />
        </pattern>
    }
}

/// Returns the `fill` attribute that refers to the pattern of a hue.
pub(crate) fn hatch_fill(hue: u8) -> String {
    format!("url(#hatch-{hue})")
}
