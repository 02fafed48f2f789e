//! The values that the variables of a makefile have in each recipe.
//!
//! From "Target-specific Variable Values" in the manual of GNU make: such a value also applies to the target's prerequisites.

use super::assignments::{MakeAssignment, assignment, changed_indirectly};
use super::lines::MakeLine;
use super::parts::{lines, split};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::text::{Slice, Text};
use kraftlint_reading::words::contains_any;

/// A value is `None` unless it is set exactly once, to a plain text.
#[derive(Default)]
pub(super) struct MakeVariables {
    global: HashMap<String, Option<Text>>,
    /// For each variable that a target sets: its value, by target.
    of_targets: HashMap<String, HashMap<String, Option<Text>>>,
    /// For each of those variables: the targets that may inherit such a value. `None` if that may be any target.
    heirs: HashMap<String, Option<HashSet<String>>>,
}

impl MakeVariables {
    /// `read` returns the text of an included file.
    pub(super) fn read(makefile: Slice<'_>, read: &dyn Fn(&str) -> Option<String>) -> MakeVariables {
        let mut all = lines(makefile);
        let mut included = Vec::new();
        for line in &all {
            included
                .extend(line.included().filter_map(read).map(|text| Text::decoded(text, line.text.span())));
        }
        all.extend(included.iter().flat_map(|file| lines(file.slice())));

        let runs_make = contains_any(makefile.as_str(), &["MAKE)", "MAKE}", "\tmake ", "@make "]);
        let mut variables = MakeVariables::default();
        let mut prerequisites: HashMap<&str, Vec<&str>> = HashMap::default();
        for line in all {
            let Some((targets, rest)) = line.for_targets() else {
                if let Some(MakeAssignment { name, value, .. }) = assignment(line.text) {
                    set(&mut variables.global, name.as_str(), Some(value));
                }
                continue;
            };
            match assignment(rest) {
                Some(assigned) => {
                    variables.set_for_targets(targets, &assigned, line);
                    // A recipe that runs make again passes an exported value on to any target.
                    if runs_make && rest.as_str().starts_with("export ") {
                        variables.heirs.insert(assigned.name.as_str().to_owned(), None);
                    }
                }
                None => {
                    for target in targets.split_whitespace() {
                        prerequisites.entry(target).or_default().extend(rest.as_str().split_whitespace());
                    }
                }
            }
        }

        variables.forget_indirect_changes(makefile, &prerequisites);
        for (name, values) in &variables.of_targets {
            let setters = values.keys().map(String::as_str);
            variables.heirs.entry(name.clone()).or_insert_with(|| all_prerequisites(setters, &prerequisites));
        }
        variables
    }

    /// Makes the variables unknown that `$(eval …)` or a directive changes. A change in a recipe only reaches the targets that need it.
    fn forget_indirect_changes<'m>(
        &mut self,
        makefile: Slice<'m>,
        prerequisites: &HashMap<&'m str, Vec<&'m str>>,
    ) {
        let mut changes: HashMap<&str, usize> = HashMap::default();
        for name in changed_indirectly(makefile.as_str()) {
            *changes.entry(name).or_default() += 1;
        }
        if changes.is_empty() {
            return;
        }

        let mut changing_rules: HashMap<&str, Vec<&str>> = HashMap::default();
        for part in split(makefile) {
            let Some(recipe) = part.recipe.filter(|recipe| !recipe.targets.is_empty()) else { continue };
            for name in changed_indirectly(part.text.as_str()) {
                changing_rules.entry(name).or_default().push(recipe.targets);
            }
        }
        let mut dependents: HashMap<&str, Vec<&str>> = HashMap::default();
        for (target, needed) in prerequisites {
            for prerequisite in needed {
                dependents.entry(prerequisite).or_default().push(target);
            }
        }

        for (name, count) in changes {
            let rules = changing_rules.get(name).filter(|rules| rules.len() == count);
            let targets = rules.map(|rules| rules.iter().flat_map(|targets| targets.split_whitespace()));
            match targets.and_then(|targets| all_prerequisites(targets, &dependents)) {
                Some(affected) => {
                    let unknown = affected.into_iter().map(|target| (target, None));
                    self.of_targets.entry(name.to_owned()).or_default().extend(unknown);
                }
                None => {
                    self.global.remove(name);
                    self.of_targets.remove(name);
                }
            }
        }
    }

    fn set_for_targets(&mut self, targets: &str, assigned: &MakeAssignment<'_>, line: MakeLine<'_>) {
        let name = assigned.name.as_str();
        let is_certain = !assigned.is_default && !line.is_conditional;
        for target in targets.split_whitespace() {
            let values = self.of_targets.entry(name.to_owned()).or_default();
            set(values, target, is_certain.then(|| assigned.value.clone()));
        }
    }

    /// The value of a variable in the recipe of `targets`, if it is known. Without targets, the recipe may be that of any.
    pub(super) fn value(&self, name: &str, targets: &str) -> Option<&Text> {
        let global = self.global.get(name).and_then(Option::as_ref);
        let Some(of_targets) = self.of_targets.get(name) else { return global };

        let target = targets.trim();
        if let Some(own) = of_targets.get(target) {
            return own.as_ref();
        }
        let heirs = self.heirs.get(name)?.as_ref()?;
        let is_affected = |one: &str| !is_plain(one) || heirs.contains(one);
        global.filter(|_| !target.is_empty() && !target.split_whitespace().any(is_affected))
    }
}

fn set(values: &mut HashMap<String, Option<Text>>, key: &str, value: Option<Text>) {
    let is_first = !values.contains_key(key);
    values.insert(key.to_owned(), value.filter(|value| is_first && value.known().is_some()));
}

/// The `targets` and all that they depend on. `None` if a pattern or a variable among these may stand for any target.
fn all_prerequisites<'m>(
    targets: impl Iterator<Item = &'m str>,
    prerequisites: &HashMap<&str, Vec<&'m str>>,
) -> Option<HashSet<String>> {
    let (mut found, mut pending) = (HashSet::default(), Vec::from_iter(targets));
    while let Some(target) = pending.pop() {
        if !is_plain(target) {
            return None;
        }
        if found.insert(target.to_owned()) {
            pending.extend(prerequisites.get(target).into_iter().flatten());
        }
    }
    Some(found)
}

fn is_plain(target: &str) -> bool {
    !target.contains(['%', '$', '\\'])
}
