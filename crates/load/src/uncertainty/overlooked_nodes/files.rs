//! Opens the files that are searched for overlooked nodes, and lists those to skip: reported, already read, or not deployed as written.

use crate::platform::ansible;
use crate::platform::kubernetes::Manifests;
use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use crate::uncertainty::unread;
use kraftlint_knowledge::image::samples::is_sample;
use kraftlint_model::Platform;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::properties;
use kraftlint_reading::source::role_of;

/// Opens the `unrecognised` files of discovery, and the files in `reader.full_of_nuls`. Files that git ignores stay closed.
///
/// No keyword search works on UTF-16 without a byte order mark, so such files are opened for KL001 to report them.
pub(super) fn open_remaining_files(reader: &mut Reader<'_>, unrecognised: &[String]) {
    for name in unrecognised.iter().cloned().chain(reader.full_of_nuls.take()) {
        if !reader.files.is_ignored(&name) {
            _ = reader.open(&name);
        }
    }
}

/// Returns the files that another finding reports as unread or broken.
pub(super) fn reported_files(model: &Model, sources: &Sources) -> HashSet<FileId> {
    let mut places = Vec::from_iter(model.unread_deployments.iter().map(|unread| unread.span));
    places.extend(model.skipped_input.iter().map(|gap| gap.span));
    places.extend(model.selection.set_aside.iter().filter(|file| file.is_guess).map(|file| file.place));

    for problem in &model.problems {
        if let ComposeProblem::UnreadInput(gap) = problem {
            places.push(gap.span);
        }
    }
    for problem in model.deployments.iter().flat_map(|deployment| &deployment.problems) {
        if let ComposeProblem::Syntax { span, .. } | ComposeProblem::NotUtf8 { span } = problem {
            places.push(*span);
        }
    }
    places.into_iter().map(|place| sources.origin(place).file).collect()
}

/// Returns the files that were read completely into nodes or containers, and so need no search of their own.
pub(super) fn consumed_files(reader: &Reader<'_>, model: &Model) -> HashSet<FileId> {
    let sources = &reader.sources;

    // A YAML file or a script may contain more than the document that was read from it.
    let mut files = HashSet::from_iter(model.property_files.iter().map(|document| document.file));
    files.retain(|file| !matches!(role_of(sources.name(*file)), Some(Role::Yaml | Role::Script)));

    files.extend(&model.snapshots.files);
    files.extend(&reader.sourced_env_files);
    files.extend(model.bitnami_releases.iter().flat_map(|release| &release.files));
    files.extend(sources.ids().filter_map(|file| Some(sources.file(file).rendering()?.template)));

    for node in &model.nodes {
        let mounts = model.process_of(node).into_iter().flat_map(|process| &process.mounts);
        files.extend(
            mounts
                .chain(model.ignored_properties_mount(node))
                .filter_map(|mount| mounted_file(sources, mount)),
        );
    }

    for project in
        model.deployments.iter().filter(|deployment| matches!(deployment.platform, Platform::Compose))
    {
        files.extend(project.files.iter().chain(&project.env_files));
        for variable in project.processes.iter().flat_map(|process| &process.environment) {
            files.insert(variable.name.file());
            files.extend(variable.overrides.iter().map(|place| place.file));
        }
    }
    files
}

/// Returns the open file that provides the content of `mount`.
fn mounted_file(sources: &Sources, mount: &Mount) -> Option<FileId> {
    match &mount.source {
        MountSource::Content(text) => Some(text.file()),
        _ => sources.find(mount.source_in_project()?),
    }
}

/// Returns `true` if `file` is not deployed as it is written, or if the user has chosen another file in its place.
pub(super) fn is_exempt(reader: &Reader<'_>, model: &Model, manifests: &Manifests, file: FileId) -> bool {
    let name = reader.sources.name(file);

    // The note about the chart, overlay or role that reads such a file covers it.
    let is_input_of_tool = manifests.objects.is_excluded(file)
        || unread::is_part_of_chart(&manifests.charts, name)
        || by_name::is_variables_file(name);
    let is_sample_env_of_node =
        by_name::is_env_file(name) && by_name::is_sample(name) && model.nodes_near(name).next().is_some();

    is_deselected(reader, name)
        || is_input_of_tool
        || is_sample_env_of_node
        || by_name::is_prose_code_or_asset(name)
        || model.selection.test_data.contains(&file)
        || ansible::is_test_of_role(reader, name)
        || is_kafka_sample(reader, file)
}

/// Returns `true` for a YAML file if the user has chosen compose files with `-f`, and for an env file if they have used `--env-file`.
fn is_deselected(reader: &Reader<'_>, name: &str) -> bool {
    let options = reader.options.compose;
    let name_without_suffix = by_name::split_after_extension(name).map_or(name, |(original, _)| original);
    match role_of(name_without_suffix) {
        Some(Role::Yaml) => !options.files.is_empty(),
        _ => by_name::is_env_file(name) && !options.env_files.is_empty(),
    }
}

/// Returns `true` if `file` only has settings from one of the sample configurations that come with Kafka.
fn is_kafka_sample(reader: &Reader<'_>, file: FileId) -> bool {
    let source = reader.sources.file(file);
    let parsed = properties::parse_file(file, source.content());
    // Only the settings of this node are used, so its folder does not matter.
    let (folder, is_used_verbatim) = ("", false);
    let node =
        standalone::build_node(file, source.name(), folder, &parsed, VersionSet::all(), is_used_verbatim);
    is_sample(&node.settings)
}
