//! The public reports of the real incidents, and of etcd's open bugs.

use crate::i18n::{args, keys};
use crate::store::run::setup::Source;
use crate::view_model::Scene;

const CLOUDFLARE: &str = "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/";

/// The scenario of each incident, with the name and the URL of its report.
const REPORTS: [(&str, &str, &str); 10] = [
    ("partial-switch-failure", "Cloudflare, 2020", CLOUDFLARE),
    ("half-a-switch", "Cloudflare, 2020", CLOUDFLARE),
    ("three-of-four", "etcd #12359", "https://github.com/etcd-io/etcd/issues/12359"),
    ("lagging-candidate", "etcd #12959", "https://github.com/etcd-io/etcd/issues/12959"),
    ("unreported-snapshot", "etcd #10225", "https://github.com/etcd-io/etcd/issues/10225"),
    ("disruptive-server", "LogCabin #56", "https://github.com/logcabin/logcabin/issues/56"),
    ("empty-folder", "etcd #10254", "https://github.com/etcd-io/etcd/issues/10254"),
    ("deaf-candidate", "Camunda #11665", "https://github.com/camunda/camunda/issues/11665"),
    (
        "without-persist-before-campaign",
        "etcd-io/raft #551",
        "https://github.com/etcd-io/raft/issues/551",
    ),
    (
        "without-one-unapplied-change",
        "etcd-io/raft #558",
        "https://github.com/etcd-io/raft/issues/558",
    ),
];

#[derive(Clone, Debug, PartialEq)]
pub struct ReportVm {
    pub label: String,
    pub url: &'static str,
}

/// Returns the link to the report, while the run is within an incident's scenario.
pub(super) fn report(scene: Scene) -> Option<ReportVm> {
    let Source::BuiltIn(id) = &scene.run.setup.source else {
        return None;
    };
    if scene.position() > scene.run.setup.notes_valid_until {
        return None;
    }
    let (_, name, url) = REPORTS.into_iter().find(|(scenario, ..)| scenario == id)?;
    Some(ReportVm { label: scene.fill(keys::STORY_REPORT, args![name]), url })
}
