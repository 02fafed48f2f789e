//! What it means if the content of a file differs.

use super::pointers::FilePointers;
use super::{Meaning, by_commands, fields, is_in, objects};
use crate::plan::document::ComparedDocument;
use crate::plan::node_differences::NodeDifferences;
use crate::plan::parts::ChangedPart;
use crate::plan::side::NodeInRevision;
use kraftlint_knowledge::image::dockerfile;
use kraftlint_model::diff::node_inputs::InputContent;
use kraftlint_model::diff::subject::{FileRoute, InputSubject};
use kraftlint_reading::container::MountSource;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::Span;

/// The keys at the top of a file for Prometheus's JMX exporter.
const EXPORTER_KEYS: &str = "\
    blacklistObjectNames excludeObjectNames hostPort includeObjectNames jmxUrl lowercaseOutputLabelNames \
    lowercaseOutputName password rules ssl startDelaySeconds username whitelistObjectNames";

pub(super) fn meaning(
    pair: &NodeDifferences<'_, '_>,
    pointers: &FilePointers<'_, '_>,
    path: &str,
    part: &ChangedPart<'_>,
) -> Meaning {
    if is_start_script(pair, part) {
        // Another shell may read the same code in another way.
        let has_other_shell = documents(pair, part).is_some_and(|[old, new]| shell(old) != shell(new));
        return if has_other_shell { Meaning::NotUnderstood } else { by_commands(pair) };
    }
    if only_known_variables(pair, part) == Some(true) {
        return Meaning::Judged;
    }
    let is_in_object = matches!(part.owner.map(|part| &part.subject), Some(InputSubject::Object { .. }));
    if is_in_object && (pair.old.has_variable(path) || pair.new.has_variable(path)) {
        return fields::of_variable(pair, path);
    }

    let otherwise = part.owner.map_or(Meaning::NotUnderstood, |owner| objects::by_referrers(owner, path));
    let mut worst = Meaning::Harmless;
    for (side, content) in [(pair.old, part.old), (pair.new, part.new)] {
        if let Some(content) = content {
            worst = worst.max(by_purpose(side, pointers, path, content).unwrap_or(otherwise));
        }
    }
    worst
}

/// `None` if it is not known what the file is for.
fn by_purpose(
    side: NodeInRevision<'_, '_>,
    pointers: &FilePointers<'_, '_>,
    path: &str,
    content: &InputContent,
) -> Option<Meaning> {
    if let InputContent::Object(folder, _) = content {
        let files = folder.iter().map(|(name, file)| by_purpose(side, pointers, name, &file.content));
        return files.map(|meaning| meaning.unwrap_or(Meaning::NotUnderstood)).max();
    }

    let paths = targets(side, content).into_iter().chain([path]);
    if let Some(meaning) = paths.filter_map(|path| pointers.meaning(path)).max() {
        return Some(meaning);
    }
    is_for_exporter(ComparedDocument::of(side.sources(), path, content)?).then_some(Meaning::Harmless)
}

/// Where the container has this file. A mount or a `COPY` may give it another name.
fn targets<'r>(side: NodeInRevision<'_, 'r>, content: &InputContent) -> Vec<&'r str> {
    let mounts = side.process().into_iter().flat_map(|process| &process.mounts);
    let all = mounts.chain(side.node.built_image.iter().flat_map(|built| &built.files));
    let providers = all.filter(|mount| match (&mount.source, content) {
        (MountSource::Bind(_, Some(source)), InputContent::File(file)) => *source == file.name,
        (MountSource::Content(source), InputContent::Text(text)) => source.span() == text.span(),
        _ => false,
    });
    providers.map(|mount| mount.path()).collect()
}

/// The exporter often runs in a sidecar, so no option of the node points to its file.
fn is_for_exporter(document: ComparedDocument<'_>) -> bool {
    let text = document.as_str();
    let mut top_lines = text.lines().filter(|line| line.starts_with(char::is_alphabetic));
    (text.contains("pattern") || text.contains("lowercaseOutput"))
        && top_lines.clone().next().is_some()
        && top_lines.all(|line| line.split_once(':').is_some_and(|(key, _)| is_in(EXPORTER_KEYS, key)))
}

/// Were its commands followed, in each revision that has it?
pub(in crate::plan) fn is_start_script(pair: &NodeDifferences<'_, '_>, part: &ChangedPart<'_>) -> bool {
    let is_followed = |side: NodeInRevision<'_, '_>, content: &InputContent| {
        let Some(whole) =
            ComparedDocument::of(side.sources(), part.name, content).and_then(ComparedDocument::whole)
        else {
            return false;
        };
        side.node.deploy_effects.scripts.iter().any(|script| overlap(*script, whole))
    };
    part.old.is_none_or(|old| is_followed(pair.old, old))
        && part.new.is_none_or(|new| is_followed(pair.new, new))
}

/// The program in its `#!` line.
fn shell(script: ComparedDocument<'_>) -> Option<&[u8]> {
    let line = script.bytes().strip_prefix(b"#!")?.split(|byte| *byte == b'\n').next()?;
    line.rsplit(|byte| b"/ ".contains(byte)).find(|word| !word.is_empty() && !word.starts_with(b"-"))
}

fn overlap(one: Span, other: Span) -> bool {
    one.file == other.file && one.start < other.end && other.start < one.end
}

/// Is it a file on the node's machine in which each line that differs sets a variable that is understood?
fn only_known_variables(pair: &NodeDifferences<'_, '_>, part: &ChangedPart<'_>) -> Option<bool> {
    let InputSubject::File(FileRoute::Host, _) = part.difference.subject else { return None };
    let [old, new] =
        documents(pair, part)?.map(|file| HashSet::from_iter(file.lines().into_iter().map(|line| line.code)));

    for line in old.symmetric_difference(&new) {
        let (variable, value) =
            std::str::from_utf8(line).ok()?.trim_start_matches("export ").split_once('=')?;
        let is_plain = !variable.contains([' ', '.']) && !value.contains([';', '&', '`', '(']);
        if !is_plain || fields::of_variable(pair, variable) == Meaning::NotUnderstood {
            return Some(false);
        }
    }
    Some(old != new)
}

/// Do the two revisions of a Dockerfile only differ in what is harmless, or is judged elsewhere, as Kafka's release is?
pub(super) fn builds_the_same(pair: &NodeDifferences<'_, '_>, part: &ChangedPart<'_>) -> bool {
    let Some(files) = documents(pair, part) else { return false };
    // An agent runs its own code in Kafka's JVM, and no rule knows what that does.
    let [old_agents, new_agents] = files.map(java_agents);
    if !new_agents.is_subset(&old_agents) {
        return false;
    }
    let [old, new] =
        files.map(|file| dockerfile::effective_steps(file.as_str(), &|name| is_known_variable(pair, name)));
    let releases = release_number(pair.old).zip(release_number(pair.new));
    let is_same = |(old, new): (&String, &String)| {
        old == new || releases.is_some_and(|(was, is)| old.replace(was, is) == *new)
    };
    old.len() == new.len() && old.iter().zip(&new).all(is_same)
}

/// Each `-javaagent:…` in a file.
fn java_agents(file: ComparedDocument<'_>) -> HashSet<String> {
    let mut agents = HashSet::default();
    for line in file.lines() {
        for rest in String::from_utf8_lossy(&line.code).split("-javaagent:").skip(1) {
            agents.extend(rest.split([' ', '"', '\'', '\\']).next().map(str::to_owned));
        }
    }
    agents
}

/// Does the start only print this variable, or pass it to the JVM, where the rules see it?
fn is_known_variable(pair: &NodeDifferences<'_, '_>, name: &str) -> bool {
    fields::is_only_logged(pair, name) || (name.starts_with("KAFKA_") && name.ends_with("_OPTS"))
}

/// The node's release of Kafka as its files write it: `3.9.1` in `kafka_2.13-3.9.1.tgz`.
fn release_number<'r>(side: NodeInRevision<'_, 'r>) -> Option<&'r str> {
    let evidence = side.node.release_evidence.first().filter(|_| side.node.is_release_stated())?;
    let numbers = evidence.text.split(|c: char| !c.is_ascii_digit() && c != '.');
    numbers.map(|number| number.trim_matches('.')).rfind(|number| number.split('.').count() == 3)
}

fn documents<'d>(
    pair: &'d NodeDifferences<'_, '_>,
    part: &'d ChangedPart<'_>,
) -> Option<[ComparedDocument<'d>; 2]> {
    let old = ComparedDocument::of(pair.old.sources(), part.name, part.old?)?;
    Some([old, ComparedDocument::of(pair.new.sources(), part.name, part.new?)?])
}
