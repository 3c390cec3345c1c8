//! Checks that the deprecated names still work.
#![allow(deprecated)]

use raft_core::{ProbeStrategy, StateType};
use story::narration::{self, DETAIL, Sentence};
use story::prose::Piece::Strong;
use story::prose::{Prose, Shown, plain, prose};
use story::texts::Locale;
use story::words::{Depth, with_messages};
use story::{News, Told, args};

#[test]
fn deprecated_text_functions_still_work() {
    assert_eq!(Locale::EN.text("app.name"), "Raftglass");
    assert_eq!(Locale::EN.text("app.unknown"), "app.unknown");
    assert_eq!(Locale::PSEUDO.text("language.tag"), "en");
    assert_eq!(Locale::EN.fill("word.entry", args![index = 7]), "entry 7");
    assert_eq!(story::probe_key(ProbeStrategy::TermHint), "probe.term_hint");
    assert_eq!(with_messages(Depth::Paper, "MsgApp"), "AppendEntries");
    let args = args![value = "the empty entry", have = 2, all = 3];
    let text: Prose = prose(Locale::EN, Shown::default(), "told.under_way", args);
    assert_eq!(plain(&text), "The empty entry is being replicated.");
}

#[test]
fn deprecated_narration_functions_still_work() {
    let source = "cluster nodes=3 clock=off\ncampaign 1\nstabilize\ncrash 1\n";
    let timeline = script::open(source, &Default::default()).expect("the script runs");
    let (lab, events) = (timeline.lab(), timeline.events());
    assert_eq!(story::latest(&lab.nodes(), |role| role == StateType::Follower).len(), 2);

    let mut told: Told = story::tell(lab, events, Depth::Etcd);
    let description = story::describe_step(lab, events, Depth::Etcd);
    assert_eq!((told.headline, told.why.first()), ("told.crash_safe", Some(&"told.crash_led")));
    assert_eq!(told.prose(Locale::EN, told.headline)[0], Strong("n1".to_owned()));
    assert_eq!(told.text(Locale::ZH), description.headline_text(Locale::ZH));
    assert_eq!(told.reasons(Locale::ZH), description.render_reasons(Locale::ZH));
    assert_eq!(told.values(Locale::EN), description.values(Locale::EN));
    let news: Option<News> = told.news();
    assert!(news.is_some() && told.matters());
    told.headline = "told.ready";
    assert_eq!(told.news(), None);

    let sentences: Vec<Sentence> = narration::step(Locale::EN, events);
    assert!(sentences[0].weight >= DETAIL);
    assert!(sentences.contains(&narration::sentence(Locale::EN, &events[0])));
}
