//! Builds sites with the real site generators, following examples/README.md.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use e2e::{Error, Page, Result, Site, copy_dist, figure};

const README: &str = include_str!("../../../../examples/README.md");

/// One minimal site per line: the start of its row in the README, the build command, the output
/// directory, the URL of a page in a subdirectory, and then each file with its content. SETTING is
/// replaced by the setting that the README requires, and EMBED by its script and element. MkDocs
/// has highlighting switched off, because its theme would fetch it from another host.
const SITES: &str = r#"
Jekyll | jekyll build | _site | week-5/ | _config.yml permalink: pretty | week-5.md ---\n---\n# Week 5\n\nEMBED
MkDocs | mkdocs build | site | week-5/ | mkdocs.yml {site_name: x, theme: {name: mkdocs, highlightjs: false}} | docs/week-5.md # Week 5\n\nEMBED
mdBook | mdbook build | book | weeks/5.html | book.toml [book] | src/SUMMARY.md - [Week 5](weeks/5.md) | src/weeks/5.md # Week 5\n\nEMBED
Quarto | quarto render | _site | weeks/5.html | _quarto.yml project: {type: website, SETTING} | weeks/5.qmd # Week 5\n\nEMBED
Hugo | hugo --quiet | public | week-5/ | hugo.toml SETTING | layouts/_default/single.html {{ .Content }} | content/week-5.md # Week 5\n\nEMBED
Sphinx | sphinx-build . site | site | weeks/5.html | conf.py SETTING | weeks/embed.html EMBED | index.rst Course\n======\n | weeks/5.rst Week 5\n======\n\n.. raw:: html\n   :file: embed.html\n
Jupyter Book 1 | jupyter-book build . | _build/html | weeks/5.html | _config.yml SETTING | _toc.yml {format: jb-book, root: weeks/5} | weeks/5.md # Week 5\n\nEMBED
VitePress | vitepress build | .vitepress/dist | weeks/5.html | .vitepress/config.mjs export default { SETTING } | weeks/5.md <raft-glass v-pre lesson="08"></raft-glass>
Docusaurus | docusaurus build | build | week-5/ | src/pages/week-5.mdx <raft-glass lesson="08"></raft-glass> | docusaurus.config.js export default { SETTING, title: 'x', url: 'https://course.example', baseUrl: '/', onBrokenLinks: 'ignore', plugins: ['@docusaurus/plugin-content-pages'], themes: ['@docusaurus/theme-classic'] }
Marp | marp --no-stdin SETTING weeks/5.md | . | weeks/5.html | weeks/5.md # Week 5\n\nEMBED
pandoc | pandoc --standalone --self-contained --output=weeks/5.html weeks/5.md | . | weeks/5.html | weeks/5.md <script type="module" SETTING src="/raftglass/raft-glass.js"></script>\n\n<raft-glass lesson="08"></raft-glass>
"#;

/// Returns the last inline code span in a piece of Markdown.
fn last_code_span(markdown: &str) -> &str {
    markdown.rsplit('`').nth(1).unwrap_or_default()
}

/// Writes a site, builds it and returns its directory.
fn build_site(name: &str, command: &str, files: &[&str]) -> Result<PathBuf> {
    let row = README.lines().find(|line| line.starts_with(&format!("| {name}")));
    let cells: Vec<_> = row.expect(name).split('|').collect();
    let example = README.split("```").nth(1).expect("the script and the tag");
    let example = example.trim_start_matches("html\n");
    let command = command.replace("SETTING", last_code_span(cells[3]));
    let (program, arguments) = command.split_once(' ').unwrap_or((&command, ""));
    // Node.js finds the generator's packages in a parent directory.
    let directory = command.replace(|it: char| !it.is_ascii_alphanumeric(), "-");
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("sites").join(directory);
    let _ = fs::remove_dir_all(&root);
    copy_dist(&root.join(last_code_span(cells[2])).join("raftglass"))?;
    for file in files {
        let (file, text) = file.split_once(' ').expect("a name and a text");
        let text = text
            .replace("\\n", "\n")
            .replace("SETTING", last_code_span(cells[3]))
            .replace("EMBED", example);
        let path = root.join(file);
        fs::create_dir_all(path.parent().unwrap_or(&root)).map_err(Error::io(file))?;
        fs::write(path, text).map_err(Error::io(file))?;
    }
    let mut tool = Command::new(program);
    tool.args(arguments.split_whitespace()).current_dir(&root);
    let output = tool.output().map_err(Error::io(format!("put {program} on PATH")))?;
    let printed = String::from_utf8_lossy(&output.stderr) + String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{tool:?}: {printed}");
    Ok(root)
}

#[tokio::test]
async fn embeds_work_in_sites_of_every_generator() -> Result {
    for site in SITES.trim().lines() {
        let [name, command, site, url, files @ ..] = &*site.split(" | ").collect::<Vec<_>>() else {
            panic!("{site}");
        };
        let root = build_site(name, command, files)?;
        let site = Site::without_policy(&root.join(site)).await?;
        let page = Page::open_url(&site.url(url)).await?;
        page.until("document.querySelector('raft-glass')?.glass?.(1).state().then(({ value }) => value?.lesson?.startsWith('08-'))")
            .await?;
        page.expect_only_requests_to(&site).await?;
        page.screenshot(&format!("site-{name}")).await?;
        // Ignore console messages that the generator's theme causes.
        let console = page.console().await?;
        let own_message = console.iter().find(|line| line.contains("/raftglass/"));
        assert_eq!(own_message, None, "{name}");
        page.close().await?;
    }
    Ok(())
}

#[tokio::test]
async fn a_downloaded_figure_works_in_mkdocs() -> Result {
    let iframe = README.lines().find(|line| line.contains("<iframe")).expect("the example").trim();
    let file = figure::export(&Site::dist("/").await?, figure::REPAIR).await?;
    let files = [
        "mkdocs.yml {site_name: x, theme: {name: mkdocs, highlightjs: false}}",
        &format!("docs/week-5.md # Week 5\n\n{iframe}"),
        &format!("docs/logs-1028.html {file}"),
    ];
    let root = build_site("MkDocs", "mkdocs build --site-dir figure", &files)?;
    let site = Site::without_policy(&root.join("figure")).await?;
    let page = Page::open_url(&site.url("week-5/")).await?;
    page.find("iframe").await?.enter_frame().await?;
    page.click("[data-name=step]").await?;
    page.wait_for_text(".figure__counter", "2 of").await?;
    page.close().await
}

#[tokio::test]
async fn slides_keep_their_keys_and_step_the_run_by_fragments() -> Result {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../examples/reveal");
    assert!(dir.join("node_modules").is_dir(), "run `npm install` in examples/reveal");
    let site = Site::course(&dir, false).await?;
    let page = Page::open_url(&site.url("")).await?;
    page.until("document.querySelector('.reveal.ready') && document.getElementById('figure').shadowRoot?.querySelector('.lane')")
        .await?;
    // Go to the slide, through its fragments and back. The run must follow each key.
    for (key, mark) in
        [("Right", "a"), ("Right", "b"), ("Right", "c"), ("Left", "b"), ("Left", "a")]
    {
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
