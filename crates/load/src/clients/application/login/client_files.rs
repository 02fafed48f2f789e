//! Lists the files in which a client may be configured, and tells them apart from the files of brokers and deployments.

use crate::clients::application::mounted_settings::is_settings_file;
use crate::shared::prelude::*;

/// A [`Reader`] with the file lists that the searches for all clients share.
pub(super) struct ClientFiles<'a, 'r> {
    pub(super) reader: &'a mut Reader<'r>,
    server_files: HashSet<FileId>,
    /// All source files, settings files, shell scripts and Dockerfiles. They are listed on first use.
    candidates: Option<Vec<String>>,
}

impl<'a, 'r> ClientFiles<'a, 'r> {
    pub(super) fn new(reader: &'a mut Reader<'r>, model: &Model) -> Self {
        let mut server_files = model.non_kubernetes_files();
        server_files.extend(model.nodes.iter().flat_map(|node| node.files.iter().copied()));
        Self { reader, server_files, candidates: None }
    }

    /// Returns `true` for a file of a node, or of a deployment such as a Compose project. Authentication settings in such a file are
    /// assumed to be those of the brokers.
    pub(super) fn is_server_file(&self, file: FileId) -> bool {
        self.server_files.contains(&file)
    }

    /// Lists the files below `folder` that may configure a client, without tests and third-party code.
    pub(super) fn list_below(&mut self, folder: &str) -> Vec<String> {
        let candidates =
            self.candidates.get_or_insert_with(|| self.reader.files.listed(&may_configure_client));
        path::all_below(candidates, folder)
            .filter(|file| by_name::belongs_to_program(file, folder))
            .cloned()
            .collect()
    }
}

fn may_configure_client(file_name: &str) -> bool {
    by_name::is_supported_source_code(file_name)
        || is_settings_file(file_name)
        || by_name::has_sh_extension(file_name)
        || by_name::dockerfile_variant(file_name).is_some()
}
