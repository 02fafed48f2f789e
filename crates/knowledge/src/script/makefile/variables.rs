//! The values that the variables of a makefile have in each recipe.
//!
//! From "Target-specific Variable Values" in the manual of GNU make: such a value also applies to the target's prerequisites.

use super::assignments::{MakeAssignment, changed_indirectly, parse_make_assignment};
use super::lines::MakeLine;
use super::parts::{lines, split};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::text::{Slice, Text};
use kraftlint_reading::words::contains_any;

/// The targets that each target needs, or that need it.
type TargetGraph<'m> = HashMap<&'m str, Vec<&'m str>>;

/// The variables of a makefile. A value is `None` unless it is set exactly once, to plain text.
#[derive(Default)]
pub(super) struct MakeVariables {
    global: HashMap<String, Option<Text>>,
    /// For each variable that a target sets: its value, by target.
    target_specific: HashMap<String, HashMap<String, Option<Text>>>,
    /// For each variable that a target sets: the targets that may inherit the value. `None` if that may be any target.
    inheriting_targets: HashMap<String, Option<HashSet<String>>>,
}

impl MakeVariables {
    /// Collects the variables of a makefile and of the files that it includes. `read_file` returns the text of an included file.
    pub(super) fn read(makefile: Slice<'_>, read_file: &dyn Fn(&str) -> Option<String>) -> MakeVariables {
        let mut all_lines = lines(makefile);
        let included = read_included_files(&all_lines, read_file);
        all_lines.extend(included.iter().flat_map(|file| lines(file.slice())));

        let runs_make = contains_any(makefile.as_str(), &["MAKE)", "MAKE}", "\tmake ", "@make "]);
        let mut variables = MakeVariables::default();
        let mut prerequisites = TargetGraph::default();
        for line in all_lines {
            let Some((targets, rest)) = line.split_targets() else {
                if let Some(MakeAssignment { name, value, .. }) = parse_make_assignment(line.text) {
                    record_assignment(&mut variables.global, name.as_str(), Some(value));
                }
                continue;
            };
            let Some(assigned) = parse_make_assignment(rest) else {
                for target in targets.split_whitespace() {
                    prerequisites.entry(target).or_default().extend(rest.as_str().split_whitespace());
                }
                continue;
            };
            variables.set_for_targets(targets, &assigned, line);
            // A recipe that runs make again passes an exported value on to any target.
            if runs_make && rest.as_str().starts_with("export ") {
                variables.inheriting_targets.insert(assigned.name.as_str().to_owned(), None);
            }
        }

        variables.forget_indirect_changes(makefile, &prerequisites);
        for (name, values) in &variables.target_specific {
            let setters = values.keys().map(String::as_str);
            variables
                .inheriting_targets
                .entry(name.clone())
                .or_insert_with(|| reachable_targets(setters, &prerequisites));
        }
        variables
    }

    /// Makes the variables unknown that `$(eval …)` or a directive changes.
    ///
    /// A variable that only recipes change stays known, except in those recipes and in the targets that depend on them.
    fn forget_indirect_changes<'m>(&mut self, makefile: Slice<'m>, prerequisites: &TargetGraph<'m>) {
        let mut change_counts: HashMap<&str, usize> = HashMap::default();
        for name in changed_indirectly(makefile.as_str()) {
            *change_counts.entry(name).or_default() += 1;
        }
        if change_counts.is_empty() {
            return;
        }

        let changing_rules = rules_that_change_variables(makefile);
        let dependents = reversed(prerequisites);
        for (name, count) in change_counts {
            let affected = match changing_rules.get(name) {
                // Each change is in a recipe.
                Some(rules) if rules.len() == count => reachable_targets(
                    rules.iter().flat_map(|targets| targets.split_whitespace()),
                    &dependents,
                ),
                _ => None,
            };
            match affected {
                Some(affected) => {
                    let unknown = affected.into_iter().map(|target| (target, None));
                    self.target_specific.entry(name.to_owned()).or_default().extend(unknown);
                }
                None => {
                    self.global.remove(name);
                    self.target_specific.remove(name);
                }
            }
        }
    }

    /// Records `TARGETS: NAME = value`. The value is unknown if it is set with `?=` or inside a conditional.
    fn set_for_targets(&mut self, targets: &str, assigned: &MakeAssignment<'_>, line: MakeLine<'_>) {
        let name = assigned.name.as_str();
        let is_certain = !assigned.is_default && !line.is_conditional;
        for target in targets.split_whitespace() {
            let values = self.target_specific.entry(name.to_owned()).or_default();
            record_assignment(values, target, is_certain.then(|| assigned.value.clone()));
        }
    }

    /// Returns the value of a variable in the recipe of `targets`, if it is known. `None` stands for any target.
    pub(super) fn value(&self, name: &str, targets: Option<&str>) -> Option<&Text> {
        let global = self.global.get(name).and_then(Option::as_ref);
        let Some(target_specific) = self.target_specific.get(name) else { return global };

        let target = targets?.trim();
        if let Some(value) = target_specific.get(target) {
            return value.as_ref();
        }
        // The global value only applies if the rule cannot inherit the value of another target.
        let inheriting_targets = self.inheriting_targets.get(name)?.as_ref()?;
        let is_affected = |target: &str| !is_literal(target) || inheriting_targets.contains(target);
        global.filter(|_| !target.is_empty() && !target.split_whitespace().any(is_affected))
    }
}

/// Returns the text of each file that one of the `statements` includes, with the span of that statement.
fn read_included_files(statements: &[MakeLine<'_>], read_file: &dyn Fn(&str) -> Option<String>) -> Vec<Text> {
    let mut included = Vec::new();
    for line in statements {
        for text in line.included_files().filter_map(read_file) {
            included.push(Text::decoded(text, line.text.span()));
        }
    }
    included
}

/// Records an assignment. The value becomes unknown if it has a hole, or if `key` was set before.
fn record_assignment(values: &mut HashMap<String, Option<Text>>, key: &str, value: Option<Text>) {
    let is_first = !values.contains_key(key);
    values.insert(key.to_owned(), value.filter(|value| is_first && value.known_str().is_some()));
}

/// Returns, for each variable, the targets of the rules whose recipes change it. A rule is listed once for each change.
fn rules_that_change_variables(makefile: Slice<'_>) -> HashMap<&str, Vec<&str>> {
    let mut rules: HashMap<&str, Vec<&str>> = HashMap::default();
    for part in split(makefile) {
        let Some(targets) = part.recipe.and_then(|recipe| recipe.targets) else { continue };
        if targets.is_empty() {
            continue;
        }
        for name in changed_indirectly(part.text.as_str()) {
            rules.entry(name).or_default().push(targets);
        }
    }
    rules
}

/// Returns the targets that need each prerequisite.
fn reversed<'m>(prerequisites: &TargetGraph<'m>) -> TargetGraph<'m> {
    let mut dependents = TargetGraph::default();
    for (target, needed) in prerequisites {
        for prerequisite in needed {
            dependents.entry(prerequisite).or_default().push(target);
        }
    }
    dependents
}

/// Returns the `targets` and all that `graph` leads to from them, or `None` if one of these is a pattern or a variable.
fn reachable_targets<'m>(
    targets: impl Iterator<Item = &'m str>,
    graph: &TargetGraph<'m>,
) -> Option<HashSet<String>> {
    let (mut found, mut pending) = (HashSet::default(), Vec::from_iter(targets));
    while let Some(target) = pending.pop() {
        if !is_literal(target) {
            return None;
        }
        if found.insert(target.to_owned()) {
            pending.extend(graph.get(target).into_iter().flatten());
        }
    }
    Some(found)
}

/// Returns `false` for a name such as `%.o` or `$(NAME)`, which may stand for any target.
fn is_literal(target: &str) -> bool {
    !target.contains(['%', '$', '\\'])
}
