//! The names of the host's traced functions. raft-core has such a list for its own.

raft_core::function_names! {
    applyAll, compact_to, entriesToApply, loadSnapshot, Lookup, maybeTriggerSnapshot, Process,
    processMessages, publishEntries, publishSnapshot, readCommits, replayWAL, RestartNode,
    saveSnap, serveChannels, ServeHTTP, snapshot_now, StartNode, startRaft, stepWait,
    stepWithWaitOption;
    kvstore { Propose }
    node { Propose, run, Step }
    raftNode { start }
    raftStorage { Append, ApplySnapshot, Compact, CreateSnapshot, SetHardState }
    snapshotter { SaveSnap }
    transport { Send }
    wal { ReadAll, Save, SaveSnapshot, sync }
}
