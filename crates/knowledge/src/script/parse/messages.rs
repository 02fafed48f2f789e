//! Records for each command which function it is in, and whether it only shows a message.
//!
//! `echo` only shows a message if no file, pipe or variable takes its output, or that of a block or function around it.

use crate::script::{Command, Output, Script};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// What a function such as `log` or `die` may run besides printing.
const LOGGER_HELPERS: [&str; 6] = ["date", "exit", "local", "return", "shift", "tput"];

/// A compound command: `{ … }`, `( … )`, a loop or a branch.
pub(super) struct CompoundCommand {
    pub(super) span: Span,
    /// The function whose body it is.
    pub(super) function: Option<String>,
}

/// The outermost blocks of one kind, in the order of the text.
#[derive(Default)]
pub(super) struct OutermostBlocks(Vec<CompoundCommand>);

impl OutermostBlocks {
    /// Adds a block that has just ended, and drops the blocks inside it.
    pub(super) fn add(&mut self, block: CompoundCommand) {
        while self.0.pop_if(|inner| block.span.contains(inner.span)).is_some() {}
        self.0.push(block);
    }

    fn enclosing(&self, command: &Command) -> Option<&CompoundCommand> {
        let place = (command.span.file, command.span.start);
        let after = self.0.partition_point(|block| (block.span.file, block.span.start) <= place);
        self.0.get(after.checked_sub(1)?).filter(|block| block.span.contains(command.span))
    }
}

/// The blocks of a script that decide where output goes.
#[derive(Default)]
pub(super) struct OutputBlocks {
    /// The blocks whose output goes to a file or a pipe.
    pub(super) redirected: OutermostBlocks,
    pub(super) functions: OutermostBlocks,
}

impl OutputBlocks {
    /// Adds the blocks of another script.
    pub(super) fn add(&mut self, other: OutputBlocks) {
        for (blocks, added) in
            [(&mut self.redirected, other.redirected), (&mut self.functions, other.functions)]
        {
            blocks.0.extend(added.0);
            blocks.0.order_by_key(|block| block.span);
        }
    }

    /// Records in each command which function it is in, and whether it only shows a message.
    pub(super) fn mark_commands(&self, script: &mut Script) {
        for command in &mut script.commands {
            command.function = self.function_of(command).map(Into::into);
        }
        self.mark_messages(script);
    }

    /// Marks the commands that only show a message, and lists their places.
    fn mark_messages(&self, script: &mut Script) {
        if !script.commands.iter().any(prints_script_text) {
            return;
        }
        let shown = self.shown_outputs(&script.commands);
        let loggers = self.loggers(&script.commands, &shown);

        for (command, is_shown) in script.commands.iter_mut().zip(shown) {
            command.is_message =
                is_shown && (prints_script_text(command) || loggers.contains(command.program()));
            if command.is_message {
                script.messages.push(command.span);
                script.messages.extend(command.reads.iter().map(Text::span));
            }
        }
    }

    fn function_of(&self, command: &Command) -> Option<&str> {
        self.functions.enclosing(command)?.function.as_deref()
    }

    /// Returns for each command whether its output only goes to the terminal or a log.
    fn shown_outputs(&self, commands: &[Command]) -> Vec<bool> {
        let mut shown = Vec::new();
        let mut bodies: HashMap<&str, Vec<usize>> = HashMap::default();
        let mut captured = Vec::new();
        let mut is_all_redirected = false;
        for (index, command) in commands.iter().enumerate() {
            let is_logged =
                command.output == Output::Pipe && commands.get(index + 1).is_some_and(copies_to_log);
            let is_shown = (is_logged || goes_to_terminal_or_log(command.output, &command.writes))
                && command.substitutions == 0
                && self.redirected.enclosing(command).is_none();
            // `exec > FILE` redirects all later commands.
            is_all_redirected |= !is_shown && command.texts().eq(["exec"]);
            shown.push(is_shown && !is_all_redirected);

            if !is_shown || is_all_redirected {
                captured.push(command.program());
            }
            if let Some(function) = self.function_of(command) {
                bodies.entry(function).or_default().push(index);
            }
        }

        hide_captured_functions(commands, captured, bodies, &mut shown);
        shown
    }

    /// Returns the functions that do nothing with their arguments but show them.
    fn loggers(&self, commands: &[Command], shown: &[bool]) -> HashSet<&str> {
        let (mut loggers, mut non_loggers) = (HashSet::default(), HashSet::default());
        for (command, is_shown) in commands.iter().zip(shown) {
            let Some(function) = self.function_of(command) else { continue };
            if non_loggers.contains(function) {
                continue;
            }
            if *is_shown && (prints_script_text(command) || loggers.contains(command.program())) {
                loggers.insert(function);
            } else if !LOGGER_HELPERS.contains(&command.program()) && !copies_to_log(command) {
                loggers.remove(function);
                non_loggers.insert(function);
            }
        }
        loggers
    }
}

/// Clears `shown` for the commands of each `captured` function, and of the functions that it calls. `bodies` has the indices
/// of each function's commands. What a function prints is data if any caller takes it.
fn hide_captured_functions<'c>(
    commands: &'c [Command],
    mut captured: Vec<&'c str>,
    mut bodies: HashMap<&str, Vec<usize>>,
    shown: &mut [bool],
) {
    while let Some(function) = captured.pop() {
        for index in bodies.remove(function).unwrap_or_default() {
            if let Some((command, is_shown)) = commands.get(index).zip(shown.get_mut(index)) {
                *is_shown = false;
                captured.push(command.program());
            }
        }
    }
}

/// Returns `true` if the command only prints text from the script.
fn prints_script_text(command: &Command) -> bool {
    match command.program() {
        "echo" => true,
        "printf" => command.texts().nth(1) != Some("-v"),
        "cat" => command.words.len() == 1 && !command.reads.is_empty(),
        _ => false,
    }
}

/// Returns `true` for a command such as `tee -a start.log`.
fn copies_to_log(command: &Command) -> bool {
    command.program() == "tee"
        && command.texts().skip(1).all(|word| word.starts_with('-') || is_log(word))
        && goes_to_terminal_or_log(command.output, &command.writes)
}

/// Returns `true` if the output goes to the terminal, to a log or to `/dev/null`.
pub(super) fn goes_to_terminal_or_log(output: Output, writes: &[Text]) -> bool {
    output == Output::Inherited || output.file(writes).is_some_and(|file| is_log(file.as_str()))
}

fn is_log(file: &str) -> bool {
    // `>&2` has the number of a stream in place of a file.
    matches!(file, "1" | "2" | "/dev/stdout" | "/dev/stderr" | "/dev/null" | "/proc/1/fd/1")
        || file.ends_with(".log")
}
