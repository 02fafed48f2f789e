//! Handles the commands in the branches that make may skip.
//!
//! Such a command stays in the script, because `make up RESET=1` still deletes data. But a cluster id or a topic from one branch must not
//! be compared with what the other branches create.

use super::conditions::{BranchLikelihood, MakeBranch};
use super::parts::MakefilePart;
use crate::script::{Command, CreateTopic, FormatClusterId, Script, kafka_tools};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// Marks the commands that make may skip as conditional, and removes those that format storage or create topics for another branch.
pub(super) fn apply(script: &mut Script, parts: &[MakefilePart<'_>]) {
    let branches = ConditionalParts(parts.iter().filter(|part| part.branch.is_conditional()).collect());
    if branches.0.is_empty() {
        return;
    }
    for command in &mut script.commands {
        command.is_conditional |= !branches.recipe_branch(command).likelihood.is_taken_by_default();
    }

    let mut removed = formats_for_other_setups(&script.commands, &branches);
    removed.extend(topics_for_other_setups(&script.commands, &branches));
    let commands = std::mem::take(&mut script.commands).into_iter().enumerate();
    script.commands =
        commands.filter(|(index, _)| !removed.contains(index)).map(|(_, command)| command).collect();
}

/// The parts of a makefile that are in a conditional, in their order.
struct ConditionalParts<'p, 'c>(Vec<&'p MakefilePart<'c>>);

impl ConditionalParts<'_, '_> {
    fn part_at(&self, place: Span) -> Option<&MakefilePart<'_>> {
        let index = self.0.partition_point(|part| part.text.span().end <= place.start);
        self.0.get(index).copied().filter(|part| part.text.span().contains(place))
    }

    /// Returns the parts that the words of a command come from: its recipe line, and the assignments of its variables.
    fn origins<'s>(&'s self, command: &'s Command) -> impl Iterator<Item = &'s MakefilePart<'s>> {
        let names = command.assignments.iter().map(|(name, _)| name);
        let texts = command.words.iter().map(|word| &word.text).chain(names);
        texts.flat_map(|text| text.slice().spans()).filter_map(|place| self.part_at(place))
    }

    /// Returns the branch that contains the recipe line of a command.
    fn recipe_branch(&self, command: &Command) -> MakeBranch {
        least_likely(self.origins(command).filter(|part| part.recipe.is_some()))
    }

    /// Returns the least likely branch that contains a command's recipe line or sets one of its variables.
    fn least_likely_origin(&self, command: &Command) -> MakeBranch {
        least_likely(self.origins(command))
    }
}

fn least_likely<'p>(parts: impl Iterator<Item = &'p MakefilePart<'p>>) -> MakeBranch {
    parts.map(|part| part.branch).max_by_key(|branch| branch.likelihood).unwrap_or_default()
}

/// A call of `kafka-storage format`.
struct FormatInBranch {
    /// The position among the commands of the script.
    index: usize,
    node: FormattedNode,
    id: FormattedId,
    /// The branch with the recipe line or the branch with the id, whichever is less likely.
    branch: MakeBranch,
    /// The id is from an assignment that a plain `make` skips.
    has_id_only_on_request: bool,
}

/// Identifies the node that a command formats.
#[derive(PartialEq, Eq, Hash)]
struct FormattedNode {
    host: Option<String>,
    properties_file: Option<String>,
}

#[derive(PartialEq)]
enum FormattedId {
    Literal(String),
    /// A random or unknown cluster id, identified by its span.
    At(Span),
}

impl FormatInBranch {
    fn new(index: usize, command: &Command, branches: &ConditionalParts<'_, '_>) -> Option<FormatInBranch> {
        let format = kafka_tools::parse_format_call(command)?;
        let (id, id_span) = match format.cluster_id? {
            FormatClusterId::Known(text) => (FormattedId::Literal(text.to_string()), text.span()),
            FormatClusterId::Random(span) | FormatClusterId::Unknown(span) => (FormattedId::At(span), span),
        };
        let line_branch = branches.recipe_branch(command);
        let id_branch = least_likely(branches.part_at(id_span).into_iter());
        Some(FormatInBranch {
            index,
            node: FormattedNode {
                host: format.host.as_ref().map(Text::to_string),
                properties_file: format.config.as_ref().map(Text::to_string),
            },
            id,
            branch: if id_branch.likelihood > line_branch.likelihood { id_branch } else { line_branch },
            has_id_only_on_request: id_branch.likelihood == BranchLikelihood::OnRequest
                && !line_branch.likelihood.is_skipped_by_default(),
        })
    }
}

/// Returns the positions of the format commands whose cluster ids must not be compared with those of the other commands.
fn formats_for_other_setups(commands: &[Command], branches: &ConditionalParts<'_, '_>) -> HashSet<usize> {
    let mut formats = Vec::new();
    for (index, command) in commands.iter().enumerate() {
        formats.extend(FormatInBranch::new(index, command, branches));
    }
    let mut removed: HashSet<usize> =
        formats.iter().filter(|format| format.has_id_only_on_request).map(|format| format.index).collect();

    // `ifdef PROD` may have one id for all nodes, and its `else` another one. Nothing more is removed if the nodes agree
    // in their first commands, in their last commands, and in those that a plain `make` runs.
    let by_default = formats.iter().filter(|format| format.branch.likelihood.is_taken_by_default());
    if have_one_id(formats.iter()) && have_one_id(formats.iter().rev()) && have_one_id(by_default) {
        return removed;
    }

    // A branch that contradicts itself keeps its commands, so that the mismatch is reported.
    let inconsistent_branches = branches_with_several_ids(&formats);
    let formats_per_node = counts(formats.iter().map(|format| &format.node));
    let has_unconditional = formats.iter().any(|format| format.branch.likelihood == BranchLikelihood::Always);
    for format in &formats {
        let has_alternative = formats_per_node.get(&format.node).is_some_and(|count| *count > 1);
        let is_for_other_setup = match format.branch.likelihood {
            BranchLikelihood::OnRequest => has_alternative || has_unconditional,
            BranchLikelihood::Unknown => has_alternative,
            _ => false,
        };
        if is_for_other_setup && !inconsistent_branches.contains(&format.branch.number) {
            removed.insert(format.index);
        }
    }
    removed
}

/// Returns `true` if the first command for each node has the same cluster id.
fn have_one_id<'f>(formats: impl Iterator<Item = &'f FormatInBranch>) -> bool {
    let mut nodes = HashSet::default();
    let mut ids = formats.filter(|format| nodes.insert(&format.node)).map(|format| &format.id);
    ids.next().is_none_or(|first| ids.all(|id| id == first))
}

/// Returns the numbers of the branches that format with several literal cluster ids. `None` stands for the unconditional lines.
fn branches_with_several_ids(formats: &[FormatInBranch]) -> HashSet<Option<usize>> {
    let (mut first_ids, mut found) = (HashMap::default(), HashSet::default());
    for format in formats.iter().filter(|format| matches!(format.id, FormattedId::Literal(_))) {
        let first_id = *first_ids.entry(format.branch.number).or_insert(&format.id);
        if *first_id != format.id {
            found.insert(format.branch.number);
        }
    }
    found
}

/// A call of `kafka-topics --create`.
struct TopicInBranch {
    /// The position among the commands of the script.
    index: usize,
    name: Text,
    replication_factor: Option<Text>,
    likelihood: BranchLikelihood,
}

/// Returns the positions of the commands that create a topic for another setup, as `ifeq ($(STAGE),prod)` does with three replicas.
fn topics_for_other_setups(commands: &[Command], branches: &ConditionalParts<'_, '_>) -> Vec<usize> {
    let mut topics = Vec::new();
    for (index, command) in commands.iter().enumerate() {
        if let Some(CreateTopic { name: Some(name), replication_factor, .. }) =
            kafka_tools::create_topic(command)
        {
            topics.push(TopicInBranch {
                index,
                name,
                replication_factor,
                likelihood: branches.least_likely_origin(command).likelihood,
            });
        }
    }

    // Branches that agree on the replication factor of a topic are for the same cluster.
    let variants =
        topics.iter().map(|topic| (topic.name.as_str(), topic.replication_factor.as_ref().map(Text::as_str)));
    let factors_per_topic = counts(HashSet::from_iter(variants).into_iter().map(|(name, _)| name));
    let mut removed = Vec::new();
    for topic in &topics {
        let has_alternative = factors_per_topic.get(topic.name.as_str()).is_some_and(|count| *count > 1);
        // `ifdef TOPIC` around `--topic $(TOPIC)` only checks the caller's argument.
        let is_for_other_setup =
            topic.likelihood == BranchLikelihood::OnRequest && topic.name.known_str().is_some();
        if is_for_other_setup || (has_alternative && !topic.likelihood.is_taken_by_default()) {
            removed.push(topic.index);
        }
    }
    removed
}

fn counts<K: Eq + std::hash::Hash>(keys: impl Iterator<Item = K>) -> HashMap<K, usize> {
    let mut counts = HashMap::default();
    for key in keys {
        *counts.entry(key).or_default() += 1;
    }
    counts
}
