//! Turns text from the files into words of a command. What they do not say, the user puts into a variable.

use crate::base::shell_word::quoted;

/// What the user has to know and to supply before the commands run.
#[derive(Debug, Default)]
pub struct StatePreamble {
    /// Whole sentences.
    pub notes: Vec<String>,
    /// The variables that must be set.
    pub blanks: Vec<UserSuppliedValue>,
    /// The end of their names, so that a value for one cluster is not used for another.
    pub(super) suffix: String,
}

/// A value that only the user knows.
#[derive(Debug)]
pub struct UserSuppliedValue {
    /// The name of its variable.
    pub variable: String,
    /// What it is. This has no text from the files, and nothing that a shell expands.
    pub meaning: String,
}

impl StatePreamble {
    pub(super) fn note(&mut self, sentence: impl Into<String>) {
        self.notes.push(sentence.into());
    }

    pub(super) fn variable(&self, name: &str) -> String {
        format!("{name}{}", self.suffix)
    }

    /// The word for a value that the user supplies.
    pub(super) fn ask(&mut self, variable: &str, meaning: &str) -> String {
        let variable = self.variable(variable);
        let word = format!("\"${variable}\"");
        self.blanks.push(UserSuppliedValue { variable, meaning: meaning.to_owned() });
        word
    }

    pub(super) fn name_or_ask(&mut self, name: Option<&str>, variable: &str, meaning: &str) -> String {
        match name {
            Some(name) if is_name(name) => quoted(name).into_owned(),
            _ => self.ask(variable, meaning),
        }
    }

    /// The same for a name that may be different where the files are installed.
    pub(super) fn guess_or_ask(&mut self, name: Option<&str>, variable: &str, meaning: &str) -> String {
        let Some(name) = name.filter(|name| is_name(name)) else { return self.ask(variable, meaning) };
        let variable = self.variable(variable);
        self.note(format!("If your Helm release has other names, export {variable}: {meaning}."));
        format!("\"${{{variable}:-{name}}}\"")
    }
}

/// Can it be the name of an object, or a list of addresses? Quotes alone would not keep a program from
/// taking it for an option.
pub(crate) fn is_name(text: &str) -> bool {
    !text.is_empty()
        && !text.starts_with('-')
        && text.chars().all(|c| c.is_ascii_alphanumeric() || "-_./:,[]".contains(c))
}
