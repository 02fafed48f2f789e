//! KL140: nodes that belong together, but each form their own healthy cluster: unedited copies on several hosts, brokers that a
//! client takes for one cluster, and nodes whose names and settings show that they are meant as one.

pub(super) mod group;
mod series;

use crate::base::advice::assignments::SettingAssignments;
use crate::base::english::join_all;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_knowledge::kafka::voter;
use kraftlint_model::NodeNameParts;
use series::needs_peers;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let start = out.len();
    copies(cx, out);
    if cx.model.nodes.iter().filter(|node| is_own_quorum(node)).nth(1).is_none() {
        return;
    }
    for client in &cx.model.clients {
        for (key, servers) in &client.bootstrap {
            let Some(finding) = asked_as_one(cx, client, key, servers) else { continue };
            // Several clients may have the same list.
            if !out.iter().skip(start).any(|other| finding.nodes.iter().any(|n| other.nodes.contains(n))) {
                out.push(finding);
            }
        }
    }
    let reported: HashSet<&NodeRef> = out.iter().skip(start).flat_map(|finding| &finding.nodes).collect();
    let mut alone = single_nodes(cx);
    alone.retain(|node| is_own_quorum(node) && !reported.contains(&node.node_ref));
    siblings(cx, alone, out);
}

/// The nodes that are a cluster by themselves, or that only a guess has joined to others.
fn single_nodes<'m>(cx: &WholeRun<'m>) -> Vec<&'m Node> {
    let mut found = Vec::new();
    for (_, cluster) in cx.clusters().filter(|(_, cluster)| !cluster.is_declared) {
        for part in cx.model.parts_joined_by_guess(cluster) {
            if let [only] = part.as_slice() {
                found.extend(cx.model.node(*only));
            }
        }
    }
    found
}

/// What the names of some nodes have in common, from the most to the least.
#[derive(Clone, Copy)]
enum Kinship {
    /// They are one name with a number or a letter, which the original may lack: `kafka`, `kafka2`, `queue-b`.
    Series,
    /// They are numbered as nodes: `kafka-1`, `host2/server`.
    Nodes,
    /// They differ only in numbers, which may also be those of lessons or sites.
    Numbers,
    /// They are in one project or folder.
    Place,
    /// They are in folders next to each other.
    Folders,
}

impl Kinship {
    /// What such nodes share.
    fn key(self, cx: &Context<'_>, node: &Node) -> Option<String> {
        let file = cx.sources.name(node.anchor.file);
        match self {
            Kinship::Series => Some(series::key(cx, node)),
            Kinship::Nodes => {
                let (name, file) = (NodeNameParts::of_path(&node.name), NodeNameParts::of_path(file));
                (name.is_numbered() || file.is_numbered()).then(|| file.stem + &name.stem)
            }
            Kinship::Numbers => Some(by_name::without_digits(&[file, &node.name].concat())),
            Kinship::Place => Some(if node.process.is_some() { file } else { &node.folder }.to_owned()),
            Kinship::Folders => {
                let is_own = |folder: &&str| !matches!(path::file_name(folder), "config" | "conf" | "kraft");
                Some(
                    [path::parent(path::upwards(&node.folder).find(is_own)?), path::file_name(file)]
                        .join("/"),
                )
            }
        }
    }
}

/// Nodes with an id and an address each, of which each is its own only voter. The less their names say, the more their settings must.
fn siblings<'m>(cx: &WholeRun<'m>, mut alone: Vec<&'m Node>, out: &mut Sink) {
    // A program with several lists of brokers, such as MirrorMaker, expects several clusters.
    let with_lists = cx.model.clients.iter().filter(|client| client.bootstrap.len() > 1);
    let mirrored: HashSet<_> = with_lists.filter_map(|client| Some(client.process?.deployment)).collect();
    for kinship in [Kinship::Series, Kinship::Nodes, Kinship::Numbers, Kinship::Place, Kinship::Folders] {
        let mut alike = Groups::default();
        for (key, node) in alone.iter().filter_map(|node| Some((kinship.key(cx, node)?, *node))) {
            alike.add(key, node);
        }
        let mut reported = HashSet::default();
        for mut nodes in alike.into_values() {
            if matches!(kinship, Kinship::Series) {
                series::drop_unrelated_original(cx, &mut nodes);
            }
            if !could_be_one(cx, &nodes, kinship) {
                continue;
            }
            let has_one_id = nodes.iter().all(|node| node.written_cluster_id().is_some());
            let need_peers = nodes.iter().all(|node| needs_peers(node));
            let is_mirrored =
                nodes.iter().filter_map(|node| node.process).any(|at| mirrored.contains(&at.deployment));
            let are_many = nodes.len() > 2;
            let is_meant = match kinship {
                Kinship::Series if !series::is_named_as_nodes(cx, &nodes) => need_peers && !is_mirrored,
                Kinship::Series | Kinship::Nodes if is_mirrored => are_many && need_peers,
                _ if is_mirrored => false,
                Kinship::Series => true,
                Kinship::Nodes => are_many || has_one_id,
                Kinship::Numbers => are_many && (has_one_id || need_peers || are_hosts(&nodes)),
                Kinship::Place | Kinship::Folders => are_many && need_peers,
            };
            if is_meant {
                reported.extend(nodes.iter().map(|node| node.node_ref));
                out.extend(meant_as_one(cx, &nodes, has_one_id));
            }
        }
        alone.retain(|node| !reported.contains(&node.node_ref));
    }
}

/// Is each on a machine of its own, and may the number in its name be that of the machine?
fn are_hosts(nodes: &[&Node]) -> bool {
    nodes.iter().zip(nodes.iter().skip(1)).all(|(one, next)| {
        one.is_on_other_machine_than(next)
            && by_name::host_number(&one.name) != by_name::host_number(&next.name)
    })
}

/// Would these nodes form a cluster if they listed each other? Lessons and variants repeat an id or an address.
fn could_be_one(cx: &Context<'_>, nodes: &[&Node], kinship: Kinship) -> bool {
    let [first, _, ..] = nodes else { return false };
    let cluster_ids: HashSet<&str> = nodes.iter().filter_map(|node| node.written_cluster_id()).collect();
    if cluster_ids.len() > 1 || !nodes.iter().all(|node| cx.model.run_together(first, node)) {
        return false;
    }
    match kinship {
        Kinship::Series => return series::are_copies(cx, nodes),
        Kinship::Nodes if series::are_numbered(cx, nodes) && series::are_copies(cx, nodes) => return true,
        _ => {}
    }

    let mut addresses = HashSet::default();
    have_own_ids(nodes)
        && nodes.iter().all(|node| {
            let voter =
                node.voters().and_then(|(_, voters)| voters.iter().next()).map(|v| (v.host(), v.port()));
            addresses.insert((voter, node.advertised().map(|(setting, _)| setting.value.as_str())))
        })
}

fn have_own_ids(nodes: &[&Node]) -> bool {
    distinct(nodes.iter().map(|node| node.id())).len() == nodes.len()
}

fn meant_as_one(cx: &Context<'_>, nodes: &[&Node], has_one_id: bool) -> Option<Finding> {
    let (setting, _) = nodes.first()?.voters()?;
    let message = format!(
        "{} {}, but form separate clusters, because each lists only itself in {}",
        join_nodes(nodes.iter()),
        if has_one_id { "share a cluster id" } else { "look like nodes of one cluster" },
        setting.key()
    );
    let mut finding = Finding::at(Code::KL140, setting.place(), message);
    finding.identity.former_owner = series::first_numbered(cx, nodes);
    Some(each_alone(cx, finding, nodes))
}

/// Completes a finding that points to the voters of the first of these nodes.
fn each_alone(cx: &Context<'_>, mut finding: Finding, nodes: &[&Node]) -> Finding {
    for (i, node) in nodes.iter().enumerate() {
        finding = match node.voters() {
            Some(_) if i == 0 => finding.label(format!("{node} lists only itself")),
            Some((setting, _)) => {
                finding.related_value(setting.place(), format!("{node} also lists only itself"))
            }
            None => finding,
        }
        .node(node);
    }
    let finding = finding.key("controller.quorum.voters").help(
        "Each node looks healthy, but is a one-node cluster that does not see the other nodes or their \
         topics. To make them one cluster, format all nodes with the same cluster id, starting from empty \
         data directories.",
    );
    let (ids, renumbering) = ids_in_one_cluster(nodes);
    let finding = renumbering.into_iter().fold(finding, Finding::advise);
    let finding = match nodes.first().zip(common_list(cx, nodes, &ids)) {
        Some((first, list)) => finding.advise(as_one_cluster(first, list, nodes)),
        None => finding.advise("On every node, list all controllers in controller.quorum.voters."),
    };
    if have_own_ids(nodes) {
        return finding;
    }
    finding.advise(if_separate(nodes))
}

/// A `[[cluster]]` selects whole files, so it cannot tell the services of one file apart.
fn if_separate(nodes: &[&Node]) -> String {
    let have_own_files = distinct(nodes.iter().map(|node| node.anchor.file)).len() == nodes.len();
    if have_own_files {
        return "If they are meant to be separate, declare each as its own [[cluster]] in kraftlint.toml."
            .to_owned();
    }
    let factors = if nodes.iter().any(|node| needs_peers(node)) {
        "set their replication factors to 1, and "
    } else {
        ""
    };
    format!(
        "If they are meant to be separate, {factors}add `# kraftlint: ignore[KL140] REASON` above the marked line."
    )
}

/// The id that each node would have in one cluster, and the advice to set it, if they do not have their own yet.
fn ids_in_one_cluster(nodes: &[&Node]) -> (Vec<i32>, Option<String>) {
    if have_own_ids(nodes) {
        return (nodes.iter().filter_map(|node| node.id()).collect(), None);
    }
    let ids = Vec::from_iter((1..).take(nodes.len()));
    let each = Vec::from_iter(nodes.iter().zip(&ids).map(|(node, id)| format!("{id} on {node}")));
    (ids, Some(format!("Give each node its own node.id: {}.", join_all(&each))))
}

/// The internal topics are made anew, and should not keep the one replica that a single node needs.
fn as_one_cluster(first: &Node, voters: String, nodes: &[&Node]) -> Advice {
    let mut assignments = SettingAssignments::one(first, "controller.quorum.voters", voters);
    let has_three_brokers = nodes.iter().filter(|node| node.is_broker()).count() >= 3;

    for topic in ["offsets.topic", "transaction.state.log", "share.coordinator.state.topic"] {
        let key = format!("{topic}.replication.factor");
        if has_three_brokers && first.lookup(&key).known() == Some("1") {
            assignments.set(&key, "3");
        }
    }
    assignments.advice_after("On every node,")
}

/// The voter list with all of these nodes and their `ids`, if each has an address of its own.
fn common_list(cx: &Context<'_>, nodes: &[&Node], ids: &[i32]) -> Option<String> {
    let first = nodes.first()?;
    let (mut addresses, mut entries) = (HashSet::default(), Vec::new());
    for (node, id) in nodes.iter().zip(ids) {
        let voter = node.voters()?.1.iter().next()?;
        let port = voter.port()?;
        let host = match voter.host()? {
            host if address::stays_on_machine(host) => name_for_peers(cx, node, first)?,
            host => host,
        };

        if !addresses.insert((host, port)) {
            return None;
        }
        entries.push(format!("{id}@{host}:{port}"));
    }
    Some(entries.join(","))
}

/// The name of its service if `peer` can use that, or else a host that it advertises.
fn name_for_peers<'m>(cx: &Context<'m>, node: &'m Node, peer: &Node) -> Option<&'m str> {
    let mut advertised = node.advertised_listeners().into_iter().filter_map(|own| own.listener.host());
    let advertised = advertised.find(|host| !address::is_wildcard(host) && !address::stays_on_machine(host));
    let Some(service) = cx.process_of(node).map(|process| process.name.as_str()) else { return advertised };

    let has_peers_in_project =
        node.process.is_some_and(|at| cx.model.nodes_of(at.deployment).nth(1).is_some());
    let is_reachable = cx.model.resolve_from(peer.process, service) == ResolvedHost::Node(node);
    if has_peers_in_project && is_reachable { Some(service) } else { advertised }
}

/// A client that lists several nodes as one cluster, although each of them is its own only voter.
fn asked_as_one(cx: &WholeRun<'_>, client: &Client, key: &Text, servers: &Text) -> Option<Finding> {
    let listed = voter::bootstrap_servers(servers.slice());
    if listed.len() < 2 {
        return None;
    }

    let mut nodes: Vec<&Node> = Vec::new();
    for server in &listed {
        let found = match cx.model.resolve_from(client.process, server.address?.host.known_str()?) {
            ResolvedHost::Node(node) => Some(node),
            ResolvedHost::Outside(host) => match cx.model.nodes_claiming(&host) {
                [only] => cx.model.node(*only),
                _ => None,
            },
            _ => None,
        };
        nodes.extend(found.filter(|node| !nodes.contains(node)));
    }

    let [first, _, ..] = nodes.as_slice() else { return None };
    if !nodes.iter().all(|node| is_own_quorum(node)) {
        return None;
    }

    let (setting, _) = first.voters()?;
    let message = format!(
        "{} form separate clusters, because each lists only itself in {}, but {} treats them as one cluster",
        join_nodes(nodes.iter()),
        setting.key(),
        mention(&client.name)
    );
    let list = format!("{key} lists them together");
    Some(each_alone(
        cx,
        Finding::at(Code::KL140, setting.place(), message).related_value(servers.slice().trim(), list),
        &nodes,
    ))
}

fn copies(cx: &WholeRun<'_>, out: &mut Sink) {
    let mut alike = Groups::default();
    for (_, cluster) in cx.clusters() {
        if cluster.is_declared {
            continue;
        }
        let mut nodes = cx.nodes(cluster);
        let (Some(node), None) = (nodes.next(), nodes.next()) else { continue };
        if let Some(key) = likeness(cx, node, by_name::is_host_name) {
            alike.add((key, 2), node);
        } else if node.process.is_none()
            && let Some(key) = likeness(cx, node, |name| by_name::host_number(name).is_some())
        {
            // Any numbered name says less, so it takes one more copy.
            alike.add((key, 3), node);
        }
    }

    for ((_, least), group) in alike {
        // The nodes of one template are not copies, whatever the folders above it are called.
        let files = group.iter().filter_map(|node| node.files.first()).map(|file| cx.sources.name(*file));
        if HashSet::from_iter(files).len() < least {
            continue;
        }

        let Some(first) = group.first() else { continue };
        let Some((setting, _)) = first.voters() else { continue };
        let ids: Vec<String> =
            group.iter().map(|n| n.id().map_or("unknown".to_owned(), |i| i.to_string())).collect();
        let cluster_ids: Vec<String> = group
            .iter()
            .map(|n| {
                let known = n.cluster_ids.iter().find_map(|id| match &id.value {
                    IdValue::Known(text) => text.known_str().map(str::to_owned),
                    _ => None,
                });
                known.unwrap_or_else(|| "none".to_owned())
            })
            .collect();

        let message = format!(
            "{} look like copies of one configuration, but form separate clusters, because each lists only itself \
             as a voter (node id {}; voters {}; {})",
            count(group.len(), "node"),
            same_or_all(&ids),
            setting.value,
            if cluster_ids.iter().all(|id| id == "none") {
                "no cluster id found".to_owned()
            } else {
                format!("cluster id {}", same_or_all(&cluster_ids))
            }
        );
        let mut finding = Finding::at(Code::KL140, setting.value.slice().trim(), message)
            .label(format!("{first} lists only itself"))
            .help(
                "Each node looks healthy, but clients only see the data of the node that they happen to \
                 reach. If the nodes are meant to be independent, ignore this finding. To make them one \
                 cluster, give each its own node.id, list all of them in controller.quorum.voters on every \
                 host, and format them all with the same cluster id. Pass --one-cluster to check them together.",
            )
            .needs(ProgramOption::OneCluster)
            .key("controller.quorum.voters");
        for (i, node) in group.iter().enumerate() {
            finding = finding.node(node);
            if i > 0
                && let Some((setting, _)) = node.voters()
            {
                finding =
                    finding.related_value(setting.value.slice().trim(), format!("{node} has the same list"));
            }
            finding = finding.related_if(
                node.id_setting().map(|id| id.value.slice().trim()),
                format!("node id of {node}"),
            );
        }
        out.push(finding);
    }
}

fn same_or_all(values: &[String]) -> String {
    match values.split_first() {
        Some((first, rest)) if rest.iter().all(|v| v == first) => format!("{first} on each"),
        _ => values.join(", "),
    }
}

/// What two copies for two hosts have in common: the path below a folder named after a host, the service, and the voter
/// list. `None` if no folder of the node is named after a host.
fn likeness(cx: &Context<'_>, node: &Node, names_host: fn(&str) -> bool) -> Option<String> {
    let (setting, _) = node.voters()?;
    let file = node.files.first().map(|f| cx.sources.name(*f))?;
    let parts: Vec<&str> = file.split('/').collect();
    let advertised = node.advertised().map(|(_, listeners)| listeners).unwrap_or_default();
    let is_host = |name: &str| {
        names_host(name) || advertised.iter().any(|own| own.host.as_str().split('.').next() == Some(name))
    };
    let at = parts
        .iter()
        .take(parts.len().saturating_sub(1))
        .rposition(|part| !part.is_empty() && is_host(part))?;
    let mut pattern: Vec<&str> = parts;
    if let Some(slot) = pattern.get_mut(at) {
        *slot = "*";
    }
    let process = cx.process_of(node).map_or("", |s| s.name.as_str());
    // In a half-edited copy, the only voter already has the new id.
    let voters = setting.value.known_str()?.trim();
    let voters = match (node.id(), voters.split_once('@')) {
        (Some(id), Some((first, rest))) if first == id.to_string() => rest,
        _ => voters,
    };
    Some(format!("{} {process} {voters}", pattern.join("/")))
}

/// Is this a controller that lists only itself as a voter?
fn is_own_quorum(node: &Node) -> bool {
    let Some(((_, voters), own)) = node.voters().zip(node.id()) else { return false };
    node.is_meant_as_controller()
        && !voters.may_have_more
        && voters.iter().map(|voter| voter.id).eq([Some(own)])
}

/// That nodes belong together is a guess. But if they fail on their own, there is an error either way, and the split explains it.
pub(super) fn raise_beside_errors(_: &Context<'_>, found: &mut [Finding]) {
    let follows_split = |d: &&Finding| d.code.meta().hidden_by.iter().any(|cause| cause.code == Code::KL140);
    let errors = found.iter().filter(|d| d.is_error()).filter(follows_split);
    let failing: HashSet<NodeRef> = errors.flat_map(|d| d.nodes.iter().copied()).collect();

    for split in
        found.iter_mut().filter(|d| d.code == Code::KL140 && d.current_severity() == Severity::Warning)
    {
        if split.nodes.iter().any(|node| failing.contains(node)) {
            split.raise(Severity::Error);
        }
    }
}
