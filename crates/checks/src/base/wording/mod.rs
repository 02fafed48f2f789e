//! Turns platform-independent [`Advice`] into help text for the user's platform, such as Compose or Helm.
//!
//! Rules only say what to change. The modules here know how each platform does that, with one module for each action.
//! [`instructions`] writes the rollout plan of `kraftlint changes`, and [`save_state`] the commands of
//! `kraftlint state`.

mod applier;
mod apply;
pub(crate) mod bitnami;
pub(crate) mod bitnami_keys;
pub(crate) mod command;
pub(crate) mod config_form;
pub(crate) mod container;
pub(crate) mod downgrade;
pub(crate) mod gap_kinds;
pub(crate) mod generated;
pub(crate) mod instructions;
mod kafka_steps;
pub(crate) mod keep_disk;
mod manuals;
pub(crate) mod old_disks;
pub(crate) mod old_place;
pub(crate) mod on_disk;
pub(crate) mod open_port;
pub(crate) mod probe;
pub(crate) mod quorum_kind;
pub(crate) mod repair_page;
mod run_tool;
pub(crate) mod save_state;
pub(crate) mod set_key;
mod stack;
mod start_variables;
mod target;
mod tools;

use crate::base::context::Context;
use crate::base::diagnostic::HelpPart;
use crate::base::finding::Advice;

/// Returns the help text for `advice`, in the terms of the platform that runs the affected node.
pub(crate) fn render_advice(cx: &Context<'_>, advice: &Advice) -> Vec<HelpPart> {
    match advice {
        Advice::Text(text) => vec![HelpPart::Text(text.to_string())],
        Advice::All(parts) => parts.iter().flat_map(|part| render_advice(cx, part)).collect(),
        Advice::Lines(lines) => vec![HelpPart::Lines(lines.clone())],
        Advice::OpenPort(port) => open_port::render_open_port(cx, port),
        Advice::Set(values) => set_key::render_new_values(cx, values),
        Advice::KeepDisk(disk) => render_advice(cx, &keep_disk::keep_disk_advice(cx, disk)),
        Advice::Probe(new) => probe::render_probe_change(cx, new),
        Advice::Run(run) => vec![HelpPart::Text(run_tool::render_tool_run(run))],
        Advice::Apply(node, step) => vec![HelpPart::Text(apply::render_apply_step(cx, *node, *step))],
        Advice::Steps(steps) => {
            vec![HelpPart::Steps(steps.iter().map(|step| HelpPart::join(&render_advice(cx, step))).collect())]
        }
    }
}
