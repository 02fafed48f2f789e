//! Who formats the storage of a node that is added on a host. Kafka does not start without that.

use crate::base::context::revision::Revision;
use crate::base::prelude::*;
use crate::base::wording::command::argument;
use crate::base::wording::config_form::ConfigForm;
use crate::base::wording::kafka_steps::has_format_step;
use kraftlint_knowledge::script::{self, FormatCall, FormatClusterId, harm};
use kraftlint_model::ScriptFile;
use kraftlint_reading::source::is_makefile;

/// How the storage of an added node gets formatted.
#[derive(PartialEq, Eq)]
pub(super) enum NewNodeFormatting {
    /// Its start, its playbook or another step does it.
    TakenCareOf,
    /// The user runs this script on its host.
    Script(String),
    /// The user follows the command at this file and line. The rest of that file may harm the nodes that run.
    Command(String),
    /// No file shows how.
    Unknown,
}

impl NewNodeFormatting {
    pub(super) fn of_added(after: &Revision, new: &Node) -> NewNodeFormatting {
        let model = &after.model;
        if new.process.is_some() || !new.is_kraft() || has_format_step(new) && new.format_calls.is_empty() {
            return NewNodeFormatting::TakenCareOf;
        }
        let formats = new.likely_formats();
        let Some(format) = formats.first() else { return NewNodeFormatting::Unknown };

        // Only the format commands that a playbook runs, or that start Kafka afterwards, are read.
        if ConfigForm::in_revision(model, new) == ConfigForm::Ansible {
            return NewNodeFormatting::TakenCareOf;
        }
        if new.built_image.is_some() || formats.iter().any(|format| runs_at_each_start(after, new, format)) {
            return NewNodeFormatting::TakenCareOf;
        }

        let (file, line) = after.report.sources.line(format.span);
        let name = after.report.sources.name(file);
        let only_formats = model.scripts.get(file).is_some_and(|script| only_formats(script, name));
        if formats.len() == 1 && only_formats && is_for_own_host(format) {
            return NewNodeFormatting::Script(shown(name));
        }
        NewNodeFormatting::Command(format!("{}:{}", shown(name), line + 1))
    }

    /// What the user does, as a part of a sentence.
    pub(super) fn step(&self) -> Option<String> {
        Some(match self {
            NewNodeFormatting::TakenCareOf => return None,
            NewNodeFormatting::Script(path) => format!("run {path} on the new host to format the storage"),
            NewNodeFormatting::Command(line) => {
                format!("format only the new storage, with the cluster's id and the other options in {line}")
            }
            NewNodeFormatting::Unknown => "format the storage with the cluster's id".to_owned(),
        })
    }
}

fn shown(path: &str) -> String {
    argument(path, "the format script").into_owned()
}

/// Does it format the machine that it runs on, with a fixed id, and without deleting anything first?
fn is_for_own_host(format: &FormatCall) -> bool {
    format.host.is_none()
        && format.removed_folders.is_empty()
        && !matches!(format.cluster_id, Some(FormatClusterId::Random(_)))
}

/// Can the whole script run beside a cluster with data? It formats one node, and reaches no other.
fn only_formats(script: &ScriptFile, name: &str) -> bool {
    let may_harm = |command: &Command| {
        !command.hosts.is_empty()
            || command.is_repeated
            || script::starts_server(command)
            || !harm::removed_folders(command).is_empty()
    };
    script::is_shell_script(name)
        && !is_unit(script)
        && script.actions.format_calls().len() == 1
        && !script.actions.commands.iter().any(may_harm)
}

/// Does everything that starts the node run this command, too?
fn runs_at_each_start(after: &Revision, new: &Node, format: &FormatCall) -> bool {
    // Each target of a makefile runs by itself.
    let Some(own) = after.model.scripts.get(format.span.file) else { return false };
    let is_run = |command: &Command| command.span == format.span && runs_when_needed(own, command);
    if is_makefile(after.report.sources.name(own.file)) || !own.actions.commands.iter().any(is_run) {
        return false;
    }

    let starters = starters(after, new);
    let runs_it = |starter: &&ScriptFile| {
        with_called(after, new, starter).iter().any(|script| script.file == format.span.file)
    };
    !starters.is_empty() && starters.iter().all(runs_it)
}

/// A branch may be for an option such as `--init`, unless its script looks for formatted storage.
fn runs_when_needed(script: &ScriptFile, command: &Command) -> bool {
    !command.is_conditional || script.actions.mentions("meta.properties")
}

/// The units that start the node, or else the scripts.
fn starters<'m>(after: &'m Revision, new: &Node) -> Vec<&'m ScriptFile> {
    let starts_it = |script: &&ScriptFile| match new.starts.as_slice() {
        [] => script.actions.commands.iter().any(script::starts_server),
        starts => starts.iter().any(|start| start.span.file == script.file),
    };
    let units = scripts_near(after, new).filter(|script| is_unit(script));
    let units = Vec::from_iter(units.filter(|unit| with_called(after, new, unit).iter().any(starts_it)));
    if units.is_empty() { scripts_near(after, new).filter(starts_it).collect() } else { units }
}

/// A script, and those that it runs. They have other folders on the host, so only their names count.
fn with_called<'m>(after: &'m Revision, new: &Node, caller: &'m ScriptFile) -> Vec<&'m ScriptFile> {
    let commands = caller.actions.commands.iter().filter(|command| runs_when_needed(caller, command));
    let called = commands.filter_map(script::called_script);
    let names: HashSet<&str> = called.map(|path| path::file_name(path.as_str())).collect();
    let is_called =
        |script: &&ScriptFile| names.contains(path::file_name(after.report.sources.name(script.file)));
    scripts_near(after, new).filter(is_called).chain([caller]).collect()
}

fn scripts_near<'m>(after: &'m Revision, new: &Node) -> impl Iterator<Item = &'m ScriptFile> {
    let is_own = |file: FileId| {
        new.starts.iter().any(|start| start.span.file == file)
            || after.model.is_in_setup_of(after.report.sources.name(file), new)
    };
    Vec::from_iter(after.model.scripts.iter().filter(|script| is_own(script.file))).into_iter()
}

fn is_unit(script: &ScriptFile) -> bool {
    !script.settings.is_empty()
}
