//! KL608, KL637: what a script that starts a compose file does to the services in it.
//!
//! Source: compose-go `types/project.go` (profiles).

use crate::base::prelude::*;
use kraftlint_model::ComposeUpCall;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for start in cx.model.compose_starts().filter(|start| !start.is_stack) {
        let Some(deployment) = cx.model.deployments.get(start.deployment) else { continue };
        let started = Started { start, deployment };
        out.extend(started.scaled(cx));
        if !start.may_have_profiles {
            out.extend(started.needs_profile(cx).or_else(|| started.lacks_voters(cx)));
        }
    }
}

/// A deployment, and the command that starts it.
struct Started<'m> {
    start: &'m ComposeUpCall,
    deployment: &'m Deployment,
}

impl<'m> Started<'m> {
    fn nodes<'a>(&'a self, cx: &'a Context<'m>) -> impl Iterator<Item = (&'m Node, &'m Process)> + 'a {
        cx.model.nodes_of(self.start.deployment).filter_map(|node| Some((node, cx.process_of(node)?)))
    }

    /// KL608: `--scale kafka=3`.
    fn scaled(&self, cx: &Context<'m>) -> Option<Finding> {
        self.start.scaled.iter().find_map(|word| {
            let (name, count) = word.known_str()?.trim_start_matches("--scale=").split_once('=')?;
            let count: u32 = count.parse().ok().filter(|count| *count > 1)?;
            let (node, _) = self.nodes(cx).find(|(_, process)| process.name.as_str() == name)?;
            let (id, setting) = (node.id()?, node.id_setting()?);
            let message = format!("node id {id} is used by all {count} containers of {node}");
            let finding = Finding::at(Code::KL608, word.slice(), message)
                    .label(format!("{count} containers of one service"))
                    .related_value(setting.value.slice().trim(), "each container gets this id")
                    .help(
                        "Every node of a cluster needs its own id, address and data directory, but Compose gives all containers of a service \
                         the same settings. Write a separate service for each node.",
                    )
                    .key(setting.key())
                    .node(node);
            Some(finding)
        })
    }

    /// KL637: Compose refuses a service that needs another one whose profile is off.
    fn needs_profile(&self, cx: &Context<'m>) -> Option<Finding> {
        let processes = self.deployment.processes.iter();
        let (process, on, other) = processes
            .filter(|s| s.workload().profiles.is_empty() && !s.workload().is_template)
            .find_map(|process| {
                process.depends_on.iter().filter(|d| d.required).find_map(|on| {
                    let named = |s: &&Process| {
                        s.name.as_str() == on.service.as_str() && !s.workload().profiles.is_empty()
                    };
                    Some((process, on, self.deployment.processes.iter().find(named)?))
                })
            })?;
        let profile = other.workload().profiles.first()?;
        let message = format!("{process} depends on {}, which this command does not start", other.name);
        let finding = Finding::at(Code::KL637, on.service.slice(), message)
                .label("not enabled")
                .related_text(profile, "only started with this profile")
                .related_text(&self.start.verb, "started without a profile")
                .help(format!("Compose refuses to start anything: \"depends on undefined service\". Remove `profiles`, or start with --profile {profile}."))
                .key("profiles");
        Some(finding.harm(ClusterDamage::Stops(self.nodes(cx).map(|(node, _)| node.node_ref).collect())))
    }

    /// KL637: too few voters are started for a majority.
    fn lacks_voters(&self, cx: &Context<'m>) -> Option<Finding> {
        let controllers: Vec<(&Node, &Process)> =
            self.nodes(cx).filter(|(node, _)| node.is_controller()).collect();
        let (first, _) = controllers.iter().find(|(_, process)| process.workload().profiles.is_empty())?;
        let (_, voters) = first.voters()?;
        let own = cx.cluster_of(first);
        let listed = |node: &&Node| {
            cx.cluster_of(node) == own && voters.iter().any(|v| v.id.is_some() && v.id == node.id())
        };
        let off: Vec<(&Node, &Process)> = controllers
            .iter()
            .filter(|(n, s)| !s.workload().profiles.is_empty() && listed(n))
            .copied()
            .collect();
        let (total, started) = (voters.len(), voters.len().saturating_sub(off.len()));
        if started * 2 > total {
            return None;
        }

        let (_, process) = off.first()?;
        let profile = process.workload().profiles.first()?;
        let message = format!(
            "{} of {total} voters are never started, because the profile of {} is not enabled",
            off.len(),
            join_nodes(off.iter().map(|(node, _)| node))
        );
        let finding = Finding::at(Code::KL637, profile.slice(), message)
            .label("only started with this profile")
            .related_text(&self.start.verb, "started without a profile")
            .help(format!(
                "The remaining voters have no majority, so no leader is elected and no broker starts. \
                 Remove `profiles`, or start with --profile {profile}."
            ))
            .key("profiles");
        Some(finding.harm(ClusterDamage::Stops(off.iter().map(|(node, _)| node.node_ref).collect())))
    }
}
