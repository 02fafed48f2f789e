//! Finds Services whose names keep a container from starting.
//!
//! Kubernetes injects variables for each Service into the pods of its namespace. A Service called `kafka` sets
//! `KAFKA_PORT=tcp://10.0.0.1:9092`, which some images reject and some programs mistake for their own port.

use super::services::{GroupService, GroupServices};
use super::workload::WorkloadObject;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::image::scripts::only_leads_to_entrypoint;
use kraftlint_knowledge::{image, neighbour};
use kraftlint_model::{Process, ServiceLink};
use kraftlint_reading::text::Text;

/// A variable that keeps a container from starting if Kubernetes injects it.
struct HarmfulVariable {
    name: String,
    /// Whether the program reads the variable as its own port, rather than rejecting it.
    is_read_as_port: bool,
}

/// Returns the first Service whose injected `…_PORT` variable keeps `process` from starting.
pub(super) fn find(
    workload: &WorkloadObject<'_>,
    services: &GroupServices<'_>,
    process: &Process,
) -> Option<ServiceLink> {
    // `enableServiceLinks: false` turns the injection off.
    if workload.spec.has("enableServiceLinks") && !workload.spec.is_true("enableServiceLinks") {
        return None;
    }
    let image = process.image.as_ref()?;
    let harmful_variables = harmful_variables(workload, process, image);
    if harmful_variables.is_empty() {
        return None;
    }

    for GroupService { object, service, .. } in services.iter() {
        // Kubernetes injects no variables for a headless Service.
        if service.is_headless || object.namespace() != workload.object.namespace() {
            continue;
        }
        let Some(service_name) = service.name.known_str() else { continue };

        let variable = format!("{}_PORT", service_name.to_ascii_uppercase().replace('-', "_"));
        if let Some(harmful) = harmful_variables.iter().find(|harmful| harmful.name == variable) {
            return Some(ServiceLink {
                variable,
                service: service.name.clone(),
                image: image.clone(),
                is_read_as_port: harmful.is_read_as_port,
            });
        }
    }
    None
}

/// Returns the variables that would break `image`, apart from those that `process` sets itself and so overrides.
fn harmful_variables(workload: &WorkloadObject<'_>, process: &Process, image: &Text) -> Vec<HarmfulVariable> {
    let program = neighbour::of_image(image.as_str());
    let image_facts =
        image::identify(image, workload.group.context.reader.options_of_process(process).images);

    let rejected_by_kafka = image_facts.refused_variables.iter().map(|(name, _)| (*name).to_owned());
    let rejected_by_program = program.into_iter().flat_map(|program| {
        // A refusal without `values` applies to any value, and so also to the injected address.
        let with_any_value = program.refused_settings.iter().filter(|refusal| refusal.values.is_empty());
        with_any_value.map(|refusal| program.variable_for_key(refusal.key))
    });
    let rejected =
        rejected_by_kafka.chain(rejected_by_program).filter(|name| reaches_entrypoint(process, name));
    let mut variables = Vec::from_iter(rejected.map(|name| HarmfulVariable { name, is_read_as_port: false }));

    if let Some(program) = program
        && !may_override_port(process)
    {
        let version = ImageReference::parse(image.as_str()).version_numbers();
        for (name, releases) in program.port_variables {
            // If the tag does not show the release, the variable is not reported.
            if releases.contains(&version) == Some(true) {
                variables.push(HarmfulVariable { name: (*name).to_owned(), is_read_as_port: true });
            }
        }
    }

    variables.retain(|variable| process.variable(&variable.name).is_none());
    variables
}

/// Returns `true` if the image's entrypoint runs and sees `variable` unchanged. A command may, for example, `unset KAFKA_PORT` first.
fn reaches_entrypoint(process: &Process, variable: &str) -> bool {
    !process.has_command()
        || (only_leads_to_entrypoint(process.actions()) && !process.actions().mentions(variable))
}

/// Returns `true` if `process` may set its port in a way that overrides the injected variable.
fn may_override_port(process: &Process) -> bool {
    // Karapace's start script takes the port from the variable for the registry or for the REST proxy.
    let sets_karapace_port = process.has_command()
        && ["KARAPACE_REGISTRY_PORT", "KARAPACE_REST_PORT"]
            .into_iter()
            .any(|name| process.variable(name).is_some());
    process.environment_gap.is_some() || sets_karapace_port
}
