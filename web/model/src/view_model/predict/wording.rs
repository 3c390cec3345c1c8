//! The texts of a question, in the vocabulary of its view. Their keys are derived from the names of
//! kinds, choices and misconceptions.
use crate::i18n::{Locale, args, keys};
use crate::store::predict::QuestionCard;
use crate::store::prefs::Depth;
use crate::view_model::lesson::{Block, Inline};
use crate::view_model::{Scene, labels};
use cluster::view::LogView;
use i18n::rich_text::{self, OptionalParts, Segment, ValueKind};
use predict::{Answer, Kind, Misconception, Question};

/// Words one question.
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
    /// Returns the text `name` of a group, or its variant for the Paper view if there is one.
    fn get(&self, group: &str, name: &str, args: &[(&str, String)]) -> Option<Vec<Inline>> {
        let paper = self.locale.lookup(&format!("{group}.{name}_paper"));
        let paper = paper.filter(|_| self.depth == Depth::Paper);
        let template = paper.or_else(|| self.locale.lookup(&format!("{group}.{name}")))?;
        let names = [
            ("committed", "committed", "commitIndex"),
            ("applied", "applied", "lastApplied"),
            ("match", "Match", "matchIndex"),
            ("next", "Next", "nextIndex"),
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
            log: (scene.run.node(card.question.node)).map_or_else(LogView::default, |it| it.log),
        }
    }

    /// Returns the question's text of a group.
    fn of_kind(&self, group: &str) -> Option<Vec<Inline>> {
        let peer = self.question.peer.map(labels::node).unwrap_or_default();
        let args = args![peer, new = self.log.last + 1];
        self.texts.get(group, self.question.kind.name(), args)
    }

    pub(super) fn title(&self) -> String {
        let node = labels::node(self.question.node);
        let question = plain(self.of_kind("predict_title")).unwrap_or_default();
        (self.texts.locale).format(keys::PREDICT_YOU_ARE, args![node, question])
    }

    pub(super) fn prompt(&self) -> Option<Block> {
        // The facts say all there is to say about a leader's commit.
        let has_prompt = !(self.question.kind == Kind::Commit && self.question.is_leader);
        (self.of_kind("predict_prompt").filter(|_| has_prompt)).map(Block::Paragraph)
    }

    /// Returns the label of the index field, if the question has one.
    pub(super) fn field(&self) -> Option<String> {
        plain(self.of_kind("predict_field"))
    }

    pub(super) fn rule(&self) -> Block {
        Block::Paragraph(self.of_kind("predict_rule").unwrap_or_default())
    }

    pub(super) fn answer(&self, answer: Answer) -> String {
        let name = match (answer.choice, self.question.kind) {
            (Some(choice), _) => choice.name(),
            (None, Kind::Commit) if answer.index == Some(self.log.committed) => "stays",
            (None, kind) => kind.name(),
        };
        let index = answer.index.map_or("?".to_owned(), |it| it.to_string());
        // A link can contain an answer that does not fit its question.
        plain(self.texts.get("predict_answer", name, args![index])).unwrap_or(index)
    }

    pub(super) fn misconception(&self, misconception: Misconception) -> Vec<Inline> {
        let text = self.texts.get("misconception", misconception.name(), &[]);
        text.unwrap_or_default()
    }
}

/// Returns the sentences about a misconception, without their markup.
pub(super) fn misconception_name(scene: Scene, misconception: Misconception) -> String {
    lookup(scene, "misconception", misconception.name())
}

/// Returns the topic of a kind of question.
pub(super) fn kind_name(scene: Scene, kind: Kind) -> String {
    lookup(scene, "predict_kind", kind.name())
}

fn lookup(scene: Scene, group: &str, name: &str) -> String {
    let (locale, depth) = (scene.locale, scene.depth);
    plain(Texts { locale, depth }.get(group, name, &[])).unwrap_or_default()
}
