//! Reads the scripts and task commands that Ansible renders for a host, with their topics and their calls of Kafka's tools.

use super::script_files::{self, ScriptSubject};
use crate::shared::files::rendered::HostScript;
use crate::shared::prelude::*;
use crate::shared::programs::tool_settings;
use crate::shared::shell::command_kinds::ClusterCommands;
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_model::{ToolInvocation, ToolRunner, Topic};

/// Adds `scripts`, the topics that they create and the tools that they call to the model.
pub(super) fn read(reader: &mut Reader<'_>, model: &mut Model, scripts: &[HostScript]) {
    for script in scripts {
        let commands = ClusterCommands::from_script(&reader.script(script.file));
        model.topics.extend(
            commands.topics.iter().filter_map(|topic| Topic::from_command(topic, &script.folder, None)),
        );
        model.tools.extend(commands.calls.into_iter().map(|call| tool_invocation(reader, script, call)));

        // The rules about shell syntax do not apply to a task, whose command may run without a shell.
        let subject = if script.task.is_none() { ScriptSubject::Kafka } else { ScriptSubject::Other };
        model.scripts.push(script_files::read(reader, script.file, Vec::new(), subject));
    }
}

/// Describes a `call` in `script`, with the client settings from the tool's config file or options.
///
/// The settings are left unknown if the task may fail, or if the script writes the config file itself.
fn tool_invocation(reader: &mut Reader<'_>, script: &HostScript, mut call: BrokerToolCall) -> ToolInvocation {
    // A task that may fail can use wrong settings on purpose, for example to test that authentication is enforced.
    call.has_no_settings &= !script.may_fail;
    let settings = if script.may_fail || call.is_file_written_by_script {
        None
    } else if let Some(text) = call.file.as_ref().and_then(|path| script.files.get(path.as_str())) {
        tool_settings::parse_config_file(reader, text)
    } else {
        tool_settings::from_command_line(&call)
    };

    let name = reader.names.below_root(reader.sources.name(script.file)).to_owned();
    let runner = ToolRunner::Script { name, folder: script.folder.clone(), is_on_host: false };
    ToolInvocation { runner, name: None, call, settings, connects_to_own_node: false }
}
