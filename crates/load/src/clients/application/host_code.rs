//! Finds programs that run on the host, outside any container, and whose source code connects to a broker on `localhost`.

use super::clients::client_for_file;
use super::code_addresses::{addresses_in_code, named_after_file};
use super::code_files::{bind_source, build_context, files_worth_reading, has_identifier, read_code};
use super::proxies::is_proxy_or_monitor;
use crate::shared::prelude::*;
use crate::shared::search::source_code::has_client_keyword;
use kraftlint_knowledge::kafka::listener::Listener;

/// Returns a client for each of the program's own source files outside the containers that looks like client code and connects to the
/// `localhost` address of a containerised broker.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<Client> {
    if !model.nodes.iter().any(is_broker_in_container) {
        return Vec::new();
    }

    let files = list_code_outside_containers(reader, model);
    let files = files_worth_reading(reader, files);
    files.iter().filter_map(|file| read_client(reader, model, file)).collect()
}

fn is_broker_in_container(node: &Node) -> bool {
    node.is_broker() && node.process.is_some()
}

/// Lists the user's source files that are neither mounted into a container nor in the build context of an application.
fn list_code_outside_containers(reader: &mut Reader<'_>, model: &Model) -> Vec<String> {
    let mut container_paths: HashSet<&str> = HashSet::default();
    for process in model.deployments.iter().flat_map(|deployment| &deployment.processes) {
        // A proxy does not run the code in its build context.
        if process.build.is_some() && !is_proxy_or_monitor(reader, process) {
            container_paths.extend(build_context(process));
        }
        container_paths.extend(process.mounts.iter().filter_map(bind_source));
    }

    let mut files = reader.files.listed(&by_name::is_supported_source_code);
    files.retain(|file| {
        !path::upwards(file).any(|folder| container_paths.contains(folder))
            && by_name::belongs_to_program(file, reader.names.setup_folder(model, file))
    });
    files
}

/// Returns a client for a source file that connects to a broker on `localhost`, unless the connection is made from inside a container.
fn read_client(reader: &mut Reader<'_>, model: &Model, file: &str) -> Option<Client> {
    let code = read_code(reader, file)?;
    if !has_client_keyword(code.as_str()) || runs_tool_in_container(code.as_str()) {
        return None;
    }

    let address =
        addresses_in_code(model, file, &code).find(|address| is_broker_on_localhost(model, address))?;
    if has_dockerfile_above(reader, file, reader.names.setup_folder(model, file)) {
        return None;
    }
    Some(client_for_file(reader, code.file(), vec![named_after_file(file, address)]))
}

/// Returns `true` if the code seems to run `docker exec … --bootstrap-server localhost:9092`, where `localhost` is not the host.
fn runs_tool_in_container(code: &str) -> bool {
    contains_any(code, &["--bootstrap-server", "--broker-list"]) && has_identifier(code, "exec")
}

/// Returns `true` for a loopback address with a port that a containerised broker publishes, or advertises for `localhost`.
fn is_broker_on_localhost(model: &Model, address: &Text) -> bool {
    let (host, port) = address.as_str().rsplit_once(':').unwrap_or_default();
    let port = port.parse().unwrap_or_default();
    let mut brokers = model.nodes.iter().filter(|node| is_broker_in_container(node));
    address::is_loopback(host)
        && brokers
            .any(|broker| model.is_reachable_on_host_port(broker, port) || advertises_localhost(broker, port))
}

fn advertises_localhost(node: &Node, port: u16) -> bool {
    let is_localhost_with_port = |listener: Listener<'_>| {
        listener.port() == Some(port) && listener.host().is_some_and(address::is_loopback)
    };
    node.advertised().is_some_and(|(_, listeners)| listeners.iter().any(is_localhost_with_port))
}

/// Returns `true` if there is a Dockerfile in a folder above `file`, but below `root`. The program then runs in a container, even if
/// no Compose file builds it.
fn has_dockerfile_above(reader: &Reader<'_>, file: &str, root: &str) -> bool {
    let mut folders = path::folders_above(file).take_while(|folder| folder.len() > root.len());
    folders.any(|folder| by_name::find_in(reader.files, folder, &by_name::DOCKERFILES).is_some())
}
