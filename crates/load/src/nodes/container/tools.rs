//! The tools that a container runs against a broker, with the settings in their files.

use std::sync::Arc;

use super::files::text_at;
use super::view::ContainerView;
use crate::shared::prelude::*;
use crate::shared::programs::tool_settings;
use crate::shared::search::addresses::is_local;
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_model::{ToolInvocation, ToolRunner, Topic};

/// `calls`: those in the command of the container. `node`, `topics`: what it runs and creates.
pub(super) fn of(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    at: ProcessRef,
    node: Option<&Node>,
    topics: &[Topic],
    mut calls: Vec<BrokerToolCall>,
) -> Vec<ToolInvocation> {
    let process = container.process;
    let mut checks = Vec::new();
    if let Some(node) = node {
        // A node that runs other tools mostly looks whether it has started, or what the other nodes do.
        calls.retain(|call| topics.iter().any(|topic| topic.span == call.span));
        let test = process.health_test.as_ref().filter(|test| {
            node.entry.is_some() && test.words.iter().any(|word| word.as_str().contains("config"))
        });
        checks.extend(
            test.and_then(|_| process.health_script())
                .into_iter()
                .flat_map(Script::calls)
                .filter(|call| call.file.is_some()),
        );
    } else if process
        .health_test
        .iter()
        .flat_map(|test| &test.words)
        .any(|word| word.as_str().contains("kafka"))
        && let Some(test) = process.health_script()
    {
        // An unknown image may have a broker of its own.
        let is_for_others = |call: &BrokerToolCall| !is_local(&call.servers);
        calls.extend(test.calls().into_iter().filter(is_for_others));
    }
    let mut known: HashMap<String, Option<Arc<KafkaSettings>>> = HashMap::default();
    let all = calls.into_iter().map(|call| (call, false)).chain(checks.into_iter().map(|call| (call, true)));
    let tools = all.map(|(mut call, is_check)| {
        call.goes_on &= !is_check;
        // kcat also finds a file with settings by itself.
        call.is_plain &= call.file_option != "-F" || process.mounts.is_empty() && process.build.is_none();
        let settings = call.file.as_ref().and_then(|file| {
            let read = |path: &String| {
                let text = match call.is_written {
                    true => tool_settings::written(reader, &container.words, &call),
                    false => text_at(reader, container, path),
                };
                tool_settings::read(reader, &text?)
            };
            known.entry(file.as_str().to_owned()).or_insert_with_key(read).clone()
        });
        let settings = settings.or_else(|| tool_settings::of_options(&call));
        ToolInvocation {
            runner: ToolRunner::Container(at),
            name: None,
            call,
            settings,
            asks_own_node: is_check,
        }
    });
    tools.collect()
}
