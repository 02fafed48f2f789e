//! Reports what Compose rejects in included files before it merges them with others (compose-go `loader/loader.go`, `loadYamlModel`).

use crate::compose::merged_files::{MergedFiles, TopLevelSection};
use crate::compose::options::ProjectView;
use crate::compose::project_loader::{MergeStage, ProjectLoader};
use crate::compose::{resources, service};
use crate::interpolate::VariableValue;

/// Validates the resources of the `included` files, which were read in `scope`, and reports services without a value.
pub(super) fn validate_included_files(
    loader: &mut ProjectLoader<'_, '_>,
    included: &MergedFiles,
    scope: u32,
) {
    for (section, kind, items) in included.resources() {
        if section == TopLevelSection::Models {
            continue;
        }
        for (name, resource) in items.iter() {
            resources::check(loader, kind, name, resource, MergeStage::Included);
            resources::check_conflicting_names(loader, kind, name, resource, scope);
        }
    }

    report_null_services(loader, included);
    report_configs_from_environment(loader, included, scope);
}

/// Validates each service that is about to be merged with another of the same name, since merging could hide its errors.
pub(super) fn validate_overlapping_services(
    loader: &mut ProjectLoader<'_, '_>,
    included: &MergedFiles,
    earlier_includes: &MergedFiles,
    including_document: &MergedFiles,
) {
    for (name, included_service) in included.services.iter() {
        let earlier_service = earlier_includes.services.get(name);
        if let Some(earlier_service) = earlier_service {
            service::check_at_stage(loader, earlier_includes, name, earlier_service, MergeStage::Included);
        }
        if earlier_service.is_some() || including_document.services.contains(name) {
            service::check_at_stage(loader, included, name, included_service, MergeStage::Included);
        }
    }
}

fn report_null_services(loader: &mut ProjectLoader<'_, '_>, included: &MergedFiles) {
    for (name, service) in included.services.iter().filter(|(_, service)| service.is_null) {
        let values = loader.interpolated_file(service.key.file, service.key.scope);
        if !values.file.is_template {
            let message = format!("the service `{name}` is not a mapping");
            loader.problems.refuse(values.span(service.key.node), Some(name), message);
        }
    }
}

/// Reports each config whose `environment` names a variable that is set, but only in [`ProjectView::Compose`].
///
/// At the end of an include, Compose copies the variable's value into `content` (`loader/environment.go`,
/// `resolveConfigsEnvironment`), and then rejects the config for having both keys.
fn report_configs_from_environment(loader: &mut ProjectLoader<'_, '_>, included: &MergedFiles, scope: u32) {
    for (name, config) in included.configs.iter() {
        for layer in config.layers.iter().filter(|layer| layer.scope == scope) {
            let values = loader.interpolated_file(layer.file, layer.scope);
            if loader.view == ProjectView::Compose
                && let Some(entry) = values.tree().get(layer.node, "environment")
                && let Some(variable) = values.string(entry.value)
                && matches!(values.scope.variables.lookup(variable.as_str()), VariableValue::Set(_))
            {
                let message = format!("config `{name}` has both `environment` and `content`");
                loader.problems.refuse(values.span(entry.value), None, message);
            }
        }
    }
}
