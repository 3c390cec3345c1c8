//! Posters of elements, shown while the program loads.

use std::fs;

use e2e::{Page, Result, app, dist_dir, some_of, workspace};
use serde_json::Value;

use crate::course::{course, put};

const PICTURE: &str = "el.shadowRoot.querySelector('.raftglass-poster img')";

/// Replaces the element by one with these attributes and children (texts, or tags with texts).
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
async fn an_element_shows_its_poster_while_the_program_loads() -> Result {
    let (_site, page) = course().await?;
    // As if the program were still loading.
    page.block("*raftglass-web*").await?;
    let drawn = format!(
        "{PICTURE}?.complete && {PICTURE}.naturalWidth > 300 && {PICTURE}.clientWidth > 300"
    );
    for (attributes, inside, file) in [
        ("{ lesson: '07', theme: 'dark' }", "[]", "07"),
        (
            "{ lesson: '01-two-leaders' }",
            "['\\n  ']",
            "01-two-leaders",
        ),
        (
            "{ scenario: 'figure-8' }",
            "[' ', ['noscript', 'None.'], ' ']",
            "figure-8",
        ),
        ("{}", "[]", "first-light"),
    ] {
        replace_element(&page, attributes, inside).await?;
        page.until(&drawn).await?;
        let src: String = page.read(&format!("return {PICTURE}.src")).await?;
        assert!(src.ends_with(&format!("posters/{file}.svg")), "{src}");
    }
    // There is none for another position or an unknown name, and children of the element take precedence.
    replace_element(&page, "{ lesson: '07', mark: 'rejected' }", "[]").await?;
    page.expect(PICTURE, Value::Null).await?;
    replace_element(&page, "{ lesson: 'nothing-of-ours' }", "[]").await?;
    page.until(&format!("!{PICTURE}")).await?;
    for own in ["[['p', 'Wait.']]", "['Wait.']"] {
        replace_element(&page, "{ lesson: '07' }", own).await?;
        page.expect(PICTURE, Value::Null).await?;
        let slot = "el.shadowRoot.querySelector('slot').assignedNodes()[0].textContent";
        page.expect(slot, "Wait.").await?;
    }
    page.close().await
}

/// The nodes of a poster: name with role and colour, and index and term of the last drawn entry.
const OF_POSTER: &str = "async (app, file) => {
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

/// The same for the element, without entries before the last ten, which a poster does not draw.
const OF_ELEMENT: &str = "async () => {
    const { value: { nodes } } = await el.glass(1).state();
    const before = Math.max(...nodes.map(({ last }) => last)) - 10;
    return [...el.shadowRoot.querySelectorAll('.lane')].map((lane, at) => {
        const role = ['leader', 'follower', 'down'].find((name) => lane.classList.contains(`is-${name}`)) ?? 'candidate';
        const hue = [...lane.classList].find((name) => name.startsWith('term-')).replace('term-', 't');
        const shown = nodes[at].last > Math.max(before, nodes[at].first - 1);
        return { node: `${lane.querySelector('.badge__name').textContent} ${role} ${hue}`,
            last: shown ? String(nodes[at].last) : '',
            term: shown ? [...lane.querySelectorAll('.cell__term')].at(-1).textContent : '' };
    });
}";

#[tokio::test]
async fn posters_match_the_initial_state_of_the_element() -> Result {
    let (_site, page) = course().await?;
    let scenarios = workspace().join("sim/scenarios");
    let posters = fs::read_dir(dist_dir().join(app()).join("posters")).expect("the page is built");
    let (mut compared, mut differences) = (0, Vec::new());
    let mut posters: Vec<_> = posters.flatten().map(|entry| entry.path()).collect();
    posters.sort();
    for file in some_of(&posters, 6) {
        let name = file.file_stem().unwrap_or_default().to_string_lossy();
        let is_scenario = scenarios.join(format!("{name}.raft")).is_file();
        let attribute = if is_scenario { "scenario" } else { "lesson" };
        let attributes = format!("{{ {attribute}: {name:?}, loading: 'eager' }}");
        put(&page, &attributes).await?;
        let poster = page
            .js(&format!("return ({OF_POSTER})({:?}, {name:?})", app()))
            .await?;
        let of_element = page.js(&format!("return ({OF_ELEMENT})()")).await?;
        if poster != of_element {
            differences.push(format!("{name}: {poster} {of_element}"));
        }
        compared += 1;
        page.js("el.remove()").await?;
    }
    assert!(compared > 10, "{compared}");
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    // Reading a poster as a document causes messages about the policy in the console.
    page.close().await
}
