//! Asks for a review of changed lines that may affect a node, in files that kraftlint only searches as text.
//!
//! An example is `docker compose down -v` in a task file. [`LineRelevance`] lists the kinds of such lines.

use std::collections::BTreeMap;

use super::multiset;
use super::reviews::NewReviewComments;
use super::revision::IndexedRevision;
use kraftlint_checks::diagnostic::mask;
use kraftlint_checks::join_names;
use kraftlint_model::NodeRef;
use kraftlint_model::diff::change::ClusterChange;
use kraftlint_model::diff::unfollowed_lines::{LineRelevance, UnfollowedFiles, UnfollowedLine};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{Sources, path};
use kraftlint_reading::words::is_listed;

/// The length in bytes above which a line is not quoted.
const MAX_QUOTED_LINE_LEN: usize = 200;

/// The words that say what a quoted line does, and are therefore not masked.
const COMMAND_WORDS: &str =
    "build create down exec inspect just kafka kill make npm prune pull restart run sh ssh start stop sudo";

/// The relevant lines of one revision.
struct SearchResults<'r> {
    files: &'r UnfollowedFiles,
    /// The nodes that both revisions have. Only their data must survive the change.
    kept_nodes: HashSet<NodeRef>,
}

/// Returns a sentence for each file with unreviewed changed or removed lines, by the file's path.
pub(super) fn doubts<'r>(
    before: &IndexedRevision<'r>,
    after: &IndexedRevision<'r>,
    changes: &[ClusterChange<'_>],
) -> BTreeMap<String, String> {
    let pairs =
        changes.iter().flat_map(|change| &change.nodes).filter_map(|node| node.before.zip(node.after));
    let (old_nodes, new_nodes) = pairs.map(|(old, new)| (old.node_ref, new.node_ref)).unzip();
    let old = SearchResults { files: &before.model.applied.lines_in_other_files, kept_nodes: old_nodes };
    let new = SearchResults { files: &after.model.applied.lines_in_other_files, kept_nodes: new_nodes };

    let mut doubts = BTreeMap::new();
    let changed = BTreeMap::from_iter(new.edited_lines(&old));
    for (file, mut removed) in old.edited_lines(&new) {
        // It is harmless to stop calling a task that deletes data.
        removed.retain(|line| line.reason != LineRelevance::CallsRemoval);
        let changed_numbers = Vec::from_iter(changed.get(file).into_iter().flatten().map(|line| line.number));
        if !NewReviewComments::new(before, after, file).cover_removal(removed.len(), &changed_numbers)
            && let Some(doubt) = old.describe(file, &removed, "removed")
        {
            doubts.insert(file.to_owned(), doubt);
        }
    }
    // A changed line replaces the doubt about a removed one, because the user can still look at it.
    for (file, mut lines) in changed {
        lines.extend(lines_that_lost_options(new.lines(file), &old.lines(file)));
        let reviews = NewReviewComments::new(before, after, file);
        lines.retain(|line| !reviews.cover(line.number));
        if let Some(doubt) = new.describe(file, &lines, "changed") {
            doubts.insert(file.to_owned(), doubt);
        }
    }
    doubts
}

impl<'r> SearchResults<'r> {
    /// Returns each edited file with the lines that the `other` revision does not have.
    ///
    /// A file that has only moved to another folder is not edited.
    fn edited_lines(&self, other: &SearchResults<'r>) -> Vec<(&'r str, Vec<&'r UnfollowedLine>)> {
        let only_in_other = other.files.iter().filter(|(name, _)| !self.files.contains_key(*name));
        let moved =
            HashSet::from_iter(only_in_other.map(|(name, file)| (path::file_name(name), file.digest)));

        let mut changed = Vec::new();
        for (name, file) in self.files {
            let is_same = match other.files.get(name) {
                Some(other_file) => other_file.digest == file.digest,
                None => moved.contains(&(path::file_name(name), file.digest)),
            };
            if !is_same {
                changed.push((name.as_str(), lines_only_in(self.lines(name), &other.lines(name))));
            }
        }
        changed
    }

    /// Returns the lines of `file` that concern a kept node.
    fn lines(&self, file: &str) -> Vec<&'r UnfollowedLine> {
        let all = self.files.get(file).into_iter().flat_map(|file| &file.lines);
        all.filter(|line| line.nodes.iter().any(|node| self.kept_nodes.contains(node))).collect()
    }

    /// Returns the sentence that asks for a review of `lines` and quotes the first, or `None` if there are no lines.
    ///
    /// `edit` is the adjective in "review this … line".
    fn describe(&self, file: &str, lines: &[&UnfollowedLine], edit: &str) -> Option<String> {
        // Commands come first, because they can do more harm than a variable.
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
            describe_relevance(first.reason)
        ))
    }

    /// Returns the line with this 1-based `number`, with stars for each word that may be a secret.
    ///
    /// Returns `None` if the line is not available, is too long to quote, or contains a backtick, which would end the
    /// quote.
    fn quote(&self, name: &str, number: usize) -> Option<String> {
        let mut sources = Sources::default();
        let id = sources.share(name, self.files.get(name)?.content.clone()?);
        let file = sources.file(id);

        let mut unknown = mask::suspect_words(file);
        unknown.retain(|word| !is_listed(&file.text(word.clone()), COMMAND_WORDS));
        unknown.extend(mask::private_parts(file.as_str()));

        let mut bytes = file.bytes().to_vec();
        for hidden in mask::secrets_in_file(file).into_iter().chain(unknown) {
            bytes.get_mut(hidden)?.iter_mut().filter(|byte| **byte != b'\n').for_each(|byte| *byte = b'*');
        }
        let text = String::from_utf8_lossy(&bytes);
        let line = text.lines().nth(number.checked_sub(1)?)?.trim();
        (line.len() <= MAX_QUOTED_LINE_LEN && !line.contains('`')).then(|| line.to_owned())
    }
}

/// Returns the `lines` that the `other` revision does not have. If both have the same lines, returns those whose
/// position differs, because the order of commands matters.
fn lines_only_in<'r>(lines: Vec<&'r UnfollowedLine>, other: &[&UnfollowedLine]) -> Vec<&'r UnfollowedLine> {
    let other_digests = other.iter().map(|line| line.digest);
    let unmatched = multiset::difference(lines.iter().copied(), other_digests, |line| line.digest);
    if !unmatched.is_empty() || lines.len() != other.len() {
        return unmatched;
    }
    lines
        .into_iter()
        .zip(other)
        .filter(|(line, other)| line.digest != other.digest)
        .map(|(line, _)| line)
        .collect()
}

/// Returns the `new` lines that match an old line, but lack one of its options such as `--wait`.
///
/// A line's digest leaves these options out, because adding one is harmless.
fn lines_that_lost_options<'r>(
    new: Vec<&'r UnfollowedLine>,
    old: &[&UnfollowedLine],
) -> Vec<&'r UnfollowedLine> {
    // Reversed, so that `pop` matches repeated lines in their order.
    let mut old_by_digest: HashMap<u64, Vec<&UnfollowedLine>> = HashMap::default();
    for line in old.iter().rev() {
        old_by_digest.entry(line.digest).or_default().push(line);
    }

    let mut lines = Vec::new();
    for line in new {
        let Some(old_line) = old_by_digest.get_mut(&line.digest).and_then(Vec::pop) else { continue };
        if old_line.harmless_options.iter().any(|option| !line.harmless_options.contains(option)) {
            lines.push(line);
        }
    }
    lines
}

fn describe_relevance(reason: LineRelevance) -> &'static str {
    match reason {
        LineRelevance::RunsAdminTool => "changes the cluster with one of Kafka's tools",
        LineRelevance::SetsRetention => "decides which messages a topic keeps",
        LineRelevance::ChangesFolder => "decides which folder `docker run` mounts for Kafka's data",
        LineRelevance::RunsCompose => "affects how Compose runs Kafka",
        LineRelevance::NamesData => "refers to a Kafka data directory",
        LineRelevance::CallsRemoval => "calls a task that can delete Kafka's volumes or data",
        LineRelevance::SetsVariable => {
            "sets a variable that Kafka uses, for a command that kraftlint cannot follow"
        }
        LineRelevance::LongValue => "uses variables that expand beyond kraftlint's limit of 300 characters",
    }
}
