//! Tests of `raftglass conformance` with etcd's own scripts.
use crate::support::{path_str, raftglass, stdout};
use test_support::corpus;

#[test]
#[ignore = "needs etcd's scripts: set RAFTGLASS_ETCD_SCRIPTS"]
fn all_etcd_scripts_pass() {
    let suites = ["interaction", "quorum", "confchange"];
    let scripts = suites.map(corpus::etcd_scripts).concat();
    let paths = scripts.iter().map(|(path, _)| path_str(path));
    let args: Vec<_> = ["conformance"].into_iter().chain(paths).collect();
    let output = raftglass(&args);
    assert!(output.status.success(), "{}", stdout(&output));
}
