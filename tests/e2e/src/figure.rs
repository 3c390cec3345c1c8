//! Makes the files of figures with the built app.

use std::{fs, path::PathBuf};

use crate::tour::Step;
use crate::{Error, Page, Result, Site, Size, workspace};

/// The options of a figure of twelve stops, in which the leader of Figure 7 repairs two followers.
pub const REPAIR: &str = "scenario=figure-7&depth=etcd&focus-nodes=1,3,7&figure=1028..1100";

/// The figure that the README offers, relative to the workspace.
pub const EXAMPLE: &str = "examples/log-repair.html";

/// An expression whose value is a promise of the file of the embed on the page.
pub const EXPORT: &str =
    "document.querySelector('raft-glass').glass(1).export('figure').then(({ value }) => value)";

/// Opens an embed that is a figure.
pub async fn open(site: &Site, options: &str) -> Result<Page> {
    let page = Page::open_url(&site.url(&format!("embed.html?locale=en&{options}"))).await?;
    page.until("document.querySelector('raft-glass')?.shadowRoot.querySelector('.figure')").await?;
    Ok(page)
}

/// Returns the file of the figure that has these options.
pub async fn export(site: &Site, options: &str) -> Result<String> {
    let page = open(site, options).await?;
    let file = page.read(&format!("return {EXPORT}")).await?;
    page.finish().await?;
    Ok(file)
}

/// Opens Share, and returns the file of the figure that it suggests.
pub async fn download(page: &Page) -> Result<String> {
    page.js("const create = URL.createObjectURL;
         URL.createObjectURL = (blob) => { window.saved = blob; return create(blob); };")
        .await?;
    for name in ["share", "fold-figure", "figure-download"] {
        page.click(&format!("[data-name={name}]")).await?;
    }
    page.until("window.saved").await?;
    page.read("return saved.text()").await
}

/// Makes the figure of the start page's log repair in a language. In English, it is [`EXAMPLE`].
pub async fn log_repair(site: &Site, language: &str) -> Result<String> {
    let page = Page::open(Size::DESKTOP).await?;
    page.prefer_languages("en").await?;
    page.visit(&site.url("")).await?;
    let steps = [
        Step::Click("start-reject", "Reconnect n3"),
        Step::Finish,
        Step::Back("n3 rejected the MsgApp"),
    ];
    for step in steps {
        step.perform(&page).await?;
    }
    page.js(&format!("document.querySelector('[data-name=language][lang={language}]')?.click()"))
        .await?;
    page.wait_for_element(&format!(".raftglass:lang({language})")).await?;
    let file = download(&page).await?;
    page.finish().await?;
    Ok(file)
}

/// Saves a file as `figure.html` in a directory of this name below `target/`, and returns that.
pub fn save(name: &str, file: &str) -> Result<PathBuf> {
    let directory = workspace().join("target/figures").join(name);
    fs::create_dir_all(&directory).map_err(Error::io(name))?;
    fs::write(directory.join("figure.html"), file).map_err(Error::io(name))?;
    Ok(directory)
}
