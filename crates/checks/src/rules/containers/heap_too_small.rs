//! KL625: a Java heap in which the log cleaner finds no room.
//!
//! Source: `LogCleaner.CleanerThread` and `SkimpyOffsetMap`, which allocate their buffer at the start. The limits were measured with Kafka 3.9.2
//! on Java 17: with 128 MiB for the cleaner, it starts from 160 MiB on with the G1 collector, and from 220 MiB on with the serial one.

use super::memory::limit_of;
use crate::base::lookups::heap_size::{MEBIBYTE, heap_of, new_heap, shown};
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    out.extend(judge(cx, cx.node).map(|finding| finding.key("KAFKA_HEAP_OPTS")));
}

fn judge(cx: &OneNode<'_>, node: &Node) -> Option<Finding> {
    let (heap, Some(set)) = heap_of(node)? else { return None };
    let cleans = node.lookup("log.cleaner.enable").known().is_none_or(|v| !v.eq_ignore_ascii_case("false"));
    let buffer: u64 = node.lookup("log.cleaner.dedupe.buffer.size").known()?.parse().ok()?;
    let needed = if takes_serial_collector(cx, node) { buffer / 5 * 8 } else { buffer / 5 * 6 };
    if !node.is_broker() || !cleans || heap >= needed {
        return None;
    }
    let message = format!(
        "the Java heap of {} is too small: it is {}, and the log cleaner alone needs {} on startup",
        node.title(),
        shown(heap),
        shown(buffer)
    );
    let enough = (buffer * 3).div_ceil(100 * MEBIBYTE) * 100;
    Some(Finding::at(Code::KL625, set.slice(), message).label("too small").help(format!(
        "Kafka exits with \"OutOfMemoryError: Java heap space\". Set {}.",
        new_heap(Some(set), enough)
    )))
}

/// The start script of apache/kafka leaves out Kafka's own choice of a collector. With less than 1792 MiB of memory, Java then takes the serial
/// one, which keeps a third of the heap for new objects.
fn takes_serial_collector(cx: &OneNode<'_>, node: &Node) -> bool {
    let limit = node.process.and_then(|at| limit_of(cx.model, at));
    let is_small = limit.is_some_and(|(_, most)| most < 1792 * MEBIBYTE);
    is_small
        && node.image.facts.java.jvm_chooses_collector
        && node.variable("KAFKA_JVM_PERFORMANCE_OPTS").is_none_or(|(_, v)| !v.as_str().contains("GC"))
}
