//! Checks for every page: a clean console, no requests to other hosts, accessibility.

use serde_json::Value;

use crate::{Error, Page, Result, Site, node_modules::node_modules};

const RUN_AXE: &str = "const found = await axe.run(document, { resultTypes: ['violations'] });
    return found.violations.map(v => `${v.id}: ${v.help} ${JSON.stringify(v.nodes.map(n => n.target))}`);";

impl Page {
    /// Returns the console's errors and warnings since the last call, including policy violations
    /// and failed requests.
    pub async fn console(&self) -> Result<Vec<String>> {
        let log = self.driver().browser_log().await?;
        let problems = log
            .into_iter()
            .filter(|entry| !matches!(entry.level.as_str(), "INFO" | "DEBUG" | "FINE"));
        Ok(problems.map(|entry| format!("{} {}", entry.level, entry.message)).collect())
    }

    /// Fails if an error or a warning was logged since the last call of [`Page::console`]. Consumes
    /// those messages.
    pub async fn expect_clean_console(&self) -> Result {
        expect_none("console", self.console().await?)
    }

    /// Returns the URLs requested since the last call, including blocked ones.
    pub async fn requests(&self) -> Result<Vec<String>> {
        let log = self.driver().get_log("performance").await?;
        Ok(log.iter().filter_map(|entry| requested_url(&entry.message)).collect())
    }

    /// Fails if anything outside of `site` was requested since the last call of [`Page::requests`].
    pub async fn expect_only_requests_to(&self, site: &Site) -> Result {
        let home = site.url("");
        let own = [&home, "data:", "blob:", "about:"];
        let mut foreign = self.requests().await?;
        foreign.retain(|url| !own.iter().any(|start| url.starts_with(start)));
        expect_none("network log", foreign)
    }

    /// Returns the violations that axe-core finds, as `rule: description [elements]`.
    pub async fn axe(&self) -> Result<Vec<String>> {
        let file = node_modules()?.join("axe-core/axe.min.js");
        let axe = std::fs::read_to_string(&file).map_err(Error::io(file.display()))?;
        self.driver().execute(axe, Vec::new()).await?;
        self.read(RUN_AXE).await
    }

    /// Fails if axe-core finds a violation.
    pub async fn expect_accessible(&self) -> Result {
        expect_none("axe report", self.axe().await?)
    }
}

/// Fails with a list of `lines` unless it is empty. `source` names where they were found.
fn expect_none(source: &str, lines: Vec<String>) -> Result {
    match (lines.len(), lines.join("\n  ")) {
        (0, _) => Ok(()),
        (count, all) => Err(Error(format!("{count} unwanted in the {source}:\n  {all}"))),
    }
}

/// Returns the URL if an entry of the performance log records a request.
fn requested_url(log_message: &str) -> Option<String> {
    let event: Value = serde_json::from_str(log_message).ok()?;
    let event = &event["message"];
    let url = event["params"]["request"]["url"].as_str()?;
    (event["method"] == "Network.requestWillBeSent").then(|| url.to_owned())
}
