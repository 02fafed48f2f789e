//! The builtins that change variables or options of the shell, such as `export`, `unset`, `read` and `set`.

use super::state::ShellState;
use super::variables::NewValue;
use crate::script::wrapper::is_variable_name;
use crate::script::{ShellWord, may_expand_to};
use kraftlint_reading::text::{Holes as _, Text};
use kraftlint_reading::words::contains_any;

impl ShellState<'_> {
    /// Applies what a builtin does to the variables. A declaration adds its variables to `assignments`.
    pub(super) fn run_builtin(
        &mut self,
        words: &[ShellWord],
        is_uncertain: bool,
        assignments: &mut Vec<(Text, Text)>,
    ) {
        let Some((first, arguments)) = words.split_first() else { return };
        self.forget_computed_names(words);
        let unsets_functions = || arguments.iter().any(|word| word.text.as_str() == "-f");
        match first.text.as_str() {
            program if is_declaration(program) => self.declare(words, is_uncertain, assignments),
            "set" | "shift" => self.change_arguments(words),
            // A certain `unset` leaves a variable unset, whereas the next arm only makes it unknown.
            "unset" if self.is_unrolling() && !is_uncertain && !unsets_functions() => {
                for name in arguments.iter().filter_map(first_name_in) {
                    self.forget(name);
                    self.names_ever_set.remove(name);
                }
            }
            program @ ("read" | "unset" | "getopts" | "mapfile" | "readarray" | "let") => {
                for word in arguments.iter().map(|word| word.text.as_str()) {
                    // `read -p "Node id: " ID`
                    let is_option_or_prompt = word.starts_with('-') || word.contains(' ');
                    if program == "let" || !is_option_or_prompt {
                        names_in(word).for_each(|name| self.forget(name));
                    }
                }
            }
            // `HOSTS[0]=kafka` assigns an item of an array.
            word if contains_any(word, &["]=", "]+="]) => {
                if let Some(name) = first_name_in(first) {
                    self.forget(name);
                }
            }
            "printf" => {
                if let [option, name, ..] = arguments
                    && option.text.as_str() == "-v"
                {
                    self.set_unknown(name.text.as_str());
                }
            }
            _ => {}
        }
    }

    /// Records the variables of a declaration or `read` that does not run at this point. A later round of a loop may still set them.
    pub(super) fn skip_builtin(&mut self, words: &[ShellWord]) {
        let Some((first, arguments)) = words.split_first() else { return };
        if is_declaration(first.text.as_str()) || first.text.as_str() == "read" {
            for name in arguments.iter().filter_map(first_name_in) {
                self.set_unknown(name);
            }
        }
    }

    /// Applies `set -e`, `set -euo pipefail`, `set -o errexit`, `set -a`, and their forms with `+`.
    pub(super) fn apply_set_options(&mut self, words: &[ShellWord]) {
        let mut words = words.iter().skip(1).map(|word| word.text.as_str());
        while let Some(option) = words.next()
            && option.starts_with(['-', '+'])
            && option != "--"
        {
            let name = if option.contains('o') { words.next() } else { None };
            if name == Some("allexport") || option.contains('a') {
                self.exports_all = option.starts_with('-') && !self.is_conditional();
            }
            if name == Some("errexit") || option.contains('e') {
                self.ends_on_failure = option.starts_with('-');
            }
        }
    }

    /// Forgets each variable that a computed name may refer to, as in `export "$name=$value"`, `export $(cat .env)` or `read "$name"`.
    ///
    /// Only applies if the container's files are followed. `$0` and `$PWD` are kept, and the set of names is no longer known.
    fn forget_computed_names(&mut self, words: &[ShellWord]) {
        // A function is read again when it is called, and then its arguments are known.
        let is_definition = self.is_unrolling() && self.function_depth > 0;
        if self.files.is_none() || is_definition {
            return;
        }
        let Some((first, rest)) = words.split_first() else { return };
        let operands = match (first.text.as_str(), rest) {
            (program, _) if is_declaration(program) || program == "unset" => rest,
            ("printf", [option, name, ..]) if option.text.as_str() == "-v" => std::slice::from_ref(name),
            ("read", [.., name]) => std::slice::from_ref(name),
            _ => return,
        };
        let names = operands.iter().filter_map(|word| word.text.as_str().split(['=', '[']).next());
        for computed in names.filter(|name| name.has_hole()) {
            self.variables
                .retain(|name, _| matches!(name.as_str(), "0" | "PWD") || !may_expand_to(computed, name));
            self.knows_all_names = false;
        }
    }

    /// Applies `export`, `declare`, `typeset`, `local` or `readonly`, and adds the variables with their values to `assignments`.
    fn declare(&mut self, words: &[ShellWord], is_uncertain: bool, assignments: &mut Vec<(Text, Text)>) {
        let Some((first, rest)) = words.split_first() else { return };
        let (options, operands): (Vec<&ShellWord>, Vec<&ShellWord>) =
            rest.iter().partition(|word| word.text.as_str().starts_with(['-', '+']));
        let options: String = options.iter().map(|word| word.text.as_str()).collect();
        let exports = first.text.as_str() == "export" || options.contains('x');
        // What a sourced file declares stays. Such a file differs from a function by its local `BASH_SOURCE`.
        let is_in_function =
            self.locals.as_ref().is_some_and(|locals| locals.iter().all(|local| local.name != "BASH_SOURCE"));
        let is_local = match first.text.as_str() {
            "declare" | "typeset" => is_in_function && !options.contains('g'),
            other => other == "local",
        };
        // Other options, such as `-i` and `-u`, may change what is assigned.
        let may_transform_values = options.contains(|c| !"-agprx".contains(c));
        for word in operands {
            let text = word.text.as_str();
            if may_transform_values {
                // With -n, the value names another variable.
                let name_count = if options.contains('n') { 2 } else { 1 };
                for name in names_in(text).take(name_count) {
                    self.opaque_variables.insert(name.to_owned());
                    self.forget(name);
                }
            }
            if is_local && let Some(name) = first_name_in(word) {
                self.calls.record_local(name);
                self.make_local(name);
                // `local NAME` without a value hides the outer variable.
                if name == text {
                    self.set_unknown(name);
                }
            }
            self.declare_variable(word, exports, is_uncertain, assignments);
        }
    }

    /// Applies one `NAME`, `NAME=value` or `NAME+=value` of a declaration.
    fn declare_variable(
        &mut self,
        word: &ShellWord,
        exports: bool,
        is_uncertain: bool,
        assignments: &mut Vec<(Text, Text)>,
    ) {
        if let Some((written, value)) = word.text.slice().split_once(b'=') {
            let name = written.range(0..written.as_str().trim_end_matches('+').len());
            let appends = name.as_str() != written.as_str();
            let whole = self.assigned_value(name.as_str(), value.to_text(), appends);
            let value = whole.unwrap_or_else(|| Text::hole(value.span()));
            if is_uncertain {
                self.set_unknown(name.as_str());
            } else {
                self.assign(
                    name.as_str(),
                    NewValue { text: &value, is_random: word.has_random_uuid, exported: exports },
                );
            }
            assignments.push((name.to_text(), value));
            return;
        }
        let value = self.variable(word.text.as_str()).map(|variable| variable.text.clone());
        if let Some(variable) = self.variables.get_mut(word.text.as_str()) {
            variable.exported |= exports;
        }
        if let Some(value) = value {
            assignments.push((word.text.clone(), value));
        }
    }
}

pub(super) fn is_declaration(program: &str) -> bool {
    matches!(program, "export" | "declare" | "typeset" | "local" | "readonly")
}

fn first_name_in(word: &ShellWord) -> Option<&str> {
    names_in(word.text.as_str()).next()
}

/// Returns the parts of a text that may name variables.
fn names_in(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').filter(|name| is_variable_name(name))
}
