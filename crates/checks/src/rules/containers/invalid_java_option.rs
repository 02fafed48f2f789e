//! KL618: options with which Java does not start.
//!
//! Source: OpenJDK 17, which was asked for each of them; JEP 158 and 271 (Java 9), JEP 363 (Java 14).

use crate::base::lookups::jvm;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_model::ScriptFile;
use kraftlint_reading::size::SizeNotation;

/// `-XX` options that no longer exist: the first Java release with long-term support that refuses them, and the start of their names.
const REMOVED: [(u32, &[&str]); 2] = [
    (
        11,
        &[
            "UseParNewGC",
            "PrintGCDateStamps",
            "PrintGCTimeStamps",
            "PrintTenuringDistribution",
            "PrintHeapAtGC",
            "PrintGCApplication",
            "PrintAdaptiveSizePolicy",
            "PrintPromotionFailure",
            "UseGCLogFileRotation",
            "NumberOfGCLogFiles",
            "GCLogFileSize",
            "UseCGroupMemoryLimitForHeap",
        ],
    ),
    (
        17,
        &[
            "UseConcMarkSweepGC",
            "CMS",
            "UseCMS",
            "MaxPermSize",
            "PermSize",
            "AggressiveOpts",
            "UseParallelOldGC",
            "PrintSafepointStatistics",
        ],
    ),
];

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if !node.image.facts.is_native {
        let found = jvm::variables(node).find_map(|(name, value)| judge(name, value, java_of(node)));
        out.extend(found.or_else(|| half_heap(node)).or_else(|| jmx_port(|name| node.variable(name))));
    }
}

pub(crate) fn in_scripts(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.for_kafka() {
        if script.actions.server_starts().is_empty() {
            continue;
        }
        let node = cx.started_by(script.file);
        let named = java_home(script).or_else(|| java_of_unit(cx, script.file));
        let java = named.or(node.map(java_of)).unwrap_or(0);
        let mut options =
            script.actions.exports().filter(|(name, _)| jvm::VARIABLES.contains(&name.as_str()));
        let is_whole = jvm::shows_all_variables(cx, script.file);
        let variable = |name: &str| {
            script
                .actions
                .exports()
                .filter(|(own, _)| is_whole && own.as_str() == name)
                .last()
                .map(|(name, value)| (name, value))
        };
        out.extend(
            options
                .find_map(|(name, value)| judge(name, value, java))
                .or_else(|| jmx_port(variable))
                .map(|finding| cx.about(node, finding)),
        );
    }
}

/// The Java release that a systemd unit chooses for the script that it runs.
fn java_of_unit(cx: &WholeRun<'_>, script: FileId) -> Option<u32> {
    let name = cx.sources.name(script);
    let program = format!("/{}", path::file_name(name));
    let runs_it = |unit: &&ScriptFile| {
        !unit.settings.is_empty()
            && unit.actions.commands.iter().any(|command| command.mentions(&program))
            && cx.model.setup(cx.sources.name(unit.file)) == cx.model.setup(name)
    };
    cx.model.scripts.iter().filter(runs_it).map(java_home).min()?
}

/// The oldest Java release that the node may run with; 0 if it is unknown. Kafka 4.0 needs Java 17.
fn java_of(node: &Node) -> u32 {
    if node.versions.is_subset_of(VersionSet::since((4, 0, 0))) && !node.versions.is_empty() {
        return 17;
    }

    let java = node.image.facts.java;
    if node.image.is_before_3_0 || !node.is_image_known {
        return java.oldest_release;
    }
    java.oldest_release.max(java.oldest_since_kafka_3)
}

/// The Java release that a script or unit chooses.
fn java_home(script: &ScriptFile) -> Option<u32> {
    let mut assignments = script.actions.commands.iter().flat_map(|command| &command.assignments);
    java_in(assignments.find(|(name, _)| name.as_str() == "JAVA_HOME")?.1.as_str())
}

/// The release in a path such as `/usr/lib/jvm/java-17-openjdk`.
fn java_in(path: &str) -> Option<u32> {
    let at = path.find("java-").map(|i| i + 5).or_else(|| path.find("jdk").map(|i| i + 3))?;
    let rest = path.get(at..)?.trim_start_matches('-');
    let number = rest.split(|c: char| !c.is_ascii_digit()).next()?;
    number.parse().ok()
}

/// JMX over the network asks for passwords, unless an option says otherwise. The start script only adds that option if there are no others.
fn jmx_port<'v>(variable: impl Fn(&str) -> Option<(&'v Text, &'v Text)>) -> Option<Finding> {
    const PREFIX: &str = "-Dcom.sun.management.jmxremote.";
    let (name, value) = variable("KAFKA_JMX_OPTS")?;
    let options = value.known_str().filter(|v| v.contains(PREFIX))?;
    let has = |part: &str| options.contains(&format!("{PREFIX}{part}"));
    let is_set = |name: &str| variable(name).is_some_and(|(_, v)| !v.as_str().trim().is_empty());
    let opens = has("port=") || is_set("JMX_PORT") || is_set("KAFKA_JMX_PORT");
    let is_fine = ["authenticate=false", "password.file", "login.config"].iter().any(|part| has(part));
    let elsewhere =
        options.contains("management.config.file") || is_set("KAFKA_OPTS") || is_set("JAVA_TOOL_OPTIONS");
    (opens && !is_fine && !elsewhere).then(|| {
        let place = jvm::options(value).find(|o| o.as_str().starts_with(PREFIX)).unwrap_or(value.slice());
        Finding::at(
            Code::KL618,
            place,
            format!("Java does not start, because {name} opens JMX without a password file"),
        )
        .label("requires passwords by default")
        .help(format!(
            "Java exits with \"Password file not found: …/jmxremote.password\". In a private network, \
                 add {PREFIX}authenticate=false and {PREFIX}ssl=false."
        ))
        .key(name.as_str())
    })
}

fn judge(name: &Text, value: &Text, java: u32) -> Option<Finding> {
    // KL014 reports quotes that become part of the value.
    if value.as_str().contains("IgnoreUnrecognizedVMOptions") || value.as_str().starts_with(['"', '\'']) {
        return None;
    }
    let finding = removed(value, java).or_else(|| heap(name, value))?;
    Some(finding.key(name.as_str()))
}

fn removed(value: &Text, java: u32) -> Option<Finding> {
    jvm::options(value).find_map(|option| {
        let flag = option.as_str().strip_prefix("-XX:")?.trim_start_matches(['+', '-']);
        let is_removed =
            |(since, names): &&(u32, &[&str])| java >= *since && names.iter().any(|n| flag.starts_with(n));
        let (since, _) = REMOVED.iter().find(is_removed)?;
        let advice = if flag.starts_with("Print") || flag.contains("GCLog") {
            "Remove the option, or replace it with -Xlog:gc*:file=/path/gc.log."
        } else {
            "Remove the option: Java has good defaults, and Kafka's own start script chooses the G1 \
             collector."
        };
        let message = format!("Java does not start with the option {option}");
        let finding = Finding::at(Code::KL618, option, message)
            .label(format!("no longer exists in Java {since}"))
            .help(format!("Java exits with \"Unrecognized VM option\", so Kafka never runs. {advice}"));
        Some(finding)
    })
}

/// Sizes that Java cannot use.
fn heap(name: &Text, value: &Text) -> Option<Finding> {
    // A template of a systemd unit need not have an ending that says so.
    value.known_str().filter(|text| !placeholder::has_placeholder(text))?;
    let last = |prefix: &str| jvm::options(value).filter_map(|o| jvm::after(o, prefix)).last();
    let (least, most) = (last("-Xms"), last("-Xmx"));
    for size in [least, most].into_iter().flatten() {
        let text = size.as_str();
        let digits = text.trim_end_matches(['k', 'K', 'm', 'M', 'g', 'G', 't', 'T']);
        let is_valid = text.len() - digits.len() <= 1
            && !digits.is_empty()
            && digits.bytes().all(|b| b.is_ascii_digit());
        let is_tiny = is_valid && SizeNotation::Docker.parse_bytes(text).is_some_and(|bytes| bytes < 2 << 20);
        if is_valid && !is_tiny {
            continue;
        }
        let (place, what) = match text {
            "" => (value.slice(), "a heap option has no size"),
            _ if is_tiny => (size, "the heap is too small: the size has no unit"),
            _ => (size, "the size of the heap is not valid"),
        };
        return Some(
            Finding::at(Code::KL618, place, format!("Java does not start with {name} = {value}: {what}"))
                .label(what)
                .help("Write the size directly after the option, with k, m or g and without a space: -Xms1g -Xmx1g."),
        );
    }
    if let (Some(least), Some(most)) = (least, most) {
        let size = |s: Slice<'_>| SizeNotation::Docker.parse_bytes(s.as_str());
        if size(least)? > size(most)? {
            let message = format!(
                "Java does not start, because its initial heap of {least} (-Xms) exceeds the maximum of \
                 {most} (-Xmx)"
            );
            let finding = Finding::at(Code::KL618, least, message)
                .label("more than the maximum")
                .related_value(most, "the maximum")
                .help(
                    "Java exits with \"Initial heap size set to a larger value than the maximum heap size\". \
                 Set both to the same size.",
                );
            return Some(finding);
        }
    }
    let first = jvm::options(value).next()?;
    let is_option = first.as_str().starts_with(['-', '@']);
    (name.as_str() == "KAFKA_HEAP_OPTS" && !is_option).then(|| {
        let message = format!("Java treats {first} in KAFKA_HEAP_OPTS as a class name");
        Finding::at(Code::KL618, first, message).label("not an option").help(
            "Java exits with \"Could not find or load main class\". Use JVM options, such as -Xms1g \
                 -Xmx1g.",
        )
    })
}

/// `kafka-server-start.sh` sets `-Xmx1G -Xms1G` unless `KAFKA_HEAP_OPTS` is set, and `KAFKA_OPTS` comes after it.
fn half_heap(node: &Node) -> Option<Finding> {
    let (name, value) = node.variable("KAFKA_OPTS")?;
    let last = |prefix: &str| jvm::options(value).filter_map(|o| jvm::after(o, prefix)).last();
    let most = last("-Xmx")?;
    if last("-Xms").is_some() {
        return None;
    }

    let is_known =
        node.is_complete() && node.variable("KAFKA_HEAP_OPTS").is_none() && value.known_str().is_some();
    let is_less = SizeNotation::Docker.parse_bytes(most.as_str()).is_some_and(|bytes| bytes < 1 << 30);
    if !is_known || !is_less {
        return None;
    }

    let message =
        format!("Java does not start, because its initial heap of 1 GB exceeds the maximum of {most}");
    let finding = Finding::at(Code::KL618, most, message)
        .label("less than the default of -Xms")
        .help(
            "Without KAFKA_HEAP_OPTS, Kafka's start script adds -Xmx1G -Xms1G. Set both -Xms and -Xmx in \
             KAFKA_HEAP_OPTS instead.",
        )
        .key(name.as_str());
    Some(finding)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_java() {
        assert_eq!(java_in("/usr/lib/jvm/java-17-openjdk-amd64"), Some(17));
        assert_eq!(java_in("/opt/jdk-21.0.1"), Some(21));
        assert_eq!(java_in("/usr/lib/jvm/java-1.8.0"), Some(1));
        assert_eq!(java_in("$HOME"), None);
    }
}
