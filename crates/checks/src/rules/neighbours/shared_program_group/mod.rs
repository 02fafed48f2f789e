//! KL813: programs that are meant to be separate, but have the group or the topics of one another.

pub(crate) mod default_group;

use super::groups::pairs;
use crate::base::lookups::cluster_programs::beside;
use crate::base::lookups::program_values::value;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::WorkerGroup;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    out.extend(consumer_among_workers(cx));
    // The first pair shows the mistake; others have the same two groups.
    let mut last = None;
    for [a, b] in pairs(cx) {
        if last != Some(a.0.anchor)
            && let Some(finding) = judge(cx, a, b)
        {
            last = Some(a.0.anchor);
            out.push(finding);
        }
    }
}

/// A consumer in the group of the Connect workers: Kafka lets only members of one kind into a group.
fn consumer_among_workers(cx: &OneCluster<'_>) -> Option<Finding> {
    let workers: Vec<Member<'_>> = beside(cx)
        .filter_map(|n| Some((n, n.program.group.as_ref()?)))
        .filter(|(_, group)| group.description == kraftlint_knowledge::neighbour::connect::CLUSTER)
        .collect();
    cx.clients().find_map(|client| {
        let mut groups =
            client.settings_as(ClientKind::Consumer).filter_map(|settings| settings.get("group.id"));
        groups.find_map(|setting| {
            let id = setting.value.known_str()?.trim();
            let (worker, group) = workers.iter().find(|(n, group)| value(n, group.id) == Some(id))?;
            let message = format!("{} is in the group {id} of {}", mention(&client.name), worker.title());
            let finding = Finding::at(Code::KL813, setting.place(), message)
                .label("the group of the Connect workers")
                .help(
                    "Kafka does not let consumers and Connect workers into one group: whichever joins \
                     second fails (InconsistentGroupProtocolException). Give the consumer its own \
                     group.id.",
                )
                .key(setting.key());
            Some(match worker.non_blank_setting(group.id.0) {
                Some(other) => finding.related_value(other.place(), "the workers' group"),
                None => finding.related(worker.anchor, "the worker"),
            })
        })
    })
}

type Member<'m> = (&'m Neighbour, &'static WorkerGroup);

fn judge(cx: &Context<'_>, a: Member<'_>, b: Member<'_>) -> Option<Finding> {
    let same_id = value(a.0, a.1.id)? == value(b.0, b.1.id)?;
    let mut shared: Vec<(&str, &str)> = Vec::new();
    let mut has_own = false;
    for (x, y) in a.1.topics.iter().zip(b.1.topics) {
        let (topic, other) = (value(a.0, *x)?, value(b.0, *y)?);
        if topic == other {
            shared.push((x.0, topic));
        } else {
            has_own = true;
        }
    }
    let (one, other) = (a.0.title(), b.0.title());
    let id = value(a.0, a.1.id)?;
    let (key, message, help) = match (same_id, has_own, shared.first()) {
        // Workers of one group, unless they do different things.
        (true, false, _) => {
            let difference = difference(cx, a, b)?;
            (
                a.1.id.0,
                format!("{one} and {other} have the same group {id}, so they are {}", a.1.description),
                format!(
                    "But {difference}, so work for one of them can reach the other, and fails there. Give each its own {}.",
                    keys(a)
                ),
            )
        }
        (true, true, _) => (
            a.1.id.0,
            format!("{one} and {other} have the same group {id}, but different topics"),
            format!(
                "Members of one group must have the same topics. If they are meant to be separate, give each its own {}.",
                keys(a)
            ),
        ),
        (false, _, Some((key, topic))) => (
            *key,
            format!("{one} and {other} are separate groups, but both use the topic {topic}"),
            format!("Each overwrites what the other one stores there. Give each its own {}.", keys(a)),
        ),
        (false, _, None) => return None,
    };
    let (place, other_place) = (a.0.non_blank_setting(key), b.0.non_blank_setting(key));
    let finding = match place {
        Some(setting) => Finding::at(Code::KL813, setting.place(), message).key(setting.name.as_str()),
        None => Finding::new(Code::KL813, a.0.anchor, message).key(key),
    };
    let only_shares_status =
        !same_id && place.is_none() && shared.iter().all(|(key, _)| key.contains("status"));
    let finding = finding
        .label(if place.is_some() { "the same in both" } else { "has the default" })
        .idle_if(only_shares_status, "this topic only mixes up connectors that have the same name");
    Some(
        match other_place {
            Some(setting) => finding.related_value(setting.place(), "here as well"),
            None => finding.related(b.0.anchor, "this has the default as well"),
        }
        .help(help),
    )
}

/// The keys that must differ between separate groups.
fn keys((neighbour, group): Member<'_>) -> String {
    let keys = std::iter::once(group.id.0).chain(group.topics.iter().map(|(key, _)| *key));
    let names = keys.map(|key| match neighbour.process.is_some() {
        true => neighbour.program.variable_for_key(key),
        false => key.to_owned(),
    });
    join_names(&names.collect::<Vec<_>>())
}

/// A sign that two members do different things; replicas of one service have none.
fn difference(cx: &Context<'_>, (a, group): Member<'_>, (b, other): Member<'_>) -> Option<&'static str> {
    if a.program.name != b.program.name {
        return Some("they are different applications");
    }
    let differs = |key: &str| {
        let (x, y) = (a.non_blank_setting(key), b.non_blank_setting(key));
        x.zip(y).is_some_and(|(x, y)| x.value.as_str() != y.value.as_str())
    };
    if group.distinguishing_keys.iter().any(|key| differs(key)) {
        return Some("they run different queries");
    }
    if group.plugin_folders.is_empty() {
        return None;
    }
    (plugins(cx, a, group)? != plugins(cx, b, other)?).then_some("they have different plugins")
}

/// What decides which plugins a worker has: its image, what is mounted into its plugin folders, and what its command installs.
fn plugins(cx: &Context<'_>, neighbour: &Neighbour, group: &WorkerGroup) -> Option<Vec<String>> {
    let process = cx.model.process(neighbour.process?)?;
    let path = neighbour.non_blank_setting("plugin.path").map_or("", |s| s.value.as_str());
    let folders: Vec<&str> = path
        .split(',')
        .map(str::trim)
        .filter(|f| !f.is_empty())
        .chain(group.plugin_folders.iter().copied())
        .collect();
    let mut found: Vec<String> = Vec::new();
    for mount in &process.mounts {
        let target = mount.target.as_str().trim_end_matches('/');
        if !folders.iter().any(|folder| path::is_below(target, folder.trim_end_matches('/'))) {
            continue;
        }
        match &mount.source {
            MountSource::Bind(written, _) | MountSource::Volume(written) => {
                found.push(written.known_str()?.to_owned())
            }
            _ => return None,
        }
    }
    let words = process.actions().operands().flat_map(|w| w.as_str().split_whitespace());
    found.extend(words.filter(|word| is_plugin(word)).map(str::to_owned));
    found.push(match &process.build {
        Some(build) => format!("{:?} {:?}", build.folder, build.dockerfile.as_ref().map(|d| d.as_str())),
        None => ImageReference::parse(process.image.as_ref()?.known_str()?).name.to_owned(),
    });
    found.order();
    Some(found)
}

/// `owner/name:version`, as in `confluent-hub install confluentinc/kafka-connect-jdbc:10.7.4`.
fn is_plugin(word: &str) -> bool {
    let Some((owner, rest)) = word.split_once('/') else { return false };
    let Some((name, _)) = rest.split_once(':') else { return false };

    let is_name = |part: &str| {
        part.starts_with(char::is_alphanumeric)
            && part.chars().all(|c| c.is_alphanumeric() || "._-".contains(c))
    };
    is_name(owner) && is_name(name)
}
