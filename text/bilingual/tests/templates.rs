//! Tests the template syntax through the public API.
use bilingual::{Args, Language, Localized, TemplateError};

bilingual::templates! {
    const FILES = { en: "{count|one file|{count} files}", zh: "{count} 个文件" };
    const LACKS = { en: "{members} {members|lacks|lack} it", zh: "{members} 缺少它" };
}

fn english(template: &'static str, args: &Args) -> String {
    Localized::from_fn(|_| template).format(Language::English, args)
}

#[test]
fn inserts_arguments_by_name() {
    let args = Args::new().text("a", 1).text("b", "x").text("a", 2);
    assert_eq!(english("{b} {a} {b}", &args), "x 1 x");
}

#[test]
fn never_parses_a_value() {
    let value = r"{b} [{c}] {b|x|y} \[ ]}";
    let args = Args::new().text("a", value).text("b", "no");
    assert_eq!(english("{a}", &args), value);
    assert_eq!(english("[{a}]", &args), value);
    assert_eq!(english("{b|x|{a}}", &args), value);
}

#[test]
fn selects_the_plural_form_by_count() {
    for (count, expected) in [(0, "0 files"), (1, "one file"), (2, "2 files")] {
        let text = FILES.format_both(&Args::new().count("count", count));
        assert_eq!(text.en, expected);
        assert_eq!(text.zh, format!("{count} 个文件"));
    }
}

#[test]
fn a_list_selects_the_plural_form_by_its_length() {
    let lacks = |names: &[&str]| -> [String; 2] {
        let list = Localized::from_fn(|language| names.join(language.list_separator()));
        let args = Args::new().counted("members", list, names.len() as u64);
        LACKS.format_both(&args).into()
    };
    assert_eq!(lacks(&["a"]), ["a lacks it", "a 缺少它"]);
    assert_eq!(lacks(&["a", "b"]), ["a, b lack it", "a、b 缺少它"]);
}

#[test]
fn omits_an_optional_part_with_a_missing_argument() {
    let args = Args::new().text("a", 1).flag("on", true).flag("off", false);
    assert_eq!(english("x[ {a}][ {a} {b}][ {b|y|z}].", &args), "x 1.");
    assert_eq!(english("[{a}[ {b}]!]", &args), "1!");
    assert_eq!(english("[{on}yes][{off}no]", &args), "yes");
}

#[test]
fn shows_a_required_placeholder_without_an_argument() {
    assert_eq!(english("a {b} c", &Args::new()), "a {b} c");
}

#[test]
fn a_backslash_escapes_the_next_character() {
    assert_eq!(english(r"\{a\} \[b\] \\ | \。", &Args::new()), r"{a} [b] \ | 。");
}

#[test]
fn check_reports_invalid_syntax() {
    for zh in ["{", "}", "{}", "{a", "{a b}", "{a|b}", "[a", "a]", "[{a]}", "\\"] {
        let template = Localized { en: "", zh };
        let error = TemplateError::Syntax(Language::Chinese);
        assert_eq!(template.check(), Err(error), "{zh}");
        assert_eq!(template.format(Language::Chinese, &Args::new()), zh);
    }
}

#[test]
fn check_reports_a_placeholder_in_only_one_language() {
    for (en, zh) in [("{a}", ""), ("", "[{a}]"), ("{n|{a}|x}", "")] {
        let error = TemplateError::UnmatchedPlaceholder("a");
        assert_eq!(Localized { en, zh }.check(), Err(error), "{en} {zh}");
    }
}
