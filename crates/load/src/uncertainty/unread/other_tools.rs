//! The files of deployment tools for which there is no reader.

use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;

/// Reports, baselines and dashboards name settings, too.
pub(crate) fn is_data(name: &str, text: &[u8]) -> bool {
    by_name::extension(name) == "json"
        && !has_any(text, &["\"containerDefinitions\"", "\"AWS::", "\"provisioners\""])
}

/// Opens the source files that describe machines, and whose text `counts`.
pub(crate) fn open_code(reader: &mut Reader<'_>, counts: fn(&[u8]) -> bool) -> Vec<FileId> {
    let projects = reader.files.listed(&|name| by_name::PROVISIONING_PROJECTS.contains(&name));
    if projects.is_empty() {
        return Vec::new();
    }
    let folders: HashSet<&str> = projects.iter().map(|file| path::parent(file)).collect();
    let is_in_project = |file: &String| {
        let folder = path::parent(file);
        let is_usual = matches!(path::file_name(folder), "lib" | "recipes" | "attributes");
        folders.contains(folder) || (is_usual && folders.contains(path::parent(folder)))
    };

    let files = reader.files;
    let mut names = files.listed(&by_name::is_code);
    names.retain(|name| {
        is_in_project(name)
            && reader.content(name).is_ok_and(|text| counts(text.bytes()))
            && !files.is_ignored(name)
    });
    names.iter().filter_map(|name| reader.open(name).ok()).collect()
}
