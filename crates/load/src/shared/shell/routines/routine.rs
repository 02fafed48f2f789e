//! A routine, and the purpose that its name suggests.

use super::session::ShellSession;
use kraftlint_knowledge::script::Command;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::source::{FileId, Sources, Span, path};

/// The words that make a routine a deployment if they are in its own name, whatever else that name says.
const DEPLOYMENT_WORDS: [&str; 5] = ["deploy", "release", "rollout", "update", "upgrade"];

/// The words in a name that suggest each purpose. The first entry that matches applies.
const PURPOSE_WORDS: [(RoutinePurpose, &[&str]); 3] = [
    (
        RoutinePurpose::Reset,
        &["clean", "cleanup", "destroy", "fresh", "nuke", "purge", "reset", "teardown", "wipe"],
    ),
    (RoutinePurpose::Deploy, &["deploy", "deployment", "redeploy", "rollout"]),
    (RoutinePurpose::Test, &["bench", "benchmark", "e2e", "integration", "smoke", "test", "tests"]),
];

/// The words in the name of a routine that is not a test, but does not run the real cluster either.
const TRIAL_WORDS: [&str; 6] = ["build", "check", "ci", "demo", "lint", "verify"];

/// The top-level keys of a GitLab pipeline that configure its jobs, rather than define one.
const GITLAB_GLOBAL_KEYS: [&str; 6] =
    ["after_script", "before_script", "default", "image", "include", "variables"];

/// Commands that run in one go: a script, a systemd unit, a make target or a CI job.
#[derive(Clone)]
pub(crate) struct Routine {
    pub(crate) file: FileId,
    /// The span of the whole routine.
    pub(crate) place: Span,
    /// The name of the target or job. It is empty if the routine is the whole file.
    pub(crate) name: String,
    pub(crate) purpose: RoutinePurpose,
    /// Whether its name or its `environment` makes the routine a deployment, which must keep the data whatever its purpose.
    pub(crate) is_declared_deployment: bool,
    /// The targets that make runs first.
    pub(crate) prerequisites: Vec<String>,
    pub(crate) shells: Vec<ShellSession>,
}

impl Routine {
    /// Creates a routine without commands that spans all of `file`.
    ///
    /// Its purpose is guessed from `name`, then from the name of the file, and is otherwise `default_purpose`.
    pub(crate) fn new(
        sources: &Sources,
        file: FileId,
        name: &str,
        default_purpose: RoutinePurpose,
    ) -> Routine {
        let file_name = path::file_name(sources.name(file));
        let purpose = RoutinePurpose::from_name(name)
            .or(RoutinePurpose::from_name(file_name))
            .unwrap_or(default_purpose);
        Routine {
            file,
            place: Span::new(file, 0..sources.file(file).bytes().len()),
            name: name.to_owned(),
            purpose,
            is_declared_deployment: purpose == RoutinePurpose::Deploy
                || is_deployment_name(if name.is_empty() { file_name } else { name }),
            prerequisites: Vec::new(),
            shells: Vec::new(),
        }
    }

    /// Returns `true` if whoever runs the routine wants the data gone.
    pub(crate) fn is_reset(&self) -> bool {
        self.purpose == RoutinePurpose::Reset && !self.is_declared_deployment
    }

    pub(crate) fn commands(&self) -> impl Iterator<Item = &Command> {
        self.shells.iter().flat_map(ShellSession::commands)
    }

    /// Returns the name of the target or job, or that of the file for a whole script.
    pub(crate) fn own_name<'r>(&'r self, sources: &'r Sources) -> &'r str {
        if self.name.is_empty() { path::file_name(sources.name(self.file)) } else { &self.name }
    }

    /// Returns `true` for a build, a test or a demo, whose values say nothing about those that the real cluster runs with.
    pub(crate) fn is_trial(&self, sources: &Sources) -> bool {
        match self.purpose {
            RoutinePurpose::Test => true,
            RoutinePurpose::Unknown => name_has_any_word(self.own_name(sources), &TRIAL_WORDS),
            RoutinePurpose::Reset | RoutinePurpose::Deploy => false,
        }
    }

    /// Returns `true` if the routine comes from a playbook or similar YAML, so that it is unknown where its commands run.
    pub(crate) fn is_task(&self) -> bool {
        self.shells.iter().any(|shell| shell.origin == CommandOrigin::Task)
    }

    /// Returns `true` for a part of a pipeline from which jobs inherit variables or commands, such as `default` or `.template`.
    pub(crate) fn is_job_template(&self) -> bool {
        self.name.starts_with('.') || GITLAB_GLOBAL_KEYS.contains(&self.name.as_str())
    }

    /// Returns a key that identifies the routine across revisions.
    pub(crate) fn key(&self, sources: &Sources) -> String {
        format!("{} {}", sources.name(self.file), self.name)
    }
}

/// What a routine seems to be for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RoutinePurpose {
    /// The routine starts a disposable copy of the cluster.
    Test,
    /// The routine is meant to delete the data.
    Reset,
    Deploy,
    Unknown,
}

impl RoutinePurpose {
    /// Returns the purpose that a word in `name` suggests, such as `Test` for `run-e2e.sh`.
    pub(crate) fn from_name(name: &str) -> Option<RoutinePurpose> {
        let (purpose, _) = PURPOSE_WORDS.iter().find(|(_, words)| name_has_any_word(name, words))?;
        Some(*purpose)
    }
}

/// Returns `true` for a name such as `test-and-release` or `upgradeShop.sh`.
pub(crate) fn is_deployment_name(name: &str) -> bool {
    name_has_any_word(&split_camel_case(name), &DEPLOYMENT_WORDS)
}

/// Returns `true` if one of the alphanumeric runs in `name`, converted to lower case, is among `words`.
pub(crate) fn name_has_any_word(name: &str, words: &[&str]) -> bool {
    name.to_ascii_lowercase().split(|c: char| !c.is_ascii_alphanumeric()).any(|word| words.contains(&word))
}

/// Splits a name into lower-case words: `resetKafka` becomes `reset kafka`.
pub(crate) fn split_camel_case(name: &str) -> String {
    let mut words = String::new();
    let mut follows_lower_case = false;
    for letter in name.chars() {
        if follows_lower_case && letter.is_ascii_uppercase() {
            words.push(' ');
        }
        words.push(letter.to_ascii_lowercase());
        follows_lower_case = letter.is_ascii_lowercase();
    }
    words
}
