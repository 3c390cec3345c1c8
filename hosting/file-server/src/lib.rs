//! Responds to HTTP requests for static files, for `raftglass serve` and `cargo xtask serve`.
//!
//! Both serve only the user's own machine, so every response is the whole file, uncompressed.

#![forbid(unsafe_code)]

#[cfg(test)]
mod tests;

use std::io::{self, Cursor, Write};

use percent_encoding::percent_decode_str;
use tiny_http::{Header, Method, Request};

type Response = tiny_http::Response<Cursor<Vec<u8>>>;

/// Asks the browser to close the connection. If several connections arrive at once, `tiny_http` can
/// leave some waiting until another one closes, so a page would not load while idle ones stay open.
/// `tiny_http` drops this header from a `Response`, so it is written separately.
const CLOSE: &[u8] = b"Connection: close\r\n";

/// Responds to `request`. `read` returns the content of a file, or `None` if it does not exist. It
/// receives a decoded, relative path that cannot leave the served directory.
///
/// # Errors
///
/// Fails if the response cannot be written to the connection.
pub fn respond(request: Request, read: impl FnOnce(&str) -> Option<Vec<u8>>) -> io::Result<()> {
    // Always send `Content-Length`, which is all that a HEAD request learns about the size.
    let response = response(&request, read).with_chunked_threshold(usize::MAX);
    let (version, is_head) = (request.http_version(), *request.method() == Method::Head);
    let mut bytes = Vec::new();
    response.raw_print(&mut bytes, version.clone(), request.headers(), is_head, None)?;
    let status_line = bytes.split_inclusive(|byte| *byte == b'\n').next();
    let (status_line, rest) = bytes.split_at(status_line.map_or(0, <[u8]>::len));
    let mut connection = request.into_writer();
    for part in [status_line, CLOSE, rest] {
        connection.write_all(part)?;
    }
    connection.flush()
}

fn response(request: &Request, read: impl FnOnce(&str) -> Option<Vec<u8>>) -> Response {
    if !matches!(request.method(), Method::Get | Method::Head) {
        return error(405, "method not allowed").with_header(header("Allow", "GET, HEAD"));
    }
    let file = file_name(request.url()).and_then(|name| Some((read(&name)?, name)));
    let Some((content, name)) = file else {
        return error(404, "not found");
    };
    let kind = mime_guess::from_path(name).first_or_octet_stream();
    Response::from_data(content)
        .with_header(header("Content-Type", kind.as_ref()))
        .with_header(header("Cache-Control", "no-cache"))
}

/// Returns the relative path of the file that `url` names, or `None` if the path is not plain.
fn file_name(url: &str) -> Option<String> {
    let path = url.split(['?', '#']).next()?.trim_start_matches('/');
    let mut name = percent_decode_str(path).decode_utf8().ok()?.into_owned();
    if name.is_empty() || name.ends_with('/') {
        name += "index.html";
    }
    // On Windows, `\` separates directories and `:` follows a drive letter.
    let is_plain = |part: &str| !["", ".", ".."].contains(&part) && !part.contains(['\\', ':']);
    name.split('/').all(is_plain).then_some(name)
}

fn header(name: &str, value: &str) -> Header {
    Header::from_bytes(name, value).expect("the header is ASCII")
}

fn error(status: u16, text: &str) -> Response {
    Response::from_string(text).with_status_code(status)
}
