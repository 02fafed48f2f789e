//! Finds the variables and profiles that a printed `docker compose` command needs to act on the same containers and
//! volumes as the user's own commands.
//!
//! A *start* is a command in the user's scripts that starts a Compose project. A variable's value is only printed if it
//! is known, is no secret, and is the same in all starts. Otherwise the user is told where the variable is set.

use super::command::shell_argument;
use crate::base::context::revision::Revision;
use crate::base::diagnostic::{Secrets, mask};
use crate::base::english::join_all;
use crate::base::prelude::*;
use crate::base::shell_word::shell_quote;
use kraftlint_model::compose::start_environment::{StartEnvironment, StartVariable};
use kraftlint_reading::source::Sources;
use kraftlint_reading::text::matches_with_holes;

/// The variables of Compose that a command-line option overrides, each with its option.
const VARIABLES_WITH_OPTION: [(&str, &str); 3] =
    [("COMPOSE_PROJECT_NAME", "-p"), ("COMPOSE_FILE", "-f"), ("COMPOSE_ENV_FILES", "--env-file")];

/// The most locations that are named for one variable.
const MAX_LOCATIONS: usize = 3;

/// All known starts of some nodes.
pub(super) struct NodeStarts<'m> {
    sources: &'m Sources,
    starts: Vec<&'m StartEnvironment>,
    /// The profiles that the services of the nodes are in.
    service_profiles: Vec<&'m str>,
    /// Whether there is a node for which no start is known.
    is_incomplete: bool,
    /// Whether the starts are in the files of the earlier revision.
    is_earlier_revision: bool,
}

/// The variables and profiles for one `docker compose` command.
pub(super) struct StartVariables {
    /// The assignments that precede the command, each followed by a space: `DIR=prod `.
    pub(super) assignments: String,
    /// The options that follow the other options, each preceded by a space: ` --profile prod`.
    pub(super) profiles: String,
    /// What the user has to export first: `TOKEN (deploy.sh:3)`.
    pub(super) to_export: Option<String>,
}

/// A variable or an env file whose values are not printed, so that the user must export them.
struct RequiredExport {
    /// The variable's name, or a phrase such as `the variables of prod.env`.
    description: String,
    places: Vec<Span>,
    /// Whether every start is certain to set the variable or to load the file.
    is_certain: bool,
}

impl<'m> NodeStarts<'m> {
    /// Collects the starts that run the service of at least one of `nodes`.
    pub(super) fn new(model: &'m Model, sources: &'m Sources, nodes: &[&Node]) -> NodeStarts<'m> {
        let mut starts = Vec::new();
        let mut service_profiles = Vec::new();
        let mut is_incomplete = false;
        for process_ref in nodes.iter().filter_map(|node| node.process) {
            let Some(service) = model.process(process_ref) else { continue };
            let count_before = starts.len();
            if let Some(project) = model.deployments.get(process_ref.deployment) {
                starts
                    .extend(project.start_environments.iter().filter(|start| starts_service(start, service)));
            }
            is_incomplete |= starts.len() == count_before;
            service_profiles.extend(service.workload().profiles.iter().map(Text::as_str));
        }

        // One start usually runs several of the nodes.
        let mut seen = HashSet::default();
        starts.retain(|start| seen.insert(std::ptr::from_ref::<StartEnvironment>(start)));
        NodeStarts { sources, starts, service_profiles, is_incomplete, is_earlier_revision: false }
    }

    /// Like [`NodeStarts::new`], for nodes of the earlier revision. Locations are then said to be in the old files.
    pub(super) fn in_earlier_revision(before: &'m Revision, nodes: &[&Node]) -> NodeStarts<'m> {
        NodeStarts {
            is_earlier_revision: true,
            ..NodeStarts::new(&before.model, &before.report.sources, nodes)
        }
    }

    /// Returns `true` if a start sets `COMPOSE_FILE` to a known value. Its paths only fit the folder of that start.
    pub(super) fn sets_compose_file(&self) -> bool {
        let mut variables = self.starts.iter().flat_map(|start| &start.variables);
        variables.any(|variable| variable.name == "COMPOSE_FILE" && variable.value.is_some())
    }

    /// Returns the variables and profiles for a command. `has_option` says whether the command has an option such as
    /// `-p`, which makes the corresponding variable unnecessary.
    pub(super) fn variables(&self, has_option: impl Fn(&str) -> bool) -> StartVariables {
        let mut by_name = Groups::default();
        for (start_index, start) in self.starts.iter().enumerate() {
            for variable in
                start.variables.iter().filter(|variable| !is_replaced_by_option(variable, &has_option))
            {
                by_name.add(variable.name.as_str(), (start_index, variable));
            }
        }

        let (mut assignments, mut exports) = (String::new(), Vec::new());
        for (name, entries) in by_name {
            let is_certain = self.is_set_by_every_start(
                entries.iter().map(|(start_index, entry)| (*start_index, entry.is_certain)),
            );
            let variables = Vec::from_iter(entries.into_iter().map(|(_, variable)| variable));
            match self.printable_value(&variables).filter(|_| is_certain) {
                Some(value) => assignments += &format!("{name}={} ", shell_quote(value)),
                None => {
                    let places = variables.iter().map(|variable| variable.place).collect();
                    exports.push(RequiredExport { description: name.to_owned(), places, is_certain });
                }
            }
        }
        exports.extend(self.loaded_files());
        StartVariables {
            assignments,
            profiles: self.profile_options(),
            to_export: self.describe_exports(exports),
        }
    }

    /// Returns `true` if every start is certain to set a variable or load a file. For each line that does so, `places`
    /// has the index of its start, and whether the line is certain to run.
    fn is_set_by_every_start(&self, places: impl Iterator<Item = (usize, bool)>) -> bool {
        let (start_indices, are_certain): (Vec<_>, Vec<_>) = places.unzip();
        !self.is_incomplete
            && !are_certain.contains(&false)
            && distinct(start_indices).len() == self.starts.len()
    }

    /// Returns the value that all `variables` share, or `None` if they differ, or the value is unknown or unsafe to
    /// print.
    fn printable_value(&self, variables: &[&'m StartVariable]) -> Option<&'m str> {
        let value = variables.first()?.value.as_ref()?.as_str();
        let secrets = Secrets::new(self.sources);
        let has_same_harmless_value = |variable: &&StartVariable| {
            variable
                .value
                .as_ref()
                .is_some_and(|text| text.as_str() == value && is_harmless(variable, text, &secrets))
        };
        (survives_pasting(value) && variables.iter().all(has_same_harmless_value)).then_some(value)
    }

    /// Returns an export for each file from which a start loads variables, as with `source prod.env`.
    fn loaded_files(&self) -> Vec<RequiredExport> {
        let mut by_file = Groups::default();
        for (start_index, start) in self.starts.iter().enumerate() {
            start
                .sources
                .iter()
                .for_each(|source| by_file.add(source.file.as_deref(), (start_index, source)));
        }

        let mut exports = Vec::new();
        for (file, entries) in by_file {
            let description = match file.map(|file| shell_argument(file, "")).filter(|file| !file.is_empty())
            {
                Some(file) => format!("the variables of {file}"),
                None => "the variables that your start command loads".to_owned(),
            };
            let is_certain = self.is_set_by_every_start(
                entries.iter().map(|(start_index, entry)| (*start_index, entry.is_certain)),
            );
            exports.push(RequiredExport {
                description,
                places: entries.iter().map(|(_, entry)| entry.place).collect(),
                is_certain,
            });
        }
        exports
    }

    /// Returns a `--profile` option for each profile that all starts enable, and for each profile of the nodes'
    /// services that some start enables.
    fn profile_options(&self) -> String {
        let enabled = || self.starts.iter().flat_map(|start| &start.profiles).map(String::as_str);
        let is_in_all_starts = |profile: &&str| {
            self.starts.iter().all(|start| start.profiles.iter().any(|name| name == profile))
        };
        let is_enabled = |profile: &&str| enabled().any(|pattern| matches_with_holes(pattern, profile));
        let needed = self.service_profiles.iter().copied().filter(is_enabled);

        let mut options = String::new();
        for profile in distinct(enabled().filter(is_in_all_starts).chain(needed)) {
            let word = shell_argument(profile, "");
            if !word.is_empty() {
                options += &format!(" --profile {word}");
            }
        }
        options
    }

    /// Returns a list such as `DIR and HOURS (Makefile:4)`, or `None` if there is nothing to export.
    fn describe_exports(&self, exports: Vec<RequiredExport>) -> Option<String> {
        let condition = match exports.as_slice() {
            [] => return None,
            entries if entries.iter().all(|entry| entry.is_certain) => "",
            // A description without a space is a single variable, as opposed to "the variables of prod.env".
            [only] if !only.description.contains(' ') => ", if your start command sets it",
            _ => ", if your start command sets them",
        };
        let mut by_places = Groups::default();
        for RequiredExport { description, places, .. } in exports {
            by_places.add(distinct(places.into_iter().map(|place| self.sources.line(place))), description);
        }
        let parts = by_places
            .into_iter()
            .map(|(lines, names)| format!("{} ({})", join_all(&names), self.describe_locations(&lines)));
        Some(join_all(&Vec::from_iter(parts)) + condition)
    }

    /// Returns a list such as `deploy.sh:3 or deploy.sh:5`. `lines` are zero-based.
    fn describe_locations(&self, lines: &[(FileId, usize)]) -> String {
        let mut shown = Vec::new();
        for (file, line) in lines.iter().take(MAX_LOCATIONS) {
            shown.push(match self.sources.name(*file) {
                // The variables that the user passes to kraftlint with `--env` are in a virtual file of that name.
                "--env" => "given with --env".to_owned(),
                name => format!("{}:{}", shell_argument(name, "file"), line + 1),
            });
        }
        shown.extend((lines.len() > MAX_LOCATIONS).then(|| "elsewhere".to_owned()));
        shown.join(" or ") + if self.is_earlier_revision { " in the old files" } else { "" }
    }
}

/// Returns `true` if `start` may run `service`, going by the services that it names, or else by its profiles.
fn starts_service(start: &StartEnvironment, service: &Process) -> bool {
    if !start.services.is_empty() {
        return start.services.iter().any(|name| name == service.name.as_str());
    }
    let service_profiles = &service.workload().profiles;
    let is_enabled = |service_profile: &Text| {
        start
            .profiles
            .iter()
            .any(|profile| profile == "*" || matches_with_holes(profile, service_profile.as_str()))
    };
    // A start that names no profiles may get some from an env file.
    service_profiles.is_empty() || start.profiles.is_empty() || service_profiles.iter().any(is_enabled)
}

/// Returns `true` if an option makes `variable` unnecessary. `--profile` replaces a `COMPOSE_PROFILES` that is known
/// and certain to be set.
fn is_replaced_by_option(variable: &StartVariable, has_option: impl Fn(&str) -> bool) -> bool {
    let is_profile = variable.name == "COMPOSE_PROFILES" && variable.is_certain && variable.value.is_some();
    is_profile
        || VARIABLES_WITH_OPTION.iter().any(|(name, option)| *name == variable.name && has_option(option))
}

/// Returns `true` if `value` is the same after it is printed and pasted.
///
/// Output formats escape backticks, `::` and `##`, and the start's shell may or may not have expanded a `~`.
fn survives_pasting(value: &str) -> bool {
    value.bytes().all(|byte| matches!(byte, b' '..=b'}') && byte != b'`')
        && !value.contains("::")
        && !value.contains("##")
}

/// Returns `true` if `value` can be printed without revealing a secret.
///
/// The variable's name is not enough to decide that. A variable with a plain name may be used as a password, and one
/// with an unusual name may only supply an ordinary setting, so the lines that use the variable are checked too.
fn is_harmless(variable: &StartVariable, text: &Text, secrets: &Secrets<'_>) -> bool {
    let value = text.as_str();
    let lines = Vec::from_iter(variable.uses.iter().map(|usage| usage.filled_in(value)));
    if mask::is_secret_key(&variable.name) && mask::mask_value(&variable.name, value) != value
        || lines.iter().any(|line| !mask::secrets_in_text(line).is_empty())
    {
        return false;
    }
    let mut keys = vec![variable.name.as_str()];
    keys.extend(lines.iter().filter_map(|line| key_with_value(line, value)));
    keys.extend(by_name::is_stage(value).then_some("profile"));
    keys.iter().any(|key| secrets.mask_value(key, value, &text.slice().spans()) == value)
}

/// Returns the key to which `line` assigns `value`, if any.
fn key_with_value<'l>(line: &'l str, value: &str) -> Option<&'l str> {
    let (key, rest) = line.split_once([':', '='])?;
    rest.contains(value).then(|| key.trim_matches([' ', '-', '"', '\'']))
}
