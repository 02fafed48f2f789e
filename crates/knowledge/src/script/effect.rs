//! What a command does to files. Whatever is not known to be understood or harmless spoils the files that it names, and may change others.

use super::paths::{copy_of, holds_settings, is_backup, is_pattern};
use super::sed::SedCall;
use super::wrapper::{is_name, program};
use super::{Command, Output, programs, starts_server};
use kraftlint_reading::by_name;
use kraftlint_reading::source::path;
use kraftlint_reading::text::{HOLE, Text};
use kraftlint_reading::words::{ends_with_any, starts_with_any};

pub(super) enum FileEffect<'c> {
    /// What the command prints goes to a file: `>`, `>>`, `tee`.
    Print { file: Text, appends: bool },
    /// `sed -i`
    Sed(&'c Text),
    /// The target gets the content of the source.
    Copy { source: &'c Text, file: Text },
    /// Anything may be in this file afterwards.
    Spoil(Text),
    /// It may change files that it does not name.
    Unseen,
}

impl FileEffect<'_> {
    /// The file that it changes; `None` if that may be any.
    pub(super) fn file(&self) -> Option<&Text> {
        match self {
            FileEffect::Print { file, .. } | FileEffect::Copy { file, .. } | FileEffect::Spoil(file) => {
                Some(file)
            }
            FileEffect::Sed(file) => Some(file),
            FileEffect::Unseen => None,
        }
    }

    /// Does the command certainly write?
    pub(super) fn is_evident(&self) -> bool {
        !matches!(self, FileEffect::Spoil(_) | FileEffect::Unseen)
    }
}

/// The files that a command may write; `None` if that may be any.
pub fn written_by(command: &Command) -> Option<Vec<Text>> {
    effects(command).iter().map(|effect| effect.file().cloned()).collect()
}

pub(super) fn effects(command: &Command) -> Vec<FileEffect<'_>> {
    let mut found = Vec::new();
    for (i, file) in command.writes.iter().enumerate().filter(|(_, file)| is_file(file)) {
        found.push(match file.as_str().parse::<u8>() {
            _ if command.output != Output::File(i) => FileEffect::Spoil(file.clone()),
            // `>&3`
            Ok(_) => FileEffect::Print { file: Text::hole(file.place()), appends: true },
            Err(_) => FileEffect::Print { file: file.clone(), appends: command.appends },
        });
    }
    if !command.delegates && !command.words.is_empty() {
        found.extend(of_program(command));
    }
    found
}

fn of_program(command: &Command) -> Vec<FileEffect<'_>> {
    let (name, words) = (command.program(), command.arguments());
    let (options, names) = options(name, &words);
    let has = |wanted: &[&str]| words.iter().any(|word| wanted.contains(&program(word)));
    let only_has =
        |letters: &str| options.iter().all(|option| option.chars().skip(1).all(|c| letters.contains(c)));
    let spoil = |file: &&Text| FileEffect::Spoil((*file).clone());
    let is_harmless = |name: &str| command.unread.is_none() && programs::is_harmless(name);

    match (name, names.as_slice()) {
        ("sed", _) => {
            let sed = SedCall::new(&words);
            let mut effects = Vec::new();
            if sed.in_place && !only_converts_scripts(&sed) {
                effects.extend(sed.files.iter().copied().map(FileEffect::Sed));
            }
            for script in &sed.scripts {
                // The command `w FILE` writes to a file.
                if script.as_str().contains("w ") {
                    effects.extend(named_in(script));
                }
            }
            effects
        }
        ("tee", _) if only_has("a") || options == ["--append"] => {
            let print =
                |file: &&Text| FileEffect::Print { file: (*file).clone(), appends: !options.is_empty() };
            names.iter().filter(|file| is_file(file)).map(print).collect()
        }
        // The target may be a folder, but a link may have any name.
        ("ln", [source, target])
            if !target.as_str().contains(['/', '.']) && !holds_settings(target.as_str()) =>
        {
            vec![FileEffect::Copy { source, file: (*target).clone() }]
        }
        ("cp" | "mv" | "install" | "ln" | "rsync" | "scp", [sources @ .., target]) if !has(&["-t"]) => {
            let is_plain = only_has("DRafprsvz");
            let copies = sources.iter().map(|source| match copy_of(source, target, sources.len() > 1) {
                file if holds_settings(file.as_str()) && !is_backup(file.as_str()) => FileEffect::Unseen,
                file if is_plain && !is_pattern(source.as_str()) => FileEffect::Copy { source, file },
                file => FileEffect::Spoil(file),
            });
            copies.collect()
        }
        ("curl" | "wget", _) if download(command).is_some() => Vec::from_iter(download(command)),
        // If a pattern or a folder takes the file with it, Kafka does not start at all.
        ("rm", _) => names.iter().filter(|file| !file.as_str().ends_with([HOLE, '*'])).map(spoil).collect(),
        ("awk" | "gawk" | "sort", _)
            if !options.iter().any(|option| option.trim_start_matches('-').starts_with(['i', 'o']))
                && !words.iter().any(|word| word.as_str().contains('>')) =>
        {
            Vec::new()
        }
        ("find" | "xargs", _) if has(&["sed", "perl"]) => {
            vec![FileEffect::Spoil(Text::decoded("*.properties", command.span))]
        }
        ("find", _) if !has(&["-exec", "-execdir", "-fprint", "-fprintf"]) => Vec::new(),
        ("find" | "xargs", _) if names.is_empty() || has(&["chmod", "chown", "kill", "rm"]) => Vec::new(),
        // It waits while somebody edits the file.
        ("read", _) if !command.is_conditional && names.last().is_none_or(|name| !is_name(name.as_str())) => {
            vec![FileEffect::Unseen]
        }
        ("." | "source", [file]) if command.unread.is_none() && only_has_variables(file.as_str()) => {
            Vec::new()
        }
        (_, []) if matches!(*options, ["--version" | "-version" | "-V" | "--help"]) => Vec::new(),
        ("node" | "perl" | "ruby", []) if options == ["-v"] => Vec::new(),
        ("python" | "python3", _) if has(&["-m"]) && has(&["http.server", "pip", "venv"]) => Vec::new(),
        ("java", _) if has(&["-jar"]) && !starts_server(command) => {
            names.iter().flat_map(|name| named_in(name)).collect()
        }
        ("tar", _) if packs(command) => Vec::new(),
        ("git", _) if has(&["clone", "rev-parse"]) => Vec::new(),
        _ if super::is_shell(name) && super::called_script(command).map(program).is_some_and(is_harmless) => {
            Vec::new()
        }
        _ if is_harmless(name)
            || starts_server(command)
            || has(&["random-uuid", "--cluster-id", "--bootstrap-server"]) =>
        {
            Vec::new()
        }
        // `$STORAGE format …`, `A[0]=b`
        _ if name.ends_with(HOLE) && has(&["format"]) || name.contains("]=") => Vec::new(),
        _ => {
            let is_bounded = programs::only_changes_what_it_names(name)
                && !names.iter().any(|name| holds_settings(name.as_str()));
            let others = names.iter().filter(|name| {
                name.known().is_some_and(|name| !name.contains(".properties") && !is_pattern(name))
            });
            let is_message = |word: &str| {
                word.contains(' ') && !word.contains(['(', '>', '"', '\'']) && !word.contains(" -")
            };
            let named = words
                .iter()
                .filter(|word| !is_message(word.as_str()))
                .flat_map(|word| named_in(word))
                .chain(others.map(spoil));
            named.chain((!is_bounded).then_some(FileEffect::Unseen)).collect()
        }
    }
}

/// `sed -i 's/\r$//' start.sh`. The parser takes both kinds of line ends.
fn only_converts_scripts(sed: &SedCall<'_>) -> bool {
    let converts = |script: &Text| matches!(script.as_str().trim_end_matches('g'), r"s/\r$//" | r"s/\r//");
    matches!(*sed.scripts, [script] if converts(script))
        && sed.files.iter().all(|file| !file.as_str().contains(".prop"))
}

/// Does this call of `tar` make an archive?
pub(super) fn packs(command: &Command) -> bool {
    let first = command.texts().nth(1).unwrap_or_default();
    first == "--create" || first.contains('c') && first.chars().all(|letter| "-Jacfjpvz".contains(letter))
}

/// The options of a program, and its other arguments.
pub(super) fn options<'w>(program: &str, words: &[&'w Text]) -> (Vec<&'w str>, Vec<&'w Text>) {
    let (mut options, mut names) = (Vec::new(), Vec::new());
    let mut words = words.iter().copied();
    while let Some(word) = words.next() {
        match (program, word.as_str()) {
            ("install", "-m" | "-o" | "-g") | ("scp", "-i" | "-o" | "-P") => _ = words.next(),
            (_, "--") => {}
            (_, option) if option.starts_with('-') => options.push(option),
            _ => names.push(word),
        }
    }
    (options, names)
}

/// `curl -o FILE ADDRESS` for a property file, which may be one of the user's.
fn download(command: &Command) -> Option<FileEffect<'_>> {
    let words = command.arguments();
    let letter = if command.program() == "curl" { 'o' } else { 'O' };
    let is_output = |word: &str| {
        word.starts_with('-') && word.ends_with(letter) || matches!(word, "--output" | "--output-document")
    };
    let at = words.iter().position(|word| is_output(word.as_str()))? + 1;
    let (_, source) =
        words.iter().enumerate().find(|(i, word)| *i != at && word.as_str().ends_with(".properties"))?;
    Some(FileEffect::Copy { source, file: (*words.get(at)?).clone() })
}

/// Spoils the property files in a word such as `of=FILE` or `open("FILE")`.
fn named_in<'c>(word: &Text) -> impl Iterator<Item = FileEffect<'c>> {
    let parts = word.as_str().split(|c: char| c.is_whitespace() || "=\"'()<>;".contains(c));
    let names = parts.filter(|part| part.ends_with(".properties"));
    names.map(|name| {
        FileEffect::Spoil(Text::decoded(
            if name.contains("://") { path::file_name(name) } else { name },
            word.place(),
        ))
    })
}

/// Not `2>&1` or `> /dev/null`.
fn is_file(target: &Text) -> bool {
    !target.as_str().starts_with("/dev/") && !matches!(target.as_str(), "1" | "2" | "-")
}

fn only_has_variables(file: &str) -> bool {
    ends_with_any(by_name::without_sh(file), &["env", "profile", "bashrc", "os-release", "bash-config"])
        || starts_with_any(file, &["/etc/default/", "/etc/sysconfig/", "/etc/profile.d/"])
}
