//! Finds the topics that source code sends to or creates, where they are written as string literals or constants.

use super::constants::Constants;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::is_name_character;
use kraftlint_knowledge::neighbour::topic_keys::is_topic_name;

/// Calls whose first argument is the topic of a message.
const SEND_CALLS: [&str; 6] =
    [".send(", ".send_and_wait(", ".produce(", ".Produce(", ".ProduceAsync(", "new ProducerRecord"];

/// Code that builds a topology for Kafka Streams.
const STREAMS_PATTERNS: [&str; 5] =
    ["KStream", "StreamsBuilder", "uilder.stream(", ".stream(\"", ".toStream("];

/// Calls whose first argument is the name of a new topic.
const CREATE_CALLS: [&str; 2] = ["NewTopic(", "TopicBuilder.name("];

/// Returns the topic of each call in `code` that sends a message. A topic whose name is unknown is a hole.
pub(super) fn sent_to(code: &Text) -> Vec<Text> {
    let constants = Constants::parse(code.as_str());
    let creates_records = code.as_str().contains("new ProducerRecord");
    // Other libraries have a `to` as well, as in `tensor.to("cuda")`.
    let streams_call = builds_streams(code.as_str()).then_some(".to(");

    let mut topics = Vec::new();
    for (offset, call) in
        SEND_CALLS.into_iter().chain(streams_call).flat_map(|call| code.as_str().match_indices(call))
    {
        let arguments = from_first_argument(code, offset);
        let first_argument = arguments.as_str().split([',', ')']).next().unwrap_or_default();
        // `.send(record)` names no topic, because `new ProducerRecord` has already done so.
        if creates_records && call == ".send(" && first_argument.to_ascii_lowercase().contains("record") {
            continue;
        }
        topics.push(topic_argument(code, arguments, &constants).unwrap_or(Text::hole(arguments.span())));
    }
    topics
}

/// Returns `true` if `code` uses Kafka Streams, whose `to` sends to a topic.
pub(super) fn builds_streams(code: &str) -> bool {
    contains_any(code, &STREAMS_PATTERNS)
}

/// Returns the topic that gets the limit at `limit_offset`, if the limit is in the call or method chain that creates the topic.
pub(super) fn created_at(code: &Text, limit_offset: usize, constants: &Constants<'_>) -> Option<String> {
    let before = code.as_str().get(..limit_offset)?;
    let call_offset = CREATE_CALLS.iter().filter_map(|call| before.rfind(call)).max()?;
    let between = before.get(call_offset..)?;

    let mut depth = 0;
    for (offset, bracket) in between.match_indices(['(', ')']) {
        depth += if bracket == "(" { 1 } else { -1 };
        // After its closing bracket, the call only continues in a chain such as `TopicBuilder.name("a").config(…)`.
        if depth == 0 && !between.get(offset + 1..)?.trim_start().starts_with('.') {
            return None;
        }
    }
    topic_argument(code, from_first_argument(code, call_offset), constants).map(|name| name.to_string())
}

/// Returns the rest of the code after the first `(` from `call_offset` on.
fn from_first_argument(code: &Text, call_offset: usize) -> Slice<'_> {
    let call = code_from(code, call_offset);
    call.split_once(b'(').map_or(call, |(_, arguments)| arguments.trim())
}

fn code_from(code: &Text, offset: usize) -> Slice<'_> {
    code.slice().range(offset..code.as_str().len()).trim()
}

/// Returns the first of the `arguments`, if it is a topic name in quotes or a constant that holds one.
fn topic_argument(code: &Text, arguments: Slice<'_>, constants: &Constants<'_>) -> Option<Text> {
    let keyword = ["topic=", "name="].into_iter().find(|keyword| arguments.as_str().starts_with(keyword));
    let value = arguments.range(keyword.map_or(0, str::len)..arguments.as_str().len());
    let expression = value.as_str().split([',', ')']).next()?.trim();
    match constants.value_offset(expression) {
        Some(offset) => topic_literal(code_from(code, offset)),
        None => topic_literal(value),
    }
}

/// Returns the quoted topic name at the start of `text`, unless the expression goes on, as in `"orders-" + region`.
fn topic_literal(text: Slice<'_>) -> Option<Text> {
    let content = text.as_str().strip_prefix(['"', '\''])?;
    let (name, after_name) = content.split_at(content.find(|c| !is_name_character(c))?);
    let rest = after_name.strip_prefix(['"', '\''])?.trim_start_matches(' ');
    let ends_expression = rest.is_empty() || rest.starts_with([',', ')', ';', '\r', '\n']);
    (ends_expression && is_topic_name(name)).then(|| text.range(1..1 + name.len()).to_text())
}
