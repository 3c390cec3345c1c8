//! The answer in one or two sentences.
use crate::analysis::Analysis;
use crate::explanation::duration;
use crate::finding::{Finding, FindingKind, Gap};
use etcd_text::Language;

/// Where only one member is known to have had no leader.
pub(crate) const OTHERS: [&str; 2] = [
    "These files cannot tell whether the others lacked a leader, and for how long.",
    "这些文件无法说明其他成员是否也没有领导者，以及持续了多久。",
];

impl Analysis {
    /// Whether a member lost its leader, or failed as one, and logs are missing that would tell whether the others had one.
    pub(crate) fn others_may_have_had_leader(&self, finding: &Finding) -> bool {
        let is_outside = matches!(
            finding.kind,
            FindingKind::Removed
                | FindingKind::WrongCluster
                | FindingKind::LostContact
                | FindingKind::Certificates
        );
        let others = self
            .members
            .iter()
            .enumerate()
            .filter(|(at, _)| Some(*at) != finding.member);
        let is_alone = !others
            .clone()
            .any(|(_, other)| other.has_log && !other.foreign);
        finding.kept_out && !is_outside && is_alone && others.count() > 0
    }

    /// How long nobody led, and the worst that was found. Names of members are between `**`.
    pub fn summary(&self, language: Language) -> String {
        let say = |finding: &Finding| self.explain(finding, language).headline;
        let is_problem = |gap: &&Gap| !gap.kept_out && !gap.cause.is_harmless();
        let gaps: Vec<&Gap> = self.gaps.iter().filter(is_problem).collect();
        let mut problems = self
            .findings
            .iter()
            .filter(|finding| !finding.kind.is_harmless());
        let last_words = problems
            .clone()
            .next()
            .filter(|finding| finding.has_exit_message());
        let worst = problems
            .find(|finding| gaps.is_empty() || gaps.iter().any(|gap| finding.includes(gap)));
        let worst_else = worst.filter(|worst| Some(*worst) != last_words);
        let state = match gaps.is_empty() {
            true => self.without_gap(worst, language),
            false => self.with_gaps(&gaps, worst_else.is_some(), language),
        };
        let mut parts = [last_words.map(say), Some(state), worst_else.map(say)];
        if gaps.is_empty() && worst_else.is_some_and(|worst| worst.kept_out) {
            parts.swap(1, 2);
        }
        let parts = parts.into_iter().flatten().filter(|part| !part.is_empty());
        parts.collect::<Vec<_>>().join(blank(language))
    }

    fn with_gaps(&self, gaps: &[&Gap], has_reason: bool, language: Language) -> String {
        let length = |gap: &&Gap| gap.until.unwrap_or(self.end).0 - gap.from.0;
        let total = duration(gaps.iter().map(length).sum(), language);
        // Nobody knows when a process ended that said nothing and started again later.
        let is_unclear = |finding: &&Finding| {
            gaps.iter().any(|gap| finding.includes(gap))
                && finding.values.iter().any(|(name, _)| *name == "gap")
        };
        let most = match (self.findings.iter().find(is_unclear), language) {
            (None, _) => "",
            (_, Language::English) => "at most ",
            (_, Language::Chinese) => "最多",
        };
        let lasting = gaps.iter().find(|gap| gap.until.is_none());
        match (language, lasting, gaps.len()) {
            (Language::English, Some(gap), _) => format!("Nobody has led since {}.", gap.from),
            (Language::Chinese, Some(gap), _) => format!("自 {} 起没有领导者。", gap.from),
            (Language::English, None, 1) => format!("Nobody led for {most}{total}."),
            (Language::Chinese, None, 1) => format!("{most}有 {total}没有领导者。"),
            (Language::English, None, times) => {
                let worst = if has_reason { " The worst:" } else { "" };
                format!("Nobody led {times} times, for {most}{total} in all.{worst}")
            }
            (Language::Chinese, None, times) => {
                let worst = if has_reason {
                    "最严重的一次："
                } else {
                    ""
                };
                format!("{times} 次没有领导者，{most}共 {total}。{worst}")
            }
        }
    }

    /// What can be said about leaders if no line shows that nobody led.
    fn without_gap(&self, finding: Option<&Finding>, language: Language) -> String {
        let members = self.cluster_members().filter(|member| member.has_log);
        let names: Vec<_> = members
            .map(|member| format!("**{}**", member.label()))
            .collect();
        let is_partial = self.missing_logs().next().is_some();
        match (language, finding) {
            (_, Some(_)) if self.leaders.is_empty() => String::new(),
            (Language::English, _) if self.leaders.is_empty() => {
                "These lines do not tell who led. Etcd logs elections at level `info`.".to_owned()
            }
            (Language::Chinese, _) if self.leaders.is_empty() => {
                "这些记录没有说明谁是领导者。etcd 在 `info` 级别记录选举。".to_owned()
            }
            // The sentence of the finding says it already.
            (_, Some(finding)) if finding.kind == FindingKind::LostContact => String::new(),
            (_, Some(finding)) if self.others_may_have_had_leader(finding) => {
                OTHERS[language as usize].to_owned()
            }
            (_, Some(finding)) if is_partial && finding.kept_out => String::new(),
            (Language::English, _) if is_partial => format!(
                "{} never lacked a leader for longer than an election takes.",
                names.join(", ")
            ),
            (Language::Chinese, _) if is_partial => {
                format!("{} 没有领导者的时间从未超过一次选举。", names.join("、"))
            }
            (Language::English, _) => {
                "There was always a leader, apart from starts, stops and hand-overs.".to_owned()
            }
            (Language::Chinese, _) => "除了启动、停止和移交，始终有领导者。".to_owned(),
        }
    }
}

/// What stands between two sentences.
pub(crate) fn blank(language: Language) -> &'static str {
    match language {
        Language::English => " ",
        Language::Chinese => "",
    }
}
