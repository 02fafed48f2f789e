//! A folder in a log directory that is no partition.

use crate::base::advice::moved_dirs::move_dirs;
use crate::base::prelude::*;
use kraftlint_model::storage::dirs::StorageDir;
use kraftlint_model::storage::mounts::is_at_or_below;
use kraftlint_reading::container::MountKind;

pub(crate) const HELP: &str = "A broker fails to start if a log directory contains a subdirectory that is not a partition: \"… is \
     not in the form of topic-partition\".";

pub(crate) fn judge(cx: &Context<'_>, node: &Node, dirs: &[StorageDir]) -> Option<Finding> {
    nested(node, dirs)
        .or_else(|| mounted_inside(cx, node, dirs))
        .or_else(|| own_logs(cx, node, dirs))
        .or_else(|| whole_volume(cx, node, dirs))
}

/// The first folder below `dir` on the way to `path`, unless its name is that of a partition: `orders-0`.
fn foreign<'p>(path: &'p str, dir: &str) -> Option<&'p str> {
    let rest = path.strip_prefix(dir)?.strip_prefix('/')?;
    let name = rest.split('/').next().filter(|name| !name.is_empty())?;
    let is_partition = name.rsplit_once('-').is_some_and(|(topic, number)| {
        !topic.is_empty() && !number.is_empty() && number.bytes().all(|b| b.is_ascii_digit())
    });
    (!is_partition).then_some(name)
}

/// One directory inside another: `metadata.log.dir=/data/metadata` with `log.dirs=/data`.
fn nested(node: &Node, dirs: &[StorageDir]) -> Option<Finding> {
    let (outer, inner, name) = dirs.iter().find_map(|outer| {
        dirs.iter().find_map(|inner| Some((outer, inner, foreign(inner.path, outer.path)?)))
    })?;
    let is_metadata =
        node.settings.get("metadata.log.dir").is_some_and(|s| Some(s.value.span()) == inner.value_span);
    let key = if is_metadata { "metadata.log.dir" } else { "log.dirs" };
    let message =
        format!("{key} of {} is inside {}, another one of its log directories", node.title(), outer.path);
    let finding = Finding::new(Code::KL308, inner.value_span?, message)
        .label(format!("`{name}` is not the name of a partition"));
    let finding = match outer.value_span {
        Some(span) => finding.related(span, "the outer directory"),
        None => finding,
    };
    Some(
        finding
            .help(format!("{HELP} Use sibling directories, such as {0}/data and {0}/metadata.", outer.path)),
    )
}

/// Another volume or folder mounted below a log directory.
fn mounted_inside(cx: &Context<'_>, node: &Node, dirs: &[StorageDir]) -> Option<Finding> {
    let process = cx.process_of(node)?;
    let (mount, dir, name) = process.mounts.iter().find_map(|mount| {
        let is_folder = match &mount.source {
            MountSource::Volume(_) | MountSource::Anonymous => true,
            // A mounted file such as meta.properties does no harm.
            MountSource::Bind(..) => !mount.target.as_str().rsplit('/').next().unwrap_or("").contains('.'),
            _ => false,
        };
        if !is_folder || !matches!(mount.kind, MountKind::Volume(_)) {
            return None;
        }

        let target = mount.target.known_str()?.trim_end_matches('/');
        dirs.iter().find_map(|dir| Some((mount, dir, foreign(target, dir.path)?)))
    })?;
    // Inside its own volume: `log.dirs` may also be a folder further down.
    if dirs.iter().any(|d| is_at_or_below(d.path, mount.target.as_str())) {
        return None;
    }

    let message = format!(
        "{} is mounted inside {}, where {} keeps its partitions",
        mount.target,
        dir.path,
        node.title()
    );
    let finding = Finding::at(Code::KL308, mount.target.slice(), message)
        .label(format!("`{name}` is not the name of a partition"))
        .help(format!("{HELP} Mount it outside {}.", dir.path));
    Some(match dir.value_span {
        Some(span) => finding.related(span, "the log directory"),
        None => finding,
    })
}

/// `LOG_DIR`, the folder for the log files of the process, which its start script makes.
fn own_logs(cx: &Context<'_>, node: &Node, dirs: &[StorageDir]) -> Option<Finding> {
    let commands = node
        .starts
        .iter()
        .filter_map(|start| cx.model.scripts.get(start.span.file))
        .flat_map(|script| &script.actions.commands);
    let set = commands.flat_map(|c| &c.assignments).filter(|(name, _)| name.as_str() == "LOG_DIR");
    let variable = node.variable("LOG_DIR").map(|(_, value)| value.clone());
    let mut all = variable.into_iter().chain(set.map(|(_, value)| value.clone()));
    let (value, dir) = all.find_map(|value| {
        let path = value.known_str()?.trim().trim_end_matches('/');
        let dir = dirs.iter().find(|dir| foreign(path, dir.path).is_some())?;
        Some((value, dir))
    })?;
    let message = format!(
        "{} writes its application logs under {}, where it keeps its partitions",
        node.title(),
        dir.path
    );
    let finding = Finding::at(Code::KL308, value.slice(), message)
        .label("not the name of a partition")
        .help(format!("{HELP} Set LOG_DIR to a directory outside {}.", dir.path));
    Some(match dir.value_span {
        Some(span) => finding.related(span, "the log directory"),
        None => finding,
    })
}

/// A volume that is a whole file system with `lost+found` in its root.
fn whole_volume(cx: &Context<'_>, node: &Node, dirs: &[StorageDir]) -> Option<Finding> {
    let disk_at = |path: &str| {
        let volume = cx.model.volume_at(node, path)?;
        (volume.path() == path && is_ext(volume.file_system?.as_str())).then_some(volume)
    };
    let volume = dirs.iter().find_map(|dir| disk_at(dir.path))?;

    let finding = Finding::at(Code::KL308, volume.target.slice(), full(node, volume.path()))
        .label("the root of the disk")
        .related_if(volume.file_system, "its root contains lost+found");
    Some(finding.help(HELP).advise(use_subfolders(node, |path| disk_at(path).is_some())))
}

pub(crate) fn full(node: &Node, dir: &str) -> String {
    format!(
        "{} uses the root of an ext4 disk as a log directory, and {dir}/lost+found is not a partition",
        node.title()
    )
}

/// The advice to move each directory that is the top of a disk one level down.
pub(crate) fn use_subfolders(node: &Node, is_top: impl Fn(&str) -> bool) -> Advice {
    move_dirs(node, "To use a subdirectory of the disk,", |dir| is_top(dir).then(|| format!("{dir}/logs")))
}

pub(crate) fn is_ext(kind: &str) -> bool {
    matches!(kind.trim(), "ext2" | "ext3" | "ext4")
}

#[cfg(test)]
mod tests {
    use super::foreign;

    #[test]
    fn knows_partitions() {
        assert_eq!(foreign("/data/metadata/x", "/data"), Some("metadata"));
        assert_eq!(foreign("/data/kafka-logs", "/data"), Some("kafka-logs"));
        assert_eq!(foreign("/data/orders-0", "/data"), None);
        assert_eq!(foreign("/database", "/data"), None);
        assert_eq!(foreign("/data", "/data"), None);
    }
}
