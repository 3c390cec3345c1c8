//! The metadata that is collected while the envelopes of a line are read.
use crate::message::Writer;
use crate::time::Timestamp;

/// The level of a message, if etcd's own format gives it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Severity {
    /// Any other level, or an unknown one.
    #[default]
    Info,
    Warning,
    Error,
}

/// The metadata that the envelopes of a message provide.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Context {
    pub timestamp: Option<Timestamp>,
    /// A hash of the host, pod and container names before the message. It tells the streams of a
    /// file apart.
    pub stream: u64,
    /// A hash of the syslog tag, such as `etcd[15030]`, or 0 if the line has none.
    pub process: u64,
    pub severity: Severity,
    /// Whether the message directly follows etcd's syslog tag. Before 3.4, etcd writes to the
    /// journal in this way, so that even a fatal message shows no level.
    pub lacks_level: bool,
    /// Whether the log level says that the process is about to exit.
    pub(super) fatal: bool,
    pub(super) writer: Writer,
}

impl Context {
    pub(super) fn add_stream_name(&mut self, name: &[u8]) {
        self.stream = extend_hash(self.stream, name);
    }

    pub(super) fn set_process(&mut self, tag: &[u8]) {
        self.process = extend_hash(0, tag);
    }
}

/// Mixes a name into a hash, using FNV-1a's prime.
fn extend_hash(hash: u64, name: &[u8]) -> u64 {
    let mix = |hash: u64, byte: &u8| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
    name.iter().fold(hash, mix)
}
