//! Writes into the directory given with `--out`. The user has not named the files in it, so no
//! existing file is replaced.
use crate::files::{self, PathError};
use crate::out_file;
use std::path::{Path, PathBuf};

/// Writes each text to its relative path in `dir`. Writes nothing if one of the files exists.
pub(crate) fn write_all(dir: &Path, texts: &[(String, String)]) -> Result<(), PathError> {
    files::create_dir(dir)?;
    let mut paths = texts.iter().map(|(name, _)| dir.join(name));
    if let Some(path) = paths.find(|path| is_taken(path)) {
        let reason = "the file already exists, so nothing was written; choose a different \
                      directory, or delete the earlier files";
        return Err(PathError::new(&path, reason));
    }
    for (name, text) in texts {
        let path = dir.join(name);
        files::create_dir(path.parent().unwrap_or(dir))?;
        out_file::write(&path, text)?;
    }
    Ok(())
}

/// Returns the first unused path among `STEM.EXTENSION`, `STEM-2.EXTENSION` and so on in `dir`.
pub(crate) fn unused_path(dir: &Path, stem: &str, extension: &str) -> PathBuf {
    let mut path = dir.join(format!("{stem}.{extension}"));
    let mut number = 1;
    while is_taken(&path) {
        number += 1;
        path = dir.join(format!("{stem}-{number}.{extension}"));
    }
    path
}

/// Unlike `Path::exists`, this is also true for a symbolic link whose target is missing.
fn is_taken(path: &Path) -> bool {
    path.symlink_metadata().is_ok()
}
