//! Rollout steps that keep the quorum intact: checking who votes, and formatting and adding voters.

use super::waits::wait_for_lag;
use super::{KafkaSteps, SKIP_FORMAT_IF_USED, list_lags_sentence, tool_sentence, tools_of_first_broker};
use crate::base::changes::order::RolloutOrder;
use crate::base::changes::transition::{RolloutAction, RolloutStep};
use crate::base::lookups::dynamic_quorum::{IF_NOT_A_VOTER, bootstrap_servers, image_needs_voters};
use crate::base::lookups::voter_lists::lone_voter;
use crate::base::platform::data_loss_on_restart::is_erased_by_restart;
use crate::base::prelude::*;
use crate::base::wording::command::shell_argument;
use crate::base::wording::config_form::ConfigForm;
use crate::base::wording::quorum_kind::{check_before_changing_voters, check_before_full_stop};
use crate::base::wording::repair_page::{LONE_VOTER, ONE_STARTS_EMPTY, REAL_VOTERS};
use crate::base::wording::run_tool;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::diff::change::NodeChange;

const NO_INITIAL_CONTROLLERS: &str = "--no-initial-controllers";

impl<'m> KafkaSteps<'_, 'm> {
    /// Returns a warning if a node of the earlier revision lists only itself as a voter, and the plan has steps.
    /// Starting a node next to such a voter, or without it, can erase topics.
    pub(super) fn lone_voter_warning(&self) -> Option<String> {
        if self.steps.is_empty() {
            return None;
        }
        let lone = lone_voter(&Vec::from_iter(self.cluster.old_nodes()))?;
        Some(format!(
            "In the old files, {lone} lists only itself as a voter. If it has run with them, start or restart no node \
             before you have followed {LONE_VOTER}."
        ))
    }

    /// Returns the step that reads `kraft.version`, if the plan only works as it is for a static quorum.
    pub(super) fn check_kind_of_quorum(&self) -> Option<String> {
        let is_stopped_and_kept = |step: &RolloutStep<'_>| {
            step.action == RolloutAction::Stop && step.nodes.iter().any(|node| node.after.is_some())
        };
        if self.steps.iter().any(is_stopped_and_kept)
            && let Some(check) = check_before_full_stop(self.cluster)
        {
            return Some(check);
        }

        let joins_or_leaves = |node: &NodeChange<'_>| {
            node.before.is_some_and(Node::is_controller) != node.after.is_some_and(Node::is_controller)
        };
        if !self.cluster.nodes.iter().any(joins_or_leaves) {
            return None;
        }
        check_before_changing_voters(self.cluster)
    }

    /// Returns a step that checks who votes, if the plan restarts a node that was formatted with `--standalone`.
    ///
    /// The files do not show the voters of a dynamic quorum, so the step is needed unless the saved state shows them.
    pub(super) fn check_dynamic_voters(&self) -> Option<String> {
        let began_alone = |node: &Node| node.format_calls.iter().any(|format| format.standalone.is_some());
        let mut restarts = self
            .steps
            .iter()
            .filter(|step| step.action == RolloutAction::Restart)
            .flat_map(RolloutStep::latest_nodes);
        let knows_voters = self.cluster.state.is_some_and(|state| state.quorum.is_some());
        if knows_voters || !self.cluster.has_voters_in_log() || !restarts.any(began_alone) {
            return None;
        }

        let tools = tools_of_first_broker(&self.cluster.before.model, self.cluster.old_nodes())?;
        let lead = "This quorum began with one voter. To check that the other controllers vote too,";
        let describe =
            tool_sentence(&tools, lead, AdminTask::command("metadata-quorum", "describe --status"));
        let moved = Vec::from_iter(self.steps.iter().flat_map(|step| self.voters_with_new_disk(step)));
        let prohibition = if moved.is_empty() {
            "Do not".to_owned()
        } else {
            format!("Apart from {}, do not", join_nodes(moved))
        };
        Some(format!(
            "{describe} {prohibition} start or restart a voter whose directoryId there is not the directory.id in its \
             meta.properties: see {REAL_VOTERS}."
        ))
    }

    /// Returns a warning not to start certain voters before they are formatted, or `None` if no voter needs that.
    ///
    /// The plan tells the user to start nodes that are down out of turn, and one of them may be a voter with a failed
    /// disk.
    pub(in crate::base::wording) fn wait_for_format_warning(&self) -> Option<String> {
        let mut voters = Vec::from_iter(self.steps.iter().flat_map(|step| self.voters_with_new_disk(step)));
        voters.retain(|new| self.format_new_disk(new).is_some());
        (!voters.is_empty())
            .then(|| format!("Even then, do not start {} before the format step below.", join_nodes(voters)))
    }

    /// Returns the later node if it becomes a controller of an existing dynamic quorum, and the user has to add it.
    pub(super) fn new_voter(&self, node: &NodeChange<'m>) -> Option<&'m Node> {
        let new = node.after?;
        if !new.is_controller() || node.before.is_some_and(Node::is_controller) {
            return None;
        }

        let can_join = bootstrap_servers(new).is_some() && !image_needs_voters(new);
        (can_join && !self.has_vendor_procedure(new) && self.cluster.old_nodes().any(Node::is_controller))
            .then_some(new)
    }

    /// Returns the step that formats a new voter so that it joins the existing quorum instead of starting its own.
    /// Returns `None` if the node's format command already does that.
    pub(super) fn format_new_voter(&self, new: &Node) -> Option<String> {
        if new.format_calls.iter().any(|format| format.no_initial_controllers.is_some()) {
            return None;
        }

        let (model, title) = (self.cluster.model, new.title());
        if new.format_calls.iter().any(FormatCall::names_initial_voters) {
            return Some(format!(
                "The quorum exists already, so let the format command of {title} use {NO_INITIAL_CONTROLLERS}, and \
                 neither --standalone nor --initial-controllers."
            ));
        }
        if !new.format_calls.is_empty() || ConfigForm::in_revision(model, new) != ConfigForm::Host {
            return Some(format!(
                "Only go on if {title} gets formatted with {NO_INITIAL_CONTROLLERS}, which the files do not show. \
                 Otherwise it may start a quorum of its own."
            ));
        }

        Some(format!(
            "Format {title}: {} {SKIP_FORMAT_IF_USED}",
            self.format_command(new, NO_INITIAL_CONTROLLERS)
        ))
    }

    /// Returns the instruction to format `new` with `options` and the id of the running cluster.
    fn format_command(&self, new: &Node, options: &str) -> String {
        let id = self.running_cluster_id().map_or("CLUSTER_ID".into(), |id| shell_argument(id, "CLUSTER_ID"));
        run_tool::format_instruction(&KafkaTools::in_revision(self.cluster.model, new), options, &id)
    }

    /// Returns the voters that `step` restarts on a disk whose directory id a dynamic quorum may not know.
    pub(super) fn voters_with_new_disk(&self, step: &RolloutStep<'m>) -> Vec<&'m Node> {
        let (RolloutOrder::NodeByNode(special), RolloutAction::Restart) = (self.order, step.action) else {
            return Vec::new();
        };
        step.latest_nodes()
            .filter(|new| special.losing_vote.contains(&new.node_ref) && !self.has_vendor_procedure(new))
            .collect()
    }

    /// Returns the step that formats a voter's new disk by hand, because its own format command could give an empty
    /// disk the vote of the old one, or a quorum of its own.
    ///
    /// Returns `None` if that command is safe, the node has no quorum bootstrap servers, or every restart erases its
    /// data.
    pub(super) fn format_new_disk(&self, new: &Node) -> Option<String> {
        let formats_safely = new.format_calls.iter().any(|format| format.no_initial_controllers.is_some());
        if formats_safely || bootstrap_servers(new).is_none() || is_erased_by_restart(self.cluster.model, new)
        {
            return None;
        }
        Some(format!(
            "First read meta.properties in the new metadata directory of {new}, which may have been used before. If there \
             is none, format the directory yourself before the node starts on it: {}",
            self.format_command(new, &format!("--ignore-formatted {NO_INITIAL_CONTROLLERS}"))
        ))
    }

    /// Returns the step that checks whether a node with a new disk still votes, and makes it a voter again if not.
    pub(super) fn restore_vote(&self, new: &Node, step: &RolloutStep<'m>) -> Option<String> {
        Some(format!(
            "On another disk, {new} may only be an observer, so that the next failure could lose the \
             quorum. {} Repeat it until {new} has a row with a Lag of 0. If that row says Observer, make \
             the node a voter again before you go on, with remove-controller and add-controller: see step \
             4 of {ONE_STARTS_EMPTY}.",
            list_lags_sentence(&self.tools_after(step)?, "When it has started,")
        ))
    }

    /// Returns the id of the running cluster, if it is known and all earlier files agree on it.
    fn running_cluster_id(&self) -> Option<&'m str> {
        let ids = self.cluster.old_nodes().flat_map(|old| &old.cluster_ids);
        let ids = ids.map(|id| if let IdValue::Known(text) = &id.value { text.known_str() } else { None });
        if let [only] = distinct(ids).as_slice() { *only } else { None }
    }

    /// Returns the steps that add the new controllers among `nodes` to the voters. They follow the step `done`, or come
    /// at the end of the plan if that is `None`.
    pub(super) fn add_voters(&self, nodes: &[NodeChange<'m>], done: Option<&RolloutStep<'m>>) -> Vec<String> {
        let voters = nodes.iter().filter_map(|node| self.new_voter(node));
        let titles = Vec::from_iter(voters.filter(|new| !joins_by_itself(new)).map(Node::title));
        if titles.is_empty() {
            return Vec::new();
        }
        let tools = done.map_or_else(|| self.tools_at_end(), |step| self.tools_after(step));
        let Some(tools) = tools else { return Vec::new() };

        let lead = "A new controller does not vote yet. For one at a time,";
        vec![
            wait_for_lag(&tools, "", &join_names(&titles)),
            tool_sentence(&tools, lead, AdminTask::AddController),
        ]
    }

    /// Returns a step that checks whether the controllers added to `controller.quorum.voters` really vote.
    ///
    /// Since Kafka 4.1, finalizing an upgrade can make a quorum dynamic, and it then ignores the longer list.
    pub(super) fn check_listed_voters(&self) -> Option<String> {
        let old = self.cluster.old_nodes().find(|old| old.is_controller())?;
        let new = self.cluster.new_nodes().find(|new| new.is_controller())?;
        if self.has_vendor_procedure(new) || old.versions.is_subset_of(VersionSet::before((4, 1, 0))) {
            return None;
        }
        if new.voter_ids()?.len() <= old.voter_ids()?.len() {
            return None;
        }

        let tools = self.tools_at_end()?;
        let describe = tool_sentence(&tools, "", AdminTask::command("metadata-quorum", "describe --status"));
        Some(format!("{describe} {}", tool_sentence(&tools, IF_NOT_A_VOTER, AdminTask::AddController)))
    }

    /// Returns `true` if an operator or cp-ansible runs `new`. These have their own procedures for changing voters.
    fn has_vendor_procedure(&self, new: &Node) -> bool {
        new.operator_member.is_some()
            || ConfigForm::in_revision(self.cluster.model, new) == ConfigForm::CpAnsible
    }
}

/// Returns `true` if a new controller adds itself to the voters, which Kafka supports since 4.2.
fn joins_by_itself(new: &Node) -> bool {
    let setting = new.lookup("controller.quorum.auto.join.enable").known();
    new.versions.is_subset_of(VersionSet::since((4, 2, 0)))
        && setting.is_some_and(|value| value.trim().eq_ignore_ascii_case("true"))
}
