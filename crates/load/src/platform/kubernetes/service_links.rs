//! The names of Services become variables in every pod: `KAFKA_PORT` exists if a Service is called `kafka`, and some images refuse it.

use super::services::GroupServices;
use super::workload::WorkloadObject;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::image::scripts::only_leads_to_entrypoint;
use kraftlint_knowledge::{image, neighbour};
use kraftlint_model::{Process, ServiceLink};

/// The first Service because of which a container does not start.
pub(super) fn find(
    workload: &WorkloadObject<'_>,
    services: &GroupServices<'_>,
    process: &Process,
) -> Option<ServiceLink> {
    let is_on = !workload.spec.has("enableServiceLinks") || workload.spec.is_true("enableServiceLinks");
    let refused = Some(refused(workload, process)?).filter(|refused| is_on && !refused.is_empty())?;
    // Headless Services have no variables.
    let mut linked = services.iter().filter(|(object, service)| {
        !service.is_headless && object.namespace() == workload.object.namespace()
    });
    linked.find_map(|(_, service)| {
        let variable = format!("{}_PORT", service.name.known()?.to_ascii_uppercase().replace('-', "_"));
        let (_, is_port) = refused.iter().find(|(name, _)| *name == variable)?;
        Some(ServiceLink {
            variable,
            service: service.name.clone(),
            image: process.image.clone()?,
            is_port: *is_port,
        })
    })
}

/// The variables that its image refuses and that it does not set itself, and whether the program expects its own port in each.
fn refused(workload: &WorkloadObject<'_>, process: &Process) -> Option<Vec<(String, bool)>> {
    let image = process.image.as_ref()?;
    let program = neighbour::of_image(image.as_str());
    let is_set = |name: &str| process.variable(name).is_some();
    let of_kafka = image::identify(image, workload.group.all.reader.options_of_process(process).images)
        .refused_variables
        .iter();
    let of_others = program.into_iter().flat_map(|program| {
        let always = program.refusals.iter().filter(|refusal| refusal.values.is_empty());
        always.map(|refusal| program.variable(refusal.key))
    });
    let reaches_script = |name: &String| {
        !process.has_command()
            || (only_leads_to_entrypoint(process.actions()) && !process.actions().mentions(name))
    };
    let by_script = of_kafka.map(|(name, _)| (*name).to_owned()).chain(of_others).filter(reaches_script);
    let release = ImageReference::parse(image.as_str()).numbers();
    // Karapace's start script takes the port from the variable for its part.
    let may_have_own = process.environment_incomplete.is_some()
        || process.has_command() && ["KARAPACE_REGISTRY_PORT", "KARAPACE_REST_PORT"].into_iter().any(is_set);
    let ports = program
        .into_iter()
        .flat_map(|program| program.port_variables)
        .filter(|(_, of)| !may_have_own && of.has(&release) == Some(true));
    let all = by_script.map(|name| (name, false)).chain(ports.map(|(name, _)| ((*name).to_owned(), true)));
    Some(all.filter(|(name, _)| !is_set(name)).collect())
}
