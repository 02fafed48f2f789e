//! Weighs the findings about nodes whose disks may not match the earlier files.
//!
//! A node that could not start with these files may have run with those before them, and `/tmp` is emptied
//! now and then. So there may be data, but nothing about it is proven.

use crate::base::prelude::*;

/// These say who a node is in its quorum. An error in one may be repaired in another.
const IDENTITY: [&str; 6] = [
    "node.id",
    "broker.id",
    "process.roles",
    "zookeeper.connect",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
];

/// Whether a node has run with the earlier value, the least likely first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum HasRun {
    /// That value kept it from starting, so the change is a repair.
    Never,
    Maybe,
    Certainly,
}

/// Drops the findings about repairs, and makes warnings of the errors that are not proven.
pub(crate) fn weigh(cx: &OneChange<'_>, found: &mut Sink) {
    let earlier: HashMap<NodeRef, &Node> = cx.pairs().map(|pair| (pair.new.node_ref, pair.old)).collect();

    found.retain_mut(|finding| {
        // The later rules are about connections, or about objects that exist whether Kafka starts or not.
        if finding.code > Code::KL960 {
            return true;
        }

        let key = finding.keys.first().map_or("", String::as_str);
        let nodes = finding.nodes.iter().filter_map(|node| earlier.get(node));
        let has_run = nodes.map(|old| has_run(cx, old, key)).max().unwrap_or(HasRun::Certainly);
        if has_run == HasRun::Maybe {
            // The earlier files may never have started the node, and then it has no data to lose.
            finding.lower(Severity::Warning, "");
        }
        has_run != HasRun::Never
    });
}

fn has_run(cx: &OneChange<'_>, old: &Node, key: &str) -> HasRun {
    let (health, own) = (&cx.before.health, [key]);
    let keys: &[&str] = if IDENTITY.contains(&key) { &IDENTITY } else { &own };
    if keys.iter().any(|key| health.fails_for(&old.name, key)) {
        return HasRun::Never;
    }

    let was_wrong = health.fails(&old.name) || keys.iter().any(|key| health.is_wrong(old.node_ref, key));
    if was_wrong || !cx.before.model.keeps_data(old) { HasRun::Maybe } else { HasRun::Certainly }
}
