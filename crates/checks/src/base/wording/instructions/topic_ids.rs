//! The steps for a quorum whose voters get other metadata directories: list the topic ids on both sides, and go on
//! with the page of KL952, which has the same commands.

use super::RolloutInstructions;
use super::moved_logs::how_to_reach;
use crate::base::changes::order::{MovedLog, RolloutOrder};
use crate::base::changes::transition::ClusterTransition;
use crate::base::platform::data_loss_on_restart::is_erased_by_restart;
use crate::base::prelude::*;
use crate::base::wording::command::explained;
use crate::base::wording::kafka_steps::{KafkaSteps, tool_sentence, tools_among};
use crate::base::wording::on_disk::MOST_COMMANDS;
use kraftlint_model::storage::disks::{DataDir, Disk};

/// The metadata log has the same topic id in every quorum. BusyBox's grep has no `--exclude-dir`.
const IN_PARTITIONS: &str = "find -H DIR -name partition.metadata ! -path '*/__cluster_metadata-0/*' ! -path '*-stray/*' \
    ! -path '*-delete/*' -exec grep -h topic_id {} + | sort -u";
const IN_METADATA_LOG: &str = "kafka-dump-log.sh --cluster-metadata-decoder --files \"$(ls DIR/__cluster_metadata-0/*.checkpoint \
    DIR/__cluster_metadata-0/*.log | paste -sd, -)\" | grep -o '\"topicId\":\"[^\"]*\"' | sort -u";

impl RolloutInstructions<'_> {
    /// What to do in place of a restart if the order is undecided.
    pub fn compare_directories(&self, cluster: ClusterTransition<'_>) -> Vec<String> {
        let RolloutOrder::Undecided(moved) = self.order else { return Vec::new() };
        let (with_partitions, without): (Vec<_>, Vec<_>) = moved.iter().partition(|log| has_partitions(log));

        let mut lines = Vec::from_iter(self.list_ids(&with_partitions, "metadata directory", IN_PARTITIONS));
        lines.extend(self.list_ids(&without, "metadata log", IN_METADATA_LOG));
        if let Some(first) = lines.first_mut() {
            let has_volumes =
                moved.iter().any(|log| log.from.disk != Disk::Machine || log.to.disk != Disk::Machine);
            *first =
                format!("Stop nothing yet. {first}{}", if has_volumes { how_to_reach(moved) } else { "" });
        }
        lines.extend(ask_cluster(cluster));
        let mut choice = vec![choose_procedure(cluster)];
        choice.extend(about_other_directories(cluster, moved));
        choice.extend(about_kept_directories(moved));
        lines.push(choice.join(" "));
        lines.extend(KafkaSteps::new(cluster, &[], self.order, true).finalize().map(explained));
        lines
    }

    fn list_ids(&self, moved: &[&MovedLog<'_>], what: &str, command: &str) -> Option<String> {
        if moved.is_empty() {
            return None;
        }
        Some(format!(
            "To list the topic ids in each old and each new {what}, run `{command}` as root, with one directory at a \
             time as DIR. {}",
            self.name_directories(moved)
        ))
    }

    fn name_directories(&self, moved: &[&MovedLog<'_>]) -> String {
        let mut nodes_by_move = Groups::default();
        for log in moved {
            nodes_by_move.add((log.from.to_string(), log.to.to_string()), log.new);
        }

        let mut sentences = Vec::new();
        for ((from, to), nodes) in nodes_by_move {
            sentences
                .push(format!("For {}, the old one is {from}, and the new one is {to}.", join_nodes(nodes)));
        }
        if sentences.len() > MOST_COMMANDS {
            sentences.truncate(MOST_COMMANDS);
            sentences.push("Do the same for the other nodes whose directory changes.".to_owned());
        }
        if moved.iter().any(|log| self.has_guessed_names(log)) {
            sentences.push("The name of the Compose project in these is a guess.".to_owned());
        }
        sentences.join(" ")
    }

    fn has_guessed_names(&self, log: &MovedLog<'_>) -> bool {
        self.before.model.has_guessed_name(log.old, &log.from)
            || self.after.model.has_guessed_name(log.new, &log.to)
    }
}

fn has_partitions(log: &MovedLog<'_>) -> bool {
    log.old.is_broker() && log.from.has_partitions && log.to.has_partitions
}

fn ask_cluster(cluster: ClusterTransition<'_>) -> Option<String> {
    let tools = tools_among(&cluster.before.model, cluster.earlier())?;
    let describe = AdminTask::command("topics", "--describe | grep -o 'TopicId: [^[:space:]]*'");
    Some(explained(tool_sentence(&tools, "To list the topic ids of the running cluster,", describe)))
}

fn choose_procedure(cluster: ClusterTransition<'_>) -> String {
    const CHOOSE: &str =
        "Decide which data to keep, and follow the procedure for it in `kraftlint explain KL952`.";
    let erased =
        Vec::from_iter(cluster.earlier().filter(|old| is_erased_by_restart(&cluster.before.model, old)));
    if erased.is_empty() {
        return CHOOSE.to_owned();
    }
    format!(
        "{CHOOSE} No persistent disk has the data of {}, so if you need it, read `kraftlint explain KL974` before you \
         stop anything.",
        join_nodes(&erased)
    )
}

/// A node may have partitions in further directories, which must move together with its metadata log.
fn about_other_directories(cluster: ClusterTransition<'_>, moved: &[MovedLog<'_>]) -> Option<String> {
    let logs: HashMap<NodeRef, &DataDir<'_>> =
        moved.iter().map(|log| (log.old.node_ref, &log.from)).collect();
    let (mut nodes, mut paths) = (Vec::new(), Vec::new());
    for pair in cluster.pairs() {
        let mut lost = cluster.changed_dirs(pair).lost;
        lost.retain(|dir| {
            dir.may_be_persistent() && logs.get(&pair.old.node_ref).is_none_or(|log| log.path != dir.path)
        });
        nodes.extend(lost.first().map(|_| pair.new));
        paths.extend(lost.iter().map(ToString::to_string));
    }
    (!nodes.is_empty()).then(|| {
        format!(
            "On {}, the data in {} stays behind too, so follow it for each directory that changes.",
            join_nodes(nodes),
            join_names(&distinct(paths))
        )
    })
}

fn about_kept_directories(moved: &[MovedLog<'_>]) -> Option<String> {
    let nodes = Vec::from_iter(moved.iter().filter(|log| log.keeps_old_dir).map(|log| log.new));
    (!nodes.is_empty()).then(|| {
        format!(
            "On {}, the old directory stays in use, and Kafka does not start if it finds a metadata log \
             there. So do not copy anything, and first read `kraftlint explain KL953`.",
            join_nodes(nodes)
        )
    })
}
