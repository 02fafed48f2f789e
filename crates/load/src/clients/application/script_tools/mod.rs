//! Finds the Kafka tools and applications that are run by scripts outside the containers.

mod host_addresses;
mod location;

use std::sync::Arc;

use super::clients::client_for_file;
use super::expected_failures::expects_tool_failure;
use crate::shared::prelude::*;
use crate::shared::programs::tool_settings;
use crate::shared::search::addresses::has_only_loopback_addresses;
use crate::shared::shell::resolved::stays_in_folder;
use host_addresses::address_used_on_host;
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_model::{ToolInvocation, ToolRunner};
pub(super) use location::paths_in_containers;
use location::{LocationClues, StandaloneScript, find_standalone_scripts};

#[derive(Default)]
pub(super) struct ScriptClients {
    /// A client for each script that certainly connects to `localhost` from the host.
    pub(super) clients: Vec<Client>,
    pub(super) tools: Vec<ToolInvocation>,
}

/// Returns the clients and tools in all scripts that are neither mounted into a container nor built into an image.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> ScriptClients {
    let mut found = ScriptClients::default();
    let scripts = find_standalone_scripts(reader, model);
    if scripts.is_empty() {
        return found;
    }

    let clues = LocationClues::find(reader, model);
    for script in &scripts {
        let calls = script.actions.calls();
        if let Some(bootstrap) = address_used_on_host(script, &calls) {
            found.clients.push(client_for_file(reader, script.file, vec![bootstrap]));
        }
        if !expects_tool_failure(reader.code(script.file).as_str()) {
            found.tools.extend(tool_invocations(reader, &clues, script, calls));
        }
    }
    found
}

/// Describes each of a script's tool `calls`: where it runs, and with which client settings.
fn tool_invocations(
    reader: &mut Reader<'_>,
    clues: &LocationClues,
    script: &StandaloneScript<'_>,
    calls: Vec<BrokerToolCall>,
) -> Vec<ToolInvocation> {
    let script_path = reader.sources.name(script.file).to_owned();
    let (name, folder) = (reader.names.below_root(&script_path), path::parent(&script_path));
    let may_run_in_container = clues.may_run_in_container(reader, script.file, &script_path);
    let mut settings_files = ToolSettingsFiles {
        working_directory: stays_in_folder(script.actions).then_some(folder),
        settings_by_path: HashMap::default(),
    };

    let mut tools = Vec::new();
    for call in calls {
        // A script that addresses a broker by its container name is probably copied into a container.
        let seems_to_run_on_host = || {
            script.starts_containers || (!may_run_in_container && has_only_loopback_addresses(&call.servers))
        };
        // With entries in `/etc/hosts`, the host may resolve container names, so the tool is not checked as running on the host.
        let is_on_host = !clues.may_resolve_container_names(&script_path) && seems_to_run_on_host();
        let runner = ToolRunner::Script { name: name.to_owned(), folder: folder.to_owned(), is_on_host };
        let settings =
            settings_files.settings_for(reader, &call).or_else(|| tool_settings::from_command_line(&call));
        tools.push(ToolInvocation { runner, name: None, call, settings, connects_to_own_node: false });
    }
    tools
}

/// Reads and caches the files that the tools of one script get with an option such as `--command-config`.
struct ToolSettingsFiles<'a> {
    /// The script's folder, or `None` if the script changes to another directory.
    working_directory: Option<&'a str>,
    settings_by_path: HashMap<String, Option<Arc<KafkaSettings>>>,
}

impl ToolSettingsFiles<'_> {
    /// Returns the settings in the file of `call`, if the script writes that file or it is in the repository.
    fn settings_for(&mut self, reader: &mut Reader<'_>, call: &BrokerToolCall) -> Option<Arc<KafkaSettings>> {
        let file = call.file.as_ref()?.as_str();
        let settings = self.settings_by_path.entry(file.to_owned()).or_insert_with(|| {
            let content = if call.is_file_written_by_script {
                tool_settings::written_config_file(reader, &[], call)?
            } else if file.starts_with(['/', '~']) {
                return None;
            } else {
                reader.read_text(&path::join(self.working_directory?, file))?
            };
            tool_settings::parse_config_file(reader, &content)
        });
        settings.clone()
    }
}
