//! Finds the source file in which an application configures its Kafka client.

use super::client_files::ClientFiles;
use crate::clients::application::code_files::{
    MAX_CODE_BYTES, bind_source, build_context, files_worth_reading,
};
use crate::clients::application::code_settings::{self, CodeSettings};
use crate::shared::prelude::*;

#[derive(Default)]
pub(super) struct CodeSettingsSearch {
    /// The files that are known to have no client settings. They are cached, because many services may be built from one folder.
    files_without_settings: HashSet<FileId>,
}

impl CodeSettingsSearch {
    /// Returns the only source file of `client` that has client settings, and those settings. Returns `None` if several files have any.
    pub(super) fn find(
        &mut self,
        files: &mut ClientFiles<'_, '_>,
        model: &Model,
        client: &Client,
    ) -> Option<(FileId, CodeSettings)> {
        let paths = match client.process {
            Some(process_ref) => container_source_files(files, model.process(process_ref)?),
            None => client.files.iter().map(|file| files.reader.sources.name(*file).to_owned()).collect(),
        };
        let paths = files_worth_reading(files.reader, paths);

        let mut with_settings = paths.iter().filter_map(|path| self.read_settings(files, path));
        let first = with_settings.next()?;
        with_settings.next().is_none().then_some(first)
    }

    /// Returns the client settings in one file, or `None` if it has none.
    fn read_settings(
        &mut self,
        files: &mut ClientFiles<'_, '_>,
        path: &str,
    ) -> Option<(FileId, CodeSettings)> {
        let file = files.reader.open(path).ok()?;
        if files.is_server_file(file) || self.files_without_settings.contains(&file) {
            return None;
        }

        let code = files.reader.code(file);
        if code.as_str().len() <= MAX_CODE_BYTES && code_settings::may_contain_settings(code.as_str()) {
            let in_code = code_settings::find(&code);
            if !in_code.settings.is_empty() {
                return Some((file, in_code));
            }
        }

        self.files_without_settings.insert(file);
        None
    }
}

/// Lists the source files in the build context and the bind mounts of a container, sorted by path.
fn container_source_files(files: &mut ClientFiles<'_, '_>, process: &Process) -> Vec<String> {
    let folders = build_context(process).into_iter().chain(process.mounts.iter().filter_map(bind_source));
    let mut paths: Vec<String> = folders.flat_map(|folder| files.list_below(folder)).collect();
    paths.retain(|path| by_name::is_supported_source_code(path));
    paths.order();
    paths.dedup();
    paths
}
