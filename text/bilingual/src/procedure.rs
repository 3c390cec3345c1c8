//! The recovery procedures that `raftglass logs`, `raftglass wal` and `docs/own-etcd.md` share.
//!
//! A command or a group of flags is enclosed in backticks and must work as printed, once its
//! placeholders, which are in capitals, are filled in. Each tool states its own preconditions.
//!
//! `etcdctl` gets its endpoints from the environment, because it rejects `--endpoints` if
//! `ETCDCTL_ENDPOINTS` is set too.
use crate::localized::Localized;

/// The steps of a procedure, in order.
pub type Procedure = &'static [Localized];

/// Prepares the shell for every later `etcdctl` command.
pub const CONNECT: Procedure = &[SET_ENDPOINT];
/// Backs up a cluster that is about to be rebuilt.
pub const BACK_UP_DIRECTORIES: Procedure = &[STOP_AND_COPY];
/// Confirms that a quorum works without the members that are to be replaced, and backs it up.
pub const CHECK_AND_BACK_UP: Procedure = &[CHECK_HEALTH, SAVE_SNAPSHOT];
/// Brings members back as new members. Requires a healthy quorum without them.
pub const REPLACE_MEMBERS: Procedure = &[REMOVE, ADD_LEARNER, START_EMPTY, PROMOTE];
/// Starts a member that was added but never joined.
pub const START_ADDED_MEMBER: Procedure = &[START_EMPTY];
/// Makes one voter the only member.
pub const FORCE_NEW_CLUSTER: Procedure = &[START_FORCED];
/// Produces the file to restore if a forced member's database might be ahead of its WAL.
pub const SNAPSHOT_AFTER_FORCE: Procedure = &[SAVE_FORCED];
/// Finds the file to restore if no WAL is usable.
pub const CHOOSE_FILE: Procedure = &[COMPARE_FILES];
/// Creates a new cluster from a snapshot or a database.
pub const RESTORE: Procedure = &[RESTORE_FILE, BUMP_REVISION, START_RESTORED];
/// Frees space after the quota was exceeded. Requires a healthy quorum.
pub const COMPACT: Procedure = &[CHECK_ALARM, SAVE_SNAPSHOT, DISCARD_HISTORY, DEFRAGMENT];

/// Joins the steps of `procedures` into one paragraph.
pub fn paragraph(procedures: &[&[Localized]]) -> Localized<String> {
    Localized::from_fn(|language| {
        let steps = procedures.iter().copied().flatten();
        let steps: Vec<&str> = steps.map(|step| *step.get(language)).collect();
        steps.join(language.sentence_separator())
    })
}

crate::templates! {
    const SET_ENDPOINT = {
        en: "Before you use etcdctl, run `export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=CLIENT_URL` with the client URL of one healthy member of the cluster. If the cluster uses TLS, also export the paths of your certificate files as ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY.",
        zh: "使用 etcdctl 之前，先执行 `export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=CLIENT_URL`，填入集群中一个健康成员的客户端 URL。如果集群使用 TLS，还要把证书文件的路径导出为 ETCDCTL_CACERT、ETCDCTL_CERT 和 ETCDCTL_KEY。",
    };
    const STOP_AND_COPY = {
        en: "Stop all members, and back up every data directory by making a copy with `cp -a DATA_DIR BACKUP_DIR`.",
        zh: "停止所有成员，并用 `cp -a DATA_DIR BACKUP_DIR` 为每个数据目录制作备份副本。",
    };
    /// `--cluster` would include the member that is to be replaced, and so always fail.
    const CHECK_HEALTH = {
        en: "Run `ETCDCTL_ENDPOINTS=CLIENT_URLS etcdctl endpoint health` with the comma-separated client URLs of the members that you keep. Continue only if all of them are healthy.",
        zh: "执行 `ETCDCTL_ENDPOINTS=CLIENT_URLS etcdctl endpoint health`，填入要保留的各成员的客户端 URL，以逗号分隔。只有它们全部健康时才继续。",
    };
    const SAVE_SNAPSHOT = {
        en: "Back up the cluster with `etcdctl snapshot save FILE`.",
        zh: "用 `etcdctl snapshot save FILE` 备份集群。",
    };

    /// All removals come first, because etcd adds no member while a voter is unreachable.
    const REMOVE = {
        en: "Stop the members that you replace. Keep their old data directories, which might hold the only copy of some writes. Run `etcdctl member list`, and run `etcdctl member remove MEMBER_ID` for each listed member that you replace or that is gone for good.",
        zh: "停止要替换的成员。请保留它们原有的数据目录，某些写入可能只存在于其中。执行 `etcdctl member list`，对列表中每个要替换或已永久丢失的成员执行 `etcdctl member remove MEMBER_ID`。",
    };
    /// A new voter would count toward the quorum before it has started.
    const ADD_LEARNER = {
        en: "Add one member with `etcdctl member add NAME --peer-urls PEER_URL --learner`. If etcd reports an unhealthy cluster, retry after a few seconds. Before etcd 3.4, omit --learner and the promotion.",
        zh: "用 `etcdctl member add NAME --peer-urls PEER_URL --learner` 添加一个成员。如果 etcd 报告 unhealthy cluster，请过几秒重试。etcd 3.4 之前的版本请省略 --learner 和提升步骤。",
    };
    const START_EMPTY = {
        en: "Start the added member with its usual settings, but change these: `--data-dir NEW_DIR --initial-cluster MEMBERS --initial-cluster-state existing`. NEW_DIR must not exist yet. MEMBERS is the value of ETCD_INITIAL_CLUSTER that etcdctl printed when it added the member.",
        zh: "用平时的配置启动新添加的成员，但要修改这几项：`--data-dir NEW_DIR --initial-cluster MEMBERS --initial-cluster-state existing`。NEW_DIR 必须是尚不存在的目录。MEMBERS 是添加该成员时 etcdctl 输出的 ETCD_INITIAL_CLUSTER 的值。",
    };
    const PROMOTE = {
        en: "Run `etcdctl member promote NEW_ID` with the ID of the added member, and retry until it has caught up. Only then add the next member.",
        zh: "执行 `etcdctl member promote NEW_ID`，填入新成员的 ID；如果它尚未追上进度，请重试。成功之后再添加下一个成员。",
    };

    const START_FORCED = {
        en: "Start the chosen member alone, with `--force-new-cluster` added to its usual settings. Remove the flag before its next start. Never start the other members with their old data directories again.",
        zh: "在平时的配置中加上 `--force-new-cluster`，单独启动选定的成员，并在下次启动前去掉该参数。不要再用原有的数据目录启动其他成员。",
    };
    const SAVE_FORCED = {
        en: "Before etcd 3.5.22 and 3.6.1, the forced member’s database can keep writes that were dropped from its WAL, and members added later would silently lack them. With those versions, run `etcdctl snapshot save FILE` after the forced start, stop the member, and restore FILE on this member alone.",
        zh: "在 etcd 3.5.22 和 3.6.1 之前，被强制启动的成员可能在数据库中保留已从 WAL 丢弃的写入，之后加入的成员会缺少这些写入，且不会报错。使用这些版本时，请在强制启动后执行 `etcdctl snapshot save FILE`，停止该成员，再只在该成员上恢复 FILE。",
    };

    const COMPARE_FILES = {
        en: "Run `etcdutl snapshot status FILE` on your latest snapshot, and on member/snap/db in each backup that you have. Choose the readable file with the highest revision, which is the second value. Before etcd 3.5, run `export ETCDCTL_API=3` and use etcdctl in place of etcdutl.",
        zh: "对最新的快照和现有每份备份中的 member/snap/db 执行 `etcdutl snapshot status FILE`，选择可读且 revision（输出的第二个值）最高的文件。etcd 3.5 之前的版本请先执行 `export ETCDCTL_API=3`，并用 etcdctl 代替 etcdutl。",
    };
    /// etcd derives the cluster ID and the member IDs from the token and the peer URLs.
    const RESTORE_FILE = {
        en: "On each member that you restore, run `etcdutl snapshot restore FILE --data-dir NEW_DIR --name NAME --initial-advertise-peer-urls PEER_URL --initial-cluster MEMBERS --initial-cluster-token NEW_TOKEN` (with etcdctl before etcd 3.5) as the user that runs etcd. Add `--skip-hash-check` if FILE is a copy of member/snap/db. NEW_DIR must not exist yet. MEMBERS lists NAME=PEER_URL for every restored member, separated by commas. NEW_TOKEN is any word that this cluster has never used as its token. With an earlier token, an old member could rejoin and serve different data. Use the same FILE, MEMBERS and NEW_TOKEN on every member.",
        zh: "在每个要恢复的成员上，以运行 etcd 的用户执行 `etcdutl snapshot restore FILE --data-dir NEW_DIR --name NAME --initial-advertise-peer-urls PEER_URL --initial-cluster MEMBERS --initial-cluster-token NEW_TOKEN`（etcd 3.5 之前用 etcdctl）。如果 FILE 是 member/snap/db 的副本，请加上 `--skip-hash-check`。NEW_DIR 必须是尚不存在的目录。MEMBERS 以 NAME=PEER_URL 的形式列出所有要恢复的成员，以逗号分隔。NEW_TOKEN 是该集群从未用作 token 的任意单词。如果沿用以前的 token，旧成员可能重新加入并返回不同的数据。所有成员必须使用相同的 FILE、MEMBERS 和 NEW_TOKEN。",
    };
    const BUMP_REVISION = {
        en: "A restore can lower the revision. If clients watch or cache keys, as Kubernetes does, add `--bump-revision 1000000000 --mark-compacted` to that command. Before etcd 3.4.27 and 3.5.10, these flags do not exist, so restart those clients after the restore instead.",
        zh: "恢复可能使 revision 回退。如果有客户端监听或缓存键（例如 Kubernetes），请在该命令中加上 `--bump-revision 1000000000 --mark-compacted`。etcd 3.4.27 和 3.5.10 之前没有这两个参数，请改为在恢复后重启这些客户端。",
    };
    const START_RESTORED = {
        en: "Start each restored member with its usual settings, but with `--data-dir NEW_DIR`. Never start a member with its old data directory again. The restored cluster lacks all v2 keys and every write that is newer than FILE, even an acknowledged one.",
        zh: "用平时的配置启动每个已恢复的成员，但改用 `--data-dir NEW_DIR`。不要再用原有的数据目录启动任何成员。恢复后的集群没有 v2 键，也没有比 FILE 更新的写入，即使这些写入已经确认。",
    };

    const CHECK_ALARM = {
        en: "Continue only if `etcdctl alarm list` still shows NOSPACE.",
        zh: "只有 `etcdctl alarm list` 仍显示 NOSPACE 时才继续。",
    };
    /// Without `--physical`, the command returns before the space is free.
    const DISCARD_HISTORY = {
        en: "Read the current revision from `etcdctl endpoint status --write-out fields`. Run `etcdctl compaction REVISION --physical --command-timeout 10m`, which discards the history of every key.",
        zh: "从 `etcdctl endpoint status --write-out fields` 的输出中读取当前的 revision。执行 `etcdctl compaction REVISION --physical --command-timeout 10m`，这会丢弃所有键的历史版本。",
    };
    const DEFRAGMENT = {
        en: "Run `ETCDCTL_ENDPOINTS=CLIENT_URL etcdctl defrag --command-timeout 10m` for one member at a time, and finally `etcdctl alarm disarm`. If the database is still too large, raise `--quota-backend-bytes`.",
        zh: "逐个成员执行 `ETCDCTL_ENDPOINTS=CLIENT_URL etcdctl defrag --command-timeout 10m`，最后执行 `etcdctl alarm disarm`。如果数据库仍然过大，调大 `--quota-backend-bytes`。",
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Only the English commands are run against etcd.
    #[test]
    fn both_languages_have_the_same_commands() {
        let all = paragraph(&[
            CONNECT,
            BACK_UP_DIRECTORIES,
            CHECK_AND_BACK_UP,
            REPLACE_MEMBERS,
            START_ADDED_MEMBER,
            FORCE_NEW_CLUSTER,
            SNAPSHOT_AFTER_FORCE,
            CHOOSE_FILE,
            RESTORE,
            COMPACT,
        ]);
        let [english, chinese] =
            [&all.en, &all.zh].map(|text| Vec::from_iter(text.split('`').skip(1).step_by(2)));
        assert_eq!(english, chinese);
    }
}
