//! Turns the options of a Compose service or a `docker run` command into input parts.

use crate::diff::node_inputs::fields::{self, RestartExceptions, is_at_or_below};
use crate::diff::node_inputs::files::InputOpener;
use crate::diff::node_inputs::service_hash;
use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::{FileRoute, InputSubject};
use kraftlint_reading::container::{ENV_FILE_OPTION_NAME, FORM_OPTION_PREFIX, OtherOption};

/// The options that are ignored, or that can change without a new container. See `ServiceHash` in Compose's `pkg/compose/hash.go`.
const OPTION_EXCEPTIONS: RestartExceptions = RestartExceptions {
    ignored: &[
        // Options that make no difference to Kafka.
        "--detach",
        "--quiet",
        "--replace",
        "attach",
        "develop",
        // Options that the plan compares through the model.
        "deploy.replicas",
        "deploy.resources.limits.memory",
        "healthcheck.test",
        "mem_limit",
        "user",
    ],
    no_restart: &["--pull", "depends_on", "profiles", "pull_policy", "pull_refresh_after"],
};

/// The options that locate a Dockerfile. They do not matter if its content is known.
const BUILD_PATH_OPTIONS: [&str; 3] = ["build", "build.context", "build.dockerfile"];

/// Adds the options of `process` that have no field of their own in the model, and for Compose what it hashes of the service.
pub(super) fn add_options(
    opener: &InputOpener<'_>,
    model: &Model,
    node: &Node,
    process: &Process,
    parts: &mut InputParts,
) {
    let mut options =
        Vec::from_iter(process.other_options.iter().filter(|option| option.name != ENV_FILE_OPTION_NAME));
    if node.built_image.is_some() {
        options.retain(|option| !BUILD_PATH_OPTIONS.contains(&option.name.as_str()));
    }

    // An option that only records how something is written is no input, but it may still change the hash.
    for option in options.iter().filter(|option| !option.name.starts_with(FORM_OPTION_PREFIX)) {
        add_option(opener, option, parts);
    }

    if is_recreated_by_service_hash(opener, model, node) {
        options.retain(|option| affects_service_hash(option));
        fields::add_definition(service_hash::hashed_words(process, &options), parts);
    }
}

/// Adds the content of the file that `option` names, if that can be read, or else its value. Ignored options are skipped.
fn add_option(opener: &InputOpener<'_>, option: &OtherOption, parts: &mut InputParts) {
    let OtherOption { name, value, file, .. } = option;
    let Some(effect) = OPTION_EXCEPTIONS.effect_of_change(name) else { return };
    let subject = option_subject(option);

    if let Some(file) = file
        && let Some(content) = opener.open_part(file, value.span(), TakesEffect::ManualRestart)
    {
        subject.add_to(parts, content);
        return;
    }

    let effect = match &subject {
        // Compose hashes a volume separately from the services that use it.
        InputSubject::Resource { kind, .. } if kind == "volume" => TakesEffect::NoRestart,
        // A network is treated like an option of the service.
        InputSubject::Resource { kind, .. } if kind == "network" => effect,
        // Secrets and configs are treated like mounted files, and their values are never shown.
        InputSubject::Resource { .. } | InputSubject::File(..) => {
            subject
                .add_to(parts, InputPart::new(InputContent::Text(value.clone()), TakesEffect::ManualRestart));
            return;
        }
        _ => effect,
    };

    // A repeated option, such as `--cap-add`, becomes one part with several values.
    if let Some(InputPart { content: InputContent::Values(values), .. }) = parts.get_mut(name) {
        values.push(value.clone());
    } else {
        subject.add_to(parts, InputPart::value(value.clone(), effect));
    }
}

/// Returns what an option is about. Options from the top level of a project are named `KIND NAME FIELD`, as in `volume data driver`.
fn option_subject(option: &OtherOption) -> InputSubject {
    match *Vec::from_iter(option.name.splitn(3, ' ')) {
        ["secret", name] => InputSubject::File(FileRoute::Secret, name.to_owned()),
        ["config", name] => InputSubject::File(FileRoute::Config, name.to_owned()),
        [kind @ ("config" | "network" | "secret" | "volume"), name, field] => {
            InputSubject::Resource { kind: kind.to_owned(), name: name.to_owned(), field: field.to_owned() }
        }
        _ => InputSubject::field(&option.name),
    }
}

/// Returns `true` if Compose alone decides when the container of `node` is recreated. Swarm and Ansible have their own rules.
fn is_recreated_by_service_hash(opener: &InputOpener<'_>, model: &Model, node: &Node) -> bool {
    let has_playbook =
        node.host.as_ref().is_some_and(|host| opener.reader.deliveries.contains_key(&host.folder));
    matches!(model.platform(node.process), Platform::Compose) && !model.is_in_swarm(node) && !has_playbook
}

/// Returns `true` if Compose hashes `option` with the service. The replicas and the health check command are compared elsewhere.
fn affects_service_hash(option: &OtherOption) -> bool {
    match option_subject(option) {
        InputSubject::Field(path) => {
            !is_at_or_below(&path, OPTION_EXCEPTIONS.no_restart)
                && !is_at_or_below(&path, &["deploy.replicas", "healthcheck.test"])
        }
        InputSubject::Resource { kind, .. } => kind == "network",
        _ => false,
    }
}
