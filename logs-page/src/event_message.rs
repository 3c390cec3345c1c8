//! Describes events in a sentence each.
use crate::words::{Words, fill};
use etcd_logs::{Answer, Event, EventKind, Failure, Language, Role, Story, duration};
use std::fmt::Display;

/// Describes an event; `None` if it is not worth showing. Names of members are between `**`.
pub(crate) fn sentence(story: &Story, event: &Event, language: Language) -> Option<String> {
    let member = |id: u64| {
        let known = story.members.iter().find(|member| member.id == id);
        format!(
            "**{}**",
            known.map_or(format!("{id:x}"), |known| known.label())
        )
    };
    let own_id = event.member.map(|own| story.members[own].id);
    let own = own_id.map_or("?".to_owned(), member);
    let text = |words: Words, values: &[&dyn Display]| {
        let values = [&[&own as &dyn Display], values].concat();
        Some(fill(words[language as usize], &values))
    };
    match event.kind {
        EventKind::ProcessStarted => text(["{} starts.", "{} 启动。"], &[]),
        EventKind::StopRequested => text(["{} was asked to end.", "{} 收到了结束信号。"], &[]),
        EventKind::ProcessFailed(failure) => text(failure_text(failure), &[]),
        EventKind::ElectionStarted { times: 1, .. } => {
            text(["{} hears no leader.", "{} 收不到领导者的消息。"], &[])
        }
        EventKind::ElectionStarted { times, .. } => text(
            [
                "{} hears no leader, {} times.",
                "{} 收不到领导者的消息，共 {} 次。",
            ],
            &[&times],
        ),
        EventKind::RoleChanged { role, term } => match role {
            Role::Leader => match count_votes(story, event, term) {
                (1, _) => text(["{} leads term {}.", "{} 成为任期 {} 的领导者。"], &[&term]),
                (votes, voters) => text(
                    [
                        "{} leads term {} with {} of {} votes.",
                        "{} 成为任期 {} 的领导者，得到 {}/{} 票。",
                    ],
                    &[&term, &votes, &voters],
                ),
            },
            Role::Candidate => text(["{} stands for term {}.", "{} 参选任期 {}。"], &[&term]),
            Role::PreCandidate => text(
                ["{} asks who would vote for it.", "{} 询问谁会投票给它。"],
                &[],
            ),
            Role::Follower => None,
        },
        EventKind::VoteAnswered {
            to,
            answer: Answer::Ignored,
            term,
            ..
        } if is_leader(story, event, term) => text(
            ["{} ignores {}: it leads.", "{} 不理会 {}：它自己是领导者。"],
            &[&member(to)],
        ),
        EventKind::VoteAnswered {
            to, pre, answer, ..
        } => text(answer_text(answer, pre), &[&member(to)]),
        EventKind::HigherTerm { from, term, .. } => text(
            ["{} hears of term {} from {}.", "{} 得知任期 {}，来自 {}。"],
            &[&term, &member(from)],
        ),
        EventKind::LeaderChanged {
            leader,
            previous,
            term,
        } => match (leader, previous) {
            (Some(_), _) if leader == own_id => None,
            (Some(leader @ 1..), _) => text(
                ["{} follows {} in term {}.", "{} 跟随 {}，任期 {}。"],
                &[&member(leader), &term],
            ),
            (_, None) => None,
            _ if previous == own_id => text(["{} no longer leads.", "{} 不再是领导者。"], &[]),
            (_, Some(previous)) => text(
                ["{} no longer follows {}.", "{} 不再跟随 {}。"],
                &[&member(previous)],
            ),
        },
        EventKind::SteppedDown => text(
            [
                "{} hears from no majority, and gives up leading.",
                "{} 收不到多数派的消息，放弃领导权。",
            ],
            &[],
        ),
        EventKind::HandOverStarted { to, .. } => {
            text(["{} hands over to {}.", "{} 移交给 {}。"], &[&member(to)])
        }
        EventKind::HandOverFailed => text(["{} could not hand over.", "{} 未能移交。"], &[]),
        EventKind::Truncated { index } => text(
            [
                "{} drops its entries from {} on: the leader has others.",
                "{} 丢弃从 {} 起的条目：领导者的条目不同。",
            ],
            &[&index],
        ),
        EventKind::SnapshotRestored { index, .. } => text(
            [
                "{} starts over from a snapshot up to entry {}.",
                "{} 从截至条目 {} 的快照重新开始。",
            ],
            &[&index],
        ),
        EventKind::SnapshotStarted { to, .. } => text(
            ["{} sends {} a snapshot.", "{} 向 {} 发送快照。"],
            &[&member(to)],
        ),
        EventKind::LateHeartbeat { silence, .. } => text(
            [
                "{} sends a heartbeat late: none for {}.",
                "{} 的心跳迟了：{} 没有发送。",
            ],
            &[&duration(silence, language)],
        ),
        EventKind::SlowSync { took } => text(
            [
                "The disk of {} took {} for one sync.",
                "{} 的磁盘一次同步用了 {}。",
            ],
            &[&duration(took, language)],
        ),
        EventKind::StreamLost { peer, .. } => text(
            ["{} lost its connection to {}.", "{} 与 {} 的连接中断。"],
            &[&member(peer)],
        ),
        EventKind::PeerRemoved { peer } => {
            text(["{} removes {}.", "{} 移除 {}。"], &[&member(peer)])
        }
        EventKind::Removed => text(["{} was removed, and ends.", "{} 被移除，随即退出。"], &[]),
        EventKind::NoSpace => text(["The database of {} is full.", "{} 的数据库已满。"], &[]),
        EventKind::Defragmented { took } => text(
            [
                "{} defragmented its database for {}.",
                "{} 整理碎片用了 {}。",
            ],
            &[&duration(took, language)],
        ),
        _ => None,
    }
}

fn failure_text(failure: Failure) -> Words {
    match failure {
        Failure::Damaged => ["{} ends: its log is damaged.", "{} 退出：日志已损坏。"],
        Failure::DiskFull => ["{} ends: its disk is full.", "{} 退出：磁盘已满。"],
        Failure::Membership => [
            "{} ends: the cluster has other members than it was told.",
            "{} 退出：集群成员与配置不符。",
        ],
        Failure::OutOfMemory => [
            "The kernel kills {}: out of memory.",
            "内核终止了 {}：内存不足。",
        ],
        Failure::AddressInUse => [
            "A second process of {} ends: its address is in use.",
            "{} 的第二个进程退出：地址已被占用。",
        ],
        Failure::Other => ["{} ends by itself.", "{} 自行退出。"],
    }
}

fn answer_text(answer: Answer, pre: bool) -> Words {
    match (answer, pre) {
        (Answer::Granted, false) => ["{} votes for {}.", "{} 投票给 {}。"],
        (Answer::Granted, true) => ["{} would vote for {}.", "{} 愿意投票给 {}。"],
        (Answer::Refused, false) => ["{} does not vote for {}.", "{} 不投票给 {}。"],
        (Answer::Refused, true) => ["{} would not vote for {}.", "{} 不愿投票给 {}。"],
        (Answer::Ignored, _) => [
            "{} ignores {}: it heard a leader just now.",
            "{} 不理会 {}：刚刚收到过领导者的消息。",
        ],
    }
}

/// Whether the member that wrote a line had been elected in this term.
fn is_leader(story: &Story, event: &Event, term: u64) -> bool {
    let lead = story.leaders.binary_search_by_key(&term, |lead| lead.term);
    lead.is_ok_and(|lead| Some(story.leaders[lead].leader) == event.member)
}

/// The votes that a new leader got, including its own, and the number of voters.
fn count_votes(story: &Story, event: &Event, term: u64) -> (usize, usize) {
    let granted = story.votes.iter().filter(|vote| {
        let is_granted = vote
            .answer
            .is_some_and(|(_, answer)| answer == Answer::Granted);
        !vote.pre && vote.term == term && Some(vote.candidate) == event.member && is_granted
    });
    let voters = story.members.iter().filter(|member| !member.foreign);
    (granted.count() + 1, voters.count())
}
