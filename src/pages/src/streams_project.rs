//! The Maven project of the sample Streams applications, which the diagram shows and offers as a download.

use crate::{
    Files,
    error::{Error, read},
};
use std::{fs, path::Path};

/// A JSON object with the text of each file by its path, without Maven's output and hidden files.
pub fn json(project: &Path) -> Result<String, Error> {
    let mut files = Files::new();
    collect(project, "", &mut files)?;
    Ok(serde_json::json!(files).to_string())
}

fn collect(folder: &Path, prefix: &str, files: &mut Files) -> Result<(), Error> {
    let failed = |source| Error::Io { path: folder.to_owned(), source };
    for entry in fs::read_dir(folder).map_err(failed)? {
        let entry = entry.map_err(failed)?;
        let (path, name) = (entry.path(), entry.file_name().to_string_lossy().into_owned());
        if name.starts_with('.') || name == "target" {
            continue;
        }
        if path.is_dir() {
            collect(&path, &format!("{prefix}{name}/"), files)?;
        } else {
            files.insert(format!("{prefix}{name}"), read(&path)?);
        }
    }
    Ok(())
}
