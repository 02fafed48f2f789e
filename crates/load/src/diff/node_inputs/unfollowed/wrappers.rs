//! Finds and expands the shell functions that pass their arguments on to Compose, such as `dc() { docker compose "$@"; }`.

use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_variable_name_char;

/// The shell keywords that may precede a command.
const KEYWORDS: [&str; 11] = ["!", "(", "{", "do", "elif", "else", "if", "then", "time", "until", "while"];

/// Which wrapper functions a file can call.
#[derive(Clone, Copy)]
pub(super) enum WrapperScope {
    SameFile,
    /// The file may have sourced the function from any other file.
    AnyFile,
}

/// The wrapper functions, by name. Several files may define the same name.
pub(super) struct WrapperFunctions(HashMap<String, Vec<Wrapper>>);

struct Wrapper {
    file: String,
    /// The Compose command that the function runs, without the arguments that it passes on.
    command: String,
}

impl WrapperFunctions {
    pub(super) fn find(reader: &Reader<'_>) -> WrapperFunctions {
        let mut wrappers = WrapperFunctions(HashMap::default());
        for call in reader.calls.iter().flat_map(|calls| calls.compose_calls()) {
            let Some(name) = call.function.clone() else { continue };
            let text = reader.sources.text(call.span);
            if passes_arguments_on(&text) {
                let wrapper =
                    Wrapper { file: call.command.file.clone(), command: strip_positional_parameters(&text) };
                wrappers.0.entry(name).or_default().push(wrapper);
            }
        }
        wrappers.add_indirect_wrappers(reader);
        wrappers
    }

    /// Adds the functions that pass their arguments on to a known wrapper, such as `prod() { dc -p prod "$@"; }`.
    fn add_indirect_wrappers(&mut self, reader: &Reader<'_>) {
        for command in reader.calls.iter().flat_map(|calls| calls.routine.commands()) {
            let Some(name) = script::function_of(command) else { continue };
            let calls_wrapper = self.0.contains_key(command.program());
            if !calls_wrapper || self.0.contains_key(name) {
                continue;
            }

            let file = reader.sources.name(command.span.file);
            let text = reader.sources.text(command.span);
            if passes_arguments_on(&text)
                && let Some(expanded) =
                    self.expand_call(&strip_positional_parameters(&text), file, WrapperScope::AnyFile)
            {
                self.0.insert(name.to_owned(), vec![Wrapper { file: file.to_owned(), command: expanded }]);
            }
        }
    }

    /// Returns `true` if `text` mentions the name of a wrapper. This is fast enough for whole files.
    pub(super) fn may_be_called_in(&self, text: &str) -> bool {
        !self.0.is_empty()
            && text.split(|c| !is_variable_name_char(c) && c != '-').any(|word| self.0.contains_key(word))
    }

    /// Returns the Compose command that a `command` in `file` stands for, or `None` if it calls no wrapper in `scope`.
    pub(super) fn expand_call(&self, command: &str, file: &str, scope: WrapperScope) -> Option<String> {
        let mut words = command.split_whitespace().skip_while(|word| precedes_command(word));
        let definitions = self.0.get(words.next()?)?;
        let local_definition = definitions.iter().find(|wrapper| wrapper.file == file);
        let wrapper = match scope {
            WrapperScope::SameFile => local_definition?,
            WrapperScope::AnyFile => local_definition.or(definitions.first())?,
        };
        Some(format!("{} {}", wrapper.command, Vec::from_iter(words).join(" ")))
    }
}

/// Returns `true` for a keyword, a variable assignment, or the pattern of a `case` branch such as `start)`.
fn precedes_command(word: &str) -> bool {
    KEYWORDS.contains(&word) || word.contains('=') || word.ends_with(')')
}

fn passes_arguments_on(command: &str) -> bool {
    command.split_whitespace().any(is_positional_parameter)
}

fn strip_positional_parameters(command: &str) -> String {
    Vec::from_iter(command.split_whitespace().filter(|word| !is_positional_parameter(word))).join(" ")
}

/// Returns `true` for a word such as `"$@"`, `$*` or `"${1}"`.
fn is_positional_parameter(word: &str) -> bool {
    let Some(name) = word.trim_matches('"').strip_prefix('$') else { return false };
    name.trim_start_matches('{').starts_with(|c: char| matches!(c, '@' | '*' | '1'..='9'))
}
