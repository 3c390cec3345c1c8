//! Explains a single finding: what happened, why, how certain that is, and what to do.
use super::Explanation;
use super::findings::finding_templates;
use super::format::format_value;
use super::recovery::add_outcome;
use crate::analysis::Analysis;
use crate::finding::{Certainty, Finding, Value};
use crate::placeholder::Placeholder;
use bilingual::{Args, Language};
use catalogues::logs::report as templates;

impl Analysis {
    /// Explains one of this analysis's findings in the given language.
    pub fn explain(&self, finding: &Finding, language: Language) -> Explanation {
        if finding.is_warning() {
            return self.explain_warning(finding, language);
        }
        let texts = finding_templates(finding.kind);
        let args = self.template_args(finding, language);
        let mut headline = texts.headline.format(language, &args).trim_end().to_owned();
        // A headline with a quote or a crash count already says how often the process exited.
        let reports_exits = finding.has_quote() || finding.value(Placeholder::Exits).is_some();
        if finding.times > 1 && !reports_exits {
            let args = Args::new().count("times", finding.times as u64);
            headline += &templates::REPEATED.format(language, &args);
        }
        let advice = self.specific_advice(finding).unwrap_or(texts.advice);
        let mut explanation = Explanation {
            headline,
            why: texts.why.format(language, &args)
                + &templates::EXTRA_OUTAGE.format(language, &args),
            sure: self.describe_certainty(finding, language),
            unlike: texts.alternatives.format(language, &args),
            remedy: advice.format(language, &args),
        };
        add_outcome(&mut explanation, finding, &args, language);
        explanation
    }

    /// Returns the arguments for a finding's templates.
    pub(super) fn template_args(&self, finding: &Finding, language: Language) -> Args {
        let mut args = Args::new();
        for (name, value) in &finding.values {
            args = match value {
                Value::Count(count) => args.count(name, *count),
                Value::Lasting(None) if self.has_timestamps() => {
                    let start = Args::new().text("start", finding.from);
                    args.text(name, templates::UNTIL_LAST_LINE.format(language, &start))
                }
                _ => args.text(name, format_value(value, &self.members, language)),
            };
        }
        let subject = match finding.value(Placeholder::Member) {
            Some(_) => templates::NAMED_SUBJECT.format(language, &args),
            None => templates::UNKNOWN_SUBJECT.format(language, &args),
        };
        let has_log = finding.member.is_none_or(|member| self.members[member].has_log);
        args.text("subject", subject)
            .count("members", self.cluster_size(finding))
            .flag("likely", finding.sure == Certainty::Likely)
            .flag("has-log", has_log)
            .flag("no-log", !has_log)
            .flag("has-late", finding.value(Placeholder::HeartbeatDelay).is_some())
            .flag("no-witness", finding.value(Placeholder::MemberWithoutWitness).is_some())
            .flag("no-pre-vote", !self.pre_vote)
    }

    /// Says how certain a finding is, and what the missing logs leave open.
    fn describe_certainty(&self, finding: &Finding, language: Language) -> String {
        let certainty = match finding.sure {
            Certainty::Proved => templates::PROVED,
            Certainty::Likely => templates::LIKELY,
        };
        let mut sentences = vec![certainty.format(language, &Args::new())];
        if let Some(missing) = finding.missing {
            let args = Args::new().text("member", self.members[missing].label());
            sentences.push(templates::MISSING_LOG.format(language, &args));
        }
        sentences.extend(self.describe_caveats(finding, language));
        if self.is_cluster_impact_unknown(finding) {
            sentences.push(templates::OTHER_MEMBERS_UNKNOWN.format(language, &Args::new()));
        }
        sentences.join(language.sentence_separator())
    }
}
