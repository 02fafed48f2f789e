//! Simulates an install script to find the content of the property files with which it formats storage and starts Kafka.

use crate::shared::prelude::*;
use crate::shared::properties::edited;
use kraftlint_knowledge::script::{FormatCall, OriginalFiles, ServerStart, SimulatedDisk, SimulatedFile};

/// A property file after the script's edits, with the commands that use it.
pub(super) struct InstalledConfig {
    /// The path on the simulated disk.
    pub(super) path: String,
    pub(super) file: SimulatedFile,
    pub(super) start: Option<ServerStart>,
    pub(super) formats: Vec<FormatCall>,
    /// The value of `log.dirs` when the last of the `formats` ran.
    pub(super) formatted_dirs: Option<Box<Text>>,
}

/// A format command, with the state of its property file when it ran.
struct ExecutedFormat {
    config_path: String,
    call: FormatCall,
    log_dirs: Option<Box<Text>>,
}

/// Returns the files with which `script` starts Kafka. If it starts no server, returns the final state of the files that it formats with.
///
/// Returns `None` if a file is unknown, if a command runs on another host, or if it is unclear which nodes the script sets up.
pub(super) fn simulate(
    script: &Script,
    formats: Vec<FormatCall>,
    disk: &mut SimulatedDisk,
    original: &mut OriginalFiles<'_>,
) -> Option<Vec<InstalledConfig>> {
    let mut configs: Vec<InstalledConfig> = Vec::new();
    let mut executed_formats = Vec::new();
    let mut formats = formats.into_iter().peekable();
    for (index, command) in script.commands.iter().enumerate() {
        disk.run(script.commands.get(..=index)?, original);
        if let Some(format) = formats.next_if(|format| format.span == command.span) {
            executed_formats.push(execute_format(format, disk, original)?);
            continue;
        }

        let Some(start) = script::server_start(command) else { continue };
        if start.host.is_some() {
            return None;
        }
        let config_argument = start.config.as_ref()?.as_str();
        if starts_sample_by_mistake(config_argument, &executed_formats, disk) {
            continue;
        }

        let (path, file) = (disk.resolve_path(config_argument), disk.read(config_argument, original)?);
        // A second start with the same file may be another node, or a restart.
        if configs.iter().any(|earlier| earlier.path == path) {
            return None;
        }
        configs.push(InstalledConfig {
            path,
            file,
            start: Some(start),
            formats: Vec::new(),
            formatted_dirs: None,
        });
    }

    // The branches of `case $1 in start) … configure) …` may run in any order, so an edit below a start may also precede it.
    let has_conditional_start =
        script.commands.iter().any(|command| command.is_conditional && script::starts_server(command));
    if has_conditional_start && !configs.iter().all(|config| is_unchanged_since_start(config, disk, original))
    {
        return None;
    }
    attach_formats(configs, executed_formats, disk, original)
}

/// Returns `None` if `call` runs on another host or names no property file.
fn execute_format(
    call: FormatCall,
    disk: &mut SimulatedDisk,
    original: &mut OriginalFiles<'_>,
) -> Option<ExecutedFormat> {
    if call.host.is_some() {
        return None;
    }
    let config_argument = call.config.as_ref()?.as_str();
    let log_dirs = disk.read(config_argument, original).as_ref().and_then(edited::log_dirs);
    Some(ExecutedFormat { config_path: disk.resolve_path(config_argument), call, log_dirs })
}

/// Returns `true` if `started` is the untouched `config/server.properties`, although the script has written and formatted another file.
///
/// That other file defines the node, and KL620 reports the start command.
fn starts_sample_by_mistake(started: &str, formats: &[ExecutedFormat], disk: &SimulatedDisk) -> bool {
    let [ExecutedFormat { config_path: formatted, .. }] = formats else { return false };
    started.ends_with("config/server.properties")
        && !disk.was_written(started)
        && disk.was_written(formatted)
        && !script::may_be_same(formatted, started)
}

/// Returns `true` if the file of `config` is known to have the same content now as when Kafka was started with it.
fn is_unchanged_since_start(
    config: &InstalledConfig,
    disk: &mut SimulatedDisk,
    original: &mut OriginalFiles<'_>,
) -> bool {
    let Some(argument) = config.start.as_ref().and_then(|start| start.config.as_ref()) else { return false };
    disk.read(argument.as_str(), original)
        .is_some_and(|current| current.text.as_str() == config.file.text.as_str())
}

/// Adds each of `formats` to the config that it uses. If no config was started, creates one for each formatted file.
///
/// Returns `None` if the script starts some files but formats with another, or if a formatted file is unknown.
fn attach_formats(
    mut configs: Vec<InstalledConfig>,
    formats: Vec<ExecutedFormat>,
    disk: &mut SimulatedDisk,
    original: &mut OriginalFiles<'_>,
) -> Option<Vec<InstalledConfig>> {
    let starts_server = !configs.is_empty();
    for ExecutedFormat { config_path: path, call, log_dirs: formatted_dirs } in formats {
        match configs.iter_mut().find(|config| config.path == path) {
            Some(config) => {
                config.formats.push(call);
                config.formatted_dirs = formatted_dirs;
            }
            None if starts_server => return None,
            None => {
                let file = disk.read(call.config.as_ref()?.as_str(), original)?;
                configs.push(InstalledConfig {
                    path,
                    file,
                    start: None,
                    formats: vec![call],
                    formatted_dirs,
                });
            }
        }
    }
    Some(configs)
}
