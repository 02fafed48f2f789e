//! Parses the command lines of `docker compose` and `docker stack deploy` into their options and their verb, such as `up`.

/// The options before the verb that take a value (docker/compose `cmd/compose/compose.go`).
const GLOBAL_OPTIONS_WITH_VALUE: [&str; 10] = [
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

/// The number of words that may precede `stack deploy`, as `docker --context prod` does.
const MAX_WORDS_BEFORE_STACK: usize = 3;

/// The options of a `docker compose` or `docker stack deploy` command, and the position of its verb.
#[derive(Debug)]
pub struct CommandLine<'w> {
    /// The name and value of each option that has a value.
    options: Vec<(&'w str, &'w str)>,
    /// The index of the verb among the words. It is out of range if the command has no verb.
    pub verb_index: usize,
    /// Whether the command is `docker stack deploy`.
    pub(super) is_stack: bool,
}

impl<'w> CommandLine<'w> {
    /// Parses a command such as `docker compose -f a.yml up`. Returns `None` if neither of the first two words names Compose.
    pub fn parse(words: &[&'w str]) -> Option<CommandLine<'w>> {
        let program = words.iter().take(2).position(|word| is_compose_program(word))?;
        Some(CommandLine::from_options(words, program + 1))
    }

    /// Parses the options that start at the index `first_option`. The first word after them is the verb.
    pub(super) fn from_options(words: &[&'w str], first_option: usize) -> CommandLine<'w> {
        let mut options = Vec::new();
        let mut index = first_option;

        while let Some(option) = words.get(index).filter(|word| word.starts_with('-')) {
            let takes_value = GLOBAL_OPTIONS_WITH_VALUE.contains(option);
            if takes_value && let Some(value) = words.get(index + 1) {
                options.push((*option, *value));
            } else if let Some(name_and_value) = option.split_once('=') {
                options.push(name_and_value);
            }
            index += if takes_value { 2 } else { 1 };
        }
        CommandLine { options, verb_index: index, is_stack: false }
    }

    /// Returns the value of each occurrence of `option`.
    pub fn values(&self, option: &str) -> impl Iterator<Item = &'w str> {
        self.options.iter().filter(move |(name, _)| *name == option).map(|(_, value)| *value)
    }

    /// Returns the compose files that the command names.
    pub fn files(&self) -> impl Iterator<Item = &'w str> {
        self.options.iter().filter(|(name, _)| matches!(*name, "-f" | "--file")).map(|(_, value)| *value)
    }
}

/// Parses `docker stack deploy` or its alias `docker stack up`. Returns `None` for other commands, and if no compose file is named.
///
/// The options come after the verb here. Each file in `-c a.yml,b.yml` is recorded as a `-f` option.
pub fn parse_stack_deploy<'w>(words: &[&'w str]) -> Option<CommandLine<'w>> {
    let mut pairs = words.windows(2).take(MAX_WORDS_BEFORE_STACK + 1);
    let verb_index = pairs.position(|pair| matches!(pair, ["stack", "deploy" | "up"]))? + 1;

    // A line of a guide may hold several commands, so another verb ends the arguments.
    let mut arguments =
        words.iter().skip(verb_index + 1).take_while(|word| !matches!(**word, "deploy" | "up"));
    let mut options = Vec::new();
    while let Some(word) = arguments.next() {
        let file_list = match *word {
            "-c" | "--compose-file" => arguments.next().copied(),
            _ => ["--compose-file=", "-c=", "-c"].iter().find_map(|option| word.strip_prefix(option)),
        };
        if let Some(file_list) = file_list {
            options.extend(file_list.split(',').map(|file| ("-f", file)));
        }
    }

    if options.is_empty() {
        return None;
    }
    Some(CommandLine { options, verb_index, is_stack: true })
}

/// Returns `true` for the word that precedes the options of Compose, such as `compose` or `/usr/bin/docker-compose`.
pub(super) fn is_compose_program(word: &str) -> bool {
    word == "compose" || word.ends_with("docker-compose") || word.ends_with("podman-compose")
}
