//! The edits to what deploys Kafka: kustomizations, objects and commands. No rule judges them.

use std::collections::BTreeMap;

use super::difference::PlanDifference;
use super::parts::PartComparison;
use super::reviews::NewReviewComments;
use super::side::IndexedRevision;
use kraftlint_model::diff::node_inputs::InputContent;
use kraftlint_model::kubernetes::applied::{DEPLOYING_COMMANDS, DEPLOYING_VARIABLES};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::text::Text;

/// The words of each line, by its number.
type Lines<'r> = BTreeMap<usize, Vec<&'r str>>;

/// A doubt for each file in which something that deploys Kafka has changed, by its path.
pub(super) fn doubts<'r>(
    before: &IndexedRevision<'r>,
    after: &IndexedRevision<'r>,
) -> BTreeMap<String, String> {
    if before.model.nodes.is_empty() && before.model.unread_deployments.is_empty() {
        return BTreeMap::new();
    }
    let (old, new) = (&before.model.applied.deployers, &after.model.applied.deployers);

    let mut doubts = BTreeMap::new();
    for changed in PartComparison::new(before, after).changes(old, new) {
        let PlanDifference { key, place: Some(place), .. } = &changed.difference else { continue };
        let place_to_review = match Edit::of(before, after, &place.file) {
            Edit::Reviewed => continue,
            Edit::OpenAt(line) => format!("{}:{line}", place.file),
            Edit::Open => place.to_string(),
        };
        let doubt = format!(
            "{place_to_review}: kraftlint cannot evaluate the change to {key}, so review it yourself"
        );
        doubts.entry(place.file.clone()).or_insert(doubt);
    }
    doubts
}

/// Does this file have commands that deploy Kafka, or variables that these use?
pub(super) fn has_commands(revision: &IndexedRevision<'_>, file: &str) -> bool {
    !words_in(revision, file).is_empty()
}

/// How far comments accept the edit of a file.
enum Edit {
    Reviewed,
    /// No comment covers this changed line.
    OpenAt(usize),
    Open,
}

impl Edit {
    fn of<'r>(before: &IndexedRevision<'r>, after: &IndexedRevision<'r>, file: &str) -> Edit {
        let reviews = NewReviewComments::new(before, after, file);
        if reviews.is_empty() || !has_commands(before, file) && !has_commands(after, file) {
            return Edit::Open;
        }
        let (old, new) = (lines_in(before, file), lines_in(after, file));
        let (changed, removed) = (only_in(&new, &old), only_in(&old, &new).len());
        match changed.iter().find(|line| !reviews.cover(**line)) {
            Some(line) => Edit::OpenAt(*line),
            None if reviews.cover_removal(removed, &changed) => Edit::Reviewed,
            None => Edit::Open,
        }
    }
}

fn words_in<'r>(revision: &IndexedRevision<'r>, file: &str) -> Vec<&'r Text> {
    let Some(InputContent::Shared(parts)) =
        revision.model.applied.deployers.get(file).map(|part| &part.content)
    else {
        return Vec::new();
    };
    match parts.get(DEPLOYING_COMMANDS).or(parts.get(DEPLOYING_VARIABLES)).map(|part| &part.content) {
        Some(InputContent::Values(words)) => words.iter().collect(),
        _ => Vec::new(),
    }
}

fn lines_in<'r>(revision: &IndexedRevision<'r>, file: &str) -> Lines<'r> {
    let mut lines = Lines::new();
    for word in words_in(revision, file) {
        lines.entry(revision.sources().line(word.span()).1 + 1).or_default().push(word.as_str());
    }
    lines
}

/// The numbers of the lines that the `other` revision does not have.
fn only_in(own: &Lines<'_>, other: &Lines<'_>) -> Vec<usize> {
    let mut unmatched: HashMap<&[&str], usize> = HashMap::default();
    other.values().for_each(|words| *unmatched.entry(words).or_default() += 1);

    let mut found = Vec::new();
    for (number, words) in own {
        match unmatched.get_mut(words.as_slice()) {
            Some(count @ 1..) => *count -= 1,
            _ => found.push(*number),
        }
    }
    found
}
