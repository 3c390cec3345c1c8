//! Tests the posters that an embed shows while the WebAssembly module loads.

use std::{fs, path::PathBuf};

use e2e::{Page, Result, Site, Size, app_dir_name, dist_dir, workspace};
use serde_json::{Value, json};
use test_support::sweep;

use crate::host_page::{add_element, open_host_page};

const IMAGE: &str = "el.shadowRoot.querySelector('.raftglass-poster img')";

/// Replaces the element with one that has these attributes and children. A child is a string or a
/// `[tag, text]` pair.
async fn replace_element(page: &Page, attributes: &str, children: &str) -> Result {
    page.js(&format!(
        "const box = document.createElement('raft-glass');
         for (const [name, value] of Object.entries({attributes})) box.setAttribute(name, value);
         for (const part of {children}) {{
           const element = typeof part === 'string' ? part : document.createElement(part[0]);
           if (typeof part !== 'string') element.textContent = part[1];
           box.append(element);
         }}
         document.getElementById('place').replaceChildren(box);
         window.el = box;"
    ))
    .await
    .map(drop)
}

#[tokio::test]
async fn an_element_shows_its_poster_while_the_module_loads() -> Result {
    let (_site, page) = open_host_page().await?;
    // Block the module, as if it were still loading.
    page.block("*raftglass-web*").await?;
    let drawn =
        format!("{IMAGE}?.complete && {IMAGE}.naturalWidth > 300 && {IMAGE}.clientWidth > 300");
    for (attributes, children, file) in [
        ("{ lesson: '07', theme: 'dark' }", "[]", "07.svg"),
        ("{ lesson: '07', locale: 'zh' }", "[]", "07.svg#zh"),
        ("{ lesson: '01-two-leaders' }", "['\\n  ']", "01-two-leaders.svg"),
        ("{ scenario: 'figure-8' }", "[' ', ['noscript', 'None.'], ' ']", "figure-8.svg"),
        ("{ lesson: '07', mark: 'start' }", "[]", "07.svg"),
        ("{}", "[]", "first-light.svg"),
    ] {
        replace_element(&page, attributes, children).await?;
        page.until(&drawn).await?;
        let src: String = page.read(&format!("return {IMAGE}.src")).await?;
        assert!(src.ends_with(&format!("posters/{file}")), "{src}");
    }
    // There is no poster for a different position or an unknown name. The element's own children
    // take precedence over the poster.
    replace_element(&page, "{ lesson: '07', mark: 'rejected' }", "[]").await?;
    page.expect(IMAGE, Value::Null).await?;
    replace_element(&page, "{ lesson: 'nothing-of-ours' }", "[]").await?;
    page.until(&format!("!{IMAGE}")).await?;
    for own in ["[['p', 'Wait.']]", "['Wait.']"] {
        replace_element(&page, "{ lesson: '07' }", own).await?;
        page.expect(IMAGE, Value::Null).await?;
        let slot = "el.shadowRoot.querySelector('slot').assignedNodes()[0].textContent";
        page.expect(slot, "Wait.").await?;
    }
    page.close().await
}

#[tokio::test]
async fn an_embed_without_a_poster_shows_its_title_while_the_module_loads() -> Result {
    let (site, page) = open_host_page().await?;
    // The request for the module waits forever.
    page.cdp("Fetch.enable", json!({ "patterns": [{ "urlPattern": "*.wasm" }] })).await?;
    page.goto(&site.url("raftglass/embed.html?locale=en&nodes=5&title=%3Cb%3EFive+nodes")).await?;
    let poster =
        "document.querySelector('raft-glass')?.shadowRoot.querySelector('.raftglass-poster')";
    page.until(&format!("/^<b>Five nodes\\s+Loading…/.test({poster}?.innerText)")).await?;
    page.close().await
}

#[tokio::test]
async fn a_lesson_shows_its_title_and_no_advice_while_the_module_loads() -> Result {
    let (site, page) = open_host_page().await?;
    page.cdp("Fetch.enable", json!({ "patterns": [{ "urlPattern": "*.wasm" }] })).await?;
    page.goto(&site.url("raftglass/?locale=en&lesson=07-when-logs-disagree")).await?;
    page.wait_for_text(".boot h1", "When logs disagree").await?;
    page.expect("document.body.innerText.includes('web server')", false).await?;
    page.close().await
}

/// A function that describes each node of a poster: its name, role and colour, and the index and
/// term of its last entry, if that is among the last ten indexes.
const DESCRIBE_POSTER: &str = "async (app, file) => {
    // The policy forbids parsing text as a document.
    const picture = await new Promise((loaded) => {
        const request = new XMLHttpRequest();
        request.responseType = 'document';
        request.onload = () => loaded(request.responseXML);
        request.open('GET', `raftglass/${app}/posters/${file}.svg`);
        request.send();
    });
    const labels = [...picture.querySelectorAll('.ruler__index text')];
    const newest = Math.max(...[...picture.querySelectorAll('.cell')].map(indexOf));
    function indexOf(cell) {
        const [x, width] = ['x', 'width'].map((name) => Number(cell.querySelector('rect').getAttribute(name)));
        return Number(labels.find((label) => Math.abs(label.getAttribute('x') - x - width / 2) <= 1)?.textContent ?? 0);
    }
    return [...picture.querySelectorAll('.lane > .badge')].map((badge) => {
        const [lane, hue] = [badge.parentElement, [...badge.classList].find((name) => name.startsWith('term-'))];
        const shape = ['leader', 'follower', 'learner', 'down'].find((name) => lane.classList.contains(`is-${name}`));
        // A cell whose words depend on the language is in another copy of the lane.
        const cells = picture.querySelectorAll(`.lane[transform='${lane.getAttribute('transform')}'] .cell`);
        const last = [...cells].sort((a, b) => indexOf(a) - indexOf(b)).at(-1);
        const shown = last && indexOf(last) > newest - 10;
        return { node: `${badge.querySelector('text').textContent} ${shape?.replace('learner', 'follower') ?? 'candidate'} ${hue}`,
            last: shown ? String(indexOf(last)) : '',
            term: shown ? last.querySelector('text').textContent : '' };
    }).sort((a, b) => a.node.localeCompare(b.node));
}";

/// A function that describes each node of the element like [`DESCRIBE_POSTER`]. It considers only
/// the last ten indexes, because a poster can fold the others. It opens the thin lines.
const DESCRIBE_ELEMENT: &str = "async () => {
    const { value: { nodes } } = await el.glass(1).state();
    const before = Math.max(...nodes.map(({ last }) => last)) - 10;
    const lanes = () => [...el.shadowRoot.querySelectorAll('.lane')];
    const described = [];
    for (let at = 0; at < nodes.length; at += 1) {
        const fullLane = () => lanes().find((lane) => lane.dataset.lane == nodes[at].id && !lane.matches('.is-thin'));
        if (!fullLane()) {
            const above = lanes().filter((lane) => lane.matches('.is-thin') && lane.dataset.lane <= nodes[at].id);
            above.sort((a, b) => a.dataset.lane - b.dataset.lane).at(-1).querySelector('[role=option]').click();
            while (!fullLane()) await new Promise(requestAnimationFrame);
        }
        const lane = fullLane();
        const shape = ['leader', 'follower', 'learner', 'down'].find((name) => lane.classList.contains(`is-${name}`));
        const role = shape?.replace('learner', 'follower') ?? 'candidate';
        const hue = [...lane.querySelector('.badge').classList].find((name) => name.startsWith('term-'));
        const shown = nodes[at].last > Math.max(before, nodes[at].first - 1);
        described.push({ node: `${lane.querySelector('.badge__label').textContent} ${role} ${hue}`,
            last: shown ? String(nodes[at].last) : '',
            term: shown ? [...lane.querySelectorAll('.cell .cell__term')].at(-1).textContent : '' });
    }
    return described;
}";

/// Compares every sixth poster, or all of them if the sweep is full.
#[tokio::test]
async fn posters_match_the_initial_state_of_the_element() -> Result {
    let (_site, page) = open_host_page().await?;
    let scenarios = workspace().join("sim/scenarios");
    let (mut compared, mut differences) = (0, Vec::new());
    for file in sweep::one_in(6, poster_files()) {
        let name = file.file_stem().unwrap_or_default().to_string_lossy();
        // Its first card draws the inside of a node, so it has no lanes to compare.
        if ["05", "05-the-ready-loop"].contains(&&*name) {
            continue;
        }
        let is_scenario = scenarios.join(format!("{name}.raft")).is_file();
        let attribute = if is_scenario { "scenario" } else { "lesson" };
        let attributes = format!("{{ {attribute}: {name:?}, loading: 'eager' }}");
        add_element(&page, &attributes).await?;
        let poster =
            page.js(&format!("return ({DESCRIBE_POSTER})({:?}, {name:?})", app_dir_name())).await?;
        let element = page.js(&format!("return ({DESCRIBE_ELEMENT})()")).await?;
        if poster != element {
            differences.push(format!("{name}: {poster} {element}"));
        }
        compared += 1;
        page.js("el.remove()").await?;
    }
    assert!(compared > 10, "{compared}");
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    // Parsing a poster as a document logs policy violations, so the console is not checked.
    page.close().await
}

#[tokio::test]
async fn the_fragment_chooses_the_language_of_a_poster() -> Result {
    let site = Site::without_policy(&dist_dir().join(app_dir_name()).join("posters")).await?;
    let page = Page::open(Size::DESKTOP).await?;
    let shown = "[...document.querySelectorAll('text')]
        .filter((text) => text.getBoundingClientRect().width > 0 && /^(term|任期) 1$/.test(text.textContent))
        .map((text) => text.textContent).join()";
    for (fragment, term) in [("", "term 1"), ("#zh", "任期 1")] {
        page.goto(&site.url(&format!("first-light.svg{fragment}"))).await?;
        page.expect(shown, [term; 3].join(",")).await?;
    }
    page.close().await
}

fn poster_files() -> Vec<PathBuf> {
    let entries =
        fs::read_dir(dist_dir().join(app_dir_name()).join("posters")).expect("the page is built");
    let mut files: Vec<_> = entries.flatten().map(|entry| entry.path()).collect();
    files.sort();
    files
}
