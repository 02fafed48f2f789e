//! Divides the hosts of a play into batches, as the keyword `serial` does. The play runs to its end for one batch before the next starts.

use kraftlint_reading::jinja::JinjaValue;

/// The number of batches after which all remaining hosts are put into one, so that the cost of a play does not multiply with its hosts.
const MAX_BATCHES: usize = 16;

/// Hosts that go through the tasks of a play together.
pub(super) struct HostBatch<'h> {
    pub(super) hosts: &'h [usize],
    /// `false` if Ansible may divide these hosts further, because the batch size is unknown or [`MAX_BATCHES`] was reached.
    pub(super) is_exact: bool,
}

/// Splits `hosts` into batches. `serial` is a size or a list of sizes, such as `[1, "50%"]`, of which the last one is repeated.
pub(super) fn split_into_batches<'h>(hosts: &'h [usize], serial: &JinjaValue) -> Vec<HostBatch<'h>> {
    let sizes = serial.as_list();
    let mut batches = Vec::new();
    let mut remaining = hosts;

    while !remaining.is_empty() {
        let size = if batches.len() == MAX_BATCHES {
            None
        } else {
            // Without `serial`, all hosts are one batch.
            let entry = sizes.get(batches.len()).or(sizes.last());
            entry.map_or(Some(hosts.len()), |entry| batch_size(entry, hosts.len()))
        };
        // If the size is unknown, all remaining hosts go into one batch.
        let (batch, rest) =
            remaining.split_at_checked(size.unwrap_or(remaining.len())).unwrap_or((remaining, &[]));
        batches.push(HostBatch { hosts: batch, is_exact: size.is_some() });
        remaining = rest;
    }
    batches
}

/// Returns the number of hosts for one entry of `serial`, such as `2` or `"30%"`, or `None` if the entry is unknown or invalid.
fn batch_size(size: &JinjaValue, host_count: usize) -> Option<usize> {
    if let Some(percent) = size.raw_text().strip_suffix('%') {
        return Some((host_count.saturating_mul(percent.parse().ok()?) / 100).max(1));
    }

    let number = size.as_integer().or_else(|| size.raw_text().parse().ok())?;
    // `serial: 0` and `serial: -1` mean all hosts.
    if number > 0 { number.try_into().ok() } else { Some(host_count) }
}
