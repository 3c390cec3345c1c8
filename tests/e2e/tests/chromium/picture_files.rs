//! Downloads each kind of picture file, and looks in it for values that it does not draw.

use crate::app::App;
use crate::slides::{allow_download, download};
use base64::prelude::{BASE64_STANDARD, Engine};
use course::link::Link;
use e2e::{Result, Size, figure};
use std::fs;
use std::path::Path;

/// At the mark, `Zold` is overwritten and compacted, and `Znew` is not written yet.
const SCRIPT: &str = "cluster nodes=3 seed=1 clock=off
campaign 1
stabilize
propose 1 k=Zold
stabilize
propose 1 k=between
stabilize
snapshot 1
snapshot 2
snapshot 3
campaign 2
stabilize
propose 2 k=Zseen
stabilize
mark here
propose 2 k=Znew
stabilize
";

/// The chunks of a PNG that have only pixels and colours.
const PIXEL_CHUNKS: [&[u8]; 6] = [b"IHDR", b"IDAT", b"IEND", b"sRGB", b"sBIT", b"pHYs"];

fn assert_has_only_pixels(name: &str, png: &[u8]) {
    let mut rest = png.strip_prefix(b"\x89PNG\r\n\x1a\n").expect("it is a PNG");
    while let Some((length, chunk)) = rest.split_first_chunk() {
        let kind = &chunk[..4];
        assert!(PIXEL_CHUNKS.contains(&kind), "{name}: {}", String::from_utf8_lossy(kind));
        rest = &chunk[8 + u32::from_be_bytes(*length) as usize..];
    }
}

/// Returns a text without its fonts, followed by what its links hold.
fn decoded(text: &str) -> String {
    let mut parts = text.split(";base64,");
    let mut all = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (data, rest) = part.split_at(part.find([')', '"', '\'']).expect("the URL ends"));
        let bytes = BASE64_STANDARD.decode(data).expect("it is base64");
        assert!(bytes.starts_with(b"wOF2"), "only fonts are encoded");
        all += rest;
    }
    for (start, _) in text.match_indices("#r1.") {
        let fragment = text[start..].split('"').next().unwrap_or_default();
        all += &format!("{:?}", Link::parse(fragment).expect("the link is whole"));
    }
    all
}

/// Returns the planted values in a file and in its name.
fn found(name: &str, content: &[u8]) -> Vec<&'static str> {
    let mut text = name.to_owned();
    if name.ends_with(".png") {
        assert_has_only_pixels(name, content);
    } else {
        text += &decoded(str::from_utf8(content).expect("it is text"));
    }
    if name.ends_with(".svg") {
        for hidden in ["<title", "<desc", "<metadata", "aria-label", "display=\"none\""] {
            assert!(!text.contains(hidden), "{name} has {hidden}");
        }
    }
    ["Zseen", "Zold", "Znew"].into_iter().filter(|it| text.contains(it)).collect()
}

/// Clicks a button, and returns the planted values in the file that it downloads.
async fn found_in_download(app: &App, button: &str, path: &Path) -> Result<Vec<&'static str>> {
    app.click(button).await?;
    let exists = async || Ok(path.exists());
    app.page.wait_for("a download", &exists, |it| *it).await?;
    let content = fs::read(path).expect("it is readable");
    fs::remove_file(path).expect("the directory is writable");
    Ok(found(&path.file_name().expect("it is a file").to_string_lossy(), &content))
}

#[tokio::test]
async fn no_picture_file_has_a_value_that_it_does_not_draw() -> Result {
    let link = Link { script: SCRIPT.to_owned(), ..Link::default() }.encode().expect("it is short");
    let app = App::open_page(Size::DESKTOP, &format!("?locale=en&mark=here{link}")).await?;
    let archive = allow_download(&app, "planted").await?;
    let [svg, png] = ["raftglass.svg", "raftglass.png"].map(|it| archive.with_file_name(it));

    let file = figure::download(&app.page).await?;
    assert_eq!(found("figure.html", file.as_bytes()), ["Zseen"]);
    app.page.js("window.saved = null").await?;
    app.click("figure-link").await?;
    app.click("figure-download").await?;
    app.page.until("window.saved").await?;
    let file: String = app.page.read("return saved.text()").await?;
    assert_eq!(found("figure.html", file.as_bytes()), ["Zseen", "Zold"]);

    app.click("fold-figure").await?;
    app.click("fold-export").await?;
    assert_eq!(found_in_download(&app, "share-svg", &svg).await?, ["Zseen"]);
    assert_eq!(found_in_download(&app, "share-png", &png).await?, [""; 0]);
    app.click("slides-from-current").await?;
    app.click("slides-to-current").await?;
    let files = download(&app, &archive).await?;
    let all = files.iter().flat_map(|(name, content)| found(name, content));
    assert_eq!(Vec::from_iter(all), ["Zseen"; 2], "{:?}", files.keys());

    // On the page, the chart has hidden tooltips.
    app.visit("?locale=en&scenario=failover&tab=chart").await?;
    app.page.wait_for_element(".chart-fault").await?;
    app.keys("u").await?;
    app.click("fold-export").await?;
    assert_eq!(found_in_download(&app, "share-svg", &svg).await?, [""; 0]);
    app.finish().await
}
