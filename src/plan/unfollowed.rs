//! The changed lines that no reader has followed, although they run Compose for a node, set its variables, name its data or call a task that removes it.

use std::collections::BTreeMap;

use super::reviews::NewReviewComments;
use super::side::IndexedRevision;
use kraftlint_checks::diagnostic::mask;
use kraftlint_checks::join_names;
use kraftlint_model::NodeRef;
use kraftlint_model::diff::change::ClusterChange;
use kraftlint_model::diff::unfollowed_lines::{LineRelevance, UnfollowedFiles, UnfollowedLine};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{Sources, path};
use kraftlint_reading::words::is_listed;

/// A longer line is not quoted.
const LONGEST_LINE: usize = 200;

/// The words that say what a quoted line does, and so are not hidden.
const COMMAND_WORDS: &str =
    "build create down exec inspect just kafka kill make npm prune pull restart run sh ssh start stop sudo";

/// What was found in one revision.
struct Found<'r> {
    files: &'r UnfollowedFiles,
    /// The nodes that the other revision has too. No others have data that must last.
    kept: HashSet<NodeRef>,
}

/// A doubt for each file with such lines, by its path.
pub(super) fn doubts<'r>(
    before: &IndexedRevision<'r>,
    after: &IndexedRevision<'r>,
    changes: &[ClusterChange<'_>],
) -> BTreeMap<String, String> {
    let pairs = changes.iter().flat_map(|change| &change.nodes).filter_map(|one| one.before.zip(one.after));
    let (old_nodes, new_nodes) = pairs.map(|(old, new)| (old.node_ref, new.node_ref)).unzip();
    let old = Found { files: &before.model.applied.lines_in_other_files, kept: old_nodes };
    let new = Found { files: &after.model.applied.lines_in_other_files, kept: new_nodes };

    let (mut doubts, changed) = (BTreeMap::new(), BTreeMap::from_iter(new.changed(&old)));
    for (file, mut lines) in old.changed(&new) {
        lines.retain(|line| line.reason != LineRelevance::CallsRemoval);
        let numbers = Vec::from_iter(changed.get(file).into_iter().flatten().map(|line| line.number));
        if !NewReviewComments::new(before, after, file).cover_removal(lines.len(), &numbers) {
            doubts.extend(old.doubt(file, &lines, "removed").map(|doubt| (file.to_owned(), doubt)));
        }
    }
    // A line that is there now is easier to look at.
    for (file, mut lines) in changed {
        lines.extend(without_their_options(new.lines(file), &old.lines(file)));
        let reviews = NewReviewComments::new(before, after, file);
        lines.retain(|line| !reviews.cover(line.number));
        doubts.extend(new.doubt(file, &lines, "changed").map(|doubt| (file.to_owned(), doubt)));
    }
    doubts
}

impl<'r> Found<'r> {
    /// For each edited file, the lines that the `other` revision does not have.
    fn changed(&self, other: &Found<'r>) -> Vec<(&'r str, Vec<&'r UnfollowedLine>)> {
        let elsewhere = other.files.iter().filter(|(name, _)| !self.files.contains_key(*name));
        let moved = HashSet::from_iter(elsewhere.map(|(name, file)| (path::file_name(name), file.digest)));

        let mut changed = Vec::new();
        for (name, file) in self.files {
            let is_same = match other.files.get(name) {
                Some(theirs) => theirs.digest == file.digest,
                None => moved.contains(&(path::file_name(name), file.digest)),
            };
            if !is_same {
                changed.push((name.as_str(), only_in(self.lines(name), &other.lines(name))));
            }
        }
        changed
    }

    fn lines(&self, file: &str) -> Vec<&'r UnfollowedLine> {
        let all = self.files.get(file).into_iter().flat_map(|file| &file.lines);
        all.filter(|line| line.nodes.iter().any(|node| self.kept.contains(node))).collect()
    }

    /// The sentence that asks for a review of these `lines`, and quotes the first.
    fn doubt(&self, file: &str, lines: &[&UnfollowedLine], edit: &str) -> Option<String> {
        // A command may do more harm than a variable.
        let (variables, others): (Vec<&UnfollowedLine>, Vec<&UnfollowedLine>) =
            lines.iter().partition(|line| line.reason == LineRelevance::SetsVariable);
        let lines = [others, variables].concat();
        let (first, more) = lines.split_first()?;
        let numbers = join_names(&Vec::from_iter(more.iter().map(|line| line.number.to_string())));
        let others = match more {
            [] => String::new(),
            [_] => format!(" (also line {numbers})"),
            _ => format!(" (also lines {numbers})"),
        };
        let quote = self.quote(file, first.number).map(|line| format!(": `{line}`")).unwrap_or_default();
        Some(format!(
            "{file}:{}{others}: review this {edit} line, which {}{quote}",
            first.number,
            effect(first.reason)
        ))
    }

    /// The line with this `number`, with stars for each word that is not known to be harmless.
    fn quote(&self, name: &str, number: usize) -> Option<String> {
        let mut sources = Sources::default();
        let id = sources.share(name, self.files.get(name)?.content.clone()?);
        let file = sources.file(id);

        let mut unknown = mask::unknown(file);
        unknown.retain(|word| !is_listed(&file.text(word.clone()), COMMAND_WORDS));

        let mut bytes = file.bytes().to_vec();
        for hidden in mask::of_file(file).into_iter().chain(unknown) {
            bytes.get_mut(hidden)?.iter_mut().filter(|byte| **byte != b'\n').for_each(|byte| *byte = b'*');
        }
        let text = String::from_utf8_lossy(&bytes);
        let line = text.lines().nth(number.checked_sub(1)?)?.trim();
        (line.len() <= LONGEST_LINE && !line.contains('`')).then(|| line.to_owned())
    }
}

/// If both have the same lines, it is those that have changed places.
fn only_in<'r>(own: Vec<&'r UnfollowedLine>, other: &[&UnfollowedLine]) -> Vec<&'r UnfollowedLine> {
    let mut unmatched: HashMap<u64, usize> = HashMap::default();
    for line in other {
        *unmatched.entry(line.digest).or_default() += 1;
    }

    let mut found = Vec::new();
    for line in &own {
        match unmatched.get_mut(&line.digest) {
            Some(count @ 1..) => *count -= 1,
            _ => found.push(*line),
        }
    }
    if !found.is_empty() || own.len() != other.len() {
        return found;
    }
    own.into_iter().zip(other).filter(|(a, b)| a.digest != b.digest).map(|(line, _)| line).collect()
}

/// The `new` lines that only differ from an old one in that they lack an option such as `--wait`.
fn without_their_options<'r>(
    new: Vec<&'r UnfollowedLine>,
    old: &[&UnfollowedLine],
) -> Vec<&'r UnfollowedLine> {
    let mut by_digest: HashMap<u64, Vec<&UnfollowedLine>> = HashMap::default();
    old.iter().rev().for_each(|line| by_digest.entry(line.digest).or_default().push(line));
    let lacks_option = |line: &&UnfollowedLine| {
        let was = by_digest.get_mut(&line.digest).and_then(Vec::pop);
        was.is_some_and(|was| {
            was.harmless_options.iter().any(|option| !line.harmless_options.contains(option))
        })
    };
    new.into_iter().filter(lacks_option).collect()
}

fn effect(reason: LineRelevance) -> &'static str {
    match reason {
        LineRelevance::RunsCompose => "affects how Compose runs Kafka",
        LineRelevance::NamesData => "refers to a Kafka data directory",
        LineRelevance::CallsRemoval => "calls a task that can delete Kafka's volumes or data",
        LineRelevance::SetsVariable => {
            "sets a variable that Kafka uses, for a command that kraftlint cannot follow"
        }
        LineRelevance::LongValue => "uses variables that expand beyond kraftlint's limit of 300 characters",
    }
}
