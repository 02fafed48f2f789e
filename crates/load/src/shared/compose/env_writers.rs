//! The scripts and pipelines that may write an env file. What they write is only searched as text.

use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_in_name;
use kraftlint_reading::comments;

/// The programs that write to a file among their arguments.
const WRITING: [&str; 7] = ["cp ", "install ", "ln ", "mv ", "perl ", "sed -", "tee "];

/// Whether a file names an env file, and has a command that writes to some file.
pub(crate) fn may_write_env_file(reader: &Reader<'_>, file: FileId) -> bool {
    reader.says(file, &[".env", "env-file", "ENV_FILE"]) && reader.code(file).as_str().lines().any(may_write)
}

fn may_write(line: &str) -> bool {
    let mut targets = line.split('>').skip(1).map(str::trim_start);
    targets.any(|target| !target.is_empty() && !target.starts_with('&') && !target.starts_with("/dev/"))
        || contains_any(line, &WRITING)
}

/// Whether a line has `.env` as the file that it writes, or as a target of make.
fn writes_dotenv(line: &str) -> bool {
    let is_dotenv = |word: &str| path::file_name(word) == ".env";
    let is_redirected = line.split('>').skip(1).any(|rest| words(rest).next().is_some_and(is_dotenv));
    let is_copied = line
        .split(['&', '|', ';'])
        .any(|command| contains_any(command, &WRITING) && words(command).next_back().is_some_and(is_dotenv));
    is_redirected || is_copied || line.starts_with(".env:")
}

/// Whether a line is like `echo TAG=1 >> .env`.
fn prints_assignment(line: &str) -> bool {
    let mut words = words(line.trim_start_matches(['\t', '@']));
    matches!(words.next(), Some("echo" | "printf")) && words.next().is_some_and(|word| word.contains('='))
}

/// The variables that a script may write into an env file: those in its own text, and those of the env files that it names.
pub(crate) struct WrittenVariables {
    values: HashMap<String, Vec<String>>,
    /// The script only prints lines into `.env`, or it names an env file of the repository, such as an example to copy.
    has_known_source: bool,
    /// One of its commands writes `.env`.
    writes_dotenv: bool,
}

impl WrittenVariables {
    /// `None` unless the script in `file` may write an env file.
    pub(crate) fn of(reader: &Reader<'_>, file: FileId) -> Option<WrittenVariables> {
        if !may_write_env_file(reader, file) {
            return None;
        }
        let code = reader.code(file);
        let writing = Vec::from_iter(code.as_str().lines().filter(|line| writes_dotenv(line)));
        let mut written = WrittenVariables {
            values: HashMap::default(),
            has_known_source: writing.iter().all(|line| prints_assignment(line)),
            writes_dotenv: !writing.is_empty(),
        };
        written.add_assignments(code.as_str());

        for word in distinct(words(code.as_str()).filter(|word| by_name::is_env_file(word))) {
            let mut paths =
                path::folders_above(reader.sources.name(file)).map(|folder| path::join(folder, word));
            let Some(content) = paths.find_map(|path| reader.content(&path).ok()) else { continue };
            written.add_assignments(&comments::blank(".env", content.as_str()));
            written.has_known_source = true;
        }
        Some(written)
    }

    fn add_assignments(&mut self, text: &str) {
        for (before, value) in words(text).filter_map(|word| word.split_once('=')) {
            let name = before.rsplit(|c| !is_in_name(c)).next().unwrap_or_default();
            self.values.entry(name.to_owned()).or_default().push(value.to_owned());
        }
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.values.contains_key(name)
    }

    /// Whether the script may give this variable a value in `.env` that is not `is_usual`. An unknown source may have any value.
    pub(crate) fn may_change(&self, name: &str, is_usual: impl Fn(&str) -> bool) -> bool {
        match self.values.get(name) {
            _ if !self.writes_dotenv => false,
            Some(values) => !values.iter().all(|value| is_usual(value)),
            None => !self.has_known_source,
        }
    }
}

fn words(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split(|c: char| c.is_whitespace() || "\"'<>;()".contains(c)).filter(|word| !word.is_empty())
}
