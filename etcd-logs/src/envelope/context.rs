//! The metadata that is collected while the envelopes of a line are read.
use crate::message::Writer;
use crate::time::Timestamp;

/// The level of a message, if etcd's own format gives it.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Severity {
    /// Any other level, or an unknown one.
    #[default]
    Info,
    Warning,
    Error,
}

/// The metadata that the envelopes of a message provide.
#[derive(Clone, Copy, Default)]
pub(crate) struct Context {
    pub timestamp: Option<Timestamp>,
    /// A hash of the host, pod and container names before the message. It tells the streams of a
    /// file apart.
    pub stream: u64,
    pub severity: Severity,
    /// Whether the log level says that the process is about to exit.
    pub(super) fatal: bool,
    pub(super) writer: Writer,
}

impl Context {
    /// Mixes a name into the stream hash, using FNV-1a's prime.
    pub(super) fn add_stream_name(&mut self, name: &[u8]) {
        for byte in name {
            self.stream = (self.stream ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }
}
