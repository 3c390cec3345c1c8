//! Explains findings in words.
use crate::analysis::Analysis;
use crate::finding::{Certainty, Finding, Value};
use crate::summary::{OTHERS, blank};
use crate::words::{destructive_remedy, words};
use etcd_text::Language;

/// A finding in words. Names of members are between `**`, commands between backticks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// What happened.
    pub headline: String,
    /// Why there was no leader, or why it does not matter.
    pub why: String,
    /// How certain that is, and whose missing log would help.
    pub sure: String,
    /// What else it could be, and how to tell.
    pub unlike: String,
    /// What operators should do.
    pub remedy: String,
}

impl Analysis {
    pub fn explain(&self, finding: &Finding, language: Language) -> Explanation {
        let words = words(finding.kind);
        let at = language as usize;
        let fill = |text: [&'static str; 2]| self.fill(text[at], finding, language);
        let mut headline = fill(words.headline)
            .trim_end()
            .replace("**a member**", "A member");
        let counts = |(name, _): &(&str, Value)| ["words", "ends"].contains(name);
        if finding.times > 1 && !finding.values.iter().any(counts) {
            headline += &match language {
                Language::English => format!(" This happened {} times.", finding.times),
                Language::Chinese => format!("共发生 {} 次。", finding.times),
            };
        }
        let alone = [
            "[ **{member}** itself had no leader for another {alone}, and requests to it failed.]",
            "[**{member}** 自己另有 {alone}没有领导者，发给它的请求失败了。]",
        ];
        let remedy = destructive_remedy(finding.kind)
            .filter(|_| self.has_healthy_majority(finding))
            .unwrap_or(words.remedy);
        Explanation {
            headline,
            why: fill(words.why) + &fill(alone),
            sure: self.sure(finding, language),
            unlike: fill(words.unlike),
            remedy: fill(remedy),
        }
    }

    fn sure(&self, finding: &Finding, language: Language) -> String {
        let mut text = match (language, finding.sure) {
            (Language::English, Certainty::Proved) => "The lines prove it.",
            (Language::English, Certainty::Likely) => {
                "Likely: the lines fit it, and do not prove it."
            }
            (Language::Chinese, Certainty::Proved) => "记录可以证明。",
            (Language::Chinese, Certainty::Likely) => "很可能：记录与此相符，但不能证明。",
        }
        .to_owned();
        if let Some(missing) = finding.missing {
            let name = self.members[missing].label();
            text += &match language {
                Language::English => format!(" The log of **{name}** is missing, and would tell."),
                Language::Chinese => format!("缺少 **{name}** 的日志，有了它就能确定。"),
            };
        }
        if self.others_may_have_had_leader(finding) {
            text = text + blank(language) + OTHERS[language as usize];
        }
        text
    }

    /// Replaces placeholders, and omits parts in brackets that lack a value.
    fn fill(&self, template: &str, finding: &Finding, language: Language) -> String {
        let mut filled = String::new();
        let mut rest = template;
        while let Some((before, after)) = rest.split_once('[') {
            let (optional, after) = after.split_once(']').unwrap_or((after, ""));
            filled += &self.part(before, finding, language).0;
            let (part, is_complete) = self.part(optional, finding, language);
            if is_complete {
                filled += &part;
            }
            rest = after;
        }
        filled + &self.part(rest, finding, language).0
    }

    /// Replaces the placeholders of a part, and returns whether all had a value.
    fn part(&self, template: &str, finding: &Finding, language: Language) -> (String, bool) {
        let mut filled = String::new();
        let mut is_complete = true;
        let mut rest = template;
        while let Some((before, after)) = rest.split_once('{') {
            let (name, after) = after.split_once('}').unwrap_or((after, ""));
            let value = finding.values.iter().find(|(known, _)| *known == name);
            filled += before;
            match value {
                // No value, but a condition.
                None if name == "no-pre-vote" => is_complete &= !self.pre_vote,
                Some((_, value)) => filled += &self.value(value, language),
                None => {
                    is_complete = false;
                    filled += match language {
                        Language::English => "a member",
                        Language::Chinese => "某个成员",
                    };
                }
            }
            rest = after;
        }
        (filled + rest, is_complete)
    }

    fn value(&self, value: &Value, language: Language) -> String {
        let label = |member: &usize| self.members[*member].label();
        match value {
            Value::Member(member) => label(member),
            Value::Members(members) => {
                let names: Vec<_> = members.iter().map(label).collect();
                names.join(match language {
                    Language::English => ", ",
                    Language::Chinese => "、",
                })
            }
            Value::Duration(micros) => duration(*micros, language),
            Value::Lasting(Some(micros)) => match language {
                Language::English => format!("for {}", duration(*micros, language)),
                Language::Chinese => format!(" {}", duration(*micros, language)),
            },
            Value::Lasting(None) => match language {
                Language::English => "until its last line".to_owned(),
                Language::Chinese => "，直到最后一行记录".to_owned(),
            },
            Value::Count(count) => count.to_string(),
            Value::Bytes(bytes) => match bytes {
                0..1_000_000 => format!("{} kB", bytes.div_ceil(1_000)),
                1_000_000..1_000_000_000 => format!("{:.1} MB", *bytes as f64 / 1e6),
                _ => format!("{:.1} GB", *bytes as f64 / 1e9),
            },
            Value::Id(id) => format!("{id:x}"),
            Value::Text(text) => text.clone(),
        }
    }
}

/// Formats a duration in microseconds.
pub fn duration(micros: i64, language: Language) -> String {
    let units = match language {
        Language::English => [" ms", " s", " min", " h"],
        Language::Chinese => [" 毫秒", " 秒", " 分钟", " 小时"],
    };
    let seconds = micros as f64 / 1e6;
    match seconds {
        ..1.0 => format!("{:.0}{}", seconds * 1e3, units[0]),
        1.0..90.0 => format!("{seconds:.1}{}", units[1]),
        90.0..5400.0 => format!("{:.0}{}", seconds / 60.0, units[2]),
        _ => format!("{:.1}{}", seconds / 3600.0, units[3]),
    }
}
