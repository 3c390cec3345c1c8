//! A static web server that serves the built web app under any path, with its
//! Content-Security-Policy as a header.

use std::{
    collections::BTreeSet,
    env, fs, io,
    path::{Path, PathBuf},
    process::Command,
    sync::{Arc, Mutex},
};

use axum::{
    Router,
    http::{HeaderValue, StatusCode, Uri, header},
    response::Response,
    routing::get,
};
use tokio::{net::TcpListener, task::JoinHandle};
use tower_http::{
    compression::CompressionLayer, services::ServeDir, set_header::SetResponseHeaderLayer,
};

use crate::{Error, Result, node_modules::node_modules};

/// The Content-Security-Policy of the web app. `cargo xtask build` writes the same policy into the
/// HTML.
pub const CSP: &str = site_sources::CSP;

/// A server on a free local port. Dropping it stops the server.
#[derive(Debug)]
pub struct Site {
    /// The base URL, with a trailing slash.
    base: String,
    task: JoinHandle<()>,
    missing: Arc<Mutex<Vec<String>>>,
}

impl Site {
    /// Serves the built web app under `prefix`, such as `/` or `/courses/x/`, with an empty service
    /// worker. The real worker, which [`Site::directory`] serves, would fetch every file on the
    /// first visit.
    pub async fn dist(prefix: &str) -> Result<Self> {
        Self::built(&dist_dir(), prefix).await
    }

    /// Serves the built web app in `dir` as [`Site::dist`] does.
    pub async fn built(dir: &Path, prefix: &str) -> Result<Self> {
        if !dir.join("index.html").is_file() {
            return Err(not_built_error(&dir.join("index.html"), "build"));
        }
        let worker = ([(header::CONTENT_TYPE, "text/javascript")], "");
        let files = file_router(dir).route("/sw.js", get(async move || worker));
        Self::with_policy(files, prefix).await
    }

    /// Serves a directory with gzip compression.
    pub async fn compressed(dir: &Path) -> Result<Self> {
        Self::serve(file_router(dir).layer(CompressionLayer::new()), "").await
    }

    /// Serves a directory at the root, without a Content-Security-Policy.
    pub async fn without_policy(dir: &Path) -> Result<Self> {
        Self::serve(file_router(dir), "").await
    }

    /// Serves host pages at the root, and the built web app under `/raftglass/` for every origin.
    /// If `policy` is true, adds the Content-Security-Policy and allows iframes of the same site.
    /// Some slide tools do not work with the policy.
    pub async fn course(pages: &Path, policy: bool) -> Result<Self> {
        let router = file_router(pages).nest_service("/raftglass", ServeDir::new(dist_dir()));
        let mut router = with_header(router, header::ACCESS_CONTROL_ALLOW_ORIGIN, "*");
        if policy {
            let policy = format!("{CSP}; frame-src 'self'");
            router = with_header(router, header::CONTENT_SECURITY_POLICY, &policy);
        }
        Self::serve(router, "").await
    }

    /// Serves the pages of an LMS at the root, and an unpacked SCORM package under `prefix`. Like
    /// some real systems, it does not know the content type of WebAssembly.
    pub async fn lms(package: &Path, prefix: &str) -> Result<Self> {
        let unknown_type = |response: &Response| {
            let is_wasm = response.headers().get(header::CONTENT_TYPE)? == "application/wasm";
            is_wasm.then_some(HeaderValue::from_static("application/octet-stream"))
        };
        let tests = workspace().join("tests/e2e");
        let missing: Arc<Mutex<Vec<String>>> = Arc::default();
        let log = Arc::clone(&missing);
        let not_found = get(async move |uri: Uri| {
            log.lock().expect("the lock is not poisoned").push(uri.to_string());
            StatusCode::NOT_FOUND
        });
        let router = file_router(&tests.join("pages"))
            .nest_service("/node_modules", ServeDir::new(node_modules()?))
            .nest_service(prefix, ServeDir::new(package).fallback(not_found));
        let layer = SetResponseHeaderLayer::overriding(header::CONTENT_TYPE, unknown_type);
        let mut site = Self::serve(router.layer(layer), "").await?;
        site.missing = missing;
        Ok(site)
    }

    /// Returns what any window has requested in vain from the package of [`Site::lms`].
    pub fn missing_files(&self) -> Vec<String> {
        self.missing.lock().expect("the lock is not poisoned").clone()
    }

    /// Serves a directory under `prefix`, with the Content-Security-Policy.
    pub async fn directory(dir: &Path, prefix: &str) -> Result<Self> {
        Self::with_policy(file_router(dir), prefix).await
    }

    /// Serves `files` under `prefix`, with the Content-Security-Policy.
    async fn with_policy(files: Router, prefix: &str) -> Result<Self> {
        let path = prefix.trim_matches('/');
        let router = match path {
            "" => files,
            _ => Router::new().nest_service(&format!("/{path}"), files),
        };
        let router = with_header(router, header::CONTENT_SECURITY_POLICY, CSP);
        Self::serve(router, path).await
    }

    /// Starts a server on a free port. `path` becomes part of the base URL, so `router` must
    /// already serve its files there.
    async fn serve(router: Router, path: &str) -> Result<Self> {
        let listener = bind_new_port().await.map_err(Error::io("127.0.0.1:0"))?;
        let address = listener.local_addr().map_err(Error::io("127.0.0.1:0"))?;
        let task =
            tokio::spawn(async move { axum::serve(listener, router).await.unwrap_or_default() });
        let slash = if path.is_empty() { "" } else { "/" };
        let base = format!("http://{address}/{path}{slash}");
        Ok(Self { base, task, missing: Arc::default() })
    }

    /// Returns the URL of `rest` below the prefix. `rest` is a file name, a query, or empty.
    pub fn url(&self, rest: &str) -> String {
        format!("{}{rest}", self.base)
    }
}

/// Listens on a port that no earlier site of this process has used. The system reuses ports, and a
/// browser from the pool would then still have the storage of the earlier site.
async fn bind_new_port() -> io::Result<TcpListener> {
    static USED_PORTS: Mutex<BTreeSet<u16>> = Mutex::new(BTreeSet::new());
    loop {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let port = listener.local_addr()?.port();
        let mut used = USED_PORTS.lock().expect("the lock is not poisoned");
        if used.insert(port) {
            return Ok(listener);
        }
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        self.task.abort();
    }
}

fn file_router(dir: &Path) -> Router {
    Router::new().fallback_service(ServeDir::new(dir))
}

fn with_header(router: Router, name: header::HeaderName, value: &str) -> Router {
    let value = HeaderValue::from_str(value).expect("the header value is ASCII");
    router.layer(SetResponseHeaderLayer::overriding(name, value))
}

/// Returns the error for a missing build output, naming the xtask `command` that creates it.
fn not_built_error(file: &Path, command: &str) -> Error {
    let file = file.display();
    Error(format!("no {file}: run `cargo xtask {command}` first"))
}

/// Copies the built web app to a directory that does not exist yet.
pub fn copy_dist(to: &Path) -> Result {
    fs::create_dir_all(to.parent().unwrap_or(to)).map_err(Error::io(to.display()))?;
    let mut copy = Command::new("cp");
    let status = copy.arg("-RL").arg(dist_dir()).arg(to).status();
    assert!(status.is_ok_and(|status| status.success()), "{copy:?}");
    Ok(())
}

/// Returns the directory of the built web app: `RAFTGLASS_DIST`, or else `dist/`.
pub fn dist_dir() -> PathBuf {
    env::var_os("RAFTGLASS_DIST").map_or_else(|| workspace().join("dist"), PathBuf::from)
}

/// Returns the name of the directory in `dist/` that holds the assets, such as
/// `app-0123456789abcdef`.
pub fn app_dir_name() -> String {
    let entries = fs::read_dir(dist_dir()).into_iter().flatten().flatten();
    let mut names = entries.map(|entry| entry.file_name().to_string_lossy().into_owned());
    names.find(|name| dist_dir().join(name).join("boot.js").is_file()).expect("the page is built")
}

/// Returns the URL of the single-file page that `cargo xtask single-file` writes.
pub fn single_file_url() -> Result<String> {
    let file = dist_dir().join("raftglass.html");
    if file.is_file() {
        Ok(format!("file://{}", file.display()))
    } else {
        Err(not_built_error(&file, "single-file"))
    }
}

/// Returns the root directory of the repository.
pub fn workspace() -> PathBuf {
    let e2e = env::var_os("CARGO_MANIFEST_DIR")
        .map_or_else(|| env!("CARGO_MANIFEST_DIR").into(), PathBuf::from);
    let root = e2e.ancestors().nth(2);
    root.map(Path::to_path_buf).unwrap_or(e2e)
}
