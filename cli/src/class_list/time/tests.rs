use super::*;

#[track_caller]
fn compare(first: &str, second: &str) -> Option<Ordering> {
    let read = |cell| {
        let orders = [DateOrder::Mdy, DateOrder::Ymd];
        orders.into_iter().find_map(|order| Time::parse(cell, order)).expect(cell)
    };
    let (first, second) = (read(first), read(second));
    assert_eq!(first.compare(&second), second.compare(&first).map(Ordering::reverse));
    first.compare(&second)
}

#[test]
fn the_formats_of_common_exports_give_the_same_time() {
    for cell in [
        "2026/12/01 3:00:00 PM",
        "2026/12/01 下午3:00:00",
        "2026/12/01 3:00:00 午後",
        "26年12月1日 15:00",
        "２０２６年１２月１日下午３：００",
        "12/1/26 15:00",
        "Tuesday, 1 December 2026, 3:00 PM",
        "Dienstag, 1. Dezember 2026, 15:00",
        "Dec 1, 2026 at 3:00\u{202f}p.m.",
        "46357,625",
    ] {
        assert_eq!(compare(cell, "2026-12-01 15:00"), Some(Ordering::Equal), "{cell}");
    }
    for cell in [
        "2026-12-01T15:00:00.000Z",
        "2026-12-01T20:30:00+05:30",
        "2026/12/01 11:00:00 下午 GMT+8",
        "Tue Dec 01 2026 10:00:00 GMT-0500 (EST)",
    ] {
        assert_eq!(compare(cell, "2026-12-01 15:00 UTC"), Some(Ordering::Equal), "{cell}");
    }
}

#[test]
fn times_are_ordered_if_no_meaning_of_their_words_changes_the_order() {
    for (earlier, later) in [
        ("12/1/26 12:30 AM", "12/1/26 1:00 AM"),
        ("12/1/26 12:30 PM", "12/1/26 1:00 PM"),
        ("11/1/26 1:50 AM EDT", "11/1/26 1:10 AM EST"),
        ("10/25/26 2:50 MESZ", "10/25/26 2:10 MEZ"),
        ("10/25/26 1:50 GMT+1", "10/25/26 1:10 GMT"),
        ("12/1/26 1:10 em CET", "12/1/26 2:10 em CET"),
        ("12/1/26 11:50 em CET", "12/2/26 12:10 fm CET"),
        ("12/1/26 9:00 JST", "12/3/26 9:00 PST"),
        ("12/1/26", "12/2/26 0:00"),
    ] {
        assert_eq!(compare(earlier, later), Some(Ordering::Less), "{earlier}");
    }
}

#[test]
fn an_unknown_word_or_zone_is_not_guessed() {
    for (first, second) in [
        ("12/1/26 12:30 em CET", "12/1/26 1:10 em CET"),
        ("12/1/26 9:00 fm CET", "12/1/26 1:10 em CET"),
        ("12/1/26 12:30 PTG", "12/1/26 1:10 PTG"),
        ("12/1/26 20:00 PST", "12/2/26 9:00 JST"),
        ("10/25/26 14:50 HAEC", "10/25/26 14:10 HNEC"),
        ("12/1/26", "12/1/26 9:00"),
    ] {
        assert_eq!(compare(first, second), None, "{first}");
    }
}

#[test]
fn a_cell_can_look_like_a_time_without_being_readable() {
    for cell in [
        "10:15",
        "mar. 1 déc. 2026, 10:15",
        "1 déc. 26",
        "1.12.2026 klo 10.15",
        "12/1 11 PM",
        "12月1日",
        "1-Dec",
        "١/١٢/٢٠٢٦",
        "1796130300",
        "20261201130500",
        "30/02/2026",
    ] {
        assert!(looks_like_time(cell), "{cell}");
        assert!(DateOrder::ALL.iter().all(|it| Time::parse(cell, *it).is_none()), "{cell}");
    }
    for cell in ["", "yes", "2026001", "8.57", "7 / 10", "CS 1-2", "WS 2026/27", "5 mins 3 secs"] {
        assert!(!looks_like_time(cell), "{cell}");
    }
}
