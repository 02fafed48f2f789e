//! Which files may hide a node.
//!
//! Those of an unknown format are only searched if their name suggests settings, as `kafka.compose` or `start.ps1` does.

use super::written::SIGNS;
use crate::platform::ansible;
use crate::platform::kubernetes::Manifests;
use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use crate::shared::search::kafka_signs;
use crate::uncertainty::unread;
use kraftlint_knowledge::image::samples::is_sample;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::properties;
use kraftlint_reading::source::role_of;

/// Prose, logs and data.
const NOT_DEPLOYED: [&str; 14] = [
    "adoc", "csv", "diff", "htm", "html", "ipynb", "json", "log", "markdown", "md", "out", "patch", "rst",
    "txt",
];

/// Opens the files with roles or voters that no reader has asked for. To read every file would be slow, so the name must suggest settings.
pub(super) fn open_rest(reader: &mut Reader<'_>) {
    let files = reader.files;
    for name in files.listed(&may_have_settings) {
        if reader.sources.find(&name).is_none()
            && let Ok(content) = reader.content(&name)
            && has_any(content.bytes(), &SIGNS)
            && !files.is_ignored(&name)
        {
            reader.sources.share(&name, content);
        }
    }

    // No search finds a word in these files. KL001 names those that are among the sources.
    for name in reader.full_of_nuls.take() {
        if let Ok(content) = reader.content(&name)
            && !files.is_ignored(&name)
        {
            reader.sources.share(&name, content);
        }
    }
}

fn may_have_settings(name: &str) -> bool {
    const FORMATS: [&str; 7] = ["compose", "in", "stack", "toml", "bat", "cmd", "ps1"];
    if by_name::is_source(name) || role_of(name).is_some_and(|role| role != Role::Dotenv) {
        return false;
    }
    let is_plain =
        by_name::may_be_shell(name) || by_name::has_plain_extension(name) || by_name::is_sample(name);
    FORMATS.contains(&by_name::extension(name))
        || by_name::is_env_file(name)
        || by_name::split_at_suffix(name).is_some()
        || by_name::dockerfile_variant(name).is_some()
        || is_plain
            && !is_prose_or_code(name)
            && (kafka_signs::says_kafka(name) || contains_any(name, &["compose", "stack"]))
}

fn is_prose_or_code(name: &str) -> bool {
    let is_renamed = by_name::split_at_suffix(name).is_some_and(|(_, suffix)| suffix == ".txt");
    by_name::is_program(name) || NOT_DEPLOYED.contains(&by_name::extension(name)) && !is_renamed
}

/// The files that another finding names as unread, or as broken.
pub(super) fn reported(model: &Model, sources: &Sources) -> HashSet<FileId> {
    let mut places = Vec::from_iter(model.unread.iter().map(|unread| unread.span));
    places.extend(model.left_out.iter().map(|gap| gap.span));
    places.extend(model.selection.set_aside.iter().filter(|file| file.is_guess).map(|file| file.place));
    for problem in &model.problems {
        if let ComposeProblem::NotSeen(gap) = problem {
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

/// The files whose lines all go to nodes or containers, which answer for them.
pub(super) fn followed(reader: &Reader<'_>, model: &Model) -> HashSet<FileId> {
    let sources = &reader.sources;
    let mut files = HashSet::from_iter(model.documents.iter().map(|document| document.file));
    files.retain(|file| !matches!(role_of(sources.name(*file)), Some(Role::Yaml | Role::Script)));
    files.extend(&model.finished.files);
    files.extend(&reader.sourced);
    files.extend(model.bitnami_releases.iter().flat_map(|release| &release.files));
    files.extend(sources.ids().filter_map(|file| Some(sources.file(file).rendering()?.template)));

    for node in &model.nodes {
        let mounts = model.process_of(node).into_iter().flat_map(|process| &process.mounts);
        files.extend(mounts.chain(model.unread_file(node)).filter_map(|mount| match &mount.source {
            MountSource::Content(text) => Some(text.file()),
            _ => sources.find(mount.beside()?),
        }));
    }

    for deployment in
        model.deployments.iter().filter(|one| matches!(one.platform, kraftlint_model::Platform::Compose))
    {
        files.extend(deployment.files.iter().chain(&deployment.env_files));
        for variable in deployment.processes.iter().flat_map(|process| &process.environment) {
            files.insert(variable.name.file());
            files.extend(variable.overrides.iter().map(|place| place.file));
        }
    }
    files
}

/// Is it no deployment, or has the user chosen another file in its place?
pub(super) fn is_exempt(reader: &Reader<'_>, model: &Model, manifests: &Manifests, file: FileId) -> bool {
    let (name, options) = (reader.sources.name(file), reader.options.compose);
    let is_deselected = match role_of(by_name::split_at_suffix(name).map_or(name, |(original, _)| original)) {
        Some(Role::Yaml) => !options.files.is_empty(),
        _ => by_name::is_env_file(name) && !options.env_files.is_empty(),
    };
    // The note about their chart or role covers these.
    let is_input = manifests.objects.is_input(file)
        || unread::is_part_of_chart(&manifests.charts, name)
        || by_name::has_variables(name);
    let is_sample_for_node =
        by_name::is_env_file(name) && by_name::is_sample(name) && model.nodes_near(name).next().is_some();

    is_deselected
        || is_input
        || is_sample_for_node
        || is_prose_or_code(name)
        || model.selection.test_data.contains(&file)
        || ansible::is_test_of_role(reader, name)
        || is_stock(reader, file)
}

fn is_stock(reader: &Reader<'_>, file: FileId) -> bool {
    let source = reader.sources.file(file);
    let parsed = properties::parse_file(file, source.content());
    is_sample(&standalone::node(file, source.name(), "", &parsed, VersionSet::all(), false).settings)
}
