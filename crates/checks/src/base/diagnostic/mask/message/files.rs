//! What the user's files say about the words of a message: which are secrets, and which are names.

use std::ops::Range;
use std::sync::LazyLock;

use super::vocabulary;
use super::words::{self, MaskPattern, runs};
use crate::base::diagnostic::mask::harmless::is_ordinary;
use crate::base::diagnostic::mask::{is_configuration, merge, of_file, secrets, touching, unknown};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{File, FileEncoding, FileId, Sources, path, stand_in};

/// Shorter words and numbers are in any message.
const SHORTEST_SECRET: usize = 3;

/// A tool has no reason to say a longer number of its own: it is a value.
const LONGEST_NUMBER: usize = 5;

static ACTION: LazyLock<MaskPattern> = LazyLock::new(|| MaskPattern::new(r"(?s)\{\{.*?\}\}"));
static STRING: LazyLock<MaskPattern> = LazyLock::new(|| MaskPattern::new(r#""((?:[^"\\]|\\.)*)"|`([^`]*)`"#));

/// The string after these is written to be read: it is a message, or the name of a template.
static BEFORE_PROSE: LazyLock<MaskPattern> = LazyLock::new(|| {
    MaskPattern::new(r#"(?:fail|required|include|template|define)[ (]+(?:printf?[ (]+)?["`]$"#)
});

/// The lists of files and folders in a kustomization.
static PATHS: LazyLock<MaskPattern> = LazyLock::new(|| {
    MaskPattern::new(r"(?m)^(?:resources|bases|components|crds|transformers):.*(?:\n[ -].*)*")
});

/// All words are in lower case, but those of the pairs.
#[derive(Debug, Default)]
pub(super) struct FileWords {
    /// The words of secrets, and their runs.
    secrets: HashSet<String>,
    /// The words that any finding may show, and their runs.
    names: HashSet<String>,
    /// The words that follow each other in the messages of templates.
    pairs: HashSet<(String, String)>,
    has_long_numbers: bool,
}

impl FileWords {
    /// A tool may quote any value of the files that it has read, so each is a secret unless it is known to be harmless.
    pub(super) fn of_inputs(sources: &Sources, inputs: &[FileId]) -> FileWords {
        let mut found = FileWords::default();
        for file in inputs.iter().map(|file| sources.file(*file)) {
            found.add_names(file.name());
            if is_template(file) {
                found.read_template(file);
            } else {
                found.read(file, true);
            }
        }
        found
    }

    /// A log has offsets and sizes. And it says `kafka` all the time, also if that is somebody's password.
    pub(super) fn beside_log(sources: &Sources) -> FileWords {
        let mut found = FileWords { has_long_numbers: true, ..FileWords::default() };
        for file in sources.ids() {
            found.read(sources.file(file), false);
        }
        let FileWords { secrets, names, .. } = &mut found;
        secrets.retain(|secret| !vocabulary::has(secret) || !names.contains(secret));
        found
    }

    pub(super) fn is_secret(&self, word: &str) -> bool {
        let word = word.to_lowercase();
        let (secret, others): (Vec<&str>, Vec<&str>) =
            runs(&word).partition(|run| self.secrets.contains(*run));
        if self.secrets.contains(&word) || !secret.is_empty() && others.is_empty() {
            return true;
        }
        // The password may be `kafka`, and the file is still `kafka/values.yaml`.
        let is_innocent = |run: &&str| vocabulary::has(run) || self.names.contains(*run);
        !secret.iter().all(is_innocent)
    }

    pub(super) fn has_name(&self, word: &str) -> bool {
        self.names.contains(&word.to_lowercase())
    }

    pub(super) fn has_pair(&self, first: &str, second: &str) -> bool {
        self.pairs.contains(&(first.to_owned(), second.to_owned()))
    }

    /// Is this run of letters and digits a known word, a name or an amount?
    pub(super) fn is_known(&self, run: &str) -> bool {
        let unit = run.trim_start_matches(|c: char| c.is_ascii_digit());
        let digits = run.len() - unit.len();
        if digits > 0 && (unit.is_empty() || unit.len() <= 2 && vocabulary::has(unit)) {
            return self.has_long_numbers || digits <= LONGEST_NUMBER;
        }
        vocabulary::has(run) || self.has_name(run)
    }

    fn read(&mut self, file: &File, doubts_values: bool) {
        if file.encoding() == FileEncoding::InvalidUtf8 && !is_configuration(file) {
            return;
        }
        let text = file.as_str();
        let known = of_file(file);
        let mut doubted = unknown(file);

        for list in PATHS.find(text) {
            doubted.retain(|word| !list.range().contains(&word.start));
        }
        self.add_secrets_in(text, &known);
        if doubts_values && is_configuration(file) {
            let values = doubted.iter().filter(|word| is_value(text, word.start)).cloned();
            self.add_secrets_in(text, &Vec::from_iter(values));
        }

        self.add_names_outside(text, &merge([known, doubted].concat()));
    }

    /// The code of a template is no secret, also under the `data` of a Secret. Its strings may be.
    fn read_template(&mut self, file: &File) {
        let text = file.as_str();
        let mut plain = String::with_capacity(text.len());
        for action in ACTION.find(text) {
            plain.push_str(text.get(plain.len()..action.start()).unwrap_or(""));
            plain.push_str(&self.read_action(action.as_str()));
        }
        plain.push_str(text.get(plain.len()..).unwrap_or(""));

        let known = secrets(&plain);
        self.add_secrets_in(&plain, &known);
        self.add_names_outside(text, &merge([known, unknown(file)].concat()));
    }

    /// Takes the names and the messages of `action`. Returns its other strings in their places, and blanks for the rest.
    fn read_action(&mut self, action: &str) -> String {
        let mut rest = String::with_capacity(action.len());
        for string in STRING.find(action) {
            let code = action.get(rest.len()..string.start()).unwrap_or("");
            self.add_names(code);
            rest.push_str(&" ".repeat(code.len()));

            if BEFORE_PROSE.is_in(code) {
                self.add_prose(string.as_str());
                rest.push_str(&" ".repeat(string.len()));
            } else {
                rest.push_str(string.as_str());
            }
        }
        let code = action.get(rest.len()..).unwrap_or("");
        self.add_names(code);
        rest + &" ".repeat(code.len())
    }

    fn add_prose(&mut self, prose: &str) {
        self.add_names(prose);
        self.pairs.extend(words::of(prose).iter().map(|word| (word.text.to_owned(), word.next.to_owned())));
    }

    fn add_names_outside(&mut self, text: &str, hidden: &[Range<usize>]) {
        for word in words::of(text) {
            if touching(hidden, word.start..word.end()).is_empty() {
                self.add_name(word.text);
            }
        }
    }

    fn add_names(&mut self, text: &str) {
        for word in words::of(text) {
            self.add_name(word.text);
        }
    }

    fn add_name(&mut self, word: &str) {
        if is_ordinary(word) {
            self.names.extend(runs(word).chain([word]).map(str::to_lowercase));
        }
    }

    fn add_secrets_in(&mut self, text: &str, places: &[Range<usize>]) {
        for secret in places.iter().filter_map(|place| text.get(place.clone())) {
            for word in words::of(secret) {
                // A whole block or login may be hidden, with its keys and its class.
                let is_key = word.is_key() && runs(word.text).all(vocabulary::has);
                let is_of_login =
                    word.text.ends_with("LoginModule") || word.previous.ends_with("LoginModule");
                if !is_key && !is_of_login {
                    self.add_secret(&stand_in::text_for_display(word.text));
                }
            }
        }
    }

    fn add_secret(&mut self, word: &str) {
        for part in runs(word).chain([word]) {
            if part.len() >= SHORTEST_SECRET {
                self.secrets.insert(part.to_lowercase());
            }
        }
    }
}

/// A whole chart or overlay may be in a folder `templates`, so the path is not enough.
fn is_template(file: &File) -> bool {
    let is_values = path::file_name(file.name()).starts_with("values");
    file.name().contains("templates/") && !is_values && memchr::memmem::find(file.bytes(), b"{{").is_some()
}

/// Is the word at `start` behind a key or in a list, and not in a comment?
fn is_value(text: &str, start: usize) -> bool {
    // A key is much nearer, and a file may be one long line.
    const NEAR: usize = 200;
    let before = text.get(start.saturating_sub(NEAR)..start).unwrap_or("");
    let line = before.rsplit('\n').next().unwrap_or("").trim_start();
    !line.starts_with('#') && !line.contains(" #") && (line.contains([':', '=']) || line.starts_with("- "))
}
