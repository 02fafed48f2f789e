//! A warning needs a consequence for this deployment. Without one, a finding is a hint that says why.

use crate::base::diagnostic::rule_properties::RuleTopic;
use crate::base::finding::{Correction, IntendedValue};
use crate::base::prelude::*;
use kraftlint_model::Clusters;
use kraftlint_model::network::client_connections::audience::{self, ListenerAudience};

const TEST_DATA: &str = "This is only a hint because the file is test data. To check it as a deployment, run kraftlint on its folder.";
const ONE_MACHINE: &str =
    "This is only a hint because the cluster runs on one machine; with `--deployment prod`, it is a warning.";
const ONE_PROJECT: &str = "This is only a hint because the cluster may run on one machine; with `--deployment prod`, it is a warning.";

/// Makes hints of the findings that cost nothing here.
pub(crate) fn lower(found: &mut [Finding], cx: &Context<'_>, clusters: &Clusters) {
    let mut stakes = Stakes { cx, clusters, trials: HashMap::default(), audiences: HashMap::default() };

    // The user's own rules are as severe as the user says.
    for finding in found.iter_mut().filter(|finding| finding.policy.is_none()) {
        let Some(why) = stakes.why_harmless(finding) else { continue };
        finding.lower(Severity::Info, why);
    }
}

/// Keeps what was worked out about a cluster for its next finding.
struct Stakes<'m> {
    cx: &'m Context<'m>,
    clusters: &'m Clusters,
    trials: HashMap<ClusterRef, Option<&'static str>>,
    audiences: HashMap<ClusterRef, HashMap<&'m str, ListenerAudience>>,
}

impl Stakes<'_> {
    fn why_harmless(&mut self, finding: &mut Finding) -> Option<Advice> {
        if finding.is_serious() && is_about_test_data(finding, self.cx) {
            finding.options.push(ProgramOption::Folder);
            return Some(TEST_DATA.into());
        }
        if finding.is_error() {
            return None;
        }
        if let Some(why) = durable_cluster(finding).and_then(|cluster| self.why_for_a_trial(cluster)) {
            finding.options.push(ProgramOption::Deployment);
            return Some(why.into());
        }

        let reason = match finding.impact.correction.as_ref()? {
            Correction::Idle(reason) => (*reason).to_owned(),
            Correction::Sets(settings) => why_nothing_changes(settings)?,
            Correction::Advertises { listeners, works_for } => {
                self.why_nobody_fails(finding.cluster?, listeners, *works_for)?.to_owned()
            }
        };
        Some(
            format!(
                "This is only a hint because {reason}; you can raise it under `[severity]` in kraftlint.toml."
            )
            .into(),
        )
    }

    /// A cluster whose state someone has saved is in use, wherever it runs.
    fn why_for_a_trial(&mut self, at: ClusterRef) -> Option<&'static str> {
        let (cx, cluster) = (self.cx, self.clusters.get(at)?);
        *self.trials.entry(at).or_insert_with(|| {
            if cluster.state.is_some() || cx.is_production(cluster) {
                return None;
            }
            if cx.model.is_on_one_machine(cluster) {
                return Some(ONE_MACHINE);
            }
            cx.model.may_be_on_one_machine(cluster).then_some(ONE_PROJECT)
        })
    }

    fn why_nobody_fails(
        &mut self,
        at: ClusterRef,
        listeners: &[String],
        works_for: ListenerAudience,
    ) -> Option<&'static str> {
        let cluster = self.clusters.get(at)?;
        let audiences = self
            .audiences
            .entry(at)
            .or_insert_with(|| audience::audiences_by_listener(self.cx.model, cluster));
        let widest = listeners.iter().filter_map(|name| audiences.get(name.as_str())).max()?;

        match widest {
            ListenerAudience::OwnContainer => {
                Some("the port is not published, and no broker or client here uses it")
            }
            ListenerAudience::Containers if works_for == ListenerAudience::Containers => {
                Some("no client outside the containers is known to use this listener")
            }
            ListenerAudience::Containers | ListenerAudience::Outside => None,
        }
    }
}

/// Are all of its places and nodes in such files?
fn is_about_test_data(finding: &Finding, cx: &Context<'_>) -> bool {
    let labels = finding.labels().map(|(label, _)| label.span);
    let nodes = finding.nodes.iter().filter_map(|at| cx.model.node(*at)).map(|node| node.anchor);
    labels.chain(nodes).all(|place| cx.is_test_data(place))
}

/// The cluster of a warning about durability.
fn durable_cluster(finding: &Finding) -> Option<ClusterRef> {
    if finding.code.meta().about.contains(&RuleTopic::Durability)
        && finding.current_severity() == Severity::Warning
    {
        finding.cluster
    } else {
        None
    }
}

fn why_nothing_changes(settings: &[IntendedValue]) -> Option<String> {
    if !settings.iter().all(IntendedValue::is_in_effect) {
        return None;
    }

    match distinct(settings.iter().map(|meant| meant.key.as_str())).as_slice() {
        [] => None,
        [key] => Some(format!("{key} already has this value")),
        keys => Some(format!("{} already have these values", join_names(keys))),
    }
}
