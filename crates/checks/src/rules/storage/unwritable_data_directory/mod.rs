//! KL306: a data directory that the user of the image cannot write to.

pub(crate) mod mount;

use crate::base::prelude::*;
use crate::base::wording::command::{explained, path_argument};
use kraftlint_knowledge::image::contents::ImageContents;
use kraftlint_model::storage::container_backing::DirectoryBacking;
use kraftlint_model::storage::dirs::StorageDir;
use kraftlint_reading::container::MountKind;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut faults: Vec<Fault<'_>> = cx.members().filter_map(|node| judge(cx, node)).collect();
    // One finding for all nodes with the same mistake.
    while let Some(first) = faults.first() {
        let (kind, path) = (first.kind, first.dir.path);
        // Each node has a host folder of its own.
        let is_same = |f: &Fault<'_>| f.kind == kind && (kind == Kind::NewFolder || f.dir.path == path);
        let (same, others): (Vec<_>, Vec<_>) = faults.into_iter().partition(is_same);
        out.extend(finding(&same).map(|f| f.key("log.dirs")));
        faults = others;
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// A new volume at a path that the image does not have.
    Volume,
    /// A host folder that Docker has to create.
    NewFolder,
    /// A host folder whose owner is unknown.
    Folder,
    /// A folder in the container that Kafka may not create.
    Container,
    /// A folder in memory.
    Tmpfs,
}

struct Fault<'m> {
    kind: Kind,
    node: &'m Node,
    contents: &'static ImageContents,
    dir: StorageDir<'m>,
    mount: Option<&'m Mount>,
    deployment: &'m Deployment,
}

fn judge<'m>(cx: &OneCluster<'m>, node: &'m Node) -> Option<Fault<'m>> {
    // Early releases of the images run Kafka as root.
    if node.image.is_before_3_0 {
        return None;
    }
    let process = cx.process_of(node).filter(|s| !s.has_pre_start && !s.has_unknown_mount())?;
    let deployment = cx.model.deployment_of(node.process)?;
    let image = cx.model.stock_image(node)?;
    let contents = node.image.facts.contents(image.as_str(), node.versions)?;
    if process.user.as_ref().is_some_and(|u| !is_other_user(u)) {
        return None;
    }
    // Java does not start without the folder for its own log files (`bin/kafka-run-class.sh`).
    let is_mounted = |path: &&str| process.mount_at(path).is_some_and(|mount| mount.path() == *path);
    let config = contents
        .config_folder
        .map(|config| config.folder)
        .filter(|path| node.entrypoint.is_some() && is_mounted(path));
    let config = config.map(|path| StorageDir { path, value_span: None, setting: None });
    let own_logs = node
        .image
        .facts
        .java
        .log_folder
        .filter(|path| node.variable("LOG_DIR").is_none() && is_mounted(path))
        .map(|path| StorageDir { path, value_span: None, setting: None });
    node.data_dirs().unwrap_or_default().into_iter().chain(own_logs).chain(config).find_map(|dir| {
        // The image's own volume has the right owner, and hides that part of a volume at a folder above.
        if matches!(node.backing_of(process, dir.path), DirectoryBacking::Image) {
            return None;
        }

        let mount = process.mount_at(dir.path);
        let kind = match mount.filter(|m| m.kind == MountKind::Tmpfs) {
            Some(mount) => tmpfs_of_root(process, node, contents, mount).then_some(Kind::Tmpfs)?,
            None => kind(cx, (deployment, process), contents, &dir, mount)?,
        };
        (!mount.is_some_and(|mount| is_prepared(cx, mount))).then_some(Fault {
            kind,
            node,
            contents,
            dir,
            mount,
            deployment,
        })
    })
}

/// May a command change the owner of a host folder? The script of one node may prepare the hosts of all.
fn is_prepared(cx: &OneCluster<'_>, mount: &Mount) -> bool {
    let MountSource::Bind(written, source) = &mount.source else { return false };
    let paths = [source.as_deref().unwrap_or(written.as_str()), mount.target.as_str()];
    let is_changed =
        |node: &Node| paths.iter().any(|path| cx.model.is_path_in_doubt(node, DoubtAspect::Owners, path));
    cx.members().any(is_changed)
}

/// A tmpfs at a folder of the image keeps the permissions of that folder, but belongs to root (moby#39466).
fn tmpfs_of_root(process: &Process, node: &Node, contents: &ImageContents, mount: &Mount) -> bool {
    let target = mount.path();
    !node.image.facts.is_in_root_group
        && target != "/tmp"
        && contents.can_write_to_new_volume(target) == Some(true)
        && !process.switches.has_tmpfs_access_options
}

/// Does the script with this service have a `mkdir` for the folder, or for a variable?
fn makes_folder(cx: &Context<'_>, process: &Process, folder: &str) -> bool {
    let commands = cx.model.scripts.get(process.file).into_iter().flat_map(|script| &script.actions.commands);
    let mut words =
        commands.filter(|command| command.program() == "mkdir").flat_map(|command| &command.words);
    words.any(|word| word.text.known_str().is_none_or(|word| word.contains(path::file_name(folder))))
}

/// True for a known `user` other than root.
fn is_other_user(user: &Text) -> bool {
    let name = user.known_str().map(|u| u.trim().split(':').next().unwrap_or(""));
    name.is_some_and(|name| !matches!(name, "" | "0" | "root"))
}

fn kind(
    cx: &Context<'_>,
    (deployment, process): (&Deployment, &Process),
    contents: &ImageContents,
    dir: &StorageDir,
    mount: Option<&Mount>,
) -> Option<Kind> {
    let Some(mount) = mount else {
        return contents.cannot_create_folder(dir.path).then_some(Kind::Container);
    };
    if !matches!(mount.kind, MountKind::Volume(_)) || mount.read_only {
        return None;
    }
    let is_shared = |same: &dyn Fn(&MountSource) -> bool| {
        let others = deployment.processes.iter().filter(|s| s.name.span() != process.name.span());
        let others = others.filter(|s| {
            s.image.as_ref().map(Text::as_str) != process.image.as_ref().map(Text::as_str) || s.user.is_some()
        });
        others.flat_map(|s| &s.mounts).any(|m| same(&m.source))
    };
    let target = mount.path();
    let is_root_owned = contents.can_write_to_new_volume(target) == Some(false);
    match &mount.source {
        MountSource::Anonymous => is_root_owned.then_some(Kind::Volume),
        MountSource::Volume(name) => {
            let declared = deployment.volume(name)?;
            // Another service may change the owner first.
            let prepared = is_shared(&|s| matches!(s, MountSource::Volume(n) if n.as_str() == name.as_str()));
            (declared.starts_empty && !prepared && is_root_owned).then_some(Kind::Volume)
        }
        MountSource::Bind(_, source) => {
            let prepared = source.as_ref().is_some_and(|source| {
                is_shared(&|s| matches!(s, MountSource::Bind(_, Some(p)) if path::is_below(source, p)))
            });
            if process.user.is_some() || prepared {
                return None;
            }
            let is_new = source.as_ref().is_some_and(|s| cx.model.paths.new_folders.contains(s));
            // The script that runs the container may make the folder first.
            let is_new = is_new
                && !(deployment.platform.starts_one_by_one()
                    && makes_folder(cx, process, source.as_deref().unwrap_or_default()));
            Some(if is_new { Kind::NewFolder } else { Kind::Folder })
        }
        _ => None,
    }
}

fn finding(same: &[Fault<'_>]) -> Option<Finding> {
    let first = same.first()?;
    let (names, many) = (join_nodes(same.iter().map(|f| f.node)), same.len() > 1);
    let (user, dir) = (first.contents.user, first.dir.path);
    let target = first.mount.map_or(dir, Mount::path);
    let mut sources: Vec<&str> = same
        .iter()
        .filter_map(|fault| match &fault.mount?.source {
            MountSource::Bind(written, _) => Some(written.as_str()),
            _ => None,
        })
        .collect();
    sources.dedup();
    let source = sources.first().copied().unwrap_or("");
    let folder =
        if many { format!("a host folder such as {source}") } else { format!("the host folder {source}") };
    let (message, label, why) = match first.kind {
        Kind::Volume => (
            match many {
                true => {
                    format!("{names} cannot write to their new volumes at {target}, which belong to root")
                }
                false => format!("{names} cannot write to the new volume at {target}, which belongs to root"),
            },
            "this directory does not exist in the image",
            format!("This image runs Kafka as user {user}, so Kafka exits with `AccessDeniedException`."),
        ),
        Kind::NewFolder => (
            format!("on Linux, {names} cannot write to {folder} if Docker has to create it"),
            "does not exist in this checkout",
            format!("Docker creates a missing folder as root, but this image runs Kafka as user {user}."),
        ),
        Kind::Folder => (
            format!("{names} can only write to {folder} if it belongs to user {user}"),
            "its owner is unknown",
            "Docker does not change the owner of a host folder.".to_owned(),
        ),
        Kind::Tmpfs => (
            format!("{names} cannot write to the tmpfs at {target}, which belongs to root"),
            "the tmpfs does not keep the directory's owner",
            format!("This image runs Kafka as user {user}, so Kafka exits with `AccessDeniedException`."),
        ),
        Kind::Container => (
            format!("{names} cannot create the data directory {dir}, because only root can write there"),
            "not writable in this image",
            format!("This image runs Kafka as user {user}, so Kafka exits with `AccessDeniedException`."),
        ),
    };
    let span = first.mount.map(place).or(first.dir.value_span).unwrap_or(first.node.anchor);
    let mut finding = Finding::new(Code::KL306, span, message).label(label).help(why).advise(advice(
        first,
        target,
        &Vec::from_iter(sources.iter().copied().map(path_argument)).join(" "),
    ));
    if first.kind == Kind::Folder {
        finding = finding.severity(Severity::Info);
    }
    if let Some(set) = first.dir.value_span.filter(|set| *set != span) {
        finding = finding.related(set, "the data is written here");
    }
    for fault in same {
        finding.add_node(fault.node.node_ref);
    }
    for fault in same.iter().skip(1) {
        if let Some(mount) = fault.mount {
            finding = finding.related(place(mount), format!("{} has the same problem", fault.node));
        }
    }
    if matches!(first.kind, Kind::NewFolder | Kind::Folder) {
        finding.identity.not_in_old_baselines = further_hosts(same);
    }
    Some(finding)
}

/// The nodes after the first whose mount is in a file of their own. Older baselines do not list them, and must keep their meaning.
fn further_hosts(same: &[Fault<'_>]) -> Vec<NodeRef> {
    let mut users: HashMap<FileId, usize> = HashMap::default();
    for file in same.iter().flat_map(|fault| &fault.node.files) {
        *users.entry(*file).or_default() += 1;
    }
    let has_own_file =
        |fault: &&Fault<'_>| fault.mount.is_some_and(|mount| users.get(&place(mount).file) == Some(&1));
    same.iter().skip(1).filter(has_own_file).map(|fault| fault.node.node_ref).collect()
}

/// The part of a mount that has the wrong owner: its host folder, or else its path in the container.
fn place(mount: &Mount) -> Span {
    match &mount.source {
        MountSource::Bind(written, _) => written.span(),
        _ => mount.target.span(),
    }
}

/// How to silence the warning about a folder that the hosts have, but a checkout never will.
fn if_only_on_host(deployment: &Deployment) -> String {
    // A comment between the continued lines of a `docker run` would end the command.
    let how = if deployment.platform.starts_one_by_one() {
        "pass `--ignore KL306`"
    } else {
        "add the comment `# kraftlint: ignore[KL306] exists on the host` above the marked line"
    };
    format!(
        "If the folder already exists on the host but is not in the repository, {how} to silence this warning in CI."
    )
}

fn advice(fault: &Fault<'_>, target: &str, source: &str) -> Advice {
    let user = fault.contents.user;
    let has_data_folder =
        fault.contents.data_folder.is_some() && fault.node.image.facts.data_folder.is_some();

    Advice::from(match fault.kind {
        Kind::Tmpfs => format!("Set the owner in the tmpfs entry: {target}:uid={user},gid={user}."),
        Kind::NewFolder | Kind::Folder => {
            let takes_volume = fault.contents.can_write_to_new_volume(target) == Some(true);
            let or = if takes_volume { ", or use a named volume" } else { "" };
            let prepare = explained(format!(
                "Before starting Kafka, run `mkdir -p {source} && sudo chown {user} {source}` on the host{or}."
            ));
            if fault.kind == Kind::NewFolder {
                format!("{prepare} {}", if_only_on_host(fault.deployment))
            } else {
                prepare
            }
        }
        _ if has_data_folder && fault.dir.setting.is_some() => {
            return Advice::keep_disk(fault.node, std::slice::from_ref(&fault.dir), fault.mount);
        }
        Kind::Volume => format!(
            "Change the volume's owner first, for example with a container that runs as root, mounts it and \
             runs `chown {user} {target}`."
        ),
        Kind::Container => {
            "Use a directory that this user can write to. If the current directory has data, change its \
             owner instead."
                .to_owned()
        }
    })
}
