//! The command line of `docker compose`: its own options, and the verb after them.

/// The options before the verb that take a value (docker/compose `cmd/compose/compose.go`).
const WITH_VALUE: [&str; 10] = [
    "-f",
    "--file",
    "-p",
    "--project-name",
    "--env-file",
    "--profile",
    "--project-directory",
    "--ansi",
    "--progress",
    "--parallel",
];

/// A call of `docker compose`, as words.
#[derive(Debug)]
pub struct CommandLine<'w> {
    options: Vec<(&'w str, &'w str)>,
    /// The position of the word after the options, such as `up`.
    pub verb: usize,
    /// It is a `docker stack deploy`.
    pub(super) is_stack: bool,
}

/// Reads `docker stack deploy` or its alias `docker stack up`, whose options come after the verb.
pub fn stack_deploy_line<'w>(words: &[&'w str]) -> Option<CommandLine<'w>> {
    let verb = words.windows(2).take(4).position(|pair| matches!(pair, ["stack", "deploy" | "up"]))? + 1;
    let mut options = Vec::new();
    let mut rest = words.iter().skip(verb + 1).take_while(|word| !matches!(**word, "deploy" | "up"));
    while let Some(word) = rest.next() {
        let list = match *word {
            "-c" | "--compose-file" => rest.next().copied(),
            _ => ["--compose-file=", "-c=", "-c"].iter().find_map(|option| word.strip_prefix(option)),
        };
        options.extend(list.into_iter().flat_map(|list| list.split(',')).map(|file| ("-f", file)));
    }
    (!options.is_empty()).then_some(CommandLine { options, verb, is_stack: true })
}

impl<'w> CommandLine<'w> {
    /// Reads a command. `None` if it runs another program.
    pub fn of(words: &[&'w str]) -> Option<CommandLine<'w>> {
        let program = words.iter().take(2).position(|word| is_program(word))?;
        Some(CommandLine::from_options(words, program + 1))
    }

    /// Reads the options that start at the word `first`.
    pub(super) fn from_options(words: &[&'w str], first: usize) -> CommandLine<'w> {
        let mut line = CommandLine { options: Vec::new(), verb: first, is_stack: false };
        while let Some(option) = words.get(line.verb).filter(|word| word.starts_with('-')) {
            let takes_next = WITH_VALUE.contains(option);
            if takes_next && let Some(value) = words.get(line.verb + 1) {
                line.options.push((*option, *value));
            } else if let Some(pair) = option.split_once('=') {
                line.options.push(pair);
            }
            line.verb += 1 + usize::from(takes_next);
        }
        line
    }

    /// The values of an option.
    pub fn values(&self, option: &str) -> impl Iterator<Item = &'w str> {
        self.options.iter().filter(move |(name, _)| *name == option).map(|(_, value)| *value)
    }

    /// The compose files that it names.
    pub fn files(&self) -> impl Iterator<Item = &'w str> {
        self.options.iter().filter(|(name, _)| matches!(*name, "-f" | "--file")).map(|(_, value)| *value)
    }
}

/// Is it the word before the options of Compose?
pub(super) fn is_program(word: &str) -> bool {
    word == "compose" || word.ends_with("docker-compose") || word.ends_with("podman-compose")
}
