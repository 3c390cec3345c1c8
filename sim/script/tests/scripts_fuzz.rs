//! Property tests that no text makes a parser panic and no valid script makes the driver panic.
use etcd_scripts::interaction::Script;
use etcd_scripts::{Form, parse_line};
use proptest::prelude::*;
use raft_core::ProbeStrategy;
use script::{OpenOptions, Predicate, format, open, play, rewrite};
use test_support::sweep;

/// Script fragments that do not occur in `errors.txt`.
const PARTS: [&str; 21] = [
    "committed",
    "vote",
    "cfg=(1,2)",
    "cfgj=(2,3)",
    "cfgj=zero",
    "idx=(5,_,7)",
    "votes=(y,n,_)",
    "simple",
    "enter-joint",
    "leave-joint",
    "v1 l2 r3",
    "autoleave=true",
    "cluster nodes=3 clock=off\n",
    "99999999999999999999",
    "-1",
    "(",
    ")",
    "=",
    "\\",
    "\"",
    "\n\n",
];

/// Returns the words of the invalid example scripts and [`PARTS`]. Random texts made of these words
/// get past the parsers' first checks.
fn words() -> Vec<String> {
    let scripts = include_str!("../src/tests/errors.txt").lines();
    let scripts = scripts.filter(|line| !line.starts_with("=> "));
    let words = scripts.flat_map(str::split_whitespace).chain(PARTS);
    words.map(str::to_string).collect()
}

fn text() -> impl Strategy<Value = String> {
    let word = prop_oneof![
        4 => prop::sample::select(words()),
        1 => ".{0,8}",
    ];
    let gap = prop_oneof![3 => Just(" "), 2 => Just("\n"), 1 => Just("")];
    let parts = prop::collection::vec((word, gap), 0..40);
    parts.prop_map(|parts| {
        parts.into_iter().flat_map(|(word, gap)| [word, gap.to_string()]).collect()
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sweep::cases(256)))]

    #[test]
    fn any_text_gives_directives_or_an_error(text in text()) {
        for form in [Form::Strict, Form::Loose] {
            match etcd_scripts::parse(&text, form) {
                Ok(directives) => {
                    let lines = text.lines().count();
                    prop_assert!(directives.iter().all(|d| (1..=lines).contains(&d.line)));
                    prop_assert!(directives.windows(2).all(|pair| pair[0].line < pair[1].line));
                }
                Err(error) => prop_assert!(error.to_string().starts_with("line ")),
            }
        }
    }

    #[test]
    fn any_line_gives_arguments_or_an_error(line in ".*") {
        if let Ok((_, args)) = parse_line(&line) {
            prop_assert!(args.iter().all(|arg| !arg.key.is_empty()));
        }
    }

    #[test]
    fn any_text_gives_commands_or_an_error(text in text()) {
        for form in [Form::Strict, Form::Loose] {
            if let Err(error) = Script::parse(&text, form) {
                prop_assert!(error.line >= 1);
            }
        }
    }

    #[test]
    fn any_text_is_rewritten_or_rejected(text in text()) {
        if let Ok(new) = rewrite(&text, ProbeStrategy::default()) {
            prop_assert_eq!(rewrite(&new, ProbeStrategy::default()), Ok(new));
        }
    }

    #[test]
    fn any_scenario_is_formatted_or_rejected(text in text()) {
        let text = format!("cluster nodes=3 clock=off\n{text}");
        match format(&text) {
            Ok(new) => prop_assert_eq!(format(&new), Ok(new)),
            Err(errors) => {
                let lines = text.lines().count();
                prop_assert!(!errors.is_empty());
                prop_assert!(errors.iter().all(|error| (1..=lines).contains(&error.line)));
                prop_assert!(play(&text, &OpenOptions::default()).is_err());
            }
        }
    }

    #[test]
    fn any_text_is_a_condition_or_rejected(text in text(), line in ".*") {
        for text in [text, line] {
            match Predicate::parse(&text) {
                Ok(read) => prop_assert_eq!(Predicate::parse(&read.to_string()), Ok(read)),
                Err(error) => prop_assert!(error.column >= 1 && !error.expected.is_empty()),
            }
        }
    }

    #[test]
    fn any_text_opens_or_is_rejected(text in text()) {
        // Opening is fast, because the clock is off or each `run` is bounded.
        if let Err(error) = open(&text, &OpenOptions::default()) {
            prop_assert!(error.line >= 1);
            prop_assert!(!error.reason.to_string().is_empty());
        }
    }
}
