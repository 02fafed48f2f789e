//! Recognises variants: files in one folder that configure the same node in different ways, such as `server-ssl` and `server-sasl`.
//!
//! Only one of them runs at a time, so their shared node id is no duplicate. One is the *main* file, which stays with the other nodes.

use super::servers::{FileVerdict, ServerFile, ServerFiles, listens_at, missing_voters};
use super::suspicion::PathSuspicion;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_reading::compose;

/// What all variants of one node have in common.
#[derive(PartialEq, Eq, Hash)]
struct NodeKey {
    folder: String,
    is_compose: bool,
    id: Option<i32>,
}

impl NodeKey {
    fn new(server: &ServerFile) -> NodeKey {
        NodeKey { folder: server.folder().to_owned(), is_compose: server.is_compose, id: server.node.id() }
    }
}

/// The order in which files are preferred as the main file. The lowest wins, and earlier fields weigh more.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct MainFileRank {
    is_unused_by_scripts: bool,
    variant_word_count: usize,
    is_unnumbered: bool,
    lacks_default_compose_name: bool,
}

impl MainFileRank {
    fn new(server: &ServerFile) -> MainFileRank {
        MainFileRank {
            is_unused_by_scripts: server.used_by.is_empty(),
            variant_word_count: variant_words(server).len(),
            is_unnumbered: by_name::number_in_file_name(&server.path).is_none(),
            lacks_default_compose_name: !compose::is_default_file(path::file_name(&server.path)),
        }
    }
}

/// Marks the files that are variants of another file in their folder.
pub(super) fn assign_verdicts(servers: &mut ServerFiles) {
    let twins_by_node = group_by_node(servers);
    servers.assign_verdicts(|servers, server| {
        let twins = twins_by_node.get(&NodeKey::new(server))?;
        let main = find_main_file(servers, server, twins)?;
        variant_verdict(servers, server, main)
    });
    extend_to_other_hosts(servers);
}

/// Returns the indices of the files for each node that has several, with the best main file first.
fn group_by_node(servers: &ServerFiles) -> HashMap<NodeKey, Vec<usize>> {
    let mut groups: HashMap<NodeKey, Vec<usize>> = HashMap::default();
    for (index, server) in servers.all.iter().enumerate() {
        if server.node.id().is_some() && may_be_variant(server) {
            groups.entry(NodeKey::new(server)).or_default().push(index);
        }
    }

    groups.retain(|_, twins| twins.len() > 1);
    for twins in groups.values_mut() {
        twins.sort_by_cached_key(|index| servers.all.get(*index).map(MainFileRank::new));
    }
    groups
}

/// Returns `false` if the file already has a verdict, or is named like a copy or a backup, which `copies` has dealt with.
fn may_be_variant(server: &ServerFile) -> bool {
    matches!(server.verdict, FileVerdict::Runs)
        && !matches!(server.suspicion, Some(PathSuspicion::Copy(_) | PathSuspicion::Backup(_)))
}

/// Returns the first of the `twins` that shares the quorum of `server`, unless that is `server` itself or `server` can be no variant.
fn find_main_file<'s>(
    servers: &'s ServerFiles,
    server: &ServerFile,
    twins: &[usize],
) -> Option<&'s ServerFile> {
    let is_whole_cluster =
        server.node.quorum_list().is_some() && missing_voters(&server.node, &[server]).is_empty();
    if is_whole_cluster || !may_be_variant(server) {
        return None;
    }

    let twins = twins.iter().filter_map(|index| servers.all.get(*index));
    let main = twins
        .take_while(|_| servers.charge_comparison())
        .find(|other| same_node::share_quorum(&server.node, &other.node))?;
    (main.file != server.file).then_some(main)
}

/// Returns the verdict on a file with the node id of `main`, or `None` if the two seem to be separate nodes.
fn variant_verdict(servers: &ServerFiles, server: &ServerFile, main: &ServerFile) -> Option<FileVerdict> {
    // A script that starts both files runs two nodes, unless the names offer a choice, as `server` and `server-ssl` do.
    let run_together = server.used_by.iter().any(|script| main.used_by.contains(script))
        && variant_words(server) == variant_words(main);
    if run_together || server.node.roles() != main.node.roles() {
        return None;
    }
    if !looks_like_variant(servers, server, main) || is_for_missing_voter(servers, server, main) {
        return None;
    }
    if may_be_for_missing_voter(servers, server, main) {
        return Some(FileVerdict::ForMissingVoter);
    }

    let words = variant_words(server);
    let group = if words.is_empty() { path::file_name(&server.path).to_owned() } else { words.join("-") };
    Some(FileVerdict::Variant { main: path::file_name(&main.path).to_owned(), group })
}

/// Returns `true` if the names and settings suggest that `server` replaces `main`, rather than running alongside it.
fn looks_like_variant(servers: &ServerFiles, server: &ServerFile, main: &ServerFile) -> bool {
    if variant_words(server) != variant_words(main) {
        return is_named_variant(server, main);
    }

    // A name such as `server-2.properties` stands for a node of its own. Without voters or ZooKeeper, the cluster is unknown.
    let is_named_after_node =
        by_name::number_in_file_name(&server.path).is_some() || by_name::is_host_name(file_stem(server));
    if is_named_after_node || same_node::coordinator_addresses(&server.node).is_none() {
        return false;
    }
    if server.is_compose {
        // With the same keys, the file may be an unedited copy for another host, unless each host has its own folder.
        return !same_node::can_run_side_by_side(&server.node, &main.node)
            && (!same_node::have_same_keys(&server.node, &main.node)
                || has_folder_per_host(servers, server));
    }
    is_unnamed_property_variant(server, main)
}

/// Returns `true` if a file whose name has other variant words than `main`, such as `server-ssl` next to `server`, is a variant.
fn is_named_variant(server: &ServerFile, main: &ServerFile) -> bool {
    let (node, main_node) = (&server.node, &main.node);

    // `server-5-new` on its own host is an additional machine, whatever its other settings are.
    let is_renumbered =
        by_name::number_in_file_name(&server.path) != by_name::number_in_file_name(&main.path);
    if is_renumbered && same_node::have_disjoint_hosts(node, main_node) && node.quorum_spans_hosts() {
        return false;
    }
    // Files with the same keys that can run side by side are two nodes, whatever their names say.
    !same_node::can_run_side_by_side(node, main_node) || !same_node::have_same_keys(node, main_node)
}

/// Returns `true` if an unnumbered property file is a variant of `main`, although their names have the same variant words.
fn is_unnamed_property_variant(server: &ServerFile, main: &ServerFile) -> bool {
    let (node, main_node) = (&server.node, &main.node);

    // `server-1.properties` and `server-2.properties` were made from `server.properties`.
    if by_name::number_in_file_name(&main.path).is_some_and(|number| number <= 1) {
        return server.used_by.is_empty() && !same_node::have_disjoint_hosts(node, main_node);
    }
    if same_node::can_run_side_by_side(node, main_node) {
        return false;
    }
    if is_only_main_used(server, main) {
        return true;
    }

    // In ZooKeeper mode, there is no voter list to show that each file is a whole cluster.
    !same_node::have_different_log_dirs(node, main_node)
        && (same_node::zookeeper_connect(node).is_some() || !same_node::have_same_tuning(node, main_node))
}

/// Returns `true` if a voter has no file, and `server` or `main` was evidently meant for that voter.
fn is_for_missing_voter(servers: &ServerFiles, server: &ServerFile, main: &ServerFile) -> bool {
    if !server.node.is_meant_as_controller() {
        return false;
    }
    let running = running_files_below(servers, server.folder());
    let missing = missing_voters(&server.node, &running);

    // One of the files has the voter's address, but not its id.
    if same_node::can_run_side_by_side(&server.node, &main.node)
        && missing.iter().any(|voter| listens_at(&server.node, voter) || listens_at(&main.node, voter))
    {
        return true;
    }

    // Or the file is a mere copy, in a folder where other nodes have their own files.
    let is_plain_copy =
        variant_words(server) == variant_words(main) || same_node::have_same_keys(&server.node, &main.node);
    !missing.is_empty() && is_plain_copy && running.iter().any(|other| !other.has_id_of(server))
}

/// Returns `true` if only their shared id suggests that two property files are variants, while a voter that they list has no file.
fn may_be_for_missing_voter(servers: &ServerFiles, server: &ServerFile, main: &ServerFile) -> bool {
    if server.is_compose || is_only_main_used(server, main) || variant_words(server) != variant_words(main) {
        return false;
    }
    let main_voters = same_node::unambiguous_voters(&main.node);
    if !same_node::unambiguous_voters(&server.node).iter().any(|voter| main_voters.contains(voter)) {
        return false;
    }

    let running = running_files_below(servers, server.folder());
    same_node::may_be_two_voters(&server.node, &main.node)
        && [server, main].iter().any(|file| !missing_voters(&file.node, &running).is_empty())
}

/// Marks `host2/compose.ssl.yml` as a variant if `host1/compose.ssl.yml` is one, even if it has a wrong node id.
fn extend_to_other_hosts(servers: &mut ServerFiles) {
    let parent_and_name = |server: &ServerFile| {
        (path::parent(server.folder()).to_owned(), path::file_name(&server.path).to_owned())
    };

    let mut compose_variants = HashMap::default();
    for (index, server) in servers.all.iter().enumerate() {
        if server.is_compose && matches!(server.verdict, FileVerdict::Variant { .. }) {
            compose_variants.insert(parent_and_name(server), index);
        }
    }
    if compose_variants.is_empty() {
        return;
    }

    servers.assign_verdicts(|servers, server| {
        let namesake = servers.all.get(*compose_variants.get(&parent_and_name(server))?)?;
        let FileVerdict::Variant { main, group } = &namesake.verdict else { return None };
        let main_path = path::child(server.folder(), main);
        let is_same_variant = may_be_variant(server)
            && same_node::share_quorum(&server.node, &namesake.node)
            && servers.files_below(server.folder()).any(|sibling| sibling.path == main_path);
        is_same_variant.then(|| FileVerdict::Variant { main: main.clone(), group: group.clone() })
    });
}

/// Returns `true` if a different node of the same quorum is in another folder below the parent of the file's folder.
fn has_folder_per_host(servers: &ServerFiles, server: &ServerFile) -> bool {
    let mut others =
        servers.files_below(path::parent(server.folder())).filter(|other| other.folder() != server.folder());
    others.any(|other| !other.has_id_of(server) && same_node::share_quorum(&server.node, &other.node))
}

/// Returns `true` if a script uses `main`, and none uses `server`.
fn is_only_main_used(server: &ServerFile, main: &ServerFile) -> bool {
    server.used_by.is_empty() && !main.used_by.is_empty()
}

fn running_files_below<'s>(servers: &'s ServerFiles, folder: &'s str) -> Vec<&'s ServerFile> {
    servers.files_below(folder).filter(|file| file.runs()).collect()
}

/// Returns the words in the file's name that mark it as an alternative, such as `ssl` or `prod`.
fn variant_words(server: &ServerFile) -> Vec<String> {
    by_name::variant_words(path::file_name(&server.path))
}

fn file_stem(server: &ServerFile) -> &str {
    let name = path::file_name(&server.path);
    name.rsplit_once('.').map_or(name, |(stem, _)| stem)
}
