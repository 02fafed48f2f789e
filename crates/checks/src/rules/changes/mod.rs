//! Rules about changes: what happens to a running cluster when it goes from an earlier revision of its files to a later
//! one.
//!
//! Each rule has a file or a folder, and [`node_id_changed`] is a good one to read first. A rule's `check` gets one
//! cluster in both revisions as a `OneChange`. Most rules compare one node at a time, as a `NodePair` of `old` and
//! `new`. A deleted cluster has no later revision, so [`data_left_behind`] gets all clusters as a `WholeChange`.
//!
//! Modules that several rules use:
//!
//! - [`advice`], [`save_data`] and [`undo`] have shared help text.
//! - [`cluster_ids`], [`kept_disk`], [`quorum`] and [`values`] look up facts about a node.
//! - [`merge_findings`] reports a change to all nodes only once.
//! - [`repairs`] distinguishes the correction of a wrong id or voter list from a change that breaks a healthy node.
//! - [`rollout`] orders the restarts, and simulates them.
//!
//! A rule does not need to check whether following its advice could destroy data. `run/passes/changes/` does that.

pub(super) mod advice;
mod authorizer_turned_on;
mod broker_removed;
mod clients_locked_out;
pub(crate) mod cluster_id_changed;
mod cluster_ids;
mod data_directory_changed;
mod data_left_behind;
pub(crate) mod erases_data;
pub(crate) mod fault_repaired;
mod image_family_changed;
mod kept_disk;
pub(crate) mod kept_volumes;
mod listener_changed;
mod merge_findings;
mod metadata_log_moved;
mod new_directory;
pub(crate) mod no_effect;
mod node_id_changed;
pub(super) mod quorum;
mod quorum_kind_changed;
mod release_lowered;
mod repairs;
mod restart_stops_topics;
pub(super) mod retention_lowered;
pub(crate) mod rollout;
pub(crate) mod save_data;
mod undo;
pub(super) mod values;
mod voters_changed;
mod writes_refused;
mod zookeeper_dropped;

use crate::base::check::*;

pub(crate) const CHECKS: &[Check] = &[
    change(node_id_changed::check, &[KL950]),
    change(cluster_id_changed::check, &[KL951]),
    change(data_directory_changed::check, &[KL952]),
    change(metadata_log_moved::check, &[KL953]),
    change(new_directory::check, &[KL954]),
    change(image_family_changed::check, &[KL955]),
    change(voters_changed::check, &[KL956]),
    change(quorum_kind_changed::check, &[KL957]),
    change(broker_removed::check, &[KL958]),
    change(zookeeper_dropped::check, &[KL959]),
    change(release_lowered::check, &[KL960]),
    change(listener_changed::check, &[KL961]),
    change(retention_lowered::check, &[KL962]),
    change(writes_refused::check, &[KL963]),
    change(authorizer_turned_on::check, &[KL964]),
    change(no_effect::check, &[KL965]),
    revisions(data_left_behind::check, &[KL970]),
    change(clients_locked_out::check, &[KL972]),
    change(clients_locked_out::passwords_shifted::check, &[KL972]),
    change(restart_stops_topics::check, &[KL973]),
    change(erases_data::restart::check, &[KL974]),
    change(erases_data::command::check, &[KL974]),
    change(erases_data::deploy::check, &[KL962, KL974]),
    change(fault_repaired::check, &[KL975]),
];
