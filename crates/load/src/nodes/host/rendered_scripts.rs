//! The topics and tools in the scripts and commands that were filled in for a host.

use super::script_files;
use crate::shared::files::rendered::HostScript;
use crate::shared::prelude::*;
use crate::shared::programs::tool_settings;
use crate::shared::shell::command_kinds::ClusterCommands;
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_model::{ToolInvocation, ToolRunner, Topic};

pub(super) fn read(reader: &mut Reader<'_>, model: &mut Model, scripts: &[HostScript]) {
    for script in scripts {
        let commands = ClusterCommands::of(&reader.script(script.file));
        model
            .topics
            .extend(commands.topics.iter().filter_map(|topic| Topic::of(topic, &script.folder, None)));
        model.tools.extend(commands.calls.into_iter().map(|call| tool(reader, script, call)));

        // The rules about the form of a script do not apply to a task, which may have no shell.
        let is_file = script.task.is_none();
        model.scripts.push(script_files::read(reader, script.file, Vec::new(), is_file));
    }
}

fn tool(reader: &mut Reader<'_>, script: &HostScript, mut call: BrokerToolCall) -> ToolInvocation {
    call.is_plain &= !script.may_fail;
    let settings = match call.file.as_ref().and_then(|path| script.files.get(path.as_str())) {
        _ if script.may_fail || call.is_written => None,
        Some(text) => tool_settings::read(reader, text),
        None => tool_settings::of_options(&call),
    };

    let name = reader.names.below_root(reader.sources.name(script.file)).to_owned();
    let runner = ToolRunner::Script { name, folder: script.folder.clone(), is_on_host: false };
    ToolInvocation { runner, name: None, call, settings, asks_own_node: false }
}
