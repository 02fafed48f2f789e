//! Collects the tools that a container runs against a broker, such as `kafka-topics` and `kcat`, with their client settings.

use std::sync::Arc;

use super::view::{ContainerView, InspectedContainer};
use crate::shared::prelude::*;
use crate::shared::programs::tool_settings;
use crate::shared::search::addresses::has_only_loopback_addresses;
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_model::{ToolInvocation, ToolRunner, Topic};

/// The option with which kcat takes a settings file. Kafka's own tools use other options, so this one identifies a call of kcat.
const KCAT_FILE_OPTION: &str = "-F";

/// The settings in the files that tools use, by their path in the container. `None` stands for a file that could not be read.
type SettingsCache = HashMap<String, Option<Arc<KafkaSettings>>>;

/// Returns the tools in the container's command and health check.
///
/// `calls` are the tool calls in the command, `node` is the node that the container runs, and `topics` are the topics that it creates.
/// A node's health check is only included if it passes a settings file, and the image's entrypoint starts the node.
pub(super) fn read(
    reader: &mut Reader<'_>,
    inspected: InspectedContainer<'_>,
    node: Option<&Node>,
    topics: &[Topic],
    mut calls: Vec<BrokerToolCall>,
) -> Vec<ToolInvocation> {
    let process = inspected.container.process;
    let mut own_node_checks = Vec::new();
    if let Some(node) = node {
        // Only the calls that create topics are kept. A node's other calls mostly poll whether it or its peers have started.
        calls.retain(|call| topics.iter().any(|topic| topic.span == call.span));
        if node.entrypoint.is_some() {
            own_node_checks = health_calls_with_settings_file(process);
        }
    } else if let Some(check) = health_script_mentioning(process, "kafka") {
        // A call to `localhost` is skipped, because an unknown image may have a broker of its own.
        calls.extend(check.calls().into_iter().filter(|call| !has_only_loopback_addresses(&call.servers)));
    }

    let mut cache = SettingsCache::default();
    let mut invocations = Vec::with_capacity(calls.len() + own_node_checks.len());
    for call in calls {
        invocations.push(to_invocation(reader, inspected, call, &mut cache));
    }
    for mut call in own_node_checks {
        // The addresses in a node's health check are checked separately, so the call is not followed beyond the first broker.
        call.follows_advertised_addresses = false;
        let invocation = to_invocation(reader, inspected, call, &mut cache);
        invocations.push(ToolInvocation { connects_to_own_node: true, ..invocation });
    }
    invocations
}

/// Returns the calls in the health check that pass a settings file, as in `kafka-topics --list --command-config client.properties`.
fn health_calls_with_settings_file(process: &Process) -> Vec<BrokerToolCall> {
    // The options for such a file, such as `--command-config` and `--producer.config`, all contain "config".
    let Some(check) = health_script_mentioning(process, "config") else { return Vec::new() };
    check.calls().into_iter().filter(|call| call.file.is_some()).collect()
}

/// Returns the script of the health check, if one of its words contains `text`. That test avoids parsing most health checks.
fn health_script_mentioning<'p>(process: &'p Process, text: &str) -> Option<&'p Script> {
    let test = process.health_test.as_ref()?;
    if test.words.iter().any(|word| word.as_str().contains(text)) { process.health_script() } else { None }
}

/// Combines `call` with its client settings, which come from its settings file or else from its command line.
fn to_invocation(
    reader: &mut Reader<'_>,
    inspected: InspectedContainer<'_>,
    mut call: BrokerToolCall,
    cache: &mut SettingsCache,
) -> ToolInvocation {
    let InspectedContainer { container, process_ref, .. } = inspected;

    // Even without `-F`, kcat looks for a settings file, which a mount or a build may provide.
    let may_have_extra_files = !container.process.mounts.is_empty() || container.process.build.is_some();
    if call.file_option == KCAT_FILE_OPTION && may_have_extra_files {
        call.has_no_settings = false;
    }

    let file_settings = call.file.as_ref().and_then(|file| {
        let entry = cache.entry(file.as_str().to_owned());
        entry.or_insert_with_key(|path| read_settings_file(reader, container, &call, path)).clone()
    });
    let settings = file_settings.or_else(|| tool_settings::from_command_line(&call));
    ToolInvocation {
        runner: ToolRunner::Container(process_ref),
        name: None,
        call,
        settings,
        connects_to_own_node: false,
    }
}

/// Reads the settings file of `call`, which is at `path` in the container unless the command writes it first.
fn read_settings_file(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    call: &BrokerToolCall,
    path: &str,
) -> Option<Arc<KafkaSettings>> {
    let text = if call.is_file_written_by_script {
        tool_settings::written_config_file(reader, &container.words, call)?
    } else {
        container.read_file(reader, path)?
    };
    tool_settings::parse_config_file(reader, &text)
}
