//! KL801: a container that waits until a port of a node is open, which that node does not have.

use crate::base::lookups::health_target::asked;
use crate::base::lookups::jvm;
use crate::base::prelude::*;
use kraftlint_model::network::client_connections::{AddressTarget, on_port};

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    for (at, _) in cx.processes() {
        for script in cx.model.start_scripts(at) {
            let mut awaited = script.commands.iter().filter(|command| command.is_awaited());
            out.extend(awaited.find_map(|command| judge(cx, at, command)));
        }
    }
}

/// `nc -z kafka 9092`
fn judge(cx: &OneDeployment<'_>, at: ProcessRef, command: &Command) -> Option<Finding> {
    if command.words.first()?.text.as_str() != "nc" {
        return None;
    }

    let asked = asked(command)?.pop()?;
    let ResolvedHost::Node(node) = cx.model.resolve_from(Some(at), asked.host) else { return None };
    let (setting, _) = node.listeners()?;
    let port = asked.port;
    let AddressTarget::NoListener(_) = on_port(node, port) else { return None };
    if !node.is_complete()
        || !cx.model.alone_in_stack(node)
        || jvm::ports(node).iter().any(|(_, own, ..)| *own == port)
        || jvm::variables(node).any(|(_, options)| options.as_str().contains(&port.to_string()))
    {
        return None;
    }
    // Confluent's servers have web interfaces, too.
    if (8000..9000).contains(&port) {
        return None;
    }

    let message = format!(
        "{} waits for port {port} of {}, where nothing listens",
        cx.model.process(at)?.name.as_str(),
        node.title()
    );
    let advice = match cx.process_of(node)?.instance.ports.is_empty() {
        true => "Use the port of one of the listeners.",
        false => "Use the port of one of the listeners: published ports do not apply between containers.",
    };
    let finding = Finding::new(Code::KL801, command.span, message)
        .label("never succeeds")
        .related_value(setting.place(), "its listeners")
        .help("The container waits forever.")
        .advise(advice)
        .key("command");
    Some(cx.about(node, finding))
}
