//! The harness of the browser tests. It drives the built web app in headless Chromium, through
//! chromedriver and `thirtyfour`.
//!
//! ```no_run
//! # async fn example() -> e2e::Result<()> {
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
//! The tests need `dist/`, which `cargo xtask test` builds first. The environment variables
//! `CHROME` and `CHROMEDRIVER` select the browser and its driver; by default both are found on
//! PATH.

#![forbid(unsafe_code)]

mod browser;
mod chromedriver;
mod error;
mod keys;
mod labels;
mod node_modules;
mod page;
mod page_checks;
mod page_input;
mod site;
mod size;

pub mod figure;
pub mod moments;
pub mod tour;

pub use error::{Error, Result};
pub use node_modules::node_modules;
pub use page::Page;
pub use site::{CSP, Site, app_dir_name, copy_dist, dist_dir, single_file_url, workspace};
pub use size::Size;
pub use thirtyfour;
