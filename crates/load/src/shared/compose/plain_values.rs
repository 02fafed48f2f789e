//! What a command may do to a *plain value*: that of a variable in `.env`, or else its default in `${NAME:-default}`.
//!
//! | the start | a fault in `.env` | a fault in a default |
//! |---|---|---|
//! | leaves the value alone, or only loads the project's own `.env` | counts in full | counts in full |
//! | loads a file that is optional and absent | counts in full | is a warning |
//! | needs a file or a program that cannot be read | counts in full | is a hint |
//! | creates the missing `.env` with another value, or from an unknown source, and loads it | counts in full | is a hint |
//! | replaces the value | is a warning | is a hint, or a warning if only builds, tests and demos do that |
//!
//! Of several starts, the most severe result counts. A replaced value still gets a warning, because people rarely commit one that
//! nothing uses.

use super::compose_calls::{CalledRoutine, ComposeCall, RoutineAction};
use super::env_writers::WrittenVariables;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::variables_in;
use crate::shared::shell::resolved::variables::CommandVariable;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim};
use kraftlint_reading::compose::{ComposeStart, StartEvidence};
use kraftlint_reading::dotenv;

/// A `${NAME…}` in a compose file.
pub(crate) struct VariableInCompose {
    pub(crate) name: String,
    pub(crate) place: Span,
    pub(crate) source: PlainValueSource,
}

/// Where a variable gets its value if no command sets it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PlainValueSource {
    EnvFile,
    Default,
    Nowhere,
}

/// The variables in the compose `files` of a project with these `env_files`, apart from those that the user gives.
pub(crate) fn usages(reader: &Reader<'_>, files: &[FileId], env_files: &[FileId]) -> Vec<VariableInCompose> {
    let mut in_env_files = HashSet::default();
    for file in env_files {
        let entries = dotenv::parse(*file, reader.sources.file(*file).content()).entries;
        in_env_files.extend(entries.iter().filter(|one| one.value.is_some()).map(|one| one.key.to_string()));
    }

    let mut usages = Vec::new();
    for file in files {
        let code = reader.code(*file);
        for (name, range) in variables_in(code.as_str()) {
            let written = code.as_str().get(range.clone()).unwrap_or_default();
            let behind_name = written.split_once(name).map_or("", |(_, rest)| rest);
            let source = match behind_name.trim_start_matches(':').starts_with('-') {
                _ if in_env_files.contains(name) => PlainValueSource::EnvFile,
                true => PlainValueSource::Default,
                false => PlainValueSource::Nowhere,
            };
            usages.push(VariableInCompose { name: name.to_owned(), place: Span::new(*file, range), source });
        }
    }
    usages.retain(|usage| reader.options.compose.env.iter().all(|(given, _)| *given != usage.name));
    usages
}

/// What one start does to a plain value. Each variant has the name of the file with its command.
enum Effect<'s> {
    Keeps,
    /// With the name of the file that it would load.
    LacksFile(&'s str, &'s str),
    LoadsUnread(&'s str),
    Replaces {
        file: &'s str,
        is_trial: bool,
    },
}

/// The calls of Compose by their verbs, and the variables that are given to make.
pub(crate) struct CallIndex<'r> {
    by_place: HashMap<Span, &'r ComposeCall>,
    /// Each with the file of a command that does that.
    given_to_make: HashMap<&'r str, FileId>,
    /// For each file that loads a missing `.env`, what it may write there first.
    written: HashMap<FileId, Option<WrittenVariables>>,
}

impl<'r> CallIndex<'r> {
    pub(crate) fn new(reader: &'r Reader<'_>) -> CallIndex<'r> {
        let (by_place, given_to_make, written) = Default::default();
        let mut index = CallIndex { by_place, given_to_make, written };
        let mut seen = HashSet::default();
        for action in reader.calls.iter().flat_map(|one| &one.actions) {
            match action {
                RoutineAction::Compose(call) => index.add_call(reader, call),
                RoutineAction::Run(CalledRoutine::Target(_), handover) => {
                    let lists = [&handover.exports, &handover.inherited];
                    for list in lists.into_iter().filter(|list| seen.insert(std::rc::Rc::as_ptr(list))) {
                        let given = list
                            .variables
                            .iter()
                            .filter(|(_, values)| values.iter().any(|one| !one.is_default));
                        index
                            .given_to_make
                            .extend(given.map(|(name, _)| (name.as_str(), handover.place.file)));
                    }
                }
                RoutineAction::Run(..) => {}
            }
        }
        index
    }

    fn add_call(&mut self, reader: &Reader<'_>, call: &'r ComposeCall) {
        self.by_place.insert(call.handover.place, call);
        if call.variables.lacks_own_file {
            self.written
                .entry(call.span.file)
                .or_insert_with(|| WrittenVariables::of(reader, call.span.file));
        }
    }

    /// Whether `call` loads a missing `.env`, which its script may create with another value than the default of `usage`.
    fn may_create_value(&self, sources: &Sources, call: &ComposeCall, usage: &VariableInCompose) -> bool {
        let Some(Some(written)) = self.written.get(&call.span.file) else { return false };
        call.variables.lacks_own_file
            && written.may_change(&usage.name, |value| is_default(sources, usage, value))
    }

    /// The file of a command that replaces the value which `call` has for this variable from make's `?=`.
    pub(crate) fn replaces_default(&self, call: &ComposeCall, name: &str) -> Option<FileId> {
        let is_default = matches!(
            call.variables.by_name.get(name),
            Some(CommandVariable::Written { is_default: true, .. })
        );
        self.given_to_make.get(name).copied().filter(|_| is_default)
    }
}

/// All known starts of some compose files.
#[derive(Default)]
pub(crate) struct KnownStarts<'s> {
    pub(crate) calls: Vec<&'s ComposeCall>,
    /// Those in guides and in other text that was only searched.
    described: Vec<&'s ComposeStart>,
    /// The user has named the files, so no script has a say.
    is_given: bool,
}

impl<'s> KnownStarts<'s> {
    pub(crate) fn add(&mut self, start: &'s ComposeStart, index: &CallIndex<'s>) {
        self.is_given |= start.basis == StartEvidence::User;
        match start.place {
            Some(place) if start.basis.is_proved() => self.calls.extend(index.by_place.get(&place)),
            None if start.basis == StartEvidence::Described && start.routine.is_some() => {
                self.described.push(start)
            }
            _ => {}
        }
    }

    /// Whether one of them may change any value.
    pub(crate) fn may_set_variables(&self) -> bool {
        let may_set =
            |call: &&ComposeCall| !call.variables.by_name.is_empty() || call.variables.may_have_others();
        !self.is_given
            && (self.calls.iter().any(may_set) || self.described.iter().any(|one| one.has_values()))
    }

    /// The doubt beneath a fault in the plain value. `None` if it counts in full.
    pub(crate) fn doubt(
        &self,
        reader: &Reader<'_>,
        index: &CallIndex<'_>,
        usage: &VariableInCompose,
        env_files: &[FileId],
    ) -> Option<Doubt> {
        let of_calls =
            self.calls.iter().map(|call| effect_of_call(&reader.sources, index, call, usage, env_files));
        let of_guides = self.described.iter().filter_map(|start| effect_of_guide(reader, start, usage));
        let mut effects = Vec::from_iter(of_calls.chain(of_guides));
        // Without a plain value, a start that sets none is no reason to believe in an empty one.
        effects.retain(|effect| {
            usage.source != PlainValueSource::Nowhere || matches!(effect, Effect::Replaces { .. })
        });

        let is_for_use = |effect: &Effect<'_>| matches!(effect, Effect::Replaces { is_trial: false, .. });
        let is_suspect = match usage.source {
            PlainValueSource::EnvFile => true,
            PlainValueSource::Default => !effects.iter().any(is_for_use),
            PlainValueSource::Nowhere => false,
        };
        let name = &usage.name;
        let (about, why) = match effects.into_iter().min_by_key(|effect| effect.rank(is_suspect))? {
            Effect::Keeps => return None,
            Effect::LacksFile(file, absent) => {
                (DoubtedClaim::Placed, format!("{file} loads {absent} if it exists"))
            }
            Effect::LoadsUnread(file) => {
                (DoubtedClaim::AsWritten, format!("{file} loads variables that were not read"))
            }
            Effect::Replaces { file, .. } if is_suspect => return Some(replaced_by(name, file)),
            Effect::Replaces { file, .. } => (DoubtedClaim::AsWritten, format!("{file} sets it")),
        };
        let text =
            format!("kraftlint assumes that {name} keeps this value, but {why}. Pass its value with --env.");
        Some(Doubt::assumed(about, text))
    }
}

/// The doubt about a value that people probably use, although each known start replaces it.
pub(crate) fn replaced_by(name: &str, file: &str) -> Doubt {
    let text = format!(
        "kraftlint assumes that someone also starts the project with this value of {name}, although {file} sets another. If nobody does, remove the value."
    );
    Doubt::assumed(DoubtedClaim::Replaced, text)
}

impl Effect<'_> {
    /// The lowest leaves a fault the most severe.
    fn rank(&self, is_suspect: bool) -> u8 {
        match self {
            Effect::Keeps => 0,
            Effect::LacksFile(..) => 1,
            Effect::Replaces { .. } if is_suspect => 2,
            Effect::Replaces { .. } => 3,
            Effect::LoadsUnread(_) => 4,
        }
    }
}

fn effect_of_call<'c>(
    sources: &Sources,
    index: &CallIndex<'_>,
    call: &'c ComposeCall,
    usage: &VariableInCompose,
    env_files: &[FileId],
) -> Effect<'c> {
    let (file, variables) = (path::file_name(&call.command.file), &call.variables);
    if let Some(value) = variables.by_name.get(&usage.name) {
        if is_plain_value(sources, value, usage, env_files) {
            return Effect::Keeps;
        }
        return Effect::Replaces { file, is_trial: call.is_trial };
    }
    match &variables.absent {
        _ if usage.source != PlainValueSource::Default => Effect::Keeps,
        _ if variables.unread.is_some() || index.may_create_value(sources, call, usage) => {
            Effect::LoadsUnread(file)
        }
        Some(absent) => Effect::LacksFile(file, absent),
        None => Effect::Keeps,
    }
}

/// Whether a command only passes on what Compose would find by itself.
fn is_plain_value(
    sources: &Sources,
    value: &CommandVariable,
    usage: &VariableInCompose,
    env_files: &[FileId],
) -> bool {
    let is_own = |path: &str| sources.find(path).is_some_and(|file| env_files.contains(&file));
    match value {
        CommandVariable::Loaded(assignment) if is_own(&assignment.file) => true,
        CommandVariable::MayBeLoaded(file) => is_own(file),
        _ => {
            usage.source == PlainValueSource::Default
                && value.known().is_some_and(|own| is_default(sources, usage, own))
        }
    }
}

fn is_default(sources: &Sources, usage: &VariableInCompose, value: &str) -> bool {
    sources.text(usage.place).ends_with(&format!("-{value}}}"))
}

/// `None` if the guide speaks of the variable elsewhere, so that its reader may have set it.
fn effect_of_guide<'s>(
    reader: &Reader<'_>,
    start: &'s ComposeStart,
    usage: &VariableInCompose,
) -> Option<Effect<'s>> {
    let (file, _) = start.routine.as_ref()?;
    if start.variables.iter().any(|(name, _)| name.as_str() == usage.name) {
        return Some(Effect::Replaces { file: path::file_name(file), is_trial: false });
    }
    let text = reader.content(file).ok()?;
    (!crate::shared::files::reader::has_any(text.bytes(), &[&usage.name])).then_some(Effect::Keeps)
}
