//! What can leave the app as a file, a copied text or a new window.

/// Something to download, copy or open outside the app.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Export {
    /// Downloads the diagrams as an SVG file.
    Svg,
    /// Downloads the diagrams as a PNG file.
    Png,
    /// Downloads the figure as one HTML file.
    Figure,
    /// Copies a text description of the current step.
    Text,
    /// Downloads the text in the script panel.
    Script,
    /// Copies the result link that is shown on the current card.
    ResultLink,
    /// Copies the link of the lecture that was changed last.
    MyLecture,
    /// Downloads the open activity as a SCORM package.
    Package,
    /// Downloads the lesson progress, the saved runs and the lectures as one file.
    Backup,
    /// Opens the current step in the full app, in a new window.
    OpenFullApp,
    /// Downloads the run as a script.
    Run,
    /// Copies a link or an HTML snippet that shows the current step.
    Share(ShareFormat),
}

/// The format in which the current step is shared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShareFormat {
    Link,
    /// The link of a lecture with its speaker notes.
    Backup,
    /// The link of the current card of a path.
    Card,
    /// An `<iframe>`.
    Iframe,
    /// A `<raft-glass>` element.
    Element,
    /// An `<iframe>` that fits under the heading of a slide.
    SlideIframe,
    /// The same as a `<raft-glass>` element, which leaves the clicker to the deck.
    SlideElement,
    /// A picture with the link, for a page that cannot embed anything.
    Markdown,
    /// An `<iframe>` of the downloaded figure.
    FigureFile,
    /// An `<iframe>` of the figure on this site.
    FigureIframe,
    /// The same as a `<raft-glass>` element.
    FigureElement,
}
