//! Finds the commands that a script runs in a container or on another host.

use crate::script::{Command, Script};
use kraftlint_reading::text::Text;

impl Command {
    /// Returns `exec` or `run` if the command runs something in a service's container.
    ///
    /// Returns `None` for `docker run`, which may start any image.
    pub fn docker_verb(&self) -> Option<&str> {
        let words: Vec<&str> = self.words.iter().map(|word| word.text.as_str()).collect();
        let at = words.iter().position(|word| matches!(*word, "exec" | "run"))?;
        let is_compose = words.get(..at)?.iter().any(|word| word.contains("compose"));
        words.get(at).copied().filter(|verb| is_compose || *verb == "exec")
    }
}

impl Script {
    /// Returns each command that runs in a container or on another host, with the name of that place and the command that starts it.
    ///
    /// Commands with several steps, such as a `docker exec` within `ssh`, are left out.
    pub fn docker_calls(&self) -> impl Iterator<Item = (&Command, &Text, &Command)> {
        // A command such as `docker exec` is listed before the commands that it starts.
        let mut outer: Option<&Command> = None;
        self.commands.iter().filter_map(move |command| {
            if outer.is_none_or(|outer| !outer.span.contains(command.span)) {
                outer = if command.only_starts_commands { Some(command) } else { None };
            }
            if command.only_starts_commands {
                return None;
            }

            let [container] = command.hosts.as_slice() else { return None };
            Some((command, container, outer?))
        })
    }
}
