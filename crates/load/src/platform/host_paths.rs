//! Finds the checked files behind bind mounts that use a path on the host, such as `~/shop/kafka/config` or `${REPO}/kafka/config`.
//!
//! If a suffix of that path, such as `kafka/config`, exists among the checked files, the mount may refer to it.

use crate::shared::prelude::*;
use crate::shared::properties::owner;
use kraftlint_reading::text::HOLE;

/// Path suffixes that nearly every setup has, so that a match proves nothing.
const GENERIC_SUFFIXES: [&str; 3] = ["config", "conf", "server.properties"];

/// A bind mount whose host path has a suffix that exists among the checked files.
struct MatchedMount {
    process: ProcessRef,
    /// The index in the mounts of the process.
    mount_index: usize,
    /// The path on the host as it is written, with unexpanded variables.
    host_path: String,
    /// The matching path among the checked files.
    local_path: String,
}

/// Points the mounts of server property files at the matching checked files. Shell scripts mounted into the same containers follow.
///
/// Each match is recorded in `reader.assumed`.
/// If the mounts of a file may be different copies of it, the file is only recorded as perhaps mounted.
pub(super) fn redirect_mounts(reader: &mut Reader<'_>, model: &mut Model) {
    let mut mounts_by_server_file = Groups::default();
    let mut script_mounts = Vec::new();
    for mount in matched_mounts(reader, model) {
        match server_file_at(reader, &mount.local_path) {
            Some(file) => mounts_by_server_file.add(file, mount),
            None if by_name::has_sh_extension(&mount.local_path) => script_mounts.push(mount),
            None => {}
        }
    }

    for (file, mounts) in mounts_by_server_file {
        if !refer_to_same_host_file(model, &mounts) {
            reader.assumed.perhaps_mounted.insert(file);
            continue;
        }
        for mount in mounts {
            reader.assumed.mounted_files.insert(mount.process, reader.names.below_root(&file).to_owned());
            redirect(model, mount);
        }
    }

    for mount in script_mounts {
        if reader.assumed.mounted_files.contains_key(&mount.process) {
            redirect(model, mount);
        }
    }
}

/// Returns the mounts of configuration or scripts whose host path matches a checked file or folder.
fn matched_mounts(reader: &Reader<'_>, model: &Model) -> Vec<MatchedMount> {
    let mut matches = Vec::new();
    for (process_ref, process) in model.processes() {
        let folder = path::parent(reader.sources.name(process.file));
        for (mount_index, mount) in process.mounts.iter().enumerate() {
            let MountSource::Bind(path, _) = &mount.source else { continue };
            let may_be_config_or_script =
                contains_any(mount.target.as_str(), &["conf", ".properties", ".sh"]);
            let is_host_path =
                mount.source_in_project().is_none() && path.as_str().starts_with(['/', '~', HOLE]);
            if !may_be_config_or_script || !is_host_path {
                continue;
            }

            let Some(local_path) = find_longest_suffix(reader, folder, path.as_str()) else { continue };
            let host_path = path.slice().spans().into_iter().map(|span| reader.sources.text(span)).collect();
            matches.push(MatchedMount { process: process_ref, mount_index, host_path, local_path });
        }
    }
    matches
}

/// Returns the local path of the longest suffix of `host_path` that exists in `folder`, or in a checked folder above it.
fn find_longest_suffix(reader: &Reader<'_>, folder: &str, host_path: &str) -> Option<String> {
    let root = reader.names.root;
    let bases = || path::upwards(folder).take_while(|base| base.len() > root.len()).chain([root]);
    let exists = |path: &String| matches!(reader.files.kind(path), Kind::File | Kind::Directory);

    // Only the part after the last unknown variable can be matched.
    let mut remaining = host_path.trim_end_matches('/').rsplit(HOLE).next()?;
    while let Some((_, suffix)) = remaining.split_once('/')
        && !GENERIC_SUFFIXES.contains(&suffix)
    {
        if let Some(local_path) = bases().map(|base| path::join(base, suffix)).find(exists) {
            return Some(local_path);
        }
        remaining = suffix;
    }
    None
}

/// Returns the path of the server's property file at `local_path`, which is either that file or a folder with a `server.properties`.
fn server_file_at(reader: &mut Reader<'_>, local_path: &str) -> Option<String> {
    let name = if local_path.ends_with(".properties") {
        local_path.to_owned()
    } else {
        path::child(local_path, "server.properties")
    };
    let file = reader.sources.find(&name)?;
    owner::is_server(&reader.parse_properties(file)).then_some(name)
}

/// Returns `true` if all `mounts` have the same path on the same machine. Otherwise they are separate copies, which may have been edited.
fn refer_to_same_host_file(model: &Model, mounts: &[MatchedMount]) -> bool {
    let Some(first) = mounts.first() else { return false };
    let is_on_one_machine =
        |deployment: &Deployment| deployment.host.is_none() && !deployment.is_kubernetes();
    let is_like_first = |mount: &MatchedMount| {
        mount.process.deployment == first.process.deployment && mount.host_path == first.host_path
    };

    model.deployments.get(first.process.deployment).is_some_and(is_on_one_machine)
        && mounts.iter().all(is_like_first)
}

fn redirect(model: &mut Model, matched: MatchedMount) {
    if let Some(deployment) = model.deployments.get_mut(matched.process.deployment)
        && let Some(process) = deployment.processes.get_mut(matched.process.process)
        && let Some(Mount { source: MountSource::Bind(_, source), .. }) =
            process.mounts.get_mut(matched.mount_index)
    {
        *source = Some(matched.local_path);
    }
}
