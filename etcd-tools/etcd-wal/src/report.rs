//! Assembles the summary and the detailed notes about a cluster, in display order.
use crate::cluster::Cluster;
use crate::member::Member;
use crate::templates;
use bilingual::Localized;

impl Cluster {
    /// Returns a text that names the newest log and describes how each other log differs from it.
    pub fn summary(&self) -> Localized<String> {
        let verdict = self.verdict().map(|verdict| verdict.text());
        let incomplete = self.members_where(Member::may_be_incomplete);
        templates::with_incomplete_copies(verdict.unwrap_or_default(), &incomplete)
    }

    /// Returns one note for each file that is corrupt, torn or unreadable.
    pub fn file_problems(&self) -> Vec<Localized<String>> {
        let mut notes: Vec<_> = self.skipped_files.iter().map(|file| file.text()).collect();
        for member in &self.members {
            notes.extend(member.damage.iter().map(|at| templates::corrupt_wal(member, at)));
            notes.extend(member.torn.iter().map(|at| templates::torn_wal(member, at)));
        }
        notes
    }

    /// Returns all notes: file problems, caveats, uncommitted entries, removed and missing members,
    /// and recovery advice.
    pub fn details(&self) -> Vec<Localized<String>> {
        let removed = self.removed_members();
        let mut absent: Vec<String> = self.absent().into_iter().map(|id| self.name(id)).collect();
        absent.sort_unstable();
        let notes = [
            self.uncommitted_tail().map(|tail| tail.text()),
            (!removed.is_empty()).then(|| templates::removed_members(&removed)),
            (!absent.is_empty()).then(|| templates::absent_members(&absent)),
        ];
        let notes = notes.into_iter().flatten();
        let advice = self.advice().into_iter();
        let advice = advice.flat_map(|step| step.paragraphs(self));
        let problems = self.file_problems().into_iter();
        let caveats = self.caveats().into_iter().map(|caveat| caveat.text(self));
        problems.chain(caveats).chain(notes).chain(advice).collect()
    }
}
