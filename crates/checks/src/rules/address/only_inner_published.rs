//! KL226: the port of the listener for containers is published in place of the one for the host.

use super::publish_fix;
use crate::base::prelude::*;

pub(super) fn judge<'m>(
    cx: &Context<'m>,
    node: &'m Node,
    outer: &AdvertisedListener<'m>,
    port: u16,
) -> Option<Finding> {
    let process = cx.process_of(node).filter(|process| !process.instance.may_have_more_ports)?;

    let listeners = node.advertised_listeners();
    let entry = |own: u16| process.instance.ports.iter().find(|entry| entry.target.covers(own));
    let mut published =
        listeners.iter().filter_map(|a| Some((a.listener, entry(a.opened_listener.port()?)?)));
    let (inner, entry) = published.next()?;
    let name = inner.host()?;
    if published.next().is_some() || !process.has_host_name(name) {
        return None;
    }

    let may_know_name = name.contains('.')
        || address::is_loopback(name)
        || cx.model.is_in_doubt(node, DoubtAspect::Names, name);
    let may_serve_host = may_know_name && inner.port().is_none_or(|port| entry.publishes(port));

    let message =
        format!("{} advertises {}, but port {port} is not published", node.title(), outer.listener.entry);
    let finding = Finding::at(Code::KL226, entry.text.slice(), message)
        .label(format!("only publishes {}, the listener for containers", inner.name))
        .hiding_nothing()
        .severity(if may_serve_host { Severity::Info } else { Severity::Warning })
        .related_value(outer.listener.entry, "not published")
        .help(format!(
            "Clients on the host cannot reach {}. They can only use {} if the host resolves the name {name}.",
            outer.listener.name, inner.name
        ))
        .advise(format!(
            "To let them connect, publish \"{}\".",
            publish_fix::new_entry(process, (port, port), true)
        ));
    // Baselines know the finding by the file of its listener.
    let finding = finding.fingerprinted_in(cx.sources.origin(outer.listener.entry.span()).file);
    Some(publish_fix::publish(cx, node, process, (port, port), true, finding))
}
