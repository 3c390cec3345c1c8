//! The printed pages of a lecture, and the text of a slide, which the exported pictures also use.
use super::slides::{LOGS_ABOVE_CAPTION, LOGS_BESIDE_TEXT};
use crate::i18n::{Locale, args, keys};
use crate::key_hints::slide_blocks;
use crate::store::Store;
use crate::store::base::prefs::Depth;
use crate::store::lectures::OpenLecture;
use crate::store::screen::url::slide_parameter;
use crate::view_model::inspect::inside::{self, InsideVm};
use crate::view_model::learn::lesson::{right_answer, task};
use crate::view_model::lecture::TitleSlideVm;
use crate::view_model::lecture::drawing::{SlideDrawingVm, slide_drawing};
use crate::view_model::lecture::{self, SlidePlaceVm, TextBlock};
use crate::view_model::menu::settings;
use crate::view_model::page::main_pane::main_pane;
use activity::lecture::Slide;
use activity::path::is_url;
use diagram::Marks;
use script::AnswerKind;
use std::rc::Rc;

/// One page.
#[derive(Clone, Debug, PartialEq)]
pub struct PageVm {
    pub locale: Locale,
    pub content: PageContent,
    /// The name of the lecture and of the section.
    pub footer: String,
    /// The absolute URL that opens this slide in the app.
    pub url: String,
    pub link_text: String,
    pub place: SlidePlaceVm,
}

#[derive(Clone, Debug, PartialEq)]
pub enum PageContent {
    Title(TitleSlideVm),
    Step {
        text: SlideTextVm,
        diagram: Marks,
        is_etcd_view: bool,
    },
    /// A card that draws the inside of a node in place of the logs.
    Inside {
        text: SlideTextVm,
        drawing: Rc<InsideVm>,
    },
}

/// The text of a card or a captioned step, without the parts that only work on screen.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SlideTextVm {
    pub title: String,
    /// Says which of Raft's rules are disabled.
    pub warning: Option<String>,
    pub body: Vec<TextBlock>,
    pub drawing: Option<SlideDrawingVm>,
    /// The labels of the options, if the question is multiple choice.
    pub options: Vec<String>,
    pub answer: Option<AnswerVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct AnswerVm {
    /// For example `Answer: 2. It grants its vote`.
    pub verdict: String,
    pub explanation: Vec<TextBlock>,
}

impl SlideTextVm {
    /// Returns whether the slide needs a text column beside the diagram, and not only a title.
    pub fn has_body(&self) -> bool {
        !self.body.is_empty()
            || self.drawing.is_some()
            || !self.options.is_empty()
            || self.answer.is_some()
    }
}

/// Returns the text of the slide with this index, which must be on screen.
pub(crate) fn slide_text(store: &Store, lecture: &OpenLecture, index: usize) -> SlideTextVm {
    titled_text(store, lecture::entry(store, lecture, index).title)
}

/// Returns the text of the current card or slide. Returns `None` on a title slide, on a slide with
/// only a title, and once the user has stepped or acted, because the text might no longer describe
/// the diagram. A question's answer is omitted while the question is open.
pub(in crate::view_model) fn card_text(store: &Store) -> Option<SlideTextVm> {
    if store.study.shows_title_slide() || store.study.has_left_card(&store.run) {
        return None;
    }
    let Some(lesson) = &store.study.lesson else {
        let (lecture, index) = store.current_slide()?;
        return Some(slide_text(store, lecture, index)).filter(SlideTextVm::has_body);
    };
    let original = lesson.card(store.locale())?.title.clone();
    let mut text = titled_text(store, lecture::own_heading(store).unwrap_or(original));
    if lesson.has_open_question() {
        text.answer = None;
    }
    Some(text)
}

fn titled_text(store: &Store, title: String) -> SlideTextVm {
    let locale = store.locale();
    let own = lecture::own_text(store);
    let mut text = SlideTextVm {
        body: own.clone().unwrap_or_default(),
        drawing: slide_drawing(store),
        title,
        warning: settings::disabled_rules_warning(store.scene()),
        ..SlideTextVm::default()
    };
    let Some((lesson, card)) =
        store.study.lesson.as_ref().and_then(|it| Some((it, it.card(locale)?)))
    else {
        return text;
    };
    if own.is_none() {
        text.body =
            slide_blocks(if lesson.is_on_goal_card() { task(&card.body) } else { &card.body });
    }
    let Some(question) = lesson.question() else {
        return text;
    };
    let mut answer = right_answer(locale, lesson, card).unwrap_or_default();
    if let AnswerKind::Choice(options) = &question.kind {
        for (number, option) in (1..).zip(options) {
            let label = card.answer(option).and_then(|answer| answer.label.clone());
            text.options.push(label.unwrap_or_else(|| option.to_string()));
            if question.is_right(option) {
                answer = format!("{number}. {answer}");
            }
        }
    }
    let explained = question.right_answer().and_then(|right| card.answer_to(question, &right));
    text.answer = Some(AnswerVm {
        verdict: locale.format(keys::PRESENT_ANSWER, args![answer]),
        explanation: explained.map_or_else(Vec::new, |it| slide_blocks(&it.text)),
    });
    text
}

/// Builds the page of a slide. `text` is `None` for a title slide or a placeholder.
pub(crate) fn page(
    store: &Store,
    lecture: &OpenLecture,
    index: usize,
    text: Option<SlideTextVm>,
) -> PageVm {
    let (locale, app_url, slides) = (store.locale(), &store.view.app_url, lecture.slides());
    let language = format!("&locale={}", locale.tag());
    let (url, link_text) = match &slides[index] {
        // Link to an unedited built-in card by name, which keeps working if the slides are
        // renumbered.
        Slide::Card { lesson, name } if !is_url(lesson) && !lecture.words(index).rewords() => {
            let url = format!("{app_url}?lesson={lesson}&mark={name}");
            let text = url.split_once("://").map_or(&*url, |(_, rest)| rest).to_owned();
            (url + &language, text)
        }
        _ => lecture.link.for_students().map_or_else(Default::default, |link| {
            let query = link.to_url(&(language + &slide_parameter(index)));
            (format!("{app_url}{query}"), store.text(keys::LECTURE_OPEN_AT_SLIDE))
        }),
    };
    let mut footer = lecture::name(store.lectures.open.as_ref(), locale);
    let start = lecture.deck.slides[..=index].iter().rfind(|it| it.starts_section());
    let section = start.map(|it| &it.slide);
    if let (Some(Slide::Title(title)), Some(_)) = (section, &text) {
        footer = format!("{footer} · {}", title.heading);
    }
    let content = match text {
        Some(text) => illustrated(store, text),
        None => PageContent::Title(lecture::title_slide_at(store, lecture, index)),
    };
    let place = SlidePlaceVm::new(lecture, index, locale);
    PageVm { locale, content, footer, url, link_text, place }
}

fn illustrated(store: &Store, text: SlideTextVm) -> PageContent {
    if let Some(drawing) = inside::of_card(store.scene(), store.screen(), &store.playback) {
        return PageContent::Inside { text, drawing: Rc::new(drawing) };
    }
    let size = if text.has_body() { LOGS_BESIDE_TEXT } else { LOGS_ABOVE_CAPTION };
    let is_etcd_view = store.screen().depth() == Depth::Etcd;
    PageContent::Step { text, diagram: main_pane(store, size), is_etcd_view }
}
