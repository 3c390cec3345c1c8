//! The procedures in `docs/own-etcd.md` are generated from the text that the tools print.
//! `UPDATE_EXPECT=1 cargo test -p raftglass wal::manual` updates them.
use catalogues::procedure::{self, Procedure};
use expect_test::expect_file;

const PAGE: &str = include_str!("../../../../docs/own-etcd.md");
const START: &str = "<!-- procedure: ";
const END: &str = "<!-- end of procedure -->";
const WIDTH: usize = 120;

fn procedures(name: &str) -> &'static [Procedure] {
    use procedure::{BACK_UP_DIRECTORIES, FORCE_NEW_CLUSTER, SNAPSHOT_AFTER_FORCE};
    match name {
        "connect" => &[procedure::CONNECT],
        "check" => &[procedure::CHECK_AND_BACK_UP],
        "replace" => &[procedure::REPLACE_MEMBERS],
        "force" => &[BACK_UP_DIRECTORIES, FORCE_NEW_CLUSTER, SNAPSHOT_AFTER_FORCE],
        "choose" => &[BACK_UP_DIRECTORIES, procedure::CHOOSE_FILE],
        "restore" => &[procedure::RESTORE],
        "compact" => &[procedure::COMPACT],
        _ => panic!("there is no procedure named {name}"),
    }
}

/// Wraps `text` after a list marker. A command stays on one line, so that it can be copied.
fn wrap(marker: &str, text: &str) -> String {
    let mut is_in_command = false;
    let words = text.split(|character| {
        is_in_command ^= character == '`';
        character == ' ' && !is_in_command
    });
    let (mut wrapped, mut line) = (String::new(), marker.to_owned());
    for word in words {
        let has_words = line.len() > marker.len();
        if has_words && line.chars().count() + word.chars().count() > WIDTH {
            wrapped.extend([line.trim_end(), "\n"]);
            line = " ".repeat(marker.len());
        }
        line.extend([word, " "]);
    }
    wrapped + line.trim_end() + "\n"
}

fn markdown(name: &str) -> String {
    match &procedures(name).concat()[..] {
        [only] => wrap("", only.en),
        steps => {
            (1..).zip(steps).map(|(number, step)| wrap(&format!("{number}. "), step.en)).collect()
        }
    }
}

#[test]
fn the_manual_has_the_current_procedures() {
    let mut parts = PAGE.split(START);
    let mut page = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, _) = part.split_once(" -->").expect("the comment is closed");
        let (_, rest) = part.split_once(END).expect("the procedure ends");
        page += &format!("{START}{name} -->\n\n{}\n{END}{rest}", markdown(name));
    }
    expect_file!["../../../../docs/own-etcd.md"].assert_eq(&page);
}
