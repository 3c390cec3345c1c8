//! The texts of a question, with the names of its view (Paper or etcd). Their locale keys are
//! derived from the names of kinds, choices, facts, rules and misconceptions.
use crate::i18n::{Locale, args, keys};
use crate::store::base::prefs::Depth;
use crate::store::study::predict::QuestionCard;
use crate::view_model::learn::lesson::{Block, Inline};
use crate::view_model::{Scene, labels};
use cluster::view::LogView;
use i18n::rich_text::{self, OptionalParts, Segment, ValueKind};
use predict::{Answer, Choice, Fact, Kind, Question, Slip, Value};

/// Produces the texts of one question.
pub(super) struct Wording<'a> {
    texts: Texts,
    question: &'a Question,
    /// The deciding node's log before the step.
    log: LogView,
}

/// Looks up texts in one language and view.
struct Texts {
    locale: Locale,
    depth: Depth,
}

impl Texts {
    /// Renders the text with the key `GROUP.NAME`. The Paper view prefers `GROUP.NAME_paper`.
    fn get(&self, group: &str, name: &str, args: &[(&str, String)]) -> Option<Vec<Inline>> {
        let paper = self.locale.lookup(&format!("{group}.{name}_paper"));
        let paper = paper.filter(|_| self.depth == Depth::Paper);
        let template = paper.or_else(|| self.locale.lookup(&format!("{group}.{name}")))?;
        let names = [
            ("committed_name", "committed", "commitIndex"),
            ("next_name", "Next", "nextIndex"),
            ("index_name", "Index", "prevLogIndex"),
            ("term_name", "LogTerm", "prevLogTerm"),
            ("commit_name", "Commit", "leaderCommit"),
        ];
        let names = names.map(|(placeholder, etcd, paper)| match self.depth {
            Depth::Etcd => (placeholder, etcd.to_owned()),
            Depth::Paper => (placeholder, paper.to_owned()),
        });
        let args = [&names, args].concat();
        let (parts, kind_of) = (OptionalParts::default(), |_: &str| ValueKind::Literal);
        let text = rich_text::render_template(self.locale, parts, &template, &args, &kind_of);
        let inline = |segment| match segment {
            Segment::Plain(text) | Segment::Key(text) => Inline::Text(text),
            Segment::Strong(text) => Inline::Strong(text),
            Segment::Code(text) => Inline::Code(text),
        };
        Some(text.into_iter().map(inline).collect())
    }
}

fn plain(spans: Option<Vec<Inline>>) -> Option<String> {
    spans.map(|spans| Block::Paragraph(spans).text())
}

impl<'a> Wording<'a> {
    pub(super) fn new(scene: Scene, card: &'a QuestionCard) -> Self {
        let (locale, depth) = (scene.locale, card.depth);
        Wording {
            texts: Texts { locale, depth },
            question: &card.question,
            log: scene.run.node(card.question.node).map_or_else(LogView::default, |it| it.log),
        }
    }

    /// Creates the wording of a question that is not on screen. The node's log is unknown then, so
    /// only `title` and `mistake` return correct texts.
    pub(super) fn of_item(locale: Locale, depth: Depth, question: &'a Question) -> Self {
        Wording { texts: Texts { locale, depth }, question, log: LogView::default() }
    }

    /// Returns the text in `group` for this kind of question.
    fn of_kind(&self, group: &str) -> Option<Vec<Inline>> {
        let args = args![peer = self.peer(), new = self.log.last + 1];
        self.texts.get(group, self.question.kind.name(), args)
    }

    pub(super) fn title(&self) -> String {
        let node = labels::node(self.question.node);
        let question = plain(self.of_kind("predict_title")).unwrap_or_default();
        self.texts.locale.format(keys::PREDICT_YOU_ARE, args![node, question])
    }

    pub(super) fn prompt(&self) -> Option<Block> {
        // A leader's Commit question needs no prompt, because the listed values are enough.
        let has_prompt = !(self.question.kind == Kind::Commit && self.question.is_leader);
        self.of_kind("predict_prompt").filter(|_| has_prompt).map(Block::Paragraph)
    }

    /// Returns the label of the index field, if the question has one.
    pub(super) fn field(&self) -> Option<String> {
        plain(self.of_kind("predict_field"))
    }

    /// Returns a sentence for each fact that explains the answer. The first fact is the decisive
    /// one, so it is bold.
    pub(super) fn facts(&self) -> Block {
        let locale = self.texts.locale;
        let sentence = |fact: &Fact| {
            let values = fact.values.iter().map(|(name, value)| {
                let text = match value {
                    Value::Number(number) => number.to_string(),
                    Value::Entries(first, last) => {
                        narration::format::entries(locale, *first, *last)
                    }
                    Value::Nodes(nodes) => narration::format::nodes(locale, nodes),
                };
                (*name, text)
            });
            let args = Vec::from_iter(values.chain([("peer", self.peer())]));
            plain(self.texts.get("predict_fact", fact.name, &args)).unwrap_or_default()
        };
        let mut sentences = self.question.explanation.facts.iter().map(sentence);
        let first = sentences.next().map(Inline::Strong);
        let space = rich_text::plain(&[rich_text::space(locale)]);
        let rest = sentences.map(|text| Inline::Text(format!("{space}{text}")));
        Block::Paragraph(first.into_iter().chain(rest).collect())
    }

    /// Returns the part of the rule that applies to this case.
    pub(super) fn rule(&self) -> Vec<Inline> {
        let name = self.question.explanation.rule;
        self.texts.get("predict_rule", name, &[]).unwrap_or_default()
    }

    /// Returns the button label of a choice for which the learner still has to enter an index.
    pub(super) fn choice(&self, choice: Choice) -> String {
        let name = format!("{}_alone", choice.name());
        plain(self.texts.get("predict_answer", &name, &[])).unwrap_or_default()
    }

    pub(super) fn answer(&self, answer: Answer) -> String {
        let name = match (answer.choice, self.question.kind) {
            (Some(choice), _) => choice.name(),
            (None, Kind::Commit) if answer.index == Some(self.log.committed) => "stays",
            (None, kind) => kind.name(),
        };
        let index = answer.index.map_or("?".to_owned(), |it| it.to_string());
        // A URL can contain an answer that does not fit its question, and so has no text.
        plain(self.texts.get("predict_answer", name, args![index])).unwrap_or(index)
    }

    /// Says in one line what is wrong with `given`. Returns `None` if it is right.
    pub(super) fn mistake(&self, given: Answer) -> Option<Vec<Inline>> {
        let (slip, kind) = (self.question.slip(given)?, self.question.kind.name());
        let index = given.index.unwrap_or(0);
        let args = args![
            peer = self.peer(),
            given = index,
            right = self.question.answer.index.unwrap_or(0),
            after = index.saturating_add(1)
        ];
        let text = |group, name: &str| self.texts.get(group, name, args);
        let diagnosis = self.question.diagnose(given).and_then(|misconception| {
            // If a misconception can lead to an index that is too high or too low, the text for the
            // low case has the suffix `_low`.
            let name = misconception.name();
            let low = text("misconception", &format!("{name}_low"));
            low.filter(|_| slip == Slip::TooLow).or_else(|| text("misconception", name))
        });
        diagnosis.or_else(|| match slip {
            Slip::Choice(choice) => text("predict_slip", choice.name()),
            Slip::TooHigh => text("predict_slip", &format!("{kind}_high")),
            Slip::TooLow => text("predict_slip", &format!("{kind}_low")),
        })
    }

    fn peer(&self) -> String {
        self.question.peer.map(labels::node).unwrap_or_default()
    }
}
