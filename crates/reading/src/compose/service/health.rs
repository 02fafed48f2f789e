//! Reads the `healthcheck` of a service.

use super::fields::last_nested_scalar;
use crate::compose::field::Field;
use crate::compose::merged_files::RawService;
use crate::compose::project::HealthLimits;
use crate::compose::project_loader::ProjectLoader;
use crate::compose::scalar;
use crate::compose::values::InterpolatedFile;
use crate::container::CommandWords;
use crate::yaml::NodeId;

/// The first word of a `test` that disables the health check.
const NO_TEST: &str = "NONE";

/// Returns the last `healthcheck.test`, unless it is `NONE` or any layer sets `disable`.
pub(super) fn test_command(loader: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Option<CommandWords> {
    let mut command = None;
    for layer in raw.value_layers(Field::Healthcheck) {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        if sets_disable(&values, layer.value.node) {
            return None;
        }
        let Some(test) = values.tree().get(layer.value.node, "test") else { continue };
        if !loader.spend_entries(&values, test.value) {
            return None;
        }

        let items = values.tree().items_or_self(&test.value);
        let mut words = Vec::with_capacity(items.len());
        words.extend(items.iter().filter_map(|item| values.text(*item)));
        command = Some(CommandWords { words, span: values.span(test.value) });
    }
    command.filter(|command| command.words.first().is_none_or(|word| word.as_str() != NO_TEST))
}

/// Returns the timing and the retries of the health check, or `None` if the service has no `healthcheck`.
pub(super) fn limits(loader: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Option<Box<HealthLimits>> {
    if !raw.has_field(Field::Healthcheck) {
        return None;
    }
    let mut get = |key| last_nested_scalar(loader, raw, Field::Healthcheck, &[key]);
    Some(Box::new(HealthLimits {
        timeout: get("timeout"),
        interval: get("interval"),
        retries: get("retries"),
        start_period: get("start_period"),
    }))
}

/// Returns `true` if any layer has `disable: true` or `test: NONE`.
pub(super) fn is_disabled(loader: &mut ProjectLoader<'_, '_>, raw: &RawService) -> bool {
    raw.value_layers(Field::Healthcheck).any(|layer| {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        sets_disable(&values, layer.value.node) || has_no_test_marker(&values, layer.value.node)
    })
}

/// Returns `true` if `disable` is any scalar other than false, including one whose value is unknown.
fn sets_disable(values: &InterpolatedFile, healthcheck: NodeId) -> bool {
    let disable = values.tree().get(healthcheck, "disable").and_then(|entry| values.text(entry.value));
    disable.is_some_and(|text| scalar::parse_bool(text.as_str()) != Some(false))
}

/// Returns `true` for `test: NONE` and `test: [NONE]`.
fn has_no_test_marker(values: &InterpolatedFile, healthcheck: NodeId) -> bool {
    let Some(test) = values.tree().get(healthcheck, "test") else { return false };
    let first_word = values.tree().items_or_self(&test.value).first().and_then(|item| values.text(*item));
    first_word.is_some_and(|word| word.as_str() == NO_TEST)
}
