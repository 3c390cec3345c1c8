//! Recordings of real clusters and their stories. `UPDATE_EXPECT=1 cargo test -p etcd-logs` updates `recordings.txt`;
//! `record.sh` shows what was done to each cluster.
mod support;

use etcd_logs::Language;
use expect_test::expect_file;
use support::{files, read, recordings, summary};

#[test]
fn every_recording_gives_its_story() {
    let mut text = String::new();
    for folder in recordings() {
        let reader = read(&files(&folder));
        assert_eq!(reader.progress().unread, 0, "{}", folder.display());
        let name = folder.file_name().expect("a name").to_string_lossy();
        let story = reader.story();
        let answer = story.summary(Language::English);
        text += &format!("== {name}\n{answer}\n{}\n", summary(&story));
    }
    expect_file!["recordings.txt"].assert_eq(&text);
}
