//! How serious it is that a cluster keeps its data in a place that does not last, for KL303 and KL611.

use crate::base::platform::operators;
use crate::base::prelude::*;
use kraftlint_reading::by_name::is_clearly_production;
use kraftlint_reading::compose::normalise_project_name;

const NAMED_PRODUCTION: &str = "kraftlint assumes from its name that this cluster is for production. If so, set `deployment = \"prod\"` \
    in kraftlint.toml, which turns on the other production checks too. If its data is disposable, set `deployment = \"dev\"`.";
const NOT_PRODUCTION: &str = "This is only a hint because the cluster is not marked as production; with `--deployment prod`, or \
    `deployment = \"prod\"` in kraftlint.toml, it is a warning.";

/// What the settings and the files say about how much a cluster's data matters.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ClusterPurpose {
    /// `deployment` is `prod`.
    Production,
    /// The cluster spans several hosts or pods, and is named prod or production.
    NamedProduction,
    /// The cluster spans several hosts or pods.
    SeveralMachines,
    /// Nothing shows that the cluster is more than a trial.
    Trial,
}

impl ClusterPurpose {
    pub(crate) fn of<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> ClusterPurpose {
        if cx.is_production(cluster) {
            return ClusterPurpose::Production;
        }
        if !cx.model.spans_machines(cluster) {
            return ClusterPurpose::Trial;
        }
        let is_development = cx.nodes(cluster).any(|node| cx.settings_of(node).development);
        if !is_development && is_named_production(cx, cluster) {
            return ClusterPurpose::NamedProduction;
        }
        ClusterPurpose::SeveralMachines
    }

    /// The purpose of the cluster that `node` is in.
    pub(crate) fn of_node(cx: &Context<'_>, node: &Node) -> ClusterPurpose {
        match cx.cluster_of(node).and_then(|at| cx.cluster_at(at)) {
            Some(cluster) => ClusterPurpose::of(cx, cluster),
            None if cx.settings_of(node).production => ClusterPurpose::Production,
            None => ClusterPurpose::Trial,
        }
    }

    /// Sets the severity of a finding about data that does not last, and says how `deployment` changes it.
    pub(crate) fn grade(self, mut finding: Finding) -> Finding {
        let (severity, reason) = match self {
            ClusterPurpose::Production => return finding.severity(Severity::Warning),
            ClusterPurpose::Trial => return finding.severity(Severity::Info),
            ClusterPurpose::NamedProduction => (Severity::Warning, NAMED_PRODUCTION),
            ClusterPurpose::SeveralMachines => (Severity::Info, NOT_PRODUCTION),
        };
        finding.identity.is_hint_in_old_baselines = self == ClusterPurpose::NamedProduction;
        finding.options.push(ProgramOption::Deployment);
        finding.severity(severity).advise(reason)
    }
}

fn is_named_production<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> bool {
    // The name of a cluster depends on the PATH that is checked, so the names of its nodes count too.
    let base = &cx.settings.path_base;
    is_clearly_production(&cluster.name)
        || matches!(path::file_name(&base.folder), "prod" | "production")
        || cx.nodes(cluster).all(|node| is_clearly_production(&names_of(cx, node).join("/")))
}

/// The path of a node's file, and the names that the files give to its project, namespace, workload or Strimzi cluster.
fn names_of(cx: &Context<'_>, node: &Node) -> Vec<String> {
    let base = &cx.settings.path_base;
    let mut names = vec![base.path(cx.sources.name(cx.sources.origin(node.anchor).file)).into_owned()];
    if let Some(deployment) = cx.model.deployment_of(node.process) {
        // The folder of a checkout can have any name, and Compose names a project after it.
        let of_checkout = normalise_project_name(path::file_name(&base.folder));
        names.extend(deployment.name.clone().filter(|name| *name != of_checkout));
        names.extend(deployment.namespace.clone());
    }
    names.extend(cx.model.process_of(node).map(|process| process.workload().name.to_string()));
    names.extend(operators::names_of_resource(cx.model, node));
    names
}
