//! Tests the `<raft-glass>` element and the iframe in a host page with a strict
//! Content-Security-Policy.

use crate::host_page::{add_element, open_host_page, open_host_page_with, wait_inside};
use e2e::{Page, Result, Site, Size};
use serde_json::{Value, json};

/// An expression for the number of nodes in the element.
const NODES: &str = "(await el.glass(1).state()).value.nodes.length";

/// Calls a method of the element's interface, and returns its response: `ok` with either `value` or
/// `error`.
async fn call(page: &Page, call: &str) -> Result<Value> {
    page.js(&format!("return el.glass(1).{call}")).await
}

/// Calls a method of the element's interface, asserts that it succeeds, and returns its value.
async fn call_ok(page: &Page, text: &str) -> Result<Value> {
    let response = call(page, text).await?;
    assert_eq!(response["ok"], true, "{text}: {response}");
    Ok(response["value"].clone())
}

#[tokio::test]
async fn an_element_shows_a_lesson_without_affecting_the_page() -> Result {
    let (_site, page) = open_host_page().await?;
    page.eval_on("#field", "focus()").await?;
    let small = "{ id: 'one', lesson: '07', controls: 'mini', panes: 'logs explain time' }";
    add_element(&page, small).await?;
    wait_inside(&page, "[data-name=lesson]").await?;
    let shown = "(css) => el.shadowRoot.querySelectorAll(css).length";
    let count = async |css: &str| page.js(&format!("return ({shown})({css:?})")).await;
    assert_eq!(count(".lane").await?, 3);
    assert_eq!(count(".header, .network-pane").await?, 0, "they are hidden in a small element");
    assert_eq!(count(".time button").await?, 4);
    // Focus, keys and URL of the page are unaffected.
    page.expect("document.activeElement.id", "field").await?;
    page.keys("j x ArrowRight").await?;
    let state = call_ok(&page, "state()").await?;
    assert_eq!(state["card"]["number"], 1);
    page.expect("location.pathname + location.search + location.hash", "/course.html").await?;
    // The host page's styles do not affect the element.
    let colour =
        "getComputedStyle(el.shadowRoot.querySelector('.card-actions .button')).backgroundColor";
    assert_ne!(page.js(&format!("return {colour}")).await?, "rgb(255, 0, 0)");
    // The element's styles do not affect the host page.
    page.expect("getComputedStyle(document.querySelector('h1')).margin !== '0px'", true).await?;
    // With the focus inside, keys control the element.
    page.js("el.shadowRoot.querySelector('.raftglass').focus()").await?;
    page.keys("j").await?;
    page.until("el.glass(1).state().then(({ value }) => value.card.number === 2)").await?;
    page.screenshot("embed-lesson").await?;
    page.finish().await
}

#[tokio::test]
async fn a_host_page_controls_an_element_and_gets_events() -> Result {
    let (_site, page) =
        open_host_page_with("{ id: 'one', scenario: 'figure-8', mark: 'c', loading: 'eager' }")
            .await?;
    let state = call_ok(&page, "state()").await?;
    let marks = state["marks"].as_array().cloned().unwrap_or_default();
    let place = marks.iter().find(|mark| mark["name"] == "c");
    assert_eq!(place.map(|mark| &mark["position"]), Some(&state["position"]));
    call_ok(&page, "seek(10)").await?;
    call_ok(&page, "step()").await?;
    call_ok(&page, "back()").await?;
    assert_eq!(call_ok(&page, "state()").await?["position"], 10);
    let link = call_ok(&page, "link()").await?;
    assert!(link.as_str().is_some_and(|link| link.starts_with("#r1.")), "{link}");
    let svg = call_ok(&page, "export('svg')").await?;
    assert!(svg.as_str().is_some_and(|svg| svg.starts_with("<svg")));
    // Inputs, another run, and invalid calls.
    call_ok(&page, "load({ nodes: 5, seed: 3 })").await?;
    page.expect(NODES, 5).await?;
    call_ok(&page, "input('crash 1')").await?;
    assert_eq!(call_ok(&page, "state()").await?["nodes"][0]["up"], false);
    for (text, code) in [
        ("input('crash 77')", "input-wrong"),
        ("seek('nowhere')", "mark-missing"),
        ("seek({})", "argument-wrong"),
        ("export('gif')", "argument-wrong"),
        ("load(null)", "argument-wrong"),
        ("load({ nodez: 3 })", "argument-wrong"),
    ] {
        let response = call(&page, text).await?;
        assert_eq!(response["error"]["code"], code, "{text}: {response}");
    }
    assert_eq!(page.js("return el.glass(2).step()").await?["error"]["code"], "version-unknown");
    let events: Vec<String> = page.read("return events.map(([name]) => name)").await?;
    let count = |name: &str| events.iter().filter(|event| *event == name).count();
    assert!(count("ready") == 2 && count("step") >= 4, "{events:?}");
    page.finish().await
}

#[tokio::test]
async fn a_host_page_gets_events_for_answers_and_the_goal() -> Result {
    let (_site, page) =
        open_host_page_with("{ id: 'one', lesson: '02-an-election', step: '2', loading: 'eager' }")
            .await?;
    wait_inside(&page, "[data-answer]").await?;
    page.js("el.shadowRoot.querySelectorAll('[data-answer]')[0].click()").await?;
    let response = page.until("events.find(([name]) => name === 'answer')?.[1]").await?;
    assert_eq!(response["lesson"], "02-an-election");
    assert!(response["right"].is_boolean() && response["given"].is_string(), "{response}");
    call_ok(&page, "seek('goal')").await?;
    page.js("el.shadowRoot.querySelector('[data-name=solution]').click()").await?;
    page.until("events.some(([name]) => name === 'goal')").await?;
    page.finish().await
}

#[tokio::test]
async fn invalid_options_are_reported_and_the_element_still_works() -> Result {
    let (_site, page) = open_host_page_with(
        "{ id: 'one', nodes: '300', panes: 'logs pictures', controls: 'none' }",
    )
    .await?;
    let notices: String =
        page.read("return el.shadowRoot.querySelector('.notices').textContent").await?;
    assert!(notices.contains("nodes=300") && notices.contains("panes=pictures"), "{notices}");
    let codes = page
        .js("return events.filter(([name]) => name === 'error').map(([, detail]) => detail.code)")
        .await?;
    assert_eq!(codes, json!(["option-wrong"]));
    // Attributes may change at any time.
    page.js("el.setAttribute('theme', 'dark'); el.setAttribute('lesson', '03')").await?;
    page.until(
        "el.shadowRoot.querySelector('[data-name=lesson]')?.ariaLabel.includes('A split vote')",
    )
    .await?;
    page.expect("el.shadowRoot.querySelector('.raftglass').dataset.theme", "dark").await?;
    page.js("el.setAttribute('locale', 'zh')").await?;
    page.until("el.shadowRoot.querySelector('.raftglass').lang.startsWith('zh')").await?;
    page.finish().await
}

#[tokio::test]
async fn a_source_that_cannot_be_opened_is_shown_and_fails_every_load() -> Result {
    let (_site, page) = open_host_page().await?;
    page.js(r#"const files = { 'bad.raft': 'cluster nodes=3\nfly', 'big.raft': '#'.repeat(2e6) };
        const original = fetch;
        window.fetch = async (url, options) => {
          const text = files[String(url).split('/').pop()];
          return text ? new Response(text) : original(url, options);
        };"#)
        .await?;
    add_element(&page, "{ src: 'bad.raft' }").await?;
    let errors = "events.filter(([name]) => name === 'error').map(([, { code }]) => code)";
    page.expect(errors, json!(["cannot-start"])).await?;
    for (src, reason) in
        [("bad.raft", "line 2"), ("big.raft", "the limit is"), ("big.raft", "the limit is")]
    {
        let response = call(&page, &format!("load({{ src: {src:?} }})")).await?;
        assert_eq!(response["error"]["code"], "cannot-start", "{src}");
        let notices = "el.shadowRoot.querySelector('.notices')?.textContent";
        page.until(&format!("{notices}.includes({reason:?})")).await?;
    }
    call_ok(&page, "load({ nodes: 5 })").await?;
    page.finish().await
}

#[tokio::test]
async fn calls_end_when_the_element_is_removed_but_wait_while_it_is_added_or_moved() -> Result {
    const CALLS: &str = "
        const wait = (ms) => new Promise((done) => setTimeout(done, ms, { error: { code: 'no reply' } }));
        const end = async (call) => (await Promise.race([call, wait(5000)])).error?.code ?? 'ok';
        const [place, el] = [document.getElementById('place'), document.createElement('raft-glass')];
        const glass = el.glass(1);
        const found = {};
        const early = [glass.state(), glass.load({ nodes: 5 })];
        await wait(2000);
        place.append(el);
        found.early = await Promise.all(early.map(end));
        el.remove();
        const moved = glass.state();
        place.append(el);
        found.moved = await end(moved);
        const loading = [glass.load({ lesson: '02' }), glass.state()];
        el.remove();
        found.loading = await Promise.all(loading.map(end));
        found.removed = await Promise.all([glass.load({ nodes: 5 }), glass.input('crash 1'), el.glass(1).state()].map(end));
        const again = glass.state();
        place.append(el);
        found.again = [await end(again), (await Promise.race([again, wait(0)])).value?.nodes[0].up];
        return found;";
    let (_site, page) = open_host_page().await?;
    let expected = json!({
        "early": ["ok", "ok"],
        "moved": "ok",
        "loading": ["gone", "gone"],
        "removed": ["gone", "gone", "gone"],
        "again": ["ok", true],
    });
    assert_eq!(page.js(CALLS).await?, expected);
    page.finish().await
}

#[tokio::test]
async fn elements_share_a_module_and_load_near_the_viewport() -> Result {
    let (_site, page) = open_host_page().await?;
    page.js("for (let n = 1; n <= 10; n += 1) put('raft-glass', { id: `e${n}`, lesson: String(n).padStart(2, '0'), class: n > 2 ? 'far' : '' })").await?;
    page.until("document.getElementById('e1').shadowRoot.querySelector('[data-name=lesson]')")
        .await?;
    let drawn = "[...document.querySelectorAll('raft-glass')].filter((el) => el.shadowRoot.querySelector('.lane, .inside')).length";
    // The other elements are far from the viewport.
    page.expect(drawn, 2).await?;
    for number in 3..=10 {
        page.eval_on(&format!("#e{number}"), "scrollIntoView()").await?;
        page.until(&format!(
            "document.getElementById('e{number}').shadowRoot.querySelector('[data-name=lesson]')"
        ))
        .await?;
    }
    page.expect(drawn, 10).await?;
    let loads = "performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.wasm')).length";
    assert_eq!(page.js(&format!("return {loads}")).await?, 1, "the module loads once");
    page.finish().await
}

/// Sets random attributes to valid and invalid values.
#[tokio::test]
#[ignore = "takes long: cargo xtask test --all"]
async fn random_changes_of_attributes_never_break_the_element() -> Result {
    let (_site, page) = open_host_page_with("{ id: 'one', loading: 'eager' }").await?;
    page.js(
        "let seed = 7;
         const draw = (list) => { seed = (seed * 48271) % 2147483647; return list[seed % list.length]; };
         const names = customElements.get('raft-glass').observedAttributes;
         const values = ['', 'x', '3', '-1', '9', '1e9', '07', '16', '02-an-election', 'figure-7', 'figure-8', 'a', 'goal', 'true', 'off',
           'dark', 'projector', 'zh', 'en', 'logs', 'time network', 'mini', 'none', 'full', 'etcd', 'paper', '#r1.abc', '<b>', '\\u0000', 'lazy', 'eager', null];
         window.turns = 0;
         const turn = async () => {
           for (let n = 0; n < 1000; n += 1) {
             const value = draw(values);
             const name = draw(names);
             if (value === null) el.removeAttribute(name); else el.setAttribute(name, value);
             if (n % 10 === 9) await new Promise(requestAnimationFrame);
             turns = n + 1;
           }
         };
         turn()",
    )
    .await?;
    page.until("turns === 1000").await?;
    page.js(
        "for (const name of el.getAttributeNames()) if (name !== 'id') el.removeAttribute(name)",
    )
    .await?;
    call_ok(&page, "load({ nodes: 3, seed: 1 })").await?;
    page.expect(NODES, 3).await?;
    page.expect("el.shadowRoot.querySelectorAll('.raftglass-failed').length", 0).await?;
    page.close().await
}

#[tokio::test]
#[ignore = "takes long: cargo xtask test --all"]
async fn removed_elements_free_their_resources() -> Result {
    let (_site, page) = open_host_page().await?;
    page.js("window.rounds = async (count) => {
           for (let n = 0; n < count; n += 1) {
             const el = put('raft-glass', { lesson: '05', autoplay: '', loading: 'eager' });
             await el.glass(1).ready;
             await el.glass(1).play();
             el.remove();
             await new Promise((resolve) => setTimeout(resolve));
           }
           return true;
         }")
        .await?;
    page.cdp("Performance.enable", json!({})).await?;
    page.js("window.done = 0").await?;
    let cycle = async |counts: [u32; 3]| -> Result {
        for count in counts {
            page.js("rounds(15).then(() => { done += 15 })").await?;
            page.until(&format!("done === {count}")).await?;
        }
        Ok(())
    };
    // The first elements grow the memory to its final size. Fragmentation can take dozens of them.
    cycle([15, 30, 45]).await?;
    let before = resource_usage(&page).await?;
    cycle([60, 75, 90]).await?;
    // Limits for listeners, nodes, the JavaScript heap (the browser keeps some data about
    // resources), and memory pages.
    let bounds = [before[0], before[1] + 10, before[2] + 200_000, before[3] + 1];
    // Garbage collection may take a while.
    let name = format!("listeners, nodes, heap and pages are at most {bounds:?}");
    let is_freed = |after: &[u64; 4]| (0..4).all(|at| after[at] <= bounds[at]);
    let poll = async || resource_usage(&page).await;
    let after = page.wait_for(&name, poll, is_freed).await?;
    println!("after 45 elements {before:?}, after 90 {after:?}");
    page.finish().await
}

/// Collects garbage, then returns the number of event listeners, DOM nodes, bytes of JavaScript
/// heap, and 64 KiB pages of WebAssembly memory.
async fn resource_usage(page: &Page) -> Result<[u64; 4]> {
    page.cdp("HeapProfiler.collectGarbage", json!({})).await?;
    let all = page.cdp("Performance.getMetrics", json!({})).await?;
    let metric = |name: &str| {
        let mut metrics = all["metrics"].as_array().into_iter().flatten();
        let found = metrics.find(|metric| metric["name"] == name);
        let value = found.and_then(|metric| metric["value"].as_f64());
        value.unwrap_or_else(|| panic!("no {name}")) as u64
    };
    let memory = page
        .js(&format!(
            "const {{ default: init }} = await import('./raftglass/{}/raftglass-web.js');
             return (await init()).memory.buffer.byteLength / 65536;",
            e2e::app_dir_name()
        ))
        .await?;
    let pages = memory.as_f64().expect("a number") as u64;
    Ok([metric("JSEventListeners"), metric("Nodes"), metric("JSHeapUsedSize"), pages])
}

#[tokio::test]
async fn a_frame_accepts_messages_only_from_its_host_page() -> Result {
    let (_site, page) = open_host_page().await?;
    page.js("window.frame = put('iframe', { src: 'raftglass/embed.html?scenario=figure-8&panes=logs&controls=mini', title: 'Figure 8' })").await?;
    page.until("messages.some(({ type, name }) => type === 'event' && name === 'ready')").await?;
    page.until("messages.some(({ type, height }) => type === 'resize' && height > 100)").await?;
    let response = page.js("return ask(frame, 'seek', 'c')").await?;
    assert_eq!(response["ok"], true, "{response}");
    let state = page.js("return ask(frame, 'state')").await?;
    assert_eq!(state["value"]["nodes"].as_array().map(Vec::len), Some(5));
    let invalid = page.js("return ask(frame, 'input', 'crash 77')").await?;
    assert_eq!(invalid["error"]["code"], "input-wrong");
    // Send ten thousand invalid messages.
    page.js(
        "const values = [null, undefined, 1, 'x', [], {}, { raftglass: 1 }, { raftglass: 2, id: 1, type: 'step' }, { raftglass: 1, id: {}, type: 'step' },
           { raftglass: 1, id: 1, type: 'constructor' }, { raftglass: 1, id: 1, type: '__proto__' }, { raftglass: 1, id: 1, type: 'version' }, { raftglass: 1, id: 1, type: 'ready' },
           { raftglass: 1, id: 1, type: 'seek', args: [{}] }, { raftglass: 1, id: 1, type: 'seek', args: 'x' }, { raftglass: 1, id: 1, type: 'input', args: ['\\u0000'] }];
         for (let n = 0; n < 10000; n += 1) frame.contentWindow.postMessage(values[n % values.length], '*')",
    )
    .await?;
    let after = page.js("return ask(frame, 'state')").await?;
    assert_eq!(after["value"]["position"], state["value"]["position"]);
    // Messages from a sibling iframe are ignored.
    page.js("window.other = put('iframe', { src: 'other.html', title: 'Another' })").await?;
    page.until("!!other.contentWindow.poke").await?;
    page.js("for (let n = 0; n < 100; n += 1) other.contentWindow.poke(frame.contentWindow)")
        .await?;
    let after = page.js("return ask(frame, 'state')").await?;
    assert_eq!(after["value"]["position"], state["value"]["position"]);
    page.expect_clean_console().await?;
    // An iframe whose `origin` names a different host page ignores this one.
    page.js("frame.remove(); other.remove(); messages.length = 0").await?;
    page.js("window.frame = put('iframe', { src: 'raftglass/embed.html?nodes=5&origin=https://course.example', title: 'For another page' })").await?;
    page.until("messages.some(({ type }) => type === 'resize')").await?;
    page.js(
        "frame.contentWindow.postMessage({ raftglass: 1, id: 1, type: 'step', args: [] }, '*')",
    )
    .await?;
    page.js("return new Promise((resolve) => setTimeout(resolve, 300))").await?;
    page.expect("messages.filter(({ type }) => type !== 'resize').length", 0).await?;
    page.close().await
}

#[tokio::test]
async fn elements_of_every_size_show_all_nodes_the_text_and_the_controls() -> Result {
    /// The elements in which the lanes scroll, because they are never squeezed.
    const SCROLLING: [&str; 12] = [
        "720x440 nodes=5",
        "640x420 nodes=5",
        "360x560 nodes=5",
        "360x480 nodes=5",
        "720x440 nodes=7",
        "640x420 nodes=7",
        "360x560 nodes=7",
        "360x480 nodes=7",
        "360x560 lesson=03&step=3",
        "360x480 lesson=03&step=3",
        "360x560 lesson=07&mark=decrement",
        "360x480 lesson=07&mark=decrement",
    ];
    const FIND_CLIPPED: &str = "
        await document.fonts.ready;
        await new Promise((done) => setTimeout(done, 250));
        const root = document.querySelector('raft-glass').shadowRoot;
        const inSight = (css) => {
            const parts = [...root.querySelectorAll(css)].map((part) => part.getBoundingClientRect());
            return parts.length > 0 && parts.every((box) => box.height > 10 && box.bottom <= innerHeight + 1 && box.right <= innerWidth + 1);
        };
        const box = (css) => root.querySelector(css).getBoundingClientRect();
        const above = root.querySelector('.part.narrow .card, .sentence') ?? root.querySelector('.time');
        const cut = [scrolls ? '.logs-pane' : '.lane', '.say, .card .big-title', '.time button'].filter((css) => !inSight(css));
        if (scrolls && box('.lane:last-child').bottom - box('.logs').top <= box('.logs-pane').height) cut.push('is listed, but every lane is in sight');
        // More than five nodes may scroll, so that their text stays legible.
        const logs = scrolls || root.querySelectorAll('.lane').length > 5 ? '.logs-pane' : '.lane:last-child';
        if (box(logs).bottom > above.getBoundingClientRect().top + 1) cut.push('the last lane is behind the words');
        const rows = new Set([...root.querySelectorAll('.time button')].map((button) => Math.round(button.getBoundingClientRect().top / 20)));
        if (rows.size > 1) cut.push('controls in two rows');
        return cut;";
    let site = Site::dist("/").await?;
    let page = Page::open(Size::DESKTOP).await?;
    let mut problems = Vec::new();
    for query in ["nodes=5", "nodes=7", "lesson=07", "lesson=07&mark=decrement", "lesson=03&step=3"]
    {
        page.goto(&site.url(&format!("embed.html?locale=en&{query}"))).await?;
        page.until("document.querySelector('raft-glass')?.shadowRoot.querySelector('.raftglass:not(.is-loading) .lane')").await?;
        for (width, height) in [(800, 580), (720, 440), (640, 420), (360, 560), (360, 480)] {
            page.resize(Size::new(width, height)).await?;
            let case = format!("{width}x{height} {query}");
            let scrolls = SCROLLING.contains(&case.as_str());
            let cut = page.js(&format!("const scrolls = {scrolls}; {FIND_CLIPPED}")).await?;
            if cut != json!([]) {
                problems.push(format!("{case}: {cut}"));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    page.finish().await
}
