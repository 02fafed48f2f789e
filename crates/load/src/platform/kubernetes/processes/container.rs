//! Reads the image, command, variables, mounts and user of one container into a [`Process`].

use std::cell::LazyCell;

use super::hidden_settings;
use crate::platform::kubernetes::variables::{self, PodEnvironment};
use crate::platform::kubernetes::volumes::{self, MountedVolume};
use crate::platform::kubernetes::workload::{self, WorkloadObject};
use crate::platform::kubernetes::{bitnami, substitution};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::ProcessPhase;
use kraftlint_reading::container::{CommandWords, OtherOption};
use kraftlint_reading::{comments, jinja};

/// Completes `process`, which so far only has its name, instance and phase, with the fields of `container`.
pub(super) fn read_container<'m>(
    workload: &'m WorkloadObject<'m>,
    container: &'m YamlValue,
    mut process: Process,
) -> Process {
    let is_kafka = workload::is_kafka(workload.group, container);
    let mut environment = variables::read_environment(workload, &process.instance, container);

    process.image = container.text("image");
    process.build = workload::image_build(workload.group, container).cloned().map(Box::new);
    process.entrypoint =
        container.command_words("command").map(|command| expand_command(command, &environment));
    process.command = container.command_words("args").map(|args| expand_command(args, &environment));

    add_mounts(workload, container, &environment, is_kafka, &mut process);

    process
        .other_options
        .extend(container.text("workingDir").map(|folder| OtherOption::new("workingDir", folder)));
    process.memory = container.text("resources.limits.memory");
    process.user = run_as_user(workload.spec, container);
    process.read_only = container.text("securityContext.readOnlyRootFilesystem");
    process.has_pre_start = workload.spec.has("initContainers");

    let has_unread_entrypoint =
        is_kafka && process.build.is_none() && workload::has_custom_entrypoint(workload.group, container);
    hidden_settings::hide_reassigned_values(&process, &mut environment.variables, has_unread_entrypoint);
    process.environment = environment.variables;
    bitnami::apply_start_scripts(workload, &mut process);

    let has_hidden_settings = hidden_settings::may_exist(workload, &process, is_kafka);
    if has_hidden_settings || !environment.is_complete {
        process.environment_gap =
            hidden_settings::environment_gap(workload.object, container, has_hidden_settings);
    }
    process
}

/// Gives `process` the mounts of `container`, the folders that it shares with other containers and, for Kafka, its empty folders.
fn add_mounts<'m>(
    workload: &'m WorkloadObject<'m>,
    container: &'m YamlValue,
    environment: &PodEnvironment,
    is_kafka: bool,
    process: &mut Process,
) {
    let mounted_volumes = || volumes::mounted_in(workload, container);
    process.mounts = mounted_volumes().flat_map(MountedVolume::into_mounts).collect();
    // An init container may prepare the property file that Kafka reads.
    if is_kafka || process.phase == ProcessPhase::Init {
        hide_placeholders_in_properties(workload, &environment.variables, &mut process.mounts);
    }

    process.shared_volumes = mounted_volumes().filter_map(|mounted| mounted.shared_folder()).collect();
    let empty_volumes = mounted_volumes().filter(|mounted| is_kafka && mounted.starts_empty(container));
    process.empty_folders = empty_volumes.map(|mounted| mounted.target).collect();
}

/// Expands `$(NAME)` in the words of `command` or `args`, and turns template tags and placeholders into holes.
fn expand_command(command: CommandWords, environment: &PodEnvironment) -> CommandWords {
    let words = command.words.iter().map(|word| expand_word(word, environment)).collect();
    CommandWords { words, ..command }
}

fn expand_word(word: &Text, environment: &PodEnvironment) -> Text {
    let word = jinja::replace_tags_with_holes(&environment.expand_references(word));
    // Only a word such as `node.id=${ID}` is searched for placeholders. In a script, `${ID}` is a shell variable.
    let is_setting = word.as_str().contains('=') && !word.as_str().contains(char::is_whitespace);
    if !is_setting {
        return word;
    }
    substitution::with_holes_except(&word, |name| environment.get(name).is_some())
}

/// Turns the placeholders in mounted property files into holes, unless the pod itself may fill them in. Log4j's files are skipped.
fn hide_placeholders_in_properties<'m>(
    workload: &'m WorkloadObject<'m>,
    environment: &[Variable],
    mounts: &mut [Mount],
) {
    let runtime_names = LazyCell::new(|| runtime_names(workload, environment));
    for Mount { target, source, .. } in mounts {
        let MountSource::Content(content) = source else { continue };
        if target.as_str().ends_with(".properties") && !target.as_str().contains("log4j") {
            *content = substitution::with_holes_except(content, |name| runtime_names.contains(name));
        }
    }
}

/// Returns the names that the running pod may fill in: those of its variables, and all identifiers in its commands and mounted scripts.
fn runtime_names<'m>(workload: &'m WorkloadObject<'m>, environment: &[Variable]) -> HashSet<String> {
    let mut texts = Vec::from_iter(environment.iter().map(|variable| variable.name.clone()));
    for container in workload.init_and_main_containers() {
        let files = volumes::mounted_in(workload, container)
            .filter_map(|mounted| mounted.config_map_files())
            .flatten();
        let scripts = files.filter(|(name, _)| !name.as_str().ends_with(".properties"));
        texts.extend(scripts.map(|(_, script)| script).chain(workload::command_words(container)));
    }

    let mut names = HashSet::default();
    for text in texts {
        let without_comments = comments::blank_comments("script.sh", text.as_str());
        names.extend(without_comments.split(|c| !substitution::is_name_char(c)).map(str::to_owned));
    }

    // A placeholder in the workload's own name, as in `name: ${APP}-kafka`, must be filled in before the pod exists.
    let object_names = [workload.name.as_str(), workload.object.root.str("spec.serviceName")];
    names.retain(|name| !object_names.iter().any(|text| substitution::is_first_placeholder(name, text)));
    names
}

/// Returns the user that `container` runs as, in the form `USER:GROUP` or `USER`.
///
/// The group is left out if the user may have more rights through `supplementalGroups` or `fsGroup: 0`.
fn run_as_user(pod_spec: &YamlValue, container: &YamlValue) -> Option<Text> {
    // The container's `securityContext` overrides that of the pod.
    let security_option = |key: &str| {
        let mut values =
            [container, pod_spec].into_iter().map(|parent| parent.lookup("securityContext").lookup(key));
        values.find(|value| value.place().is_some())
    };
    let user = security_option("runAsUser")?.scalar()?;
    let has_other_groups = security_option("supplementalGroups").is_some()
        || security_option("fsGroup").is_some_and(|group| group.as_str() == "0");

    match security_option("runAsGroup").and_then(YamlValue::scalar) {
        Some(group) if !has_other_groups => Some(Text::decoded(format!("{user}:{group}"), user.span())),
        _ => Some(user.clone()),
    }
}
