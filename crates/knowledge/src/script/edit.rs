//! Lists the edits that a script may make to files, for use when their exact content cannot be worked out.

use super::effect::{FileEffect, effects};
use super::sed::{self, SedCall};
use super::wrapper::program;
use super::{Command, CommandInput, Script, SimulatedDisk, before_pipe, programs, starts_server};
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::{HOLE, Text};
use kraftlint_reading::words::ends_with_any;

/// The maximum number of words that an edit keeps. A command has an edit for each file that it names, so the total could be quadratic.
const MAX_WORDS: usize = 200;

/// The number of words that an edit keeps if its command only may write: the program and its first argument.
const MAX_WORDS_IF_UNCERTAIN: usize = 2;

/// A file that a command writes or changes.
#[derive(Debug, Clone)]
pub struct ScriptEdit {
    pub file: Text,
    /// The file whose content the command copies or filters. `None` for an edit in place.
    pub source: Option<Text>,
    /// False for a plain copy.
    pub changes_content: bool,
    /// The command's words. A setting that they mention may be changed.
    pub words: Vec<Text>,
    /// The regular expressions of the command's `s/…/…/` substitutions.
    pub patterns: Vec<String>,
    /// The settings that the edit may change.
    pub affected_settings: AffectedSettings,
    /// Whether the command appends to the file.
    pub appends: bool,
    /// `sed … FILE > FILE`: the file is emptied before it is read.
    pub empties_its_source: bool,
    /// The command certainly writes, if it runs.
    pub certainly_writes: bool,
    /// The command may not run, or may run at another time than its position suggests.
    pub is_conditional: bool,
}

impl ScriptEdit {
    /// Creates an edit of `file` that may change the settings which `words` mention.
    pub fn new(file: Text, words: Vec<Text>) -> ScriptEdit {
        // All words are searched, whatever the program, because `perl -pe` has the same `s/…/…/` as `sed`.
        let patterns = words.iter().flat_map(sed::replaced_patterns).collect();
        ScriptEdit {
            file,
            source: None,
            changes_content: true,
            words,
            patterns,
            affected_settings: AffectedSettings::Mentioned,
            appends: false,
            empties_its_source: false,
            certainly_writes: true,
            is_conditional: false,
        }
    }

    /// Returns the name of the command's program, without the folder.
    pub fn program(&self) -> &str {
        self.words.first().map_or("", program)
    }

    /// Returns `true` if the edit comes after `place` in the same script file.
    pub fn follows(&self, place: Span) -> bool {
        self.file.place().file == place.file && self.file.place().start > place.start
    }

    /// Returns the new content of the file, if the edit overwrites the file with known lines.
    pub fn content(&self) -> Option<&Text> {
        match &self.affected_settings {
            AffectedSettings::Lines(text) if !self.appends => Some(text),
            _ => None,
        }
    }

    /// Returns `true` if the command may change the line `key=value`: it mentions the key or the value, or replaces a part of the line.
    pub fn may_change(&self, key: &str, value: &str) -> bool {
        let line = format!("{key}={value}");
        // A short value such as `1` occurs in too many words to be a sign of anything.
        let is_value_distinctive = value.len() > 2;
        let mentions = |word: &Text| {
            word.as_str().contains(key) || (is_value_distinctive && word.as_str().contains(value))
        };
        self.words.iter().any(mentions) || self.patterns.iter().any(|pattern| may_match(pattern, &line))
    }

    /// Returns the arguments of a `cat` that has several, and nothing for any other command.
    pub fn concatenated_files(&self) -> &[Text] {
        match self.words.split_first() {
            Some((first, parts)) if program(first) == "cat" && parts.len() > 1 => parts,
            _ => &[],
        }
    }

    pub fn is_sed(&self) -> bool {
        self.program() == "sed"
    }

    fn is_copy_of(&self, file: &Text) -> bool {
        !self.changes_content && self.source.as_ref().is_some_and(|source| source.as_str() == file.as_str())
    }
}

/// Which settings an edit may change.
#[derive(Debug, Clone)]
pub enum AffectedSettings {
    /// The settings that the command's words mention.
    Mentioned,
    /// The settings in these lines, which the command writes.
    Lines(Text),
    /// The file or its source passes through these calls of `sed` and `envsubst`. A copy has none.
    Filters(Vec<Vec<Text>>),
    /// Any setting.
    All,
    /// No particular setting, as for an unknown program that does not name the file.
    Unspecified,
}

impl Script {
    /// Returns the script's edits of property files, limited to commands that certainly write when they run.
    pub fn edits(&self) -> Vec<ScriptEdit> {
        let mut property_edits = Vec::new();
        // The last edit of another file, which may be copied to a property file next: `sed … FILE > next && mv next FILE`.
        let mut intermediate: Option<ScriptEdit> = None;
        for mut edit in edits_of(&self.commands, |effect| effect.certainly_writes()) {
            if let Some(earlier) = intermediate.take_if(|earlier| edit.is_copy_of(&earlier.file)) {
                edit = ScriptEdit { file: edit.file, ..earlier };
            }
            if edit.file.as_str().trim_end().ends_with(".properties") {
                property_edits.push(edit);
            } else if edit.changes_content {
                intermediate = Some(edit);
            }
        }
        property_edits
    }

    /// Returns each pattern that a `sed -i`, or any `sed` on a YAML file, replaces, paired with the last file of that call.
    pub fn replacements(&self) -> Vec<(&Text, String)> {
        let mut replacements = Vec::new();
        for command in self.commands.iter().filter(|command| command.program() == "sed") {
            let sed = SedCall::new(&command.arguments());
            let Some(file) = sed.files.last() else { continue };
            // A manifest needs no `-i`, because it can be piped to kubectl.
            if !sed.in_place && !ends_with_any(file.as_str(), &[".yaml", ".yml"]) {
                continue;
            }
            replacements.extend(
                sed.scripts
                    .iter()
                    .flat_map(|script| sed::replaced_patterns(script))
                    .map(|pattern| (*file, pattern)),
            );
        }
        replacements
    }

    /// Returns every edit that the script may make to any file.
    ///
    /// From the last start of Kafka onwards, only certain writes to property files are included.
    pub fn possible_edits(&self) -> Vec<ScriptEdit> {
        let starts_kafka =
            |command: &Command| programs::is_kafka_tool(command.program()) && starts_server(command);
        let last_start = self.commands.iter().rposition(starts_kafka).unwrap_or(self.commands.len());
        let (before, after) = self.commands.split_at(last_start);
        let late_edits = edits_of(after, |effect| effect.certainly_writes())
            .filter(|edit| edit.file.as_str().ends_with(".properties"));
        edits_of(before, |_| true).chain(late_edits).collect()
    }
}

/// Returns `true` if the regular expression `pattern` may match `line`, judging by the pattern's literal prefix.
fn may_match(pattern: &str, line: &str) -> bool {
    let pattern = pattern.trim_start_matches('^');
    // `^$1=.*` may replace any line.
    if pattern.starts_with(HOLE) && pattern.contains('=') {
        return true;
    }
    let prefix = pattern.split(['.', '*', '[', '\\', '(', '$', '|', HOLE]).next().unwrap_or(pattern);
    !prefix.is_empty() && line.contains(prefix)
}

/// Returns an edit for each `wanted` effect of `commands`.
fn edits_of(commands: &[Command], wanted: fn(&FileEffect<'_>) -> bool) -> impl Iterator<Item = ScriptEdit> {
    // A command is passed along with the commands before it, whose output it may read through a pipe.
    let prefixes = (1..=commands.len()).filter_map(|end| commands.get(..end));
    prefixes.flat_map(move |prefix| {
        let wanted_effects = prefix.last().into_iter().flat_map(effects).filter(wanted);
        wanted_effects.filter_map(|effect| to_edit(prefix, effect))
    })
}

/// Converts an `effect` of the last of `commands` to an edit. Returns `None` for changes to unnamed files on another host.
fn to_edit(commands: &[Command], effect: FileEffect<'_>) -> Option<ScriptEdit> {
    let command = commands.last()?;
    let certainly_writes = effect.certainly_writes();
    let word_limit = if certainly_writes { MAX_WORDS } else { MAX_WORDS_IF_UNCERTAIN };
    let words = command.words.iter().take(word_limit).map(|word| word.text.clone());
    let new_edit = |file: Text, affected_settings: AffectedSettings| ScriptEdit {
        affected_settings,
        certainly_writes,
        is_conditional: command.is_conditional,
        ..ScriptEdit::new(file, words.clone().collect())
    };

    Some(match effect {
        FileEffect::Print { file, appends } => {
            let origin = output_origin(commands);
            let source = origin.as_ref().map(|origin| origin.file);
            let affected_settings = settings_affected_by_output(commands, origin, appends);
            // Only `cat FILE > TARGET` is a plain copy.
            let changes_content = appends || command.program() != "cat" || command.words.len() > 2;
            let is_target = |source: &str| path::normalise(source) == path::normalise(file.as_str());
            let empties_its_source = !appends && source.and_then(Text::known_str).is_some_and(is_target);
            ScriptEdit {
                empties_its_source,
                source: source.cloned(),
                changes_content,
                appends,
                ..new_edit(file, affected_settings)
            }
        }
        // The call cannot be simulated from its truncated words.
        FileEffect::Sed(file) if command.words.len() > MAX_WORDS => {
            new_edit(file.clone(), AffectedSettings::All)
        }
        FileEffect::Sed(file) => {
            new_edit(file.clone(), AffectedSettings::Filters(vec![words.clone().collect()]))
        }
        FileEffect::Copy { source, file } => ScriptEdit {
            source: Some(source.clone()),
            changes_content: false,
            ..new_edit(file, AffectedSettings::Filters(Vec::new()))
        },
        FileEffect::Spoil(file) => new_edit(file, AffectedSettings::All),
        FileEffect::UnnamedFiles if command.hosts.is_empty() => {
            new_edit(Text::hole(command.words.first()?.span), AffectedSettings::Unspecified)
        }
        FileEffect::UnnamedFiles => return None,
    })
}

/// Returns the settings that may change in a file which receives the output of the last of `commands`.
fn settings_affected_by_output(
    commands: &[Command],
    origin: Option<OutputOrigin<'_>>,
    appends: bool,
) -> AffectedSettings {
    match origin {
        Some(OutputOrigin { filters: Some(filters), .. }) if !appends => AffectedSettings::Filters(filters),
        Some(_) => AffectedSettings::All,
        None => SimulatedDisk::new(&[])
            .output(commands, &mut |_| None)
            .map_or(AffectedSettings::All, |file| AffectedSettings::Lines(file.text)),
    }
}

/// The file from which a pipeline makes its output.
struct OutputOrigin<'c> {
    file: &'c Text,
    /// The words of each `sed` and `envsubst` that the file passes through. `None` if anything else may change the content.
    filters: Option<Vec<Vec<Text>>>,
}

/// Traces the output of the last of `commands` back through its pipeline to a file.
fn output_origin(commands: &[Command]) -> Option<OutputOrigin<'_>> {
    let command = commands.last()?;
    let arguments = command.arguments();
    let files = input_files(command, &arguments)?;
    let input = match (files.last(), &command.input) {
        (Some(&file), _) => OutputOrigin { file, filters: (files.len() == 1).then(Vec::new) },
        (None, Some(CommandInput::File(file))) => OutputOrigin { file, filters: Some(Vec::new()) },
        (None, Some(CommandInput::Pipe)) => output_origin(before_pipe(commands)?)?,
        _ => return None,
    };
    let added_filters = match command.program() {
        "sed" | "envsubst" => vec![command.words.iter().map(|word| word.text.clone()).collect()],
        // An option such as `-n` would change the content.
        "cat" if arguments.len() == files.len() => Vec::new(),
        "tee" | "curl" | "wget" => Vec::new(),
        _ => return Some(OutputOrigin { file: input.file, filters: None }),
    };
    Some(OutputOrigin {
        file: input.file,
        filters: input.filters.map(|filters| [filters, added_filters].concat()),
    })
}

/// Returns the `arguments` that name input files or URLs, or `None` if `command` does not print a form of its input.
fn input_files<'c>(command: &Command, arguments: &[&'c Text]) -> Option<Vec<&'c Text>> {
    Some(match command.program() {
        "sed" => SedCall::new(arguments).files,
        "tee" | "tr" | "envsubst" => Vec::new(),
        "curl" | "wget" => {
            arguments.iter().copied().filter(|word| word.as_str().ends_with(".properties")).collect()
        }
        name if !programs::is_filter(name) => return None,
        _ if command.input.is_some() => Vec::new(),
        _ => arguments.iter().copied().filter(|word| !word.as_str().starts_with('-')).collect(),
    })
}
