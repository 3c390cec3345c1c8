//! Takes screenshots and encodes them as WebP with libwebp's `img2webp`.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use e2e::{Error, Page, Result};

use crate::addresses;

/// A script that adds `#doc-crop`, which covers the element `css` and a small margin, as far as
/// they are inside the window. The margin is opaque, to hide slivers of neighbouring elements.
const ADD_CROP: &str = "
  const { top, right, bottom, left } = document.querySelector(css).getBoundingClientRect();
  const insets = [top, innerWidth - right, innerHeight - bottom, left];
  const crop = document.body.appendChild(document.createElement('div'));
  crop.id = 'doc-crop';
  const { backgroundColor } = getComputedStyle(document.querySelector('.raftglass') ?? document.body);
  crop.style.cssText = `position: fixed; z-index: 1000; border: solid ${backgroundColor}`;
  crop.style.borderWidth = insets.map((it) => (it < 7 ? '0' : '7px')).join(' ');
  crop.style.inset = insets.map((it) => `${Math.max(Math.round(it) - 7, 0)}px`).join(' ');";

/// A PNG file and the time for which an animation shows it.
pub(crate) struct Frame {
    pub(crate) png: PathBuf,
    pub(crate) duration_ms: u32,
}

/// The images that have been encoded so far, in a working directory.
pub(crate) struct Images {
    dir: PathBuf,
    files: Vec<String>,
}

impl Images {
    /// Creates the working directory if necessary.
    pub(crate) fn new(dir: PathBuf) -> Result<Self> {
        fs::create_dir_all(&dir).map_err(Error::io(dir.display()))?;
        let files = Vec::new();
        Ok(Self { dir, files })
    }

    fn png_path(&self, name: &str) -> PathBuf {
        self.dir.join(format!("{name}.png"))
    }

    /// Saves a PNG of the visible part of the first element that matches `css`. Returns its path.
    pub(crate) async fn screenshot(&self, page: &Page, name: &str, css: &str) -> Result<PathBuf> {
        let png = self.png_path(name);
        settle(page).await?;
        addresses::expect_none_local(page, name).await?;
        page.js(&format!("const css = {css:?};{ADD_CROP}")).await?;
        page.find("#doc-crop").await?.screenshot(&png).await?;
        page.eval_on("#doc-crop", "remove()").await?;
        Ok(png)
    }

    /// Adds a [screenshot](Self::screenshot) as a still image.
    pub(crate) async fn still(&mut self, page: &Page, name: &str, css: &str) -> Result {
        let png = self.screenshot(page, name, css).await?;
        // `img2webp` writes a single frame as a still image, and ignores its duration.
        let duration_ms = 1;
        self.encode(name, &[Frame { png, duration_ms }])
    }

    /// Adds an image with these frames. It is lossless, because lossy encoding blurs coloured text
    /// and saves little on screenshots.
    pub(crate) fn encode(&mut self, name: &str, frames: &[Frame]) -> Result {
        let file = format!("{name}.webp");
        let mut command = Command::new("img2webp");
        command.args(["-min_size", "-lossless", "-q", "75", "-m", "4"]);
        for Frame { png, duration_ms } in frames {
            command.arg("-d").arg(duration_ms.to_string()).arg(png);
        }
        command.arg("-o").arg(self.dir.join(&file));
        let output = command.output().map_err(Error::io("img2webp"))?;
        if !output.status.success() {
            let errors = String::from_utf8_lossy(&output.stderr);
            return Err(Error(format!("img2webp could not write {file}: {errors}")));
        }
        self.files.push(file);
        Ok(())
    }

    /// Copies the images into `dir` and prints their sizes.
    pub(crate) fn copy_to(self, dir: &Path) -> Result {
        fs::create_dir_all(dir).map_err(Error::io(dir.display()))?;
        for file in &self.files {
            let to = dir.join(file);
            let bytes = fs::copy(self.dir.join(file), &to).map_err(Error::io(to.display()))?;
            println!("{:>4} kB  {}", bytes.div_ceil(1000), to.display());
        }
        Ok(())
    }
}

/// Removes hover and focus styles, and waits for the fonts and for transitions to end.
pub(crate) async fn settle(page: &Page) -> Result {
    page.move_mouse(0, 0).await?;
    page.js("document.activeElement?.blur();
         await document.fonts.ready;
         await new Promise((done) => setTimeout(done, 700));")
        .await
        .map(drop)
}
