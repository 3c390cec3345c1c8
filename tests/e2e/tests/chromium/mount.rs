//! Tests the module's interface for host pages: `mount(element, options)` and the handle that it
//! returns.

use crate::app::App;
use e2e::{Result, Size};
use serde_json::json;

/// Defines `show(options)`, which mounts into a new element, and helpers to check the result.
const HELPERS: &str = "
         const { mount } = await (await import(document.querySelector('[href$=\"load.js\"]').href)).load({});
         const settled = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
         // Pages of one document render in turn, so a change may appear some frames later.
         window.soon = async (holds) => {
           for (let frame = 0; frame < 300 && !holds(); frame += 1) await settled();
           return holds();
         };
         window.show = async (options) => {
           const place = document.body.appendChild(document.createElement('div'));
           const handle = mount(place, options);
           await soon(() => place.querySelector('.lane__head'));
           return { place, handle };
         };
         window.gone = async ({ place, handle }) => { handle.unmount(); await soon(() => place.childElementCount === 0); };
         window.nodes = ({ place }) => place.querySelectorAll('.lane__head').length;
         window.press = ({ place }, name) => place.querySelector(`[data-name=${name}]`).click();
         window.headline = ({ place }) => place.querySelector('[data-name=live]').textContent;";

#[tokio::test]
async fn instances_are_independent_unmount_cleanly_and_ignore_invalid_options() -> Result {
    let app = App::open_page(Size::DESKTOP, "?locale=en").await?;
    let page = &app.page;
    page.js(HELPERS).await?;
    let found = page
        .js("window.one = await show({ locale: 'en', nodes: 5 });
             window.two = await show({ locale: 'en', nodes: 1 });
             const before = [nodes(one), nodes(two), headline(two)];
             press(one, 'begin-propose');
             const proposed = [await soon(() => headline(one).includes('x=1')), headline(two) === before[2]];
             const root = one.place.querySelector('.raftglass-root');
             await gone(one);
             one.handle.unmount();
             press(two, 'begin-propose');
             return [...before.slice(0, 2), ...proposed, one.place.childElementCount, await soon(() => headline(two).includes('x=1')), root !== null];")
        .await?;
    assert_eq!(found, json!([5, 1, true, true, 0, true, true]));
    let found = page
        .js("await gone(two);
             const shown = [], roots = new Set();
             for (const odd of [undefined, null, 7, 'nodes=3']) {
               const one = await show(odd);
               await soon(() => nodes(one) === 3);
               shown.push(nodes(one));
               roots.add(one.place.querySelector('.raftglass-root'));
               await gone(one);
             }
             return [...shown, roots.size];")
        .await?;
    assert_eq!(found, json!([3, 3, 3, 3, 1]), "and the root is reused");
    app.finish().await
}
