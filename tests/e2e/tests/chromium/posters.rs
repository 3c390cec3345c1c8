//! Tests the posters that an embed shows while the WebAssembly module loads.

use std::fs;

use e2e::{Page, Result, app_dir_name, dist_dir, sample, workspace};
use serde_json::Value;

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
        ("{ lesson: '07', theme: 'dark' }", "[]", "07"),
        ("{ lesson: '01-two-leaders' }", "['\\n  ']", "01-two-leaders"),
        ("{ scenario: 'figure-8' }", "[' ', ['noscript', 'None.'], ' ']", "figure-8"),
        ("{}", "[]", "first-light"),
    ] {
        replace_element(&page, attributes, children).await?;
        page.until(&drawn).await?;
        let src: String = page.read(&format!("return {IMAGE}.src")).await?;
        assert!(src.ends_with(&format!("posters/{file}.svg")), "{src}");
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

/// A function that describes each node of a poster: its name, role and colour, and the index and
/// term of its last drawn entry.
const DESCRIBE_POSTER: &str = "async (app, file) => {
    // The policy forbids parsing text as a document.
    const picture = await new Promise((loaded) => {
        const request = new XMLHttpRequest();
        request.responseType = 'document';
        request.onload = () => loaded(request.responseXML);
        request.open('GET', `raftglass/${app}/posters/${file}.svg`);
        request.send();
    });
    const indexes = [...picture.querySelectorAll('.index')].map((label) => label.textContent);
    return [...picture.querySelectorAll('g[transform]')].map((lane) => {
        const places = [...lane.querySelectorAll('.place')].map((place) => place.getAttribute('x'));
        const [badge, last] = [lane.querySelector('.disc').parentElement, [...lane.querySelectorAll('.cell')].at(-1)];
        return { node: `${badge.textContent.trim()} ${badge.getAttribute('class')}`,
            last: last ? indexes[places.indexOf(last.querySelector('rect').getAttribute('x'))] : '',
            term: last?.querySelector('.digit').textContent ?? '' };
    });
}";

/// A function that describes each node of the element like [`DESCRIBE_POSTER`]. It considers only
/// the last ten indexes, because a poster draws no others.
const DESCRIBE_ELEMENT: &str = "async () => {
    const { value: { nodes } } = await el.glass(1).state();
    const before = Math.max(...nodes.map(({ last }) => last)) - 10;
    return [...el.shadowRoot.querySelectorAll('.lane')].map((lane, at) => {
        const shape = ['leader', 'follower', 'learner', 'down'].find((name) => lane.classList.contains(`is-${name}`));
        const role = shape?.replace('learner', 'follower') ?? 'candidate';
        const hue = [...lane.classList].find((name) => name.startsWith('term-')).replace('term-', 't');
        const shown = nodes[at].last > Math.max(before, nodes[at].first - 1);
        return { node: `${lane.querySelector('.badge__name').textContent} ${role} ${hue}`,
            last: shown ? String(nodes[at].last) : '',
            term: shown ? [...lane.querySelectorAll('.cell .cell__term')].at(-1).textContent : '' };
    });
}";

/// Compares every sixth poster, or all of them if `RAFTGLASS_ALL` is set.
#[tokio::test]
async fn posters_match_the_initial_state_of_the_element() -> Result {
    let (_site, page) = open_host_page().await?;
    let scenarios = workspace().join("sim/scenarios");
    let posters =
        fs::read_dir(dist_dir().join(app_dir_name()).join("posters")).expect("the page is built");
    let (mut compared, mut differences) = (0, Vec::new());
    let mut posters: Vec<_> = posters.flatten().map(|entry| entry.path()).collect();
    posters.sort();
    for file in sample(&posters, 6) {
        let name = file.file_stem().unwrap_or_default().to_string_lossy();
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
