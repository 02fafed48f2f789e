//! Builds every `kraftlint …` command that kraftlint suggests in its output.
//!
//! Each command works when it is pasted in the same folder: it repeats the paths and options of this run that it needs, is quoted for
//! `sh`, and contains no secret.

pub(crate) mod helps;
mod variables;

use std::fmt;

use kraftlint_checks::save_state::quoted;
use kraftlint_reading::source::fs;

/// What an option is for. A command that takes one kind also takes those above it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum OptionPurpose {
    /// Which files are read, and how.
    Reading,
    /// The saved state of the clusters.
    State,
    /// Which findings count.
    Rules,
    /// The earlier files to compare with.
    Comparison,
    /// `--tracked`
    Commit,
}

#[derive(Debug, Clone)]
struct Argument {
    purpose: OptionPurpose,
    name: &'static str,
    value: Option<String>,
}

/// How kraftlint was started, without the options for output and fixes.
#[derive(Debug, Clone, Default)]
pub(crate) struct Invocation {
    options: Vec<Argument>,
    paths: Vec<String>,
    /// The names of `--env` whose values may be secrets.
    withheld: Vec<String>,
    /// An option or the settings name a baseline.
    pub(crate) has_baseline: bool,
}

/// A command to paste. In a sentence, it shows in backticks and with what it lacks.
pub(crate) struct SuggestedCommand {
    pub(crate) line: String,
    /// What the user has to add: `the same --env for PASSWORD`.
    pub(crate) lacks: Option<String>,
}

impl Invocation {
    /// Adds the option `name` once for each of `values`.
    pub(crate) fn add(
        &mut self,
        purpose: OptionPurpose,
        name: &'static str,
        values: impl IntoIterator<Item = impl Into<String>>,
    ) {
        self.options.extend(values.into_iter().map(|value| Argument {
            purpose,
            name,
            value: Some(value.into()),
        }));
    }

    pub(crate) fn add_flag(&mut self, purpose: OptionPurpose, name: &'static str, is_set: bool) {
        self.options.extend(is_set.then_some(Argument { purpose, name, value: None }));
    }

    pub(crate) fn add_variable(&mut self, name: &str, value: &str) {
        if variables::may_be_printed(name, value) {
            self.add(OptionPurpose::Reading, "--env", [format!("{name}={value}")]);
        } else {
            self.withheld.push(name.to_owned());
        }
    }

    /// The same options for other paths.
    pub(crate) fn with_paths(&self, paths: &[String]) -> Invocation {
        Invocation { paths: paths.to_vec(), ..self.clone() }
    }

    pub(crate) fn without(&self, names: &[&str]) -> Invocation {
        let mut rest = self.clone();
        rest.options.retain(|option| !names.contains(&option.name));
        rest
    }

    pub(crate) fn has(&self, purpose: OptionPurpose) -> bool {
        self.options.iter().any(|option| option.purpose == purpose)
    }

    pub(crate) fn disregards_comments(&self) -> bool {
        self.options.iter().any(|option| option.name == "--no-ignore-comments")
    }

    pub(crate) fn value_of(&self, name: &str) -> Option<&str> {
        self.options.iter().find(|option| option.name == name)?.value.as_deref()
    }

    /// The command that begins with the words `start`. An option among them replaces that of this run.
    pub(crate) fn command(&self, start: &[&str]) -> SuggestedCommand {
        let mut words = vec!["kraftlint".to_owned()];
        words.extend(start.iter().map(|word| shell_word(word)));

        let proof = self.proof_of_command(start);
        words.extend(proof.map(str::to_owned));

        let widest = widest_purpose(start.first().copied());
        let is_kept = |option: &&Argument| Some(option.purpose) <= widest && !start.contains(&option.name);
        words.extend(self.options.iter().filter(is_kept).map(Argument::typed));
        if proof != Some(".") {
            words.extend(self.paths.iter().map(|path| typed_path(path)));
        }
        SuggestedCommand { line: words.join(" "), lacks: widest.and(self.lacks()) }
    }

    /// The check that accepts the findings of `rules` about this change, and no others.
    pub(crate) fn accept(&self, rules: &str) -> SuggestedCommand {
        let mut check = self.without(&["--tracked", "--extend-select"]);
        if !check.has(OptionPurpose::Comparison) {
            check.add(OptionPurpose::Comparison, "--since", ["HEAD"]);
        }
        check.command(&["--add-ignore=REASON", "--select", rules])
    }

    /// What shows that `start` is a command, if a file or folder has the same name.
    fn proof_of_command(&self, start: &[&str]) -> Option<&'static str> {
        match start {
            ["changes"] if !self.has(OptionPurpose::Comparison) && fs::exists("changes") => {
                Some("--since HEAD")
            }
            ["state"] if self.paths.iter().all(|path| path == ".") && fs::exists("state") => Some("."),
            _ => None,
        }
    }

    fn lacks(&self) -> Option<String> {
        let mut needs = Vec::new();
        if !self.withheld.is_empty() {
            needs.push(format!("the same --env for {}", self.withheld.join(", ")));
        }
        if self.paths.iter().any(|path| path == "-") || self.value_of("--stdin-filename").is_some() {
            needs.push("the same standard input".to_owned());
        }
        (!needs.is_empty()).then(|| needs.join(" and "))
    }
}

/// The commands, each with the last kind of options that it takes.
const COMMANDS: [(&str, Option<OptionPurpose>); 16] = [
    ("baseline", Some(OptionPurpose::Rules)),
    ("changes", Some(OptionPurpose::Commit)),
    ("check", Some(OptionPurpose::Commit)),
    ("completions", None),
    ("example", None),
    ("explain", Some(OptionPurpose::Reading)),
    ("graph", Some(OptionPurpose::Reading)),
    ("help", None),
    ("init", None),
    ("lsp", None),
    ("man", None),
    ("rules", None),
    ("show", Some(OptionPurpose::State)),
    ("state", Some(OptionPurpose::Reading)),
    ("upgrade", Some(OptionPurpose::Reading)),
    ("version", None),
];

/// Without the name of a command, it is a check.
fn widest_purpose(first_word: Option<&str>) -> Option<OptionPurpose> {
    let command = COMMANDS.iter().find(|(name, _)| Some(*name) == first_word);
    command.map_or(Some(OptionPurpose::Commit), |(_, purpose)| *purpose)
}

/// `path` as one word that is neither an option nor a command.
pub(crate) fn typed_path(path: &str) -> String {
    let is_like_option = path.starts_with('-') && path != "-";
    let is_like_command = COMMANDS.iter().any(|(name, _)| *name == path);
    let start = if is_like_option || is_like_command { "./" } else { "" };
    quoted(&format!("{start}{path}")).into_owned()
}

fn shell_word(word: &str) -> String {
    match word.split_once('=') {
        Some((option, value)) if option.starts_with("--") => format!("{}={}", quoted(option), quoted(value)),
        _ => quoted(word).into_owned(),
    }
}

impl Argument {
    fn typed(&self) -> String {
        let Some(value) = &self.value else { return self.name.to_owned() };
        let joint = if value.starts_with('-') { "=" } else { " " };
        format!("{}{joint}{}", self.name, quoted(value))
    }
}

impl fmt::Display for SuggestedCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lacks = self.lacks.as_ref().map(|what| format!(" (with {what})")).unwrap_or_default();
        f.write_str(&format!("`{}`{lacks}", self.line).replace(char::is_control, "\u{fffd}"))
    }
}
