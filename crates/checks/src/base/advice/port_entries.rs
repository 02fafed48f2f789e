//! The entries of `ports` that advice proposes. They keep the address of the old entry, since a port without one is open to all hosts.

use super::new_lines;
use crate::base::prelude::*;

/// The `entry` if it leads to `target` in the container. Its address and its variables stay as they are written.
pub(crate) fn leading_to(cx: &Context<'_>, entry: &Port, target: u16) -> Option<String> {
    let old_target = format!(":{}", entry.target.start);
    let written = new_lines::as_written(cx, &entry.text).filter(|_| entry.long.is_none());
    if let Some(host_side) = written.as_deref().and_then(|text| text.strip_suffix(&old_target)) {
        return Some(format!("{host_side}:{target}"));
    }
    Some(on_same_address(entry, entry.published?.start, target))
}

/// An entry that publishes `target` as `published`, on the address of another `entry`.
pub(crate) fn on_same_address(entry: &Port, published: u16, target: u16) -> String {
    match entry.host_ip.as_deref() {
        Some(address) if address.contains(':') => format!("[{address}]:{published}:{target}"),
        Some(address) => format!("{address}:{published}:{target}"),
        None if entry.host_ip_unknown => format!("<address>:{published}:{target}"),
        None => format!("{published}:{target}"),
    }
}
