//! Makes the files of figures with the built app.

use std::{fs, path::PathBuf};

use crate::{Error, Page, Result, Site, workspace};

/// The options of a figure of twelve stops, in which the leader of Figure 7 repairs two followers.
pub const REPAIR: &str = "scenario=figure-7&depth=etcd&focus-nodes=1,3,7&figure=1028..1100";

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

/// Saves a file as `figure.html` in a directory of this name below `target/`, and returns that.
pub fn save(name: &str, file: &str) -> Result<PathBuf> {
    let directory = workspace().join("target/figures").join(name);
    fs::create_dir_all(&directory).map_err(Error::io(name))?;
    fs::write(directory.join("figure.html"), file).map_err(Error::io(name))?;
    Ok(directory)
}
