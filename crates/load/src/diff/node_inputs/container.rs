//! What a container of Docker gets: its options, the content of its mounts, and what its Dockerfile copies.

use super::fields::{self, RestartExceptions, is_among};
use super::files::InputOpener;
use super::service_hash;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::dockerfile;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::{FileRoute, InputSubject};
use kraftlint_model::{BuildSource, Platform};
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::container::{FORM_OF, OtherOption, VARIABLES_FROM};

/// Source: `ServiceHash` in Compose's `pkg/compose/hash.go`.
const OPTIONS: RestartExceptions = RestartExceptions {
    left_out: &[
        // These make no difference to Kafka.
        "--detach",
        "--quiet",
        "--replace",
        "attach",
        "develop",
        // The plan has these from the model.
        "deploy.replicas",
        "deploy.resources.limits.memory",
        "healthcheck.test",
        "mem_limit",
        "user",
    ],
    no_restart: &["--pull", "depends_on", "profiles", "pull_policy", "pull_refresh_after"],
};

/// Where a Dockerfile is does not matter if its content is known.
const BUILD_PATHS: [&str; 3] = ["build", "build.context", "build.dockerfile"];

pub(super) fn add(
    opener: &InputOpener<'_>,
    model: &Model,
    node: &Node,
    process: &Process,
    parts: &mut InputParts,
) {
    let mut options =
        Vec::from_iter(process.other_options.iter().filter(|option| option.name != VARIABLES_FROM));
    options.retain(|option| node.built.is_none() || !BUILD_PATHS.contains(&option.name.as_str()));
    for option in options.iter().filter(|option| !option.name.starts_with(FORM_OF)) {
        add_option(opener, option, parts);
    }

    if is_left_to_compose(opener, model, node) {
        options.retain(|option| is_in_definition(option));
        fields::add_definition(service_hash::hashed(process, &options), parts);
    }
    add_mounts(opener, process, parts);

    // These have the values of the build's arguments in their paths.
    for copy in node.built.iter().flat_map(|built| &built.files) {
        let MountSource::Bind(written, Some(_)) = &copy.source else { continue };
        InputSubject::File(FileRoute::Copy, written.to_string())
            .add_to(parts, content(opener, copy, TakesEffect::Restart));
    }
    if let Some(build) = &process.build {
        add_build(opener, build, process.name.span(), parts);
    }
    for (image, build) in &node.base_images {
        let mut base = InputParts::new();
        add_build(opener, build, image.span(), &mut base);
        add_build_options(build, &mut base);
        InputSubject::BaseImage(image.to_string()).add_to(parts, InputPart::object(base, image.span()));
    }
    if process.build_source != BuildSource::Own {
        add_link(process, parts);
    }
}

/// Another tag may have been built from other files. The options of the build are not among those of the container.
fn add_link(process: &Process, parts: &mut InputParts) {
    let Some(build) = &process.build else { return };
    InputSubject::Other("tag")
        .add_to(parts, process.image.clone().map(|image| InputPart::value(image, TakesEffect::Restart)));
    add_build_options(build, parts);
}

fn add_build_options(build: &ServiceBuild, parts: &mut InputParts) {
    let arguments = build.args.iter().map(|(name, value)| (format!("build.args.{name}"), value));
    for (name, value) in arguments.chain([("build.target".to_owned(), &build.target)]) {
        let Some(value) = value.clone() else { continue };
        InputSubject::Field(name)
            .add_to(parts, InputPart::new(InputContent::Text(value), TakesEffect::Restart));
    }
}

/// Swarm and Ansible have their own reasons to replace a container.
fn is_left_to_compose(opener: &InputOpener<'_>, model: &Model, node: &Node) -> bool {
    let has_playbook =
        node.host.as_ref().is_some_and(|host| opener.reader.deliveries.contains_key(&host.folder));
    matches!(model.platform(node.process), Platform::Compose) && !model.is_in_swarm(node) && !has_playbook
}

fn is_in_definition(option: &OtherOption) -> bool {
    match subject_of(option) {
        InputSubject::Field(path) => {
            !is_among(&path, OPTIONS.no_restart) && !is_among(&path, &["deploy.replicas", "healthcheck.test"])
        }
        InputSubject::Resource { kind, .. } => kind == "network",
        _ => false,
    }
}

/// What a service uses from the top level of its project is called `KIND NAME FIELD`.
fn subject_of(option: &OtherOption) -> InputSubject {
    match *Vec::from_iter(option.name.splitn(3, ' ')) {
        ["secret", name] => InputSubject::File(FileRoute::Secret, name.to_owned()),
        ["config", name] => InputSubject::File(FileRoute::Config, name.to_owned()),
        [kind @ ("config" | "network" | "secret" | "volume"), name, field] => {
            InputSubject::Resource { kind: kind.to_owned(), name: name.to_owned(), field: field.to_owned() }
        }
        _ => InputSubject::field(&option.name),
    }
}

/// Adds the services that must end before the node starts, and that can leave files for it.
pub(super) fn add_preparations(opener: &InputOpener<'_>, model: &Model, node: &Node, parts: &mut InputParts) {
    let (Some(deployment), Some(process)) = (model.deployment_of(node.process), model.process_of(node))
    else {
        return;
    };
    for dependency in &process.depends_on {
        let name = dependency.service.as_str();
        if dependency.condition.as_ref().is_none_or(|one| one.as_str() != "service_completed_successfully") {
            continue;
        }
        let Some(other) = deployment.processes.iter().find(|other| other.name.as_str() == name) else {
            continue;
        };
        if !disks(other).any(|disk| disks(process).any(|own| own == disk)) {
            continue;
        }

        let hidden =
            |text: &Text| InputPart::new(InputContent::Text(text.clone()), TakesEffect::ManualRestart);
        let mut own = InputParts::new();
        InputSubject::field("image").add_to(&mut own, other.image.as_ref().map(hidden));
        for (at, word) in other.words().enumerate() {
            InputSubject::Field(format!("command[{at}]")).add_to(&mut own, hidden(word));
        }
        for Variable { name, value, .. } in &other.environment {
            InputSubject::Variable(name.to_string()).add_to(&mut own, value.as_ref().map(hidden));
        }
        add_mounts(opener, other, &mut own);
        InputSubject::Service(name.to_owned()).add_to(parts, InputPart::object(own, other.name.span()));
    }
}

fn disks(process: &Process) -> impl Iterator<Item = &str> {
    process.mounts.iter().filter_map(|mount| match &mount.source {
        MountSource::Bind(_, folder) => folder.as_deref(),
        MountSource::Volume(name) => Some(name.as_str()),
        _ => None,
    })
}

fn add_mounts(opener: &InputOpener<'_>, process: &Process, parts: &mut InputParts) {
    for mount in &process.mounts {
        let subject = InputSubject::File(FileRoute::Mount, path::normalise(mount.target.as_str()));
        subject.add_to(parts, content(opener, mount, TakesEffect::ManualRestart));
    }
}

/// Adds the Dockerfile, and what any of its stages copies.
fn add_build(opener: &InputOpener<'_>, build: &ServiceBuild, place: Span, parts: &mut InputParts) {
    let Some(context) = &build.folder else { return };
    let name = path::join(context, build.dockerfile.as_ref().map_or(by_name::DOCKERFILE, Text::as_str));
    let name = dockerfiles::existing_name(opener.reader.files, name);
    let text = match (&build.inline, opener.file(&name)) {
        (Some(inline), _) => inline.clone(),
        (None, Ok(file)) => {
            let text = Text::decoded(file.content.as_str(), place);
            InputSubject::Dockerfile
                .add_to(parts, InputPart::new(InputContent::File(file), TakesEffect::Restart));
            text
        }
        (None, Err(_)) => return,
    };

    for pattern in dockerfile::copied_patterns(text.slice()) {
        for name in opener.matching(context, pattern.as_str()) {
            let part =
                opener.part(&path::join(context, name.trim_start_matches('/')), place, TakesEffect::Restart);
            InputSubject::File(FileRoute::Copy, name).add_to(parts, part);
        }
    }
}

fn add_option(opener: &InputOpener<'_>, option: &OtherOption, parts: &mut InputParts) {
    let OtherOption { name, value, file, .. } = option;
    let Some(takes) = OPTIONS.takes(name) else { return };
    let subject = subject_of(option);
    let (takes, is_content) = match &subject {
        // A volume has a hash of its own.
        InputSubject::Resource { kind, .. } if kind == "volume" => (TakesEffect::NoRestart, false),
        InputSubject::Resource { kind, .. } if kind == "network" => (takes, false),
        InputSubject::Resource { .. } | InputSubject::File(..) => (TakesEffect::ManualRestart, true),
        _ => (takes, false),
    };

    if let Some(file) =
        file.as_ref().and_then(|file| opener.part(file, value.span(), TakesEffect::ManualRestart))
    {
        subject.add_to(parts, file);
    } else if is_content {
        subject.add_to(parts, InputPart::new(InputContent::Text(value.clone()), takes));
    } else if let Some(InputPart { content: InputContent::Values(list), .. }) = parts.get_mut(name) {
        list.push(value.clone());
    } else {
        subject.add_to(parts, InputPart::value(value.clone(), takes));
    }
}

fn content(opener: &InputOpener<'_>, mount: &Mount, takes: TakesEffect) -> Option<InputPart> {
    match &mount.source {
        MountSource::Content(text) => Some(InputPart::new(InputContent::Text(text.clone()), takes)),
        // An absolute path is on a host. Only a play that puts a file there makes it known.
        MountSource::Bind(_, Some(name))
            if mount.beside().is_some() || opener.reader.sources.find(name).is_some() =>
        {
            opener.part(name, mount.target.span(), takes)
        }
        _ => None,
    }
}
