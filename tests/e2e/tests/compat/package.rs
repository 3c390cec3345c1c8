//! Uses the npm package as docs/embedding.md describes.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use e2e::{Error, Result, copy_dist};

const GUIDE: &str = include_str!("../../../../docs/embedding.md");

/// Lines that the types must reject. The compiler fails if it accepts one of them.
const WRONG_JSX: &str = r#"
// @ts-expect-error
export const wrongValue = <raft-glass depth="deep" />;
// @ts-expect-error
export const wrongName = <raft-glass leson="07" />;
"#;

/// Returns the first code block of the guide in this language.
fn code_block(language: &str) -> &'static str {
    let mut blocks = GUIDE.split("```");
    let block = blocks.find_map(|block| block.strip_prefix(language)?.strip_prefix('\n'));
    block.expect(language)
}

/// Creates a project that contains the built site as `site/` and has no `public/`. Node.js finds
/// other packages in a parent directory.
fn new_project(name: &str) -> Result<PathBuf> {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&dir);
    copy_dist(&dir.join("site"))?;
    let package = format!(r#"{{ "type": "module", {} }}"#, code_block("json"));
    fs::write(dir.join("package.json"), package).map_err(Error::io(name))?;
    Ok(dir)
}

/// Runs a command that must succeed. Returns its stdout.
fn run(dir: &Path, command: &str) -> Result<String> {
    let (program, arguments) = command.split_once(' ').unwrap_or((command, ""));
    let mut tool = Command::new(program);
    tool.args(arguments.split(' ')).current_dir(dir);
    let output = tool.output().map_err(Error::io(format!("cannot start {program}")))?;
    assert!(output.status.success(), "{command}: {output:?}");
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

#[test]
fn the_package_includes_the_licences_and_a_readme() -> Result {
    let dir = new_project("package-files")?;
    let list = run(&dir.join("site"), "npm pack --dry-run --json")?;
    for name in ["LICENSE", "NOTICE", "THIRD-PARTY-LICENSES", "README"] {
        assert!(list.contains(&format!("\"{name}.txt\"")), "{name}");
    }
    Ok(())
}

/// npm installs a directory as a symbolic link, as pnpm does with every package.
#[test]
fn the_documented_scripts_copy_a_linked_package() -> Result {
    let dir = new_project("package-copy")?;
    run(&dir, "npm install --offline --no-audit ./site")?;
    assert!(dir.join("node_modules/raftglass").is_symlink());
    let copy = dir.join("public/raftglass");
    for script in ["predev", "prebuild"] {
        run(&dir, &format!("npm run {script}"))?;
        assert!(!copy.is_symlink() && copy.join("raft-glass.js").is_file());
        fs::remove_file(copy.join("raft-glass.js")).map_err(Error::io(script))?;
    }
    Ok(())
}

#[test]
fn the_documented_react_component_passes_the_type_check() -> Result {
    let dir = new_project("package-types")?;
    run(&dir, "npm install --offline --no-audit ./site")?;
    let source = code_block("tsx").to_owned() + WRONG_JSX;
    fs::write(dir.join("app.tsx"), source).map_err(Error::io("app.tsx"))?;
    // Without `--types`, the types of every tool in the parent directory would be checked too.
    let options =
        "--strict --jsx react-jsx --module esnext --moduleResolution bundler --types react";
    run(&dir, &format!("tsc --noEmit --target es2022 {options} app.tsx"))?;
    Ok(())
}
