//! Explains why the hosts of an inventory got no nodes, if their template uses a Jinja filter that kraftlint cannot evaluate.

use super::beside::PlaybookResult;
use super::setup::WrittenFile;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_model::{UnreadDeployment, UnreadKind};

/// Returns the first such filter in the property file of a server, as a deployment that was not read.
pub(super) fn find(sources: &Sources, results: &[PlaybookResult]) -> Option<UnreadDeployment> {
    let files = results.iter().flat_map(|result| &result.setups).flat_map(|setup| &setup.files);
    let mut server_files = files.filter(|file| has_server_file_name(file));
    let (place, filter) = server_files.find_map(|file| file.contents.as_ref()?.unknown_filter.as_ref())?;

    let reason = format!("kraftlint cannot evaluate its filter {filter}");
    let kind = UnreadKind::NotRendered { input_kind: "Jinja template", reason, inputs: Vec::new() };
    Some(UnreadDeployment { span: sources.origin(*place), kind })
}

/// Returns `true` for a path such as `server.properties`. The name must decide, because the filter may hide all lines of the file.
fn has_server_file_name(file: &WrittenFile) -> bool {
    let stem = path::file_name(&file.path).strip_suffix(".properties");
    stem.is_some_and(|stem| {
        matches!(stem, "server" | "broker" | "controller") || kafka_signs::mentions_kafka_or_kraft(stem)
    })
}
