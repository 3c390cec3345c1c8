//! Checks the accessibility and layout of the named moments.

use e2e::moments::{self, LOCALES, THEMES};
use e2e::{Page, Result, Site, Size};
use test_support::sweep;

/// Alternates themes and languages. Also uses the pseudo-locale `qps`, whose texts are longer than
/// those of any real language. Checks only a sample unless the sweep is full.
#[tokio::test]
async fn moments_are_accessible_and_fit() -> Result {
    let site = Site::dist("/").await?;
    let page = Page::open(Size::DESKTOP).await?;
    let mut all = Vec::new();
    for (turn, size) in Size::ALL.into_iter().enumerate() {
        for (number, moment) in moments::ALL.iter().enumerate() {
            let theme = THEMES[(number + turn) % THEMES.len()];
            let locale = LOCALES[(number + turn) % LOCALES.len()];
            all.extend([locale, "qps"].map(|locale| (size, moment, theme, locale)));
        }
    }
    let mut problems = Vec::new();
    for (size, moment, theme, locale) in sweep::one_in(37, all) {
        page.resize(size).await?;
        let options = format!("&theme={theme}&locale={locale}");
        problems.extend(moments::problems(&page, &site, moment, &options).await?);
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    page.finish().await
}
