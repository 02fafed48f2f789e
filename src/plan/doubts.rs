//! Why a plan may be incomplete. What is unknown is only a doubt about a change if its source has changed.

use kraftlint_reading::by_name;
use std::collections::{BTreeMap, BTreeSet};

use super::difference::PlanLocation;
use super::document::ComparedDocument;
use super::meaning::is_start_script;
use super::node_differences::NodeDifferences;
use super::parts::PartComparison;
use super::side::{IndexedRevision, NodeInRevision};
use kraftlint_checks::diagnostic::{Code, Severity, mask};
use kraftlint_knowledge::kafka::setting::SettingOrigin;
use kraftlint_model::diff::change::ClusterChange;
use kraftlint_model::diff::node_inputs::InputFile;
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_model::kubernetes::deployer;
use kraftlint_model::{Model, ToolInvocation};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Role, role_of};

/// Adds the doubts about a node as a whole, once all of its differences are known.
pub(super) fn about_node(pair: &mut NodeDifferences<'_, '_>, comparison: &PartComparison<'_, '_>) {
    let (old, new) = (unknown_settings(pair.old), unknown_settings(pair.new));
    let differs = |is_it: fn(&InputSubject) -> bool| {
        pair.differences.iter().any(|difference| is_it(&difference.subject))
    };
    // Nearly any volume of a pod counts as one that may have settings.
    let is_for_volume =
        pair.new.is_in_kubernetes() && differs(|subject| matches!(subject, InputSubject::Mount(_)));
    let has_other_image =
        !pair.new.node.is_image_known && differs(|subject| subject.field_path() == Some("image"));
    if (old != new && !is_for_volume) || has_other_image || starts_otherwise(pair) {
        pair.doubts.extend(new.or(old));
    }

    // An edit that shows nowhere else may be in what is unknown.
    if !pair.differences.is_empty() {
        return;
    }
    pair.doubts.extend(other_namespace(pair.old, pair.new));

    let (before, after) = (pair.old.sources(), pair.new.sources());
    for file in programs_with_gaps(pair.new) {
        let Some(earlier) = before.find(after.name(file)) else { continue };
        let (old, new) = (InputFile::from_sources(before, earlier), InputFile::from_sources(after, file));
        if let Some(place) =
            comparison.in_files(ComparedDocument::file(before, &old), ComparedDocument::file(after, &new))
        {
            pair.doubts.insert(format!("{place} has changed, and not all settings from that file are known"));
        }
    }
}

fn starts_otherwise(pair: &NodeDifferences<'_, '_>) -> bool {
    let (old, new) = (&pair.old.node.deploy_effects, &pair.new.node.deploy_effects);
    let runs_other_code = (old.code_digest, old.commands_digest) != (new.code_digest, new.commands_digest);
    let is_followed = |difference| pair.parts.get(difference).is_some_and(|part| is_start_script(pair, part));

    pair.differences.iter().any(|difference| match &difference.subject {
        InputSubject::Command => runs_other_code,
        InputSubject::File(..) if is_followed(difference) => runs_other_code,
        InputSubject::File(_, path) => by_name::has_sh_extension(path),
        InputSubject::Field(path) => path.contains(".envFrom["),
        _ => false,
    })
}

fn other_namespace(old: NodeInRevision<'_, '_>, new: NodeInRevision<'_, '_>) -> Option<String> {
    let moved = deployer::find_namespace_move(
        old.model().placement_of(old.node)?,
        new.model().placement_of(new.node)?,
    )?;
    Some(format!("the steps do not cover the move from the namespace {} to {}", moved.from, moved.to))
}

/// Why the node may have settings that the files do not show.
fn unknown_settings(side: NodeInRevision<'_, '_>) -> Option<String> {
    match &side.node.settings_gap {
        Some(gap) => Some(mask::mask_message(&gap.reason).into_owned()),
        None if !side.node.is_image_known => Some("an unknown image may add settings".to_owned()),
        None => None,
    }
}

/// The scripts and templates that give the node something unknown. Any of their lines may decide it.
fn programs_with_gaps(side: NodeInRevision<'_, '_>) -> BTreeSet<FileId> {
    let sources = side.sources();
    // The inputs have all of a manifest, apart from the statements of a template that was not rendered.
    if side.is_in_kubernetes() {
        let file = side.node.settings_gap.as_ref().map(|gap| gap.span.file);
        return file.into_iter().filter(|file| side.is_template(*file)).collect();
    }

    let written = side.node.settings.iter().filter(|setting| setting.origin != SettingOrigin::Image);
    let variables =
        side.process().into_iter().flat_map(|process| process.variable_values().chain(&process.image));
    let holes =
        written.map(|setting| &setting.value).chain(variables).filter(|text| text.known_str().is_none());

    let gap = side.node.settings_gap.iter().map(|gap| gap.span.file);
    let mut files: BTreeSet<FileId> =
        holes.map(|text| text.file()).chain(gap).map(|file| sources.template_of(file)).collect();
    files.retain(|file| {
        !matches!(role_of(sources.name(*file)), Some(Role::Yaml | Role::Dotenv | Role::Properties))
    });
    files
}

/// A broker only finds a leader that is in its voter list, and the steps only have the nodes in the files.
pub(super) fn about_brokers_elsewhere(change: &ClusterChange<'_>) -> Option<String> {
    if change.nodes.iter().filter_map(|node| node.before).any(|old| old.serves_clients()) {
        return None;
    }

    let (old, new) = change.nodes.iter().find_map(|node| node.before.zip(node.after))?;
    let (was, is) = (old.voter_ids()?, new.voter_ids()?);
    is.iter().any(|id| was.binary_search(id).is_err()).then(|| {
        "its brokers are not in these files, and cannot find a leader that is not in their voter list; restart \
         each with the new list after the new voters have started, and before any old controller restarts"
            .to_owned()
    })
}

/// A line for each thing that was not read, and is not the same in both revisions.
pub(super) fn about_files<'r>(before: &IndexedRevision<'r>, after: &IndexedRevision<'r>) -> Vec<String> {
    let with_nuls = HashSet::from_iter(files_with_nuls(before).chain(files_with_nuls(after)));
    let (old, new) = (Unread::new(before, &with_nuls), Unread::new(after, &with_nuls));
    let (mut earlier, later) = (old.changed(&new), new.changed(&old));
    earlier.retain(|what, _| !later.contains_key(what));

    let mut lines = Vec::new();
    for (what, place) in later.into_iter().chain(earlier) {
        let start = if new.things.contains_key(what) { "" } else { "before the change, " };
        let end = place.map(|place| format!("; {place} has changed")).unwrap_or_default();
        lines.push(format!("{start}{}: {}{end}", what.file, what.message));
    }
    lines.extend(after.model.applied.assumptions.iter().cloned());
    lines
}

/// The files that are full of NUL bytes, and have a warning or an error.
fn files_with_nuls<'r>(revision: &IndexedRevision<'r>) -> impl Iterator<Item = &'r str> {
    let sources = revision.sources();
    let findings = revision.report.diagnostics.iter().filter(|finding| finding.severity != Severity::Info);
    let files = findings.map(move |finding| sources.file(finding.primary.span.file));
    files.filter(|file| file.content().looks_like_unmarked_utf16()).map(|file| file.name())
}

/// A line for each new command with which a container deletes topics or records, unless KL974 reports it. Applying the
/// files runs it.
pub(super) fn about_tools(before: &IndexedRevision<'_>, after: &IndexedRevision<'_>) -> Vec<String> {
    let earlier: HashSet<&str> =
        deleting(before.model).map(|tool| tool.call.other_arguments.as_str()).collect();
    let new = deleting(after.model).filter(|tool| !earlier.contains(tool.call.other_arguments.as_str()));
    let findings = after.report.diagnostics.iter().filter(|finding| finding.code == Code::KL974);
    let new =
        new.filter(|tool| !findings.clone().any(|finding| tool.call.span.contains(finding.primary.span)));
    let places = BTreeSet::from_iter(new.map(|tool| PlanLocation::of(after.sources(), tool.call.span)));
    places
        .iter()
        .map(|place| format!("{place}: a new command deletes messages, and kraftlint cannot tell which ones"))
        .collect()
}

fn deleting(model: &Model) -> impl Iterator<Item = &ToolInvocation> {
    let deletes = |tool: &&ToolInvocation| match by_name::without_sh_extension(&tool.call.tool) {
        "kafka-topics" => {
            tool.call.other_arguments.contains("--delete")
                && !tool.call.other_arguments.contains("--delete-config")
        }
        name => name == "kafka-delete-records",
    };
    model.tools.iter().filter(|tool| tool.process().is_some()).filter(deletes)
}

/// What was not read in one revision.
struct Unread<'s, 'r> {
    revision: &'s IndexedRevision<'r>,
    /// Each with the files that count for it.
    things: BTreeMap<Thing<'r>, Vec<InputFile>>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Thing<'r> {
    file: &'r str,
    message: &'r str,
}

impl<'s, 'r> Unread<'s, 'r> {
    /// Leaves out what is unknown about a node, since its cluster lists that.
    fn new(revision: &'s IndexedRevision<'r>, with_nuls: &HashSet<&str>) -> Unread<'s, 'r> {
        let sources = revision.sources();
        let mut things = BTreeMap::new();
        for finding in revision.report.unread.iter().filter(|finding| finding.nodes.is_empty()) {
            let file = finding.primary.span.file;
            let files = revision.model.unread_inputs.get(&file).cloned();
            let thing = Thing { file: sources.name(file), message: &finding.message };
            things.insert(thing, files.unwrap_or_else(|| vec![InputFile::from_sources(sources, file)]));
        }
        for file in with_nuls.iter().filter_map(|name| sources.find(name)) {
            if sources.file(file).content().looks_like_unmarked_utf16() {
                let message = "it contains NUL bytes; probably UTF-16 without a byte order mark";
                things.insert(
                    Thing { file: sources.name(file), message },
                    vec![InputFile::from_sources(sources, file)],
                );
            }
        }
        Unread { revision, things }
    }

    /// The things that the `other` revision lacks, or has otherwise; these come with the place that differs.
    fn changed(&self, other: &Unread<'_, 'r>) -> BTreeMap<&Thing<'r>, Option<PlanLocation>> {
        let own: HashSet<&str> = self.things.values().flatten().map(|file| file.name.as_str()).collect();
        let named: HashMap<&str, &InputFile> =
            other.things.values().flatten().map(|file| (file.name.as_str(), file)).collect();
        let moved = named.values().filter(|file| !own.contains(file.name.as_str()));
        let moved: HashSet<_> = moved.map(|file| &file.content).collect();
        let messages: HashSet<&str> = other.things.keys().map(|thing| thing.message).collect();

        // Two things may count different parts of one file.
        let counterpart = |thing: &Thing<'r>, file: &InputFile| {
            let same = other.things.get(thing).and_then(|all| all.iter().find(|one| one.name == file.name));
            same.or(named.get(file.name.as_str()).copied())
        };
        let difference = |thing: &Thing<'r>, file: &InputFile| match counterpart(thing, file) {
            Some(theirs) => self.document(file).difference_from(other.document(theirs)),
            None if moved.contains(&file.content) => None,
            None => Some(PlanLocation { file: file.name.clone(), line: None, is_earlier: false }),
        };

        let mut changed = BTreeMap::new();
        for (thing, files) in &self.things {
            let place = files.iter().find_map(|file| difference(thing, file));
            if other.things.contains_key(thing) {
                changed.extend(place.map(|place| (thing, Some(place))));
            } else if place.is_some() || !messages.contains(thing.message) {
                changed.insert(thing, None);
            }
        }
        changed
    }

    fn document<'d>(&'d self, file: &'d InputFile) -> ComparedDocument<'d> {
        ComparedDocument::file(self.revision.sources(), file)
    }
}
