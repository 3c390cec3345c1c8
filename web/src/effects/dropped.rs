//! Reads dropped or chosen files and decides which of them to open together.
use super::lessons::{Loaded, is_scenario_or_trace};
use course::lesson::{Kind, language};
use js_sys::{Array, Promise, Reflect};
use model::action::{FileError, FileErrorKind};
use model::store::run::setup::MAX_TRACE_BYTES;
use model::store::storage::backup;
use model::store::study::lesson::LessonFiles;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    DataTransfer, File, FileList, FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry,
};

/// Maximum number of files in a drop. A lesson has a handful and a whole course a few hundred.
const MAX_FILES: usize = 2_000;

/// The number of bytes that tell whether an oversized file is a trace.
const SNIFFED_BYTES: i32 = 1 << 16;

/// A dropped or chosen file.
pub(crate) struct DroppedFile {
    /// The relative path if it is known, and otherwise the name.
    path: String,
    file: File,
}

/// The contents of a drop or a file picker.
pub(crate) enum Dropped {
    Files(Vec<DroppedFile>),
    /// A file that was chosen to be imported as exported work.
    Work(Vec<DroppedFile>),
    /// Directories, and any files that were dropped with them.
    Entries(Vec<FileSystemEntry>),
}

/// Extracts the contents of a drop event, or returns `None` if it has no files. It must be called
/// while the event is being handled.
pub(crate) fn from_data_transfer(data: &DataTransfer) -> Option<Dropped> {
    let items = data.items();
    let entries: Vec<FileSystemEntry> = (0..items.length())
        .filter_map(|at| items.get(at)?.webkit_get_as_entry().ok().flatten())
        .collect();
    if entries.iter().any(FileSystemEntry::is_directory) {
        return Some(Dropped::Entries(entries));
    }
    let files = from_file_list(&data.files()?);
    (!files.is_empty()).then_some(Dropped::Files(files))
}

/// Converts a file picker's list. The files have relative paths if a folder was chosen.
pub(crate) fn from_file_list(list: &FileList) -> Vec<DroppedFile> {
    let named = |file: File| {
        let path = Reflect::get(&file, &JsValue::from_str("webkitRelativePath"));
        let path = path.ok().and_then(|path| path.as_string()).filter(|path| !path.is_empty());
        let path = path.unwrap_or_else(|| file.name());
        DroppedFile { path, file }
    };
    (0..list.length()).filter_map(|at| list.get(at)).map(named).collect()
}

/// Lists the dropped files that are not hidden, descending into directories. Fails if there are
/// more than [`MAX_FILES`], or if an entry is unreadable.
async fn list_files(dropped: Dropped) -> Result<Vec<DroppedFile>, FileError> {
    let (mut files, mut queue) = match dropped {
        Dropped::Files(files) | Dropped::Work(files) => (files, Vec::new()),
        Dropped::Entries(entries) => (Vec::new(), entries),
    };
    files.retain(|item| !is_hidden(&item.path));
    while files.len() <= MAX_FILES {
        let Some(entry) = queue.pop() else {
            return Ok(files);
        };
        let path = entry.full_path().trim_start_matches('/').to_owned();
        if is_hidden(&path) {
            continue;
        }
        let unreadable = FileError { kind: FileErrorKind::Unreadable, name: name(&path) };
        if entry.is_directory() {
            queue.extend(list_directory(entry.unchecked_into()).await.ok_or(unreadable)?);
        } else {
            let file = resolve_file(entry.unchecked_into()).await.ok_or(unreadable)?;
            files.push(DroppedFile { path, file });
        }
    }
    Err(FileError { kind: FileErrorKind::TooMany, name: String::new() })
}

/// Returns whether a file manager hides the file or one of its directories, such as `.git`.
fn is_hidden(path: &str) -> bool {
    path.split('/').any(|name| name.starts_with('.') || user_files::is_system_file(name))
}

/// Resolves a file system entry to its file.
async fn resolve_file(entry: FileSystemFileEntry) -> Option<File> {
    let mut read = |resolve: js_sys::Function, reject: js_sys::Function| {
        entry.file_with_callback_and_callback(&resolve, &reject);
    };
    JsFuture::from(Promise::new(&mut read)).await.ok()?.dyn_into().ok()
}

/// Lists a directory, or returns `None` if it is unreadable. The browser returns the entries in
/// batches and ends with an empty batch.
async fn list_directory(directory: FileSystemDirectoryEntry) -> Option<Vec<FileSystemEntry>> {
    let reader = directory.create_reader();
    let mut entries = Vec::new();
    loop {
        let mut read = |resolve: js_sys::Function, reject: js_sys::Function| {
            if reader.read_entries_with_callback_and_callback(&resolve, &reject).is_err() {
                let _ = reject.call0(&JsValue::NULL);
            }
        };
        let batch = Array::from(&JsFuture::from(Promise::new(&mut read)).await.ok()?);
        if batch.length() == 0 {
            return Some(entries);
        }
        entries.extend(batch.iter().map(JsCast::unchecked_into));
    }
}

/// What to open from a set of dropped files.
pub(crate) struct Opened {
    pub content: Loaded,
    /// The names of the opened files, if other files were left out.
    pub subset_names: Option<String>,
}

fn file_error(kind: FileErrorKind, file: &File) -> FileError {
    let name = file.name();
    FileError { kind, name }
}

/// Reads a file and decodes it as text. Fails if it is empty, or larger than [`MAX_TRACE_BYTES`].
async fn read_text(file: &File) -> Result<String, FileError> {
    if file.size() > MAX_TRACE_BYTES as f64 {
        let is_trace = read_start(file).await.is_some_and(|start| trace::is_trace(&start));
        let kind = if is_trace { FileErrorKind::TooLarge } else { FileErrorKind::ScriptTooLarge };
        return Err(file_error(kind, file));
    }
    let bytes = JsFuture::from(file.array_buffer()).await;
    match bytes.map(|bytes| backup::decode(js_sys::Uint8Array::new(&bytes).to_vec())) {
        Ok(Ok(text)) if text.trim().is_empty() => Err(file_error(FileErrorKind::Empty, file)),
        Ok(Ok(text)) => Ok(text),
        Ok(Err(error)) => Err(file_error(error.into(), file)),
        Err(_) => Err(file_error(FileErrorKind::Unreadable, file)),
    }
}

async fn read_start(file: &File) -> Option<String> {
    let start = file.slice_with_i32_and_i32(0, SNIFFED_BYTES).ok()?;
    JsFuture::from(start.text()).await.ok()?.as_string()
}

/// Reads files that were dropped or chosen together, and returns them as a lesson, as the merged
/// traces of several machines, or else as one script. Fails if any file is an etcd WAL, if a file
/// that might be needed is empty or unreadable, or if no file is text.
pub(crate) async fn read(dropped: Dropped) -> Result<Opened, FileError> {
    let files = list_files(dropped).await?;
    // If the etcd logs page is available, it opens these files instead.
    let is_wal = |item: &&DroppedFile| item.path.trim_end_matches(".gz").ends_with(".wal");
    if let Some(DroppedFile { file, .. }) = files.iter().find(is_wal) {
        return Err(file_error(FileErrorKind::EtcdWal, file));
    }
    for kind in [Kind::Lesson, Kind::Challenge] {
        let mut scripts =
            files.iter().filter(|item| name(&item.path).eq_ignore_ascii_case(kind.script()));
        let Some(DroppedFile { path, file }) = scripts.next() else {
            continue;
        };
        let script = read_text(file).await?;
        let directory = &path[..path.len() - kind.script().len()];
        let mut texts = Vec::new();
        for DroppedFile { path, file } in &files {
            if let Some(tag) = path.strip_prefix(directory).and_then(text_language) {
                texts.push((tag, read_text(file).await?));
            }
        }
        let id = name(directory.trim_end_matches('/'));
        let lesson = LessonFiles { is_built_in: false, id: id.clone(), kind, script, texts };
        return Ok(Opened {
            content: Loaded::Lesson(lesson),
            subset_names: scripts.next().map(|_| id),
        });
    }
    let is_renamed = |item: &&DroppedFile| {
        let scripts = [Kind::Lesson, Kind::Challenge].map(Kind::script);
        let name = name(&item.path).to_ascii_lowercase();
        name.strip_suffix(".txt").is_some_and(|name| scripts.contains(&name))
    };
    if let Some(DroppedFile { file, .. }) =
        files.iter().find(is_renamed).filter(|_| files.len() > 1)
    {
        return Err(file_error(FileErrorKind::DoubleExtension, file));
    }
    read_script(files).await
}

/// Returns the language tag of a lesson's text. Windows and macOS ignore the case of file names,
/// and an editor may have saved `en.md` as `en.md.txt`.
fn text_language(file: &str) -> Option<String> {
    let file = file.to_ascii_lowercase().replace(".md.txt", ".md");
    language(&file).map(str::to_owned)
}

/// Returns the last part of a path.
fn name(path: &str) -> String {
    path.rsplit('/').next().unwrap_or(path).to_owned()
}

/// Merges the traces among `files`, or else returns the file that is most likely a script.
async fn read_script(files: Vec<DroppedFile>) -> Result<Opened, FileError> {
    let mut opened: Option<(String, String)> = None;
    let mut is_all = true;
    let mut last_error = FileError { kind: FileErrorKind::NoFile, name: String::new() };
    for DroppedFile { path, file } in files {
        let name = name(&path);
        let read = read_text(&file).await;
        match (read, &mut opened) {
            (Ok(text), None) => opened = Some((name, text)),
            (Ok(other), Some((names, text))) if can_merge_traces(text, &other) => {
                *names = format!("{names}, {name}");
                *text = format!("{text}\n{TRACE_HEADER}\n{other}");
            }
            (Ok(text), Some(first))
                if !is_scenario_or_trace(&first.1) && is_scenario_or_trace(&text) =>
            {
                *first = (name, text);
                is_all = false;
            }
            // Such a file could be the script, or the trace of one of the machines.
            (
                Err(
                    error @ FileError {
                        kind: FileErrorKind::Empty | FileErrorKind::Unreadable, ..
                    },
                ),
                _,
            ) => {
                return Err(error);
            }
            (Err(error), _) => (is_all, last_error) = (false, error),
            _ => is_all = false,
        }
    }
    let (names, text) = opened.ok_or(last_error)?;
    Ok(Opened { content: Loaded::Script(text), subset_names: (!is_all).then_some(names) })
}

/// Returns whether both texts are traces and are small enough to merge.
fn can_merge_traces(text: &str, other: &str) -> bool {
    text.len() + other.len() < MAX_TRACE_BYTES && trace::is_trace(text) && trace::is_trace(other)
}

/// The header line inserted between merged traces, because each of them may lack its own.
const TRACE_HEADER: &str = r#"{"trace":"raftglass","version":1,"nodes":[]}"#;
