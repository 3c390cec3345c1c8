//! Tests offline use: after a first visit, during an update, and as a single file.

use std::{
    fs,
    path::{Path, PathBuf},
};

use e2e::{
    CSP, Error, Page, Result, Site, Size, app_dir_name, copy_dist, dist_dir, single_file_url,
};
use serde_json::json;
use tokio::runtime::Runtime;

const LESSON: &str = "02-an-election";
/// The page has rendered, and the service worker has cached all files and controls the page.
const IS_CACHED: &str =
    "document.documentElement.dataset.ready && navigator.serviceWorker.controller";
const CACHED_BUILDS: &str = "(await caches.keys()).map((name) => name.split(' ').pop()).join()";

/// Opens a browser whose pages skip the ten seconds before they register the worker, which are half
/// of the time that a wait may take. A page sets `hasTriedToRegister` afterwards. The tests of
/// Firefox and WebKit keep the delay.
async fn open_without_delay() -> Result<Page> {
    const NO_DELAY: &str = "{
        const later = setTimeout;
        window.setTimeout = (run, ms) => {
          if (ms !== 10_000) return later(run, ms);
          return later(async () => {
            await run();
            window.hasTriedToRegister = true;
          });
        };
      }";
    let page = Page::open(Size::DESKTOP).await?;
    page.add_init_script(NO_DELAY).await?;
    Ok(page)
}

/// Copies the built page for a test that changes it.
fn copy_of_dist(name: &str) -> Result<PathBuf> {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&dir);
    copy_dist(&dir)?;
    Ok(dir)
}

fn read(dir: &Path, name: &str) -> Result<String> {
    fs::read_to_string(dir.join(name)).map_err(Error::io(name))
}

fn write(dir: &Path, name: &str, text: &str) -> Result {
    fs::write(dir.join(name), text).map_err(Error::io(name))
}

/// Appends `addition` to the file `name` of the build in `dir`. Returns `list`, the text of the
/// service worker, with that file's new hash. `page` computes the hash.
async fn append_to_build(
    page: &Page,
    dir: &Path,
    name: &str,
    addition: &str,
    list: &str,
) -> Result<String> {
    let text = read(dir, name)? + addition;
    write(dir, name, &text)?;
    let hash: String = page
        .read(&format!(
            "const hash = await crypto.subtle.digest('SHA-256', new TextEncoder().encode({}));
             return btoa(String.fromCharCode(...new Uint8Array(hash)));",
            json!(text)
        ))
        .await?;
    let (before, rest) =
        list.split_once(&format!("'{name}': 'sha256-")).expect("the list has the file");
    let (_, after) = rest.split_once('\'').expect("its hash ends");
    Ok(format!("{before}'{name}': 'sha256-{hash}'{after}"))
}

#[tokio::test]
async fn after_one_visit_the_page_can_be_installed_and_works_offline_with_its_lessons() -> Result {
    let network = Runtime::new().map_err(Error::io("a separate runtime"))?;
    let site = network
        .spawn(async { Site::directory(&dist_dir(), "/courses/x/").await })
        .await
        .expect("the server task does not panic")?;
    let page = open_without_delay().await?;
    page.visit(&site.url("?locale=en")).await?;
    page.until(IS_CACHED).await?;
    let manifest = page.cdp("Page.getAppManifest", json!({})).await?;
    assert_eq!(manifest["url"], site.url("manifest.webmanifest"));
    assert_eq!(manifest["errors"], json!([]));
    let obstacles = page.cdp("Page.getInstallabilityErrors", json!({})).await?;
    assert_eq!(obstacles["installabilityErrors"], json!([]));
    network.shutdown_background(); // also closes open connections
    page.keys("e").await?;
    page.click(&format!("[data-lesson='{LESSON}']")).await?;
    page.wait_for_element("[data-name=lesson]").await?;
    page.visit(&site.url(&format!("?locale=zh&lesson={LESSON}"))).await?;
    page.wait_for_element("[data-name=lesson]").await?;
    page.wait_for_element(".lane").await?;
    page.visit(&site.url("index.html?locale=en&nodes=5")).await?;
    page.wait_for_lanes(5).await?;
    page.expect_only_requests_to(&site).await?;
    page.expect_clean_console().await?;
    let response = page
        .js("return await fetch('not-of-the-build').then((answer) => answer.status, () => 'no network')")
        .await?;
    assert_eq!(response, "no network", "the server has stopped");
    page.close().await
}

#[tokio::test]
async fn a_new_build_is_used_only_when_complete_and_no_old_page_is_open() -> Result {
    let dir = copy_of_dist("offline-update/x")?;
    let site = Site::directory(&dir.join(".."), "/").await?;
    write(&dir, "../outside.html", "<p>Not in the page's folder.</p>")?;
    let page = open_without_delay().await?;
    page.visit(&site.url("x/?locale=en")).await?;
    page.until(IS_CACHED).await?;
    let first = page.until(CACHED_BUILDS).await?;

    // Publish the list and only one of the two changed files. The worker must cache nothing.
    let list = read(&dir, "sw.js")?.replace(first.as_str().expect("a name"), "second");
    let lesson = &format!("{}/lessons/{LESSON}/en.txt", app_dir_name());
    let old_text = read(&dir, lesson)?;
    let boot = "document.documentElement.dataset.edition = 'two';\n";
    let list =
        append_to_build(&page, &dir, &format!("{}/boot.js", app_dir_name()), boot, &list).await?;
    let list = append_to_build(&page, &dir, lesson, "edition two\n", &list).await?;
    let new_text = read(&dir, lesson)?;
    write(&dir, lesson, &old_text)?;
    write(&dir, "sw.js", &list)?;
    page.js("const kept = await navigator.serviceWorker.ready;
         await kept.update();
         const next = kept.installing ?? kept.waiting;
         window.end = next?.state;
         next?.addEventListener('statechange', () => { window.end = next.state; });")
        .await?;
    page.until("window.end === 'redundant'").await?;
    assert_eq!(page.until(CACHED_BUILDS).await?, first);

    // Publish the second file. The worker caches the build and waits.
    write(&dir, lesson, &new_text)?;
    page.js("await (await navigator.serviceWorker.ready).update()").await?;
    page.until("(await navigator.serviceWorker.ready).waiting").await?;
    let editions = &format!("const text = await (await fetch('{lesson}')).text();
        return [document.documentElement.dataset.edition ?? 'one', text.endsWith('edition two\\n') ? 'two' : 'one'];");
    for _ in 0..2 {
        page.visit(&site.url("x/?locale=en")).await?;
        page.until(IS_CACHED).await?;
        assert_eq!(page.js(editions).await?, json!(["one", "one"]));
    }

    // The new build becomes active once the page is closed.
    page.goto(&site.url("outside.html")).await?;
    page.until(&format!("{CACHED_BUILDS} === 'second'")).await?;
    page.visit(&site.url("x/?locale=en")).await?;
    page.until(IS_CACHED).await?;
    assert_eq!(page.js(editions).await?, json!(["two", "two"]));
    page.close().await
}

#[tokio::test]
#[ignore = "takes long: cargo xtask test --all"]
async fn a_worker_without_a_build_unregisters_itself_and_deletes_the_cache() -> Result {
    let dir = copy_of_dist("offline-dev")?;
    let site = Site::directory(&dir, "/").await?;
    let page = open_without_delay().await?;
    page.visit(&site.url("?locale=en")).await?;
    page.until(IS_CACHED).await?;
    // Simulate `cargo xtask serve` at the same URL.
    let html = read(&dir, "index.html")?;
    let unmarked = html.replace("<meta name=\"offline\" content=\"sw.js\">", "");
    assert_ne!(html, unmarked, "a build has the element");
    write(&dir, "index.html", &unmarked)?;
    write(&dir, "sw.js", include_str!("../../../../static/sw.js"))?;
    page.js("navigator.serviceWorker.ready.then((kept) => kept.update())").await?;
    page.until(
        "document.documentElement.dataset.ready && !document.querySelector('meta[name=offline]')",
    )
    .await?;
    page.until("(await navigator.serviceWorker.getRegistrations()).length === 0").await?;
    page.expect("await caches.keys()", json!([])).await?;
    page.finish().await
}

#[tokio::test]
async fn a_page_in_a_frame_registers_no_worker() -> Result {
    let dir = copy_of_dist("offline-frame")?;
    write(&dir, "host.html", "<iframe src='index.html'></iframe>")?;
    let site = Site::without_policy(&dir).await?;
    let page = open_without_delay().await?;
    page.goto(&site.url("host.html")).await?;
    page.until("frames[0].hasTriedToRegister").await?;
    let registrations = "(await navigator.serviceWorker.getRegistrations()).length";
    page.expect(registrations, 0).await?;
    page.close().await
}

/// Service workers are forbidden, the first download fails, and the server sends the module with
/// the wrong content type.
#[tokio::test]
async fn the_app_starts_despite_browser_network_and_server_faults() -> Result {
    const FAULTS: &str = "
        Object.defineProperty(Navigator.prototype, 'serviceWorker', { get() { throw new DOMException('forbidden', 'SecurityError'); } });
        const fetched = window.fetch;
        window.programs = 0;
        window.fetch = async (address, ...rest) => {
          if (!String(address).endsWith('.wasm')) return fetched(address, ...rest);
          if (window.programs++ === 0) throw new TypeError('network changed');
          const { body } = await fetched(address, ...rest);
          return new Response(body, { headers: { 'content-type': 'application/octet-stream' } });
        };";
    let site = Site::dist("/").await?;
    let page = Page::open(Size::DESKTOP).await?;
    page.add_init_script(FAULTS).await?;
    page.visit(&site.url("?locale=en")).await?;
    page.wait_for_lanes(3).await?;
    page.expect("window.programs", 2).await?;
    page.finish().await
}

#[tokio::test]
async fn the_single_file_works_with_lessons_in_both_languages() -> Result {
    let file = single_file_url()?;
    let page = Page::open(Size::DESKTOP).await?;
    page.visit(&format!("{file}?locale=en")).await?;
    page.wait_for_lanes(3).await?;
    page.keys("e").await?;
    page.click(&format!("[data-lesson='{LESSON}']")).await?;
    page.wait_for_element("[data-name=lesson]").await?;
    page.visit(&format!("{file}?locale=zh&lesson={LESSON}")).await?;
    page.wait_for_text("[data-name=lesson]", "领导者").await?;
    page.wait_for_element(".raftglass[lang=zh-Hans]").await?;
    let mut other = page.requests().await?;
    other.retain(|url| !url.starts_with(&file) && !url.starts_with("data:"));
    assert_eq!(other, Vec::<String>::new(), "it requests nothing");
    // The single file's policy is as strict as the site's.
    let policy =
        page.attr("meta[http-equiv=Content-Security-Policy]", "content").await?.unwrap_or_default();
    assert!(!policy.contains("unsafe-inline") && !policy.contains("'self'"), "{policy}");
    for rule in ["default-src 'none'", "require-trusted-types-for 'script'"] {
        assert!(policy.contains(rule) && CSP.contains(rule), "{policy}");
    }
    page.finish().await
}

#[tokio::test]
async fn a_visit_to_the_logs_or_puzzle_page_alone_installs_the_worker() -> Result {
    let page = open_without_delay().await?;
    for name in ["logs", "puzzle"] {
        let site = Site::dist(name).await?;
        page.goto(&site.url(&format!("{name}.html"))).await?;
        let scope = "(await navigator.serviceWorker.getRegistration())?.scope";
        assert_eq!(page.until(scope).await?, site.url(""));
        // Each copy on a host must be a separate application.
        let manifest = page.cdp("Page.getAppManifest", json!({})).await?;
        assert_eq!(manifest["manifest"]["id"], site.url(""));
    }
    page.close().await
}

#[test]
fn the_site_and_the_single_file_include_the_licences() -> Result {
    let single_file = read(&dist_dir(), "raftglass.html")?;
    for (name, expected) in [
        ("LICENSE.txt", "TERMS AND CONDITIONS FOR USE"),
        ("NOTICE.txt", "etcd-io/raft is Copyright"),
        ("THIRD-PARTY-LICENSES.txt", "Permission is hereby granted"),
    ] {
        let text = read(&dist_dir(), name)?;
        assert!(text.contains(expected), "{name}");
        assert!(single_file.contains(&text), "{name}");
    }
    Ok(())
}
