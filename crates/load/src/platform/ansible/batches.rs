//! `serial`: a play runs to its end for one batch of hosts, then for the next.

use kraftlint_reading::jinja::JinjaValue;

/// Further batches are followed together, so that the cost of a play does not multiply with its hosts.
const MAX_BATCHES: usize = 16;

/// Hosts that go through the tasks together.
pub(super) struct HostBatch<'h> {
    pub(super) hosts: &'h [usize],
    /// Otherwise Ansible may divide them further.
    pub(super) is_exact: bool,
}

/// The last size in `serial` is repeated.
pub(super) fn of<'h>(all: &'h [usize], serial: &JinjaValue) -> Vec<HostBatch<'h>> {
    let sizes = serial.listed();
    let (mut batches, mut rest) = (Vec::new(), all);
    while !rest.is_empty() {
        let size = match sizes.get(batches.len()).or(sizes.last()) {
            _ if batches.len() == MAX_BATCHES => None,
            Some(written) => size(written, all.len()),
            None => Some(all.len()),
        };
        let (hosts, later) = rest.split_at_checked(size.unwrap_or(rest.len())).unwrap_or((rest, &[]));
        batches.push(HostBatch { hosts, is_exact: size.is_some() });
        rest = later;
    }
    batches
}

fn size(written: &JinjaValue, all: usize) -> Option<usize> {
    if let Some(percent) = written.source().strip_suffix('%') {
        return Some((all.saturating_mul(percent.parse().ok()?) / 100).max(1));
    }
    let number = written.as_integer().or_else(|| written.source().parse().ok())?;
    if number > 0 { number.try_into().ok() } else { Some(all) }
}
