//! Finds the paths by which a program can name each item, following re-exports across crates.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

/// Returns the elements of a JSON array, or none for any other value.
pub(crate) fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Returns a JSON string, or an empty string for any other value.
pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Returns the name and the content of a serialized enum variant.
pub(crate) fn variant(value: &Value) -> (&str, &Value) {
    let entry = value.as_object().and_then(|object| object.iter().next());
    entry.map_or((text(value), value), |(name, content)| (name, content))
}

/// Identifies an item across crates: the path of its definition, and its kind.
type Definition<'a> = (Vec<&'a str>, &'a str);

/// An item in the documentation of a crate.
#[derive(Clone, Copy)]
pub(crate) struct Item<'a> {
    pub docs: &'a Value,
    pub json: &'a Value,
}

impl<'a> Item<'a> {
    /// Returns the item with this `id` in the same crate.
    pub(crate) fn sibling(self, id: &Value) -> Self {
        let json = &self.docs["index"][id.to_string()];
        Self { json, ..self }
    }

    pub(crate) fn name(self) -> &'a str {
        text(&self.json["name"])
    }

    /// Returns the kind of the item, such as `struct`, and the details of that kind.
    pub(crate) fn inner(self) -> (&'a str, &'a Value) {
        variant(&self.json["inner"])
    }
}

/// Returns `None` for the items that have no path of their own, such as methods.
fn definition<'a>(docs: &'a Value, id: &Value) -> Option<Definition<'a>> {
    let summary = docs["paths"].get(id.to_string())?;
    let path = list(&summary["path"]).iter().map(text).collect();
    Some((path, text(&summary["kind"])))
}

/// The items of the workspace, and their paths in the crates that are not internal.
pub(crate) struct Api<'a> {
    pub crates: &'a BTreeMap<&'a str, Value>,
    items: BTreeMap<Definition<'a>, Item<'a>>,
    /// The public paths of each item. The first one has its own name and crate, if possible.
    paths: BTreeMap<Definition<'a>, Vec<Vec<&'a str>>>,
}

impl<'a> Api<'a> {
    pub(crate) fn new(crates: &'a BTreeMap<&'a str, Value>, promised: &BTreeSet<&'a str>) -> Self {
        let items = crates.values().flat_map(|docs| {
            let index = docs["index"].as_object().into_iter().flatten();
            index.filter_map(move |(_, json)| {
                Some((definition(docs, &json["id"])?, Item { docs, json }))
            })
        });
        let mut api = Self { crates, items: items.collect(), paths: BTreeMap::new() };
        for name in promised {
            api.add_contents(&(vec![name], "module"), &[name]);
        }
        for ((defined_at, _), paths) in &mut api.paths {
            paths.sort_by_key(|path| {
                let is_alias = path.last() != defined_at.last();
                (is_alias, path[0] != defined_at[0], path.len(), path.clone())
            });
        }
        api
    }

    /// Records that `path` names an item, and does the same for the contents of a module.
    fn add(&mut self, defined: Definition<'a>, path: Vec<&'a str>) {
        self.add_contents(&defined, &path);
        self.paths.entry(defined).or_default().push(path);
    }

    fn add_contents(&mut self, defined: &Definition<'a>, path: &[&'a str]) {
        let Some(&module) = self.items.get(defined).filter(|_| defined.1 == "module") else {
            return;
        };
        for id in list(&module.inner().1["items"]) {
            let item = module.sibling(id);
            // An item under `#[cfg(doc)]` exists only in the documentation.
            if item.json["attrs"].to_string().contains(r#"name: \"doc\""#) {
                continue;
            }
            let (name, id, is_glob) = match item.inner() {
                ("use", import) => {
                    (text(&import["name"]), &import["id"], import["is_glob"] == true)
                }
                _ => (item.name(), id, false),
            };
            match definition(module.docs, id) {
                Some(defined) if is_glob => self.add_contents(&defined, path),
                Some(defined) => self.add(defined, [path, &[name]].concat()),
                None => eprintln!("not listed: {}::{name}", path.join("::")),
            }
        }
    }

    /// Iterates over the public items with their paths. An item of another project has no details.
    pub(crate) fn public_items(&self) -> impl Iterator<Item = (Option<Item<'a>>, &[Vec<&'a str>])> {
        self.paths.iter().map(|(defined, paths)| (self.items.get(defined).copied(), &paths[..]))
    }

    /// Returns a path for the type or trait `id`, or `None` if programs cannot name it.
    pub(crate) fn path_of(&self, docs: &'a Value, id: &Value) -> Option<String> {
        let defined = definition(docs, id)?;
        if self.crates.contains_key(defined.0[0]) {
            return Some(self.paths.get(&defined)?[0].join("::"));
        }
        // Other projects define most items in private modules, and re-export them higher up.
        Some(match defined.0[..] {
            ["core" | "alloc" | "std", module, .., name] => format!("std::{module}::{name}"),
            ["serde_core", module, .., name] => format!("serde::{module}::{name}"),
            [library, .., name] => format!("{library}::{name}"),
            _ => return None,
        })
    }
}
