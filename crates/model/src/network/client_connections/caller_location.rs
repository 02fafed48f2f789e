//! Where a client runs, and the heuristics that infer this for a client outside containers.

use super::answer::AnsweringListener;
use crate::{Client, Model, Node, ProcessRef};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::source::path;

/// Where a client runs, which determines how its host names and ports resolve.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CallerLocation {
    /// In the container of this service.
    Container(ProcessRef),
    /// On the host whose ports the containers publish.
    Host,
    /// On another machine.
    Elsewhere,
    /// The files do not say.
    Unknown,
}

/// Whether the folder layout shows that the client runs on a different machine than the `nodes` at `host`.
pub(super) fn is_on_another_machine(client: Option<&Client>, nodes: &[&Node], host: &str) -> bool {
    let Some(client) = client else { return false };

    let short_name = if address::is_ip(host) { host } else { host.split('.').next().unwrap_or(host) };
    let is_host_name = |part: &str| part.eq_ignore_ascii_case(host) || part.eq_ignore_ascii_case(short_name);
    let is_in_folder_of_host = |name: &str| path::parent(name).split('/').any(is_host_name);
    let is_in_other_folder = client.name.contains('/') && !is_in_folder_of_host(&client.name);
    // The files were collected by machine: the nodes are in a folder that is named after `host`, and the client is not.
    if host.contains('.') && is_in_other_folder && nodes.iter().all(|node| is_in_folder_of_host(&node.name)) {
        return true;
    }

    // A client in another folder addresses brokers outside containers by IP address.
    address::is_ip(host)
        && !address::stays_on_machine(host)
        && nodes.iter().all(|node| node.process.is_none() && node.folder != client.folder)
}

/// Infers where a caller runs that reaches the listener `answer` at `localhost:port`: on the host, unless it may be in a container.
pub(super) fn location_of_localhost_caller(
    model: &Model,
    client: Option<&Client>,
    answer: AnsweringListener<'_>,
    port: u16,
) -> CallerLocation {
    // If the listener itself has this port, the address also works in the broker's container.
    let may_run_in_broker = answer.listener.port() == Some(port)
        && client.is_none_or(|client| may_be_in_broker(model, client, answer.node));
    let may_run_in_own_image = client
        .is_some_and(|client| model.is_built_into_image(&client.folder) && !model.is_run_by_script(client));

    if may_run_in_broker || may_run_in_own_image { CallerLocation::Unknown } else { CallerLocation::Host }
}

/// Whether a client's file may be used inside the broker's container.
///
/// A mounted file may be. So may a file for Kafka's own clients, unless it also addresses other containers on `localhost`.
fn may_be_in_broker(model: &Model, client: &Client, broker: &Node) -> bool {
    let process = broker.process.and_then(|at| model.process(at));
    let mut mounts = process.into_iter().flat_map(|process| &process.mounts);
    if mounts.any(|mount| mount.source_in_project().is_some_and(|file| is_file_of(client, file))) {
        return true;
    }
    client.kind.scope().is_some()
        && !localhost_url_ports(client).any(|port| is_published_by_other_service(model, broker, port))
}

/// Whether another service in the broker's project publishes the host port `port`.
fn is_published_by_other_service(model: &Model, broker: &Node, port: u16) -> bool {
    let Some(at) = broker.process else { return false };
    let Some(deployment) = model.deployments.get(at.deployment) else { return false };
    deployment.processes.iter().enumerate().any(|(index, process)| {
        index != at.process && process.instance.ports.iter().any(|mapping| mapping.publishes(port))
    })
}

/// The ports in the client's settings of the form `http://localhost:PORT`.
fn localhost_url_ports(client: &Client) -> impl Iterator<Item = u16> {
    client.settings.iter().filter_map(|setting| {
        let port = setting.value.as_str().trim().strip_prefix("http://localhost:")?;
        port.trim_end_matches('/').parse().ok()
    })
}

/// Returns `true` if `file` is in the client's folder and, without its extension, has the client's name.
fn is_file_of(client: &Client, file: &str) -> bool {
    let name = path::file_name(file);
    path::parent(file) == client.folder
        && name.rsplit_once('.').map_or(name, |(stem, _)| stem) == path::file_name(&client.name)
}
