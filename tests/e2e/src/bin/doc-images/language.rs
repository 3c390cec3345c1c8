//! The languages of the manual. As with its pages, `name.zh.webp` translates `name.webp`.

use e2e::{Page, Result};

/// A language of the app's interface.
#[derive(Clone, Copy)]
pub(crate) enum Language {
    English,
    Chinese,
}

impl Language {
    /// English is last, so that a loop leaves the app in the language that the tour's steps read.
    pub(crate) const ALL: [Self; 2] = [Self::Chinese, Self::English];

    /// Returns the value of the `locale` option.
    pub(crate) fn tag(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::Chinese => "zh",
        }
    }

    /// Returns the name of an image in this language, without the extension.
    pub(crate) fn image_name(self, name: &str) -> String {
        match self {
            Self::English => name.to_owned(),
            Self::Chinese => format!("{name}.zh"),
        }
    }

    /// Switches the app to this language, unless it already uses it. The app keeps its state.
    pub(crate) async fn select(self, page: &Page) -> Result {
        let tag = self.tag();
        let button = format!("[data-name=language][lang={tag}]");
        page.js(&format!("document.querySelector('{button}')?.click()")).await?;
        page.wait_for_element(&format!(".raftglass:lang({tag})")).await?;
        crate::images::settle(page).await
    }
}
