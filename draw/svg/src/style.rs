//! Finds the paint that the app's style sheets give to a mark. Office programs and SVG renderers
//! know no custom properties, and a Content-Security-Policy can block a style sheet altogether.

/// A line for each colour: its custom property, and its value in each [`Theme`].
const COLOURS: &str = include_str!(concat!(env!("OUT_DIR"), "/colours.txt"));

/// A line `SELECTOR|NAME:VALUE;…` for each rule, weakest first. A selector lists an element's
/// ancestors and then the element, each as conditions that commas separate and `!` negates.
const RULES: &str = include_str!(concat!(env!("OUT_DIR"), "/rules.txt"));

/// The colours of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    Light,
    Dark,
    Projector,
}

impl Theme {
    /// Returns the value of a custom property in `static/tokens.css`, such as `--ink`.
    pub fn colour(self, name: &str) -> Option<&'static str> {
        let line = COLOURS.lines().find(|line| line.split(' ').next() == Some(name))?;
        line.split(' ').nth(1 + self as usize)
    }
}

/// The conditions that an element meets, such as `rect` and `.cell__box`.
pub(crate) type Element = Vec<String>;

/// The properties of an element, each with its value or with the name of a colour.
pub(crate) type Paint = Vec<(&'static str, &'static str)>;

pub(crate) fn element(name: &str, classes: &str) -> Element {
    let mut element = vec![name.to_owned()];
    element.extend(classes.split(' ').map(|class| format!(".{class}")));
    if classes.contains("term-") {
        element.push(r#"[class*="term-"]"#.to_owned());
    }
    element
}

/// Returns the paint of the last element of `path`, whose ancestors precede it.
pub(crate) fn paint(path: &[Element]) -> Paint {
    let mut paint = Paint::new();
    for end in 1..=path.len() {
        let rules = RULES.lines().filter_map(|line| line.split_once('|'));
        let rules = rules.filter(|(selector, _)| selects(selector, &path[..end]));
        for declaration in rules.flat_map(|(_, declarations)| declarations.split(';')) {
            if let Some((name, value)) = declaration.split_once(':') {
                paint.retain(|(earlier, _)| *earlier != name);
                paint.push((name, value));
            }
        }
    }
    let properties = paint.iter().filter(|(name, _)| !name.starts_with("--"));
    properties.map(|(name, value)| (*name, resolve(&paint, value))).collect()
}

/// Follows `var(…)` through the custom properties of the rules, to a value or to a colour's name.
fn resolve(paint: &Paint, value: &'static str) -> &'static str {
    let Some(name) = value.strip_circumfix("var(", ")") else { return value };
    paint.iter().find(|(it, _)| *it == name).map_or(name, |(_, value)| resolve(paint, value))
}

fn selects(selector: &str, path: &[Element]) -> bool {
    let meets = |element: &Element, conditions: &str| {
        conditions.split(',').all(|condition| {
            let positive = condition.trim_start_matches('!');
            element.iter().any(|it| it == positive) == (positive == condition)
        })
    };
    let (mut wanted, mut elements) = (selector.rsplit(' '), path.iter().rev());
    wanted.next().zip(elements.next()).is_some_and(|(own, element)| meets(element, own))
        && wanted.all(|conditions| elements.any(|ancestor| meets(ancestor, conditions)))
}
