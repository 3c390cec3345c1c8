//! Handles interrupts. The first one stops a command after its current runs, and the second one
//! exits immediately.
use crate::outcome::Outcome;
use std::io::{self, IsTerminal};
use std::process;
use std::sync::atomic::{AtomicBool, Ordering};

static INTERRUPTED: AtomicBool = AtomicBool::new(false);

/// Installs the handler for SIGINT, SIGTERM and SIGHUP (Ctrl-C on Windows).
pub(crate) fn install_handler() {
    let handler = || {
        if INTERRUPTED.swap(true, Ordering::Relaxed) {
            process::exit(Outcome::Interrupted as i32);
        }
        // The terminal has printed ^C after the progress bar.
        let begin = if io::stderr().is_terminal() { "\n" } else { "" };
        eprintln!("{begin}interrupted: finishing the current runs; press Ctrl-C again to exit now");
    };
    // Without a handler, an interrupt only loses the summary line: scripts are already written.
    if ctrlc::set_handler(handler).is_err() {
        eprintln!("cannot install the interrupt handler; Ctrl-C will exit immediately");
    }
}

/// Whether an interrupt has been received.
pub(crate) fn was_interrupted() -> bool {
    INTERRUPTED.load(Ordering::Relaxed)
}
