//! Tests what the diagram highlights after an answer, and what a script's `look` command can show.
use super::direction::{own_lesson, pictures, start};
use crate::i18n::Locale;
use crate::store::base::catalogue::LESSONS;
use crate::store::fixture::lesson_files;
use diagram::{DiagramVm, Role};
use script::{QuestionKind, SubjectCues};
use test_support::sweep;

/// Returns the texts that are highlighted in yellow, joined by commas.
fn yellow(vm: &DiagramVm) -> String {
    let groups = vm.drawings().flat_map(|drawing| &drawing.groups);
    let lit = groups.filter(|group| group.has_class("lit"));
    Vec::from_iter(lit.filter_map(|group| Some(&*group.texts().last()?.words))).join(", ")
}

/// Asks a question after a proposal, which is sent at the mark `b` and committed at `c`. Returns
/// whether answering has advanced the run, and the highlighted texts after the answer.
fn after_answer(question: &str, before_b: &str) -> (bool, String) {
    let script = format!(
        "stabilize\npropose 1 x=1\nask a {question}\nstabilize 1\n{before_b}\nmark b\n\
         stabilize\nmark c\n"
    );
    let found = pictures(own_lesson(&script, "Text."), |store, vm| (store.position(), yellow(&vm)));
    assert_eq!(found[0].1, "", "the open question marks something");
    (found[1].0 > found[0].0, found[1].1.clone())
}

#[test]
fn an_answer_marks_only_what_is_true_of_the_drawn_state() {
    for (question, moves, marked) in [
        ("number answer=committed(2) at=c about=run", true, "commitIndex 2"),
        ("number answer=committed(2) at=b", true, "commitIndex 1"),
        ("index answer=committed(2) at=c", false, ""),
        ("number answer=term(3) at=c", false, "term 1"),
        ("index answer=committed(2) at=b about=supposition", false, ""),
        ("node answer=leader", false, "Answer: n1"),
        ("node answer=vote(3)", false, "Answer: n1, voted for n1"),
        ("nodes answer=(2,3)", false, ""),
        ("nodes answer=(2,3) about=supposition", false, ""),
        ("nodes answer=(2,3) about=run", false, "Answer: n2, Answer: n3"),
    ] {
        assert_eq!(after_answer(question, ""), (moves, marked.to_owned()), "{question}");
    }
}

#[test]
fn the_outcome_of_an_answer_can_be_a_step_without_a_card() {
    let question = "number answer=committed(2) at=c about=run";
    let early = after_answer(question, "look outcome=a value=role(2)");
    assert_eq!(early, (true, "Follower".to_owned()));

    let script = "stabilize\nask a number answer=1 about=run\n\
                  look outcome=a value=role(2) hide=(committed)\nmark b\nmark c\n";
    let found = pictures(own_lesson(script, "Text."), |_, vm| {
        (yellow(&vm).contains("Follower"), vm.words(Role::Value).concat().contains("commitIndex"))
    });
    assert_eq!(found[..3], [(false, true), (true, false), (false, true)]);
}

#[test]
fn a_card_shows_the_client_that_its_script_names() {
    let script = "stabilize\nput 1 x=1\nstabilize\nput 1 x=2\nmark a\nlook client=1\nmark b\n\
                  look value=answered(2)\nmark c\n";
    let found = pictures(own_lesson(script, "Text."), |_, vm| {
        (vm.words(Role::Client).concat().contains("x=1"), yellow(&vm))
    });
    assert_eq!(found, [(false, "".into()), (true, "".into()), (false, "waiting".into())]);
}

#[test]
fn a_card_labels_the_message_that_its_script_names() {
    let script = "stabilize\npropose 1 x=1\nstabilize 1\nlook message=MsgVote to=3\nmark a\n\
                  drop to=3\nlook message=MsgApp to=2\nmark b\n\
                  stabilize 2\nlook message=MsgApp to=3\nmark c\n";
    let labels =
        pictures(own_lesson(script, "Text."), |_, vm| vm.words(Role::MessageLabel).concat());
    let expected = [("RequestVote n1 → n3", "granted"), ("n1 → n2", "(x=1)"), ("n1 → n3", "lost")];
    for (label, (route, end)) in labels.iter().zip(expected) {
        assert!(label.contains(route) && label.ends_with(end), "{label}");
    }
}

#[test]
fn the_paper_view_names_the_response_to_a_snapshot() {
    let script = "stabilize\nisolate 3\npropose 1 x=1\nstabilize\nsnapshot 1\nheal\ntick 1\n\
                  stabilize\nlook message=MsgSnap\nmark a\nlook message=MsgAppResp from=3\nmark b\n\
                  look message=MsgAppResp from=2\nmark c\n";
    let labels =
        pictures(own_lesson(script, "Text."), |_, vm| vm.words(Role::MessageLabel).concat());
    let expected = ["state up to index 2", "InstallSnapshot response", "AppendEntries response"];
    for (label, words) in labels.iter().zip(expected) {
        assert!(label.contains(words), "{label}");
    }
}

#[test]
fn every_built_in_answer_is_true_of_its_outcome_or_keeps_its_premise() {
    let mut faults = Vec::new();
    for entry in sweep::sample(LESSONS.iter()) {
        let files = lesson_files(entry.id);
        let cues = SubjectCues::read(&files.script, &course::lesson::run(&files.script).unwrap());
        let found = pictures(start(files, Locale::EN), |store, vm| {
            let lesson = store.study.lesson.as_ref().unwrap();
            let texts = vm.drawings().flat_map(|it| &it.groups).flat_map(|it| it.texts());
            let look = (Vec::from_iter(texts.cloned()), yellow(&vm));
            Some((lesson.question()?.clone(), lesson.shows_answer(&store.run.timeline), look))
        });
        for pair in Vec::from_iter(found.into_iter().flatten()).chunks(2) {
            let [(question, _, asked), (_, shows_answer, answered)] = pair else { unreachable!() };
            let fault = match cues.kind_of(question) {
                QuestionKind::Unstated => "has no `about`",
                QuestionKind::Run if !shows_answer => "is not true of its outcome",
                QuestionKind::Supposition if asked != answered => "changes its premise",
                _ => continue,
            };
            faults.push(format!("{} {} {fault}", entry.id, question.id));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
