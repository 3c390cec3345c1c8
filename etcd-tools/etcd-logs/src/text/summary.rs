//! Summarizes a whole analysis in a few sentences.
use super::format::duration;
use crate::analysis::Analysis;
use crate::finding::{Finding, FindingKind, Gap};
use crate::placeholder::Placeholder;
use bilingual::{Args, Language, Localized};
use catalogues::logs::report as templates;

/// The total length of the outages in microseconds, as far as the logs show it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Downtime {
    /// The logs show no outage, but do not rule one out.
    Unknown,
    /// The logs show the start and the end of each outage.
    Exactly(i64),
    /// An outage might have begun later, because a process died silently.
    AtMost(i64),
    /// An outage lasts until the logs end.
    AtLeast(i64),
}

impl Analysis {
    /// Returns the gaps in which the whole cluster had no leader, except for harmless startups,
    /// leadership transfers and shutdowns.
    pub fn outages(&self) -> impl Iterator<Item = &Gap> {
        self.gaps.iter().filter(|gap| {
            !gap.kept_out && (!gap.cause.is_harmless() || self.is_failed_restart(gap))
        })
    }

    /// Returns how long the cluster had no leader, with the certainty of the
    /// [summary](Self::summary).
    pub fn downtime(&self) -> Downtime {
        let outages: Vec<&Gap> = self.outages().collect();
        let total = self.total_length(&outages);
        if outages.is_empty() {
            match self.no_outage_template(self.problems().next()) {
                Some(template) if template == templates::NO_OUTAGE => Downtime::Exactly(0),
                _ => Downtime::Unknown,
            }
        } else if outages.iter().any(|gap| gap.until.is_none()) {
            Downtime::AtLeast(total)
        } else if self.is_start_uncertain(&outages) {
            Downtime::AtMost(total)
        } else {
            Downtime::Exactly(total)
        }
    }

    /// Returns the findings that report a fault, worst first.
    fn problems(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|finding| {
            !finding.kind.is_harmless() && !finding.is_recovery() && !finding.is_warning()
        })
    }

    /// Returns the length of the gaps in microseconds, up to the end of the logs.
    fn total_length(&self, gaps: &[&Gap]) -> i64 {
        gaps.iter().map(|gap| gap.until.unwrap_or(self.end).0 - gap.from.0).sum()
    }

    /// Returns whether a process died silently and restarted later. Its outage may have begun at
    /// any time between its last line and the restart.
    fn is_start_uncertain(&self, outages: &[&Gap]) -> bool {
        self.findings.iter().any(|finding| {
            outages.iter().any(|gap| finding.includes(gap))
                && finding.value(Placeholder::ExitUncertainty).is_some()
        })
    }

    /// Says how long the cluster had no leader, and names the worst problem. Member names are
    /// enclosed in `**`.
    pub fn summary(&self, language: Language) -> String {
        let headline = |finding: &Finding| self.explain(finding, language).headline;
        let outages: Vec<&Gap> = self.outages().collect();
        // A quoted error message is the most specific fact, so it opens the summary.
        let quoted = self.problems().next().filter(|finding| finding.has_quote());
        let worst = self
            .problems()
            .find(|finding| outages.is_empty() || outages.iter().any(|gap| finding.includes(gap)));
        let unquoted_worst = worst.filter(|worst| Some(*worst) != quoted);
        let availability = if outages.is_empty() {
            self.describe_no_outage(worst, language)
        } else {
            Some(self.describe_outages(&outages, unquoted_worst, language))
        };
        let mut sentences = [quoted.map(headline), availability, unquoted_worst.map(headline)];
        // One member's problem comes before the statement that the cluster itself was fine.
        if outages.is_empty() && unquoted_worst.is_some_and(|worst| worst.kept_out) {
            sentences.swap(1, 2);
        }
        let sentences = sentences
            .into_iter()
            .flatten()
            .chain(self.describe_ending(language))
            .chain(self.describe_input_caveats(language))
            .chain(self.describe_other_clusters(language))
            .filter(|text| !text.is_empty());
        sentences.collect::<Vec<_>>().join(language.sentence_separator())
    }

    /// Says how often and how long the cluster had no leader. `following` is the finding whose
    /// headline comes next in the summary.
    fn describe_outages(
        &self,
        outages: &[&Gap],
        following: Option<&Finding>,
        language: Language,
    ) -> String {
        if let Some(ongoing) = outages.iter().find(|gap| gap.until.is_none()) {
            let args = Args::new().text("start", ongoing.from);
            return templates::ONGOING_OUTAGE.format(language, &args);
        }
        let args = Args::new()
            .text("total", duration(self.total_length(outages), language))
            .count("times", outages.len() as u64)
            .flag("is_upper_bound", self.is_start_uncertain(outages))
            .flag("worst_follows", following.is_some());
        match outages {
            [_] => templates::ONE_OUTAGE.format(language, &args),
            _ => templates::SEVERAL_OUTAGES.format(language, &args),
        }
    }

    /// Says what is known about the leader if no line shows an outage. Returns `None` if the
    /// headline of the `worst` finding says all that is known.
    fn describe_no_outage(&self, worst: Option<&Finding>, language: Language) -> Option<String> {
        let members = self.cluster_members().filter(|member| member.has_log);
        let names: Vec<_> = members.map(|member| format!("**{}**", member.label())).collect();
        let args = Args::new().text("members", names.join(language.list_separator()));
        Some(self.no_outage_template(worst)?.format(language, &args))
    }

    fn no_outage_template(&self, worst: Option<&Finding>) -> Option<Localized> {
        if !self.has_timestamps() && !self.leaders.is_empty() {
            return None;
        }
        let is_partial = self.missing_logs().next().is_some();
        Some(match worst {
            Some(_) if self.leaders.is_empty() => return None,
            None if self.leaders.is_empty() => templates::LEADER_UNKNOWN,
            Some(worst) if worst.kind == FindingKind::LostContact => return None,
            Some(worst) if self.is_cluster_impact_unknown(worst) => {
                templates::OTHER_MEMBERS_UNKNOWN
            }
            Some(worst) if is_partial && worst.kept_out => return None,
            _ if is_partial => templates::NO_OUTAGE_IN_GIVEN_LOGS,
            _ => templates::NO_OUTAGE,
        })
    }
}
