//! Works out the Kafka release for a client's property file that a tool such as `kafka-topics` reads in a container.

use crate::shared::prelude::*;
use kraftlint_knowledge::image;
use kraftlint_model::ToolInvocation;

/// Gives each client file without a release the releases of all images whose tools read it. If one of those is unknown, so is the result.
pub(super) fn assign_client_releases(reader: &Reader<'_>, model: &mut Model) {
    let mut releases_by_file: HashMap<FileId, VersionSet> = HashMap::default();
    for tool in &model.tools {
        let Some(first_setting) = tool.settings.as_ref().and_then(|settings| settings.iter().next()) else {
            continue;
        };
        let tool_releases = releases_of_tool(reader, model, tool).unwrap_or_else(VersionSet::all);
        let settings_file = first_setting.name.file();
        let releases = releases_by_file.entry(settings_file).or_insert(VersionSet::NONE);
        *releases = releases.or(tool_releases);
    }

    for client in model.clients.iter_mut().filter(|client| client.kind.scope().is_some()) {
        if let Some(releases) = releases_by_file.get(&client.anchor.file)
            && !releases.is_empty()
            && client.versions == VersionSet::all()
        {
            client.versions = *releases;
        }
    }
}

/// Returns the releases in the tag of the Kafka image that runs `tool`. Returns `None` if the user builds the image, or if its tag
/// names no release since 3.0.
fn releases_of_tool(reader: &Reader<'_>, model: &Model, tool: &ToolInvocation) -> Option<VersionSet> {
    let process = model.process(tool.process()?)?;
    if process.build.is_some() {
        return None;
    }
    let image = image::recognise(process.image.as_ref()?, reader.options_of_process(process).images);
    if image.facts.is_kafka() && image.is_version_from_tag && !image.is_before_3_0 {
        Some(image.versions)
    } else {
        None
    }
}
