//! Selects the files of deployment tools for which kraftlint has no reader, such as CloudFormation, Pulumi and Chef.

use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;

/// Returns `true` for a JSON file that is not for Amazon ECS, CloudFormation or Packer.
///
/// Reports, baselines and dashboards also name Kafka's settings, but deploy nothing.
pub(crate) fn is_json_data(name: &str, text: &[u8]) -> bool {
    by_name::extension(name) == "json"
        && !contains_any_word(text, &["\"containerDefinitions\"", "\"AWS::", "\"provisioners\""])
}

/// Opens and returns the source files of Pulumi, CDK and Chef projects whose text passes `content_matches`, unless git ignores them.
pub(crate) fn open_provisioning_code(
    reader: &mut Reader<'_>,
    content_matches: fn(&[u8]) -> bool,
) -> Vec<FileId> {
    let files = reader.files;
    let project_files = files.listed(&|name| by_name::PROVISIONING_PROJECTS.contains(&name));
    if project_files.is_empty() {
        return Vec::new();
    }
    let project_folders: HashSet<&str> = project_files.iter().map(|file| path::parent(file)).collect();

    let mut names = files.listed(&by_name::is_supported_source_code);
    names.retain(|name| {
        is_in_project(name, &project_folders)
            && reader.content(name).is_ok_and(|content| content_matches(content.bytes()))
            && !files.is_ignored(name)
    });
    names.iter().filter_map(|name| reader.open(name).ok()).collect()
}

/// Returns `true` if `file` is directly in one of the `project_folders`, or in a subfolder where the CDK or Chef keeps code.
fn is_in_project(file: &str, project_folders: &HashSet<&str>) -> bool {
    let folder = path::parent(file);
    let is_code_subfolder = matches!(path::file_name(folder), "lib" | "recipes" | "attributes");
    project_folders.contains(folder) || (is_code_subfolder && project_folders.contains(path::parent(folder)))
}
