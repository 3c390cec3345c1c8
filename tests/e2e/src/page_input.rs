//! Sends mouse, touch and keyboard input to a page.

use serde_json::json;

use crate::{Page, Result, keys::parse_chord};

impl Page {
    /// Scrolls the first matching element into view and clicks its centre. Fails if another element
    /// covers it.
    pub async fn click(&self, css: &str) -> Result {
        let element = self.input_target(css).await?;
        // The driver does not scroll to an element that a sticky element covers.
        self.driver().execute(
            "arguments[0].scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' })",
            vec![element.to_json()?],
        )
        .await?;
        element.click().await?;
        self.wait_for_frame().await
    }

    /// Taps the centre of the first matching element. The page must have a [`Size`](crate::Size)
    /// with touch.
    pub async fn tap(&self, css: &str) -> Result {
        let element = self.input_target(css).await?;
        element.scroll_into_view().await?;
        let middle = format!(
            "const r = document.querySelector({css:?}).getBoundingClientRect();
             return {{ x: r.x + r.width / 2, y: r.y + r.height / 2 }};"
        );
        let middle = self.js(&middle).await?;
        for (kind, points) in [("touchStart", vec![middle]), ("touchEnd", vec![])] {
            let event = json!({ "type": kind, "touchPoints": points });
            self.cdp("Input.dispatchTouchEvent", event).await?;
        }
        self.wait_for_frame().await
    }

    /// Moves the mouse to a point of the viewport.
    pub async fn move_mouse(&self, x: u32, y: u32) -> Result {
        let event = json!({ "type": "mouseMoved", "x": x, "y": y });
        self.cdp("Input.dispatchMouseEvent", event).await?;
        self.wait_for_frame().await
    }

    /// Waits until the page has rendered the result of an input.
    pub(crate) async fn wait_for_frame(&self) -> Result {
        self.js(
            "await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))",
        )
        .await
        .map(drop)
    }

    /// Replaces the content of a text field by typing `text`.
    pub async fn fill(&self, css: &str, text: &str) -> Result {
        let field = self.input_target(css).await?;
        // Select the old text, so that typing replaces it.
        self.eval_on(css, "select()").await?;
        let delete = char::from(thirtyfour::Key::Delete).to_string();
        let keys = if text.is_empty() { &delete } else { text };
        Ok(field.send_keys(keys).await?)
    }

    /// Types text into the focused element.
    pub async fn type_text(&self, text: &str) -> Result {
        let typing = self.driver().action_chain().send_keys(text);
        Ok(typing.perform().await?)
    }

    /// Presses keys one after another, such as `Tab Tab Enter`, `Shift+Tab`, `x`. The space bar is
    /// `Space`.
    pub async fn keys(&self, keys: &str) -> Result {
        for word in keys.split_whitespace() {
            let held = parse_chord(word)?.into_iter();
            let chain = self.driver().action_chain();
            let chain = held.clone().fold(chain, |chain, key| chain.key_down(key));
            let chain = held.rfold(chain, |chain, key| chain.key_up(key));
            chain.perform().await?;
            self.wait_for_frame().await?;
        }
        Ok(())
    }

    /// Describes the focused element by its tag and its accessible label or text, for example
    /// `button "Step"`. Returns `body ""` if nothing has the focus.
    pub async fn focused(&self) -> Result<String> {
        self.read(
            "let e = document.activeElement;
                 while (e?.shadowRoot?.activeElement) e = e.shadowRoot.activeElement;
                 if (!e || e === document.body) return 'body \"\"';
                 const label = e.getAttribute('aria-label') ?? e.textContent.trim();
                 return `${e.localName} ${JSON.stringify(label)}`;",
        )
        .await
    }
}
