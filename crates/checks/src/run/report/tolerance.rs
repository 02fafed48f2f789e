//! How many nodes of a cluster may fail before something stops.

use crate::base::diagnostic::Secrets;
use crate::base::lookups::numbers::number;
use crate::base::prelude::*;
use crate::base::report::{MayFail, Tolerance};
use kraftlint_knowledge::neighbour::TopicCreationTime;
use kraftlint_model::mention::{marking, unmarked};
use kraftlint_reading::source::Sources;
use kraftlint_reading::state::{ClusterState, QuorumState};

/// What JSON calls the topics that use `default.replication.factor`. Sentences use a longer name.
const DEFAULT_TOPICS: &str = "topics with the default factor";

/// What stops if too many brokers fail: the keys for its replicas, and for those that must be in sync.
const USES: [(&str, &str, &str); 3] = [
    ("consumer groups", "offsets.topic.replication.factor", "min.insync.replicas"),
    ("transactions", "transaction.state.log.replication.factor", "transaction.state.log.min.isr"),
    (DEFAULT_TOPICS, "default.replication.factor", "min.insync.replicas"),
];

const AUTO_JOIN: &str = "controller.quorum.auto.join.enable";

/// A [`MayFail`] as the subject of a sentence.
#[derive(PartialEq)]
struct Use {
    what: String,
    is_plural: bool,
    number: usize,
}

impl Use {
    fn subject(&self) -> &str {
        if self.what == DEFAULT_TOPICS { "topics with the default replication factor" } else { &self.what }
    }
}

/// `None` if the files do not show the whole cluster.
pub(crate) fn of(model: &Model, sources: &Sources, cluster: &Cluster) -> Option<Tolerance> {
    if !cluster.is_complete && !cluster.is_declared {
        return None;
    }

    let mut nodes: Vec<&Node> = Vec::new();
    for node in cluster.nodes.iter().filter_map(|n| model.node(*n)) {
        nodes.extend(std::iter::repeat_n(node, usize::from(u8::try_from(model.instance_count(node)?).ok()?)));
    }
    if nodes.iter().any(|n| n.roles().is_none()) {
        return None;
    }

    let controllers: Vec<&Node> = nodes.iter().copied().filter(|n| n.is_controller()).collect();
    // From 4.1 on, their min.insync.replicas counts; see KL317.
    let is_new = !controllers.is_empty()
        && controllers.iter().all(|n| n.versions.is_subset_of(VersionSet::since((4, 1, 0))));
    let brokers: Vec<&Node> = nodes.iter().copied().filter(|n| n.is_broker()).collect();
    if brokers.is_empty() {
        return None;
    }

    let _marking = marking();
    let state = cluster.state.as_deref();
    let observers = match state.and_then(|state| state.quorum.as_ref()) {
        Some(quorum) => real_observers(quorum, &controllers),
        None => observers(model, sources, &controllers),
    };
    let controllers_may_fail = (controllers.len() - observers.len()).saturating_sub(1) / 2;
    // Without a quorum, nobody replaces the leaders that have failed.
    let combined = brokers.iter().filter(|n| n.is_controller()).count();
    let most = if combined > controllers_may_fail { controllers_may_fail } else { brokers.len() };

    // A topic never has more replicas than there are brokers.
    let may_fail = |replicas: i64, in_sync: i64| {
        let replicas = usize::try_from(replicas).unwrap_or(0).min(brokers.len());
        replicas.saturating_sub(usize::try_from(in_sync).unwrap_or(0).max(1)).min(most)
    };
    let known = |key: &str| {
        let deciding = if key == "min.insync.replicas" && is_new { &controllers } else { &brokers };
        let value = number(deciding.first()?, key)?.value;
        deciding.iter().all(|n| number(n, key).is_some_and(|n| n.value == value)).then_some(value)
    };

    let uses = USES.iter().filter_map(|(what, replicas, in_sync)| {
        let mut least = known(replicas)?;
        // For a topic that a tool creates, the default of the controllers counts; see KL314.
        if *replicas == "default.replication.factor" {
            for factor in controllers.iter().filter_map(|n| number(n, replicas)) {
                least = least.min(factor.value);
            }
        }
        Some(Use { what: (*what).to_owned(), is_plural: true, number: may_fail(least, known(in_sync)?) })
    });
    let secrets = Secrets::new(sources);
    let topics = cluster.topics.iter().filter_map(|t| model.topics.get(*t)).filter_map(|topic| {
        let replicas = topic.replication.as_ref()?.known_str()?.trim().parse().ok()?;
        let own = topic.configs.iter().find(|(key, _)| key.as_str() == "min.insync.replicas");
        let in_sync = match own {
            Some((_, value)) => value.number()?,
            None => known("min.insync.replicas")?,
        };
        Some(Use {
            what: format!("topic {}", topic.name.known_str().map(|_| secrets.topic_name(&topic.name))?),
            is_plural: false,
            number: may_fail(replicas, in_sync),
        })
    });
    let programs = cluster.neighbours.iter().filter_map(|n| model.neighbours.get(*n)).filter_map(|program| {
        let number = may_fail(fewest_replicas(program)?, known("min.insync.replicas")?);
        Some(Use { what: format!("the topics of {program}"), is_plural: true, number })
    });

    let mut uses: Vec<Use> = uses.chain(topics).chain(programs).collect();
    uses.dedup();
    if let Some(state) = state {
        add_real_topics(&mut uses, state, most);
    }
    let plain = |one: &Use| MayFail { what: unmarked(&one.what).into_owned(), number: one.number };
    let tolerance = Tolerance {
        nodes: nodes.len(),
        controllers: controllers.len(),
        controllers_may_fail,
        observers: observers.iter().map(|title| unmarked(title).into_owned()).collect(),
        brokers: brokers.len(),
        brokers_may_fail: uses.iter().map(plain).collect(),
        sentences: Vec::new(),
    };
    Some(Tolerance { sentences: sentences(&tolerance, &observers, &uses), ..tolerance })
}

/// The saved state only makes an answer worse, because it may be old.
fn add_real_topics(uses: &mut Vec<Use>, state: &ClusterState, most: usize) {
    let known: HashMap<String, usize> = uses.iter().map(|one| one.what.clone()).zip(0..).collect();
    for (name, topic) in &state.topics {
        let Some(in_sync) = topic.partitions.iter().map(|partition| partition.in_sync.len()).min() else {
            continue;
        };
        let needed = topic.min_in_sync().and_then(|minimum| usize::try_from(minimum.value).ok()).unwrap_or(1);
        let number = in_sync.saturating_sub(needed).min(most);

        let (what, is_plural) = match name.as_str() {
            "__consumer_offsets" => ("consumer groups".to_owned(), true),
            "__transaction_state" => ("transactions".to_owned(), true),
            _ => (format!("topic {name}"), false),
        };
        match known.get(&what).and_then(|at| uses.get_mut(*at)) {
            Some(from_files) => from_files.number = from_files.number.min(number),
            None => uses.push(Use { what, is_plural, number }),
        }
    }
}

fn real_observers(quorum: &QuorumState, controllers: &[&Node]) -> Vec<String> {
    let observes = |node: &Node| node.id().is_some_and(|id| !quorum.voters.contains_key(&id));
    controllers.iter().filter(|node| observes(node)).map(|node| node.title()).collect()
}

/// The controllers of a dynamic quorum that nothing in the files makes voters.
fn observers(model: &Model, sources: &Sources, controllers: &[&Node]) -> Vec<String> {
    let starts_as_observer = |node: &Node| {
        !node.format_calls.is_empty()
            && node.format_calls.iter().all(|format| format.no_initial_controllers.is_some())
            && node.has_static_voters() == Some(false)
            && node.settings.get(AUTO_JOIN).is_none_or(|setting| setting.value.as_str().trim() == "false")
    };
    let observers = Vec::from_iter(controllers.iter().filter(|node| starts_as_observer(node)));
    let Some(first) = observers.first() else { return Vec::new() };

    let adds_voter = |command: &Command| {
        command.has_word("add-controller") && model.is_in_setup_of(sources.name(command.span.file), first)
    };
    // Without any first voter, the quorum was made before these files.
    if observers.len() == controllers.len() || model.all_commands().any(adds_voter) {
        return Vec::new();
    }
    observers.iter().map(|node| node.title()).collect()
}

/// The lowest factor of the topics that a program creates in its own cluster, as far as it is known.
fn fewest_replicas(program: &Neighbour) -> Option<i64> {
    let topics = program.program.topics.iter().filter(|topic| match topic.created {
        TopicCreationTime::Always | TopicCreationTime::CappedAtBrokerCount => true,
        TopicCreationTime::IfKeySet(key) => {
            program.non_blank_setting(key).is_some_and(|setting| setting.value.as_str().trim() != "false")
        }
        TopicCreationTime::AtSource | TopicCreationTime::AtTarget => false,
    });
    let factors = topics.filter_map(|topic| match program.non_blank_setting(topic.factor_key) {
        Some(setting) => setting.value.number(),
        None if program.is_complete => topic.default_factor.map(i64::from),
        None => None,
    });
    factors.filter(|factor| *factor > 0).min()
}

/// What still works if nodes fail, a line for each number of them.
fn sentences(of: &Tolerance, observers: &[String], uses: &[Use]) -> Vec<String> {
    if of.nodes == 1 {
        return vec!["This is a single node: if it fails, the whole cluster is down.".to_owned()];
    }
    let down = |number: usize, all: usize, what: &str| match (number, all) {
        (_, 1) => format!("If the only {what} fails"),
        (0 | 1, _) => format!("If 1 of {all} {what}s fails"),
        _ => format!("If {number} of {all} {what}s fail"),
    };
    let quorum = if of.controllers_may_fail == 0 { "stops" } else { "still works" };
    let voters = of.controllers.saturating_sub(observers.len());
    let mut lines = Vec::new();
    if !observers.is_empty() {
        let (all, observers) = (of.controllers, join_names(observers));
        let vote = if voters == 1 { "votes" } else { "vote" };
        lines.push(format!(
            "Only {voters} of {all} controllers {vote} until `add-controller` has run for {observers}."
        ));
    }
    let noun = if observers.is_empty() { "controller" } else { "voter" };
    lines.push(format!("{}, the quorum {quorum}.", down(of.controllers_may_fail, voters, noun)));

    let numbers = distinct(uses.iter().map(|m| m.number));
    for number in numbers.into_iter().rev() {
        let uses = Vec::from_iter(uses.iter().filter(|m| m.number == number));
        let s = if matches!(uses.as_slice(), [only] if !only.is_plural) { "s" } else { "" };
        let result = if number == 0 {
            format!("become{s} partly or fully unavailable")
        } else {
            format!("still work{s}")
        };
        let uses = join_nodes(uses.iter().map(|m| m.subject()));
        lines.push(format!("{}, {uses} {result}.", down(number, of.brokers, "broker")));
    }
    lines
}
