//! Tests the template syntax through the public API.
use bilingual::template::placeholders;
use bilingual::{Args, Language, Localized};

const FILES: Localized =
    Localized { en: "%{count|one file|%{count} files}", zh: "%{count} 个文件" };
const LACKS: Localized =
    Localized { en: "%{members} %{members|lacks|lack} it", zh: "%{members} 缺少它" };

fn english(template: &'static str, args: &Args) -> String {
    Localized::from_fn(|_| template).format(Language::English, args)
}

#[test]
fn inserts_arguments_by_name() {
    let args = Args::new().text("a", 1).text("b", "x").text("a", 2);
    assert_eq!(english("%{b} %{a} %{b}", &args), "x 1 x");
}

#[test]
fn never_parses_a_value() {
    let value = "%{b} %[%{c}] %{b|x|y} ]}";
    let args = Args::new().text("a", value).text("b", "no");
    assert_eq!(english("%{a}", &args), value);
    assert_eq!(english("%[%{a}]", &args), value);
    assert_eq!(english("%{b|x|%{a}}", &args), value);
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
    assert_eq!(english("x%[ %{a}]%[ %{a} %{b}]%[ %{b|y|z}].", &args), "x 1.");
    assert_eq!(english("%[%{a}%[ %{b}]!]", &args), "1!");
    assert_eq!(english("%[%{on}yes]%[%{off}no]", &args), "yes");
}

#[test]
fn a_required_placeholder_without_a_value_stays_visible() {
    assert_eq!(english("a %{b} c", &Args::new()), "a %{b} c");
}

#[test]
fn brackets_and_percent_signs_are_text_unless_they_start_a_placeholder() {
    assert_eq!(english("{a} [b] | %{c}% %", &Args::new().text("c", 5)), "{a} [b] | 5% %");
}

#[test]
fn no_space_remains_between_two_chinese_characters() {
    let filled = |name| english("由 %{name} 提交", &Args::new().text("name", name));
    assert_eq!([filled("n1"), filled("领导者")], ["由 n1 提交", "由领导者提交"]);
}

#[test]
fn a_template_with_an_open_bracket_is_invalid() {
    for template in ["%{", "%{a", "%{a|b}", "%[a", "%[%{a]"] {
        assert_eq!(placeholders(template), None, "{template}");
    }
}

#[test]
fn a_name_that_only_selects_a_plural_form_is_no_placeholder() {
    assert_eq!(placeholders("%{a} %[%{b}] %{n|%{c}|x}"), Some(["a", "b", "c"].into()));
}
