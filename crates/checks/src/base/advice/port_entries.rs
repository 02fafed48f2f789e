//! The entries of `ports` that advice proposes. They keep the address of the old entry, since a port without one is open to all hosts.

use super::new_lines;
use crate::base::prelude::*;
use kraftlint_model::is_loopback_only;

/// The `entry` if it leads to `target` in the container. Its address and its variables stay as they are written.
pub(crate) fn leading_to(cx: &Context<'_>, entry: &PortMapping, target: u16) -> Option<String> {
    let written = written_before(cx, entry, &format!(":{}", entry.target.start));
    if let Some(host_side) = written {
        return Some(format!("{host_side}:{target}"));
    }
    Some(on_same_address(entry, entry.published?.start, target))
}

/// The `entry` if it publishes `target` as `published` for other hosts, which do not reach a loopback address.
pub(crate) fn for_other_hosts(cx: &Context<'_>, entry: &PortMapping, published: u16, target: u16) -> String {
    if is_loopback_only(entry) {
        return format!("{published}:{target}");
    }
    let old_ports = entry.published.map(|old| format!(":{}:{}", old.start, entry.target.start));
    match old_ports.and_then(|ports| written_before(cx, entry, &ports)) {
        Some(address) => format!("{address}:{published}:{target}"),
        None => on_same_address(entry, published, target),
    }
}

/// What a short entry has before `end`, with its variables.
fn written_before(cx: &Context<'_>, entry: &PortMapping, end: &str) -> Option<String> {
    let written = new_lines::as_written(cx, &entry.text).filter(|_| entry.long_form.is_none())?;
    Some(written.trim_end_matches("/tcp").strip_suffix(end)?.to_owned())
}

/// An entry that publishes `target` as `published`, on the address of another `entry`.
pub(crate) fn on_same_address(entry: &PortMapping, published: u16, target: u16) -> String {
    match entry.host_ip.as_deref() {
        Some(address) if address.contains(':') => format!("[{address}]:{published}:{target}"),
        Some(address) => format!("{address}:{published}:{target}"),
        None if entry.host_ip_unknown => format!("<address>:{published}:{target}"),
        None => format!("{published}:{target}"),
    }
}
