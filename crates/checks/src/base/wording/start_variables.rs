//! The variables and profiles that a command of Compose needs to mean the same stage as the start of its nodes.
//!
//! A value is only printed if it is known, harmless, and the same in all starts. Otherwise the user learns where it is set.

use super::command::argument;
use crate::base::context::revision::Revision;
use crate::base::diagnostic::{Secrets, mask};
use crate::base::english::join_all;
use crate::base::prelude::*;
use crate::base::shell_word::quoted;
use kraftlint_model::compose::start_environment::{StartEnvironment, StartVariable};
use kraftlint_reading::source::Sources;
use kraftlint_reading::text::matches_with_holes;

/// The variables of Compose that an option replaces.
const OPTIONS: [(&str, &str); 3] =
    [("COMPOSE_PROJECT_NAME", "-p"), ("COMPOSE_FILE", "-f"), ("COMPOSE_ENV_FILES", "--env-file")];

/// With more places for one variable, only the first are named.
const MOST_PLACES: usize = 3;

/// All known starts of some nodes.
pub(super) struct NodeStarts<'m> {
    sources: &'m Sources,
    starts: Vec<&'m StartEnvironment>,
    /// The profiles that the services of the nodes are in.
    own_profiles: Vec<&'m str>,
    /// No start is known for one of the nodes.
    is_incomplete: bool,
    /// They are those of the earlier revision.
    is_old: bool,
}

/// What goes with `docker compose` and its options.
pub(super) struct StartVariables {
    /// `DIR=prod `, to go before the command.
    pub(super) assignments: String,
    /// ` --profile prod`, to go behind its options.
    pub(super) profiles: String,
    /// What the user has to export first: `TOKEN (deploy.sh:3)`.
    pub(super) to_export: Option<String>,
}

/// A variable or a file that is named instead of its values.
struct Withheld {
    what: String,
    places: Vec<Span>,
    is_certain: bool,
}

impl<'m> NodeStarts<'m> {
    pub(super) fn new(model: &'m Model, sources: &'m Sources, nodes: &[&Node]) -> NodeStarts<'m> {
        let (mut starts, mut own_profiles, mut is_incomplete) = (Vec::new(), Vec::new(), false);
        for (at, service) in
            nodes.iter().filter_map(|node| Some((node.process?, model.process(node.process?)?)))
        {
            let count = starts.len();
            starts.extend(
                model
                    .deployments
                    .get(at.deployment)
                    .map_or(&[][..], |project| &project.start_environments)
                    .iter()
                    .filter(|start| starts_service(start, service)),
            );
            is_incomplete |= starts.len() == count;
            own_profiles.extend(service.workload().profiles.iter().map(Text::as_str));
        }
        let mut seen = HashSet::default();
        starts.retain(|start| seen.insert(std::ptr::from_ref::<StartEnvironment>(start)));
        NodeStarts { sources, starts, own_profiles, is_incomplete, is_old: false }
    }

    /// The same for nodes of the earlier revision.
    pub(super) fn earlier(before: &'m Revision, nodes: &[&Node]) -> NodeStarts<'m> {
        NodeStarts { is_old: true, ..NodeStarts::new(&before.model, &before.report.sources, nodes) }
    }

    /// Does one of them have a known `COMPOSE_FILE`? Its paths only fit the folder of that start.
    pub(super) fn name_files(&self) -> bool {
        let mut variables = self.starts.iter().flat_map(|start| &start.variables);
        variables.any(|variable| variable.name == "COMPOSE_FILE" && variable.value.is_some())
    }

    /// The variables for a command that `has_option` such as `-p`.
    pub(super) fn variables(&self, has_option: impl Fn(&str) -> bool) -> StartVariables {
        let mut by_name = Groups::default();
        for (number, start) in self.starts.iter().enumerate() {
            for variable in start.variables.iter().filter(|variable| !is_replaced(variable, &has_option)) {
                by_name.add(variable.name.as_str(), (number, variable));
            }
        }

        let (mut assignments, mut withheld) = (String::new(), Vec::new());
        for (name, all) in by_name {
            let is_certain = self.is_in_all(all.iter().map(|(number, one)| (*number, one.is_certain)));
            let variables = Vec::from_iter(all.into_iter().map(|(_, variable)| variable));
            match self.printable_value(&variables).filter(|_| is_certain) {
                Some(value) => assignments += &format!("{name}={} ", quoted(value)),
                None => {
                    let places = variables.iter().map(|variable| variable.place).collect();
                    withheld.push(Withheld { what: name.to_owned(), places, is_certain });
                }
            }
        }
        withheld.extend(self.loaded_files());
        StartVariables { assignments, profiles: self.profiles(), to_export: self.named(withheld) }
    }

    /// Does each start certainly set something? `places` has the number of the start for each line that does.
    fn is_in_all(&self, places: impl Iterator<Item = (usize, bool)>) -> bool {
        let (numbers, are_certain): (Vec<_>, Vec<_>) = places.unzip();
        !self.is_incomplete && !are_certain.contains(&false) && distinct(numbers).len() == self.starts.len()
    }

    fn printable_value(&self, variables: &[&'m StartVariable]) -> Option<&'m str> {
        let value = variables.first()?.value.as_ref()?.as_str();
        let secrets = Secrets::new(self.sources);
        let is_alike = |variable: &&StartVariable| {
            let Some(own) = variable.value.as_ref().filter(|own| own.as_str() == value) else { return false };
            secrets.value(&variable.name, value, &own.slice().spans()) == value
                && is_harmless(variable, value)
        };
        (survives_pasting(value) && variables.iter().all(is_alike)).then_some(value)
    }

    fn loaded_files(&self) -> Vec<Withheld> {
        let mut by_file = Groups::default();
        for (number, start) in self.starts.iter().enumerate() {
            start.sources.iter().for_each(|source| by_file.add(source.file.as_deref(), (number, source)));
        }

        let mut withheld = Vec::new();
        for (file, all) in by_file {
            let what = match file.map(|file| argument(file, "")).filter(|file| !file.is_empty()) {
                Some(file) => format!("the variables of {file}"),
                None => "the variables that your start command loads".to_owned(),
            };
            let is_certain = self.is_in_all(all.iter().map(|(number, one)| (*number, one.is_certain)));
            withheld.push(Withheld {
                what,
                places: all.iter().map(|(_, one)| one.place).collect(),
                is_certain,
            });
        }
        withheld
    }

    /// Those that all starts have, and those without which one of the nodes would be left out.
    fn profiles(&self) -> String {
        let named = || self.starts.iter().flat_map(|start| &start.profiles).map(String::as_str);
        let is_common =
            |profile: &&str| self.starts.iter().all(|start| start.profiles.iter().any(|own| own == profile));
        let needed = self
            .own_profiles
            .iter()
            .copied()
            .filter(|own| named().any(|profile| matches_with_holes(profile, own)));

        let words = distinct(named().filter(is_common).chain(needed))
            .into_iter()
            .map(|profile| argument(profile, ""));
        words.filter(|word| !word.is_empty()).map(|word| format!(" --profile {word}")).collect()
    }

    /// `DIR and HOURS (Makefile:4)`
    fn named(&self, withheld: Vec<Withheld>) -> Option<String> {
        let condition = match withheld.as_slice() {
            [] => return None,
            all if all.iter().all(|one| one.is_certain) => "",
            [only] if !only.what.contains(' ') => ", if your start command sets it",
            _ => ", if your start command sets them",
        };
        let mut by_places = Groups::default();
        for Withheld { what, places, .. } in withheld {
            by_places.add(distinct(places.into_iter().map(|place| self.sources.line(place))), what);
        }
        let parts = by_places
            .into_iter()
            .map(|(lines, names)| format!("{} ({})", join_all(&names), self.lines(&lines)));
        Some(join_all(&Vec::from_iter(parts)) + condition)
    }

    /// `deploy.sh:3 or deploy.sh:5`
    fn lines(&self, lines: &[(FileId, usize)]) -> String {
        let mut shown = Vec::new();
        for (file, line) in lines.iter().take(MOST_PLACES) {
            shown.push(match self.sources.name(*file) {
                "--env" => "given with --env".to_owned(),
                name => format!("{}:{}", argument(name, "file"), line + 1),
            });
        }
        shown.extend((lines.len() > MOST_PLACES).then(|| "elsewhere".to_owned()));
        shown.join(" or ") + if self.is_old { " in the old files" } else { "" }
    }
}

fn starts_service(start: &StartEnvironment, service: &Process) -> bool {
    if !start.services.is_empty() {
        return start.services.iter().any(|name| name == service.name.as_str());
    }
    let own = &service.workload().profiles;
    let is_on = |own: &Text| {
        start.profiles.iter().any(|profile| profile == "*" || matches_with_holes(profile, own.as_str()))
    };
    // Without profiles of its own, it may get some from an env file.
    own.is_empty() || start.profiles.is_empty() || own.iter().any(is_on)
}

/// Does an option of the command say the same?
fn is_replaced(variable: &StartVariable, has_option: impl Fn(&str) -> bool) -> bool {
    let is_profile = variable.name == "COMPOSE_PROFILES" && variable.is_certain && variable.value.is_some();
    is_profile || OPTIONS.iter().any(|(name, option)| *name == variable.name && has_option(option))
}

/// The outputs escape some characters, and the shell of the start may or may not have expanded a `~`.
fn survives_pasting(value: &str) -> bool {
    value.bytes().all(|byte| matches!(byte, b' '..=b'}') && byte != b'`')
        && !value.contains("::")
        && !value.contains("##")
}

/// May `value` be shown? With a plain name, it may still be a password where it is used, and with an odd name a mere setting.
fn is_harmless(variable: &StartVariable, value: &str) -> bool {
    let lines = Vec::from_iter(variable.uses.iter().map(|usage| usage.filled_in(value)));
    if lines.iter().any(|line| !mask::secrets(line).is_empty()) {
        return false;
    }
    mask::only_harmless(&variable.name, value) == value
        || by_name::is_stage(value)
        || lines.iter().any(|line| is_shown_in(line, value))
}

/// Is `value` known to be harmless in this line, by its key?
fn is_shown_in(line: &str, value: &str) -> bool {
    let Some((key, rest)) = line.split_once([':', '=']) else { return false };
    rest.contains(value) && mask::only_harmless(key.trim_matches([' ', '-', '"', '\'']), value) == value
}
