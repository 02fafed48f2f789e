//! KL615: a Java heap that does not fit into the memory limit of its container.

use crate::base::lookups::heap_size::{MEBIBYTE, heap, heap_of, new_heap, shown};
use crate::base::lookups::jvm;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::{PropertiesParser, connect};

/// What Kafka's JVM needs besides the heap, at the very least: classes, threads, buffers and the collector's own data.
const OVERHEAD: u64 = 192 * MEBIBYTE;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let found = share(cx, cx.node).or_else(|| judge(cx, cx.node));
    out.extend(found.map(|f| f.key("KAFKA_HEAP_OPTS")));
}

/// Connect, Schema Registry and Confluent's other programs have a start script like Kafka's, with a variable of their own.
pub(crate) fn of_programs(cx: &WholeRun<'_>, out: &mut Sink) {
    let programs = cx
        .model
        .neighbours
        .iter()
        .filter(|n| n.is_started_by_image && n.program.parser == PropertiesParser::Java);
    for program in programs {
        out.extend(of_program(cx, program));
    }
}

fn of_program(cx: &WholeRun<'_>, program: &Neighbour) -> Option<Finding> {
    let variable = format!("{}HEAP_OPTS", program.program.java_options_variable.strip_suffix("OPTS")?);
    let process = cx.model.process(program.process?)?;
    if process.actions().mentions("HEAP_OPTS") {
        return None;
    }
    let (limit, most) = limit_of(cx.model, program.process?)?;
    let get = |name: &str| process.variable(name)?.value.as_ref();
    let of_debezium = if program.program.name == connect::DEBEZIUM.name { get("HEAP_OPTS") } else { None };
    let Some(set) = of_debezium.or_else(|| get(&variable)) else {
        if !connect::is_worker(program.program) {
            return None;
        }

        return default_of_worker(program, process, (limit, most));
    };
    let heap = heap(set.known_str()?)?;
    if most > heap {
        return None;
    }

    let usual = format!(
        "Raise the memory limit to at least {}, or lower -Xmx. Otherwise, the container is OOM-killed \
         (exit code 137) when the heap fills up.",
        shown(heap.saturating_add(512 * MEBIBYTE))
    );
    let finding = too_large(&program.title(), heap, (limit, most))
        .related_text(set, "the heap size is set here")
        .help(help((limit, most), usual))
        .fix_if(in_mebibytes((limit, most)))
        .key(&variable);
    Some(finding)
}

/// `connect-distributed.sh` allows 2 GiB, but begins with 256 MiB. A worker in Confluent's image is reported to be killed at 1 GiB
/// (conduktor/terraform-provider-conduktor#221). There is no such report for Debezium's, so only a lower limit counts.
fn default_of_worker(worker: &Neighbour, process: &Process, (limit, most): (&Text, u64)) -> Option<Finding> {
    let may_set = |variable: &Variable| {
        let name = variable.name.as_str();
        name.ends_with("HEAP_OPTS")
            || jvm::VARIABLES.contains(&name)
                && variable
                    .value
                    .as_ref()
                    .and_then(Text::known_str)
                    .is_none_or(|v| v.contains("-Xmx") || v.contains("MaxHeapSize"))
    };
    let too_low = if worker.program.name == connect::DEBEZIUM.name { 512 } else { 1024 };
    (most <= too_low * MEBIBYTE && process.build.is_none() && !process.environment.iter().any(may_set)).then(|| {
        let message = format!(
            "{} may grow its Java heap to 2 GiB, but its memory limit is {}",
            worker.title(),
            shown(most)
        );
        let usual = "Raise the memory limit to at least 1.5 GiB, and set KAFKA_HEAP_OPTS to \"-Xms256m -Xmx1g\". \
             Otherwise, the worker is OOM-killed (exit code 137) when the heap grows.";
        Finding::at(Code::KL615, limit.slice(), message)
            .label("the memory limit is set here")
            .related(process.name.span(), "KAFKA_HEAP_OPTS is not set; the default heap is 2 GiB")
            .help(help((limit, most), usual.to_owned())).fix_if(in_mebibytes((limit, most)))
            .key("KAFKA_HEAP_OPTS")
    })
}

/// The heap in percent that leaves Java too little of the container's memory, which the heap never gives back.
const MOST_PERCENT: f64 = 90.0;

/// `-XX:MaxRAMPercentage=100` takes the whole memory of the container for the heap.
fn share(cx: &OneNode<'_>, node: &Node) -> Option<Finding> {
    let limit = cx.model.process(node.process?)?.memory.as_ref()?;
    let (_, value) = node.variable("KAFKA_HEAP_OPTS")?;
    let percent = jvm::options(value).filter_map(|o| jvm::after(o, "-XX:MaxRAMPercentage=")).last()?;
    let number: f64 = percent.known_str()?.trim().parse().ok()?;
    let is_fixed = value.as_str().contains("-Xmx");
    (!is_fixed && number >= MOST_PERCENT).then(|| {
        let message =
            format!("{} may use {percent}% of its memory limit for the Java heap alone", node.title());
        Finding::at(Code::KL615, percent, message)
            .label("leaves too little for non-heap memory")
            .related_text(limit, "the memory limit is set here")
            .help(
                "Use -XX:MaxRAMPercentage=50, because Kafka also needs memory outside the heap and for \
                 the page cache. Otherwise, Kafka is OOM-killed (exit code 137) when the heap fills up.",
            )
    })
}

fn judge(cx: &OneNode<'_>, node: &Node) -> Option<Finding> {
    let (limit, most) = limit_of(cx.model, node.process?)?;
    let (heap, set) = heap_of(node)?;
    if heap + OVERHEAD <= most {
        return None;
    }
    let finding = too_large(&node.title(), heap, (limit, most));
    let finding = match set {
        Some(set) => finding.related_text(set, format!("the heap alone takes {}", shown(heap))),
        None => finding.related(node.anchor, "KAFKA_HEAP_OPTS is not set; the default heap is 1 GiB"),
    };
    let enough = shown(heap + 512 * MEBIBYTE);
    let smaller = match most / 2 {
        half if half >= OVERHEAD && node.operator_member.is_some() => {
            format!(", or lower -Xmx to {}m", half / MEBIBYTE)
        }
        half if half >= OVERHEAD => {
            format!(", or set {}", new_heap(set, half / MEBIBYTE))
        }
        _ => String::new(),
    };
    let usual = format!(
        "Raise the memory limit to at least {enough}{smaller}. Otherwise, Kafka is OOM-killed (exit code \
         137) when the heap fills up."
    );
    Some(finding.help(help((limit, most), usual)).fix_if(in_mebibytes((limit, most))))
}

fn too_large(who: &str, heap: u64, (limit, most): (&Text, u64)) -> Finding {
    let message = format!(
        "{who} has a Java heap of {}, which {} its memory limit of {}",
        shown(heap),
        if heap <= most { "leaves too little room within" } else { "exceeds" },
        shown(most)
    );
    Finding::at(Code::KL615, limit.slice(), message)
        .label(format!("the container is limited to {}", shown(most)))
}

/// The memory limit of a container, as it is written and in bytes.
pub(super) fn limit_of(model: &Model, at: ProcessRef) -> Option<(&Text, u64)> {
    let limit = model.process(at)?.memory.as_ref()?;
    let most = model.deployment_of(at)?.platform.size_notation().parse_bytes(limit.known_str()?)?;
    (most > 0).then_some((limit, most))
}

/// The `usual` help, unless the limit is in Kubernetes's thousandths of a byte.
fn help((limit, most): (&Text, u64), usual: String) -> String {
    match limit.as_str().strip_suffix('m') {
        Some(number) if most < 1024 => format!(
            "Change the limit to {number}Mi. In Kubernetes, the suffix m means thousandths of a byte, so \
             the container cannot start."
        ),
        _ => usual,
    }
}

/// The fix for such a limit.
fn in_mebibytes((limit, most): (&Text, u64)) -> Option<Fix> {
    if most >= 1024 {
        return None;
    }

    let number = limit.as_str().strip_suffix('m')?;
    Fix::replace(limit.slice(), format!("{number}Mi"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_sizes() {
        assert_eq!(heap("-Xms256m -Xmx1G"), Some(1024 * MEBIBYTE));
        assert_eq!(shown(2560 * MEBIBYTE), "2.5 GiB");
    }
}
