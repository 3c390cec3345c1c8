//! Finds the student and the task of each submission in the assignment.
use super::super::grade::{Grade, Graded};
use super::super::row::{Row, Slot};
use super::super::task::Task;
use super::Assignment;
use crate::class_list::{IdKind, Identity, Match, Student};
use std::collections::BTreeSet;

impl Assignment {
    /// Matches the `entries` of the `students`, and rejects the rows that do not answer a task of
    /// their own student.
    pub(in super::super) fn check(&self, students: &[Student], entries: &mut [Vec<Row>]) {
        let identities = Vec::from_iter(students.iter().map(Identity::new));
        let matches = Vec::from_iter(identities.iter().map(|it| it.find_in(&self.identities)));
        let mut answered = BTreeSet::new();
        for (found, rows) in matches.iter().zip(&mut *entries) {
            if let Match::At(student) | Match::OnlyByName(student) = *found {
                for row in rows {
                    row.claims.extend(self.slots(student, &row.graded));
                    answered.extend(row.claims.iter().copied());
                }
            }
        }
        let lacks_link = |student: &usize| {
            let mut tasks = 0..self.assignees[*student].tasks.len();
            tasks.any(|task| !answered.contains(&Slot { student: *student, task }))
        };
        let waiting = Vec::from_iter((0..self.assignees.len()).filter(lacks_link));
        let mut handed_in = BTreeSet::new();
        for (at, rows) in entries.iter_mut().enumerate() {
            let partners = self.partners(&students[at], &matches[at], &waiting);
            for row in rows {
                row.claims.extend(self.doubtful_claims(
                    &identities[at],
                    &matches[at],
                    row,
                    &answered,
                ));
                let slots = partners.iter().flat_map(|&partner| self.slots(partner, &row.graded));
                row.claims.extend(slots.filter(|slot| !answered.contains(slot)));
                match matches[at].index() {
                    Some(student) => self.accept(student, &matches[at], row, &handed_in),
                    None => self.reject_unmatched(&matches[at], row),
                }
                handed_in.extend(row.slot());
            }
        }
    }

    /// Returns the tasks of a student that a link might answer.
    fn slots(&self, student: usize, graded: &Graded) -> Vec<Slot> {
        let tasks = &self.assignees[student].tasks;
        let fits = |task: &Task| match graded.flaw {
            None => submitted(graded).as_ref() == Some(task),
            // A link that is cut short can have lost the name of its task.
            Some(_) => {
                task.name == graded.challenge || tasks.iter().all(|it| it.name != graded.challenge)
            }
        };
        let fitting = (0..tasks.len()).filter(|&task| fits(&tasks[task]));
        fitting.map(|task| Slot { student, task }).collect()
    }

    fn all_slots(&self, graded: &Graded) -> Vec<Slot> {
        (0..self.assignees.len()).flat_map(|student| self.slots(student, graded)).collect()
    }

    /// Returns the tasks that a row might answer although its student is in doubt. `answered` has
    /// the tasks for which their own student handed in a link.
    fn doubtful_claims(
        &self,
        identity: &Identity,
        found: &Match,
        row: &Row,
        answered: &BTreeSet<Slot>,
    ) -> Vec<Slot> {
        // An unknown name is a typo, or else the nickname of any student who lacks a link.
        let (can_be_typo, can_be_nickname) = match *found {
            Match::At(_) | Match::OnlyByName(_) => return Vec::new(),
            Match::WithOtherKey(_) | Match::Conflict(..) | Match::Several => (false, false),
            Match::OnlyByKey(owner) => (true, !identity.resembles(&self.identities[owner])),
            Match::None => (true, true),
        };
        let mut slots = self.all_slots(&row.graded);
        let is_personal_task = slots.len() == 1;
        slots.retain(|slot| {
            let listed = &self.identities[slot.student];
            is_personal_task
                || identity.might_be(listed)
                || (can_be_typo && identity.resembles(listed))
                || (can_be_nickname && !answered.contains(slot))
        });
        slots
    }

    /// Returns the students whom an entry names besides its own. Under an unknown heading, only the
    /// students who are `waiting` for a link are searched for.
    fn partners(&self, entry: &Student, found: &Match, waiting: &[usize]) -> Vec<usize> {
        let partners = Vec::from_iter(entry.partners.iter().map(|it| Identity::from_text(it)));
        let matching = |test: fn(&Identity, &Identity) -> bool| {
            let is_partner = |at: &usize| partners.iter().any(|it| test(it, &self.identities[*at]));
            Vec::from_iter((0..self.identities.len()).filter(is_partner))
        };
        let mut students = matching(Identity::might_be);
        if students.is_empty() {
            students = matching(Identity::resembles);
        }
        let (cells, author) = (entry.mentions(), found.index().map(|at| &self.identities[at]));
        students.extend(waiting.iter().filter(|at| {
            let listed = &self.identities[**at];
            !author.is_some_and(|author| author.is_namesake_of(listed))
                && cells.iter().any(|cell| listed.is_mentioned_in(cell))
        }));
        students
    }

    /// Gives a row to a student. `handed_in` has the tasks of the earlier rows.
    fn accept(&self, student: usize, found: &Match, row: &mut Row, handed_in: &BTreeSet<Slot>) {
        let (assignee, file) = (&self.assignees[student], &self.file);
        let tasks = &assignee.tasks;
        let is_for = |task: &Task| match submitted(&row.graded) {
            Some(submitted) => submitted == *task,
            None => row.graded.challenge == task.name,
        };
        let own = (0..tasks.len()).filter(|&task| tasks.len() == 1 || is_for(&tasks[task]));
        row.student = Some(student);
        // Namesakes without an email or ID can have the same task twice.
        row.task = own.min_by_key(|&task| handed_in.contains(&Slot { student, task }));
        // The list comes first, because the lecturer exported it while students type theirs.
        row.identifiers.splice(..0, assignee.student.identifiers.clone());
        if submitted(&row.graded).is_some_and(|task| !tasks.contains(&task)) {
            let tasks = Vec::from_iter(tasks.iter().map(Task::to_string)).join(" or ");
            self.reject(&mut row.graded, &format!("the assigned task is {tasks}"));
        }
        let only_the_name = format!("only the name matches {file}, not the email or ID");
        match found {
            Match::OnlyByName(_) => {
                row.is_matched_by_name_only = true;
                row.graded.note(&only_the_name);
            }
            Match::WithOtherKey(_) => row.dispute(&only_the_name),
            Match::OnlyByKey(_) => {
                let name = &assignee.student.name;
                row.dispute(&format!("in {file}, this email or ID belongs to {name}"));
            }
            _ => {}
        }
        self.note_namesakes(assignee, row);
    }

    fn reject_unmatched(&self, found: &Match, row: &mut Row) {
        let file = &self.file;
        let name = |at: usize| &self.assignees[at].student.name;
        let reason = match *found {
            Match::Conflict(first, second) => format!(
                "the email or ID belongs to {}, but the row also matches {}; correct it",
                name(first),
                name(second)
            ),
            Match::Several => format!("several students in {file} match; add an email or ID"),
            _ => format!("the student is not in {file}"),
        };
        // In the list's ID column, the number of a form's response would be another student.
        row.identifiers.retain(|it| !it.heading.eq_ignore_ascii_case("id"));
        if matches!(found, Match::Conflict(..)) {
            // An import must not give this row's 0 points to the owner of a mistyped ID.
            let keys = row.identifiers.iter_mut().filter(|it| it.kind == IdKind::Key);
            keys.for_each(|key| key.value.clear());
        }
        self.reject(&mut row.graded, &reason);
    }

    /// Withdraws a grade. If one student has the submitted task, the reason names that student, who
    /// either shared the link or misspelled their own name.
    fn reject(&self, graded: &mut Graded, reason: &str) {
        let task = submitted(graded);
        let assignees = self.assignees.iter();
        let owners =
            assignees.filter(|it| task.as_ref().is_some_and(|task| it.tasks.contains(task)));
        let remarks = std::mem::replace(&mut graded.reason, reason.to_owned());
        if let [owner] = Vec::from_iter(owners)[..] {
            graded.note(&format!("this link is for the task of {}", owner.student.name));
        }
        // The mistakes in an unassigned task do not matter, but its seed or an invalid link does.
        if graded.score.is_none() && !remarks.is_empty() {
            graded.note(&remarks);
        }
        (graded.grade, graded.score) = (Grade::Rejected, None);
    }
}

/// Returns the task that a link answers, unless the link was rejected.
fn submitted(graded: &Graded) -> Option<Task> {
    let task = || Task { name: graded.challenge.clone(), seed: graded.seed };
    (graded.grade != Grade::Rejected).then(task)
}
