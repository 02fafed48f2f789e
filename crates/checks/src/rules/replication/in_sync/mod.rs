//! KL311, KL312, KL316: how many replicas must be in sync, compared with how many there are.

pub(crate) mod program_topics;

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::key_spelling::spelled;
use crate::base::lookups::numbers::{NumericSetting, number};
use crate::base::lookups::object_storage::replaces_replicas;
use crate::base::lookups::transactions;
use crate::base::prelude::*;
use kraftlint_model::Topic;

/// Up to 3.6, writes with acks=all fail if a topic has fewer replicas than must be in sync. Later, all of its replicas are enough
/// (KAFKA-15583).
fn strict() -> VersionSet {
    VersionSet::before((3, 7, 0))
}

/// A factor, and the number of replicas of these topics that must be in sync.
struct Pair {
    factor: &'static str,
    in_sync: &'static str,
    /// What stops if the topics accept no writes.
    stops: &'static str,
}

const PAIRS: [Pair; 3] = [
    Pair {
        factor: "offsets.topic.replication.factor",
        in_sync: "min.insync.replicas",
        stops: "consumer groups stop working, because min.insync.replicas also applies to __consumer_offsets",
    },
    Pair {
        factor: "transaction.state.log.replication.factor",
        in_sync: "transaction.state.log.min.isr",
        stops: "transactions time out",
    },
    Pair {
        factor: "default.replication.factor",
        in_sync: "min.insync.replicas",
        stops: "topics with the default replication factor reject writes with acks=all",
    },
];

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    if replaces_replicas(cx) {
        return;
    }
    let brokers: Vec<&Node> = cx.members().filter(|n| n.is_broker()).collect();
    // Other machines may have more.
    let all =
        if cx.cluster.is_complete { i64::try_from(brokers.len()).unwrap_or(i64::MAX) } else { i64::MAX };
    for pair in &PAIRS {
        let mut alike: Vec<(Relation, Vec<Broker<'_>>)> = Vec::new();
        for node in &brokers {
            let (Some(factor), Some(in_sync)) = (number(node, pair.factor), number(node, pair.in_sync))
            else {
                continue;
            };
            // Kafka's own defaults fit each other.
            let Some(setting) = in_sync.setting.or(factor.setting) else { continue };
            let Some(relation) = Relation::of(factor.value, in_sync.value, node.versions) else { continue };
            let broker = Broker { node, factor, in_sync, setting };
            match alike.iter_mut().find(|(r, _)| *r == relation) {
                Some((_, all)) => all.push(broker),
                None => alike.push((relation, vec![broker])),
            }
        }
        for (relation, brokers) in &alike {
            let Some(mut finding) = finding(cx, pair, *relation, brokers, all) else { continue };
            if pair.in_sync == "transaction.state.log.min.isr" && finding.code == Code::KL311 {
                finding = match (relation, transactions::user(cx)) {
                    (Relation::Fails, Some(user)) => finding.related(user, "needs transactions"),
                    (Relation::MayFail, Some(user)) => {
                        finding.severity(Severity::Warning).related(user, "needs transactions")
                    }
                    (Relation::Fails, None) => finding.severity(without_transactions(cx, brokers)),
                    _ => finding,
                };
            }
            let why = match (relation, pair.factor) {
                (Relation::Fails, "offsets.topic.replication.factor") => {
                    Some("consumer groups never have enough in-sync replicas")
                }
                (Relation::Fails, "default.replication.factor") => {
                    Some("new topics never have enough in-sync replicas")
                }
                _ => None,
            };
            finding.impact.own_harm = why.map(ClusterDamage::Unusable);
            out.push(finding);
        }
    }
    let topics = cx.topics();
    out.extend(topics.filter_map(|topic| of_topic(topic, &brokers)));
}

/// How bad it is that transactions fail, if no program in the files uses them.
fn without_transactions(cx: &OneCluster<'_>, brokers: &[Broker<'_>]) -> Severity {
    let is_written = brokers.iter().any(|broker| broker.in_sync.setting.is_some());
    // The files of a server say nothing about its clients, and somebody has thought of transactions.
    let is_server =
        cx.cluster.clients.is_empty() && brokers.iter().all(|broker| broker.node.process.is_none());
    match (cx.is_production(cx.cluster), is_written) {
        (true, true) => Severity::Error,
        (true, false) => Severity::Warning,
        (false, true) if is_server => Severity::Warning,
        (false, _) => Severity::Info,
    }
}

struct Broker<'m> {
    node: &'m Node,
    factor: NumericSetting<'m>,
    in_sync: NumericSetting<'m>,
    /// The one of the two that is written.
    setting: &'m Setting,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Relation {
    /// No write with acks=all succeeds.
    Fails,
    /// The same, but only in some of the releases that the node may run.
    MayFail,
    /// There is a single replica, so the number has no effect.
    Pointless,
    /// Every replica must be in sync.
    All,
    /// One replica is enough, although there are several.
    One,
}

impl Relation {
    fn of(factor: i64, in_sync: i64, versions: VersionSet) -> Option<Relation> {
        Some(match (factor, in_sync) {
            _ if in_sync > factor && versions.is_subset_of(strict()) => Relation::Fails,
            _ if in_sync > factor && versions.intersects(strict()) => Relation::MayFail,
            (1, 2..) => Relation::Pointless,
            (2.., _) if in_sync >= factor => Relation::All,
            (3.., 1) => Relation::One,
            _ => return None,
        })
    }
}

/// `all`: how many brokers the cluster has, which no factor can exceed.
fn finding(
    cx: &OneCluster<'_>,
    pair: &Pair,
    relation: Relation,
    brokers: &[Broker<'_>],
    all: i64,
) -> Option<Finding> {
    let Broker { node, factor, in_sync, setting } = brokers.first()?;
    let (wanted, has) = (in_sync.value, factor.value);
    let is_default_factor = pair.factor == "default.replication.factor";
    let by_default = |n: &NumericSetting<'_>| if n.setting.is_none() { " by default" } else { "" };
    let sizes = format!(
        "{} is {wanted}{}, but {} is {}{has}{}",
        pair.in_sync,
        by_default(in_sync),
        pair.factor,
        if has < wanted { "only " } else { "also " },
        by_default(factor)
    );
    let set = |key: &str, value: i64| {
        let lead = if brokers.len() > 1 { "On every broker," } else { "" };
        SettingAssignments::one(node, key, value).advice_after(lead)
    };
    // Either way, one replica may then be missing.
    let mut lower = set(pair.in_sync, (has - 1).max(1));
    if wanted < all {
        lower = lower.then(format!("Or raise {} to at least {}.", spelled(node, pair.factor), wanted + 1));
    }

    let (code, severity, message, help) = match relation {
        // Topics may all be created with a factor of their own.
        Relation::Fails => (
            Code::KL311,
            if is_default_factor { Severity::Warning } else { Severity::Error },
            sizes,
            format!(
                "There can never be enough in-sync replicas (NotEnoughReplicasException), so {}.",
                pair.stops
            ),
        ),
        Relation::MayFail => (
            Code::KL311,
            Severity::Info,
            sizes,
            format!(
                "In Kafka 3.6 and earlier, there can never be enough in-sync replicas, so {}.",
                pair.stops
            ),
        ),
        // The offsets topic only follows the number that is meant for other topics.
        Relation::Pointless if pair.in_sync == "min.insync.replicas" && !is_default_factor => return None,
        // Nobody asked for it.
        Relation::Pointless if in_sync.setting.is_none() => return None,
        // There are enough brokers for more copies, and somebody counts on them.
        Relation::Pointless
            if factor.setting.is_none() && i64::try_from(brokers.len()).is_ok_and(|all| all > wanted) =>
        {
            (
                Code::KL311,
                Severity::Warning,
                sizes,
                "New topics get one replica unless they set their own replication factor, so losing one \
                 broker can lose messages."
                    .to_owned(),
            )
        }
        Relation::Pointless => (
            Code::KL311,
            Severity::Info,
            sizes,
            "With a single replica, this minimum has no effect: acknowledged messages are stored on only \
             one broker."
                .to_owned(),
        ),
        Relation::All => (
            Code::KL312,
            Severity::Warning,
            format!("{} is {wanted}, so all {has} replicas must be in sync", pair.in_sync),
            format!("When one broker is down, {}.", pair.stops),
        ),
        // With fewer brokers it is the factor that is wrong, and a higher minimum would only stop more writes.
        Relation::One if is_default_factor && all >= 3 => (
            Code::KL316,
            if cx.is_production(cx.cluster) { Severity::Warning } else { Severity::Info },
            format!("min.insync.replicas is 1{}, although topics have {has} replicas", by_default(in_sync)),
            "A message can be acknowledged with acks=all while only one broker has it.".to_owned(),
        ),
        Relation::One => return None,
    };

    let (label, advice) = match (relation, severity) {
        (Relation::Pointless, Severity::Warning) => {
            ("more replicas than a new topic has", set(pair.factor, wanted + 1))
        }
        // There are enough brokers to keep what a write is worth.
        (Relation::Fails, _) if is_default_factor && wanted < all => {
            let for_old =
                "Existing topics keep their replication factor until you reassign their partitions.";
            (label(relation), set(pair.factor, wanted + 1).then(for_old))
        }
        (Relation::One, _) => {
            let raise = SettingAssignments::one(node, pair.in_sync, 2).advice_after("On every node,");
            (label(relation), raise.then(raise_stored_value(cx, node)))
        }
        _ => (label(relation), lower),
    };

    // The other helps leave a choice, or lower what a write is worth.
    let fix = (relation == Relation::One).then(|| {
        let concerned = |node: &&Node| number(node, pair.in_sync).is_some_and(|n| n.value == 1);
        SettingAssignments::fix_numbers(cx, cx.members().filter(concerned), &[pair.in_sync], 2)
    });
    let mut finding = Finding::at(code, setting.place(), message)
        .label(label)
        .severity(severity)
        .help(help)
        .advise(advice)
        .fix_if(fix.flatten());
    for broker in brokers {
        finding = finding.node(broker.node);
        let on_node = if brokers.len() > 1 { format!(" on {}", broker.node) } else { String::new() };
        for (other, what) in
            [(broker.in_sync.setting, "the minimum"), (broker.factor.setting, "the replication factor")]
        {
            finding = finding.related_if(other, format!("{what}{on_node}"));
        }
    }
    Some(finding.key(pair.factor).key(pair.in_sync))
}

fn label(relation: Relation) -> &'static str {
    match relation {
        Relation::Fails | Relation::MayFail => "the minimum is above the replication factor",
        Relation::Pointless => "has no effect",
        Relation::All => "every replica must be up",
        Relation::One => "one replica is enough",
    }
}

/// The same for a topic that a command creates. Without a number of its own, it has that of the brokers.
fn of_topic(topic: &Topic, brokers: &[&Node]) -> Option<Finding> {
    const KEY: &str = "min.insync.replicas";
    let replicas = topic.replication.as_ref()?;
    let factor: i64 = replicas.number()?;
    let own = topic.configs.iter().rev().find(|(key, _)| key.as_str() == KEY).map(|(_, value)| value);
    let versions = brokers.iter().fold(VersionSet::NONE, |all, n| all.or(n.versions));
    let (in_sync, place): (i64, Slice<'_>) = match own {
        Some(value) => (value.number()?, value.slice().trim()),
        None => {
            let numbers: Option<Vec<i64>> = brokers.iter().map(|n| Some(number(n, KEY)?.value)).collect();
            (numbers?.into_iter().min()?, replicas.slice().trim())
        }
    };
    if versions.is_empty() {
        return None;
    }

    let relation = Relation::of(factor, in_sync, versions)?;
    let name = topic.name.as_str();
    let (code, severity, message, help) = match relation {
        Relation::Fails => (
            Code::KL311,
            Severity::Error,
            format!(
                "topic {name} has a replication factor of {factor}, but {in_sync} replicas must be in sync"
            ),
            "The topic rejects every write with acks=all (NotEnoughReplicasException). Give the topic more \
             replicas, or lower its min.insync.replicas.",
        ),
        Relation::All => (
            Code::KL312,
            Severity::Warning,
            format!("all {factor} replicas of topic {name} must be in sync"),
            "When one broker is down, the topic rejects writes with acks=all. Give the topic more replicas, or lower its \
             min.insync.replicas.",
        ),
        _ => return None,
    };

    let nodes = join_nodes(brokers.iter());
    let finding = Finding::at(code, place, message)
        .label(label(relation))
        .severity(severity)
        .help(help)
        .key(KEY)
        .topic(&topic.name);
    if own.is_none()
        && let Some(setting) = brokers.iter().find_map(|n| n.settings.get(KEY))
    {
        let finding = inherited(finding, relation, in_sync, brokers);
        return Some(finding.related_value(setting.place(), format!("{KEY} of {nodes}")));
    }
    Some(finding.related_value(replicas.slice().trim(), "the replication factor"))
}

/// What people read if several topics get a minimum from the brokers that is too high for them.
fn inherited(finding: Finding, relation: Relation, in_sync: i64, brokers: &[&Node]) -> Finding {
    let mut numbers = brokers.iter().filter_map(|node| number(node, "min.insync.replicas"));
    let Some(setting) = numbers.find_map(|one| one.setting.filter(|_| one.value == in_sync)) else {
        return finding;
    };

    let (fault, why) = match relation {
        Relation::Fails => (
            "which exceeds the replication factor of",
            "These topics reject every write with acks=all (NotEnoughReplicasException).",
        ),
        _ => (
            "so all replicas must be in sync for",
            "When one broker is down, these topics reject writes with acks=all.",
        ),
    };
    let or_lower = match in_sync {
        ..=2 => {
            "Or set min.insync.replicas to 1, if you accept that losing one broker can lose acknowledged \
             messages."
        }
        _ => "Or set min.insync.replicas below their replication factor.",
    };
    let has_brokers = usize::try_from(in_sync).is_ok_and(|minimum| minimum < brokers.len());
    let on_brokers = if has_brokers { "" } else { " on as many brokers" };
    let help =
        format!("{why} Give each of them {} replicas{on_brokers}. {or_lower}", in_sync.saturating_add(1));
    finding.shared_cause(
        format!("min.insync.replicas is {in_sync}, {fault}"),
        Some((setting.place().span(), help)),
    )
}

fn raise_stored_value(cx: &OneCluster<'_>, node: &Node) -> Advice {
    if node.versions.is_subset_of(VersionSet::before((4, 1, 0))) {
        return Advice::All(Vec::new());
    }

    let lead = "A running cluster that was created with Kafka 4.1 or later keeps the value that it was created \
         with. To change it,";
    let alter = "--alter --entity-type brokers --entity-default --add-config min.insync.replicas=2";
    KafkaTools::of_cluster(cx, node).run_after(lead, AdminTask::command("configs", alter))
}
