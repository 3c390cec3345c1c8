//! Tests the responses to requests for a site with a few files.

use std::io::Read;

use tiny_http::TestRequest;

use super::*;

const INDEX: &str = "0123456789";

struct Reply {
    status: u16,
    headers: Vec<String>,
    body: Vec<u8>,
}

impl Reply {
    fn header(&self, name: &str) -> Option<&str> {
        let mut lines = self.headers.iter();
        lines.find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
    }
}

fn send(method: Method, url: &str) -> Reply {
    let request = TestRequest::new().with_method(method).with_path(url);
    let response = response(&request.into(), |name| match name {
        "index.html" | "a b/index.html" => Some(INDEX.into()),
        "中.wasm" => Some(vec![7; 10_000]),
        _ => None,
    });
    let status = response.status_code().0;
    let headers = response.headers().iter().map(Header::to_string).collect();
    let mut body = Vec::new();
    response.into_reader().read_to_end(&mut body).unwrap();
    Reply { status, headers, body }
}

#[test]
fn only_get_and_head_are_allowed() {
    for method in [Method::Post, Method::Put, Method::Delete, Method::Patch] {
        let reply = send(method, "/");
        assert_eq!(reply.status, 405);
        assert_eq!(reply.header("Allow"), Some("GET, HEAD"));
    }
    assert_eq!(send(Method::Head, "/").status, 200);
}

#[test]
fn the_path_is_decoded() {
    for url in ["/", "/?a=%FF", "/%69ndex.html", "/a%20b/"] {
        assert_eq!(send(Method::Get, url).body, INDEX.as_bytes(), "{url}");
    }
    let module = send(Method::Get, "/%E4%B8%AD.wasm");
    assert_eq!(module.header("Content-Type"), Some("application/wasm"));
    for url in ["/missing", "/%FF", "/%", "/%2569ndex.html"] {
        assert_eq!(send(Method::Get, url).status, 404, "{url}");
    }
}

#[test]
fn a_path_cannot_leave_the_directory() {
    for url in ["/../a", "/%2e%2e/a", "/a/..%2f..%2fb", "/%2fa", "/..%5ca", "/C:a"] {
        assert_eq!(file_name(url), None, "{url}");
    }
}

#[test]
fn a_response_asks_the_browser_to_close_its_connection() -> io::Result<()> {
    let server = tiny_http::Server::http("127.0.0.1:0").expect("a port is free");
    let address = server.server_addr().to_ip().expect("it listens on TCP");
    for (method, body) in [("GET", INDEX), ("HEAD", "")] {
        let mut client = std::net::TcpStream::connect(address)?;
        write!(client, "{method} / HTTP/1.1\r\nHost: localhost\r\n\r\n")?;
        client.shutdown(std::net::Shutdown::Write)?;
        respond(server.recv()?, |_| Some(INDEX.into()))?;
        let reply = io::read_to_string(client)?;
        let (head, rest) = reply.split_once("\r\n\r\n").expect("the head ends");
        assert!(head.starts_with("HTTP/1.1 200 OK\r\n"), "{head}");
        assert!(head.lines().any(|it| it == "Connection: close"), "{head}");
        assert_eq!(rest, body);
    }
    Ok(())
}
