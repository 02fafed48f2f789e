//! The commands that create, alter and delete topics in one revision.

use crate::base::prelude::*;
use kraftlint_model::Topic;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::source::Sources;

/// A command that creates a topic, or gives it settings.
pub(super) struct TopicCreation<'m> {
    pub(super) topic: &'m Topic,
    written: Written<'m>,
}

impl PartialEq for TopicCreation<'_> {
    fn eq(&self, other: &Self) -> bool {
        self.written == other.written
    }
}

/// What must be equal for two commands to be the same.
#[derive(PartialEq, Eq, Hash)]
struct Written<'m> {
    file: &'m str,
    name: &'m str,
    partitions: Option<&'m str>,
    replication: Option<&'m str>,
    configs: Vec<(&'m str, &'m str)>,
}

impl<'m> TopicCreation<'m> {
    /// The commands for the topics of a cluster, except for topics that an operator keeps up to date.
    pub(super) fn all(model: &'m Model, sources: &'m Sources, cluster: &Cluster) -> Vec<TopicCreation<'m>> {
        let topics = Vec::from_iter(cluster.topics.iter().filter_map(|at| model.topics.get(*at)));
        let resources = topics.iter().filter(|topic| topic.owner.is_some());
        let managed: HashSet<&str> = resources.map(|topic| topic.name.as_str()).collect();

        let mut all = Vec::new();
        for topic in topics.into_iter().filter(|topic| !managed.contains(topic.name.as_str())) {
            let written = Written {
                file: sources.name(topic.span.file),
                name: topic.name.as_str(),
                partitions: topic.partitions.as_ref().map(Text::as_str),
                replication: topic.replication.as_ref().map(Text::as_str),
                configs: topic.configs.iter().map(|(key, value)| (key.as_str(), value.as_str())).collect(),
            };
            all.push(TopicCreation { topic, written });
        }
        all
    }

    /// Pairs each new command with the one for the same topic that it replaces.
    ///
    /// The old command may be in another file, unless a part of the topic's name is unknown.
    pub(super) fn edited<'c>(earlier: &'c [Self], later: &'c [Self]) -> Vec<(&'c Self, &'c Self)> {
        let mut gone: HashMap<&str, Vec<&Self>> = HashMap::default();
        for old in Self::missing_from(later, earlier) {
            gone.entry(old.written.name).or_default().push(old);
        }

        let mut pairs = Vec::new();
        for new in Self::missing_from(earlier, later) {
            let mut candidates = gone.get(new.written.name).cloned().unwrap_or_default();
            let is_in_same_file = |old: &&Self| old.written.file == new.written.file;
            if new.topic.name.known_str().is_none() || candidates.iter().any(is_in_same_file) {
                candidates.retain(is_in_same_file);
            }
            if let [old] = *candidates {
                pairs.push((old, new));
            }
        }
        pairs
    }

    /// The `candidates` that are not among `others`. A script that several containers run only appears once.
    fn missing_from<'c>(others: &[Self], candidates: &'c [Self]) -> Vec<&'c Self> {
        let mut seen: HashSet<&Written<'_>> = others.iter().map(|other| &other.written).collect();
        candidates.iter().filter(|candidate| seen.insert(&candidate.written)).collect()
    }
}

/// What the scripts, pipelines and containers of a revision do to topics.
#[derive(Default)]
pub(super) struct TopicCommands<'m> {
    /// Commands with an unknown word that may hold further options, or with `--replica-assignment`.
    incomplete: HashSet<Span>,
    altering: Vec<&'m Command>,
    /// The commands with `--delete` that run whenever their script does.
    deleting: Vec<&'m Command>,
}

impl<'m> TopicCommands<'m> {
    pub(super) fn of(model: &'m Model) -> TopicCommands<'m> {
        let mut all = TopicCommands::default();
        for (origin, script) in model.all_scripts() {
            let open = script.created_topics().into_iter().filter(|topic| topic.has_unknown_argument);
            all.incomplete.extend(open.map(|topic| topic.span));
            for command in &script.commands {
                if command.value("--replica-assignment").is_some() {
                    all.incomplete.insert(command.span);
                } else if command.has_word("--alter") {
                    all.altering.push(command);
                } else if command.has_word("--delete")
                    && !command.is_conditional
                    && origin != CommandOrigin::Target
                {
                    all.deleting.push(command);
                }
            }
        }
        all
    }

    /// Returns `false` for a topic that only comes from `kafka-configs --alter`.
    pub(super) fn creates(&self, topic: &Topic) -> bool {
        self.altering.iter().all(|command| command.span != topic.span)
    }

    pub(super) fn shows_all_options(&self, topic: &Topic) -> bool {
        !self.incomplete.contains(&topic.span)
            && topic.configs.iter().all(|(key, _)| key.known_str().is_some())
    }

    /// Returns `true` if the file that creates the topic also deletes it.
    pub(super) fn recreates(&self, topic: &Topic) -> bool {
        self.deleting.iter().any(|command| command.span.file == topic.span.file && may_name(command, topic))
    }

    /// Returns `true` if a command for this topic has `--alter`, and may pass `wanted` to `option`.
    pub(super) fn alters(&self, topic: &Topic, option: &str, wanted: &str) -> bool {
        let passes_it = |value: Slice<'_>| {
            value.has_hole() || format!(",{},", value.as_str()).contains(&format!(",{wanted},"))
        };
        let mut own = self.altering.iter().filter(|command| may_name(command, topic));
        own.any(|command| command.value(option).is_some_and(passes_it))
    }
}

/// Returns `true` if the command names the topic, or has an unknown name in the file that creates the topic.
fn may_name(command: &Command, topic: &Topic) -> bool {
    let Some(name) = command.value("--topic").or_else(|| command.value("--entity-name")) else {
        return false;
    };
    if name.has_hole() { command.span.file == topic.span.file } else { name.as_str() == topic.name.as_str() }
}
