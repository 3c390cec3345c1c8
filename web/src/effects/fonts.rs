//! The app's fonts for a file that cannot load any other.
use super::lessons::{fetch_bytes, fetch_text};

/// The name of the font for code.
pub(super) const MONO: &str = "Raftglass Mono";

/// Returns the `@font-face` rules with the fonts as `data:` URLs. `base` is the URL of the app's
/// assets.
pub(crate) async fn rules(base: &str, has_code: bool) -> Option<String> {
    let sheet = fetch_text(format!("{base}fonts.css")).await?;
    let mut rules = String::new();
    for rule in sheet.split("@font-face").skip(1).filter(|it| has_code || !it.contains(MONO)) {
        rules += "@font-face";
        // The single-file build has its fonts in the rules already.
        let Some((start, rest)) = rule.split_once("url(\"fonts/") else {
            rules += rule;
            continue;
        };
        let (name, end) = rest.split_once('"')?;
        let (_, font) = fetch_bytes(&format!("{base}fonts/{name}")).await?;
        let font = web_sys::window()?.btoa(&String::from_iter(font.into_iter().map(char::from)));
        rules += &format!("{start}url(\"data:font/woff2;base64,{}\"{end}", font.ok()?);
    }
    Some(rules)
}
