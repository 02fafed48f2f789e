//! Reads the recipes of a justfile and the scripts of a `package.json` as routines.

use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, RoutinePurpose, RoutineStep, ShellSession};
use crate::shared::yaml::yaml_fields::node_at_path;
use crate::shared::yaml::yaml_parts::mapping_pairs;
use kraftlint_model::scripts::commands::CommandOrigin;

/// Returns a routine for each entry under `scripts` in a `package.json`.
pub(super) fn npm_scripts(sources: &Sources, tree: &YamlTree) -> Vec<Routine> {
    let scripts = tree.documents().first().and_then(|root| node_at_path(tree, *root, &["scripts"]));
    let mut routines = Vec::new();
    for &(key, value) in scripts.map(|scripts| mapping_pairs(tree, scripts)).unwrap_or_default() {
        let (Some(name), Some(text)) = (tree.str(key), tree.text(value)) else { continue };
        routines.push(Routine {
            place: tree.span(key).cover(tree.span(value)),
            // npm runs `predeploy` before `deploy`.
            prerequisites: vec![format!("pre{name}")],
            shells: vec![shell_session(text)],
            ..Routine::new(sources, tree.file(), name, RoutinePurpose::Unknown)
        });
    }
    routines
}

/// Returns a routine for each recipe of a justfile.
pub(super) fn just_recipes(sources: &Sources, file: FileId) -> Vec<Routine> {
    let text = script::text_of(file, sources.file(file).as_str());
    let lines = Vec::from_iter(text.slice().split(b'\n').filter(|line| !line.trim().is_empty()));

    let mut routines = Vec::new();
    // A recipe is a line without indentation, and the indented lines after it.
    for block in lines.chunk_by(|_, next| next.as_str().starts_with([' ', '\t'])) {
        let Some((header, body)) = block.split_first() else { continue };
        let Some(RecipeHeader { name, dependencies }) = RecipeHeader::parse(header.as_str()) else {
            continue;
        };
        routines.push(Routine {
            place: body.iter().fold(header.span(), |place, line| place.cover(line.span())),
            prerequisites: dependencies,
            shells: recipe_shells(body),
            ..Routine::new(sources, file, name, RoutinePurpose::Unknown)
        });
    }
    routines
}

/// The first line of a recipe, such as `deploy host: build stop`.
struct RecipeHeader<'t> {
    name: &'t str,
    /// The recipes that run first. Those after `&&` run afterwards, and are left out.
    dependencies: Vec<String>,
}

impl<'t> RecipeHeader<'t> {
    /// Parses a line. Returns `None` for an assignment with `:=`, a comment, or an attribute such as `[group: 'x']`.
    fn parse(line: &'t str) -> Option<Self> {
        let (signature, rest) = line.split_once(':')?;
        let name = signature.trim_start_matches('@').split_whitespace().next()?;
        if rest.starts_with('=') || name.starts_with(['#', '[']) {
            return None;
        }

        let words = rest.split_whitespace().take_while(|word| !word.starts_with(['#', '&']));
        let dependencies = words.map(|word| word.trim_matches(['(', ')']).to_owned()).collect();
        Some(RecipeHeader { name, dependencies })
    }
}

/// Returns the shell sessions of a recipe. `just` starts a shell for each line, unless the recipe has a shebang.
fn recipe_shells(body: &[Slice<'_>]) -> Vec<ShellSession> {
    let has_shebang = body.first().is_some_and(|line| line.trim().as_str().starts_with("#!"));
    let mut shells = Vec::new();
    for lines in body.chunk_by(|line, _| has_shebang || line.trim().as_str().ends_with('\\')) {
        let Some((first_line, later_lines)) = lines.split_first() else { continue };

        let mut text = without_line_prefix(first_line.trim()).to_text();
        for line in later_lines {
            text.push_decoded("\n", line.range(0..0).span());
            text.push(line.trim());
        }
        shells.push(shell_session(text));
    }
    shells
}

/// Removes the `@` that hides a line of a recipe, and the `-` that ignores its failure.
fn without_line_prefix(line: Slice<'_>) -> Slice<'_> {
    let length = line.as_str().len();
    let command = line.as_str().trim_start_matches(['@', '-']);
    line.range(length - command.len()..length)
}

fn shell_session(text: Text) -> ShellSession {
    ShellSession {
        origin: CommandOrigin::Job,
        steps: vec![RoutineStep::from_text(text)],
        ..ShellSession::default()
    }
}
