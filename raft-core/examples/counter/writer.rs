//! Writes records to the disk, either directly or on an append thread so that messages need not
//! wait for the disk.

use super::Result;
use super::disk::Disk;
use super::server::Server;
use raft_core::{LOCAL_APPEND_THREAD, LOCAL_APPLY_THREAD, Message, Ready, Responses};
use std::mem;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::thread::{self, JoinHandle};

/// How a server writes to its disk.
pub(crate) enum Writer {
    /// The server waits until a record is saved.
    Direct(Disk),
    /// A thread saves the records in order, and sends back those that have responses to deliver.
    Thread {
        /// Sends records to the thread. It is `None` once the server is shutting down.
        records: Option<Sender<Message>>,
        /// Receives the saved records that have responses.
        saved: Receiver<Message>,
        /// Number of records with responses that the thread has not sent back yet.
        waiting: usize,
        thread: Option<JoinHandle<()>>,
    },
}

impl Drop for Writer {
    /// Joins the thread, so that the file cannot be reopened while it is still being written.
    fn drop(&mut self) {
        if let Self::Thread {
            records, thread, ..
        } = self
        {
            drop(records.take());
            let _ = thread.take().map(JoinHandle::join);
        }
    }
}

impl Writer {
    /// Takes over `disk`, and spawns the append thread if `async_writes` is true.
    pub(crate) fn new(mut disk: Disk, async_writes: bool) -> Self {
        if !async_writes {
            return Self::Direct(disk);
        }
        let (records, to_save) = channel::<Message>();
        let (done, saved) = channel();
        let thread = thread::spawn(move || {
            for record in to_save {
                // Stop after an error, because the next response would also acknowledge this
                // record.
                if let Err(error) = disk.save(&record) {
                    return eprintln!("the disk failed: {error}");
                }
                if !record.responses.is_empty() && done.send(record).is_err() {
                    return;
                }
            }
        });
        Self::Thread {
            records: Some(records),
            saved,
            waiting: 0,
            thread: Some(thread),
        }
    }

    /// Saves a record, or queues it for the thread.
    pub(crate) fn save(&mut self, record: &Message) -> Result<()> {
        match self {
            Self::Direct(disk) => disk.save(record),
            Self::Thread {
                records, waiting, ..
            } => {
                *waiting += usize::from(!record.responses.is_empty());
                let records = records.as_ref().ok_or("the server ends")?;
                Ok(records.send(record.clone())?)
            }
        }
    }

    /// Waits for the next saved record that has responses. Returns `None` if none is outstanding.
    fn next_saved(&mut self) -> Result<Option<Message>> {
        match self {
            Self::Thread { saved, waiting, .. } if *waiting > 0 => {
                *waiting -= 1;
                Ok(Some(saved.recv()?))
            }
            _ => Ok(None),
        }
    }
}

impl Server {
    /// Handles a `Ready` with asynchronous writes: records its confirmed reads, queues its write
    /// for the append thread and applies its committed entries. `advance` is not called. Returns
    /// the messages for other nodes.
    pub(crate) fn handle_async_ready(&mut self, mut ready: Ready) -> Result<Vec<Message>> {
        self.reads.append(&mut ready.read_states);
        let mut others = Vec::new();
        for message in mem::take(&mut ready.messages) {
            match message.to {
                LOCAL_APPEND_THREAD => self.writer.save(&message)?,
                LOCAL_APPLY_THREAD => {
                    self.apply(&message.entries)?;
                    others.extend(self.step_own_responses(message.responses));
                }
                _ => others.push(message),
            }
        }
        Ok(others)
    }

    /// Waits for the append thread's outstanding writes and reports them to the Raft node. Returns
    /// the messages for other nodes that were waiting for those writes.
    pub(crate) fn wait_for_disk(&mut self) -> Result<Vec<Message>> {
        let mut others = Vec::new();
        while let Some(record) = self.writer.next_saved()? {
            self.on_saved(&record)?;
            others.extend(self.step_own_responses(record.responses));
        }
        Ok(others)
    }

    /// Steps the responses addressed to this node, and returns those for other nodes.
    fn step_own_responses(&mut self, responses: Responses) -> Vec<Message> {
        let mut others = Vec::new();
        for response in responses {
            if response.to == self.raft.raft().id() {
                // This fails if the member was removed meanwhile, which is harmless.
                let _ = self.raft.step(response);
            } else {
                others.push(response);
            }
        }
        others
    }
}
