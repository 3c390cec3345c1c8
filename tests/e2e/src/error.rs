//! Errors of the end-to-end tests, with readable messages.

use std::{fmt, io};

use thirtyfour::error::WebDriverError;

/// The result of a browser test or of one of its steps.
pub type Result<T = ()> = std::result::Result<T, Error>;

/// An error of a test. `Debug` is the same as `Display`, because failed tests print the former.
pub struct Error(pub String);

impl Error {
    /// Returns a function that prefixes an I/O error with the file or address it concerns.
    pub fn io(what: impl fmt::Display) -> impl FnOnce(io::Error) -> Self {
        move |error| Self(format!("{what}: {error}"))
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl fmt::Debug for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for Error {}

/// Converts a failed WebDriver command, such as a missing element or an exception in a script.
impl From<WebDriverError> for Error {
    fn from(error: WebDriverError) -> Self {
        Self(format!("the WebDriver command failed: {error}"))
    }
}
