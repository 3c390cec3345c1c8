//! Says which parts of the input limit the certainty of a finding.
use super::Explanation;
use super::format::format_value;
use crate::analysis::{Analysis, Member};
use crate::caveat::Caveat;
use crate::finding::{Finding, FindingKind, Value};
use bilingual::{Args, Language, Localized};
use catalogues::logs::caveats as templates;
use catalogues::logs::report;

fn template(caveat: Caveat) -> Localized {
    match caveat {
        Caveat::InconsistentData => templates::INCONSISTENT_DATA,
        Caveat::UnrecognizedError => templates::UNRECOGNIZED_ERROR,
        Caveat::InconsistentTerms => templates::INCONSISTENT_TERMS,
        Caveat::LogStartsLate => templates::LOG_STARTS_LATE,
        Caveat::LogEndsEarly => templates::LOG_ENDS_EARLY,
        Caveat::LogHasGaps => templates::LOG_HAS_GAPS,
        Caveat::UnknownVoters => templates::UNKNOWN_VOTERS,
        Caveat::DroppedLines => templates::DROPPED_LINES,
        Caveat::OtherCluster => templates::OTHER_CLUSTER,
    }
}

impl Analysis {
    /// Returns a sentence for each of a finding's caveats.
    pub(super) fn describe_caveats(&self, finding: &Finding, language: Language) -> Vec<String> {
        let describe = |caveat| self.describe_caveat(finding, caveat, language);
        Caveat::ALL.into_iter().filter_map(describe).collect()
    }

    /// Returns a sentence for each caveat that concerns the whole input, for the summary.
    pub(super) fn describe_input_caveats(&self, language: Language) -> Vec<String> {
        let describe = |caveat| {
            let mut findings = self.findings.iter();
            findings.find_map(|finding| self.describe_caveat(finding, caveat, language))
        };
        let caveats = [Caveat::InconsistentData, Caveat::InconsistentTerms];
        caveats.into_iter().filter_map(describe).collect()
    }

    /// Names the members of other clusters, except those that a cluster id mismatch names.
    pub fn describe_other_clusters(&self, language: Language) -> Option<String> {
        let is_explained = |member: usize| {
            let mut findings = self.findings.iter();
            findings.any(|it| (it.kind, it.member) == (FindingKind::WrongCluster, Some(member)))
        };
        let members = self.members.iter().enumerate();
        let foreign = members.filter(|(at, member)| member.foreign && !is_explained(*at));
        let label = |(_, member)| self.foreign_label(member);
        let (template, value) = match &foreign.map(label).collect::<Vec<_>>()[..] {
            [] => return None,
            [only] => (templates::OTHER_CLUSTER, only.clone()),
            all => {
                let bold: Vec<_> = all.iter().map(|label| format!("**{label}**")).collect();
                (templates::OTHER_CLUSTERS, bold.join(language.list_separator()))
            }
        };
        Some(template.format(language, &Args::new().text("value", value)))
    }

    /// If the logs are from several [clusters](Self::clusters), returns a line that says so, and a
    /// line with the files of each. Otherwise returns nothing.
    pub fn describe_clusters(&self, language: Language) -> Vec<String> {
        if self.clusters.is_empty() {
            return Vec::new();
        }
        let count = Args::new().text("count", self.clusters.len());
        let lines = self.clusters.iter().map(|cluster| {
            let mut args = Args::new().text("files", cluster.files.join(language.list_separator()));
            if let Some(id) = cluster.id {
                args = args.text("id", format!("{id:x}"));
            }
            templates::CLUSTER_FILES.format(language, &args)
        });
        [templates::SEVERAL_CLUSTERS.format(language, &count)].into_iter().chain(lines).collect()
    }

    /// Names a member of another cluster. Adds its id if this cluster uses the same name.
    fn foreign_label(&self, member: &Member) -> String {
        let label = member.label();
        if self.cluster_members().any(|own| own.label() == label) {
            format!("{label} ({:x})", member.id)
        } else {
            label
        }
    }

    /// Explains a finding that exists only to report its caveat.
    pub(super) fn explain_warning(&self, finding: &Finding, language: Language) -> Explanation {
        let (value, texts) = match finding.caveat(Caveat::InconsistentData) {
            Some(quote) => (
                Some(quote),
                [
                    templates::DATA_HEADLINE,
                    templates::DATA_WHY,
                    report::PROVED,
                    templates::DATA_ADVICE,
                ],
            ),
            None => (
                finding.caveat(Caveat::InconsistentTerms),
                [
                    templates::TERMS_HEADLINE,
                    templates::TERMS_WHY,
                    report::LIKELY,
                    templates::TERMS_ADVICE,
                ],
            ),
        };
        let value = value.map(|value| format_value(value, &self.members, language));
        let args = Args::new().text("value", value.unwrap_or_default());
        let [headline, why, sure, remedy] = texts.map(|text| text.format(language, &args));
        Explanation { headline, why, sure, unlike: String::new(), remedy }
    }

    fn describe_caveat(
        &self,
        finding: &Finding,
        caveat: Caveat,
        language: Language,
    ) -> Option<String> {
        let value = match (caveat, finding.caveat(caveat)?) {
            (Caveat::OtherCluster, Value::Member(at)) => self.foreign_label(&self.members[*at]),
            (_, value) => format_value(value, &self.members, language),
        };
        Some(template(caveat).format(language, &Args::new().text("value", value)))
    }
}
