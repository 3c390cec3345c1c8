//! `raftglass serve`: serves the web app that is embedded in the binary.
use crate::error::CliError;
use crate::outcome::Outcome;
use clap::Args;
use tiny_http::{Header, Request, Response, Server};

/// The name and content of each file of the web app. The list is empty in a debug build.
static PAGE: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The port to listen on.
    #[arg(long, default_value_t = 8080)]
    port: u16,
}

/// Serves the web app until the process is terminated.
pub(crate) fn run(options: &Options) -> Result<Outcome, CliError> {
    if PAGE.is_empty() {
        let reason = "this build does not include the web app; use a release build, or run \
                      `cargo xtask serve` in the repository";
        return Err(CliError::Usage(reason.to_owned()));
    }
    let port = options.port;
    let server = Server::http(("127.0.0.1", port)).map_err(|error| {
        let reason = format!("cannot listen on port {port} ({error}); choose another with --port");
        CliError::Usage(reason)
    })?;
    if let Some(address) = server.server_addr().to_ip() {
        println!("Serving Raftglass at http://{address}/ (press Ctrl-C to stop)");
    }
    for request in server.incoming_requests() {
        // Ignore errors of closed connections.
        let _ignored = respond(request);
    }
    Ok(Outcome::Passed)
}

/// Responds with the embedded file that the URL names, or with 404.
fn respond(request: Request) -> std::io::Result<()> {
    let path = request.url().split(['?', '#']).next().unwrap_or_default();
    let name = match path.trim_start_matches('/') {
        "" => "index.html",
        name => name,
    };
    let Some((name, content)) = PAGE.iter().find(|(file, _)| *file == name) else {
        return request.respond(Response::from_string("not found").with_status_code(404));
    };
    let kind = mime_guess::from_path(name).first_or_octet_stream();
    let header = |text: String| text.parse::<Header>().expect("a header");
    let response = Response::from_data(*content)
        .with_header(header(format!("Content-Type: {kind}")))
        .with_header(header("Cache-Control: no-cache".to_owned()));
    request.respond(response)
}
