//! Writes a file atomically, such as that of `--out`. `-` is standard output.

use crate::error::CliError;
use crate::files::{PathError, is_dash};
use crate::output;
use std::fs::{self, File, OpenOptions};
use std::io::{self, ErrorKind, Write};
use std::path::Path;

/// Writes `text` to the file given with `--out`, or else to stdout. Both get the same bytes.
pub(crate) fn write_output(out: Option<&Path>, text: &str) -> Result<(), CliError> {
    match out.filter(|path| !is_dash(path)) {
        Some(path) => write(path, &output::visible(text)).map_err(CliError::Out),
        None => {
            output::print(text);
            Ok(())
        }
    }
}

/// Creates or replaces a regular file atomically, so that a full disk leaves the old content.
/// Writes through a symbolic link, a pipe or a device, because a rename would replace it.
pub(crate) fn write(path: &Path, text: &str) -> Result<(), PathError> {
    if path.is_dir() {
        return Err(PathError::new(path, "expected a file, found a directory"));
    }
    let written = match fs::symlink_metadata(path) {
        Ok(metadata) if !metadata.is_file() => fs::write(path, text),
        Ok(metadata) => overwrite(path, text, metadata.permissions()),
        Err(_) => replace(path, text, None),
    };
    match written {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(PathError::new(path, error)),
        _ => Ok(()),
    }
}

/// Replaces an existing regular file, and keeps its permissions.
fn overwrite(path: &Path, text: &str, permissions: fs::Permissions) -> io::Result<()> {
    // A rename would succeed even if the file is read-only.
    OpenOptions::new().write(true).open(path)?;
    replace(path, text, Some(permissions)).or_else(|error| match error.kind() {
        // The file is writable, but its directory is not, or the file is a mount point.
        ErrorKind::PermissionDenied | ErrorKind::ResourceBusy => fs::write(path, text),
        _ => Err(error),
    })
}

/// Writes a temporary file and renames it to `path`.
fn replace(path: &Path, text: &str, permissions: Option<fs::Permissions>) -> io::Result<()> {
    // A file from `tempfile_in` would be readable only by its owner.
    let dir = path.parent().unwrap_or(path);
    let mut file = tempfile::Builder::new().make_in(dir, |path| File::create_new(path))?;
    file.write_all(text.as_bytes())?;
    if let Some(permissions) = permissions {
        file.as_file().set_permissions(permissions)?;
    }
    file.persist(path)?;
    Ok(())
}
