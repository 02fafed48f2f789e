//! KL670: a value that the chart reads, but that loses against a default of the chart or its image.
//!
//! Sources: the StatefulSets in bitnami/charts, `bitnami/kafka/templates`; bitnami/charts#16275 and #16276.

use super::words::chart;
use crate::base::lookups::{heap_size, ignored_setting_cost};
use crate::base::platform::bitnami_release::key;
use crate::base::prelude::*;
use kraftlint_knowledge::bitnami_chart::{self, ChartVersion};
use kraftlint_knowledge::image::bitnami_scripts::BitnamiModeSelection;
use kraftlint_model::BitnamiRelease;

/// The first version that tells the image not to use KRaft.
const PASSES_MODE_ON: ChartVersion = ChartVersion(22, 1, 1);

pub(super) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let releases = cx.model.bitnami_releases.iter();
    let releases: HashMap<&str, &BitnamiRelease> =
        releases.filter_map(|release| Some((release.folder.as_deref()?, release))).collect();

    // Pods share a release, and releases may share a file.
    let mut seen = HashSet::default();
    for node in &cx.model.nodes {
        let maker = cx.model.deployment_of(node.process).and_then(Deployment::generator_name);
        let Some(release) = maker.and_then(|maker| releases.get(maker)) else { continue };
        let Some(process) = cx.process_of(node) else { continue };

        let found = [shared_heap(release, process), kraft_stays_on(release, process)];
        out.extend(found.into_iter().flatten().filter(|finding| seen.insert(finding.primary.span)));
    }
}

/// `heapOpts` only counts for a role whose own key is set to nothing.
fn shared_heap(release: &BitnamiRelease, process: &Process) -> Option<Finding> {
    let value = release.get("heapOpts")?;
    if *release.versions.first()? < ChartVersion::WITH_ROLES {
        return None;
    }

    let role = ["controller", "broker"].into_iter().find(|role| process.name.as_str().ends_with(role))?;
    let own = format!("{role}.heapOpts");
    let default = bitnami_chart::default_value(&own, *release.versions.last()?);
    let wanted = value.value.as_ref()?.known_str()?;
    let actual = process.variable("KAFKA_HEAP_OPTS")?.value.as_ref()?.known_str().unwrap_or(default);
    if release.get(&own).is_some() || actual != default || wanted == default {
        return None;
    }

    let is_same_size = heap_size::heap(wanted).is_some_and(|size| heap_size::heap(default) == Some(size));
    let [shared, own, controller, broker] =
        ["heapOpts", own.as_str(), "controller.heapOpts", "broker.heapOpts"].map(|path| key(release, path));
    let message = format!("{shared} has no effect, because the default of {own} overrides it");
    let finding = Finding::new(Code::KL670, value.key, message)
        .severity(ignored_setting_cost::severity(!is_same_size))
        .label(format!("not applied to the {role} pods"))
        .help(format!("Move it to {controller}, and to {broker} if there are separate brokers. The heap must fit into the memory limit of those pods."));
    Some(finding.key(&value.path))
}

fn kraft_stays_on(release: &BitnamiRelease, process: &Process) -> Option<Finding> {
    const SWITCH: &str = "KAFKA_ENABLE_KRAFT";
    let value = release.get("kraft.enabled")?;
    if *release.versions.last()? >= PASSES_MODE_ON || value.value.as_ref()?.as_str() != "false" {
        return None;
    }

    let unseen = ["extraEnvVarsCM", "extraEnvVarsSecret", "image.digest"];
    if process.variable(SWITCH).is_some() || unseen.iter().any(|path| release.get(path).is_some()) {
        return None;
    }
    let scripts = BitnamiModeSelection::of(&ImageReference::parse(process.image.as_ref()?.as_str()));
    if release.get("image.tag").is_some() && scripts != Some(BitnamiModeSelection::KraftByDefault) {
        return None;
    }

    let message = format!(
        "{} does not pass `{}: false` on to its image, which uses KRaft by default",
        chart(release),
        key(release, &value.path)
    );
    let finding = Finding::new(Code::KL670, value.key, message).label("not passed to the image").help(format!(
        "Use version {PASSES_MODE_ON} of the chart, or set {SWITCH} to \"false\" under {}. Otherwise Kafka \
         does not start in ZooKeeper mode.",
        key(release, "extraEnvVars")
    ));
    Some(finding.key(&value.path))
}
