//! Reads the `command` and `entrypoint` of a service, each of which is a list of words or a string to be split.

use crate::compose::field::Field;
use crate::compose::merged_files::RawService;
use crate::compose::project_loader::ProjectLoader;
use crate::compose::values::InterpolatedFile;
use crate::compose::words::{self, CommandStringError};
use crate::compose::{layers, lists};
use crate::container::CommandWords;
use crate::source::Span;
use crate::text::Text;
use crate::yaml::{NodeId, ScalarType};

/// Returns the words of `field`, which is `command` or `entrypoint`.
///
/// The last layer applies, and null removes the command. The earlier layers are still checked for their type.
pub(super) fn read(
    loader: &mut ProjectLoader<'_, '_>,
    service_name: &str,
    raw: &RawService,
    field: Field,
) -> Option<CommandWords> {
    let mut command = None;
    let mut remaining = raw.value_layers(field).peekable();
    while let Some(layer) = remaining.next() {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        // The value of an extended service is ignored if the extending service has the field, too.
        if layers::extending_service_has_field(raw, layer) {
            continue;
        }

        let is_final = remaining.peek().is_none() && !loader.is_partly_merged();
        command = match read_layer(loader, &values, layer.value.node, service_name, field) {
            Ok(words) => words,
            Err(error) => {
                // Compose never splits a command that is overridden.
                if is_final && !values.file.is_template {
                    report_split_error(loader, service_name, error);
                }
                Some(unknown_command(values.span(layer.value.node)))
            }
        };
    }
    command
}

/// Returns the words that one layer gives, or `None` if it removes the command. Fails if a string cannot be split.
fn read_layer(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    node: NodeId,
    service_name: &str,
    field: Field,
) -> Result<Option<CommandWords>, CommandStringError> {
    let span = values.span(node);
    if values.is_null(node) {
        return Ok(None);
    }
    if !loader.spend_entries(values, node) {
        return Ok(Some(unknown_command(span)));
    }

    if values.tree().is_sequence(node) {
        let mut words = Vec::new();
        for item in values.tree().items(node) {
            match values.string(*item) {
                Some(word) => words.push(word),
                None => {
                    lists::refuse_non_string(loader, values, *item, service_name, field);
                    words.push(values.text(*item).unwrap_or_else(|| Text::hole(values.span(*item))));
                }
            }
        }
        return Ok(Some(CommandWords { words, span }));
    }

    // Compose silently drops a date such as `command: 2024-01-01` (`types/command.go`).
    if values.scalar_type(node) == Some(ScalarType::Timestamp) {
        return Ok(None);
    }
    let Some(text) = values.string(node) else {
        if !values.file.is_template {
            let message = format!("`{}` is neither a string nor a list", field.name());
            loader.problems.refuse(span, Some(service_name), message);
        }
        return Ok(Some(unknown_command(span)));
    };
    Ok(Some(CommandWords { words: words::split(text.slice())?, span }))
}

fn report_split_error(loader: &mut ProjectLoader<'_, '_>, service_name: &str, error: CommandStringError) {
    let (span, message) = match error {
        CommandStringError::Unbalanced(span) => (span, "a quote, bracket or backslash is left open"),
        CommandStringError::Parenthesis(span) => (span, "a bracket is outside quotes"),
    };
    loader.problems.refuse(span, Some(service_name), message.to_owned());
}

fn unknown_command(span: Span) -> CommandWords {
    CommandWords { words: vec![Text::hole(span)], span }
}
