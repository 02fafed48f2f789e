//! Finds settings of a service that conflict with each other or are incomplete (compose-go `loader/validate.go`).
//!
//! Compose only rejects these in enabled services. The form of each single field is checked in `forms`.

use super::field::Field;
use super::merged_files::RawService;
use super::project_loader::ProjectLoader;
use super::scalar;
use super::values::InterpolatedFile;
use crate::size;
use crate::source::Span;
use crate::text::Text;
use crate::yaml::NodeId;

/// The location of a conflict, and the message for it.
type Conflict = (Span, String);

/// Returns the conflicts among the settings of a service.
pub(super) fn find_conflicts(loader: &mut ProjectLoader<'_, '_>, service: &RawService) -> Vec<Conflict> {
    let mut conflicts = Vec::new();
    let mut settings = MergedSettings::default();

    for layer in service.layers.iter().filter(|layer| !layer.is_reset() && can_conflict(layer.field)) {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        if layer.field.name() == "develop" {
            conflicts.extend(check_watch_targets(&values, layer.value.node));
        } else {
            settings.merge(&values, layer.field, layer.value.node);
        }
    }

    conflicts.extend(DUPLICATED_LIMITS.iter().find_map(|limit| limit.check(loader, service)));
    conflicts.extend(settings.check_scale());
    conflicts.extend(settings.check_dockerfile());
    conflicts.extend(settings.check_health_test());
    conflicts
}

fn can_conflict(field: Field) -> bool {
    matches!(field, Field::Scale | Field::Deploy | Field::Build)
        || matches!(field.name(), "healthcheck" | "develop")
}

/// The last value of each setting that is checked after all layers are merged.
#[derive(Default)]
struct MergedSettings {
    scale: Option<Text>,
    replicas: Option<Text>,
    dockerfile: Option<Text>,
    dockerfile_inline: Option<Text>,
    /// The first item of `healthcheck.test`, such as `CMD`.
    health_test_type: Option<Text>,
}

impl MergedSettings {
    /// Overrides the settings that one layer of `field` sets.
    fn merge(&mut self, values: &InterpolatedFile, field: Field, node: NodeId) {
        let get = |key: &str| values.tree().get(node, key).map(|entry| entry.value);
        match field {
            Field::Scale => override_setting(&mut self.scale, values, Some(node)),
            Field::Deploy => override_setting(&mut self.replicas, values, get("replicas")),
            Field::Build => {
                override_setting(&mut self.dockerfile, values, get("dockerfile"));
                override_setting(&mut self.dockerfile_inline, values, get("dockerfile_inline"));
            }
            Field::Healthcheck => {
                if let Some(test) = get("test") {
                    self.health_test_type =
                        values.tree().items(test).first().and_then(|item| values.string(*item));
                }
            }
            _ => {}
        }
    }

    fn check_scale(&self) -> Option<Conflict> {
        let (scale, replicas) = (self.scale.as_ref()?, self.replicas.as_ref()?);
        if scalar::parse_decimal(scale.known_str()?)? == scalar::parse_decimal(replicas.known_str()?)? {
            return None;
        }
        Some((scale.span(), "`scale` and `deploy.replicas` differ".to_owned()))
    }

    fn check_dockerfile(&self) -> Option<Conflict> {
        let (dockerfile, inline) = (self.dockerfile.as_ref()?, self.dockerfile_inline.as_ref()?);
        if dockerfile.as_str().is_empty() || inline.as_str().is_empty() {
            return None;
        }
        Some((inline.span(), "`dockerfile` and `dockerfile_inline` cannot be used together".to_owned()))
    }

    fn check_health_test(&self) -> Option<Conflict> {
        let test_type = self.health_test_type.as_ref()?;
        if matches!(test_type.known_str()?, "CMD" | "CMD-SHELL" | "NONE") {
            return None;
        }
        let message = "the `test` of a health check must start with `CMD`, `CMD-SHELL` or `NONE`";
        Some((test_type.span(), message.to_owned()))
    }
}

/// Replaces `setting` with the scalar at `node`. A missing or null value keeps the earlier one.
fn override_setting(setting: &mut Option<Text>, values: &InterpolatedFile, node: Option<NodeId>) {
    if let Some(node) = node
        && !values.is_null(node)
        && let Some(text) = values.text(node)
    {
        *setting = Some(text);
    }
}

/// Returns a conflict for the first entry of `develop.watch` that needs a `target` but has none.
fn check_watch_targets(values: &InterpolatedFile, develop: NodeId) -> Option<Conflict> {
    let tree = values.tree();
    let triggers = tree.items(tree.get(develop, "watch")?.value);
    let trigger = triggers.iter().find(|trigger| lacks_required_target(values, **trigger))?;
    Some((values.span(*trigger), "this `develop.watch` entry needs a `target`".to_owned()))
}

fn lacks_required_target(values: &InterpolatedFile, trigger: NodeId) -> bool {
    let get = |key: &str| values.tree().get(trigger, key).and_then(|entry| values.text(entry.value));
    if get("target").is_some_and(|target| !target.as_str().is_empty()) {
        return false;
    }

    let Some(action) = get("action") else { return true };
    action.known_str().is_some_and(|action| !matches!(action, "rebuild" | "restart"))
}

/// A resource limit that can be set both in a `field` of the service and in `deploy.resources.<section>.<key>`.
struct DuplicatedLimit {
    field: &'static str,
    section: &'static str,
    key: &'static str,
}

const DUPLICATED_LIMITS: [DuplicatedLimit; 4] = [
    DuplicatedLimit { field: "cpus", section: "limits", key: "cpus" },
    DuplicatedLimit { field: "mem_limit", section: "limits", key: "memory" },
    DuplicatedLimit { field: "mem_reservation", section: "reservations", key: "memory" },
    DuplicatedLimit { field: "pids_limit", section: "limits", key: "pids" },
];

impl DuplicatedLimit {
    /// Returns a conflict if the field is not zero and differs from its counterpart in `deploy`.
    fn check(&self, loader: &mut ProjectLoader<'_, '_>, service: &RawService) -> Option<Conflict> {
        let Self { field, section, key } = self;
        let layer = service.value_layers_by_name(field).next_back()?;
        let text = loader.interpolated_file(layer.value.file, layer.value.scope).text(layer.value.node)?;
        let amount = self.parse_amount(&text)?;

        if amount == 0.0 || amount == self.amount_in_deploy(loader, service)? {
            return None;
        }
        Some((text.span(), format!("`{field}` and `deploy.resources.{section}.{key}` differ")))
    }

    /// Returns the limit in `deploy`, which is zero if the section exists without the key. Returns `None` if there is no such
    /// section, or if the value cannot be parsed.
    fn amount_in_deploy(&self, loader: &mut ProjectLoader<'_, '_>, service: &RawService) -> Option<f64> {
        let mut amount = Some(0.0);
        let mut has_section = false;

        for layer in service.value_layers(Field::Deploy) {
            let values = loader.interpolated_file(layer.value.file, layer.value.scope);
            let tree = values.tree();
            let Some(resources) = tree.get(layer.value.node, "resources") else { continue };
            let Some(section) = tree.get(resources.value, self.section) else { continue };

            has_section = true;
            if let Some(entry) = tree.get(section.value, self.key) {
                amount = values.text(entry.value).and_then(|text| self.parse_amount(&text));
            }
        }
        if has_section { amount } else { None }
    }

    fn parse_amount(&self, text: &Text) -> Option<f64> {
        let written = text.known_str()?;
        if self.field == "cpus" { written.parse().ok() } else { size::parse_docker_size(written) }
    }
}
