//! Reads the names that the search knows from the tables of `docs/etcd-map.md`, so that the page
//! and the search cannot disagree.

use std::{collections::BTreeMap, fs, io, path::Path};

const PAGE: &str = "docs/etcd-map.md";

/// Returns items with the keys `function NAME`, `channel NAME`, `field PATH`, `alias ALIAS NAME`
/// and `case NAME TYPE`. The value of a case is the query of the link for that type of message.
///
/// The value of an alias is `older`, `inline CODE`, `message` or, for code that is not shown, the
/// place of `NAME` among its nearest names. Any other value has the names in the row's first two
/// columns and the query of its link, separated by tabs.
pub fn collect(root: &Path) -> io::Result<BTreeMap<String, String>> {
    let page = fs::read_to_string(root.join(PAGE))?;
    let (mut names, mut section) = (BTreeMap::new(), "");
    for line in page.lines() {
        section = line.strip_prefix("## ").unwrap_or(section);
        let cells = Vec::from_iter(line.split('|').map(str::trim));
        let ["", first, second, ..] = cells[..] else {
            continue;
        };
        let Some(name) = code_spans(first).next() else {
            continue;
        };
        let other = code_spans(second).next().unwrap_or_default();
        let query = link_query(&page, first).unwrap_or_default();
        match section {
            "Functions" => {
                let call = parameter(query, "call").and_then(|call| call.split(':').next());
                let (function, name) = (name, call.unwrap_or(name));
                for kind in code_spans(first).filter(|it| it.starts_with("Msg")) {
                    names.insert(format!("case {function} {kind}"), query.to_owned());
                }
                let types = code_spans(first).filter(|it| it.starts_with("Msg"));
                names.extend(types.map(|it| alias(it, name, "message")));
                names.insert(format!("function {name}"), format!("{name}\t{other}\t{query}"));
            }
            "Channels" => {
                let row = format!("{name}\t{other}\t{query}");
                names.insert(format!("channel {name}"), row);
            }
            "Fields" => {
                let field = parameter(query, "field").and_then(|field| field.split_once('.'));
                let path = field.map_or(name, |(_node, path)| path);
                names.insert(format!("field {path}"), format!("{name}\t{other}\t{query}"));
            }
            "Older names" => {
                let code =
                    cells.get(3).and_then(|it| code_spans(it.strip_prefix("Inline, as")?).next());
                let kind = code.map_or("older".to_owned(), |code| format!("inline {code}"));
                names.extend(code_spans(first).map(|it| alias(it, other, &kind)));
            }
            "Code that is not shown" => {
                for (place, name) in code_spans(second).enumerate() {
                    let place = place.to_string();
                    names.extend(code_spans(first).map(|it| alias(it, name, &place)));
                }
            }
            _ => {}
        }
    }
    Ok(names)
}

fn alias(text: &str, name: &str, kind: &str) -> (String, String) {
    (format!("alias {text} {name}"), kind.to_owned())
}

fn code_spans(cell: &str) -> impl Iterator<Item = &str> {
    cell.split('`').skip(1).step_by(2)
}

/// Returns what follows the `?` in the target of `[text](target)` or `[text][reference]`.
fn link_query<'a>(page: &'a str, cell: &'a str) -> Option<&'a str> {
    let target = match cell.split_once("](") {
        Some((_, rest)) => rest.split(')').next()?,
        None => {
            let reference = cell.rsplit_once("][")?.1.split(']').next()?;
            let definition = format!("[{reference}]: ");
            page.lines().find_map(|line| line.strip_prefix(&definition))?
        }
    };
    Some(target.split_once('?')?.1)
}

fn parameter<'a>(query: &'a str, name: &str) -> Option<&'a str> {
    let mut pairs = query.split(['&', '#']).filter_map(|pair| pair.split_once('='));
    pairs.find_map(|(key, value)| (key == name).then_some(value))
}
