//! Finds the cluster of a client that an operator runs. Only the name of a Service decides, because MirrorMaker is usually
//! defined next to one cluster and connects to another.

use crate::clusters::group_nodes;
use crate::shared::prelude::*;
use kraftlint_model::{ClusterRef, Table};

/// Returns `true` if an operator runs the client and it has bootstrap servers. A metrics reporter is part of its broker, so its
/// servers are ignored.
pub(super) fn is_operated_client(model: &Model, client: &Client) -> bool {
    client.process.and_then(|at| model.process(at)).is_some_and(|process| process.is_created_by_operator)
        && client.bootstrap.iter().any(|(key, _)| !key.as_str().contains("reporter"))
}

/// How near a broker is to a client. The fields are in the order of their importance, and greater is nearer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Nearness {
    is_same_deployment: bool,
    common_folder_length: usize,
}

/// The brokers behind each name of a Service or a pod, without its domain.
pub(super) struct BrokersByName<'m> {
    model: &'m Model,
    brokers: HashMap<&'m str, Vec<&'m Node>>,
}

impl<'m> BrokersByName<'m> {
    pub(super) fn new(model: &'m Model) -> BrokersByName<'m> {
        let mut brokers: HashMap<&str, Vec<&Node>> = HashMap::default();
        for node in model.nodes.iter().filter(|node| model.is_pod(node)) {
            let names: HashSet<&str> = aliases(model, node).map(first_label).collect();
            for name in names {
                brokers.entry(name).or_default().push(node);
            }
        }
        BrokersByName { model, brokers }
    }

    /// Returns the nearest cluster that has the client's first server, unless two are equally near.
    /// Brokers from another Helm release or overlay than the client's are ignored.
    pub(super) fn cluster(
        &self,
        client: &Client,
        cluster_of: &Table<NodeRef, Option<ClusterRef>>,
    ) -> Option<ClusterRef> {
        let (_, servers) = client.bootstrap.first()?;
        let host = group_nodes::servers(servers).into_iter().find_map(|(host, _)| host)?;
        let client_deployment = self.model.deployment_of(client.process)?;

        let nearness = |node: &Node| {
            let deployment = self.model.deployment_of(node.process)?;
            if client_deployment.has_other_generator_than(deployment) || !self.may_have_host(node, &host) {
                return None;
            }
            Some(Nearness {
                is_same_deployment: std::ptr::eq(client_deployment, deployment),
                common_folder_length: path::common_folder(&node.folder, &client.folder).len(),
            })
        };
        let nodes = self.brokers.get(first_label(&host))?.iter().copied();
        let best = nodes.clone().filter_map(nearness).max()?;
        let mut clusters =
            nodes.filter(|node| nearness(node) == Some(best)).map(|node| cluster_of.get(node.node_ref));
        let first = clusters.next()??;
        if clusters.all(|other| other == Some(first)) { *first } else { None }
    }

    /// Returns `true` if `host` may refer to `node`. A resource without a namespace may be applied to any namespace.
    fn may_have_host(&self, node: &Node, host: &str) -> bool {
        let is_anywhere =
            node.operator_member.as_ref().is_some_and(|member| member.object.namespace.is_none());
        // A Service is `name`, `name.namespace`, or `name.namespace.svc` with any domain.
        let is_service = matches!(host.split('.').nth(2), None | Some("svc"));
        (is_anywhere && is_service) || aliases(self.model, node).any(|alias| alias == host)
    }
}

fn aliases<'m>(model: &'m Model, node: &Node) -> impl Iterator<Item = &'m str> + use<'m> {
    let process = node.process.and_then(|at| model.process(at));
    process.into_iter().flat_map(|process| process.instance.aliases()).map(Text::as_str)
}

fn first_label(host: &str) -> &str {
    host.split('.').next().unwrap_or(host)
}
