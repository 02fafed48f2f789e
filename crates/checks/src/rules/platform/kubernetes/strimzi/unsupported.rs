//! KL676: a cluster that the installed release of Strimzi, or any release, does not run.

use super::resources::clusters;
use crate::base::english::join_all;
use crate::base::prelude::*;
use kraftlint_knowledge::strimzi::StrimziRelease;
use kraftlint_model::StrimziCluster;

/// The Kafka that a cluster is to run.
struct Wanted<'m> {
    name: String,
    place: &'m Text,
    /// What `upgrade --to` or `--kafka-version` puts in place of the version in the resource.
    target: Option<VersionSet>,
}

impl<'m> Wanted<'m> {
    fn of(cluster: &'m StrimziCluster, option: Option<VersionSet>) -> Option<Wanted<'m>> {
        let written = cluster.version.as_ref();
        let own = written.map_or(VersionSet::NONE, |version| exactly(version.as_str()));
        if let Some(target) = option.filter(|target| !target.intersects(own)) {
            return Some(Wanted {
                name: target.describe(),
                place: written.unwrap_or(&cluster.name),
                target: option,
            });
        }

        let place = written.filter(|version| version.as_str().starts_with(char::is_numeric))?;
        Some(Wanted { name: place.to_string(), place, target: None })
    }

    fn is_dropped_by(&self, release: StrimziRelease) -> bool {
        match self.target {
            Some(target) => target.iter().all(|kafka| release.has_dropped(kafka.name())),
            None => release.has_dropped(self.place.as_str()),
        }
    }

    fn is_too_new_for(&self, release: StrimziRelease) -> bool {
        match self.target {
            Some(target) => target.iter().all(|kafka| release.is_too_old_for(kafka.name())),
            None => release.is_too_old_for(self.place.as_str()),
        }
    }

    fn runs_on(&self, release: StrimziRelease) -> bool {
        match self.target {
            Some(target) => target.iter().any(|kafka| release.supports_kafka(kafka.name())),
            None => release.supports_kafka(self.place.as_str()),
        }
    }
}

/// Strimzi lists each patch that it supports, so an unknown patch does not count as another one here.
fn exactly(version: &str) -> VersionSet {
    VersionSet::parse(version).iter().filter(|release| release.name().starts_with(version)).collect()
}

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let settled = &cx.model.applied.settled_versions;
    for cluster in
        clusters(cx).filter(|cluster| !cluster.is_patched || settled.contains(&cluster.name.span()))
    {
        let wanted = Wanted::of(cluster, cx.settings_in(cluster.name.file()).kafka_version);
        let found = by_kafka(cluster, wanted.as_ref())
            .or_else(|| by_operator(cluster, wanted.as_ref()))
            .or_else(|| by_newer_kafka(cluster, wanted.as_ref()?));
        out.extend(
            found.map(|finding| cx.about(cx.model.node(cluster.node), finding.harm(ClusterHarm::Rejected))),
        );
    }
}

/// No release that runs its Kafka takes the resource.
fn by_kafka(cluster: &StrimziCluster, wanted: Option<&Wanted<'_>>) -> Option<Finding> {
    let wanted = wanted?;
    let running = || StrimziRelease::all().filter(|release| wanted.runs_on(*release));
    let finding = refusal(cluster, running(), &format!("every Strimzi release for Kafka {}", wanted.name))?;
    Some(finding.related_text(
        wanted.place,
        format!("supported by Strimzi {}", join_names(&Vec::from_iter(running().map(|r| r.name)))),
    ))
}

/// Another release than the one in the files may run, so this is a warning.
fn by_operator(cluster: &StrimziCluster, wanted: Option<&Wanted<'_>>) -> Option<Finding> {
    let named = cluster.operator_version.as_ref()?;
    let release = StrimziRelease::up_to(named.as_str())?;
    let who = format!("Strimzi {named}");
    let finding = refusal(cluster, [release].into_iter(), &who)
        .or_else(|| lacks_kafka(named.as_str(), release, wanted?))?;
    Some(finding.related_text(named, "the release that is installed").severity(Severity::Warning))
}

/// Only a Strimzi that is newer than the known ones can run its Kafka, so this is a warning.
fn by_newer_kafka(cluster: &StrimziCluster, wanted: &Wanted<'_>) -> Option<Finding> {
    let newest = StrimziRelease::all().last().filter(|newest| wanted.is_too_new_for(*newest))?;
    let finding =
        refusal(cluster, [newest].into_iter(), &format!("a Strimzi that runs Kafka {}", wanted.name))?;
    let label = format!("Kafka {} needs a Strimzi newer than {}", wanted.name, newest.name);
    Some(finding.related_text(wanted.place, label).severity(Severity::Warning))
}

/// The `installed` Strimzi may be newer than the known `release`. Then it may also run a newer Kafka.
fn lacks_kafka(installed: &str, release: StrimziRelease, wanted: &Wanted<'_>) -> Option<Finding> {
    let is_known = installed == release.name;
    if wanted.runs_on(release) || !is_known && !wanted.is_dropped_by(release) {
        return None;
    }

    let version = &wanted.name;
    let advice = match StrimziRelease::all().find(|other| wanted.runs_on(*other)) {
        Some(first) if wanted.target.is_some() && first.name > release.name => format!(
            "Upgrade Strimzi to {} first, in steps: before each, move Kafka to a version that both releases \
             of Strimzi support.",
            first.name
        ),
        _ => format!(
            "Install a Strimzi that supports {version}, or upgrade Kafka with one that supports the old and \
             the new version."
        ),
    };

    let supported = match is_known {
        true => join_all(&Vec::from_iter(release.kafka_releases())),
        false => format!("{} or later", release.kafka_releases().next()?),
    };
    let message = format!("Strimzi {installed} does not support Kafka {version}");
    let finding = Finding::at(Code::KL676, wanted.place.slice(), message)
        .label("not supported")
        .help(format!(
            "It only runs Kafka {supported}, so it will not create or update the cluster. {advice}"
        ))
        .key("version");
    Some(finding)
}

/// Why all of these releases refuse the cluster.
fn refusal(
    cluster: &StrimziCluster,
    releases: impl Iterator<Item = StrimziRelease>,
    who: &str,
) -> Option<Finding> {
    let releases = Some(Vec::from_iter(releases)).filter(|all| !all.is_empty())?;
    if let Some(api) =
        cluster.api_version.as_ref().filter(|api| !releases.iter().any(|one| one.serves_api(api.as_str())))
    {
        let advice = match api.as_str() {
            "v1" => "It came with Strimzi 0.49. Write v1beta2, or upgrade Strimzi and Kafka.",
            _ => {
                "Strimzi 1.0 removed it. Convert all resources to v1 with Strimzi's API conversion tool, before you upgrade the operator."
            }
        };
        let finding = Finding::at(
            Code::KL676,
            api.slice(),
            format!("the apiVersion kafka.strimzi.io/{api} is missing from {who}"),
        );
        return Some(
            finding
                .label("not served")
                .key("apiVersion")
                .help(format!("kubectl refuses a resource with this apiVersion. {advice}")),
        );
    }
    let has_controllers = cluster.pools.iter().any(|pool| pool.role("controller").is_some());
    (cluster.needs_zookeeper() && !has_controllers && !releases.iter().any(|one| one.has_zookeeper())).then(
        || {
            Finding::at(
                Code::KL676,
                cluster.name.slice(),
                format!("{} uses ZooKeeper, which {who} does not support", cluster.name),
            )
            .label("has spec.zookeeper, and no controllers")
            .key("zookeeper")
            .help(
                "Strimzi will not create or update the cluster. If it has data, migrate it to KRaft with \
                 Strimzi 0.45 and Kafka 3.9 first. For a new cluster, use node pools with controllers.",
            )
        },
    )
}
