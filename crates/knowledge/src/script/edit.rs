//! The commands that may write or change a file, for when its exact content cannot be worked out.

use super::effect::{FileEffect, effects};
use super::sed::{self, SedCall};
use super::wrapper::program;
use super::{Command, CommandInput, Script, SimulatedDisk, before_pipe, programs, starts_server};
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::{HOLE, Text};
use kraftlint_reading::words::ends_with_any;

/// A file that a command writes or changes.
#[derive(Debug, Clone)]
pub struct ScriptEdit {
    /// The file.
    pub file: Text,
    /// The file that it is created from, if it is a different one.
    pub source: Option<Text>,
    /// False for a plain copy.
    pub changes: bool,
    /// The command's words: what they mention may be different in the file.
    pub words: Vec<Text>,
    /// The regular expressions for what it replaces.
    pub patterns: Vec<String>,
    /// Which settings it may change.
    pub reach: AffectedSettings,
    /// It adds to the end of the file.
    pub appends: bool,
    /// `sed … FILE > FILE`: the file is emptied before it is read.
    pub empties_its_source: bool,
    /// The command certainly writes, if it runs.
    pub is_evident: bool,
    /// It may not run, or at another time.
    pub is_conditional: bool,
}

/// Which settings an edit may change.
#[derive(Debug, Clone)]
pub enum AffectedSettings {
    /// Those that its words mention.
    Mentioned,
    /// It writes these lines.
    Lines(Text),
    /// The file or its source passes through these calls of `sed` and `envsubst`. A copy has none.
    Filters(Vec<Vec<Text>>),
    /// Any of them.
    All,
    /// It is a program that does not name the file.
    Unseen,
}

impl ScriptEdit {
    /// A change of `file` that concerns the settings which `words` mention.
    pub fn new(file: Text, words: Vec<Text>) -> ScriptEdit {
        // `perl -pe` takes the same commands.
        let patterns = words.iter().flat_map(sed::replaced).collect();
        ScriptEdit {
            file,
            source: None,
            changes: true,
            words,
            patterns,
            reach: AffectedSettings::Mentioned,
            appends: false,
            empties_its_source: false,
            is_evident: true,
            is_conditional: false,
        }
    }

    /// The name of its program.
    pub fn program(&self) -> &str {
        self.words.first().map_or("", program)
    }

    /// Is it further down in the file of `place`?
    pub fn follows(&self, place: Span) -> bool {
        self.file.place().file == place.file && self.file.place().start > place.start
    }

    /// The lines with which it replaces all that was in the file.
    pub fn content(&self) -> Option<&Text> {
        match &self.reach {
            AffectedSettings::Lines(text) if !self.appends => Some(text),
            _ => None,
        }
    }

    /// True if the command may change the value of `key` in the file: it contains the key, the value, or part
    /// of the line to replace.
    pub fn speaks_of(&self, key: &str, value: &str) -> bool {
        let line = format!("{key}={value}");
        let may_match = |pattern: &String| {
            let pattern = pattern.trim_start_matches('^');
            // The text before the first special character.
            let start = pattern.split(['.', '*', '[', '\\', '(', '$', '|', HOLE]).next().unwrap_or(pattern);
            // `^$1=.*` may replace any line.
            pattern.starts_with(HOLE) && pattern.contains('=') || !start.is_empty() && line.contains(start)
        };
        let mentions =
            |word: &Text| word.as_str().contains(key) || value.len() > 2 && word.as_str().contains(value);
        self.words.iter().any(mentions) || self.patterns.iter().any(may_match)
    }

    /// The files that `cat` joins, if there are several.
    pub fn parts(&self) -> &[Text] {
        match self.words.split_first() {
            Some((first, parts)) if program(first) == "cat" && parts.len() > 1 => parts,
            _ => &[],
        }
    }

    /// Is the command `sed`?
    pub fn is_sed(&self) -> bool {
        self.program() == "sed"
    }
}

impl Script {
    /// The property files that it writes or changes.
    pub fn edits(&self) -> Vec<ScriptEdit> {
        let mut found = Vec::new();
        // `sed … FILE > next && mv next FILE`
        let mut passing: Option<ScriptEdit> = None;
        for mut edit in all(&self.commands, |effect| effect.is_evident()) {
            if let Some(before) = passing.take_if(|before| {
                !edit.changes
                    && edit.source.as_ref().is_some_and(|source| source.as_str() == before.file.as_str())
            }) {
                edit = ScriptEdit { file: edit.file, ..before };
            }
            if edit.file.as_str().trim_end().ends_with(".properties") {
                found.push(edit);
            } else if edit.changes {
                passing = Some(edit);
            }
        }
        found
    }

    /// The last file of each `sed -i`, or of any `sed` on YAML, with each pattern that is replaced there.
    pub fn replacements(&self) -> Vec<(&Text, String)> {
        let mut found = Vec::new();
        for command in self.commands.iter().filter(|command| command.program() == "sed") {
            let sed = SedCall::new(&command.arguments());
            // A manifest goes on to kubectl through a pipe.
            let counts = |file: &&&Text| sed.in_place || ends_with_any(file.as_str(), &[".yaml", ".yml"]);
            let Some(file) = sed.files.last().filter(counts) else { continue };
            found.extend(
                sed.scripts.iter().flat_map(|script| sed::replaced(script)).map(|pattern| (*file, pattern)),
            );
        }
        found
    }

    /// All that it may do to any file. Once Kafka has started for the last time, only what it certainly writes counts.
    pub fn possible_edits(&self) -> Vec<ScriptEdit> {
        let starts = |command: &Command| programs::is_kafka_tool(command.program()) && starts_server(command);
        let end = self.commands.iter().rposition(starts).unwrap_or(self.commands.len());
        let (before, after) = self.commands.split_at(end);
        all(before, |_| true)
            .chain(
                all(after, |effect| effect.is_evident())
                    .filter(|edit| edit.file.as_str().ends_with(".properties")),
            )
            .collect()
    }
}

fn all(commands: &[Command], wanted: fn(&FileEffect<'_>) -> bool) -> impl Iterator<Item = ScriptEdit> {
    (1..=commands.len()).filter_map(|end| commands.get(..end)).flat_map(move |commands| {
        commands
            .last()
            .into_iter()
            .flat_map(effects)
            .filter(wanted)
            .filter_map(|effect| edit(commands, effect))
    })
}

/// An effect of the last of `commands`.
fn edit(commands: &[Command], effect: FileEffect<'_>) -> Option<ScriptEdit> {
    /// A command has an edit for each file that it names, so they cannot all have all of its words.
    const MOST_WORDS: usize = 200;
    let command = commands.last()?;
    let is_evident = effect.is_evident();
    let words =
        command.words.iter().take(if is_evident { MOST_WORDS } else { 2 }).map(|word| word.text.clone());
    let new = |file: Text, reach: AffectedSettings| ScriptEdit {
        reach,
        is_evident,
        is_conditional: command.is_conditional,
        ..ScriptEdit::new(file, words.clone().collect())
    };

    Some(match effect {
        FileEffect::Print { file, appends } => {
            let (source, filters) = source(commands).unzip();
            let reach = match filters {
                Some(Some(filters)) if !appends => AffectedSettings::Filters(filters),
                Some(_) => AffectedSettings::All,
                None => SimulatedDisk::new(&[])
                    .output(commands, &mut |_| None)
                    .map_or(AffectedSettings::All, |file| AffectedSettings::Lines(file.text)),
            };
            let changes = appends || command.program() != "cat" || command.words.len() > 2;
            let is_it = |source: &str| path::normalise(source) == path::normalise(file.as_str());
            let empties_its_source = !appends && source.and_then(Text::known).is_some_and(is_it);
            ScriptEdit { empties_its_source, source: source.cloned(), changes, appends, ..new(file, reach) }
        }
        FileEffect::Sed(file) if command.words.len() > MOST_WORDS => new(file.clone(), AffectedSettings::All),
        FileEffect::Sed(file) => new(file.clone(), AffectedSettings::Filters(vec![words.clone().collect()])),
        FileEffect::Copy { source, file } => ScriptEdit {
            source: Some(source.clone()),
            changes: false,
            ..new(file, AffectedSettings::Filters(Vec::new()))
        },
        FileEffect::Spoil(file) => new(file, AffectedSettings::All),
        FileEffect::Unseen if command.hosts.is_empty() => {
            new(Text::hole(command.words.first()?.span), AffectedSettings::Unseen)
        }
        FileEffect::Unseen => return None,
    })
}

/// The file from which the last of `commands` makes its output, and the filters on the way if all are understood.
fn source(commands: &[Command]) -> Option<(&Text, Option<Vec<Vec<Text>>>)> {
    let command = commands.last()?;
    let (name, words) = (command.program(), command.arguments());
    let files = match name {
        "sed" => SedCall::new(&words).files,
        "tee" | "tr" | "envsubst" => Vec::new(),
        "curl" | "wget" => {
            words.iter().copied().filter(|word| word.as_str().ends_with(".properties")).collect()
        }
        _ if !programs::is_filter(name) => return None,
        _ if command.input.is_some() => Vec::new(),
        _ => words.iter().copied().filter(|word| !word.as_str().starts_with('-')).collect(),
    };
    let (file, filters) = match (files.last(), &command.input) {
        (Some(file), _) => (*file, (files.len() == 1).then(Vec::new)),
        (None, Some(CommandInput::File(file))) => (file, Some(Vec::new())),
        (None, Some(CommandInput::Pipe)) => source(before_pipe(commands)?)?,
        _ => return None,
    };
    let own = match name {
        "sed" | "envsubst" => vec![command.words.iter().map(|word| word.text.clone()).collect()],
        "cat" if words.len() == files.len() => Vec::new(),
        "tee" | "curl" | "wget" => Vec::new(),
        _ => return Some((file, None)),
    };
    Some((file, filters.map(|filters| [filters, own].concat())))
}
