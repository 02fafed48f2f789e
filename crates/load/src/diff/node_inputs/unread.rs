//! The files that count with one that was not read. While they stay the same, it is no doubt about a change.

use std::cell::LazyCell;

use super::files::{InputOpener, is_never_read};
use super::unrelated::{self, UnrelatedParts};
use crate::platform::kubernetes::kustomize::components;
use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use kraftlint_model::UnreadKind;
use kraftlint_model::diff::node_inputs::InputFile;

pub(super) fn files(
    opener: &InputOpener<'_>,
    model: &Model,
    objects: &KubernetesObjects,
) -> HashMap<FileId, Vec<InputFile>> {
    let sources = &opener.reader.sources;

    // What these say about nodes is compared, even if they refer to something that is not here.
    let mut compared = model.files_of_deployments();
    for release in model.bitnami_releases.iter().filter(|release| release.folder.is_some()) {
        compared.extend(&release.files);
    }
    let mut found: HashMap<FileId, Vec<InputFile>> =
        compared.iter().map(|file| (*file, Vec::new())).collect();

    for gap in &model.left_out {
        found.remove(&gap.span.file);
    }
    for release in model.bitnami_releases.iter().filter(|release| release.folder.is_none()) {
        for file in &release.files {
            found
                .entry(*file)
                .or_default()
                .extend(release.files.iter().map(|one| InputFile::of(sources, *one)));
        }
    }

    let unrelated = LazyCell::new(|| UnrelatedParts::new(opener.reader, model, objects));
    for unread in &model.unread {
        let file = sources.origin(unread.span).file;
        let own = InputFile::of(sources, file);
        let mut all = match unread.form {
            UnreadKind::Overlay => of_overlay(opener, objects, &unrelated, file),
            UnreadKind::Pod => vec![unrelated::manifest(own, objects, unread.span)],
            _ => [open(opener, &names(opener, file, &unread.form)), vec![own]].concat(),
        };

        match unread.form {
            UnreadKind::Overlay | UnreadKind::Release => {
                all.retain(|one| one.id.is_none_or(|id| id == file || !compared.contains(&id)))
            }
            UnreadKind::Chart(_) => {
                let values = model.applied.unread_values.get(sources.name(file));
                all.extend(open(opener, values.map_or(&[], Vec::as_slice)));
                all = unrelated::chart(opener.reader, all);
            }
            _ => {}
        }
        found.insert(file, all);
    }
    found
}

fn open(opener: &InputOpener<'_>, names: &[String]) -> Vec<InputFile> {
    names.iter().filter(|name| !is_never_read(name)).filter_map(|name| opener.file(name).ok()).collect()
}

/// A kustomization and its components, with the files that they name for the nodes.
fn of_overlay(
    opener: &InputOpener<'_>,
    objects: &KubernetesObjects,
    unrelated: &UnrelatedParts<'_>,
    file: FileId,
) -> Vec<InputFile> {
    let (reader, sources) = (opener.reader, &opener.reader.sources);
    let mut layers = Vec::new();
    for object in objects.of(file) {
        let found = components(reader, objects, &object.root, Some(path::parent(sources.name(file))));
        layers.extend(found.here.iter().filter_map(|(_, root)| root.place()).map(|place| place.file));
    }
    layers.push(file);

    let mut all = Vec::new();
    for layer in layers {
        let kept = unrelated.kustomization(InputFile::of(sources, layer));
        let text = kept.content.as_str().to_owned();
        let mut names = named_in(&kept.name, &kraftlint_reading::comments::blank(&kept.name, &text));

        // Its resources are read without it.
        let resources = objects.of(layer).iter().flat_map(|object| object.root.items("resources"));
        let resources: HashSet<String> =
            resources.map(|one| path::join(path::parent(&kept.name), one.as_str())).collect();
        names.retain(|name| !resources.contains(name));

        all.extend(open(opener, &names));
        all.push(kept);
    }
    all
}

fn names(opener: &InputOpener<'_>, file: FileId, form: &UnreadKind) -> Vec<String> {
    let sources = &opener.reader.sources;
    let folder = path::parent(sources.name(file));
    match form {
        UnreadKind::Chart(values) => {
            let values = values.iter().map(|name| path::join(folder, name));
            values.chain(opener.names_below(folder)).collect()
        }
        UnreadKind::NotRendered { inputs, .. } => {
            let inputs = inputs.iter().map(|input| sources.name(*input).to_owned());
            inputs.chain(opener.names_below(folder)).collect()
        }
        UnreadKind::Inventory => below(opener, folder, &["group_vars", "host_vars"]),
        // These have the variables of a role.
        UnreadKind::Template => below(opener, path::parent(folder), &["defaults", "vars"]),
        UnreadKind::Release => named_in(sources.name(file), opener.reader.code(file).as_str()),
        _ => Vec::new(),
    }
}

fn below(opener: &InputOpener<'_>, parent: &str, folders: &[&str]) -> Vec<String> {
    let folders = folders.iter().map(|name| path::join(parent, name)).filter(|name| opener.is_folder(name));
    folders.flat_map(|folder| opener.names_below(&folder)).collect()
}

/// The words in the `code` of a file that may be the paths of its values or patches.
fn named_in(file: &str, code: &str) -> Vec<String> {
    let words = code.split(|c: char| !c.is_alphanumeric() && !"./-_".contains(c));
    let paths = words.filter(|word| word.contains(['.', '/']) && word.contains(char::is_alphabetic));
    // What precedes the slash is mostly a variable with the folder of the script.
    paths.map(|word| path::join(path::parent(file), word.trim_start_matches('/'))).collect()
}
