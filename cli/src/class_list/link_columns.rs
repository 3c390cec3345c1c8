//! Says which columns have links, and what their headings reveal about whose links they are.
use super::columns::is_among;
use super::{ClassList, ColumnLetter, PageUrl, Student, Submission, links};

/// The headings under which students hand in their work.
const STUDENT_HEADINGS: &str = "link,links,url,链接,连结,response,antwort,online text,在线文本提交";

/// The headings of the lecturer's links. They must match the whole heading, because a question can
/// be "Paste your link to get feedback".
const LECTURER_HEADINGS: &str = "feedback,feedback comments,feedback link,right answer,\
    correct answer,model answer,feedback als kommentar,richtige antwort,quiz feedback,\
    反馈,回馈,评语,评语反馈,正确答案";

/// What Google Forms appends to a question for the column of its feedback.
const FEEDBACK_SUFFIX: &str = "[Feedback]";

/// The columns that can have links. All are empty if the list's lines do not form columns.
#[derive(Default)]
pub(crate) struct LinkColumns {
    /// The columns whose heading says that they are the students', even if they have no link.
    pub students: Vec<ColumnLetter>,
    /// The columns whose heading says that they have feedback or the right answer.
    pub lecturer: Vec<ColumnLetter>,
    /// The other columns that have a link.
    pub unknown: Vec<ColumnLetter>,
}

pub(super) fn is_lecturer_heading(heading: &str, headings: &[String]) -> bool {
    // A quiz in Microsoft Forms has `Feedback - QUESTION` beside each question.
    let is_about_question = heading.split_once(" - ").is_some_and(|(kind, question)| {
        is_among(kind, LECTURER_HEADINGS) && headings.iter().any(|it| it == question)
    });
    is_about_question || is_among(heading, LECTURER_HEADINGS) || heading.ends_with(FEEDBACK_SUFFIX)
}

impl ClassList {
    pub(crate) fn link_columns(&self) -> LinkColumns {
        let mut columns = LinkColumns::default();
        for column in self.columns().filter(|_| self.is_table()) {
            if is_lecturer_heading(self.heading(column), &self.headings) {
                columns.lecturer.push(column);
            } else if is_among(self.heading(column), STUDENT_HEADINGS) {
                columns.students.push(column);
            } else if self.has_links_in(column) {
                columns.unknown.push(column);
            }
        }
        columns
    }

    pub(crate) fn has_links_in(&self, column: ColumnLetter) -> bool {
        let mut cells = self.students.iter().filter_map(|student| student.cells.get(column.0));
        cells.any(|cell| !cell.links.is_empty())
    }

    /// Returns the students as if the `ignored` columns had no URLs.
    pub(crate) fn students_without(&self, ignored: &[ColumnLetter]) -> Vec<Student> {
        self.students.iter().map(|student| without_columns(student, ignored)).collect()
    }

    /// Without a header, a comma can also be part of a name. A spreadsheet, however, writes the
    /// same number of cells for each submission.
    fn is_table(&self) -> bool {
        let has_result = |it: &&Student| it.links.iter().any(|it| links::is_complete(&it.fragment));
        let widths = || self.students.iter().filter(has_result).map(|it| it.cells.len());
        self.headings.len() > 1 || (widths().min() > Some(1) && widths().min() == widths().max())
    }
}

fn without_columns(student: &Student, ignored: &[ColumnLetter]) -> Student {
    let cells = student.cells.iter().enumerate();
    let (dropped, kept): (Vec<_>, Vec<_>) =
        cells.partition(|(at, _)| ignored.contains(&ColumnLetter(*at)));
    if dropped.iter().all(|(_, cell)| cell.links.is_empty() && !cell.text.contains("://")) {
        return student.clone();
    }
    let kept = Vec::from_iter(kept.into_iter().map(|(_, cell)| cell));
    let found = Vec::from_iter(kept.iter().flat_map(|cell| cell.links.clone()));
    let submission =
        |at: usize| Submission { fragment: found[at].fragment.clone(), ..Submission::default() };
    let page_urls = kept.iter().flat_map(|it| PageUrl::find_all(&it.text, &links::find(&it.text)));
    Student {
        links: links::distinct(&found).into_iter().map(submission).collect(),
        page_urls: page_urls.collect(),
        has_url: kept.iter().any(|cell| cell.text.contains("://")),
        ..student.clone()
    }
}
