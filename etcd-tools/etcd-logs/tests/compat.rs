//! The public types keep the auto traits that they were released with.

#[test]
fn the_reader_keeps_its_auto_traits() {
    fn is_usable_in_catch_unwind<
        T: Send + Sync + std::panic::UnwindSafe + std::panic::RefUnwindSafe,
    >(
        value: T,
    ) -> bool {
        std::panic::catch_unwind(move || drop(value)).is_ok()
    }
    assert!(is_usable_in_catch_unwind(etcd_logs::Reader::default()));
}
