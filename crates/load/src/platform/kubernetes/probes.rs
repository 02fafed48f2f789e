//! The probes of a container in Kubernetes.

use crate::shared::yaml_fields::{at, items, words};
use model::{Action, Probe};
use reading::text::Text;
use reading::yaml::{NodeId, Tree};

pub(crate) fn read(tree: &Tree, container: NodeId) -> Vec<Probe> {
    let one = |kind: &str| {
        let probe = at(tree, container, &[kind])?;
        let port = |way: &str| {
            let action = at(tree, probe, &[way]).filter(|action| at(tree, *action, &["host"]).is_none())?;
            port_number(tree, container, tree.text(at(tree, action, &["port"])?)?)
        };
        let action = words(tree, probe, &["exec", "command"]).map(Action::Run);
        let action = action
            .or_else(|| port("tcpSocket").map(Action::Connect))
            .or_else(|| port("httpGet").map(Action::Get))?;
        let timeout = at(tree, probe, &["timeoutSeconds"])
            .map(|node| tree.text(node).unwrap_or_else(|| Text::hole(tree.span(node))));
        Some(Probe { action, timeout })
    };
    ["startupProbe", "readinessProbe", "livenessProbe"].into_iter().filter_map(one).collect()
}

/// The port that the readiness probe asks, if each pod of a StatefulSet waits until the one before is ready.
pub(crate) fn awaited_port(tree: &Tree, root: NodeId, container: NodeId) -> Option<Text> {
    let is = |keys: &[&str], value: &str| at(tree, root, keys).and_then(|n| tree.str(n)) == Some(value);
    if !is(&["kind"], "StatefulSet") || is(&["spec", "podManagementPolicy"], "Parallel") {
        return None;
    }
    let asked = tree.text(at(tree, container, &["readinessProbe", "tcpSocket", "port"])?)?;
    port_number(tree, container, asked)
}

/// A probe may ask for a port by its name.
fn port_number(tree: &Tree, container: NodeId, asked: Text) -> Option<Text> {
    let ports = items(tree, at(tree, container, &["ports"]));
    let named = ports.into_iter().find(|port| {
        at(tree, *port, &["name"]).and_then(|name| tree.str(name)).is_some_and(|name| name == asked.as_str())
    });
    match named {
        Some(port) => {
            let number = tree.text(at(tree, port, &["containerPort"])?)?;
            Some(number.placed(asked.span()))
        }
        None => Some(asked),
    }
}
