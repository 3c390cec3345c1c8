//! The text about damaged or unreadable files, and about input that does not form a cluster.
use super::Text;
use crate::defect::{Defect, InputError, SkipReason, SkippedFile};
use crate::member::{Corruption, Member};
use bilingual::{Args, Language};
use catalogues::logs::wal_problems as templates;
use etcd_archive::Error;
use std::fmt;

/// Returns the note about a WAL that cannot be read to its end.
pub(crate) fn corrupt_wal(member: &Member, corruption: &Corruption) -> Text {
    let args = corruption_args(member, corruption, member.damage_reason.as_ref());
    if let Some(Defect::Hole { first, last }) = member.damage_reason {
        return templates::HOLE_IN_WAL.format_both(&args.text("first", first).text("last", last));
    }
    let template =
        if member.is_incomplete_copy { templates::INCOMPLETE_WAL } else { templates::CORRUPT_WAL };
    template.format_both(&args)
}

/// Returns the note about a WAL whose last record is torn.
pub(crate) fn torn_wal(member: &Member, corruption: &Corruption) -> Text {
    let template =
        if member.ends_early { templates::TORN_OR_TRUNCATED_WAL } else { templates::TORN_WAL };
    template.format_both(&corruption_args(member, corruption, None))
}

fn corruption_args(member: &Member, corruption: &Corruption, defect: Option<&Defect>) -> Args {
    let mut args = file_args(corruption);
    if let Some(defect) = defect {
        args = args.localized("reason", defect.text());
    }
    Args::new()
        .text("member", &member.name)
        .localized("position", templates::FILE_POSITION.format_both(&args))
}

fn file_args(corruption: &Corruption) -> Args {
    Args::new().text("file", &corruption.file).text("offset", corruption.at)
}

impl fmt::Display for Corruption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let args = file_args(self).text("reason", &self.why);
        f.write_str(&templates::FILE_POSITION.format(Language::English, &args))
    }
}

impl SkippedFile {
    pub(crate) fn text(&self) -> Text {
        let args = Args::new().text("path", &self.path);
        match &self.reason {
            SkipReason::NoMetadata => templates::NO_METADATA.format_both(&args),
            SkipReason::SnapshotTooLarge => templates::SNAPSHOT_TOO_LARGE.format_both(&args),
            SkipReason::Io(message) => {
                templates::UNREADABLE_FILE.format_both(&args.text("reason", message))
            }
            SkipReason::Archive(error) => {
                let reason = match error {
                    Error::Truncated => templates::TRUNCATED,
                    Error::Corrupt => templates::CORRUPT,
                    Error::Encrypted | Error::UnsupportedZipMethod => templates::UNSUPPORTED_ZIP,
                    Error::Unsupported(_) => templates::UNSUPPORTED_FORMAT,
                    Error::TooDeep => templates::TOO_DEEP,
                    Error::TooManyEntries => templates::TOO_MANY_ENTRIES,
                };
                templates::UNREADABLE_FILE.format_both(&args.localized("reason", reason))
            }
        }
    }
}

impl InputError {
    pub(crate) fn text(&self) -> Text {
        let pair =
            |[first, second]: &[String; 2]| Args::new().text("first", first).text("second", second);
        match self {
            Self::NoMembers(Some(skipped)) => skipped.text(),
            Self::NoMembers(None) => templates::NO_MEMBERS.format_both(&Args::new()),
            Self::TooManyMembers { found, max } => templates::TOO_MANY_MEMBERS
                .format_both(&Args::new().text("found", found).text("max", max)),
            Self::DuplicateMember { names, id } => templates::DUPLICATE_MEMBER
                .format_both(&pair(names).text("id", format_args!("{id:x}"))),
            Self::DifferentClusters { names, cluster_ids } => templates::DIFFERENT_CLUSTERS
                .format_both(
                    &pair(names)
                        .text("first_cluster", format_args!("{:x}", cluster_ids[0]))
                        .text("second_cluster", format_args!("{:x}", cluster_ids[1])),
                ),
        }
    }
}
