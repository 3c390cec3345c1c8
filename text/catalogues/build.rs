//! Generates a module for each catalogue, with one constant for each text.

use std::collections::BTreeMap;
use std::path::Path;
use std::{env, fs};

const CATALOGUES: [&str; 2] = ["logs", "puzzle"];

/// The texts of one language by key.
type Texts = BTreeMap<String, String>;

/// The source code of a module's constants, and the modules inside it.
#[derive(Default)]
struct Module {
    constants: String,
    modules: BTreeMap<String, Module>,
}

fn main() {
    let (mut root, mut list) = (Module::default(), String::new());
    for catalogue in CATALOGUES {
        let [english, chinese] = ["en", "zh"].map(|language| read(catalogue, language));
        assert!(english.keys().eq(chinese.keys()), "the languages of {catalogue} differ in keys");
        for ((key, en), zh) in english.iter().zip(chinese.values()) {
            let path = format!("{catalogue}.{key}");
            let (groups, name) = path.rsplit_once('.').expect("the path has a dot");
            let name = name.to_ascii_uppercase();
            root.find(groups).constants += &format!(
                "pub const {name}: bilingual::Localized = \
                 bilingual::Localized {{ en: {en:?}, zh: {zh:?} }};\n"
            );
            list += &format!("({path:?}, {}::{name}),\n", groups.replace('.', "::"));
        }
    }
    let list = format!("#[cfg(test)]\nconst ALL: &[(&str, bilingual::Localized)] = &[{list}];\n");
    let out_dir = env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR");
    fs::write(Path::new(&out_dir).join("texts.rs"), root.source() + &list)
        .expect("OUT_DIR is writable");
}

fn read(catalogue: &str, language: &str) -> Texts {
    let path = format!("locales/{catalogue}.{language}.json");
    println!("cargo::rerun-if-changed={path}");
    let json = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"));
    serde_json::from_str(&json).unwrap_or_else(|error| panic!("{path}: {error}"))
}

impl Module {
    /// Returns the module at a path such as `logs.page`, and creates it if it is new.
    fn find(&mut self, path: &str) -> &mut Module {
        path.split('.').fold(self, |module, name| module.modules.entry(name.into()).or_default())
    }

    fn source(&self) -> String {
        let inner =
            |(name, module): (_, &Module)| format!("pub mod {name} {{\n{}}}\n", module.source());
        self.constants.clone() + &String::from_iter(self.modules.iter().map(inner))
    }
}
