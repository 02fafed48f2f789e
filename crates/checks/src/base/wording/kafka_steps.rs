//! What Kafka itself needs around the starts and restarts of a plan, whatever the platform does for them.
//!
//! Real clusters have followed these commands; `testcases/harness/oracles/procedures.rs` names the recordings.

use super::command::argument;
use super::config_form::ConfigForm;
use super::downgrade::pinned_metadata_version;
use super::repair_page::{LONE_VOTER, ONE_STARTS_EMPTY, REAL_VOTERS};
use super::run_tool;
use crate::base::changes::order::RolloutOrder;
use crate::base::changes::transition::{ClusterTransition, RolloutAction, RolloutStep};
use crate::base::finding::task::ToolRun;
use crate::base::lookups::dynamic_quorum::{IF_NOT_A_VOTER, bootstrap_servers, image_needs_voters};
use crate::base::lookups::minor_release::MinorRelease;
use crate::base::lookups::voter_lists::lone_voter;
use crate::base::platform::data_loss_on_restart::is_erased_by_restart;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::diff::change::NodeChange;
use kraftlint_model::storage::disks::DataDir;

const WITHOUT_VOTERS: &str = "--no-initial-controllers";
pub(super) const IF_USED_BEFORE: &str = "If a node has used the data directory before, first read its meta.properties: \
    if that has the ids of the new files, skip the formatting.";
const NO_WAY_BACK: &str = "After that, you cannot downgrade to an older release.";

/// Gives the lines that go around those of the platform.
pub(super) struct KafkaSteps<'s, 'm> {
    cluster: ClusterTransition<'m>,
    steps: &'s [RolloutStep<'m>],
    order: &'s RolloutOrder<'s>,
    /// The user starts each node, and the brokers answer meanwhile.
    can_add_voters_between: bool,
    /// The first steps that restart a broker and a controller, if it is up to the user to wait for them.
    first_broker: Option<&'s RolloutStep<'m>>,
    first_controller: Option<&'s RolloutStep<'m>>,
}

impl<'s, 'm> KafkaSteps<'s, 'm> {
    pub(super) fn new(
        cluster: ClusterTransition<'m>,
        steps: &'s [RolloutStep<'m>],
        order: &'s RolloutOrder<'s>,
        are_by_hand: bool,
    ) -> Self {
        let restarts = Vec::from_iter(steps.iter().filter(|step| step.action == RolloutAction::Restart));
        let runs_once =
            cluster.later().any(|new| ConfigForm::in_revision(cluster.model, new) == ConfigForm::Workflow);
        let must_wait = are_by_hand && restarts.len() > 1 && !runs_once;
        let first_with = |has_role: fn(&Node) -> bool| {
            restarts.iter().copied().find(|step| must_wait && step.latest().any(has_role))
        };

        let is_full_stop = steps.first().is_some_and(|step| step.action == RolloutAction::Stop);
        let has_pods = cluster.later().any(|new| cluster.model.is_pod(new));
        KafkaSteps {
            cluster,
            steps,
            order,
            can_add_voters_between: !is_full_stop && !has_pods,
            first_broker: first_with(Node::serves_clients),
            first_controller: first_with(Node::is_controller),
        }
    }

    /// Before anything is applied.
    pub(super) fn at_start(&self) -> Vec<String> {
        [self.warn_of_lone_voter(), self.finalized_by_strimzi(), self.check_voters()]
            .into_iter()
            .flatten()
            .collect()
    }

    /// Starting a node next to a voter that lists only itself, or without it, can erase topics.
    fn warn_of_lone_voter(&self) -> Option<String> {
        if self.steps.is_empty() {
            return None;
        }
        let lone = lone_voter(&Vec::from_iter(self.cluster.earlier()))?;
        Some(format!(
            "In the old files, {lone} lists only itself as a voter. If it has run with them, start or restart no node \
             before you have followed {LONE_VOTER}."
        ))
    }

    /// The files do not show who votes in a dynamic quorum.
    fn check_voters(&self) -> Option<String> {
        let began_alone = |node: &Node| node.format_calls.iter().any(|format| format.standalone.is_some());
        let mut restarts = self
            .steps
            .iter()
            .filter(|step| step.action == RolloutAction::Restart)
            .flat_map(RolloutStep::latest);
        let knows_voters = self.cluster.state.is_some_and(|state| state.quorum.is_some());
        if knows_voters || !self.cluster.has_voters_in_log() || !restarts.any(began_alone) {
            return None;
        }

        let tools = tools_among(&self.cluster.before.model, self.cluster.earlier())?;
        let lead = "This quorum began with one voter. To check that the other controllers vote too,";
        let describe =
            tool_sentence(&tools, lead, AdminTask::command("metadata-quorum", "describe --status"));
        let moved = Vec::from_iter(self.steps.iter().flat_map(|step| self.losing_vote(step)));
        let do_not = if moved.is_empty() {
            "Do not".to_owned()
        } else {
            format!("Apart from {}, do not", join_nodes(moved))
        };
        Some(format!(
            "{describe} {do_not} start or restart a voter whose directoryId there is not the directory.id in its \
             meta.properties: see {REAL_VOTERS}."
        ))
    }

    /// For a user who starts the nodes that are down ahead of their turn. A voter whose disk has failed is one of them.
    pub(super) fn format_before_start(&self) -> Option<String> {
        let mut voters = Vec::from_iter(self.steps.iter().flat_map(|step| self.losing_vote(step)));
        voters.retain(|new| self.format_other_disk(new).is_some());
        (!voters.is_empty())
            .then(|| format!("Even then, do not start {} before the format step below.", join_nodes(voters)))
    }

    /// Before the platform's lines for `step`.
    pub(super) fn before(&self, step: &RolloutStep<'m>) -> Vec<String> {
        let empty = step.nodes.iter().filter(|node| node.before.is_none());
        let voters = empty.filter_map(|node| self.new_voter(node));
        let mut lines = Vec::from_iter(voters.filter_map(|new| self.format_voter(new)));
        for new in self.losing_vote(step) {
            lines.extend(self.format_other_disk(new));
        }
        lines
    }

    /// After them. How to wait is only said once, in words that also fit further up.
    pub(super) fn after(&self, step: &RolloutStep<'m>) -> Vec<String> {
        let is_this = |first: Option<&RolloutStep<'m>>| first.is_some_and(|first| std::ptr::eq(first, step));

        let mut lines = Vec::new();
        if is_this(self.first_controller) {
            lines.extend(self.wait_for_controller(
                step,
                "After each step that restarts a controller, wait until it has started, and",
            ));
        }
        if is_this(self.first_broker) {
            lines.extend(self.wait_for_broker(
                step,
                "After each step that restarts a broker, wait until it has started, and",
            ));
        }
        for new in self.losing_vote(step) {
            lines.extend(self.vote_again(new, step));
        }
        if self.can_add_voters_between {
            lines.extend(self.add_voters(&step.nodes, Some(step)));
        }
        lines
    }

    /// The waits behind each restart, if the steps are only worded once. `None` if a node needs more than these.
    pub(super) fn after_each(&self) -> Option<Vec<String>> {
        if self.steps.iter().flat_map(|step| &step.nodes).any(|node| self.new_voter(node).is_some()) {
            return None;
        }
        if self.steps.iter().any(|step| !self.losing_vote(step).is_empty()) {
            return None;
        }
        let are_all =
            |has_role: fn(&Node) -> bool| self.steps.iter().flat_map(RolloutStep::latest).all(has_role);
        let for_controller = match are_all(Node::is_controller) {
            true => "Wait until it has started, and",
            false => "If it is a controller, wait until it has started, and",
        };
        let controller =
            self.first_controller.and_then(|step| self.wait_for_controller(step, for_controller));

        let for_broker = match are_all(Node::serves_clients) {
            true if controller.is_some() && are_all(Node::is_controller) => "Then",
            true => "Wait until it has started, and",
            false => "If it is a broker, wait until it has started, and",
        };
        let broker = self.first_broker.and_then(|step| self.wait_for_broker(step, for_broker));
        Some(controller.into_iter().chain(broker).collect())
    }

    /// When all nodes run with the change.
    pub(super) fn at_end(&self) -> Vec<String> {
        let mut lines = Vec::new();
        if !self.can_add_voters_between {
            lines.extend(self.add_voters(self.cluster.nodes, None));
        }
        if self.has_data() {
            lines.extend(self.check_listed_voters());
            if self.first_broker.is_none() {
                lines.extend(self.tools_at_end().and_then(|tools| self.elect_leaders(&tools)));
            }
            lines.extend(self.fill_brokers());
            lines.extend(self.finalize());
        }
        lines
    }

    fn has_data(&self) -> bool {
        self.cluster.earlier().any(|old| self.cluster.before.model.keeps_data(old))
    }

    /// The tools of a broker that runs when all steps are done.
    fn tools_at_end(&self) -> Option<KafkaTools> {
        tools_among(self.cluster.model, self.cluster.later())
    }

    /// The tools for a check between the steps. The plan updates nodes that are down out of turn, so the broker that is
    /// asked may have either revision.
    fn tools_after(&self, done: &RolloutStep<'m>) -> Option<KafkaTools> {
        let ClusterTransition { before, model, .. } = self.cluster;
        let updated = self.first_updated_broker(done);
        let brokers =
            self.cluster.pairs().filter(|pair| pair.old.serves_clients() && pair.new.serves_clients());
        let asked = brokers.min_by_key(|pair| Some(pair.new) != updated);

        asked.and_then(|pair| KafkaTools::in_both_revisions(&before.model, model, pair)).or_else(|| {
            match updated {
                Some(new) => Some(KafkaTools::in_revision(model, new)),
                None => tools_among(&before.model, self.cluster.earlier()),
            }
        })
    }

    /// The first broker that restarts in the steps up to and including `done`.
    fn first_updated_broker(&self, done: &RolloutStep<'m>) -> Option<&'m Node> {
        let last = self.steps.iter().position(|step| std::ptr::eq(step, done))?;
        let restarts = self.steps.iter().take(last + 1).filter(|step| step.action == RolloutAction::Restart);
        restarts.flat_map(RolloutStep::latest).find(|new| new.serves_clients())
    }

    /// What to do if the waits use a listener that their broker only gets with this change. The plan already warns that a
    /// repaired broker may be unreachable until then.
    fn if_not_updated_yet(&self, done: &RolloutStep<'m>) -> Option<String> {
        let new = self.first_updated_broker(done).filter(|new| !self.order.goes_first(new))?;
        let pair = self.cluster.pairs().find(|pair| pair.new == new)?;
        let has_lasting_listener =
            KafkaTools::in_both_revisions(&self.cluster.before.model, self.cluster.model, pair).is_some();
        (!has_lasting_listener)
            .then(|| format!("If {new} has not been updated yet, ask a broker that has, at its own address."))
    }

    fn wait_for_broker(&self, step: &RolloutStep<'m>, lead: &'static str) -> Option<String> {
        let tools = self.tools_after(step)?;
        // A partition without a leader stays in the list.
        let parts = [
            Some(wait_for_replicas(&tools, lead)),
            self.if_not_updated_yet(step),
            self.elect_leaders(&tools),
        ];
        Some(Vec::from_iter(parts.into_iter().flatten()).join(" "))
    }

    fn wait_for_controller(&self, step: &RolloutStep<'m>, lead: &'static str) -> Option<String> {
        if lacks_quorum_tool(self.cluster) {
            return None;
        }
        let parts =
            [Some(wait_for_lag(&self.tools_after(step)?, lead, "that node")), self.if_not_updated_yet(step)];
        Some(Vec::from_iter(parts.into_iter().flatten()).join(" "))
    }

    /// The later node, if it becomes a controller of a dynamic quorum that exists already.
    fn new_voter(&self, node: &NodeChange<'m>) -> Option<&'m Node> {
        let new = node.after?;
        if !new.is_controller() || node.before.is_some_and(Node::is_controller) {
            return None;
        }

        let can_join = bootstrap_servers(new).is_some() && !image_needs_voters(new);
        (can_join && !self.is_managed(new) && self.cluster.earlier().any(Node::is_controller)).then_some(new)
    }

    fn format_voter(&self, new: &Node) -> Option<String> {
        if new.format_calls.iter().any(|format| format.no_initial_controllers.is_some()) {
            return None;
        }

        let (model, title) = (self.cluster.model, new.title());
        if new.format_calls.iter().any(FormatCall::names_initial_voters) {
            return Some(format!(
                "The quorum exists already, so let the format command of {title} use {WITHOUT_VOTERS}, and \
                 neither --standalone nor --initial-controllers."
            ));
        }
        if !new.format_calls.is_empty() || ConfigForm::in_revision(model, new) != ConfigForm::Host {
            return Some(format!(
                "Only go on if {title} gets formatted with {WITHOUT_VOTERS}, which the files do not show. \
                 Otherwise it may start a quorum of its own."
            ));
        }

        Some(format!("Format {title}: {} {IF_USED_BEFORE}", self.format_command(new, WITHOUT_VOTERS)))
    }

    fn format_command(&self, new: &Node, options: &str) -> String {
        let id = self.cluster_id().map_or("CLUSTER_ID".into(), |id| argument(id, "CLUSTER_ID"));
        run_tool::format_storage(&KafkaTools::in_revision(self.cluster.model, new), options, &id)
    }

    /// The voters that `step` restarts on a disk which a dynamic quorum may not know.
    fn losing_vote(&self, step: &RolloutStep<'m>) -> Vec<&'m Node> {
        let (RolloutOrder::NodeByNode(special), RolloutAction::Restart) = (self.order, step.action) else {
            return Vec::new();
        };
        step.latest()
            .filter(|new| special.losing_vote.contains(&new.node_ref) && !self.is_managed(new))
            .collect()
    }

    /// The voter's own format command could give an empty disk the vote of the old one, or a quorum of its own.
    fn format_other_disk(&self, new: &Node) -> Option<String> {
        let formats_safely = new.format_calls.iter().any(|format| format.no_initial_controllers.is_some());
        if formats_safely || bootstrap_servers(new).is_none() || is_erased_by_restart(self.cluster.model, new)
        {
            return None;
        }
        Some(format!(
            "First read meta.properties in the new metadata directory of {new}, which may have been used before. If there \
             is none, format the directory yourself before the node starts on it: {}",
            self.format_command(new, &format!("--ignore-formatted {WITHOUT_VOTERS}"))
        ))
    }

    fn vote_again(&self, new: &Node, step: &RolloutStep<'m>) -> Option<String> {
        Some(format!(
            "On another disk, {new} may only be an observer, so that the next failure could lose the \
             quorum. {} Repeat it until {new} has a row with a Lag of 0. If that row says Observer, make \
             the node a voter again before you go on, with remove-controller and add-controller: see step \
             4 of {ONE_STARTS_EMPTY}.",
            list_lags(&self.tools_after(step)?, "When it has started,")
        ))
    }

    /// The id of the cluster that runs, if its files agree on it.
    fn cluster_id(&self) -> Option<&'m str> {
        let ids = self.cluster.earlier().flat_map(|old| &old.cluster_ids);
        let ids = ids.map(|id| if let IdValue::Known(text) = &id.value { text.known_str() } else { None });
        if let [only] = distinct(ids).as_slice() { *only } else { None }
    }

    fn add_voters(&self, nodes: &[NodeChange<'m>], done: Option<&RolloutStep<'m>>) -> Vec<String> {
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

    /// A quorum ignores a longer voter list if finalizing an upgrade has made it dynamic.
    fn check_listed_voters(&self) -> Option<String> {
        let old = self.cluster.earlier().find(|old| old.is_controller())?;
        let new = self.cluster.later().find(|new| new.is_controller())?;
        if self.is_managed(new) || old.versions.is_subset_of(VersionSet::before((4, 1, 0))) {
            return None;
        }
        if new.voter_ids()?.len() <= old.voter_ids()?.len() {
            return None;
        }

        let tools = self.tools_at_end()?;
        let describe = tool_sentence(&tools, "", AdminTask::command("metadata-quorum", "describe --status"));
        Some(format!("{describe} {}", tool_sentence(&tools, IF_NOT_A_VOTER, AdminTask::AddController)))
    }

    /// These vendors have procedures of their own for voters.
    fn is_managed(&self, new: &Node) -> bool {
        new.operator_member.is_some()
            || ConfigForm::in_revision(self.cluster.model, new) == ConfigForm::CpAnsible
    }

    /// A broker may report its other directory too late for the election at its start.
    fn elect_leaders(&self, tools: &KafkaTools) -> Option<String> {
        if !self.cluster.nodes.iter().any(|node| self.replaces_directory(node)) {
            return None;
        }
        let elect = AdminTask::command("leader-election", "--election-type preferred --all-topic-partitions");
        Some(tool_sentence(tools, "If a partition of a broker with another directory has no leader,", elect))
    }

    fn replaces_directory(&self, node: &NodeChange<'m>) -> bool {
        let Some((old, new)) = node.before.zip(node.after).filter(|(old, _)| old.is_broker()) else {
            return false;
        };
        let later = self.cluster.model.data_dirs(new);
        let is_gone = |was: &DataDir<'_>| later.iter().all(|is| was.holds_same_files(is) == Some(false));
        !later.is_empty()
            && self.cluster.before.model.data_dirs(old).iter().any(|was| was.is_persistent() && is_gone(was))
    }

    fn fill_brokers(&self) -> Option<String> {
        const STAYS_EMPTY: &str = "Kafka does not move partitions to a new broker automatically.";
        let had_brokers = self.cluster.earlier().any(Node::serves_clients);
        if !had_brokers || !self.cluster.nodes.iter().any(|node| self.adds_broker(node)) {
            return None;
        }

        if self.cluster.later().any(|new| new.operator_member.is_some() || self.is_confluent_server(new)) {
            return Some(format!(
                "{STAYS_EMPTY} Reassign some, unless automatic rebalancing is switched on."
            ));
        }
        let reassign = AdminTask::Reassign { plan: "that includes it".to_owned() };
        Some(format!("{STAYS_EMPTY} {}", tool_sentence(&self.tools_at_end()?, "To give it some,", reassign)))
    }

    fn adds_broker(&self, node: &NodeChange<'m>) -> bool {
        let Some(new) = node.after.filter(|new| new.serves_clients()) else { return false };
        let Some(old) = node.before.filter(|old| old.serves_clients()) else { return true };

        let copies =
            self.cluster.before.model.instance_count(old).zip(self.cluster.model.instance_count(new));
        copies.is_some_and(|(was, is)| is > was)
    }

    pub(super) fn finalize(&self) -> Option<String> {
        let release = common_release(self.cluster.later())?;
        if release <= common_release(self.cluster.earlier())? || release < MinorRelease::new(3, 4) {
            return None;
        }

        let (model, new) = (self.cluster.model, self.cluster.later().next()?);
        let how = if ConfigForm::in_revision(model, new) == ConfigForm::Strimzi {
            if strimzis_metadata_version(model, new)? >= release {
                return None;
            }
            "Raise spec.kafka.metadataVersion in a change of its own.".to_owned()
        } else if self.is_confluent_server(new) {
            "Raise the metadata version as Confluent's upgrade guide says.".to_owned()
        } else {
            self.upgrade_features(release)?
        };
        Some(format!(
            "When all nodes work well with Kafka {release}, finalize the upgrade. {how} {NO_WAY_BACK}"
        ))
    }

    /// The commands are those of "Upgrading" in Kafka's manual (`getting-started/upgrade`), for 3.x and 4.x.
    fn upgrade_features(&self, release: MinorRelease) -> Option<String> {
        let option = if release.major < 4 { "--metadata" } else { "--release-version" };
        let upgrade = AdminTask::command("features", format!("upgrade {option} {release}"));
        let upgrade = tool_sentence(&self.tools_at_end()?, "", upgrade);

        // The command raises all features, including kraft.version.
        if release >= MinorRelease::new(4, 1) && self.cluster.later().any(|new| new.voters().is_some()) {
            return Some(format!(
                "{upgrade} This can also make the quorum dynamic, so that the voter list no longer decides who votes."
            ));
        }
        Some(upgrade)
    }

    fn finalized_by_strimzi(&self) -> Option<String> {
        let (model, new) = (self.cluster.model, self.cluster.later().next()?);
        let was = strimzis_metadata_version(&self.cluster.before.model, self.cluster.earlier().next()?)?;
        let release = strimzis_metadata_version(model, new)?;
        if release <= was || !self.has_data() {
            return None;
        }

        Some(format!(
            "Make sure that you will stay on Kafka {release} or later: with this change, Strimzi raises the \
             metadata.version. {NO_WAY_BACK} To decide later, set spec.kafka.metadataVersion to \
             \"{was}\"."
        ))
    }

    /// It has its own metadata versions, and can balance partitions.
    fn is_confluent_server(&self, node: &Node) -> bool {
        node.image.family() == Family::ConfluentServer
            || matches!(
                ConfigForm::in_revision(self.cluster.model, node),
                ConfigForm::CpAnsible | ConfigForm::ConfluentOperator
            )
    }
}

/// Does `KafkaSteps` say how to format this new node?
pub(super) fn has_format_step(new: &Node) -> bool {
    new.is_controller() && bootstrap_servers(new).is_some()
}

fn joins_by_itself(new: &Node) -> bool {
    let setting = new.lookup("controller.quorum.auto.join.enable").known();
    new.versions.is_subset_of(VersionSet::since((4, 2, 0)))
        && setting.is_some_and(|value| value.trim().eq_ignore_ascii_case("true"))
}

pub(super) fn tool_sentence(tools: &KafkaTools, lead: &'static str, task: AdminTask) -> String {
    run_tool::word(&ToolRun { tools: tools.clone(), lead, task })
}

pub(super) fn lacks_quorum_tool(cluster: ClusterTransition<'_>) -> bool {
    cluster.earlier().any(|old| old.versions.is_subset_of(VersionSet::before((3, 3, 0))))
}

pub(super) fn list_lags(tools: &KafkaTools, lead: &'static str) -> String {
    tool_sentence(tools, lead, AdminTask::command("metadata-quorum", "describe --replication"))
}

fn wait_for_lag(tools: &KafkaTools, lead: &'static str, whom: &str) -> String {
    format!("{} Only go on when it lists {whom} with a Lag of 0.", list_lags(tools, lead))
}

fn wait_for_replicas(tools: &KafkaTools, lead: &'static str) -> String {
    let list = AdminTask::command("topics", "--describe --under-replicated-partitions");
    format!("{} Only go on when it lists no partition.", tool_sentence(tools, lead, list))
}

/// Those of the first broker, or else of the first node.
pub(super) fn tools_among<'m>(model: &Model, nodes: impl Iterator<Item = &'m Node>) -> Option<KafkaTools> {
    Some(KafkaTools::in_revision(model, nodes.min_by_key(|node| !node.serves_clients())?))
}

/// The oldest release among the nodes, if all are in KRaft mode and their releases are known.
fn common_release<'m>(nodes: impl Iterator<Item = &'m Node>) -> Option<MinorRelease> {
    let releases: Option<Vec<MinorRelease>> = nodes.map(kraft_release).collect();
    releases?.into_iter().min()
}

fn kraft_release(node: &Node) -> Option<MinorRelease> {
    if node.is_kraft() { MinorRelease::of(node) } else { None }
}

/// Without `metadataVersion`, Strimzi takes that of the release.
fn strimzis_metadata_version(model: &Model, node: &Node) -> Option<MinorRelease> {
    if model.strimzi_cluster(node)?.metadata_version.is_none() {
        return kraft_release(node);
    }
    MinorRelease::parse(pinned_metadata_version(model, node)?)
}
