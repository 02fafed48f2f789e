//! Works out what a command does to files.
//!
//! A command that is neither understood nor harmless *spoils* the files that it names, which makes their content unknown. It may also
//! change other files.

use super::paths::{copy_target, is_backup, is_pattern, is_settings_folder};
use super::sed::SedCall;
use super::wrapper::{is_variable_name, program};
use super::{Command, Output, programs, starts_server};
use kraftlint_reading::by_name;
use kraftlint_reading::source::path;
use kraftlint_reading::text::{HOLE, Text};
use kraftlint_reading::words::{ends_with_any, starts_with_any};

/// A way in which a command changes a file.
pub(super) enum FileEffect<'c> {
    /// What the command prints goes to a file: `>`, `>>`, `tee`.
    Print { file: Text, appends: bool },
    /// `sed -i`
    Sed(&'c Text),
    /// The target gets the content of the source.
    Copy { source: &'c Text, file: Text },
    /// Anything may be in this file afterwards.
    Spoil(Text),
    /// The command may change files that it does not name.
    UnnamedFiles,
}

impl FileEffect<'_> {
    /// Returns the file that is changed, or `None` if that may be any file.
    pub(super) fn file(&self) -> Option<&Text> {
        match self {
            FileEffect::Print { file, .. } | FileEffect::Copy { file, .. } | FileEffect::Spoil(file) => {
                Some(file)
            }
            FileEffect::Sed(file) => Some(file),
            FileEffect::UnnamedFiles => None,
        }
    }

    /// Returns `true` if the command certainly writes when it runs.
    pub(super) fn certainly_writes(&self) -> bool {
        !matches!(self, FileEffect::Spoil(_) | FileEffect::UnnamedFiles)
    }
}

/// Returns the files that `command` may write, or `None` if it may write any file.
pub fn files_written_by(command: &Command) -> Option<Vec<Text>> {
    effects(command).iter().map(|effect| effect.file().cloned()).collect()
}

/// Returns the effects of the redirections of `command`, followed by those of its program.
pub(super) fn effects(command: &Command) -> Vec<FileEffect<'_>> {
    let mut effects = Vec::new();
    for (index, file) in command.writes.iter().enumerate().filter(|(_, file)| is_file(file)) {
        effects.push(if command.output != Output::File(index) {
            // The file gets something other than the standard output, as in `2> FILE`.
            FileEffect::Spoil(file.clone())
        } else if file.as_str().parse::<u8>().is_ok() {
            // `>&3` writes to a file that was opened earlier.
            FileEffect::Print { file: Text::hole(file.place()), appends: true }
        } else {
            FileEffect::Print { file: file.clone(), appends: command.appends }
        });
    }
    if !command.only_starts_commands && !command.words.is_empty() {
        effects.extend(Invocation::new(command).effects());
    }
    effects
}

/// A command whose arguments are split into options and operands.
struct Invocation<'c> {
    command: &'c Command,
    program: &'c str,
    arguments: Vec<&'c Text>,
    options: Vec<&'c str>,
    operands: Vec<&'c Text>,
}

impl<'c> Invocation<'c> {
    fn new(command: &'c Command) -> Self {
        let (program, arguments) = (command.program(), command.arguments());
        let (options, operands) = split_options(program, &arguments);
        Invocation { command, program, arguments, options, operands }
    }

    /// Returns `true` if an argument, without its folder, is in `wanted`.
    fn has_any_argument(&self, wanted: &[&str]) -> bool {
        self.arguments.iter().any(|word| wanted.contains(&program(word)))
    }

    /// Returns `true` if the options have no other letters than `letters`.
    fn has_only_options(&self, letters: &str) -> bool {
        self.options.iter().all(|option| option.chars().skip(1).all(|letter| letters.contains(letter)))
    }

    /// Returns the effects of the program itself, without those of redirections.
    fn effects(&self) -> Vec<FileEffect<'c>> {
        match (self.program, self.operands.as_slice()) {
            ("sed", _) => sed_effects(&SedCall::new(&self.arguments)),
            ("tee", files) if self.has_only_options("a") || self.options == ["--append"] => {
                let appends = !self.options.is_empty();
                let files = files.iter().copied().filter(|file| is_file(file));
                files.map(|file| FileEffect::Print { file: file.clone(), appends }).collect()
            }
            // For `cp`, a target without an extension is taken to be a folder, but a link may have any name.
            ("ln", &[source, target])
                if !target.as_str().contains(['/', '.']) && !is_settings_folder(target.as_str()) =>
            {
                vec![FileEffect::Copy { source, file: target.clone() }]
            }
            // With `-t FOLDER`, the last operand is not the target.
            ("cp" | "mv" | "install" | "ln" | "rsync" | "scp", [sources @ .., target])
                if !self.has_any_argument(&["-t"]) =>
            {
                self.copy_effects(sources, target)
            }
            ("curl" | "wget", _) if let Some(copy) = download_as_copy(self.command) => vec![copy],
            // `rm config/*` is ignored: if it removed the property file, Kafka would not start at all.
            ("rm", files) => {
                let files = files.iter().copied().filter(|file| !file.as_str().ends_with([HOLE, '*']));
                files.cloned().map(FileEffect::Spoil).collect()
            }
            // `find … -exec sed -i …` may edit any property file.
            ("find" | "xargs", _) if self.has_any_argument(&["sed", "perl"]) => {
                vec![FileEffect::Spoil(Text::decoded("*.properties", self.command.span))]
            }
            // A `read` without a variable pauses the script, and the user may edit any file in the meantime.
            ("read", operands)
                if !self.command.is_conditional
                    && operands.last().is_none_or(|name| !is_variable_name(name.as_str())) =>
            {
                vec![FileEffect::UnnamedFiles]
            }
            // A JAR other than Kafka's server is assumed to change at most the property files that it names.
            ("java", operands) if self.has_any_argument(&["-jar"]) && !starts_server(self.command) => {
                operands.iter().flat_map(|operand| spoil_files_named_in(operand)).collect()
            }
            _ if self.has_harmless_arguments() || self.runs_harmless_program() => Vec::new(),
            _ => self.unknown_effects(),
        }
    }

    /// Returns one effect for each of the `sources` that a command such as `cp` puts at `target`.
    fn copy_effects(&self, sources: &[&'c Text], target: &Text) -> Vec<FileEffect<'c>> {
        // Other options, such as `-n` and `-u`, may leave the target as it is.
        let has_known_options = self.has_only_options("DRafprsvz");
        let mut effects = Vec::with_capacity(sources.len());
        for &source in sources {
            let file = copy_target(source, target, sources.len());
            effects.push(if is_settings_folder(file.as_str()) && !is_backup(file.as_str()) {
                // `cp -r conf /etc/kafka` may replace any file in that folder.
                FileEffect::UnnamedFiles
            } else if has_known_options && !is_pattern(source.as_str()) {
                FileEffect::Copy { source, file }
            } else {
                FileEffect::Spoil(file)
            });
        }
        effects
    }

    /// Returns `true` if the program can change files, but is assumed not to change settings with these arguments.
    fn has_harmless_arguments(&self) -> bool {
        if self.operands.is_empty() && matches!(*self.options, ["--version" | "-version" | "-V" | "--help"]) {
            return true;
        }
        match (self.program, self.operands.as_slice()) {
            // `gawk -i inplace`, `sort -o FILE` and `awk '{ print > "FILE" }'` write files.
            ("awk" | "gawk" | "sort", _) => {
                !self.options.iter().any(|option| option.trim_start_matches('-').starts_with(['i', 'o']))
                    && !self.arguments.iter().any(|word| word.as_str().contains('>'))
            }
            ("find", _) if !self.has_any_argument(&["-exec", "-execdir", "-fprint", "-fprintf"]) => true,
            // A bare `xargs` runs `echo`, and the listed programs write no content.
            ("find" | "xargs", operands) => {
                operands.is_empty() || self.has_any_argument(&["chmod", "chown", "kill", "rm"])
            }
            ("." | "source", [file]) => self.command.unread.is_none() && only_has_variables(file.as_str()),
            ("node" | "perl" | "ruby", []) => self.options == ["-v"],
            ("python" | "python3", _) => {
                self.has_any_argument(&["-m"]) && self.has_any_argument(&["http.server", "pip", "venv"])
            }
            ("tar", _) => creates_archive(self.command),
            ("git", _) => self.has_any_argument(&["clone", "rev-parse"]),
            _ => false,
        }
    }

    /// Returns `true` if the command runs a program that leaves settings alone. Kafka's tools are also recognised by their arguments.
    fn runs_harmless_program(&self) -> bool {
        let is_harmless = |name: &str| self.command.unread.is_none() && programs::is_harmless(name);
        // `bash kafka-topics.sh …`
        if super::is_shell(self.program)
            && super::called_script(self.command).map(program).is_some_and(is_harmless)
        {
            return true;
        }
        // The program may be in a variable: `$STORAGE format …`.
        let is_format_through_variable = self.program.ends_with(HOLE) && self.has_any_argument(&["format"]);
        // `A[0]=b` is parsed as a program.
        let is_array_assignment = self.program.contains("]=");
        is_harmless(self.program)
            || starts_server(self.command)
            || self.has_any_argument(&["random-uuid", "--cluster-id", "--bootstrap-server"])
            || is_format_through_variable
            || is_array_assignment
    }

    /// Returns the effects of a command that is not understood: every file that it names is spoiled, and others may change.
    fn unknown_effects(&self) -> Vec<FileEffect<'c>> {
        let mut effects = Vec::new();
        for argument in self.arguments.iter().filter(|argument| !is_sentence(argument.as_str())) {
            effects.extend(spoil_files_named_in(argument));
        }
        // Property files were handled above. Any other known operand may be a file too.
        for &operand in &self.operands {
            if operand.known_str().is_some_and(|name| !name.contains(".properties") && !is_pattern(name)) {
                effects.push(FileEffect::Spoil(operand.clone()));
            }
        }
        let only_changes_named_files = programs::only_changes_what_it_names(self.program)
            && !self.operands.iter().any(|operand| is_settings_folder(operand.as_str()));
        if !only_changes_named_files {
            effects.push(FileEffect::UnnamedFiles);
        }
        effects
    }
}

/// Returns `true` if `word` looks like a message for a person, and not like code or a command line.
fn is_sentence(word: &str) -> bool {
    word.contains(' ') && !word.contains(['(', '>', '"', '\'']) && !word.contains(" -")
}

/// Returns the effects of `sed -i`, and of the command `w FILE` in a script.
fn sed_effects<'c>(sed: &SedCall<'c>) -> Vec<FileEffect<'c>> {
    let mut effects = Vec::new();
    if sed.in_place && !only_converts_line_endings(sed) {
        effects.extend(sed.files.iter().copied().map(FileEffect::Sed));
    }
    for script in &sed.scripts {
        if script.as_str().contains("w ") {
            effects.extend(spoil_files_named_in(script));
        }
    }
    effects
}

/// Returns `true` for a call such as `sed -i 's/\r$//' start.sh`, which can be ignored because the parser accepts both line endings.
///
/// A call on a property file is never ignored.
fn only_converts_line_endings(sed: &SedCall<'_>) -> bool {
    let converts = |script: &Text| matches!(script.as_str().trim_end_matches('g'), r"s/\r$//" | r"s/\r//");
    matches!(*sed.scripts, [script] if converts(script))
        && sed.files.iter().all(|file| !file.as_str().contains(".prop"))
}

/// Returns `true` if a call of `tar` creates an archive.
pub(super) fn creates_archive(command: &Command) -> bool {
    let first = command.texts().nth(1).unwrap_or_default();
    // The first argument may be a group of letters, with or without a dash: `tar czf`, `tar -cvf`.
    let has_create_letter = first.contains('c') && first.chars().all(|letter| "-Jacfjpvz".contains(letter));
    first == "--create" || has_create_letter
}

/// Splits the arguments of `program` into options and operands. Known options with a value, such as `install -m 644`, are dropped.
pub(super) fn split_options<'w>(program: &str, words: &[&'w Text]) -> (Vec<&'w str>, Vec<&'w Text>) {
    let (mut options, mut operands) = (Vec::new(), Vec::new());
    let mut words = words.iter().copied();
    while let Some(word) = words.next() {
        match (program, word.as_str()) {
            ("install", "-m" | "-o" | "-g") | ("scp", "-i" | "-o" | "-P") => _ = words.next(),
            (_, "--") => {}
            (_, option) if option.starts_with('-') => options.push(option),
            _ => operands.push(word),
        }
    }
    (options, operands)
}

/// Treats `curl -o FILE URL` or `wget -O FILE URL` as a copy if the URL names a property file, which may be one of the user's files.
fn download_as_copy(command: &Command) -> Option<FileEffect<'_>> {
    let words = command.arguments();
    let letter = if command.program() == "curl" { 'o' } else { 'O' };
    let is_output = |word: &str| {
        (word.starts_with('-') && word.ends_with(letter)) || matches!(word, "--output" | "--output-document")
    };
    let output_at = words.iter().position(|word| is_output(word.as_str()))? + 1;
    let (_, source) = words
        .iter()
        .enumerate()
        .find(|(i, word)| *i != output_at && word.as_str().ends_with(".properties"))?;
    Some(FileEffect::Copy { source, file: (*words.get(output_at)?).clone() })
}

/// Spoils the property files in a word such as `of=FILE` or `open("FILE")`.
fn spoil_files_named_in<'c>(word: &Text) -> impl Iterator<Item = FileEffect<'c>> {
    let parts = word.as_str().split(|c: char| c.is_whitespace() || "=\"'()<>;".contains(c));
    let names = parts.filter(|part| part.ends_with(".properties"));
    names.map(|name| {
        // A download is saved under the last component of its URL.
        let name = if name.contains("://") { path::file_name(name) } else { name };
        FileEffect::Spoil(Text::decoded(name, word.place()))
    })
}

/// Returns `false` for a target that is a standard stream or a device, as in `2>&1` or `> /dev/null`.
fn is_file(target: &Text) -> bool {
    !target.as_str().starts_with("/dev/") && !matches!(target.as_str(), "1" | "2" | "-")
}

/// Returns `true` if the name of a sourced `file` suggests that it only sets variables, as `.env` or `/etc/default/kafka` does.
fn only_has_variables(file: &str) -> bool {
    ends_with_any(
        by_name::without_sh_extension(file),
        &["env", "profile", "bashrc", "os-release", "bash-config"],
    ) || starts_with_any(file, &["/etc/default/", "/etc/sysconfig/", "/etc/profile.d/"])
}
