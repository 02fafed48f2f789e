//! Finds the calls of `kafka-storage format` in a script, and what the commands around them mean for each call.

use super::{Command, FormatCall, FormatClusterId, Script, harm, is_successful_end, kafka_tools};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// The number of removed folders beyond which they are replaced by one unknown folder, because each call gets a copy of the list.
const MAX_REMOVED_FOLDERS: usize = 16;

impl Script {
    /// Returns the calls of `kafka-storage format`.
    pub fn format_calls(&self) -> Vec<FormatCall> {
        let mentions_meta_properties = self.mentions("meta.properties");
        let mut uuid_calls: Vec<&Command> =
            self.commands.iter().filter(|command| command.has_word("random-uuid")).collect();
        uuid_calls.order_by_key(|call| (call.span.file, call.span.start));
        let last_command = self.commands.last().map(|command| command.span);

        let mut formats = Vec::new();
        let mut removed: Vec<Text> = Vec::new();
        let mut may_have_exited = false;
        for command in &self.commands {
            // After `[ -f meta.properties ] && exit 0`, later commands may not run.
            may_have_exited |= command.is_conditional && is_successful_end(command);
            removed.extend(harm::removed_folders(command));
            if removed.len() > MAX_REMOVED_FOLDERS {
                removed = vec![Text::hole(command.span)];
            }
            let Some(format) = kafka_tools::parse_format_call(command) else { continue };
            let always_runs = !command.is_conditional && !may_have_exited;
            // The last command decides the exit status of the script, so its failure always counts.
            let is_failure_ignored = !command.stops_on_failure && last_command != Some(command.span);
            let repeats_with_random_id = matches!(
                format.cluster_id,
                Some(FormatClusterId::Random(id)) if generates_several_ids(id, &uuid_calls)
            );
            formats.push(FormatCall {
                mentions_meta_properties,
                removed_folders: removed.clone(),
                must_succeed: command.stops_on_failure && always_runs && removed.is_empty(),
                is_optional: !always_runs || is_failure_ignored,
                repeats_with_random_id,
                ..format
            });
        }

        clear_repeats_among_several_commands(&mut formats);
        formats
    }
}

/// Clears [`FormatCall::repeats_with_random_id`] if the `formats` come from several commands of the script.
///
/// A random id for several different format commands is taken to be the id of a whole cluster.
fn clear_repeats_among_several_commands(formats: &mut [FormatCall]) {
    let first_span = formats.first().map(|format| format.span);
    if formats.iter().any(|format| Some(format.span) != first_span) {
        for format in formats {
            format.repeats_with_random_id = false;
        }
    }
}

/// Returns `true` if `random-uuid` runs more than once within the span `id`. The `uuid_calls` must be sorted by position.
fn generates_several_ids(id: Span, uuid_calls: &[&Command]) -> bool {
    let first = uuid_calls.partition_point(|call| (call.span.file, call.span.start) < (id.file, id.start));
    let mut calls = uuid_calls.iter().skip(first).take_while(|call| id.contains(call.span));
    calls.next().is_some_and(|call| call.is_repeated || calls.next().is_some())
}
