//! Deprecated names from earlier releases.

use std::path::Path;

use serde_json::Value;

use crate::{Page, Result, Site};

/// Former name of [`sample`](crate::sample).
#[deprecated(note = "renamed to `sample`")]
pub fn some_of<T: Clone>(list: &[T], n: usize) -> Vec<T> {
    crate::sample(list, n)
}

/// Former name of [`app_dir_name`](crate::app_dir_name).
#[deprecated(note = "renamed to `app_dir_name`")]
pub fn app() -> String {
    crate::app_dir_name()
}

impl Page {
    /// Former name of [`Page::open_url`].
    #[deprecated(note = "renamed to `open_url`")]
    pub async fn at(url: &str) -> Result<Self> {
        Self::open_url(url).await
    }

    /// Former name of [`Page::eval_on`].
    #[deprecated(note = "renamed to `eval_on`")]
    pub async fn of(&self, css: &str, member: &str) -> Result<Value> {
        self.eval_on(css, member).await
    }

    /// Former name of [`Page::add_init_script`].
    #[deprecated(note = "renamed to `add_init_script`")]
    pub async fn run_first(&self, source: &str) -> Result {
        self.add_init_script(source).await
    }

    /// Former name of [`Page::wait_for_element`].
    #[deprecated(note = "renamed to `wait_for_element`")]
    pub async fn shows(&self, css: &str) -> Result {
        self.wait_for_element(css).await
    }

    /// Former name of [`Page::wait_for_text`].
    #[deprecated(note = "renamed to `wait_for_text`")]
    pub async fn says(&self, css: &str, text: &str) -> Result {
        self.wait_for_text(css, text).await
    }

    /// Former name of [`Page::wait_for_lanes`].
    #[deprecated(note = "renamed to `wait_for_lanes`")]
    pub async fn shows_lanes(&self, count: usize) -> Result {
        self.wait_for_lanes(count).await
    }
}

impl Site {
    /// Former name of [`Site::compressed`].
    #[deprecated(note = "renamed to `compressed`")]
    pub async fn packed() -> Result<Self> {
        Self::compressed().await
    }

    /// Former name of [`Site::without_policy`].
    #[deprecated(note = "renamed to `without_policy`")]
    pub async fn open_folder(dir: &Path) -> Result<Self> {
        Self::without_policy(dir).await
    }

    /// Former name of [`Site::directory`].
    #[deprecated(note = "renamed to `directory`")]
    pub async fn folder(dir: &Path, prefix: &str) -> Result<Self> {
        Self::directory(dir, prefix).await
    }
}
