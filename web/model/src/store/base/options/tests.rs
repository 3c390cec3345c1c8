//! Tests which options are accepted and how invalid ones are reported.
use super::*;
use crate::action::Run;
use crate::i18n::keys;
use crate::store::Store;
use crate::view_model;

/// Returns the texts of the notices that the app shows for one option.
fn notices(name: &str, value: &str) -> Vec<String> {
    let store = Store::with_options(&[(name, value)]);
    let shown = view_model::page::notices::notices(store.scene(), &store.view);
    shown.into_iter().map(|notice| notice.text).collect()
}

#[test]
fn a_bad_option_shows_a_notice_and_the_default_cluster_still_opens() {
    for (name, value, key) in [
        ("nodes", "300", keys::OPTION_NODES),
        ("nodes", "-1", keys::OPTION_NODES),
        ("nodes", "3.5", keys::OPTION_NODES),
        ("seed", "abc", keys::OPTION_SEED),
        ("scenario", "<img src=x>", keys::OPTION_SCENARIO),
        ("probe", "guess", keys::OPTION_CHOICE),
        ("theme", "pink", keys::OPTION_CHOICE),
        ("locale", "tlh", keys::OPTION_CHOICE),
        ("depth", "deep", keys::OPTION_CHOICE),
        ("speed", "1000", keys::OPTION_SPEED),
        ("speed", "-1", keys::OPTION_SPEED),
        ("speed", "1/0", keys::OPTION_SPEED),
        ("speed", "1/128", keys::OPTION_SPEED),
        ("nodez", "3", keys::OPTION_UNKNOWN),
        ("step", "-1", keys::OPTION_STEP),
        ("mark", "nowhere", keys::OPTION_START),
        ("panes", "logs pictures", keys::OPTION_PANE),
        ("controls", "some", keys::OPTION_CHOICE),
        ("readonly", "perhaps", keys::OPTION_CHOICE),
        ("autoplay", "never", keys::OPTION_CHOICE),
    ] {
        let store = Store::with_options(&[(name, value)]);
        assert_eq!(store.notice_keys(), [key], "{name}={value}");
        assert_eq!(store.lab().nodes().len(), 3);
    }
}

#[test]
fn lms_and_tracking_parameters_are_ignored() {
    for name in [
        "utm_source",
        "fbclid",
        "gclid",
        "lti_message_hint",
        "id",
        "key",
        "lesson_id",
        "sesskey",
        "v",
        "ref",
        "_ga",
    ] {
        assert_eq!(notices(name, "1"), [""; 0], "{name}");
    }
    let text = notices("scenaro", "figure-8").concat();
    assert_eq!(text, "scenaro: did you mean scenario?");
}

#[test]
fn a_legacy_lesson_number_shows_a_notice() {
    let mut store = Store::with_options(&[("lesson", "11")]);
    store.reduce(Run::Reset);
    let notice = &store.view.notices.list()[0];
    assert_eq!(
        Locale::EN.format(notice.key, &notice.args),
        "The lessons were renumbered: lesson=11 opens what is now lesson 14. To open the current lesson 11, use lesson=11-snapshots-and-compaction."
    );
    for clear in ["08", "17", "11-snapshots-and-compaction", "11-partitions-prevote-checkquorum"] {
        assert_eq!(notices("lesson", clear), [""; 0], "{clear}");
    }
}

#[test]
fn selecting_panes_or_controls_switches_to_the_embed_layout() {
    for (name, value, is_embedded) in
        [("panes", "logs", true), ("controls", "mini", true), ("controls", "full", false)]
    {
        let store = Store::with_options(&[(name, value)]);
        assert_eq!(store.view.embed.is_embedded, is_embedded, "{name}={value}");
    }
}

#[test]
fn the_progress_pane_is_filled_at_every_depth() {
    for depth in ["paper", "etcd"] {
        let store = Store::with_options(&[("panes", "progress"), ("depth", depth)]);
        assert_eq!(
            view_model::inspect::progress::progress(store.scene(), &store.selection).len(),
            1,
            "{depth}"
        );
    }
}

#[test]
fn the_notice_for_300_nodes_names_the_number_in_use() {
    let text = notices("nodes", "300").concat();
    assert_eq!(text, "nodes=300: expected 1 to 9 nodes; using 3");
}

#[test]
fn good_options_are_applied() {
    let options = [
        ("nodes", "5"),
        ("seed", "9"),
        ("theme", "dark"),
        ("locale", "zh-CN"),
        ("depth", "paper"),
        ("speed", "0.25"),
        ("probe", "decrement"),
    ];
    let store = Store::with_options(&options);
    assert!(store.view.notices.list().is_empty());
    assert_eq!(store.lab().nodes().len(), 5);
    assert_eq!(store.lab().seed(), 9);
    assert_eq!(store.lab().probe(), ProbeStrategy::Decrement);
    assert_eq!(store.view.prefs.theme, Theme::Dark);
    assert_eq!(store.locale(), Locale::ZH);
    assert_eq!(store.view.prefs.depth, Depth::Paper);
    assert_eq!(store.playback.speed(&store.run).label(), "1/4×");
}

/// etcd panics when it is asked to remove the last voter. The first release did not simulate that
/// panic, so a link from that release can now replay differently.
#[test]
fn a_link_whose_run_diverges_opens_with_a_notice() {
    let start =
        "cluster nodes=1 clock=off\ncampaign 1\nstabilize\npropose-conf-change 1 r1\nstabilize\n";
    for (rest, runs) in
        [("mark end\n", true), ("propose 1 x=1\n", false), ("expect up(1)\nrestart 1\n", false)]
    {
        let link = Link { script: format!("{start}{rest}"), ..Link::default() };
        let store =
            Store::with_options(&[("link", &link.encode().expect("the run fits in a link"))]);
        let nodes = store.lab().nodes();
        assert_eq!((nodes.len(), nodes[0].log.last), (1, 2), "{rest}");
        let shown = store.notice_keys();
        assert_eq!(shown.is_empty(), runs, "{rest}: {shown:?}");
        assert!(runs || shown == [keys::NOTICE_LINK_DEPARTS], "{rest}: {shown:?}");
    }
}

#[test]
fn a_speed_can_be_written_as_the_app_shows_it() {
    for (value, label) in [("1/64", "1/64×"), ("1/4×", "1/4×"), ("2x", "2×")] {
        let store = Store::with_options(&[("speed", value)]);
        assert_eq!(store.playback.speed(&store.run).label(), label);
        assert_eq!(store.notice_keys(), []);
    }
}
