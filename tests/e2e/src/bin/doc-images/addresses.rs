//! Keeps local addresses, such as that of the temporary server, out of the images.

use e2e::{Error, Page, Result};

/// A script that rewrites the text of links, but not their targets.
const SHOW_EXAMPLE_HOST: &str = "
  for (const link of document.links) {
    if (link.text.includes(location.host)) {
      link.text = link.text.replace(location.host, 'example.org');
    }
  }";

/// A script that returns the rendered texts and field values with a local address.
const FIND_LOCAL: &str = r"
  const elements = (root) => [...root.querySelectorAll('*')]
    .flatMap((it) => [it, ...(it.shadowRoot ? elements(it.shadowRoot) : [])]);
  return elements(document)
    .filter((it) => it.checkVisibility())
    .flatMap((it) => [it.value, ...[...it.childNodes].map((child) => child.nodeValue)])
    .filter((text) => /\b127(\.\d+){3}|localhost|\[::1\]|file:\/\//.test(text));";

/// Makes the links that spell out the site's URL read as if the site were on `example.org`.
pub(crate) async fn show_example_host(page: &Page) -> Result {
    page.js(SHOW_EXAMPLE_HOST).await.map(drop)
}

/// Fails if the page, of which `image` is about to be taken, shows a local address.
pub(crate) async fn expect_none_local(page: &Page, image: &str) -> Result {
    let texts: Vec<String> = page.read(FIND_LOCAL).await?;
    if let Some(text) = texts.first() {
        return Err(Error(format!("{image}: expected no local address, found {text:?}")));
    }
    Ok(())
}
