//! Queries about the programs, paths, variables and loops in a script. Searches ignore the text of comments and messages.

use super::{Command, LoopTest, Script, without_prose};
use kraftlint_reading::comments;
use kraftlint_reading::source::path;
use kraftlint_reading::text::Text;
use std::borrow::Cow;
use std::ptr;

impl Command {
    /// Returns the words of the command, except those of the commands that it starts, which the script lists separately. A command that
    /// only prints a message has none.
    pub fn own_words(&self) -> impl Iterator<Item = &Text> + Clone {
        let is_own = |at: &usize| !self.is_message && !self.started_words.contains(at);
        self.words.iter().enumerate().filter(move |(at, _)| is_own(at)).map(|(_, word)| &word.text)
    }

    /// Returns everything that the command uses: its own words, its variables, the files that it writes, and its here-documents.
    pub fn operands(&self) -> impl Iterator<Item = &Text> + Clone {
        let assigned = self.assignments.iter().flat_map(|(name, value)| [name, value]);
        let read = if self.is_message { &[][..] } else { &self.reads };
        self.own_words().chain(assigned).chain(&self.writes).chain(read)
    }

    /// Returns `true` if one of the command's [operands](Command::operands) contains `part`.
    pub fn mentions(&self, part: &str) -> bool {
        self.operands().any(|text| code_contains(text, part))
    }

    /// Returns `true` if a loop repeats the command until it succeeds: `until COMMAND`, `while ! COMMAND`.
    pub fn is_awaited(&self) -> bool {
        self.loop_test == Some(LoopTest::Failure)
    }

    /// Returns `true` if the command is inside `$(…)`.
    pub fn is_substituted(&self) -> bool {
        self.substitutions > 0
    }
}

impl Script {
    /// Returns `true` if a command only shows text to a person.
    pub fn has_messages(&self) -> bool {
        self.commands.iter().any(|command| command.is_message)
    }

    /// Returns the script without the commands that only show text to a person.
    #[must_use]
    pub fn without_messages(mut self) -> Script {
        self.commands.retain(|command| !command.is_message);
        self
    }

    /// Returns `outer` and the commands that it starts. `outer` must be a reference into this script's `commands`.
    pub fn started_by<'s>(&'s self, outer: &'s Command) -> impl Iterator<Item = &'s Command> {
        // The addresses in a `Vec` increase, so a binary search finds the index of `outer`.
        let first = self.commands.partition_point(|command| ptr::from_ref(command) < ptr::from_ref(outer));
        self.commands.iter().skip(first).take_while(|command| outer.span.contains(command.span))
    }

    /// Returns the [own words](Command::own_words) of all commands.
    pub fn own_words(&self) -> impl Iterator<Item = &Text> + Clone {
        self.commands.iter().flat_map(Command::own_words)
    }

    /// Returns the [operands](Command::operands) of all commands, and the items of arrays, `for` and `case`.
    pub fn operands(&self) -> impl Iterator<Item = &Text> + Clone {
        self.commands.iter().flat_map(Command::operands).chain(&self.items)
    }

    /// Returns `true` if an operand contains `part`. Use this for paths, keys and options, which any program may take.
    pub fn mentions(&self, part: &str) -> bool {
        self.operands().any(|text| code_contains(text, part))
    }

    /// Returns `true` if the script [mentions](Script::mentions) one of the `parts`.
    pub fn mentions_any(&self, parts: &[&str]) -> bool {
        parts.iter().any(|part| self.mentions(part))
    }

    /// Returns `true` if the script runs one of the `programs`, or passes it to another program such as `xargs`.
    pub fn may_run(&self, programs: &[&str]) -> bool {
        self.own_words().any(|word| programs.contains(&path::file_name(word.as_str())))
    }

    /// Returns `true` if the script may set the variable `name`: directly, through `env`, or in a file that it writes.
    pub fn may_assign(&self, name: &str) -> bool {
        let prefix = format!("{name}=");
        let mut assignments = self.commands.iter().flat_map(|command| &command.assignments);
        assignments.any(|(assigned, _)| assigned.as_str() == name)
            || self.operands().any(|text| has_assignment(text, &prefix))
    }

    /// Returns `true` if an operand contains `$name` or `${name`. A longer name with that prefix also matches.
    pub fn expands(&self, name: &str) -> bool {
        self.mentions(&format!("${name}")) || self.mentions(&format!("${{{name}"))
    }

    /// Returns `true` if the script has a `while` or `until` loop.
    pub fn has_conditional_loop(&self) -> bool {
        self.commands.iter().any(|command| command.loop_test.is_some())
    }

    /// Returns `true` if the script has a loop such as `while true` or `while sleep 1`.
    pub fn has_endless_loop(&self) -> bool {
        self.commands.iter().any(|command| {
            command.loop_test == Some(LoopTest::Success)
                && matches!(command.program(), "sleep" | "true" | ":")
        })
    }
}

/// Returns `true` if `operand` contains `part` outside of comments and messages.
fn code_contains(operand: &Text, part: &str) -> bool {
    operand.as_str().contains(part) && code_without_prose(operand).contains(part)
}

/// Returns `true` if `operand` contains `prefix`, such as `NAME=`, but not as the end of a longer name such as `OLD_NAME=`.
fn has_assignment(operand: &Text, prefix: &str) -> bool {
    if !operand.as_str().contains(prefix) {
        return false;
    }
    let is_in_name = |c: char| c.is_ascii_alphanumeric() || c == '_';
    // The `n` of an escaped line break is not part of the name: `A=1\nNAME=2`.
    code_without_prose(operand)
        .rsplit(prefix)
        .skip(1)
        .any(|before| !before.ends_with(is_in_name) || before.ends_with("\\n"))
}

/// Returns `operand` without comments and messages. Only an operand with several lines, which is a file or a script, can have them.
fn code_without_prose(operand: &Text) -> Cow<'_, str> {
    match operand.as_str() {
        line if !line.contains('\n') => Cow::Borrowed(line),
        text if text.contains("echo ") || text.contains("printf ") => {
            without_prose(operand).as_str().to_owned().into()
        }
        text => comments::blank_comments("", text),
    }
}

#[cfg(test)]
mod tests {
    use crate::script::{Command, Script, parse_script};
    use kraftlint_reading::source::FileId;

    fn parsed(text: &str) -> Script {
        parse_script(FileId(0), text)
    }

    #[test]
    fn comments_and_messages_do_not_count() {
        for text in [
            "ls # WORD",
            "bash -euo pipefail -c 'echo WORD'",
            "launcher 'ls\necho WORD'",
            "echo WORD $WORD; printf '%s' WORD >&2",
            "echo WORD >> start.log",
            "echo WORD | tee -a start.log",
            "sudo sh -c 'echo WORD; ls # WORD'",
            "ssh host <<EOF\necho WORD\nEOF",
            "cat <<EOF\nWORD\nEOF",
            "cat > file <<EOF\n# WORD\nEOF",
            "if true; then echo WORD; fi 2>/dev/null; { ls; } > file",
            "log() { echo \"$(date) $*\"; }; die() { log \"$1\"; exit 1; }; die WORD",
        ] {
            assert!(!parsed(text).mentions("WORD"), "{text}");
        }
    }

    #[test]
    fn text_that_is_used_counts() {
        for text in [
            "echo WORD > file",
            "echo WORD | sh",
            "echo WORD | tee start.log | sh",
            "a=$(echo WORD)",
            "echo \"$(WORD)\"",
            "printf -v a WORD",
            "{ echo WORD; } >> file",
            "(echo WORD) | sh",
            "if a; then echo WORD; else b; fi > file",
            "for a in b; do echo WORD; done | sh",
            "sh -c 'echo WORD' > file",
            "sh > file <<EOF\necho WORD\nEOF",
            "exec > file; echo WORD",
            "f() { echo WORD; }; g() { f; }; g > file",
            "f() { echo \"$1\" >> file; }; f WORD",
            "f() { echo setting; a=$1; }; f WORD",
            "cat > file <<EOF\nWORD\nEOF",
            "sh < WORD",
            "for a in WORD; do cp $a b; done",
            "a=(WORD)",
            "cp ${a:-WORD} b",
            "env WORD=1 sh -c ls",
        ] {
            assert!(parsed(text).mentions("WORD"), "{text}");
        }
    }

    #[test]
    fn finds_assignments() {
        for (text, assigns) in [
            ("ID=1 run", true),
            ("env ID=1 run", true),
            ("echo ID=1 > a.env", true),
            ("echo ID=1", false),
            ("export OLD_ID=$ID", false),
        ] {
            assert_eq!(parsed(text).may_assign("ID"), assigns, "{text}");
        }
    }

    #[test]
    fn knows_what_a_loop_waits_for() {
        for (text, awaited) in [
            ("until a; do b; done; c", "a"),
            ("while ! a; do b; done", "a"),
            ("while a; do b; done", ""),
            ("until a || b; do c; done", ""),
        ] {
            let script = parsed(text);
            let found = script.commands.iter().filter(|command| command.is_awaited());
            assert_eq!(found.map(Command::program).collect::<String>(), awaited, "{text}");
        }
    }
}
