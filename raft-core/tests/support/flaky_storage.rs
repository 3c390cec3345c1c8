//! A storage whose reads can fail at random. `first_index` and `last_index` never fail, because a
//! real storage keeps them in memory.

use raft_core::{
    Entry, Index, InitialState, MemoryStorage, Prng, Snapshot, Storage, StorageError, Term,
};
use std::borrow::Cow;
use std::cell::RefCell;
use std::io;
use std::ops::{Deref, DerefMut};

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FlakyStorage {
    memory: MemoryStorage,
    /// On average, one in this many reads fails; 0 disables failures.
    pub fail_one_in: u64,
    rng: RefCell<Prng>,
}

impl FlakyStorage {
    /// Runs `read` on the underlying storage, unless this read is chosen to fail.
    fn read<'a, T>(
        &'a self,
        read: impl FnOnce(&'a MemoryStorage) -> Result<T, StorageError>,
    ) -> Result<T, StorageError> {
        if self.fail_one_in != 0 && self.rng.borrow_mut().below(self.fail_one_in) == 0 {
            Err(io::Error::from(io::ErrorKind::InvalidData).into())
        } else {
            read(&self.memory)
        }
    }
}

impl From<MemoryStorage> for FlakyStorage {
    fn from(memory: MemoryStorage) -> Self {
        Self {
            memory,
            fail_one_in: 0,
            rng: RefCell::new(Prng::new(1, 1)),
        }
    }
}

impl Deref for FlakyStorage {
    type Target = MemoryStorage;

    fn deref(&self) -> &MemoryStorage {
        &self.memory
    }
}

impl DerefMut for FlakyStorage {
    fn deref_mut(&mut self) -> &mut MemoryStorage {
        &mut self.memory
    }
}

impl Storage for FlakyStorage {
    fn initial_state(&self) -> Result<InitialState, StorageError> {
        self.read(Storage::initial_state)
    }

    fn entries(
        &self,
        lo: Index,
        hi: Index,
        max_size: u64,
    ) -> Result<Cow<'_, [Entry]>, StorageError> {
        self.read(|memory| memory.entries(lo, hi, max_size))
    }

    fn term(&self, index: Index) -> Result<Term, StorageError> {
        self.read(|memory| memory.term(index))
    }

    fn last_index(&self) -> Result<Index, StorageError> {
        self.memory.last_index()
    }

    fn first_index(&self) -> Result<Index, StorageError> {
        self.memory.first_index()
    }

    fn snapshot(&self) -> Result<Snapshot, StorageError> {
        self.read(Storage::snapshot)
    }
}
