//! Finds the files that belong with an input that kraftlint could not read, such as the templates and values of a chart.
//!
//! As long as these files are the same in both revisions, the unread input does not make a plan uncertain.

use std::cell::LazyCell;

use super::files::{InputOpener, is_irrelevant_to_nodes};
use super::unrelated::{self, UnrelatedParts};
use crate::platform::kubernetes::kustomize::resolve_components;
use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use kraftlint_model::UnreadKind;
use kraftlint_model::diff::node_inputs::InputFile;
use kraftlint_reading::comments;

/// Returns, for each file with unread input, the files whose text a plan compares in its place.
///
/// The list is empty for a file that the plan already compares by its effect on the nodes.
pub(super) fn related_files(
    opener: &InputOpener<'_>,
    model: &Model,
    objects: &KubernetesObjects,
) -> HashMap<FileId, Vec<InputFile>> {
    let sources = &opener.reader.sources;
    let compared_by_effect = files_compared_by_effect(model);
    let mut related: HashMap<FileId, Vec<InputFile>> =
        compared_by_effect.iter().map(|file| (*file, Vec::new())).collect();

    // A file that was cut short by a limit gets no entry, so the plan compares its own text.
    for gap in &model.skipped_input {
        related.remove(&gap.span.file);
    }
    // If no objects were generated from a Bitnami release, each of its files depends on all of them.
    for release in model.bitnami_releases.iter().filter(|release| release.folder.is_none()) {
        for file in &release.files {
            related
                .entry(*file)
                .or_default()
                .extend(release.files.iter().map(|id| InputFile::from_sources(sources, *id)));
        }
    }

    let unrelated = LazyCell::new(|| UnrelatedParts::new(opener.reader, model, objects));
    for unread in &model.unread_deployments {
        let file = sources.origin(unread.span).file;
        let mut files = match &unread.kind {
            UnreadKind::Overlay => overlay_files(opener, objects, &unrelated, file),
            UnreadKind::Pod => {
                vec![unrelated::blank_other_workloads(
                    InputFile::from_sources(sources, file),
                    objects,
                    unread.span,
                )]
            }
            kind => file_with_companions(opener, model, file, kind),
        };
        // An overlay or a release may name a file whose effect is compared, so that its text need not be.
        if matches!(unread.kind, UnreadKind::Overlay | UnreadKind::Release) {
            files.retain(|input| input.id.is_none_or(|id| id == file || !compared_by_effect.contains(&id)));
        }
        related.insert(file, files);
    }
    related
}

/// Returns the files whose effect on the nodes is compared, even if they refer to something that is missing.
fn files_compared_by_effect(model: &Model) -> HashSet<FileId> {
    let mut files = model.non_kubernetes_files();
    for release in model.bitnami_releases.iter().filter(|release| release.folder.is_some()) {
        files.extend(&release.files);
    }
    files
}

/// Returns the kustomization `file` and its components without their entries for other programs, and the files that they still name.
fn overlay_files(
    opener: &InputOpener<'_>,
    objects: &KubernetesObjects,
    unrelated: &UnrelatedParts<'_>,
    file: FileId,
) -> Vec<InputFile> {
    let sources = &opener.reader.sources;
    let mut layers = Vec::new();
    for object in objects.written_in(file) {
        let included =
            resolve_components(opener.reader, objects, &object.root, Some(path::parent(sources.name(file))));
        layers.extend(included.resolved.iter().filter_map(|(_, root)| root.place()).map(|span| span.file));
    }
    layers.push(file);

    let mut files = Vec::new();
    for layer in layers {
        let kustomization = unrelated.blank_unrelated_entries(InputFile::from_sources(sources, layer));
        let code = comments::blank_comments(&kustomization.name, kustomization.content.as_str()).into_owned();
        let mut names = mentioned_paths(&kustomization.name, &code);

        // The manifests in `resources` are read and compared without the overlay.
        let folder = path::parent(&kustomization.name);
        let resources = objects.written_in(layer).iter().flat_map(|object| object.root.items("resources"));
        let resources: HashSet<String> =
            resources.map(|resource| path::join(folder, resource.as_str())).collect();
        names.retain(|name| !resources.contains(name));

        files.extend(open_relevant_files(opener, &names));
        files.push(kustomization);
    }
    files
}

/// Returns the unread `file` together with the files that an input of this `kind` depends on.
///
/// For a chart, these include its external values, and the images of other programs are blanked out.
fn file_with_companions(
    opener: &InputOpener<'_>,
    model: &Model,
    file: FileId,
    kind: &UnreadKind,
) -> Vec<InputFile> {
    let sources = &opener.reader.sources;
    let mut files = open_relevant_files(opener, &companion_paths(opener, file, kind));
    files.push(InputFile::from_sources(sources, file));
    if !matches!(kind, UnreadKind::Chart(_)) {
        return files;
    }

    if let Some(external_values) = model.applied.unread_values.get(sources.name(file)) {
        files.extend(open_relevant_files(opener, external_values));
    }
    unrelated::blank_other_images(opener.reader, files)
}

/// Returns the paths of the values, templates and variable files that an unread `file` of this `kind` may use.
fn companion_paths(opener: &InputOpener<'_>, file: FileId, kind: &UnreadKind) -> Vec<String> {
    let sources = &opener.reader.sources;
    let folder = path::parent(sources.name(file));
    match kind {
        UnreadKind::Chart(values) => {
            let values = values.iter().map(|name| path::join(folder, name));
            values.chain(opener.files_below(folder)).collect()
        }
        UnreadKind::NotRendered { inputs, .. } => {
            let inputs = inputs.iter().map(|input| sources.name(*input).to_owned());
            inputs.chain(opener.files_below(folder)).collect()
        }
        UnreadKind::Inventory => files_in_subfolders(opener, folder, &["group_vars", "host_vars"]),
        // A template in `ROLE/templates` uses the variables of its Ansible role.
        UnreadKind::Template => files_in_subfolders(opener, path::parent(folder), &["defaults", "vars"]),
        UnreadKind::Release => mentioned_paths(sources.name(file), opener.reader.code(file).as_str()),
        _ => Vec::new(),
    }
}

/// Opens the files with these `names`, skipping documentation and whatever cannot be read.
fn open_relevant_files(opener: &InputOpener<'_>, names: &[String]) -> Vec<InputFile> {
    names
        .iter()
        .filter(|name| !is_irrelevant_to_nodes(name))
        .filter_map(|name| opener.open_file(name).ok())
        .collect()
}

fn files_in_subfolders(opener: &InputOpener<'_>, parent: &str, subfolders: &[&str]) -> Vec<String> {
    let folders =
        subfolders.iter().map(|name| path::join(parent, name)).filter(|folder| opener.is_folder(folder));
    folders.flat_map(|folder| opener.files_below(&folder)).collect()
}

/// Returns the words in the `code` of `file` that look like paths, resolved against the file's folder.
fn mentioned_paths(file: &str, code: &str) -> Vec<String> {
    let words = code.split(|c: char| !c.is_alphanumeric() && !"./-_".contains(c));
    let paths = words.filter(|word| word.contains(['.', '/']) && word.contains(char::is_alphabetic));
    // A leading slash usually follows a variable with the script's folder, as in `${DIR}/values.yaml`.
    paths.map(|word| path::join(path::parent(file), word.trim_start_matches('/'))).collect()
}
