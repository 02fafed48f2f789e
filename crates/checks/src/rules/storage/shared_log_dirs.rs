//! KL302: nodes that store their data in the same directory.
//!
//! An error only where one file system is certain: the same volume or host folder in one Compose project, or nodes that open ports on the same
//! host. Source: booted nodes of 3.6.2, 3.9.2 and 4.3.1.

use std::collections::BTreeMap;

use crate::base::prelude::*;
use kraftlint_model::storage::container_backing::DirectoryBacking;
use kraftlint_model::storage::dirs::StorageDir;
use kraftlint_model::storage::mounts::providing_mount;

/// A node with one of its directories.
type User<'m> = (&'m Node, StorageDir<'m>);

/// Where a directory really is, with the project in which that name counts.
type Place = (Option<DeploymentRef>, String);

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    if cx.cluster.nodes.len() < 2 {
        return;
    }
    let mut users: BTreeMap<Place, Vec<User<'_>>> = BTreeMap::new();
    for node in cx.members() {
        for dir in node.data_dirs().unwrap_or_default() {
            let Some(place) = place(cx, node, &dir) else { continue };
            let known = users.entry(place).or_default();
            // Files with the same id are versions of one node.
            let is_rival = |(first, _): &User<'_>| {
                node.id().zip(first.id()).is_some_and(|(a, b)| a != b) && cx.model.run_together(node, first)
            };
            if known.first().is_none_or(is_rival) {
                known.push((node, dir));
            }
        }
    }
    let mut reported: Vec<Vec<NodeRef>> = Vec::new();
    for users in users.values().filter(|users| users.len() > 1) {
        let nodes: Vec<NodeRef> = users.iter().map(|(node, _)| node.node_ref).collect();
        if !reported.contains(&nodes) {
            reported.push(nodes);
            out.extend(finding(cx, users));
        }
    }
}

/// The directory as the host sees it, if that is known.
fn place(cx: &OneCluster<'_>, node: &Node, dir: &StorageDir) -> Option<Place> {
    let Some(at) = node.process else {
        // `docker run` starts it in a container, which has a file system of its own.
        if let NetworkStack::Host(host) = &node.stack {
            return Some((None, format!("{host} {}", behind_volume(&node.run_volumes, dir.path)?)));
        }
        let machine = shared_address(node).or_else(|| known_machine(node))?;
        return Some((None, format!("{machine} {}", dir.path)));
    };
    let process = cx.model.process(at).filter(|s| !s.has_unknown_mount())?;
    if !matches!(node.backing_of(process, dir.path), DirectoryBacking::Named) {
        return None;
    }
    let volume = cx.model.volume_at(node, dir.path)?;
    Some((Some(at.deployment), [volume.source?, dir.path.strip_prefix(volume.path())?].concat()))
}

/// Where these `--volume` options put a directory of the container.
fn behind_volume(options: &[Text], dir: &str) -> Option<String> {
    let source_and_target = |option: &Text| {
        let mut parts = option.slice().split(b':').map(Slice::to_text);
        parts.next().zip(parts.next())
    };
    let mounts = Vec::from_iter(options.iter().filter_map(source_and_target));

    let (source, target) = providing_mount(&mounts, dir, |(_, target)| target)?;
    let below = dir.strip_prefix(target.as_str().trim_end_matches('/'))?;
    Some([source.known_str()?.trim_end_matches('/'), below].concat())
}

fn is_one_machine(a: &Node, b: &Node) -> bool {
    a.machine().is_some() && a.machine() == b.machine()
        || bound_host(a).is_some() && bound_host(a) == bound_host(b)
}

fn known_machine(node: &Node) -> Option<String> {
    node.machine().map(str::to_owned).or_else(|| bound_host(node))
}

/// The address that it shares with several controllers. That is nearly always one machine, unless it binds to another.
fn shared_address(node: &Node) -> Option<String> {
    let host = node.host_of_whole_quorum().filter(|host| !address::stays_on_machine(host))?;
    let is_plain = node.is_complete()
        && node.built_image.is_none()
        && bound_host(node).is_none_or(|bound| bound == host);
    (is_plain && node.quorum_addresses()?.len() > 1).then_some(host)
}

/// The host that the node opens its ports on: the address is one of the machine's own. If the voter list has that address for
/// another node and not for this one, it was left in a copy, and KL246 reports it.
fn bound_host(node: &Node) -> Option<String> {
    let (_, listeners) = node.listeners()?;
    let mut hosts = listeners.iter().filter_map(|l| l.host());
    let host =
        hosts.find(|h| !h.is_empty() && !address::is_wildcard(h) && !address::is_loopback(h))?.to_lowercase();

    let voters = node.quorum_addresses().unwrap_or_default();
    let is_listed_elsewhere = voters.iter().any(|voter| voter.id == node.id() && voter.host != host);
    let is_of_other_voter = is_listed_elsewhere && voters.iter().any(|voter| voter.host == host);
    (!is_of_other_voter).then_some(host)
}

fn finding(cx: &OneCluster<'_>, users: &[User<'_>]) -> Option<Finding> {
    let ((first, theirs), (node, dir)) = (users.first()?, users.get(1)?);
    let titles: Vec<String> = users.iter().map(|(node, _)| node.title()).collect();
    let source = cx.model.volume_at(node, dir.path).and_then(|volume| volume.source);
    let mounted =
        source.map(|source| format!(", because each mounts {}", path::file_name(source))).unwrap_or_default();
    let message =
        format!("{} store their data in the same directory, {}{mounted}", join_names(&titles), dir.path);
    let mut finding = Finding::new(Code::KL302, dir.value_span.unwrap_or(node.anchor), message)
        .label(format!("uses the same storage as {}", first.title()))
        .related(theirs.value_span.unwrap_or(first.anchor), format!("the directory of {}", first.title()))
        .help(
            "The first node to start claims the directory, so the others cannot start. Give each \
             node its own directory or volume, and format the new ones.",
        )
        .node(node)
        .key("log.dirs");
    if node.process.is_none() && !is_one_machine(node, first) {
        finding = finding
            .severity(Severity::Warning)
            .assuming("the nodes run on one machine, because they have the same address");
    } else if node.process.is_none() && node.host.is_none() && node.run_volumes.is_empty() {
        // Containers on the host's network share its address, but not its disk.
        finding = finding.assuming("the nodes share one file system");
        finding.impact.condition = Some("the nodes share one file system");
    }
    Some(users.iter().fold(finding, |finding, (node, dir)| {
        finding
            .node(node)
            .related(dir.value_span.unwrap_or(node.anchor), format!("the directory of {}", node.title()))
    }))
}
