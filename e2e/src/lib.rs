//! The harness of the end-to-end tests: drives a headless Chromium with the built page through chromedriver, by `thirtyfour`.
//!
//! ```no_run
//! # async fn story() -> e2e::Result<()> {
//! use e2e::{Page, Site, Size};
//! let site = Site::dist("/courses/x/").await?;
//! let page = Page::open(Size::DESKTOP).await?;
//! page.visit(&site.url("?nodes=5")).await?;
//! page.click("button.step").await?;
//! page.until("document.querySelector('.events').textContent === '1'").await?;
//! page.screenshot("one-step").await?;
//! page.finish().await
//! # }
//! ```
//!
//! `dist/` must have been built (`cargo xtask build`); `cargo xtask test` does that before it runs the tests. chromedriver and
//! the browser are the ones on PATH, or those named by the environment variables `CHROMEDRIVER` and `CHROME`.

#![forbid(unsafe_code)]

mod browser;
mod chromedriver;
mod error;
mod keys;
mod page;
mod page_checks;
mod page_input;
mod site;
mod size;

pub mod moments;

/// Every n-th item, beginning with the first. All of them if `RAFTGLASS_ALL` is set, as by `cargo xtask test --all`.
pub fn some_of<T: Clone>(list: &[T], n: usize) -> Vec<T> {
    let n = std::env::var_os("RAFTGLASS_ALL").map_or(n, |_| 1);
    list.iter().step_by(n).cloned().collect()
}

pub use error::{Error, Result};
pub use page::Page;
pub use site::{CSP, Site, app, copy_dist, dist_dir, single_file_url, workspace};
pub use size::Size;
pub use thirtyfour;
