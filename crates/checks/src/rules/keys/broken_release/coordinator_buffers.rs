//! KL613: Kafka 4.0.0 keeps a buffer of the largest message size for each partition of `__consumer_offsets` that it leads (KAFKA-19427).
//!
//! Source: `CoordinatorRuntime`, which starts with 512 KiB from 4.0.1 on.

use crate::base::lookups::heap_size::{MEBIBYTE, heap_of, shown};
use crate::base::lookups::size_limits::brokers;
use crate::base::prelude::*;

const KEY: &str = "message.max.bytes";

/// What `kafka-server-start.sh` sets.
const DEFAULT_HEAP: u64 = 1024 * MEBIBYTE;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let all = brokers(cx, cx.cluster);
    out.extend(all.iter().find_map(|node| judge(node, all.len() as u64, cx.cluster.is_complete)));
}

fn judge(node: &Node, brokers: u64, are_all: bool) -> Option<Finding> {
    let setting = node.settings.get(KEY)?;
    let affected = VersionSet::parse("4.0.0");
    if !node.versions.intersects(affected) || !node.versions.is_subset_of(VersionSet::minor(4, 0)) {
        return None;
    }
    let number = |key: &str| node.lookup(key).known()?.parse::<u64>().ok();
    let (size, partitions) = (number(KEY)?, number("offsets.topic.num.partitions")?.div_ceil(brokers));
    let known = heap_of(node).map(|(heap, _)| heap);
    let heap = known.unwrap_or(DEFAULT_HEAP);
    if size.saturating_mul(partitions) < heap {
        return None;
    }
    let message = format!(
        "in Kafka 4.0.0, the group coordinator of {node} keeps up to {partitions} buffers of {}, which do not fit into {} heap of {}",
        shown(size),
        if known.is_some() { "its" } else { "the default" },
        shown(heap)
    );
    let is_sure = known.is_some() && are_all && node.versions.is_subset_of(affected);
    let finding = Finding::at(Code::KL613, setting.place(), message)
        .label("each buffer can grow to this size (bug KAFKA-19427)")
        .help(
            "Upgrade to 4.0.1 or later, or instead set max.message.bytes only on the topics that need large \
         messages. Otherwise, with many consumer groups, the broker fails with OutOfMemoryError.",
        );
    Some(finding.severity(if is_sure { Severity::Warning } else { Severity::Info }).node(node).key(KEY))
}
