//! KL323: a size limit for partitions that is smaller than the files which Kafka deletes.
//!
//! Source: `UnifiedLog.deleteRetentionSizeBreachedSegments`: a segment is only deleted if what remains is not below the limit, and never
//! the one that is being written.

use crate::base::prelude::*;

const RETENTION: &str = "log.retention.bytes";
const SEGMENT: &str = "log.segment.bytes";

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    out.extend(finding(cx.node));
}

fn finding(node: &Node) -> Option<Finding> {
    let setting = node.settings.get(RETENTION)?;
    if !node.is_broker() {
        return None;
    }

    let number = |text: &str| text.parse::<i64>().ok();
    let limit = setting.value.known_str().and_then(|v| number(v.trim())).filter(|n| *n > 0)?;
    let segment = node.lookup(SEGMENT).known().and_then(number)?;
    // A little less hardly matters.
    if limit > segment / 2 {
        return None;
    }

    let message = format!(
        "{RETENTION} of {node} is {}, but Kafka only deletes whole segments of {}",
        size(limit),
        size(segment)
    );
    let finding =
        Finding::at(Code::KL323, setting.place(), message).label("less than a segment").related_if(
            node.settings.get(SEGMENT).filter(|s| s.origin != SettingOrigin::Image),
            "the size of a segment",
        )
            .help(format!(
                "A partition can grow to more than a segment before anything is deleted. Set {SEGMENT} to half of {RETENTION} or less, but \
                 not below 1 MiB."
            ))
            .node(node)
            .keys([RETENTION, SEGMENT]);
    Some(finding)
}
