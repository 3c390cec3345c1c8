//! Tests the posters that an embed shows while the WebAssembly module loads.

use std::{fs, path::PathBuf};

use e2e::{Page, Result, Site, Size, app_dir_name, dist_dir, sample, workspace};
use serde_json::{Value, json};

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
    const labels = [...picture.querySelectorAll('.index')];
    return [...picture.querySelectorAll('.lane')].map((lane) => {
        const [badge, last] = [lane.querySelector('.disc').parentElement, [...lane.querySelectorAll('.cell')].at(-1)];
        const centre = last?.transform.baseVal[0].matrix.e + last?.querySelector('rect').getAttribute('width') / 2;
        const label = labels.slice(-10).find((label) => Number(label.getAttribute('x')) === centre);
        return { node: `${badge.textContent.trim()} ${badge.getAttribute('class')}`,
            last: label?.textContent ?? '',
            term: label ? last.querySelector('.digit, .term').textContent : '' };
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
        const hue = [...lane.querySelector('.badge').classList].find((name) => name.startsWith('term-')).replace('term-', 't');
        const shown = nodes[at].last > Math.max(before, nodes[at].first - 1);
        described.push({ node: `${lane.querySelector('.badge__label').textContent} ${role} ${hue}`,
            last: shown ? String(nodes[at].last) : '',
            term: shown ? [...lane.querySelectorAll('.cell .cell__term')].at(-1).textContent : '' });
    }
    return described;
}";

/// Compares every sixth poster, or all of them if `RAFTGLASS_ALL` is set.
#[tokio::test]
async fn posters_match_the_initial_state_of_the_element() -> Result {
    let (_site, page) = open_host_page().await?;
    let scenarios = workspace().join("sim/scenarios");
    let (mut compared, mut differences) = (0, Vec::new());
    for file in sample(&poster_files(), 6) {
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

/// Returns the texts of the open poster that leave it, or that meet another text or a shape. A text
/// may lie within a shape. The box of a text is taller than its glyphs, so it is trimmed.
const FIND_OVERLAPS: &str = "
    const boxes = (css, trim) => [...document.querySelectorAll(css)].map((element) => {
        const { left, right, top, bottom, width, height } = element.getBoundingClientRect();
        const pad = trim ? -0.2 * height : 1;
        return { name: element.textContent, width, left, right, top: top - pad, bottom: bottom + pad };
    });
    const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    const within = (a, b) => a.left >= b.left && a.right <= b.right && a.top >= b.top && a.bottom <= b.bottom;
    const texts = boxes('text', true).filter((text) => text.width > 0);
    const [paper, ...shapes] = boxes('rect, circle, path:not(.stripe)', false);
    const isFaulty = (text) => !within(text, paper)
        || texts.some((other) => other !== text && meet(text, other))
        || shapes.some((shape) => meet(text, shape) && !within(text, shape));
    return texts.filter(isFaulty).map((text) => text.name);";

/// Checks every sixth poster, or all of them if `RAFTGLASS_ALL` is set.
#[tokio::test]
async fn no_text_of_a_poster_meets_anything_in_either_language() -> Result {
    let site = Site::without_policy(&dist_dir().join(app_dir_name()).join("posters")).await?;
    let page = Page::open(Size::DESKTOP).await?;
    let mut faults = Vec::new();
    for file in sample(&poster_files(), 6) {
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        for (fragment, term) in [("", "term"), ("#zh", "任期")] {
            page.goto(&site.url(&format!("{name}{fragment}"))).await?;
            let words = "[...document.querySelectorAll('.lane .note')]";
            let shown = format!("{words}.find((text) => text.getBBox().width > 0).textContent");
            page.expect(&format!("{shown}.split(' ')[0]"), term).await?;
            let texts: Vec<String> = page.read(FIND_OVERLAPS).await?;
            faults.extend(texts.iter().map(|text| format!("{name}{fragment}: {text}")));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    page.close().await
}

fn poster_files() -> Vec<PathBuf> {
    let entries =
        fs::read_dir(dist_dir().join(app_dir_name()).join("posters")).expect("the page is built");
    let mut files: Vec<_> = entries.flatten().map(|entry| entry.path()).collect();
    files.sort();
    files
}
