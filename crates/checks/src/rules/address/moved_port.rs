//! KL226: a listener that is published under another port, but advertises the name and the port of its container. An entry in `/etc/hosts`
//! does not help here.

use super::sent_astray::CallersByListener;
use crate::base::advice::listener_plan::second_listener;
use crate::base::prelude::*;

pub(super) fn judge<'m>(
    cx: &Context<'m>,
    callers: &CallersByListener<'_, 'm>,
    node: &'m Node,
    advertised: &AdvertisedListener<'m>,
) -> Option<Finding> {
    let (listener, own) = (&advertised.listener, advertised.opened_listener.port()?);
    let is_only = node.broker_listeners().is_some_and(|all| all.len() == 1);
    if !is_only
        || node.stack != NetworkStack::Container
        || !matches!(
            cx.model.host_port_target_for_broker(node, listener.port()?),
            HostPortTarget::Unpublished
        )
    {
        return None;
    }
    let published =
        cx.process_of(node)?.instance.ports.iter().find(|p| p.protocol == "tcp" && p.target.covers(own))?;
    let port = published.published.filter(|range| range.start == range.end && range.start != 0)?.start;
    let message = format!(
        "clients on the host connect to port {port}, but {} advertises {}:{}, which they cannot reach",
        node.title(),
        listener.host()?,
        listener.port()?
    );
    let finding = Finding::at(Code::KL226, listener.entry, message)
        .label("advertised to clients")
        .related_text(&published.text, "published for the host")
        .help("Clients on the host fail after their first connection.")
        .advise(second_listener(cx, node, listener.name, published, port));
    Some(match callers.on_host(port) {
        Some(caller) => {
            finding.related_value(caller.address, format!("{} connects to this port", caller_of(caller)))
        }
        // The host may get there through a proxy.
        None if cx.model.is_forwarded(node, listener.port()?) => finding.severity(Severity::Info),
        None => finding.hiding_nothing(),
    })
}
