//! The containers of a workload, as the processes of its instances.

use std::cell::LazyCell;
use std::sync::Arc;

use super::services::GroupServices;
use super::substitution;
use super::workload::{self, WorkloadObject, is_kafka};
use super::{bitnami, ordinals, variables, volumes};
use crate::platform::copies;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::certificate;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::image::scripts::{may_read_from, only_leads_to_entrypoint};
use kraftlint_knowledge::image::variable::without_prefix;
use kraftlint_knowledge::image::{self, ImageFacts};
use kraftlint_model::{Endpoint, EndpointKind, Instance, Networking, ProcessPhase};
use kraftlint_reading::budget::beyond;
use kraftlint_reading::container::{CommandWords, OtherOption};
use kraftlint_reading::{comments, jinja};

/// The processes of each instance. `is_scaled`: an autoscaler changes the number of its pods.
pub(super) fn of<'m>(
    workload: &'m WorkloadObject<'m>,
    services: &GroupServices<'m>,
    is_scaled: bool,
    left_out: &mut Vec<InputGap>,
) -> Vec<Vec<Process>> {
    let WorkloadObject { group, object, name, main, .. } = workload;
    let may_scale =
        group.patches().any(|overlay| overlay.may_scale(object)) || is_scaled && is_kafka(group, main);
    let count = if may_scale { Some(Text::hole(name.span())) } else { object.root.text("spec.replicas") };
    let mut ordinals = ordinals::of(workload, count.as_ref());
    let shared = Arc::new(kraftlint_model::Workload::new(name.clone(), count));
    let numbered =
        |ordinal| Arc::new(instance(workload, services, Instance::copy_of(Arc::clone(&shared), ordinal)));

    let bytes_of_pod = || copies::bytes_of_process(&main_in(workload, &numbered(None)));
    if let Err(limit) = copies::afford(group.all.budget, ordinals.len(), bytes_of_pod) {
        let place = object.root.span("spec.replicas").unwrap_or(name.span());
        left_out.push(beyond(limit, place, "the pods of this StatefulSet were not checked individually"));
        ordinals = vec![None];
    }

    let mut instances = ordinals.into_iter().map(numbered);
    // What runs beside the main container is the same in each pod, so only the first one has it.
    let first = instances.next().map(|instance| all_in(workload, &instance));
    first.into_iter().chain(instances.map(|instance| vec![main_in(workload, &instance)])).collect()
}

fn main_in<'m>(workload: &'m WorkloadObject<'m>, instance: &Arc<Instance>) -> Process {
    let WorkloadObject { group, object, name, spec, main, .. } = workload;
    let named = |phase| Process::named(name.clone(), object.file(), Arc::clone(instance), phase);
    let mut found = process(workload, main, named(ProcessPhase::Main));
    if is_kafka(group, main) && !group.has_patches() {
        let first = spec.items("initContainers").iter().filter(|container| !container.has("restartPolicy"));
        found.preparations =
            first.map(|container| process(workload, container, named(ProcessPhase::Init))).collect();
    }
    found
}

fn all_in<'m>(workload: &'m WorkloadObject<'m>, instance: &Arc<Instance>) -> Vec<Process> {
    let WorkloadObject { group, object, name, spec, main, .. } = workload;
    let own_name = |container: &YamlValue| container.text("name").filter(|own| own.as_str() != name.as_str());
    let running = workload.containers.iter().filter_map(|container| {
        if std::ptr::eq(*container, *main) {
            return Some(main_in(workload, instance));
        }
        let named =
            Process::named(own_name(container)?, object.file(), Arc::clone(instance), ProcessPhase::Sidecar);
        Some(process(workload, container, named))
    });

    // Add the init containers that query Kafka, unless a sidecar may answer on `localhost` or a patch may
    // change the address.
    let first = spec.items("initContainers");
    let may_ask = (object.kind.as_str().ends_with("Job") || !is_kafka(group, main))
        && !first.iter().any(|container| container.has("restartPolicy"))
        && !group.has_patches();
    if !may_ask {
        return running.collect();
    }

    let tools = first.iter().filter_map(|container| {
        // Many pods have an init container with the same name.
        let own = own_name(container)?;
        let name = Text::decoded(format!("{}/{own}", object.name()), own.span());
        let tool = process(
            workload,
            container,
            Process::named(name, object.file(), Arc::clone(instance), ProcessPhase::Init),
        );
        let script = tool.actions();
        let asks = script
            .commands
            .iter()
            .any(|command| command.hosts.is_empty() && command.mentions("--bootstrap-server"));
        asks.then_some(tool)
    });
    running.chain(tools).collect()
}

fn instance<'m>(
    workload: &WorkloadObject<'m>,
    services: &GroupServices<'m>,
    mut instance: Instance,
) -> Instance {
    let WorkloadObject { object, name, spec, .. } = workload;
    // A Service decides which ports others see.
    instance.ports_incomplete = true;
    if spec.is_true("hostNetwork") {
        instance.networking = Networking::Host(Text::decoded("host", name.span()));
    } else {
        instance.networking = Networking::Flat;
        instance.endpoints = services.endpoints(object, &instance);
    }
    instance.endpoints.push(Endpoint { host: name.clone(), kind: EndpointKind::Workload, network: None });
    for alias in spec.items("hostAliases") {
        instance
            .extra_hosts
            .extend(alias.texts("hostnames").into_iter().filter_map(|host| Some((host, alias.text("ip")?))));
    }
    instance
}

/// Fills in what a container says.
fn process<'m>(workload: &'m WorkloadObject<'m>, container: &'m YamlValue, mut process: Process) -> Process {
    let is_kafka = is_kafka(workload.group, container);
    let (mut environment, is_all) = variables::environment(workload, &process.instance, container);
    let word = |word: &Text| {
        let word = jinja::with_holes(&variables::in_word(word, &environment, is_all));
        // In a script, variables are the shell's.
        let is_setting = word.as_str().contains('=') && !word.as_str().contains(char::is_whitespace);
        let is_own = |name: &str| environment.iter().any(|variable| variable.name.as_str() == name);
        if is_setting { substitution::in_pod(&word, is_own) } else { word }
    };
    let words = |key: &str| {
        container.words(key).map(|all| CommandWords { words: all.words.iter().map(word).collect(), ..all })
    };
    process.image = container.text("image");
    process.build = workload::build(workload.group, container).cloned().map(Box::new);
    (process.entrypoint, process.command) = (words("command"), words("args"));
    process.mounts = volumes::of(workload, container).flat_map(volumes::MountedVolume::mounts).collect();
    if is_kafka || process.phase == ProcessPhase::Init {
        substitute_files(workload, &environment, &mut process.mounts);
    }
    process.shared_volumes =
        volumes::of(workload, container).filter_map(|mounted| mounted.shared()).collect();
    let empty =
        volumes::of(workload, container).filter(|mounted| is_kafka && mounted.starts_empty(container));
    process.empty_folders = empty.map(|mounted| mounted.target).collect();
    process
        .other_options
        .extend(container.text("workingDir").map(|folder| OtherOption::new("workingDir", folder)));
    process.memory = container.text("resources.limits.memory");
    process.user = user(workload.spec, container);
    process.read_only = container.text("securityContext.readOnlyRootFilesystem");
    process.is_prepared = workload.spec.has("initContainers");
    // The script may give each pod another value.
    let has_unknown_script =
        is_kafka && process.build.is_none() && workload::has_own_entrypoint(workload.group, container);
    for variable in &mut environment {
        let is_assigned = process.has_command() && process.actions().may_assign(variable.name.as_str());
        if is_assigned || (has_unknown_script && is_node_id(variable) && !is_number(variable)) {
            variable.value = Some(Text::hole(variable.name.span()));
        }
    }
    process.environment = environment;
    bitnami::prepare(workload, &mut process);
    let is_hidden = may_have_hidden_settings(workload, &process, is_kafka);
    if is_hidden || !is_all {
        let (cause, why) = match workload.object.is_broken && !workload.object.is_template {
            true => (GapCause::PartialFile, "its file is not valid YAML"),
            false if !is_hidden && container.has("envFrom") => {
                (GapCause::UnreadEnvFrom, "it takes variables from a ConfigMap or Secret that was not read")
            }
            false => (
                GapCause::StartScript,
                "the container's start command or a Kubernetes operator may add settings",
            ),
        };
        process.environment_incomplete =
            container.span("image").map(|place| InputGap::new(place, cause, why));
    }
    process
}

/// Makes unknown what is filled into property files before Kubernetes gets them.
fn substitute_files<'m>(workload: &'m WorkloadObject<'m>, environment: &[Variable], mounts: &mut [Mount]) {
    let own = LazyCell::new(|| own_names(workload, environment));
    for Mount { target, source, .. } in mounts {
        let MountSource::Content(content) = source else { continue };
        if target.as_str().ends_with(".properties") && !target.as_str().contains("log4j") {
            *content = substitution::in_pod(content, |name| own.contains(name));
        }
    }
}

/// The names that the pod itself may fill in: its variables, and the words of its commands and scripts.
fn own_names<'m>(workload: &'m WorkloadObject<'m>, environment: &[Variable]) -> HashSet<String> {
    let mut texts = Vec::from_iter(environment.iter().map(|variable| variable.name.clone()));
    for container in workload.spec.items("initContainers").iter().chain([workload.main]) {
        let files = volumes::of(workload, container).filter_map(|mounted| mounted.files()).flatten();
        let scripts = files.filter(|(name, _)| !name.as_str().ends_with(".properties"));
        texts.extend(scripts.map(|(_, script)| script).chain(workload::words(container)));
    }

    let mut names = HashSet::default();
    for text in texts {
        let code = comments::blank("script.sh", text.as_str());
        names.extend(code.split(|c| !substitution::is_in_name(c)).map(str::to_owned));
    }
    // No pod can fill in its own name.
    let outer = [workload.name.as_str(), workload.object.root.str("spec.serviceName")];
    names.retain(|name| !outer.iter().any(|text| substitution::passes_on(name, text)));
    names
}

/// The user of a container, with its group unless it may also be in others.
fn user(pod: &YamlValue, container: &YamlValue) -> Option<Text> {
    let get = |key: &str| {
        [container, pod]
            .into_iter()
            .map(|place| place.at("securityContext").at(key))
            .find(|value| value.place().is_some())
    };
    let user = get("runAsUser")?.scalar()?;
    let has_more =
        get("supplementalGroups").is_some() || get("fsGroup").is_some_and(|group| group.as_str() == "0");

    match get("runAsGroup").and_then(YamlValue::scalar) {
        Some(group) if !has_more => Some(Text::decoded(format!("{user}:{group}"), user.span())),
        _ => Some(user.clone()),
    }
}

/// May a container have more settings than its manifest shows?
fn may_have_hidden_settings(workload: &WorkloadObject<'_>, process: &Process, is_kafka: bool) -> bool {
    // A patch reaches another program through its ConfigMaps, too.
    let is_patched =
        workload.group.patches().any(|overlay| !is_kafka || overlay.may_change_node(process.name.as_str()));
    !workload.object.is_whole() || is_patched || (is_kafka && !starts_plainly(process))
}

/// Do the files show all that happens before Kafka starts?
fn starts_plainly(process: &Process) -> bool {
    let official = process.image.as_ref().filter(|image| ImageReference::parse(image.as_str()).is_official());
    if mounts_files(process, official.map(|name| image::identify(name, &[]))) {
        return false;
    }
    let is_known = official.is_some() || process.build.is_some();
    if process.has_command() {
        let script = process.actions();
        return is_known
            && (only_leads_to_entrypoint(script) || script.commands.iter().any(script::starts_server));
    }

    // An image of the user's own is often there to work out the id, and whatever else differs between pods.
    is_known || process.environment.iter().any(|variable| is_node_id(variable) && is_number(variable))
}

fn is_node_id(variable: &Variable) -> bool {
    without_prefix(variable.name.as_str()) == Some("NODE_ID")
}

fn is_number(variable: &Variable) -> bool {
    variable.value.as_ref().and_then(Text::number::<u32>).is_some()
}

/// Whether the image may find its configuration in a mounted file that is not here.
fn mounts_files(process: &Process, official: Option<&ImageFacts>) -> bool {
    const PARTS: [&str; 7] = ["config", "conf", "/etc", "/mnt", "script", "/opt/kafka", "secret"];
    process.mounts.iter().any(|mount| {
        !matches!(mount.source, MountSource::Content(_))
            && !process.empty_folders.iter().any(|folder| folder.as_str() == mount.target.as_str())
            && contains_any(mount.target.as_str(), &PARTS)
            && !certificate::is_store(mount.target.as_str())
            && official.is_none_or(|image| may_read_from(image, mount.path()))
    })
}
