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
    let branches = Branches(parts.iter().filter(|part| part.branch.number > 0).collect());
    if branches.0.is_empty() {
        return;
    }
    for command in &mut script.commands {
        command.is_conditional |= branches.of_line(command).taken >= BranchLikelihood::Unknown;
    }

    let mut removed = foreign_formats(&script.commands, &branches);
    removed.extend(foreign_topics(&script.commands, &branches));
    let commands = std::mem::take(&mut script.commands).into_iter().enumerate();
    script.commands = commands.filter(|(at, _)| !removed.contains(at)).map(|(_, command)| command).collect();
}

/// The parts of a makefile that are in a conditional, in their order.
struct Branches<'p, 'c>(Vec<&'p MakefilePart<'c>>);

impl Branches<'_, '_> {
    fn part_at(&self, place: Span) -> Option<&MakefilePart<'_>> {
        let at = self.0.partition_point(|part| part.text.span().end <= place.start);
        self.0.get(at).copied().filter(|part| part.text.span().contains(place))
    }

    /// The parts that the words of a command come from: its recipe line, and the assignments of its variables.
    fn origins<'s>(&'s self, command: &'s Command) -> impl Iterator<Item = &'s MakefilePart<'s>> {
        let names = command.assignments.iter().map(|(name, _)| name);
        let texts = command.words.iter().map(|word| &word.text).chain(names);
        texts.flat_map(|text| text.slice().spans()).filter_map(|place| self.part_at(place))
    }

    /// The branch with the recipe line of a command.
    fn of_line(&self, command: &Command) -> MakeBranch {
        least_likely(self.origins(command).filter(|part| part.recipe.is_some()))
    }

    /// The branch without which a command would not run with these words.
    fn of_words(&self, command: &Command) -> MakeBranch {
        least_likely(self.origins(command))
    }
}

fn least_likely<'p>(parts: impl Iterator<Item = &'p MakefilePart<'p>>) -> MakeBranch {
    parts.map(|part| part.branch).max_by_key(|branch| branch.taken).unwrap_or_default()
}

/// A call of `kafka-storage format`.
struct Formatting {
    /// Its position among the commands.
    at: usize,
    /// Its host and its properties file.
    node: [Option<String>; 2],
    id: Id,
    branch: MakeBranch,
    /// The id is from an assignment that a plain `make` skips.
    lacks_id: bool,
}

#[derive(PartialEq)]
enum Id {
    Written(String),
    /// A random or unknown id, by its place.
    At(Span),
}

impl Formatting {
    fn of(at: usize, command: &Command, branches: &Branches<'_, '_>) -> Option<Formatting> {
        let format = kafka_tools::format(command)?;
        let (id, place) = match format.cluster_id? {
            FormatClusterId::Known(text) => (Id::Written(text.to_string()), text.span()),
            FormatClusterId::Random(place) | FormatClusterId::Unknown(place) => (Id::At(place), place),
        };
        let of_line = branches.of_line(command);
        let of_id = least_likely(branches.part_at(place).into_iter());
        Some(Formatting {
            at,
            node: [format.host, format.config].map(|text| text.as_ref().map(Text::to_string)),
            id,
            branch: if of_id.taken > of_line.taken { of_id } else { of_line },
            lacks_id: of_id.taken == BranchLikelihood::OnRequest
                && of_line.taken < BranchLikelihood::OnRequest,
        })
    }
}

/// The positions of the format commands whose cluster ids must not be compared with those of the others.
fn foreign_formats(commands: &[Command], branches: &Branches<'_, '_>) -> HashSet<usize> {
    let formats = commands.iter().enumerate().filter_map(|(at, one)| Formatting::of(at, one, branches));
    let formats = Vec::from_iter(formats);
    let mut foreign: HashSet<usize> = formats.iter().filter(|one| one.lacks_id).map(|one| one.at).collect();

    // `ifdef PROD` may have one id for all nodes, and its `else` another one.
    let by_default = formats.iter().filter(|one| one.branch.taken < BranchLikelihood::Unknown);
    if have_one_id(formats.iter()) && have_one_id(formats.iter().rev()) && have_one_id(by_default) {
        return foreign;
    }

    let contradictory = branches_with_several_ids(&formats);
    let counts = counts(formats.iter().map(|one| &one.node));
    let has_unconditional = formats.iter().any(|one| one.branch.taken == BranchLikelihood::Always);
    for format in &formats {
        let has_alternative = counts.get(&format.node).is_some_and(|count| *count > 1);
        let is_foreign = match format.branch.taken {
            BranchLikelihood::OnRequest => has_alternative || has_unconditional,
            BranchLikelihood::Unknown => has_alternative,
            _ => false,
        };
        if is_foreign && !contradictory.contains(&format.branch.number) {
            foreign.insert(format.at);
        }
    }
    foreign
}

/// Whether the first command for each node has the same id.
fn have_one_id<'f>(formats: impl Iterator<Item = &'f Formatting>) -> bool {
    let mut nodes = HashSet::default();
    let mut ids = formats.filter(|format| nodes.insert(&format.node)).map(|format| &format.id);
    ids.next().is_none_or(|first| ids.all(|id| id == first))
}

/// The numbers of the branches that give the nodes different ids whenever they run.
fn branches_with_several_ids(formats: &[Formatting]) -> HashSet<usize> {
    let (mut first_ids, mut found) = (HashMap::default(), HashSet::default());
    for format in formats.iter().filter(|format| matches!(format.id, Id::Written(_))) {
        if **first_ids.entry(format.branch.number).or_insert(&format.id) != format.id {
            found.insert(format.branch.number);
        }
    }
    found
}

/// The positions of the commands that create a topic for another setup, as `ifeq ($(STAGE),prod)` does with three replicas.
fn foreign_topics(commands: &[Command], branches: &Branches<'_, '_>) -> Vec<usize> {
    let mut topics = Vec::new();
    for (at, command) in commands.iter().enumerate() {
        if let Some(CreateTopic { name: Some(name), replication_factor, .. }) =
            kafka_tools::create_topic(command)
        {
            topics.push((at, name, branches.of_words(command).taken, replication_factor));
        }
    }

    // Branches that agree on the replication factor of a topic are for the same cluster.
    let variants =
        topics.iter().map(|(_, name, _, factor)| (name.as_str(), factor.as_ref().map(Text::as_str)));
    let counts = counts(HashSet::from_iter(variants).into_iter().map(|(name, _)| name));
    let mut foreign = Vec::new();
    for (at, name, taken, _) in &topics {
        let has_alternative = counts.get(name.as_str()).is_some_and(|count| *count > 1);
        // `ifdef TOPIC` around `--topic $(TOPIC)` only checks the caller's argument.
        let is_for_other_setup = *taken == BranchLikelihood::OnRequest && name.known().is_some();
        if is_for_other_setup || has_alternative && *taken >= BranchLikelihood::Unknown {
            foreign.push(*at);
        }
    }
    foreign
}

fn counts<K: Eq + std::hash::Hash>(keys: impl Iterator<Item = K>) -> HashMap<K, usize> {
    let mut counts = HashMap::default();
    for key in keys {
        *counts.entry(key).or_default() += 1;
    }
    counts
}
