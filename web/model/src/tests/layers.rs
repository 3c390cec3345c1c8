//! Checks the one layer of this crate that the compiler does not enforce.
use crate::test_support::sources;
use std::path::Path;

#[test]
fn the_store_uses_nothing_above_it() {
    let src = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    for below in ["action.rs", "store.rs", "store"] {
        for (path, code) in sources(&src.join(below)) {
            for above in ["crate::assets", "crate::keyboard", "crate::view_model"] {
                assert!(!code.contains(above), "{}: {above}", path.display());
            }
        }
    }
}
