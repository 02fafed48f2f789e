//! Finds files and templates that contain the settings of a Kafka server, but contribute to no node.

use std::ops::Range;

use super::file_usage::FileUsage;
use super::prose::without_prose;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::shell::pipelines;
use kraftlint_model::{UnreadDeployment, UnreadKind};

/// Returns `file` as an unread deployment if it has server settings, outside of comments and prose, that no reader has used.
pub(super) fn find_in_file(
    reader: &Reader<'_>,
    usage: &FileUsage<'_>,
    file: FileId,
) -> Option<UnreadDeployment> {
    if reader.scripts_in_containers.contains(&file) {
        return None;
    }
    let source = reader.sources.file(file);
    let name = source.name();

    // A script or a pipeline is noted as used for any Kafka command in it, so it may still have unread settings.
    let has_commands = by_name::is_read_as_script(source)
        || (pipelines::checkout_root(name).is_some() && !usage.is_deployment_file(file));
    if usage.is_used(name) && !has_commands {
        return None;
    }

    // Blanking out the prose needs a parse, so the raw text is searched first.
    if find_marker(name, source.bytes()).is_none() || usage.contributes_to_node(file) {
        return None;
    }
    let marker = find_marker(name, &without_prose(reader, file))?;

    let kind = if by_name::is_template(name) { UnreadKind::Template } else { UnreadKind::Settings };
    Some(UnreadDeployment { span: Span::new(file, marker), kind })
}

/// Returns the bytes of the first setting in `text` that only a Kafka server has, if `text` has a second server setting too.
///
/// In the template of a compose file, a Kafka image or a single variable for advertised listeners is enough.
pub(super) fn find_marker(name: &str, text: &[u8]) -> Option<Range<usize>> {
    let first_setting = kafka_signs::first_server_setting(text);
    if first_setting.is_some() || !by_name::is_template(name) {
        return first_setting;
    }

    for line in kafka_signs::lines(text).skip_while(|line| line.text != "services:") {
        let Some((key, value)) = line.key_and_value() else { continue };
        if (key == "image" && kafka_signs::is_server_chart_or_image(value))
            || key.ends_with("_ADVERTISED_LISTENERS")
        {
            return Some(line.range_of(key));
        }
    }
    None
}
