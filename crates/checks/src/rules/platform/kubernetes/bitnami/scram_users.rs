//! Whether the chart has its image create SCRAM users.
//!
//! Sources: `KAFKA_KRAFT_BOOTSTRAP_SCRAM_USERS` in the chart's templates, and in the image's `libkafka.sh`.

use super::words::{key, release_of};
use crate::rules::prelude::*;
use knowledge::bitnami_chart::Version;

/// If the node is formatted with `--add-scram` for its enabled mechanisms: what the user edits to choose them.
pub(crate) fn source_of_mechanisms(cx: &Context<'_>, node: &Node) -> Option<String> {
    if let Some(release) = release_of(cx.model, node) {
        let has_sasl = node.settings.get("listener.security.protocol.map")?.value.as_str().contains(":SASL_");
        let creates_users = has_sasl && *release.versions.first()? >= Version::WITH_ROLES;
        return creates_users.then(|| key(release, "sasl.enabledMechanisms"));
    }

    let (_, switch) = node.variable("KAFKA_KRAFT_BOOTSTRAP_SCRAM_USERS")?;
    matches!(switch.as_str(), "true" | "yes").then(|| "sasl.enabled.mechanisms".to_owned())
}
