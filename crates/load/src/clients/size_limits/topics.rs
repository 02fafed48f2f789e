//! The topics that source code sends to or creates, as far as it has their plain names.

use super::constants::Constants;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::is_in_name;
use kraftlint_knowledge::neighbour::topic_keys::is_topic_name;

/// Calls whose first argument is the topic of a message.
const SENDING: [&str; 6] =
    [".send(", ".send_and_wait(", ".produce(", ".Produce(", ".ProduceAsync(", "new ProducerRecord"];

/// The same for a new topic.
const CREATING: [&str; 2] = ["NewTopic(", "TopicBuilder.name("];

/// Other topics are holes.
pub(super) fn sent_to(code: &Text) -> Vec<Text> {
    let constants = Constants::of(code.as_str());
    let has_records = code.as_str().contains("new ProducerRecord");

    let mut topics = Vec::new();
    for (at, call) in SENDING.iter().flat_map(|call| code.as_str().match_indices(call)) {
        let arguments = arguments(code, at);
        let first = arguments.as_str().split([',', ')']).next().unwrap_or_default();
        let is_record = has_records && call == ".send(" && first.to_ascii_lowercase().contains("record");
        if !is_record {
            topics.push(first_name(code, arguments, &constants).unwrap_or(Text::hole(arguments.span())));
        }
    }
    topics
}

/// The topic that gets the limit at this byte, if the call that creates it is still open there.
pub(super) fn created_at(code: &Text, limit: usize, constants: &Constants<'_>) -> Option<String> {
    let before = code.as_str().get(..limit)?;
    let at = CREATING.iter().filter_map(|call| before.rfind(call)).max()?;
    let between = before.get(at..)?;

    let mut depth = 0;
    for (at, bracket) in between.match_indices(['(', ')']) {
        depth += if bracket == "(" { 1 } else { -1 };
        if depth == 0 && !between.get(at + 1..)?.trim_start().starts_with('.') {
            return None;
        }
    }
    first_name(code, arguments(code, at), constants).map(|name| name.to_string())
}

/// The text after the next `(`.
fn arguments(code: &Text, call: usize) -> Slice<'_> {
    let rest = rest(code, call);
    rest.split_once(b'(').map_or(rest, |(_, inside)| inside.trim())
}

fn rest(code: &Text, start: usize) -> Slice<'_> {
    code.slice().range(start..code.as_str().len()).trim()
}

/// The first argument, if it is a name in quotes or a constant for one.
fn first_name(code: &Text, arguments: Slice<'_>, constants: &Constants<'_>) -> Option<Text> {
    let label = ["topic=", "name="].into_iter().find(|label| arguments.as_str().starts_with(label));
    let first = arguments.range(label.map_or(0, str::len)..arguments.as_str().len());
    let word = first.as_str().split([',', ')']).next()?.trim();
    match constants.start_of(word) {
        Some(start) => quoted(rest(code, start)),
        None => quoted(first),
    }
}

fn quoted(text: Slice<'_>) -> Option<Text> {
    let inside = text.as_str().strip_prefix(['"', '\''])?;
    let (name, after) = inside.split_at(inside.find(|sign| !is_in_name(sign))?);
    let next = after.strip_prefix(['"', '\''])?.trim_start_matches(' ');
    let is_whole = next.is_empty() || next.starts_with([',', ')', ';', '\r', '\n']);
    (is_whole && is_topic_name(name)).then(|| text.range(1..1 + name.len()).to_text())
}
