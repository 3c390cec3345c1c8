//! `raftglass serve`: serves the page, which is part of the program.
use crate::outcome::Outcome;
use clap::Args;
use tiny_http::{Header, Request, Response, Server};

/// The files of the page by their names. A debug build has none.
static PAGE: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));

#[derive(Debug, Args)]
pub struct Options {
    /// The port on this machine.
    #[arg(long, default_value_t = 8080)]
    port: u16,
}

/// Serves until the program is ended.
pub fn run(options: &Options) -> Result<Outcome, Outcome> {
    if PAGE.is_empty() {
        return Err(Outcome::Impossible.because("this program was built without the page: use a release build, or `cargo xtask serve` in the repository"
        ));
    }
    let port = options.port;
    let server = Server::http(("127.0.0.1", port)).map_err(|error| {
        let reason = format!("port {port} cannot be used ({error}); choose another with --port");
        Outcome::Impossible.because(reason)
    })?;
    if let Some(address) = server.server_addr().to_ip() {
        println!("Raftglass is at http://{address}/ until Ctrl-C ends it.");
    }
    for request in server.incoming_requests() {
        // Ignore errors of closed connections.
        let _ignored = answer(request);
    }
    Ok(Outcome::Passed)
}

fn answer(request: Request) -> std::io::Result<()> {
    let path = request.url().split(['?', '#']).next().unwrap_or_default();
    let name = match path.trim_start_matches('/') {
        "" => "index.html",
        name => name,
    };
    let Some((name, content)) = PAGE.iter().find(|(file, _)| *file == name) else {
        return request.respond(Response::from_string("not here").with_status_code(404));
    };
    let kind = mime_guess::from_path(name).first_or_octet_stream();
    let header = |text: String| text.parse::<Header>().expect("a header");
    let response = Response::from_data(*content)
        .with_header(header(format!("Content-Type: {kind}")))
        .with_header(header("Cache-Control: no-cache".to_owned()));
    request.respond(response)
}
