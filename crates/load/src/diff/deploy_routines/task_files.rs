//! Reads the recipes of a justfile and the scripts of a `package.json` as routines.

use crate::shared::prelude::*;
use crate::shared::shell::routines::{Routine, RoutinePurpose, RoutineStep, ShellSession};
use crate::shared::yaml::yaml_fields::at;
use crate::shared::yaml::yaml_parts::pairs;
use kraftlint_model::scripts::commands::CommandOrigin;

pub(super) fn npm_scripts(sources: &Sources, tree: &YamlTree) -> Vec<Routine> {
    let scripts = tree.documents().first().and_then(|root| at(tree, *root, &["scripts"]));
    let mut routines = Vec::new();
    for &(key, value) in scripts.map_or(&[][..], |scripts| pairs(tree, scripts)) {
        let (Some(name), Some(text)) = (tree.str(key), tree.text(value)) else { continue };
        routines.push(Routine {
            place: tree.span(key).cover(tree.span(value)),
            // npm runs `predeploy` before `deploy`.
            needs: vec![format!("pre{name}")],
            shells: vec![shell(text)],
            ..Routine::new(sources, tree.file(), name, RoutinePurpose::Unknown)
        });
    }
    routines
}

pub(super) fn recipes(sources: &Sources, file: FileId) -> Vec<Routine> {
    let text = script::text_of(file, sources.file(file).as_str());
    let lines = Vec::from_iter(text.slice().split(b'\n').filter(|line| !line.trim().is_empty()));

    let mut routines = Vec::new();
    for block in lines.chunk_by(|_, next| next.as_str().starts_with([' ', '\t'])) {
        let Some((head, body)) = block.split_first() else { continue };
        let Some((name, needs)) = recipe_head(head.as_str()) else { continue };
        routines.push(Routine {
            place: body.iter().fold(head.span(), |place, line| place.cover(line.span())),
            needs,
            shells: shells_of_recipe(body),
            ..Routine::new(sources, file, name, RoutinePurpose::Unknown)
        });
    }
    routines
}

/// The name and the dependencies in `deploy host: build stop`. Those behind `&&` run afterwards, and are left out.
fn recipe_head(line: &str) -> Option<(&str, Vec<String>)> {
    let (head, rest) = line.split_once(':').filter(|(_, rest)| !rest.starts_with('='))?;
    let name = head
        .trim_start_matches('@')
        .split_whitespace()
        .next()
        .filter(|name| !name.starts_with(['#', '[']))?;
    let needs = rest.split_whitespace().take_while(|word| !word.starts_with(['#', '&']));
    Some((name, needs.map(|word| word.trim_matches(['(', ')']).to_owned()).collect()))
}

/// just starts a shell for each line, unless the recipe has a shebang.
fn shells_of_recipe(body: &[Slice<'_>]) -> Vec<ShellSession> {
    let is_script = body.first().is_some_and(|line| line.trim().as_str().starts_with("#!"));
    let mut shells = Vec::new();
    for lines in body.chunk_by(|line, _| is_script || line.trim().as_str().ends_with('\\')) {
        let Some(first) = lines.first().map(|line| line.trim()) else { continue };
        let command = first.as_str().trim_start_matches(['@', '-']);
        let mut text = first.range(first.as_str().len() - command.len()..first.as_str().len()).to_text();
        for line in lines.iter().skip(1) {
            text.push_decoded("\n", line.range(0..0).span());
            text.push(line.trim());
        }
        shells.push(shell(text));
    }
    shells
}

fn shell(text: Text) -> ShellSession {
    ShellSession {
        origin: CommandOrigin::Job,
        steps: vec![RoutineStep::of_text(text)],
        ..ShellSession::default()
    }
}
