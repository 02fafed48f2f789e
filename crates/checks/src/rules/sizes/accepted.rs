//! How large a message may be in each topic.
//!
//! A topic's own limit wins over the dynamic one of a broker, that over the dynamic one for all brokers, and
//! that over the broker's file.

use std::collections::BTreeMap;

use crate::base::lookups::size_limits::{
    MAX_MESSAGE_BYTES, MESSAGE_MAX_BYTES, limit, number, possible_brokers,
};
use crate::base::prelude::*;
use kraftlint_knowledge::script::DynamicSetting;
use kraftlint_model::{Topic, TopicFile};
use kraftlint_reading::state::{self, ClusterState};

/// Stands for a limit that is not known, which may be high enough for anything.
pub(super) const UNKNOWN: i64 = i64::MAX;

/// Stands for the name of the topic in a file such as `topic.properties`.
const ANY_TOPIC: &str = "";

/// A limit that a message meets.
#[derive(Clone, Copy)]
pub(super) struct AppliedLimit<'m> {
    pub(super) bytes: i64,
    pub(super) holder: LimitHolder<'m>,
    pub(super) source: LimitSource<'m>,
}

/// Who has a limit, and so how it is changed.
#[derive(Clone, Copy)]
pub(super) enum LimitHolder<'m> {
    Topic(&'m str),
    /// A topic, if someone applies its property file.
    TopicFile,
    /// A dynamic value for this broker alone.
    OneBroker(&'m Node),
    /// A dynamic value for all brokers.
    AllBrokers,
    /// The settings with which this broker starts.
    File(&'m Node),
}

#[derive(Clone, Copy)]
pub(super) enum LimitSource<'m> {
    Written(Slice<'m>),
    /// Kafka's default, at the place of the broker.
    Default(Span),
    State(Span),
}

impl AppliedLimit<'_> {
    pub(super) fn place(&self) -> Span {
        match self.source {
            LimitSource::Written(value) => value.span(),
            LimitSource::Default(place) | LimitSource::State(place) => place,
        }
    }

    pub(super) fn is_from_state(&self) -> bool {
        matches!(self.source, LimitSource::State(_))
    }

    pub(super) fn is_of_topic(&self) -> bool {
        matches!(self.holder, LimitHolder::Topic(_) | LimitHolder::TopicFile)
    }

    pub(super) fn is_of_topic_file(&self) -> bool {
        matches!(self.holder, LimitHolder::TopicFile)
    }

    pub(super) fn is_dynamic(&self) -> bool {
        matches!(self.holder, LimitHolder::OneBroker(_) | LimitHolder::AllBrokers)
    }

    /// Adds a label that points to it.
    pub(super) fn show(&self, finding: Finding) -> Finding {
        let bytes = size(self.bytes);
        let label = match (self.holder, self.source) {
            (LimitHolder::Topic(name), _) => format!("topic {name} accepts {bytes}"),
            (LimitHolder::TopicFile, _) => format!("a topic with these settings accepts {bytes}"),
            (LimitHolder::OneBroker(node), _) => format!("the dynamic limit of {node}"),
            (LimitHolder::AllBrokers, _) => "the dynamic limit of all brokers".to_owned(),
            (LimitHolder::File(node), LimitSource::Default(_)) => {
                format!("{node} uses Kafka's default limit")
            }
            (LimitHolder::File(node), _) => format!("the limit of {node}"),
        };
        match self.source {
            LimitSource::Written(value) => finding.related_value(value, label),
            _ => finding.related(self.place(), label),
        }
    }
}

/// The limits of one cluster.
pub(super) struct AcceptedSizes<'m> {
    /// Those of the brokers for which one is known.
    pub(super) brokers: Vec<(&'m Node, AppliedLimit<'m>)>,
    /// The lowest of them, because each broker may be the leader.
    pub(super) inherited: Option<AppliedLimit<'m>>,
    /// The topics by name; `None` for one that has no limit of its own.
    topics: BTreeMap<&'m str, Option<AppliedLimit<'m>>>,
    /// The highest limit of a topic whose name is not known.
    unnamed: Option<AppliedLimit<'m>>,
    /// The highest limit of any topic.
    pub(super) highest: Option<AppliedLimit<'m>>,
    /// There are topics, and each has a limit of its own.
    pub(super) all_override: bool,
}

impl<'m> AcceptedSizes<'m> {
    /// By the files, and by `state` wherever that has an answer.
    pub(super) fn new(
        cx: &Context<'m>,
        cluster: &'m Cluster,
        state: Option<&'m ClusterState>,
    ) -> AcceptedSizes<'m> {
        let brokers = of_brokers(cx, cluster, state);
        let inherited = brokers.iter().map(|(_, cap)| *cap).min_by_key(|cap| cap.bytes);

        // A state shows which of the files were applied.
        let is_listed = state.is_some_and(|state| state.has_all_partitions);
        let files = if is_listed { &[] } else { topic_files(cx, cluster) };

        let mut declared = Vec::from_iter(cluster.topics.iter().filter_map(|at| cx.model.topics.get(*at)));
        if !files.is_empty() {
            declared.retain(|topic| !is_in_loop_over_files(topic));
        }
        let unnamed = declared.iter().filter(|topic| topic.name.known_str().is_none());
        let unnamed = highest(unnamed.filter_map(|topic| of_declared(topic)));

        let mut topics = of_topics(&declared);
        add_files(&mut topics, files);
        if let Some(state) = state {
            topics.extend(state.topics.iter().map(|(name, own)| (name.as_str(), of_saved(state, name, own))));
            // An operator brings the topic back to its resource.
            let resources = declared.iter().filter(|topic| topic.owner.is_some());
            topics.extend(resources.filter_map(|own| Some((own.name.as_str(), Some(of_declared(own)?)))));
        }

        let has_list = !declared.is_empty() || !files.is_empty() || is_listed;
        let mut all =
            AcceptedSizes { brokers, inherited, topics, unnamed, highest: None, all_override: false };
        all.highest = highest(all.of_users().flatten());
        all.all_override = has_list && all.highest.is_some() && all.of_users().all(|own| own.is_some());
        all
    }

    /// The own limit of each topic that is not internal.
    pub(super) fn of_users(&self) -> impl Iterator<Item = Option<AppliedLimit<'m>>> {
        self.topics.iter().filter(|(name, _)| !is_internal(name)).map(|(_, own)| *own)
    }

    pub(super) fn of_topic(&self, name: &str) -> Option<AppliedLimit<'m>> {
        self.topics.get(name).or(self.topics.get(ANY_TOPIC)).copied().flatten().or(self.inherited)
    }

    /// `topic scans accepts` or `the brokers accept`
    pub(super) fn who_accepts(&self, cap: AppliedLimit<'_>) -> String {
        let is_common = self.brokers.len() > 1 && self.brokers.iter().all(|(_, own)| own.bytes == cap.bytes);
        match cap.holder {
            LimitHolder::Topic(name) if !name.has_hole() => format!("topic {name} accepts"),
            LimitHolder::Topic(_) | LimitHolder::TopicFile => "the topic accepts".to_owned(),
            LimitHolder::File(node) | LimitHolder::OneBroker(node) if !is_common => format!("{node} accepts"),
            _ => "the brokers accept".to_owned(),
        }
    }

    /// Who accepts how much. The limit of a topic comes with that of the brokers.
    pub(super) fn describe(&self, cap: AppliedLimit<'_>) -> String {
        format!("{} {}{}", self.who_accepts(cap), size(cap.bytes), self.for_other_topics(cap))
    }

    /// What goes after the limit of a topic. Empty for that of a broker.
    pub(super) fn for_other_topics(&self, cap: AppliedLimit<'_>) -> String {
        match self.inherited.filter(|inherited| cap.is_of_topic() && inherited.bytes != UNKNOWN) {
            Some(own) => format!(
                ", and {} {} for topics without their own limit",
                self.who_accepts(own),
                size(own.bytes)
            ),
            None => String::new(),
        }
    }

    /// The most that one of these topics accepts, because the large messages may go to just that one. Without
    /// names, it may be any topic.
    pub(super) fn most(&self, names: &[&str]) -> Option<AppliedLimit<'m>> {
        if names.is_empty() {
            let inherited = if self.all_override { None } else { self.inherited };
            return highest(inherited.into_iter().chain(self.highest));
        }

        let mut all = Vec::from_iter(self.unnamed);
        for name in names {
            all.push(self.of_topic(name)?);
        }
        highest(all.into_iter())
    }
}

/// Kafka's own topics start with two underscores, and those of Confluent's programs with one.
pub(super) fn is_internal(topic: &str) -> bool {
    topic.starts_with("__") || topic.starts_with("_confluent") || topic == "_schemas"
}

fn highest<'m>(caps: impl Iterator<Item = AppliedLimit<'m>>) -> Option<AppliedLimit<'m>> {
    caps.max_by_key(|cap| cap.bytes)
}

fn written<'m>(holder: LimitHolder<'m>, value: &'m Text) -> AppliedLimit<'m> {
    let bytes = value.known_str().and_then(number).unwrap_or(UNKNOWN);
    AppliedLimit { bytes, holder, source: LimitSource::Written(value.slice()) }
}

fn of_topics<'m>(declared: &[&'m Topic]) -> BTreeMap<&'m str, Option<AppliedLimit<'m>>> {
    let mut topics = BTreeMap::new();
    let mut files = HashMap::default();
    for topic in declared {
        let name = topic.name.as_str();
        let earlier: &mut Option<AppliedLimit<'_>> = topics.entry(name).or_default();
        let Some(own) = of_declared(topic) else { continue };

        // Only the commands of one file have an order.
        let follows = files.insert(name, topic.span.file) == Some(topic.span.file) && !name.contains(HOLE);
        if follows || earlier.is_none_or(|earlier| earlier.bytes < own.bytes) {
            *earlier = Some(own);
        }
    }
    topics
}

/// Empty unless one of them has a limit.
fn topic_files<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> &'m [TopicFile] {
    let at = cx.nodes(cluster).next().and_then(|node| cx.cluster_of(node));
    match cx.model.topic_files.get(&at) {
        Some(files) if files.iter().any(|file| file.max_message_bytes.is_some()) => files,
        _ => &[],
    }
}

/// The files say more about such a topic than its command.
fn is_in_loop_over_files(topic: &Topic) -> bool {
    topic.name.known_str().is_none() && (topic.configs.is_empty() || topic.unread_config_file().is_some())
}

/// Nothing shows that a file is applied, so it only replaces a lower limit of the same topic.
fn add_files<'m>(topics: &mut BTreeMap<&'m str, Option<AppliedLimit<'m>>>, files: &'m [TopicFile]) {
    let only = if topics.len() == 1 { topics.keys().next().copied() } else { None };
    for file in files {
        let own = file.max_message_bytes.as_ref().map(|limit| written(LimitHolder::TopicFile, limit));
        let known = topics.entry(file.name.as_deref().or(only).unwrap_or(ANY_TOPIC)).or_default();
        *known = highest(own.into_iter().chain(*known));
    }
}

fn of_declared(topic: &Topic) -> Option<AppliedLimit<'_>> {
    let holder = LimitHolder::Topic(topic.name.as_str());
    if let Some((key, _)) = topic.configs.iter().find(|(key, _)| key.slice().has_hole()) {
        return Some(written(holder, key));
    }
    let (_, value) = topic.configs.iter().rfind(|(key, _)| key.as_str() == MAX_MESSAGE_BYTES)?;
    Some(written(holder, value))
}

fn of_saved<'m>(state: &ClusterState, name: &'m str, topic: &state::TopicState) -> Option<AppliedLimit<'m>> {
    let own = topic.overrides.and_then(|settings| settings.max_bytes);
    let shown = topic.in_effect.and_then(|settings| settings.max_bytes);
    let limit = own.or(shown.filter(|limit| !state.inherited_limits.contains(&limit.value)))?;
    Some(AppliedLimit {
        bytes: limit.value,
        holder: LimitHolder::Topic(name),
        source: LimitSource::State(limit.span),
    })
}

/// The limit in effect on each broker for which one is known.
pub(super) fn of_brokers<'m>(
    cx: &Context<'m>,
    cluster: &'m Cluster,
    state: Option<&ClusterState>,
) -> Vec<(&'m Node, AppliedLimit<'m>)> {
    let stored = cx.model.dynamic_settings().iter();
    let commands = Vec::from_iter(stored.filter(|stored| stored.key.as_str() == MESSAGE_MAX_BYTES));

    let mut all = Vec::new();
    for node in possible_brokers(cx, cluster) {
        let mut dynamic = state.and_then(|state| in_state(state, node));
        if dynamic.is_none()
            && !state.is_some_and(|own| own.would_show_dynamic_value(node.id(), MESSAGE_MAX_BYTES))
        {
            dynamic = in_commands(cx, &commands, node);
        }
        all.extend(dynamic.or_else(|| in_file(node)).map(|cap| (node, cap)));
    }
    all
}

fn in_state<'m>(state: &ClusterState, node: &'m Node) -> Option<AppliedLimit<'m>> {
    let value = state.dynamic_value(node.id(), MESSAGE_MAX_BYTES)?;
    let is_for_all = state.dynamic_defaults.get(MESSAGE_MAX_BYTES).is_some_and(|all| all.span == value.span);
    Some(AppliedLimit {
        bytes: value.number().map_or(UNKNOWN, |limit| limit.value),
        holder: if is_for_all { LimitHolder::AllBrokers } else { LimitHolder::OneBroker(node) },
        source: LimitSource::State(value.span),
    })
}

fn in_commands<'m>(
    cx: &Context<'_>,
    commands: &[&'m DynamicSetting],
    node: &'m Node,
) -> Option<AppliedLimit<'m>> {
    let (mut own, mut for_all) = (Vec::new(), Vec::new());
    for command in commands.iter().filter(|command| cx.concerns(command.key.file(), node)) {
        // A command that deletes it may be the way back, which nobody has taken.
        let Some(value) = &command.value else { continue };
        match &command.broker {
            None => for_all.push(written(LimitHolder::AllBrokers, value)),
            // An unknown id is usually that of a loop over all brokers.
            Some(id) if id.known_str().is_none() || id.number() == node.id() => {
                own.push(written(LimitHolder::OneBroker(node), value));
            }
            Some(_) => {}
        }
    }
    highest(own.into_iter()).or(highest(for_all.into_iter()))
}

fn in_file(node: &Node) -> Option<AppliedLimit<'_>> {
    let limit = limit(node, MESSAGE_MAX_BYTES)?;
    let source =
        limit.setting.map_or(LimitSource::Default(node.anchor), |own| LimitSource::Written(own.place()));
    Some(AppliedLimit { bytes: limit.bytes, holder: LimitHolder::File(node), source })
}
