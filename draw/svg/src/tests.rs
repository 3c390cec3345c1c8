use super::*;
use diagram::{Layer, Rect, Role, Scale, Text};

fn still(role: Role, variant: &'static str, marks: Vec<Mark>) -> Still {
    let (title, hue) = (String::new(), Some(2));
    let group = Group { role, id: 1, row: 0, variant, hue, title, target: None, marks };
    let layers = vec![Layer { top: 0, class: String::new(), groups: vec![group] }];
    let description = String::new();
    Still { width: 50, height: 50, scale: Scale(125), class: "logs", layers, description }
}

fn text(words: &str) -> Mark {
    let (words, area) = (words.to_owned(), Rect::new(0, 0, 10, 13));
    let shape = Shape::Text(Text { words, font: Font::PLAIN, area, is_centred: false });
    Mark { class: "ink-strong", shape }
}

#[test]
fn an_unstable_cell_is_dashed_until_it_is_fsynced() {
    let shape = Shape::Rect { area: Rect::new(0, 0, 9, 9), radius: 2, is_hatched: false };
    let is_dashed = |variant| {
        let cell =
            still(Role::Cell, variant, vec![Mark { class: "cell__box", shape: shape.clone() }]);
        Writer::new(Theme::Light).picture(&cell).contains(r#"stroke-dasharray="4 2.5""#)
    };
    assert_eq!(["cell--unstable", "cell--unstable is-synced"].map(is_dashed), [true, false]);
}

#[test]
fn each_theme_has_the_colours_of_the_app() {
    let inks = [Theme::Light, Theme::Dark, Theme::Projector].map(|theme| theme.colour("ink"));
    assert_eq!(inks, [Some("#17181c"), Some("#f2f0ea"), Some("#0c0d10")]);
}

#[test]
fn a_light_picture_has_the_rules_that_turn_it_dark() {
    let mut writer = Writer::light_or_dark();
    let picture = writer.picture(&still(Role::Caption, "", vec![text("a")]));
    assert!(picture.contains(r##"fill="#17181c" class="c0">a<"##), "{picture}");
    assert!(writer.dark_rules("svg").ends_with("{svg .c0{fill:#f2f0ea}}"));
}

#[test]
fn users_text_stays_text() {
    let picture =
        Writer::new(Theme::Light).picture(&still(Role::Cell, "", vec![text("<&\"\u{1b}")]));
    assert!(picture.contains(">&lt;&amp;&quot;␛</text>"), "{picture}");
}

#[test]
fn two_pictures_share_no_pattern_and_a_halo_is_under_its_text() {
    let shape = Shape::Rect { area: Rect::new(0, 0, 9, 9), radius: 2, is_hatched: true };
    let cell =
        still(Role::Cell, "cell--unstable", vec![Mark { class: "cell__box", shape }, text("a")]);
    let mut writer = Writer::new(Theme::Light);
    for id in ["hatch-1-2", "hatch-2-2"] {
        let picture = writer.picture(&cell);
        assert!(picture.contains(&format!(r#"id="{id}""#)), "{picture}");
        let rect = picture.split("<rect").last().and_then(|it| it.split('>').next()).unwrap();
        assert!(rect.contains(&format!("url(#{id})")) && rect.matches(" fill=").count() == 1);
        let strokes =
            Vec::from_iter(picture.split("<text ").skip(1).map(|it| it.contains("stroke")));
        assert_eq!(strokes, [true, false]);
    }
}
