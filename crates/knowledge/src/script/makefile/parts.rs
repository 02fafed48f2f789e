//! Splits a makefile into statements and recipe lines, each with the branch that it is in.

use super::assignments::{defined_name, parse_make_assignment};
use super::conditions::{BranchLikelihood, MakeBranch, MakeConditionals};
use super::lines::{MakeLine, included_files, split_targets};
use super::references::position_outside;
use kraftlint_reading::text::Slice;

/// A line of a makefile, with the lines that a backslash joins to it.
#[derive(Clone, Copy)]
pub(super) struct MakefilePart<'c> {
    pub(super) text: Slice<'c>,
    /// The recipe that the line belongs to. `None` for a statement, such as an assignment or the first line of a rule.
    pub(super) recipe: Option<MakeRecipe<'c>>,
    pub(super) branch: MakeBranch,
}

/// The commands of one rule, or of one `define`.
#[derive(Clone, Copy, Default)]
pub(super) struct MakeRecipe<'c> {
    /// Identifies the recipe within its makefile.
    pub(super) number: usize,
    /// The targets of the rule. `None` for a `define`, because any rule may use it.
    pub(super) targets: Option<&'c str>,
    /// The name of the `define`, or of the variable whose continued lines are read as commands.
    pub(super) variable: Option<&'c str>,
}

/// Returns the lines outside of the recipes, without comments and the directives of conditionals.
///
/// Tab-indented lines in a branch that is only taken on request are left out. So is the text of a `define`, unless an `$(eval)` may
/// make lines of it.
pub fn lines(makefile: Slice<'_>) -> Vec<MakeLine<'_>> {
    // `DC = docker compose` stays known if an indented `DC += --verbose` follows in `ifdef VERBOSE`, so `$(DC) down -v` is seen.
    let is_skipped = |part: &MakefilePart<'_>| {
        part.branch.likelihood == BranchLikelihood::OnRequest && part.text.as_str().starts_with('\t')
    };
    let statements = split(makefile).into_iter().filter(|part| part.recipe.is_none() && !is_skipped(part));
    statements
        .map(|part| MakeLine { text: part.text.trim(), is_conditional: part.branch.is_conditional() })
        .collect()
}

/// Returns the parts of a makefile in their order, without those that make never reads.
pub(super) fn split(makefile: Slice<'_>) -> Vec<MakefilePart<'_>> {
    let mut splitter = Splitter { has_eval: makefile.as_str().contains("$(eval"), ..Splitter::default() };
    let mut start = 0;
    let mut end = 0;
    for line in makefile.as_str().split('\n') {
        end += line.len() + 1;
        if !is_continued(line) || end > makefile.as_str().len() {
            splitter.add(makefile.range(start..end - 1));
            start = end;
        }
    }
    splitter.parts
}

/// Returns `true` if `line` ends in a backslash that is not itself escaped.
fn is_continued(line: &str) -> bool {
    let backslashes = line.trim_end_matches('\r').bytes().rev().take_while(|byte| *byte == b'\\').count();
    !backslashes.is_multiple_of(2)
}

/// The state of [`split`] between two lines.
#[derive(Default)]
struct Splitter<'c> {
    parts: Vec<MakefilePart<'c>>,
    conditions: MakeConditionals<'c>,
    /// The latest rule or `define`.
    recipe: MakeRecipe<'c>,
    /// No assignment has ended the latest rule. Elsewhere, a tab may only indent a statement.
    is_in_rule: bool,
    is_in_define: bool,
    /// The makefile uses `$(eval …)`, so the text of a `define` may become statements.
    has_eval: bool,
}

impl<'c> Splitter<'c> {
    /// Adds a line as a recipe line or a statement, or applies it as a directive. Blank lines and comments are dropped.
    fn add(&mut self, line: Slice<'c>) {
        let text = line.as_str();
        if text.starts_with('\t') && (self.is_in_rule || self.is_in_define) {
            return self.push(line, Some(self.recipe));
        }
        if self.is_in_define {
            self.is_in_define = text.trim_start().split([' ', '\t', '\r', '#']).next() != Some("endef");
            // Drop the `endef`, and also the text before it unless `$(eval …)` may make statements of it.
            if !self.is_in_define || !self.has_eval {
                return;
            }
        }
        if text.trim().is_empty() || text.trim_start().starts_with('#') {
            return;
        }
        if !self.conditions.follow_directive(text) {
            self.add_statement(line);
        }
    }

    /// Adds a line that is not in a known recipe: a `define`, an assignment, the first line of a rule, or anything else.
    fn add_statement(&mut self, line: Slice<'c>) {
        let text = line.as_str();
        self.conditions.follow_statement(line);
        if let Some(name) = defined_name(text) {
            self.recipe = MakeRecipe { number: self.recipe.number + 1, targets: None, variable: Some(name) };
            self.is_in_rule = false;
            self.is_in_define = true;
            if self.has_eval {
                // The conditions in the text are only evaluated later.
                self.conditions.forget_values();
            }
            return;
        }

        let is_export = matches!(text.split_whitespace().next(), Some("export" | "unexport"));
        if is_export || parse_make_assignment(line).is_some() || included_files(text).next().is_some() {
            // A line that make may skip does not end the rule.
            self.is_in_rule &= !self.conditions.branch().likelihood.is_taken_by_default();
            return self.add_assignment(line);
        }
        // A macro such as `$(call RULE,up)` may have started a rule.
        if text.starts_with('\t') {
            return self.push(line, Some(self.recipe));
        }
        match split_targets(line.trim()) {
            Some((targets, rest)) if parse_make_assignment(rest).is_none() => self.add_rule(line, targets),
            _ => self.push(line, None),
        }
    }

    /// Adds an assignment, an `export` or an `include`.
    ///
    /// A value with references is unknown where it is used. Its continued lines, such as `$(DC) down -v`, are read as commands here.
    fn add_assignment(&mut self, line: Slice<'c>) {
        let text = line.as_str();
        self.push(line, None);
        let Some(assigned) =
            parse_make_assignment(line).filter(|assigned| assigned.value.known_str().is_none())
        else {
            return;
        };
        if let Some(first_break) = text.find("\n\t") {
            let variable = Some(assigned.name.as_str());
            let recipe = MakeRecipe { targets: None, variable, ..self.recipe };
            self.push(line.range(first_break + 1..text.len()), Some(recipe));
        }
    }

    /// Adds the first line of a rule. The first command may follow a semicolon: `up: pull ; docker compose up`.
    fn add_rule(&mut self, line: Slice<'c>, targets: &'c str) {
        let text = line.as_str();
        if !self.is_in_define {
            self.recipe =
                MakeRecipe { number: self.recipe.number + 1, targets: Some(targets), variable: None };
            self.is_in_rule = true;
        }
        match position_outside(text, &[';', '#']).filter(|at| text.as_bytes().get(*at) == Some(&b';')) {
            Some(at) => {
                self.push(line.range(0..at), None);
                self.push(line.range(at + 1..text.len()), Some(self.recipe));
            }
            None => self.push(line, None),
        }
    }

    /// Adds a part in the current branch, unless make never takes that branch.
    fn push(&mut self, text: Slice<'c>, recipe: Option<MakeRecipe<'c>>) {
        let branch = self.conditions.branch();
        if branch.likelihood != BranchLikelihood::Never {
            self.parts.push(MakefilePart { text, recipe, branch });
        }
    }
}
