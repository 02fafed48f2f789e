//! All commands in scripts, pipelines and containers. Code that asks whether any command does something uses this list, so that a
//! pipeline is treated like a script.

pub use crate::command_origin::Origin;
use crate::inferred::Inferred;
use crate::scripts::Start;
use crate::tables::Model;
use knowledge::script::{Command, Script};

/// All scripts, steps of pipelines and commands of containers, without their messages.
pub fn scripts(model: &Model) -> impl Iterator<Item = (Origin, &Script)> {
    let written = Inferred::of(model).commands.iter().map(|(origin, script)| (*origin, &**script));
    written.chain(model.processes().map(|(_, process)| (Origin::Container, process.actions())))
}

/// Their commands.
pub fn all(model: &Model) -> impl Iterator<Item = &Command> {
    scripts(model).flat_map(|(_, script)| &script.commands)
}

/// Those that start a known Compose project.
pub fn starts(model: &Model) -> impl Iterator<Item = &Start> {
    model.scripts.iter().flat_map(|script| &script.starts).chain(&Inferred::of(model).starts_in_jobs)
}
