//! KL303, KL310, KL311, KL631, KL632, KL721, KL812: clusters that Strimzi runs, and what it makes of their settings, node pools, topics and users.
//!
//! Source: strimzi-kafka-operator `KafkaClusterSpec.java` and its documentation about node pools.

use super::resources::{all, clusters};
use crate::base::advice::fewer_replicas::for_brokers;
use crate::base::faults::temporary_data::ClusterPurpose;
use crate::base::lookups::ignored_setting_cost;
use crate::base::prelude::*;
use kraftlint_knowledge::version_number;
use kraftlint_model::{NodePool, StrimziCluster, StrimziWorker, TopicOrUser};

/// Resources by the name of their cluster, alone and with their folder. Several environments often use the same name.
struct ByCluster<'m, T>(HashMap<(&'m str, Option<&'m str>), Vec<&'m T>>);

impl<'m, T> ByCluster<'m, T> {
    fn new(all: impl Iterator<Item = &'m T>, key: impl Fn(&'m T) -> (&'m Text, &'m str)) -> Self {
        let mut found: HashMap<_, Vec<_>> = HashMap::default();
        for one in all {
            let (name, folder) = key(one);
            for folder in [None, Some(folder)] {
                found.entry((name.as_str(), folder)).or_default().push(one);
            }
        }
        ByCluster(found)
    }

    fn anywhere(&self, cluster: &'m StrimziCluster) -> &[&'m T] {
        self.0.get(&(cluster.name.as_str(), None)).map_or(&[], Vec::as_slice)
    }

    fn beside(&self, cluster: &'m StrimziCluster) -> &[&'m T] {
        self.0.get(&(cluster.name.as_str(), Some(&cluster.folder))).map_or(&[], Vec::as_slice)
    }
}

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let named = ByCluster::new(clusters(cx), |one| (&one.name, &one.folder));
    let topics_and_users = all(cx, |strimzi| &strimzi.topics_and_users);
    let by_cluster = ByCluster::new(topics_and_users.clone(), |one| (&one.cluster, &one.folder));
    // The topics of workers may exist already.
    let has_offsets = topics_and_users.clone().any(|topic| topic.name.as_str().contains("offset"));
    let workers: Vec<_> =
        all(cx, |strimzi| &strimzi.workers).filter(|worker| worker.is_unpatched && !has_offsets).collect();

    for cluster in clusters(cx) {
        let pools = &Vec::from_iter(cluster.pools.iter().map(|pool| &**pool));
        let is_patched = cluster.is_patched || pools.iter().any(|pool| pool.is_patched);
        let is_only = named.anywhere(cluster).len() == 1;
        // An overlay may also change the size of the pools in its base, and another cluster with this name may own them.
        let has_unknown_size = pools.iter().any(|p| p.folder != cluster.folder) && (is_patched || !is_only);
        let created = if is_patched { Vec::new() } else { topics_and_users_of(cluster, &named, &by_cluster) };
        let versions = cx.model.node(cluster.node).map_or_else(VersionSet::all, |node| node.versions);

        let mut found = Vec::from_iter(dropped(cluster, versions));
        if !has_unknown_size {
            found.extend(copies(cx, cluster, pools));
            found.extend(single_copy(cluster, pools));
        }
        found.extend(copies_of_topics(cluster, pools, &created));
        if !is_patched && is_only {
            found.extend(workers.iter().filter_map(|worker| copies_of_worker(cluster, pools, worker)));
        }
        found.extend(acls_without_authorization(cluster, &created));
        if !is_patched {
            found.extend(several_disks(cluster, pools, versions));
        }
        // `lost_pool` reports the pool that has the missing role.
        let mut lost = cluster.details.omitted_pools.iter();
        let has_all_pools = !lost.any(|pool| {
            matches!(
                pool.reason,
                kraftlint_model::kubernetes::strimzi_details::OmittedPoolReason::MissingLabel
            )
        });
        if has_all_pools {
            found.extend(without_role(cluster, pools));
        }
        if has_all_pools && !has_unknown_size {
            found.extend(role_without_replicas(cluster, pools));
        }
        found.extend(stray_pool(cx, cluster, pools));
        found.extend(unknown_mode(cluster));
        if cluster.details.enables_pools {
            found.extend(controllers_with_zookeeper(cluster, pools));
        }
        found.extend(without_annotations(cluster, pools, versions));
        found.extend(pools.iter().filter_map(|pool| ephemeral(cx, cluster, pool, pools)));

        for finding in found {
            out.push(cx.about(cx.model.node(cluster.node), finding));
        }
    }
}

/// The topics of a Connect worker have three replicas unless it says otherwise.
fn copies_of_worker(
    cluster: &StrimziCluster,
    pools: &[&NodePool],
    worker: &StrimziWorker,
) -> Option<Finding> {
    let name = cluster.name.as_str();
    let servers = worker.servers.as_ref()?.as_str();
    let is_beside = servers.contains('.') || worker.namespace == cluster.namespace;
    if !cluster.has_bootstrap_address(servers) || !is_beside {
        return None;
    }

    let brokers = having(pools, "broker").filter(|brokers| *brokers > 0)?;
    let number =
        |value: &Option<Text>| value.as_ref().map_or(Some(3), |value| value.as_str().parse::<u32>().ok());
    let too_high: Vec<_> = worker
        .replication_factors
        .iter()
        .filter(|(_, value)| number(value).is_some_and(|n| n > brokers))
        .collect();

    let ((key, value), has) = (too_high.first()?, count(usize::try_from(brokers).ok()?, "broker"));
    let message =
        format!("{} creates topics with {} replicas, but {name} has only {has}", worker.name, number(value)?);
    let keys: Vec<&str> = too_high.iter().map(|(key, _)| key.as_str()).collect();
    let finding = Finding::at(Code::KL812, value.as_ref().unwrap_or(&worker.name).slice(), message)
        .label(if value.is_some() { "more replicas than brokers" } else { "uses Connect's default" })
        .help(format!(
            "Kafka does not create them, and the worker stops. In spec.config, set {} to {brokers}.",
            join_names(&keys)
        ));
    Some(finding.key(key))
}

/// Settings that Strimzi makes itself.
fn dropped(cluster: &StrimziCluster, versions: VersionSet) -> Option<Finding> {
    let mut keys =
        cluster.config.iter().map(|(key, _)| key).filter(|key| cluster.drops_key(key.as_str(), versions));
    let is_costly = keys.clone().any(|key| ignored_setting_cost::matters(key.as_str()));
    let first = keys.next()?;
    let name = cluster.name.as_str();
    let mut finding = Finding::at(
        Code::KL631,
        first.slice(),
        format!("Strimzi ignores {first} in the configuration of {name}"),
    )
    .severity(ignored_setting_cost::severity(is_costly))
    .label("not passed to Kafka")
    .help(
        "Remove the setting: Strimzi manages listeners, authentication, roles, the quorum, ids and data \
         directories itself. Configure listeners and their addresses in spec.kafka.listeners.",
    )
    .key(first.as_str());
    for key in keys {
        finding = finding.related_text(key, "also ignored");
    }
    Some(finding)
}

/// How many nodes have a role; `None` if that is unknown.
fn having(pools: &[&NodePool], role: &str) -> Option<u32> {
    let pools = pools.iter().filter(|pool| pool.roles.iter().any(|r| r.as_str() == role));
    pools.map(|pool| pool.replicas.as_ref()?.known_str()?.trim().parse::<u32>().ok()).sum()
}

/// The settings that Strimzi itself compares with the number of brokers.
fn copies(cx: &Context<'_>, cluster: &StrimziCluster, pools: &[&NodePool]) -> Option<Finding> {
    const KEYS: [&str; 4] = [
        "transaction.state.log.min.isr",
        "offsets.topic.replication.factor",
        "transaction.state.log.replication.factor",
        "default.replication.factor",
    ];
    let brokers = having(pools, "broker").filter(|brokers| *brokers > 0)?;
    let is_too_high = |(key, value): &&(Text, Text)| {
        let factor = value.known_str().and_then(|value| value.trim().parse::<u32>().ok());
        KEYS.contains(&key.as_str()) && factor.is_some_and(|factor| factor > brokers)
    };
    // A factor says more than a number of replicas in sync.
    let mut all = Vec::from_iter(cluster.config.iter().filter(is_too_high));
    all.order_by_key(|(key, _)| key.as_str().ends_with(".isr"));
    let ((key, value), others) = all.split_first()?;

    let too_high = Vec::from_iter(all.iter().map(|(key, _)| key.as_str()));
    let lowered = for_brokers(cx.model.node(cluster.node)?, &too_high, brokers);

    let has = count(usize::try_from(brokers).ok()?, "broker");
    let message = format!("{key} is {value}, but {} has only {has}", cluster.name);
    let mut finding = Finding::at(Code::KL310, value.slice(), message)
        .label("more replicas than brokers")
        .help("Strimzi will not create or update the cluster.")
        .advise(lowered.advice_after("Unless you add brokers,"))
        .harm(ClusterHarm::Rejected)
        .key(key.as_str());
    for (_, value) in others {
        finding = finding.related_text(value, "also too high");
    }
    Some(finding)
}

/// The topics and users of a cluster: those in its folder, or also below it, if no other cluster has its name.
fn topics_and_users_of<'m>(
    cluster: &'m StrimziCluster,
    clusters: &ByCluster<'m, StrimziCluster>,
    created: &ByCluster<'m, TopicOrUser>,
) -> Vec<&'m TopicOrUser> {
    let near = match (clusters.anywhere(cluster), clusters.beside(cluster)) {
        ([_], _) => created.anywhere(cluster),
        (_, [_]) => created.beside(cluster),
        _ => &[],
    };
    let is_its = |one: &&TopicOrUser| {
        !one.is_patched
            && path::is_below(&one.folder, &cluster.folder)
            && one.namespace.as_ref().zip(cluster.namespace.as_ref()).is_none_or(|(a, b)| a == b)
    };
    near.iter().copied().filter(is_its).collect()
}

/// Topics with more replicas than there are brokers.
fn copies_of_topics(
    cluster: &StrimziCluster,
    pools: &[&NodePool],
    created: &[&TopicOrUser],
) -> Option<Finding> {
    let brokers = having(pools, "broker").filter(|brokers| *brokers > 0)?;
    let topics = created.iter().filter_map(|topic| Some((&topic.name, topic.replicas.as_ref()?)));
    let mut all = topics.filter(|(_, replicas)| replicas.as_str().parse().is_ok_and(|n: u32| n > brokers));
    let fix = Fix::replace_all(all.clone().map(|(_, replicas)| (replicas.slice(), brokers)));
    let places = all.clone().map(|(name, replicas)| (name, replicas.span()));
    let (name, replicas) = all.next()?;
    let has = count(usize::try_from(brokers).ok()?, "broker");
    let mut message =
        format!("the topic {name} has {replicas} replicas, but {} has only {has}", cluster.name);
    let others = Vec::from_iter(all.clone().map(|(name, _)| name.as_str()));
    if !others.is_empty() {
        message += &format!("; that is not enough for {} either", join_names(&others));
    }
    let finding = Finding::at(Code::KL310, replicas.slice(), message)
        .label("more replicas than brokers")
        .help(format!(
            "Set replicas to {brokers}, or add brokers. Otherwise Strimzi cannot create the topic, and the \
             KafkaTopic never becomes ready."
        ))
        .precaution(
            "If the topic already exists, restore the missing brokers instead: fewer replicas mean less \
             redundancy.",
        )
        .topics(places)
        .shared_cause(format!("the cluster has only {has}, which is not enough for the replicas of"), None)
        .fix_if(fix)
        .key("replicas");
    Some(all.fold(finding, |finding, (_, replicas)| finding.related_text(replicas, "also too high")))
}

/// Users with ACLs in a cluster that does not check any.
fn acls_without_authorization(cluster: &StrimziCluster, created: &[&TopicOrUser]) -> Option<Finding> {
    if cluster.authorization.is_some() {
        return None;
    }

    let (user, acls) = created.iter().find_map(|user| Some((user.name.as_str(), user.acls.as_ref()?)))?;
    let message = format!("the user {user} has ACLs, but {} has no authorization", cluster.name);
    let finding = Finding::at(Code::KL721, acls.slice(), message)
        .label("these ACLs are not enforced")
        .related_text(&cluster.name, "has no spec.kafka.authorization")
        .help(
            "Anyone who can connect has full access. Add `authorization: {type: simple}` to \
                spec.kafka, and give each user its ACLs.",
        )
        .key("authorization");
    Some(finding)
}

/// Reports a `min.insync.replicas` that requires several copies while new topics get only one.
fn single_copy(cluster: &StrimziCluster, pools: &[&NodePool]) -> Option<Finding> {
    const FACTOR: &str = "default.replication.factor";
    let get =
        |name: &str| cluster.config.iter().find(|(key, _)| key.as_str() == name).map(|(_, value)| value);
    let value = get("min.insync.replicas")?;
    if get(FACTOR).is_some() {
        return None;
    }

    let wanted: u32 = value.number().filter(|wanted| *wanted > 1)?;
    let brokers = having(pools, "broker").filter(|brokers| *brokers > wanted)?;

    let message = format!("min.insync.replicas is {wanted}, but {FACTOR} is only 1 by default");
    let finding = Finding::at(Code::KL311, value.slice(), message)
        .label("more than the replicas of a new topic")
        .help(format!(
            "Set {FACTOR} to {}. Otherwise new topics get a single replica by default, and in Kafka 3.6 and \
             earlier they reject writes with acks=all.",
            brokers.min(wanted + 1)
        ))
        .severity(Severity::Warning)
        .key(FACTOR);
    Some(finding)
}

/// KRaft mode has had several log directories since Kafka 3.7.
fn several_disks(cluster: &StrimziCluster, pools: &[&NodePool], versions: VersionSet) -> Option<Finding> {
    let is_old = versions.is_subset_of(VersionSet::before((3, 7, 0)))
        && cluster.has_kraft_annotations
        && !cluster.has_zookeeper;
    if !is_old {
        return None;
    }

    let (pool, disk) = pools.iter().find_map(|pool| Some((pool, pool.second_disk.as_ref()?)))?;
    let message = format!(
        "the node pool {} has several volumes, but Kafka {} supports only one in KRaft mode",
        pool.name,
        versions.describe()
    );
    let finding = Finding::at(Code::KL632, disk.slice(), message)
            .label("a second log directory")
            .severity(Severity::Error)
            .help("Strimzi refuses the pool. Use a single volume, or Kafka 3.7 or later with Strimzi 0.41 or later.")
            .keeps_data()
            .key("storage");
    Some(finding)
}

/// Every cluster needs both roles.
fn without_role(cluster: &StrimziCluster, pools: &[&NodePool]) -> Option<Finding> {
    let is_known = |pool: &&NodePool| {
        !pool.roles.is_empty()
            && pool.roles.iter().all(|r| r.known_str().is_some_and(|role| !role.is_empty()))
    };
    let first = pools.first()?;
    if cluster.has_zookeeper || !pools.iter().all(is_known) {
        return None;
    }

    let has = |role: &str| pools.iter().any(|pool| pool.roles.iter().any(|r| r.as_str() == role));
    let role = ["controller", "broker"].into_iter().find(|role| !has(role))?;

    let names: Vec<&str> = pools.iter().map(|pool| pool.name.as_str()).collect();
    let message = format!("no node pool of {} has the role {role}", cluster.name);
    let finding = Finding::at(Code::KL632, first.roles.first()?.slice(), message)
        .label(format!("the pools are {}", join_names(&names)))
        .help(format!(
            "Strimzi creates no cluster without it. Add {role} to the roles of a pool, or another pool."
        ))
        .key("roles");
    Some(finding)
}

/// A pool without replicas does not count for its roles (`NodePoolUtils.java`).
fn role_without_replicas(cluster: &StrimziCluster, pools: &[&NodePool]) -> Option<Finding> {
    if cluster.has_zookeeper || !cluster.owns_pools {
        return None;
    }
    let is_unfilled = |role: &&str| pools.iter().all(|pool| pool.nodes_with(role) == Some(0));
    let role = ["controller", "broker"].into_iter().find(is_unfilled)?;
    let replicas = pools.iter().find(|pool| pool.role(role).is_some())?.replicas.as_ref()?;

    let message = format!("{} has no {role}, because no node pool with that role has replicas", cluster.name);
    let finding = Finding::at(Code::KL632, replicas.slice(), message)
        .label("this pool has no nodes")
        .help("Strimzi will not create or update the cluster. Give the pool at least one replica.")
        .precaution("If the cluster has data, use the number that it runs with.");
    Some(finding.key("replicas"))
}

/// A pool in the same folder belongs to a cluster that does not exist, and this one has none.
fn stray_pool(cx: &WholeRun<'_>, cluster: &StrimziCluster, pools: &[&NodePool]) -> Option<Finding> {
    let exists = |name: &Text| clusters(cx).any(|o| o.name.as_str() == name.as_str());
    let is_plain = |text: &Text| text.known_str().is_some_and(|text| !text.contains(['{', '$']));
    if !pools.is_empty() {
        return None;
    }
    let mut strays = all(cx, |strimzi| &strimzi.pools).filter(|pool| {
        pool.folder == cluster.folder
            && !exists(&pool.cluster)
            && is_plain(&pool.cluster)
            && is_plain(&cluster.name)
    });
    let pool = strays.next()?;
    let (name, own) = (cluster.name.as_str(), pool.name.as_str());
    let message =
        format!("the node pool {own} belongs to {}, but the cluster here is called {name}", pool.cluster);
    let finding = Finding::at(Code::KL632, pool.cluster.slice(), message)
        .label("no cluster has this name")
        .related_text(&cluster.name, "has no pool")
        .help(format!(
            "Strimzi finds the pools of a cluster by this label. Write strimzi.io/cluster: {name}."
        ))
        .key("strimzi.io/cluster");
    Some(finding)
}

/// The annotation for KRaft has a value that Strimzi does not know, on a cluster that is to leave ZooKeeper.
fn unknown_mode(cluster: &StrimziCluster) -> Option<Finding> {
    const MODES: [&str; 4] = ["disabled", "enabled", "migration", "rollback"];
    if !cluster.has_zookeeper {
        return None;
    }

    let mode = cluster.kraft_annotation.as_ref()?;
    let value = mode.known_str()?;
    let is_word = value.chars().all(char::is_alphabetic);
    if !is_word || MODES.iter().any(|known| known.eq_ignore_ascii_case(value)) {
        return None;
    }

    let message = format!("Strimzi does not know the value {value} of strimzi.io/kraft");
    let finding = Finding::at(Code::KL632, mode.slice(), message)
        .label("unknown value")
        .help("The cluster stays with ZooKeeper. Write migration to start the migration, and enabled to finish it.")
        .key("annotations");
    Some(finding)
}

/// Until a migration starts, each pool must only have brokers (`validateZooKeeperBasedProcessRoles` in `NodePoolUtils.java`).
fn controllers_with_zookeeper(cluster: &StrimziCluster, pools: &[&NodePool]) -> Option<Finding> {
    let is_disabled =
        cluster.kraft_annotation.as_ref().is_none_or(|mode| mode.as_str().eq_ignore_ascii_case("disabled"));
    if !cluster.has_zookeeper || !is_disabled || cluster.may_get_annotations || !cluster.owns_pools {
        return None;
    }

    let mut own = pools.iter().filter(|pool| !pool.is_patched && pool.folder == cluster.folder);
    let (pool, role) = own.find_map(|pool| Some((pool, pool.role("controller")?)))?;
    let message = format!(
        "the node pool {} has the role controller, but {} uses ZooKeeper and is not migrating",
        pool.name, cluster.name
    );
    let finding = Finding::at(Code::KL632, role.slice(), message)
        .label("only allowed with KRaft")
        .related_text(cluster.kraft_annotation.as_ref().unwrap_or(&cluster.name), "KRaft is not switched on")
        .help(
            "Strimzi will not create or update the cluster. Leave out the controllers until you migrate, or \
             start the migration with a pool of their own and the annotation strimzi.io/kraft: migration.",
        )
        .precaution(
            "If the controllers already run, keep them, and copy the annotation from the running cluster.",
        );
    Some(finding.key("roles"))
}

/// Strimzi up to 0.45 takes a cluster without annotations for one with ZooKeeper.
fn without_annotations(
    cluster: &StrimziCluster,
    pools: &[&NodePool],
    versions: VersionSet,
) -> Option<Finding> {
    if cluster.has_kraft_annotations
        || cluster.may_get_annotations
        || cluster.has_zookeeper
        || pools.is_empty()
    {
        return None;
    }
    // Strimzi 0.46 dropped Kafka 3.8.
    let by_kafka = versions.is_subset_of(VersionSet::before((3, 9, 0))).then_some("up to 0.45");
    let release =
        cluster.operator_version.as_ref().map(Text::as_str).filter(|release| is_old(release)).or(by_kafka)?;
    let message = format!(
        "Strimzi {release} looks for ZooKeeper, because {} lacks an annotation for KRaft",
        cluster.name
    );
    let finding = Finding::at(Code::KL632, cluster.name.slice(), message)
            .label("without annotations")
            .help("Up to 0.45, KRaft and node pools have to be switched on: add the annotations strimzi.io/kraft: enabled and strimzi.io/node-pools: enabled.")
            .key("annotations");
    Some(finding)
}

/// Is it one of the releases 0.36 to 0.45, which know node pools?
fn is_old(release: &str) -> bool {
    matches!(version_number::major_minor(release), Some((0, 36..=45)))
}

/// The data of a pool is lost with its pods.
fn ephemeral(
    cx: &Context<'_>,
    cluster: &StrimziCluster,
    pool: &NodePool,
    pools: &[&NodePool],
) -> Option<Finding> {
    let kind = pool.ephemeral.as_ref()?;
    let lasting = || pools.iter().filter(|pool| pool.has_claims);
    if pool.role("controller").is_some()
        && lasting().next().is_some()
        && lasting().all(|pool| pool.role("controller").is_none())
    {
        let message = format!(
            "the controllers of {} have ephemeral storage, although its brokers keep their data",
            pool.cluster
        );
        let finding = Finding::at(Code::KL303, kind.slice(), message)
            .label("lost with each pod")
            .severity(Severity::Warning)
            .help("When most controllers restart together, the metadata is lost, and with it all topics. Write type: persistent-claim, with a size. Strimzi cannot change that for running controllers: create a new cluster and copy the topics with MirrorMaker 2.");
        return Some(finding.key("storage"));
    }
    let message = format!("the node pool {} has ephemeral storage, which keeps no data", pool.name);
    let finding = Finding::at(Code::KL303, kind.slice(), message)
            .label("lost with each pod")
            .help("Unless the cluster is only for tests, write type: persistent-claim, with a size. If the cluster has data, do that in a new node pool, and reassign the partitions.")
            .keeps_data()
            .key("storage");
    let mut finding = ClusterPurpose::of_node(cx, cx.model.node(cluster.node)?).grade(finding);
    finding.identity.is_hint_in_old_baselines = true;
    Some(finding)
}
