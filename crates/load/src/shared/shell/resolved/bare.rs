//! Finds the program and the arguments of a command, skipping wrappers such as `sudo` and global options such as `docker --context`.

use kraftlint_knowledge::script::{self, Command, ShellWord};
use kraftlint_reading::source::path;

/// The global options of Docker and Podman that select the engine to connect to.
const ENGINE_OPTIONS: [&str; 6] = ["--connection", "--context", "--host", "--url", "-H", "-c"];

/// The other global options of container tools that take a value.
const OTHER_OPTIONS_WITH_VALUE: [&str; 9] = [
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

/// A command, split into its wrappers, the program that does the work, and that program's arguments.
#[derive(Clone, Copy)]
pub(crate) struct UnwrappedCommand<'c> {
    /// The words before the program, such as `sudo -u ops A=b` in `sudo -u ops A=b docker compose up`.
    pub(crate) wrappers: &'c [ShellWord],
    /// `None` if the command only has assignments.
    pub(crate) program: Option<&'c ShellWord>,
    /// The words after the program. For a container tool, they begin after its global options.
    pub(crate) arguments: &'c [ShellWord],
    /// The value of the last option that selects a container engine, such as `--context` or `-H`.
    pub(crate) engine: Option<&'c str>,
}

impl<'c> UnwrappedCommand<'c> {
    pub(crate) fn new(command: &'c Command) -> UnwrappedCommand<'c> {
        let words = skip_to_container_tool(script::without_wrappers(&command.words));
        let mut unwrapped = UnwrappedCommand {
            wrappers: command.words.get(..command.words.len() - words.len()).unwrap_or_default(),
            program: words.first(),
            arguments: words.get(1..).unwrap_or_default(),
            engine: None,
        };
        if unwrapped.runs_containers() {
            unwrapped.skip_global_options();
        }
        unwrapped
    }

    /// Returns the name of the program without its folder, or an empty string if there is no program.
    pub(crate) fn name(&self) -> &'c str {
        self.program.map_or("", |word| path::file_name(word.text.as_str()))
    }

    /// Returns the text of the program and of each argument.
    pub(crate) fn texts(&self) -> Vec<&'c str> {
        self.program.into_iter().chain(self.arguments).map(|word| word.text.as_str()).collect()
    }

    /// Returns `true` if the program is Docker, Compose, or a replacement for one of them.
    pub(crate) fn runs_containers(&self) -> bool {
        is_container_tool(self.name())
    }

    /// Removes the global options from the front of `arguments`, and records the engine that they select.
    fn skip_global_options(&mut self) {
        let is_compose = self.name().ends_with("compose");
        while let Some((word, rest)) = self.arguments.split_first() {
            let text = word.text.as_str();
            let (option, inline_value) =
                text.split_once('=').map_or((text, None), |(name, value)| (name, Some(value)));
            let takes_value = ENGINE_OPTIONS.contains(&option) || OTHER_OPTIONS_WITH_VALUE.contains(&option);
            // Compose's own options, as in `docker-compose -f a.yml`, are in the same position, and must be kept.
            let is_compose_option = is_compose && !takes_value;
            if !option.starts_with('-') || is_compose_option {
                return;
            }

            if ENGINE_OPTIONS.contains(&option) {
                self.engine = inline_value.or(rest.first().map(|next| next.text.as_str()));
            }
            let is_next_word_value = takes_value && inline_value.is_none();
            self.arguments = if is_next_word_value { rest.get(1..).unwrap_or_default() } else { rest };
        }
    }
}

fn is_container_tool(program: &str) -> bool {
    matches!(program, "docker" | "docker-compose" | "nerdctl" | "podman" | "podman-compose")
}

/// Skips leading unknown words and assignments if a container tool follows them, as in `$SUDO docker` or `$(cat prod.env) A=b docker`.
fn skip_to_container_tool(words: &[ShellWord]) -> &[ShellWord] {
    let prefix_length = words.iter().take_while(|word| is_unknown_or_assignment(word)).count();
    match words.get(prefix_length..) {
        Some(rest @ [program, ..]) if is_container_tool(path::file_name(program.text.as_str())) => rest,
        _ => words,
    }
}

fn is_unknown_or_assignment(word: &ShellWord) -> bool {
    word.text.slice().is_all_hole() || word.text.as_str().contains('=')
}
