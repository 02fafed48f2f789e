//! KL249: a node or client that looks for Kafka by a container name on Docker's default network, which resolves no names.
//!
//! Source: the documentation of Docker's bridge driver: on the default network, containers only reach each other by address.

use crate::base::prelude::*;
use kraftlint_model::Networking;
use kraftlint_model::network::client_connections::CallerLocation;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(process) = cx.process_of(node) else { return };
    let is_mode = matches!(process.networking(), Networking::Bridge(_));
    // How `docker run` without --network is read.
    let is_run = process.has_own_addresses()
        && process.instance.networks.iter().all(|n| n == "bridge")
        && !process.instance.networks.is_empty();
    let is_script = by_name::has_shell_script_name(cx.sources.name(process.file));
    if !(is_mode || is_run && is_script)
        || !process.instance.extra_hosts.is_empty()
        || !process.instance.links.is_empty()
    {
        return;
    }
    let Some((setting, voters)) = node.voters() else { return };
    let names = [Some(&process.name), process.instance.container_name()];
    let is_own = |host: &str| names.iter().flatten().any(|name| name.as_str().eq_ignore_ascii_case(host));
    let is_host =
        |host: &str| process.instance.hostname().is_some_and(|h| h.as_str().eq_ignore_ascii_case(host));
    let Some(voter) =
        voters.iter().find(|v| v.address.host.known_str().is_some_and(|h| is_own(h) && !is_host(h)))
    else {
        return;
    };
    let name = voter.address.host.as_str();
    let advice = if is_mode {
        format!("Remove network_mode, or add hostname: {name}.")
    } else {
        format!(
            "Add --hostname {name}, or use a network of your own: docker network create kafka, then --network kafka."
        )
    };
    let message = format!(
        "{node} looks for its controller at {name}, which does not resolve on Docker's default network"
    );
    let finding = Finding::at(Code::KL249, voter.address.host, message)
        .label("containers cannot resolve this host")
        .help(format!(
            "The broker never reaches the controller and stops (UnknownHostException: {name}). {advice}"
        ))
        .key(setting.key());
    out.push(finding);
}

/// A client that a script starts without `--network`, and that asks for the broker's container.
pub(crate) fn of_clients(cx: &OneCluster<'_>, out: &mut Sink) {
    for connection in cx.connections() {
        let (CallerLocation::Container(at), Some(answer)) =
            (connection.location, connection.answering_broker())
        else {
            continue;
        };
        if !cx.model.platform(at).starts_one_by_one() {
            continue;
        }
        let Some((own, broker)) = cx.model.process(at).zip(cx.process_of(answer.node)) else { continue };
        let name = broker.name.as_str();
        let is_by_name = connection.address.as_str().rsplit_once(':').is_some_and(|(host, _)| host == name);
        let is_default =
            own.instance.networks.iter().all(|n| n == "bridge") && own.instance.extra_hosts.is_empty();
        if !is_by_name
            || !is_default
            || own.file != broker.file
            || [name, own.name.as_str()]
                .iter()
                .any(|name| cx.model.is_in_doubt(at, DoubtAspect::Names, *name))
        {
            continue;
        }
        let message = format!(
            "{} looks for Kafka at {name}, which does not resolve on Docker's default network",
            caller_of(connection)
        );
        let finding = Finding::at(Code::KL249, connection.address, message)
                .label("containers cannot resolve this host")
                .severity(Severity::Warning)
                .effect(Effect::Misbehaves, None)
                .help("The client never connects. Run `docker network create kafka`, and start both containers with --network kafka.")
                .key(connection.key);
        out.push(finding);
    }
}
