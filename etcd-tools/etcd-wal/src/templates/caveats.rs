//! The text about earlier recoveries, and about input that the comparison does not model.
use super::{Text, members_args};
use crate::caveat::Caveat;
use crate::cluster::Cluster;
use bilingual::Args;
use catalogues::logs::wal_caveats as templates;

impl Caveat<'_> {
    pub(crate) fn text(&self, cluster: &Cluster) -> Text {
        let about = |name: &str| Args::new().text("member", name);
        let (template, args) = match self {
            Self::Forced { member, index } => {
                (templates::FORCED, about(&member.name).text("index", index))
            }
            Self::Restored(members) => (templates::RESTORED, members_args(members)),
            Self::UnverifiedOrigin(members) => {
                (templates::UNVERIFIED_ORIGIN, members_args(members))
            }
            Self::LogEndsEarly(member) => {
                (templates::LOG_ENDS_EARLY, about(&member.name).text("last", member.last().index))
            }
            Self::NotPreallocated(members) => (templates::NOT_PREALLOCATED, members_args(members)),
            Self::QuorumEntriesMissing { members, commit } => {
                (templates::QUORUM_ENTRIES_MISSING, members_args(members).text("index", commit))
            }
            Self::UnknownRequests { member, first } => {
                (templates::UNKNOWN_REQUESTS, about(&member.name).text("index", first))
            }
            Self::UnknownMembership => (templates::UNKNOWN_MEMBERSHIP, Args::new()),
            Self::AssumedLearnerLimit(id) => {
                (templates::ASSUMED_LEARNER_LIMIT, about(&cluster.name(*id)))
            }
        };
        template.format_both(&args)
    }
}
