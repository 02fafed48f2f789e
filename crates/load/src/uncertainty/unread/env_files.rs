//! Finds env files that nothing reads although they set variables for a node, such as one file for each host or stage.

use std::ops::Range;

use super::file_usage::FileUsage;
use super::open_files::open_matching_files;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, StrippedLine};
use kraftlint_knowledge::image::variable::has_prefix;
use kraftlint_model::{UnreadDeployment, UnreadKind};

/// How many folders above an env file are searched for a file that uses its variables.
const MAX_FOLDER_LEVELS: usize = 3;

/// Returns the unused env files that set a server setting, or a variable that a node or one of the `unread` deployments uses.
pub(super) fn find(
    reader: &mut Reader<'_>,
    model: &Model,
    unread: &[UnreadDeployment],
    usage: &FileUsage<'_>,
) -> Vec<UnreadDeployment> {
    let variables = ServerVariables::collect(&reader.sources, model, unread);
    let is_unused_env_file =
        |name: &str| by_name::is_env_file(name) && !by_name::is_sample(name) && !usage.is_used(name);
    let files = open_matching_files(reader, is_unused_env_file, |name, text| {
        variables.first_assignment(name, text).is_some()
    });

    let mut env_files = Vec::new();
    for file in files {
        let source = reader.sources.file(file);
        if let Some(variable) = variables.first_assignment(source.name(), source.bytes())
            && !usage.contributes_to_node(file)
        {
            env_files.push(UnreadDeployment { span: Span::new(file, variable), kind: UnreadKind::EnvFile });
        }
    }
    env_files
}

/// The variables that are expanded in server settings, such as `ID` in `KAFKA_NODE_ID: ${ID}`.
struct ServerVariables {
    /// Pairs of a folder and a variable. Each use is listed for the folder of its file, and for the parent of that folder.
    uses: HashSet<(String, String)>,
}

impl ServerVariables {
    fn collect(sources: &Sources, model: &Model, unread: &[UnreadDeployment]) -> ServerVariables {
        let node_files = model.nodes.iter().map(|node| node.anchor.file);
        let files: HashSet<FileId> =
            node_files.chain(unread.iter().map(|deployment| deployment.span.file)).collect();

        let mut uses = HashSet::default();
        for file in files {
            let source = sources.file(file);
            if memchr::memchr(b'$', source.bytes()).is_none() {
                continue;
            }

            let folder = path::parent(source.name());
            for name in kafka_signs::lines(source.bytes()).flat_map(StrippedLine::variables_in_server_setting)
            {
                uses.extend(
                    [folder, path::parent(folder)].map(|folder| (folder.to_owned(), name.to_owned())),
                );
            }
        }
        ServerVariables { uses }
    }

    /// Returns the bytes of the first variable name in an env file that is a server setting itself, or is used in one nearby.
    fn first_assignment(&self, env_file: &str, text: &[u8]) -> Option<Range<usize>> {
        for line in kafka_signs::lines(text) {
            let Some((key, _)) = line.key_and_value() else { continue };
            let name = key.trim_start_matches("export ");
            let is_server_setting = has_prefix(name) && line.server_keys().next().is_some();
            if is_server_setting || self.is_used_near(env_file, name) {
                return Some(line.range_of(name));
            }
        }
        None
    }

    fn is_used_near(&self, env_file: &str, name: &str) -> bool {
        let mut folders = path::folders_above(env_file).take(MAX_FOLDER_LEVELS);
        folders.any(|folder| self.uses.contains(&(folder.to_owned(), name.to_owned())))
    }
}
