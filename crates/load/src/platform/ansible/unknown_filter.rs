//! Why the hosts of an inventory got no nodes, if their template depends on a filter that is not known.

use super::beside::PlaybookResult;
use super::setup::WrittenFile;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_model::{UnreadDeployment, UnreadKind};

pub(super) fn find(sources: &Sources, results: &[PlaybookResult]) -> Option<UnreadDeployment> {
    let files = results.iter().flat_map(|played| &played.setups).flat_map(|setup| &setup.files);
    let mut contents = files.filter(|file| is_for_server(file)).filter_map(|file| file.contents.as_ref());
    let (place, name) = contents.find_map(|filled| filled.unknown_filter.as_ref())?;

    let reason = format!("kraftlint cannot evaluate its filter {name}");
    let form = UnreadKind::NotRendered { what: "Jinja template", reason, inputs: Vec::new() };
    Some(UnreadDeployment { span: sources.origin(*place), form })
}

/// Its lines are unknown, so only its path tells.
fn is_for_server(file: &WrittenFile) -> bool {
    let stem = path::file_name(&file.path).strip_suffix(".properties");
    stem.is_some_and(|stem| {
        matches!(stem, "server" | "broker" | "controller") || kafka_signs::says_kafka(stem)
    })
}
