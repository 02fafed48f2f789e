//! Decides how much a cluster's data matters, for the findings about storage that is not persistent.
//!
//! Such storage is fine for a local trial and dangerous in production. [`ClusterPurpose`] chooses the severity of
//! KL303 and KL611, and [`data_matters`] decides whether a change may erase the data (KL974).

use crate::base::changes::view::OneChange;
use crate::base::context::problem_counts::ProblemCounts;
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
    /// Returns the purpose of `cluster`. The `deployment` setting takes precedence over what the cluster's name
    /// suggests.
    pub(crate) fn infer<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> ClusterPurpose {
        if cx.is_production(cluster) {
            return ClusterPurpose::Production;
        }
        if !cx.model.spans_machines(cluster) {
            return ClusterPurpose::Trial;
        }
        if !is_development(cx, cluster) && is_named_production(cx, cluster) {
            return ClusterPurpose::NamedProduction;
        }
        ClusterPurpose::SeveralMachines
    }

    /// Returns the purpose of the cluster that `node` is in. For a node without a cluster, only the `deployment`
    /// setting is considered.
    pub(crate) fn infer_for_node(cx: &Context<'_>, node: &Node) -> ClusterPurpose {
        match cx.cluster_of(node).and_then(|cluster| cx.cluster_at(cluster)) {
            Some(cluster) => ClusterPurpose::infer(cx, cluster),
            None if cx.settings_of(node).production => ClusterPurpose::Production,
            None => ClusterPurpose::Trial,
        }
    }

    /// Makes `finding` a warning for production, and a hint otherwise.
    ///
    /// If the cluster spans several machines but is not marked as production, this also adds advice about the
    /// `deployment` setting. A warning that is only based on the name still matches the hint in older baselines.
    pub(crate) fn set_severity(self, mut finding: Finding) -> Finding {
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

/// Returns `false` for a cluster that is made to be thrown away, so that a change may erase its data.
pub(crate) fn data_matters(cx: &OneChange<'_>) -> bool {
    let before = &cx.before.model;
    cx.is_production(cx.cluster)
        || is_named_production(cx, cx.cluster)
        || cx.old_nodes().any(|old| has_volume(before, &cx.before.problem_counts, old))
        || cx.new_nodes().any(|new| has_volume(cx.model, cx.health, new))
        || (before.spans_machines(cx.old_cluster) && !is_development(cx, cx.cluster))
}

/// Returns `true` if the node has a data volume, even one that misses its log directories (KL304).
fn has_volume(model: &Model, problem_counts: &ProblemCounts, node: &Node) -> bool {
    model.keeps_data(node) || problem_counts.has_error_or_warning(node.node_ref, &[Code::KL304])
}

fn is_development<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> bool {
    cx.nodes(cluster).any(|node| cx.settings_of(node).development)
}

/// Returns `true` if the name of `cluster`, the name of the project's root folder, or the names around each node
/// clearly mean production.
fn is_named_production<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> bool {
    // The name of a cluster depends on which path is checked, so the names around its nodes are used too.
    let base = &cx.settings.path_base;
    is_clearly_production(&cluster.name)
        || matches!(path::file_name(&base.folder), "prod" | "production")
        || cx.nodes(cluster).all(|node| is_clearly_production(&names_around(cx, node).join("/")))
}

/// Returns the path of the file that defines `node`, and the names of its project, namespace, workload and Strimzi
/// cluster.
fn names_around(cx: &Context<'_>, node: &Node) -> Vec<String> {
    let base = &cx.settings.path_base;
    let mut names = vec![base.path(cx.sources.name(cx.sources.origin(node.anchor).file)).into_owned()];
    if let Some(deployment) = cx.model.deployment_of(node.process) {
        // The folder of a checkout can have any name, and Compose names a project after it.
        let default_project_name = normalise_project_name(path::file_name(&base.folder));
        names.extend(deployment.name.clone().filter(|name| *name != default_project_name));
        names.extend(deployment.namespace.clone());
    }
    names.extend(cx.model.process_of(node).map(|process| process.workload().name.to_string()));
    names.extend(operators::strimzi_name_and_namespace(cx.model, node));
    names
}
