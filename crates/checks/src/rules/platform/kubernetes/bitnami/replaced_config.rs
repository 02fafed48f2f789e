//! KL104 with the chart's value `config`: it looks like a place for more settings, but replaces all of them.

use crate::base::platform::bitnami_release::{key, release_of};
use crate::base::prelude::*;
use kraftlint_knowledge::bitnami_chart;

/// Names that value, so that nobody adds the lost settings one by one.
pub(crate) fn explain(cx: &Context<'_>, found: &mut [Finding]) {
    for finding in found.iter_mut().filter(|finding| finding.code == Code::KL104) {
        point_at_config(cx, finding);
    }
}

fn point_at_config(cx: &Context<'_>, finding: &mut Finding) -> Option<()> {
    let node = cx.model.node(*finding.nodes.first()?)?;
    let release = release_of(cx.model, node)?;
    let role = cx.model.workload_name(node).rsplit('-').next()?;
    let config = release.get(&format!("{role}.config")).or_else(|| release.get("config"))?;
    if node.settings.get("zookeeper.connect").is_some() {
        return None;
    }

    let advice = match bitnami_chart::settings_key(*release.versions.last()?) {
        "extraEnvVars" => "Remove it, and pass its settings as KAFKA_CFG_ variables.".to_owned(),
        adding => format!("Rename the key to {adding}, which adds to them."),
    };
    let message = format!(
        "{} replaces the chart's whole server.properties, so {node} has no process.roles",
        key(release, &config.path)
    );
    let reworded = Finding::new(Code::KL104, config.key, message)
        .label("replaces all settings of the chart")
        .help("Kafka cannot start without the roles, listeners and voters that the chart would write.")
        .advise(advice);

    finding.identity.fingerprint_file.get_or_insert(finding.primary.span.file);
    (finding.message, finding.primary, finding.advice) =
        (reworded.message, reworded.primary, reworded.advice);
    Some(())
}
