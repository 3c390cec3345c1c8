//! Parses names of keys: `Tab Tab Enter`, `Shift+Tab`, `x`.

use thirtyfour::Key;

use crate::{Error, Result};

/// Parses a key combination into WebDriver's code points, in the order in which the keys are
/// pressed. A single character names its own key. The space bar is `Space`.
pub(crate) fn parse_chord(word: &str) -> Result<Vec<char>> {
    let expected = "expected a character or a name such as Enter, Tab, ArrowLeft, Shift+Tab";
    let unknown = || Error(format!("unknown key {word:?}: {expected}"));
    let mut keys = Vec::new();
    let mut rest = word;
    while let Some((name, after)) = rest.split_once('+').filter(|(_, after)| !after.is_empty()) {
        keys.push(parse_modifier(name).ok_or_else(unknown)?);
        rest = after;
    }
    keys.push(parse_key(rest).ok_or_else(unknown)?);
    Ok(keys)
}

fn parse_modifier(name: &str) -> Option<char> {
    Some(char::from(match name {
        "Shift" => Key::Shift,
        "Ctrl" | "Control" => Key::Control,
        "Alt" => Key::Alt,
        "Meta" => Key::Meta,
        _ => return None,
    }))
}

fn parse_key(name: &str) -> Option<char> {
    if let Ok(only) = name.parse() {
        return Some(only);
    }
    Some(char::from(match name {
        "Space" => return Some(' '),
        "Enter" => Key::Enter,
        "Tab" => Key::Tab,
        "Escape" | "Esc" => Key::Escape,
        "Backspace" => Key::Backspace,
        "Delete" => Key::Delete,
        "F8" => Key::F8,
        "Home" => Key::Home,
        "End" => Key::End,
        "PageUp" => Key::PageUp,
        "PageDown" => Key::PageDown,
        "ArrowLeft" | "Left" => Key::Left,
        "ArrowRight" | "Right" => Key::Right,
        "ArrowUp" | "Up" => Key::Up,
        "ArrowDown" | "Down" => Key::Down,
        "F10" => Key::F10,
        _ => return None,
    }))
}
