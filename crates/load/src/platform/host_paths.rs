//! Settings that containers mount by their path on the host, such as `~/shop/kafka/config` or `${REPO}/kafka/config`.
//! The end of that path may be among the files.

use crate::shared::prelude::*;
use crate::shared::properties::owner;
use kraftlint_reading::text::HOLE;

/// Nearly every setup has these, so such an end says nothing.
const USUAL_ENDS: [&str; 3] = ["config", "conf", "server.properties"];

/// A mount whose path ends like one among the files.
struct Match {
    process: ProcessRef,
    /// Its number among the mounts of the process.
    mount: usize,
    /// The path on the host, with the names of its variables.
    written: String,
    /// The path here.
    source: String,
}

/// Leads the mounts of such settings, and of the scripts that come with them, to the files.
pub(super) fn follow(reader: &mut Reader<'_>, model: &mut Model) {
    let (mut by_settings, mut scripts) = (Groups::default(), Vec::new());
    for found in matches(reader, model) {
        match server_file(reader, &found.source) {
            Some(file) => by_settings.add(file, found),
            None if by_name::is_sh(&found.source) => scripts.push(found),
            None => {}
        }
    }

    for (file, all) in by_settings {
        if !mean_one_file(model, &all) {
            reader.assumed.perhaps_mounted.insert(file);
            continue;
        }
        for found in all {
            reader.assumed.mounts.insert(found.process, reader.names.below_root(&file).to_owned());
            redirect(model, found);
        }
    }
    for script in scripts.into_iter().filter(|script| reader.assumed.mounts.contains_key(&script.process)) {
        redirect(model, script);
    }
}

fn matches(reader: &Reader<'_>, model: &Model) -> Vec<Match> {
    let mut found = Vec::new();
    for (at, process) in model.processes() {
        let folder = path::parent(reader.sources.name(process.file));
        for (number, mount) in process.mounts.iter().enumerate() {
            let MountSource::Bind(path, _) = &mount.source else { continue };
            let may_matter = contains_any(mount.target.as_str(), &["conf", ".properties", ".sh"]);
            if !may_matter || mount.beside().is_some() || !path.as_str().starts_with(['/', '~', HOLE]) {
                continue;
            }

            let Some(source) = longest_end(reader, folder, path.as_str()) else { continue };
            let written = path.slice().spans().into_iter().map(|span| reader.sources.text(span)).collect();
            found.push(Match { process: at, mount: number, written, source });
        }
    }
    found
}

/// The longest end of the path that exists in `folder`, or in a checked folder above it.
fn longest_end(reader: &Reader<'_>, folder: &str, on_host: &str) -> Option<String> {
    let root = reader.names.root;
    let bases = || path::upwards(folder).take_while(|base| base.len() > root.len()).chain([root]);

    let mut rest = on_host.trim_end_matches('/').rsplit(HOLE).next()?;
    while let Some((_, end)) = rest.split_once('/')
        && !USUAL_ENDS.contains(&end)
    {
        let exists = |path: &String| matches!(reader.files.kind(path), Kind::File | Kind::Directory);
        if let Some(found) = bases().map(|base| path::join(base, end)).find(exists) {
            return Some(found);
        }
        rest = end;
    }
    None
}

/// The settings of a server that `source` is or has.
fn server_file(reader: &mut Reader<'_>, source: &str) -> Option<String> {
    let name = if source.ends_with(".properties") {
        source.to_owned()
    } else {
        path::child(source, "server.properties")
    };
    let file = reader.sources.find(&name)?;
    owner::is_server(&reader.parse(file)).then_some(name)
}

/// Different paths, or one path on different machines, are copies that may have been edited.
fn mean_one_file(model: &Model, all: &[Match]) -> bool {
    let Some(first) = all.first() else { return false };
    let is_one_machine = |deployment: &Deployment| deployment.host.is_none() && !deployment.is_kubernetes();

    model.deployments.get(first.process.deployment).is_some_and(is_one_machine)
        && all
            .iter()
            .all(|one| one.process.deployment == first.process.deployment && one.written == first.written)
}

fn redirect(model: &mut Model, found: Match) {
    if let Some(deployment) = model.deployments.get_mut(found.process.deployment)
        && let Some(process) = deployment.processes.get_mut(found.process.process)
        && let Some(Mount { source: MountSource::Bind(_, source), .. }) = process.mounts.get_mut(found.mount)
    {
        *source = Some(found.source);
    }
}
