//! The functions of a shell that pass their arguments on to Compose, such as `dc() { docker compose "$@"; }`.

use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_in_name;
use kraftlint_knowledge::script;

/// The words that may stand before a command.
const KEYWORDS: [&str; 11] = ["!", "(", "{", "do", "elif", "else", "if", "then", "time", "until", "while"];

/// The functions by their names.
pub(super) struct WrapperFunctions(HashMap<String, Vec<Wrapper>>);

struct Wrapper {
    file: String,
    /// Its call of Compose, without the arguments that it passes on.
    command: String,
}

impl WrapperFunctions {
    pub(super) fn find(reader: &Reader<'_>) -> WrapperFunctions {
        let mut by_name: HashMap<_, Vec<_>> = HashMap::default();
        for call in reader.calls.iter().flat_map(|one| one.compose_calls()) {
            let Some(name) = call.function.clone() else { continue };
            let text = reader.sources.text(call.span);
            if text.split_whitespace().any(is_argument) {
                let wrapper = Wrapper { file: call.command.file.clone(), command: without_arguments(&text) };
                by_name.entry(name).or_default().push(wrapper);
            }
        }
        let mut wrappers = WrapperFunctions(by_name);
        wrappers.add_outer_functions(reader);
        wrappers
    }

    /// Adds those that pass their arguments to an earlier one, such as `prod() { dc -p prod "$@"; }`.
    fn add_outer_functions(&mut self, reader: &Reader<'_>) {
        for command in reader.calls.iter().flat_map(|one| one.routine.commands()) {
            let Some(name) = script::function_of(command).filter(|_| self.0.contains_key(command.program()))
            else {
                continue;
            };
            let (file, text) = (reader.sources.name(command.span.file), reader.sources.text(command.span));
            if self.0.contains_key(name) || !text.split_whitespace().any(is_argument) {
                continue;
            }
            if let Some(command) = self.unwrap_call(&without_arguments(&text), file, true) {
                self.0.insert(name.to_owned(), vec![Wrapper { file: file.to_owned(), command }]);
            }
        }
    }

    /// A quick test for a whole file.
    pub(super) fn may_be_in(&self, text: &str) -> bool {
        !self.0.is_empty() && text.split(|c| !is_in_name(c) && c != '-').any(|word| self.0.contains_key(word))
    }

    /// The call of Compose that a `command` in this `file` stands for. With `has_library`, the function may be in another file.
    pub(super) fn unwrap_call(&self, command: &str, file: &str, has_library: bool) -> Option<String> {
        // A branch of `case` ends in a bracket.
        let is_lead = |word: &&str| KEYWORDS.contains(word) || word.contains('=') || word.ends_with(')');
        let mut words = command.split_whitespace().skip_while(is_lead);
        let namesakes = self.0.get(words.next()?)?;
        let own = namesakes.iter().find(|wrapper| wrapper.file == file);
        let wrapper = own.or(namesakes.first().filter(|_| has_library))?;
        Some(format!("{} {}", wrapper.command, Vec::from_iter(words).join(" ")))
    }
}

fn without_arguments(command: &str) -> String {
    Vec::from_iter(command.split_whitespace().filter(|word| !is_argument(word))).join(" ")
}

/// `"$@"`, `$*` or `"${1}"`.
fn is_argument(word: &str) -> bool {
    let Some(name) = word.trim_matches('"').strip_prefix('$') else { return false };
    name.trim_start_matches('{').starts_with(|c: char| matches!(c, '@' | '*' | '1'..='9'))
}
