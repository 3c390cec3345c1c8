//! A scenario that reproduces a finding.
use crate::finding::{Finding, Kind};
use crate::story::Story;
use crate::time::MS;

impl Story {
    /// A scenario script that reproduces the finding with the same number of nodes and the same timeouts. `None` if the laboratory
    /// cannot reproduce it.
    pub fn scenario(&self, finding: &Finding) -> Option<String> {
        let voters = self.own_members().count().clamp(3, 9);
        let tick = (self.timers.1 / MS).clamp(10, 1_000);
        let election = (self.timers.0 / MS / tick).clamp(2, 50);
        let script = format!(
            "cluster nodes={voters} tick={tick}ms election={election} checkquorum=true prevote={} clock=off\n",
            self.pre_vote
        );
        let others: Vec<_> = (2..=voters)
            .map(|node| format!("leader == {node}"))
            .collect();
        let others = others.join(" || ");
        let majority = voters / 2 + 1;
        let crash = |node| format!("crash {node}\n");
        let crashes: String = (majority..=voters).map(crash).collect();
        let wait = 60 * tick * election / 10 / 100 + 60;
        let body = match finding.kind {
            Kind::StoodStill => format!("pause 1\nrun until {others} max={wait}s\nresume 1\nrun 3s\n"),
            // The laboratory's heartbeats do not depend on the disk; etcd's wait for the write before them.
            Kind::SlowDisk => format!("stall-disk 1 on\nput 1 x=1\nrun 1s\npause 1\nrun until {others} max={wait}s\nstall-disk 1 off\nresume 1\nrun 3s\n"),
            Kind::Killed | Kind::Failed | Kind::OutOfMemory | Kind::DiskFull | Kind::Stopped => {
                format!("crash 1\nrun until {others} max={wait}s\nrestart 1\nrun 3s\n")
            }
            Kind::Network | Kind::Unheard | Kind::Mute => format!("isolate 1\nrun until {others} max={wait}s\nheal\nrun 3s\n"),
            Kind::HandedOver => "transfer-leadership from=1 to=2\nrun until leader == 2 max=60s\nrun 1s\n".to_owned(),
            Kind::DisruptiveMember => "isolate 2\nrun until term(2) >= 4 max=600s\nput 1 x=1\nrun 1s\nheal\nrun until term(1) >= 4 max=60s\nrun 3s\n".to_owned(),
            Kind::LostContact => "isolate 2\nrun 8s\nheal\nrun 5s\n".to_owned(),
            Kind::QuorumLost | Kind::EverybodyStopped | Kind::AllCrashed => {
                format!("{crashes}run 5s\nrestart {voters}\nrun 5s\n")
            }
            Kind::Removed => "propose-conf-change 1 r2\nrun 2s\npropose-conf-change 1 r1\nrun 1s\ncrash 1\nrun 5s\n".to_owned(),
            Kind::FarBehind => "crash 2\nput 1 x=1\nput 1 x=2\nrun 1s\nsnapshot 1\nrestart 2\nrun 3s\n".to_owned(),
            Kind::NoLeaderYet => return Some(script.replace(" clock=off", "") + "run until leader\nrun until quiet\n"),
            Kind::NeverReachable => return Some(script.replace(" clock=off", "") + &crashes + "run 10s\n"),
            _ => return None,
        };
        Some(script + "campaign 1\nstabilize\ntick 1\nstabilize\nclock on\nrun 1s\n" + &body)
    }
}
