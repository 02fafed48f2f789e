//! Finds the program of a command behind wrappers such as `sudo`, and its arguments behind options such as `docker --context`.

use kraftlint_knowledge::script::{self, Command, ShellWord};
use kraftlint_reading::source::path;

/// The options that choose the machine of Docker or Podman.
const FOR_ENGINE: [&str; 6] = ["--connection", "--context", "--host", "--url", "-H", "-c"];

/// The other options before the verb of these programs that take a value.
const WITH_VALUE: [&str; 9] = [
    "--config",
    "--identity",
    "--log-level",
    "--namespace",
    "--tlscacert",
    "--tlscert",
    "--tlskey",
    "-l",
    "-n",
];

/// A command, split into the program that does the work and what only leads to it.
#[derive(Clone, Copy)]
pub(crate) struct BareCommand<'c> {
    /// `sudo -u ops A=b` in `sudo -u ops A=b docker compose up`.
    pub(crate) wrappers: &'c [ShellWord],
    /// `None` if the command only has assignments.
    pub(crate) program: Option<&'c ShellWord>,
    pub(crate) arguments: &'c [ShellWord],
    /// The value of `--context` or `-H`.
    pub(crate) engine: Option<&'c str>,
}

impl<'c> BareCommand<'c> {
    pub(crate) fn of(command: &'c Command) -> BareCommand<'c> {
        let words = behind_unknown_words(script::without_wrappers(&command.words));
        let mut bare = BareCommand {
            wrappers: command.words.get(..command.words.len() - words.len()).unwrap_or_default(),
            program: words.first(),
            arguments: words.get(1..).unwrap_or_default(),
            engine: None,
        };
        if bare.runs_containers() {
            bare.skip_engine_options();
        }
        bare
    }

    /// The name of the program, without its folder.
    pub(crate) fn name(&self) -> &'c str {
        self.program.map_or("", |word| path::file_name(word.text.as_str()))
    }

    /// The program and its arguments, as they read.
    pub(crate) fn texts(&self) -> Vec<&'c str> {
        self.program.into_iter().chain(self.arguments).map(|word| word.text.as_str()).collect()
    }

    /// Is the program Docker, Compose, or a replacement for one of them?
    pub(crate) fn runs_containers(&self) -> bool {
        runs_containers(self.name())
    }

    fn skip_engine_options(&mut self) {
        let is_compose = self.name().ends_with("compose");
        while let Some((word, rest)) = self.arguments.split_first() {
            let text = word.text.as_str();
            let (option, value) =
                text.split_once('=').map_or((text, None), |(name, value)| (name, Some(value)));
            let takes_value = FOR_ENGINE.contains(&option) || WITH_VALUE.contains(&option);
            // `docker-compose` has its own options in the same place.
            if !option.starts_with('-') || is_compose && !takes_value {
                return;
            }
            if FOR_ENGINE.contains(&option) {
                self.engine = value.or(rest.first().map(|next| next.text.as_str()));
            }
            self.arguments = rest.get(usize::from(takes_value && value.is_none())..).unwrap_or_default();
        }
    }
}

fn runs_containers(program: &str) -> bool {
    matches!(program, "docker" | "docker-compose" | "nerdctl" | "podman" | "podman-compose")
}

/// Skips `$SUDO` in `$SUDO docker`, and the variables in `env $(cat prod.env) A=b docker`.
fn behind_unknown_words(words: &[ShellWord]) -> &[ShellWord] {
    let count = words.iter().take_while(|word| only_leads_on(word)).count();
    match words.get(count..) {
        Some(rest @ [program, ..]) if runs_containers(path::file_name(program.text.as_str())) => rest,
        _ => words,
    }
}

fn only_leads_on(word: &ShellWord) -> bool {
    word.text.slice().is_all_hole() || word.text.as_str().contains('=')
}
