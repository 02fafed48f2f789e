//! Finds the release of Confluent Platform that cp-ansible installs, and answers the questions that depend on it.

use super::run::PlaybookRun;
use crate::shared::files::ansible_delivery::DeliveredItem;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::version::NamedReleases;
use kraftlint_model::{ReleaseEvidence, ReleaseEvidenceKind};
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaValue};

/// The prefixes of the versions of cp-ansible in which only controllers read the variable `node_id`.
const VERSIONS_WITHOUT_BROKER_NODE_ID: [&str; 2] = ["7.", "8.0"];

/// Returns the release of cp-ansible in the `requirements.yml` nearest to the inventory. By default, it installs the same platform release.
pub(super) fn required_release(run: &mut PlaybookRun<'_, '_, '_>) -> Option<ReleaseEvidence> {
    let inventory_path = run.repository.reader.sources.name(*run.state.inventory.files.first()?).to_owned();
    let mut stems = path::folders_above(&inventory_path).flat_map(|folder| {
        ["requirements", "collections/requirements"].map(|name| path::child(folder, name))
    });
    let file = stems.find_map(|stem| run.repository.find_by_stem(&stem))?;

    let requirements = run.repository.read_yaml(&file);
    let collection = requirements.get("collections")?.as_list().iter().find(|entry| is_cp_ansible(entry))?;
    let version = collection.get("version")?;
    // The version may be a git tag such as `v8.1.0`, or a constraint such as `==8.1.0`.
    parse_release(version.as_str()?.trim_start_matches(['v', '=']), version.place()?)
}

/// Returns `true` if an entry of `requirements.yml` names cp-ansible, by its Galaxy name or by its git URL.
fn is_cp_ansible(collection: &JinjaValue) -> bool {
    let Some(name) = collection.get("name") else { return false };
    name.raw_text() == "confluent.platform" || name.raw_text().contains("cp-ansible")
}

/// Returns the release that the variable `confluent_package_version` names.
pub(super) fn package_release(evaluator: &mut JinjaEvaluator<'_>) -> Option<ReleaseEvidence> {
    let version = evaluator.evaluate_variable("confluent_package_version");
    let place = version.place()?;
    parse_release(version.to_traced_text(place).as_str(), place)
}

fn parse_release(version: &str, place: Span) -> Option<ReleaseEvidence> {
    Some(ReleaseEvidence {
        kind: ReleaseEvidenceKind::Path,
        text: version.to_owned(),
        span: Some(place),
        named: NamedReleases::parse_confluent(version)?,
    })
}

/// Returns whether a broker takes its id from the variable `node_id`, as it does since cp-ansible 8.1, or `None` if that is unknown.
pub(super) fn broker_uses_node_id(
    release: Option<&ReleaseEvidence>,
    is_also_controller: bool,
    evaluator: &mut JinjaEvaluator<'_>,
) -> Option<bool> {
    if let Some(release) = release {
        return Some(!starts_with_any(&release.text, &VERSIONS_WITHOUT_BROKER_NODE_ID));
    }
    // `broker_id` is right for every release, because cp-ansible 8.1 and later stop if it differs from `node_id`.
    if evaluator.evaluate_variable("broker_id").is_defined() == Some(true) {
        return Some(false);
    }
    // On a host with both roles, `node_id` may only be meant for the controller.
    if is_also_controller { None } else { Some(true) }
}

/// Returns the item by which a plan notices that the required release of cp-ansible has changed.
pub(super) fn version_item(release: &ReleaseEvidence) -> Option<DeliveredItem> {
    Some(DeliveredItem::Value {
        name: "cp-ansible version".to_owned(),
        value: Text::decoded(&release.text, release.span?),
    })
}
