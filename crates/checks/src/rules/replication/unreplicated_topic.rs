//! KL318: topics with a single replica: by a command in a cluster that has brokers for more, or in production by default.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::lookups::brokers::Brokers;
use crate::base::lookups::numbers::number;
use crate::base::lookups::object_storage::replaces_replicas;
use crate::base::prelude::*;
use kraftlint_model::Topic;

const OFFSETS: &str = "offsets.topic.replication.factor";
const FACTOR: &str = "default.replication.factor";
const IN_SYNC: &str = "min.insync.replicas";

const LOST: &str =
    "A partition is offline while its broker is down, and is lost if that broker's disk fails.";

const EXISTING: &str = "If the cluster has data, its topics keep one replica, and writes to them may fail";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    if replaces_replicas(cx) {
        return;
    }
    by_commands(cx, out);
    if cx.is_production(cx.cluster) {
        out.extend(by_default(cx));
    }
}

/// The factor of topics that are created without one.
fn by_default<'m>(cx: &OneCluster<'m>) -> Option<Finding> {
    let brokers = || cx.members().filter(|node| node.is_broker());
    let mut single =
        brokers().filter_map(|node| Some((node, number(node, FACTOR).filter(|n| n.value == 1)?.setting)));
    let (first, setting) = single.next()?;
    let here: u32 =
        brokers().map(|node| cx.model.instance_count(node).unwrap_or(1)).fold(0, u32::saturating_add);
    // Otherwise there are brokers elsewhere, and nobody knows how many.
    let count = Brokers::of(cx).map(|brokers| brokers.count).or((here >= 3).then_some(here));
    let how = if setting.is_some() { "" } else { " by default" };
    let message = format!("{FACTOR} is 1{how}, so new topics get a single replica");
    let finding = match setting {
        Some(setting) => Finding::at(Code::KL318, setting.place(), message).label("only one replica"),
        None => Finding::new(Code::KL318, first.anchor, message).label(format!("{first} uses the default")),
    };
    let finding = single.fold(
        finding.severity(Severity::Warning).node(first).key(FACTOR),
        |finding, (node, setting)| {
            let place = setting.map_or(node.anchor, |setting| setting.place().span());
            finding.node(node).related(place, format!("1 on {node}"))
        },
    );
    let factor = count.map_or(3, |count| count.min(3));
    let raised = |node: &'m Node| {
        let mut all = SettingAssignments::numbers(node, &[FACTOR], if factor == 1 { 3 } else { factor });
        if factor != 2 {
            all.set(IN_SYNC, "2");
        }
        // A single replica could never have two in sync.
        if factor == 1 && number(node, OFFSETS).is_some_and(|replicas| replicas.value == 1) {
            all.set(OFFSETS, "3");
        }
        all
    };
    let add_replicas = AdminTask::SetReplicas(if factor == 2 { 2 } else { 3 });
    let who = if factor == 1 { "Run three brokers, and on every node" } else { "On every node" };
    let help = Advice::from(LOST).then(raised(first).advice_after(format!("{who},")));
    let steps = KafkaTools::of_cluster(cx, first).run_after("If the cluster has data, first", add_replicas);
    let finding = finding.precaution(DataCaution::Procedure { stake: EXISTING, page: None, steps });
    let fix = || SettingAssignments::fix_all(cx, &Vec::from_iter(cx.members().map(raised)));
    Some(finding.help(help).fix_if(count.filter(|count| *count > 1).and_then(|_| fix())))
}

fn by_commands(cx: &OneCluster<'_>, out: &mut Sink) {
    let brokers = cx.members().filter(|node| node.is_broker()).count();
    if brokers < 3 {
        return;
    }
    let topics = cx.topics();
    let single: Vec<(&Topic, &Text)> = topics
        .filter_map(|t| Some((t, t.replication.as_ref().filter(|factor| factor.as_str().trim() == "1")?)))
        .collect();
    let Some(((_, first), more)) = single.split_first() else { return };
    let names: Vec<&str> = single.iter().map(|(topic, _)| topic.name.as_str()).collect();
    let (what, get) = if more.is_empty() { ("topic", "gets") } else { ("topics", "get") };
    let message = format!(
        "{what} {} {get} a single replica, although the cluster has {brokers} brokers",
        join_names(&names)
    );
    let finding = Finding::at(Code::KL318, first.slice(), message)
        .label("only one replica")
        .severity(if cx.is_production(cx.cluster) { Severity::Warning } else { Severity::Info })
        .help(format!("{LOST} Use --replication-factor 3."))
        .fix_if(Fix::replace_all(single.iter().map(|(_, factor)| (factor.slice().trim(), 3))))
        .key("replication.factor")
        .topics(single.iter().map(|(topic, factor)| (&topic.name, factor.span())))
        .shared_cause(format!("the cluster has {brokers} brokers, but keeps only a single replica of"), None);
    out.push(more.iter().fold(finding, |finding, (_, factor)| finding.related_text(factor, "here too")));
}
