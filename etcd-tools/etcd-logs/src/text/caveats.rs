//! Says which parts of the input limit the certainty of a finding.
use super::format::format_value;
use super::{Explanation, templates};
use crate::analysis::{Analysis, Member};
use crate::caveat::Caveat;
use crate::finding::{Finding, FindingKind, Value};
use bilingual::{Args, Language, Localized};

bilingual::templates! {
    const INCONSISTENT_DATA = {
        en: "etcd also reported that the members' data differ (“{value}”), which Raftglass does not analyze. Compare the members with `etcdctl endpoint hashkv --cluster` before you rely on any of them.",
        zh: "etcd 还报告了成员之间的数据不一致（“{value}”），Raftglass 不分析这类问题。在依赖任何成员的数据之前，先用 `etcdctl endpoint hashkv --cluster` 比较各成员。",
    };
    const UNRECOGNIZED_ERROR = {
        en: "An error that Raftglass does not recognize was logged at about the same time and might be related: “{value}”.",
        zh: "大约同一时间，日志中有一条 Raftglass 无法识别的错误，可能与此有关：“{value}”。",
    };
    const INCONSISTENT_TERMS = {
        en: "The logs contradict each other about the leader of term {value}, so they might come from different clusters or from before and after a restore.",
        zh: "日志中关于任期 {value} 的领导者的记录相互矛盾，它们可能来自不同的集群，或分别来自一次恢复的前后。",
    };
    const LOG_STARTS_LATE = {
        en: "The log of **{value}** starts too late to rule out other causes. Add its earlier lines.",
        zh: "**{value}** 的日志开始得太晚，无法排除其他原因。请补充它更早的日志。",
    };
    const LOG_ENDS_EARLY = {
        en: "The log of **{value}** is incomplete: its peers heard from it after its last line. Add its later lines.",
        zh: "**{value}** 的日志不完整：在它的最后一行之后，其他成员仍收到过它的消息。请补充它之后的日志。",
    };
    const LOG_HAS_GAPS = {
        en: "The log of **{value}** lacks lines about an election, so it was filtered or written above level `info`.",
        zh: "**{value}** 的日志缺少某次选举的记录，说明它经过了过滤，或日志级别高于 `info`。",
    };
    const UNKNOWN_VOTERS = {
        en: "No line lists the voters, so the cluster might have more members than the {value} in these logs.",
        zh: "没有日志列出投票成员，因此集群的成员可能多于这些日志中的 {value} 个。",
    };
    const DROPPED_LINES = {
        en: "{value} lines were skipped to save memory. Analyze a shorter time range to confirm the cause.",
        zh: "为节省内存，跳过了 {value} 行日志。请分析更短的时间范围以确认原因。",
    };
    const OTHER_CLUSTER = {
        en: "The log of **{value}** appears to be from a different cluster, so its elections were ignored.",
        zh: "**{value}** 的日志似乎来自另一个集群，因此其中的选举已被忽略。",
    };
    const OTHER_CLUSTERS = {
        en: "The logs of {value} appear to be from outside this cluster, so their elections were ignored.",
        zh: "{value} 的日志似乎不属于这个集群，因此其中的选举已被忽略。",
    };

    const SEVERAL_CLUSTERS = {
        en: "These logs are from {count} different clusters. Choose the logs of only one:",
        zh: "这些日志来自 {count} 个不同的集群。请只选择其中一个集群的日志：",
    };
    const CLUSTER_FILES = {
        en: "{files}[ (cluster ID {id})]",
        zh: "{files}[（集群 ID {id}）]",
    };

    // Findings that report only a caveat
    const DATA_HEADLINE = {
        en: "etcd reported that the members' data differ: “{value}”.",
        zh: "etcd 报告成员之间的数据不一致：“{value}”。",
    };
    const DATA_WHY = {
        en: "Clients can read different data from different members, even while the cluster has a leader. Raftglass does not analyze which member is corrupt.",
        zh: "即使集群有领导者，客户端从不同成员读到的数据也可能不同。Raftglass 不分析哪个成员的数据已损坏。",
    };
    const DATA_ADVICE = {
        en: "Back up every data directory, then compare the members with `etcdctl endpoint hashkv --cluster`.",
        zh: "先备份所有数据目录，再用 `etcdctl endpoint hashkv --cluster` 比较各成员。",
    };
    const TERMS_HEADLINE = {
        en: "The logs name two leaders for term {value}.",
        zh: "日志中任期 {value} 有两个领导者。",
    };
    const TERMS_WHY = {
        en: "Raft elects at most one leader per term, so the logs might come from different clusters or from before and after a restore.",
        zh: "Raft 在每个任期最多选出一个领导者，因此这些日志可能来自不同的集群，或分别来自一次恢复的前后。",
    };
    const TERMS_ADVICE = {
        en: "Check that all logs come from the same cluster and cover the same period.",
        zh: "请确认所有日志来自同一个集群，并且覆盖同一时间段。",
    };
}

fn template(caveat: Caveat) -> Localized {
    match caveat {
        Caveat::InconsistentData => INCONSISTENT_DATA,
        Caveat::UnrecognizedError => UNRECOGNIZED_ERROR,
        Caveat::InconsistentTerms => INCONSISTENT_TERMS,
        Caveat::LogStartsLate => LOG_STARTS_LATE,
        Caveat::LogEndsEarly => LOG_ENDS_EARLY,
        Caveat::LogHasGaps => LOG_HAS_GAPS,
        Caveat::UnknownVoters => UNKNOWN_VOTERS,
        Caveat::DroppedLines => DROPPED_LINES,
        Caveat::OtherCluster => OTHER_CLUSTER,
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
            [only] => (OTHER_CLUSTER, only.clone()),
            all => {
                let bold: Vec<_> = all.iter().map(|label| format!("**{label}**")).collect();
                (OTHER_CLUSTERS, bold.join(language.list_separator()))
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
            CLUSTER_FILES.format(language, &args)
        });
        [SEVERAL_CLUSTERS.format(language, &count)].into_iter().chain(lines).collect()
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
            Some(quote) => (Some(quote), [DATA_HEADLINE, DATA_WHY, templates::PROVED, DATA_ADVICE]),
            None => (
                finding.caveat(Caveat::InconsistentTerms),
                [TERMS_HEADLINE, TERMS_WHY, templates::LIKELY, TERMS_ADVICE],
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
