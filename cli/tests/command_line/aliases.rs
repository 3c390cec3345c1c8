//! Aliases of script words.
use crate::support::TestDir;
use course::link::Link;

#[test]
fn a_link_keeps_the_aliases_and_fmt_writes_the_standard_names() {
    let dir = TestDir::new("script-aliases");
    dir.write("a.raft", "cluster\nlink 1->2 whole\nexpect stale-answers == 0\n");
    let standard = "cluster\nlink 1->2 up\nexpect stale-reads == 0\n";
    let link = Link::parse(&dir.exits(0, "link a.raft").out).expect("the link is valid");
    assert_eq!(link.script, dir.read("a.raft"));
    dir.exits(0, "fmt a.raft");
    assert_eq!(dir.read("a.raft"), standard);
}
