//! KL819: two MirrorMakers that mirror each other's topics, but call a cluster by different names; and one that has two names for the same cluster.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::neighbour::mirror_maker;
use kraftlint_model::NeighbourConnection;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let all = cx.model.neighbours.iter().filter(|n| n.program.name == mirror_maker::PROGRAM.name);
    out.extend(all.filter_map(|mirror| flows(mirror).iter().find_map(|flow| into_itself(mirror, flow))));
    // Other replication policies give the copies other names.
    let is_mirror = |n: &&Neighbour| {
        let policy = n.non_blank_setting("replication.policy.class").map_or("", |s| s.value.as_str().trim());
        n.program.name == mirror_maker::PROGRAM.name
            && (policy.is_empty() || policy.ends_with(".DefaultReplicationPolicy"))
    };
    let mirrors: Vec<&Neighbour> = cx.model.neighbours.iter().filter(is_mirror).collect();
    let flows: Vec<Vec<Flow<'_>>> = mirrors.iter().map(|mirror| flows(mirror)).collect();
    for (i, (a, ours)) in mirrors.iter().zip(&flows).enumerate() {
        for (b, theirs) in mirrors.iter().zip(&flows).skip(i + 1) {
            out.extend(ours.iter().find_map(|x| theirs.iter().find_map(|y| loops(a, b, x, y))));
        }
    }
}

/// A flow that is enabled: `a->b`.
struct Flow<'n> {
    from: NeighbourConnection<'n>,
    to: NeighbourConnection<'n>,
}

fn flows(mirror: &Neighbour) -> Vec<Flow<'_>> {
    let enabled = mirror.settings.iter().filter(|s| s.value.known_str().map(str::trim) == Some("true"));
    let enabled = enabled.filter_map(|s| s.key().strip_suffix(".enabled")?.split_once("->"));
    let link = |alias: &str| mirror.connections().find(|link| name(link) == alias);
    enabled.filter_map(|(from, to)| Some(Flow { from: link(from.trim())?, to: link(to.trim())? })).collect()
}

fn name<'n>(link: &NeighbourConnection<'n>) -> &'n str {
    link.key_prefix.trim_end_matches('.')
}

fn into_itself(mirror: &Neighbour, Flow { from, to }: &Flow<'_>) -> Option<Finding> {
    let message = format!(
        "{} mirrors a cluster into itself: {} and {} have the same broker",
        mirror,
        name(from),
        name(to)
    );
    (name(from) != name(to) && is_same(from, to, true)).then(|| {
        Finding::at(Code::KL819, to.servers.place(), message)
            .label("the target")
            .related_value(from.servers.place(), "the source")
            .help(
                "The mirrored topics end up in the source cluster, and no other cluster gets them. Point \
                 each alias at the brokers of its own cluster.",
            )
            .key(to.servers.name.as_str())
    })
}

/// The flows lead in opposite directions between the same clusters, with different names for one of them.
fn loops(a: &Neighbour, b: &Neighbour, x: &Flow<'_>, y: &Flow<'_>) -> Option<Finding> {
    let is_near = a.folder == b.folder;
    if !is_same(&x.from, &y.to, is_near) || !is_same(&x.to, &y.from, is_near) {
        return None;
    }
    let pairs = [(&x.to, &y.from), (&x.from, &y.to)];
    let (ours, theirs) = pairs.into_iter().find(|(ours, theirs)| name(ours) != name(theirs))?;
    let message = format!(
        "{a} and {b} mirror each other, but call the same cluster {} and {}",
        name(ours),
        name(theirs)
    );
    let finding = Finding::at(Code::KL819, ours.servers.name.slice(), message)
        .label(format!("this cluster is {} here", name(ours)))
        .related_value(theirs.servers.name.slice(), format!("and {} here", name(theirs)))
        .help(
            "MirrorMaker recognises topics that it has already mirrored only by their cluster name \
                 prefix, so it mirrors them back. Use the same name for each cluster in both files.",
        )
        .key(ours.servers.name.as_str());
    Some(finding)
}

/// Do both connect to one cluster? A plain name such as `kafka` can be another host on each machine.
fn is_same(a: &NeighbourConnection<'_>, b: &NeighbourConnection<'_>, is_near: bool) -> bool {
    let known = |text: &kraftlint_reading::text::Text| -> Vec<String> {
        let entries = list::non_empty_elements(text.slice()).filter_map(|entry| {
            let address = address::parse_host_port(entry)?;
            // Clusters in Confluent Cloud may share an address.
            let host = address
                .host
                .known_str()
                .filter(|host| !placeholder::has_placeholder(host) && !host.ends_with(".confluent.cloud"))?;
            let is_unique = !address::is_loopback(host) && (is_near || host.contains(['.', ':']));
            if !is_unique {
                return None;
            }

            Some(format!("{}:{}", host.to_lowercase(), address.port()?))
        });
        entries.collect()
    };
    let others = known(&b.servers.value);
    known(&a.servers.value).iter().any(|server| others.contains(server))
}
