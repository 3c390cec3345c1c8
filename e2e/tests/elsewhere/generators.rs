//! Builds sites as examples/README.md says, with the real generators. Those that are missing are skipped, and the output says so.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use crate::report_skipped;
use e2e::{Error, Page, Result, Site, copy_dist};

const README: &str = include_str!("../../../examples/README.md");

/// Sites with one page: the beginning of their row in the README, the command, the folder that it fills, then the files, each with its
/// text. SETTING stands for what the README wants to be set, and BOX for its script and tag. The theme of MkDocs would fetch the
/// colours of code from another host.
const SITES: &str = r#"
Jekyll | jekyll build | _site | index.md ---\n---\n# Week 5\n\nBOX
MkDocs | mkdocs build | site | mkdocs.yml {site_name: x, theme: {name: mkdocs, highlightjs: false}} | docs/index.md # Week 5\n\nBOX
mdBook | mdbook build | book | book.toml [book] | src/SUMMARY.md - [Week 5](index.md) | src/index.md # Week 5\n\nBOX
Quarto | quarto render | _site | _quarto.yml project: {type: website, SETTING} | index.qmd # Week 5\n\nBOX
Hugo | hugo --quiet | public | hugo.toml SETTING | layouts/index.html {{ .Content }} | content/_index.md # Week 5\n\nBOX
Sphinx | sphinx-build . site | site | conf.py SETTING | box.html BOX | index.rst Week 5\n======\n\n.. raw:: html\n   :file: box.html\n
Jupyter Book 1 | jupyter-book build . | _build/html | _config.yml SETTING | _toc.yml {format: jb-book, root: index} | index.md # Week 5\n\nBOX
VitePress | vitepress build | .vitepress/dist | .vitepress/config.mjs export default { SETTING } | index.md <raft-glass v-pre lesson="08"></raft-glass>
Docusaurus | docusaurus build | build | src/pages/index.mdx <raft-glass lesson="08"></raft-glass> | docusaurus.config.js export default { SETTING, title: 'x', url: 'https://course.example', baseUrl: '/', plugins: ['@docusaurus/plugin-content-pages'], themes: ['@docusaurus/theme-classic'] }
"#;

/// The last code in a piece of Markdown.
fn code(markdown: &str) -> &str {
    markdown.rsplit('`').nth(1).unwrap_or_default()
}

/// Writes a site and builds it; `None` if there is no such generator.
fn build(name: &str, command: &str, files: &[&str]) -> Result<Option<PathBuf>> {
    let row = README
        .lines()
        .find(|line| line.starts_with(&format!("| {name}")));
    let cells: Vec<_> = row.expect(name).split('|').collect();
    let example = README.split("```").nth(1).expect("the script and the tag");
    let example = example.trim_start_matches("html\n");
    let (program, arguments) = command.split_once(' ').unwrap_or((command, ""));
    // Node.js looks for packages in the folders above.
    let root = Path::new(env!("CARGO_TARGET_TMPDIR"))
        .join("sites")
        .join(program);
    let _ = fs::remove_dir_all(&root);
    copy_dist(&root.join(code(cells[2])).join("raftglass"))?;
    for file in files {
        let (file, text) = file.split_once(' ').expect("a name and a text");
        let text = text
            .replace("\\n", "\n")
            .replace("SETTING", code(cells[3]))
            .replace("BOX", example);
        let path = root.join(file);
        fs::create_dir_all(path.parent().unwrap_or(&root)).map_err(Error::io(file))?;
        fs::write(path, text).map_err(Error::io(file))?;
    }
    let mut tool = Command::new(program);
    tool.args(arguments.split_whitespace()).current_dir(&root);
    let Ok(output) = tool.output() else {
        report_skipped(&format!("there is no {program}"));
        return Ok(None);
    };
    let said = String::from_utf8_lossy(&output.stderr) + String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{tool:?}: {said}");
    Ok(Some(root))
}

#[tokio::test]
async fn boxes_work_on_sites_of_every_generator() -> Result {
    for site in SITES.trim().lines() {
        let [name, command, site, files @ ..] = &*site.split(" | ").collect::<Vec<_>>() else {
            panic!("{site}");
        };
        let Some(root) = build(name, command, files)? else {
            continue;
        };
        let site = Site::open_folder(&root.join(site)).await?;
        let page = Page::at(&site.url("")).await?;
        page.until("document.querySelector('raft-glass')?.glass?.(1).state().then(({ value }) => value?.lesson?.startsWith('08-'))")
            .await?;
        page.expect_only_requests_to(&site).await?;
        page.screenshot(&format!("site-{name}")).await?;
        // The themes may cause other messages.
        let console = page.console().await?;
        let about_us = console.iter().find(|line| line.contains("/raftglass/"));
        assert_eq!(about_us, None, "{name}");
        page.close().await?;
    }
    Ok(())
}

/// Needs `npm install` in its folder.
#[tokio::test]
async fn slides_keep_their_keys_and_step_the_run_by_fragments() -> Result {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../examples/reveal");
    if !folder.join("node_modules").is_dir() {
        report_skipped("no node_modules in examples/reveal; run `npm install` there");
        return Ok(());
    }
    let site = Site::course(&folder, false).await?;
    let page = Page::at(&site.url("")).await?;
    page.until("document.querySelector('.reveal.ready') && document.getElementById('figure').shadowRoot?.querySelector('.lane')")
        .await?;
    // To the slide, to its fragments, and back: the run goes with them.
    for (key, mark) in [
        ("Right", "a"),
        ("Right", "b"),
        ("Right", "c"),
        ("Left", "b"),
        ("Left", "a"),
    ] {
        page.keys(&format!("Arrow{key}")).await?;
        page.until(&format!(
            "document.getElementById('figure').glass(1).state().then(({{ value }}) => \
             value.marks.some(({{ name, position }}) => name === '{mark}' && position === value.position))"
        ))
        .await?;
    }
    page.screenshot("example-reveal").await?;
    page.finish().await
}
