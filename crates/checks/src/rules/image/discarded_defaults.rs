//! KL604: apache/kafka uses its own configuration only when no variable becomes a setting.

use super::node_settings::{from_variables, has, lacking};
use super::whole_node;
use crate::base::advice::key_spelling::spelled;
use crate::base::english::count as counted;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(entry) = node.entrypoint.as_deref() else { return };
    let ours = matches!(node.image.family(), Family::Apache | Family::ApacheNative);
    if !ours
        || !entry.is_unmodified
        || !entry.has_all_variables
        || entry.mounted_config.is_some()
        || node.settings_gap.is_some()
    {
        return;
    }
    // This would be a ZooKeeper-mode broker.
    if has(node, "zookeeper.connect") {
        return;
    }
    let variables: Vec<&Text> = from_variables(node).map(|s| &s.name).collect();
    let (first, lacking) = match variables.first() {
        Some(first) => (*first, lacking(node)),
        // In 3.7.0 only, a typo in the wrapper's list turns this variable into a setting (apache/kafka#15345).
        None if node.versions.is_subset_of(VersionSet::parse("3.7.0")) => {
            let Some((name, _)) = node.variable("KAFKA_HEAP_OPTS") else { return };
            (name, NEEDED.to_vec())
        }
        None => return,
    };
    if !lacking.is_empty() {
        out.push(finding(cx, first, variables.len(), &lacking));
    }
}

const NEEDED: [&str; 4] =
    ["process.roles", "node.id", "controller.listener.names", "controller.quorum.voters"];

fn finding(cx: &OneNode<'_>, first: &Text, count: usize, lacking: &[&'static str]) -> Finding {
    let node = cx.node;
    let image = node.image.facts.title;
    let what = match count {
        0 | 1 => format!("{first} replaces"),
        n => format!("{first} and {} replace", counted(n - 1, "more KAFKA_ variable")),
    };
    let is = if lacking.len() == 1 { "is" } else { "are" };
    let why =
        format!("{image} uses its own server.properties only if no Kafka setting is given as a variable.");

    let whole = if count > 0 { whole_node::settings(cx, node) } else { None };
    let help = match &whole {
        Some(all) => Advice::from(why).then(all.advice_after(format!("To run {node} as a single node,"))),
        None if count == 0 => {
            format!("This is a bug in {image} 3.7.0, which treats {first} as a setting. Use 3.7.1 or later.")
                .into()
        }
        None => {
            let more = ["listeners", "advertised.listeners"].into_iter().filter(|key| !has(node, key));
            let needed = Vec::from_iter(lacking.iter().copied().chain(more).map(|key| spelled(node, key)));
            format!(
                "{why} Set {} too. With fewer than three brokers, also lower \
                 KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR and \
                 KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR to the number of brokers.",
                join_names(&needed)
            )
            .into()
        }
    };

    let message =
        format!("{what} the whole default configuration of {image}, so {} {is} missing", join_names(lacking));
    let mut finding = Finding::new(Code::KL604, first.span(), message)
        .label(if count > 1 { "the first of them" } else { "this disables the default configuration" })
        .related(node.anchor, format!("{node} needs a complete configuration"))
        .help(help)
        .effect(Effect::RefusesStart, Some(RefusedBy::Config))
        .fix_if(whole.and_then(|all| all.fix(cx)));
    for key in lacking {
        finding = finding.key(*key);
    }
    finding
}
