//! Rollout steps for containers and hosts outside Kubernetes, which the user updates node by node.

use super::formatting::NewNodeFormatting;
use super::{RolloutInstructions, nodes_with_action};
use crate::base::changes::transition::{RolloutAction, RolloutStep};
use crate::base::platform::applying::NotAppliedReason;
use crate::base::platform::rolling::compose_project_and_service;
use crate::base::prelude::*;
use crate::base::wording::apply::{cp_ansible_rolling_update, uses_compose};
use crate::base::wording::command::shell_argument;
use crate::base::wording::config_form::ConfigForm;
use crate::base::wording::kafka_steps::{KafkaSteps, SKIP_FORMAT_IF_USED};
use crate::base::wording::stack::{STOP_SERVICE, deploy_command_location, deploy_stack_clause};
use crate::base::wording::start_variables::NodeStarts;
use crate::base::wording::target::{
    ComposeInvocation, WITH_START_OPTIONS, compose_option_words, has_only_default_variables,
};
use kraftlint_model::BuildSource;
use kraftlint_model::diff::change::NodeChange;

impl RolloutInstructions<'_> {
    /// Returns the lines for one step. Adjacent nodes share a line if one command handles them.
    pub(super) fn lines_for_step(&self, step: &RolloutStep<'_>) -> Vec<String> {
        if step.action == RolloutAction::Stop {
            return self.stop_lines(step);
        }
        let mut lines = self.manual_steps.for_stopped(step.latest_nodes());
        if step.action == RolloutAction::Restart && !lines.is_empty() {
            lines.splice(..0, self.stop_lines(step));
        }
        let groups = step
            .nodes
            .chunk_by(|first_node, second_node| self.share_command(step.action, first_node, second_node));
        lines.extend(groups.filter_map(|group| self.start_line(step.action, group)));
        lines
    }

    /// Returns the steps worded as one loop over the nodes, or `None` unless each step restarts one node and needs a
    /// wait.
    pub(super) fn restart_loop(
        &self,
        steps: &[RolloutStep<'_>],
        kafka: &KafkaSteps<'_, '_>,
    ) -> Option<Vec<String>> {
        let waits = kafka.waits_for_loop().filter(|waits| !waits.is_empty())?;
        let update = self.loop_update_step(steps)?;

        // The loop has the update, and a wait for controllers, for brokers or for both.
        let count = if waits.len() == 1 { "two" } else { "three" };
        let nodes = join_titles(&Vec::from_iter(steps.iter().flat_map(RolloutStep::latest_nodes)));
        let mut lines = Vec::from_iter(steps.iter().find_map(|step| self.compose_options_reminder(step)));
        lines.push(format!(
            "Take the next {count} steps for each of these nodes in turn, in this order: {nodes}."
        ));
        lines.push(update);
        lines.extend(waits);
        Some(lines)
    }

    /// Returns the step of the loop that restarts a node. Nodes that are set up alike share one command. Returns `None`
    /// unless each step restarts exactly one node, which needs no manual step while it is stopped.
    fn loop_update_step(&self, steps: &[RolloutStep<'_>]) -> Option<String> {
        let mut commands = Vec::new();
        for step in steps {
            let (RolloutAction::Restart, [node]) = (step.action, step.nodes.as_slice()) else { return None };
            if !self.manual_steps.for_stopped(node.after).is_empty() {
                return None;
            }
            commands.push((node.after?, self.start_clause(step.action, &step.nodes)?));
        }

        let (_, first) = commands.first()?;
        if commands.iter().all(|(_, clause)| clause == first) {
            return Some(format!("Update the node: {first}."));
        }
        let each = commands.iter().map(|(node, clause)| format!(" For {}: {clause}.", node.title()));
        Some(format!("Update only that node.{}", String::from_iter(each)))
    }

    /// Returns a reminder to use the usual options, if `step` has a Compose command. The files never show all options.
    pub(super) fn compose_options_reminder(&self, step: &RolloutStep<'_>) -> Option<String> {
        let has_command = |node: &NodeChange<'_>| match (step.action, node.before, node.after) {
            (RolloutAction::Stop, Some(old), Some(_)) => uses_compose(&self.before.model, old),
            (_, _, new) => new.is_some_and(|new| uses_compose(&self.after.model, new)),
        };

        step.nodes.iter().any(has_command).then(|| {
            format!(
                "Run each Compose command below {WITH_START_OPTIONS}, such as -p, -f and --env-file, and with the same \
                 variables. Otherwise a node may start on an empty disk."
            )
        })
    }

    /// Returns a note on deploying the stack, if the nodes run in Swarm or a script also deploys their files to Swarm.
    pub(super) fn swarm_note(&self, steps: &[RolloutStep<'_>]) -> Option<String> {
        let (model, sources) = (&self.after.model, &self.after.report.sources);
        let new = steps.iter().flat_map(RolloutStep::latest_nodes).next()?;
        let mut line = if steps.iter().flat_map(RolloutStep::latest_nodes).any(|new| model.is_in_swarm(new)) {
            "Wherever the steps below deploy the stack, add your usual options and variables.".to_owned()
        } else {
            format!(
                "{} also deploys these files to Swarm. To update that stack, instead of each Compose \
                 command below, {}.",
                deploy_command_location(sources, model.stack_deploy(new.process?.deployment)?),
                deploy_stack_clause(model, sources, new)
            )
        };
        if nodes_with_action(RolloutAction::Restart, steps).len() > 1 {
            line += " Swarm updates all changed services at once, so in each step, deploy files that only have the change \
                     for that node and for those before it.";
        }
        Some(line)
    }

    /// Returns a reminder to build the image, if a node uses an image that starting its container does not build.
    pub(super) fn image_build_reminder(&self, steps: &[RolloutStep<'_>]) -> Option<String> {
        let mut nodes = steps.iter().flat_map(|step| &step.nodes).filter_map(|node| node.after);
        nodes.any(|node| self.is_built_elsewhere(node)).then(|| {
            "If the image's tag, its build or a file in it has changed, first build the image and copy it \
             to each machine."
                .to_owned()
        })
    }

    /// Returns `true` if something other than the container's own definition builds the image of `new`.
    fn is_built_elsewhere(&self, new: &Node) -> bool {
        self.after.model.process_of(new).is_some_and(|process| process.build_source != BuildSource::Own)
    }

    /// Returns `true` if one command can start or restart both nodes.
    ///
    /// Nodes are grouped where possible, because a command that waits for a single controller may never end.
    fn share_command(
        &self,
        action: RolloutAction,
        first_node: &NodeChange<'_>,
        second_node: &NodeChange<'_>,
    ) -> bool {
        if action == RolloutAction::Scale || self.formatting(first_node) != self.formatting(second_node) {
            return false;
        }
        let (Some(first_node), Some(second_node)) = (first_node.after, second_node.after) else {
            return false;
        };
        match [first_node, second_node].map(|node| ConfigForm::in_revision(&self.after.model, node)) {
            [ConfigForm::Compose, ConfigForm::Compose] => {
                first_node.process.map(|process| process.deployment)
                    == second_node.process.map(|process| process.deployment)
            }
            [ConfigForm::Ansible, ConfigForm::Ansible] => true,
            [ConfigForm::CpAnsible, ConfigForm::CpAnsible] => action == RolloutAction::Restart,
            [ConfigForm::Host, ConfigForm::Host] => {
                self.systemd_unit(first_node) == self.systemd_unit(second_node)
            }
            _ => false,
        }
    }

    /// Returns the line that starts, restarts or scales a `group` of nodes that share a command.
    fn start_line(&self, action: RolloutAction, group: &[NodeChange<'_>]) -> Option<String> {
        let new = group.first()?.after?;
        let clause = match ConfigForm::in_revision(&self.after.model, new) {
            ConfigForm::CpAnsible => {
                let role = if new.is_controller() { "controller" } else { "broker" };
                return Some(cp_ansible_rolling_update(
                    &[role],
                    self.is_not_applied(new, NotAppliedReason::SkipsRestarts),
                ));
            }
            ConfigForm::Workflow => {
                return Some("Push the change: each run starts new containers.".to_owned());
            }
            _ => self.start_clause(action, group)?,
        };

        let verb = match action {
            RolloutAction::Restart => "Update",
            RolloutAction::Scale => "Scale",
            RolloutAction::Start | RolloutAction::Stop => "Start",
        };
        let nodes = Vec::from_iter(group.iter().filter_map(|node| node.after));
        let line = format!("{verb} {}: {clause}.", join_titles(&nodes));
        let formats_on_host = ConfigForm::in_revision(&self.after.model, new) == ConfigForm::Host
            && self.formatting(group.first()?) != NewNodeFormatting::Automatic;
        Some(if formats_on_host { format!("{line} {SKIP_FORMAT_IF_USED}") } else { line })
    }

    /// Returns the clause with the command for `group`. Returns `None` for cp-ansible and CI jobs, which handle all
    /// nodes at once, and if no command is known.
    fn start_clause(&self, action: RolloutAction, group: &[NodeChange<'_>]) -> Option<String> {
        let first = group.first()?;
        let (model, new) = (&self.after.model, first.after?);
        let nodes: Vec<&Node> = group.iter().filter_map(|node| node.after).collect();
        Some(match ConfigForm::in_revision(model, new) {
            ConfigForm::CpAnsible | ConfigForm::Workflow => return None,
            ConfigForm::Ansible => ansible_start_clause(action, &nodes, &self.formatting(first)),
            ConfigForm::Compose if model.is_in_swarm(new) => {
                deploy_stack_clause(model, &self.after.report.sources, new)
            }
            ConfigForm::Compose if has_only_default_variables(model, new) => {
                "if it runs with the default values of its variables, use the command that started it"
                    .to_owned()
            }
            ConfigForm::Compose => self.compose_up_clause(group, &nodes)?,
            ConfigForm::Host => self.host_start_clause(action, new, &self.formatting(first)),
            _ if first.before.is_none() => "use its `docker run`".to_owned(),
            _ => {
                format!("run {}. Then use its new `docker run`", self.remove_container_command(first.before?))
            }
        })
    }

    /// Returns the lines that retire the removed nodes of `step`, and then those that stop its other nodes, by project.
    fn stop_lines(&self, step: &RolloutStep<'_>) -> Vec<String> {
        let (mut kept, mut lines) = (Vec::new(), Vec::new());
        for node in &step.nodes {
            match node.after {
                Some(_) => kept.extend(node.before),
                None => lines.extend(node.before.map(|old| self.retire_step(old))),
            }
        }

        let project = |node: &Node| node.process.map(|process| process.deployment);
        for group in kept.chunk_by(|first_node, second_node| project(first_node) == project(second_node)) {
            lines.push(format!(
                "Stop {}{}.",
                join_titles(group),
                self.stop_clause(step, group).unwrap_or_default()
            ));
        }
        lines
    }

    /// Returns the clause, with a leading colon, that stops earlier `nodes` of one project. Returns `None` on a host,
    /// or if no command is known. The variables and profiles come from the earlier revision.
    fn stop_clause(&self, step: &RolloutStep<'_>, nodes: &[&Node]) -> Option<String> {
        let (model, first) = (&self.before.model, *nodes.first()?);
        if model.is_in_swarm(first) {
            return Some(format!(": for each, run {STOP_SERVICE}"));
        }
        if ConfigForm::in_revision(model, first) != ConfigForm::Compose {
            let containers = Vec::from_iter(nodes.iter().map(|old| self.container_argument(old))).join(" ");
            return first.process.map(|_| format!(": run `docker stop {containers}`"));
        }

        let options = compose_option_words(model, &self.before.report.sources, first)?;
        let ComposeInvocation { command, reminder } =
            ComposeInvocation::new(&options, &NodeStarts::in_earlier_revision(self.before, nodes));
        let mut words = vec![command, "stop".to_owned()];
        for node in nodes {
            words.push(shell_argument(model.process_of(node)?.name.as_str(), "SERVICE").into_owned());
        }
        let files =
            if step.nodes.iter().any(|node| self.is_renamed(node)) { " with the old files" } else { "" };
        Some(format!(": run `{}`{}{files}{reminder}", words.join(" "), compose_location_phrase(model, first)))
    }

    /// Returns `true` if the node's Compose project or service is renamed, so that the new files miss its old
    /// container.
    fn is_renamed(&self, node: &NodeChange<'_>) -> bool {
        let Some((old, new)) = node.before.zip(node.after) else { return false };
        compose_project_and_service(&self.before.model, old)
            != compose_project_and_service(&self.after.model, new)
    }

    /// Returns the clause that starts `nodes`, the later nodes of `group`, after removing the containers of renamed
    /// services.
    ///
    /// It uses `up`, because `docker compose restart` would keep the old variables.
    fn compose_up_clause(&self, group: &[NodeChange<'_>], nodes: &[&Node]) -> Option<String> {
        let (model, new) = (&self.after.model, *nodes.first()?);
        let sources = &self.after.report.sources;
        let ComposeInvocation { command, reminder } = ComposeInvocation::new(
            &compose_option_words(model, sources, new)?,
            &NodeStarts::new(model, sources, nodes),
        );
        let mut words = vec![command, "up -d --no-deps".to_owned()];
        if nodes.iter().any(|node| node.built_image.is_some() && !self.is_built_elsewhere(node)) {
            words.push("--build".to_owned());
        }
        // Compose does not recreate a container if only the content of a mounted file has changed.
        if self.is_not_applied(new, NotAppliedReason::Unnoticed) {
            words.push("--force-recreate".to_owned());
        }
        for node in nodes {
            words.push(shell_argument(model.process_of(node)?.name.as_str(), "SERVICE").into_owned());
        }

        let start = format!("run `{}`{}{reminder}", words.join(" "), compose_location_phrase(model, new));
        let renamed = group.iter().filter(|node| self.is_renamed(node)).filter_map(|node| node.before);
        let removals = distinct(renamed.map(|old| self.remove_container_command(old))).join(" and run ");
        if removals.is_empty() {
            return Some(start);
        }
        let which = if group.len() == 1 { "its" } else { "each" };
        Some(format!("to remove {which} old container, run {removals}. Then {start}"))
    }

    /// Returns the command, in backticks, that stops and removes the container of `old`. It keeps the volumes.
    pub(super) fn remove_container_command(&self, old: &Node) -> String {
        format!("`docker stop {0} && docker rm {0}`", self.container_argument(old))
    }

    /// Returns the name of the container of `old`, or the placeholder `CONTAINER` if the files do not determine it.
    fn container_argument(&self, old: &Node) -> String {
        let name = self.before.model.process_of(old).and_then(|process| process.instance.container_name());
        let project = self.before.model.project_name(old);
        let name = name.filter(|name| !project.is_some_and(|project| project.is_guessed_in(name.as_str())));
        shell_argument(name.map_or("", Text::as_str), "CONTAINER").into_owned()
    }

    /// Returns how the node gets formatted. Only an added node may need a step for that.
    fn formatting(&self, node: &NodeChange<'_>) -> NewNodeFormatting {
        match (node.before, node.after) {
            (None, Some(new)) => NewNodeFormatting::for_added_node(self.after, new),
            _ => NewNodeFormatting::Automatic,
        }
    }

    /// Returns the clause that installs the files on a host, formats the storage if needed, and starts or restarts
    /// Kafka.
    fn host_start_clause(&self, action: RolloutAction, new: &Node, formatting: &NewNodeFormatting) -> String {
        let verb = if action == RolloutAction::Restart { "restart" } else { "start" };
        let start = match self.systemd_unit(new) {
            Some(unit) => {
                format!("run `systemctl daemon-reload && systemctl {verb} {}`", shell_argument(unit, "UNIT"))
            }
            None => format!("{verb} Kafka"),
        };

        match formatting.clause() {
            Some(format) => format!("install the files, {format}, and {start}"),
            None => format!("install the new files, and {start}"),
        }
    }

    /// Returns the systemd unit that starts `new`. Returns `None` for a template such as `kafka@`, whose instance is
    /// unknown.
    fn systemd_unit(&self, new: &Node) -> Option<&str> {
        let mut files = new.starts.iter().map(|start| self.after.report.sources.name(start.span.file));
        files
            .find_map(|name| path::file_name(name).strip_suffix(".service"))
            .filter(|unit| !unit.ends_with('@'))
    }
}

fn join_titles(nodes: &[&Node]) -> String {
    Vec::from_iter(nodes.iter().map(|node| node.title())).join(", ")
}

/// Returns a phrase, with a leading space, that says where to run Compose for `node`. It is empty for the working
/// directory.
pub(super) fn compose_location_phrase(model: &Model, node: &Node) -> String {
    let site = model.project_name(node).and_then(|name| name.host_launch.as_ref());
    if let Some(site) = site.filter(|site| !site.working_directory.contains(HOLE)) {
        return format!(" in {} on its host", site.working_directory);
    }
    let has_own_project =
        node.process.is_some_and(|process| model.nodes_of(process.deployment).nth(1).is_none());
    match model.deployment_of(node.process).map_or("", |project| project.folder.as_str()) {
        _ if node.host.is_some() || site.is_some() => " on its host".to_owned(),
        "" | "." => String::new(),
        _ if has_own_project => " on its host, where its compose file is deployed".to_owned(),
        _ => " where its compose file is deployed".to_owned(),
    }
}

/// Returns a clause such as "run the playbook with `--limit kafka1,kafka2`".
fn run_playbook(nodes: &[&Node]) -> String {
    let hosts = nodes
        .iter()
        .map(|node| node.host.as_ref().map_or("HOST".into(), |host| shell_argument(&host.name, "HOST")));
    format!("run the playbook with `--limit {}`", Vec::from_iter(hosts).join(","))
}

/// Returns the clause that runs the playbook for `nodes`, and formats their storage if the playbook may not.
fn ansible_start_clause(action: RolloutAction, nodes: &[&Node], formatting: &NewNodeFormatting) -> String {
    let verb = if action == RolloutAction::Restart { "restarts" } else { "starts" };
    let run = run_playbook(nodes);
    match formatting.clause() {
        Some(format) => format!(
            "{run}. If that leaves no meta.properties in the data directory, {format}. Then make sure that Kafka runs"
        ),
        None => format!("{run}, and check that Kafka {verb}"),
    }
}
