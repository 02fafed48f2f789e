//! Builds a node from a property file with `${NAME}` references, which `envsubst` or a script fills in for each host.

use std::sync::Arc;

use super::targets::EnvTarget;
use crate::shared::prelude::*;
use crate::shared::properties::{owner, standalone};
use crate::shared::shell::{command_kinds, server_starts};
use kraftlint_knowledge::script::PossibleEdits;
use kraftlint_reading::interpolate::{UnsetReplacement, VariableValue, interpolate};
use kraftlint_reading::{dotenv, properties};

/// Returns the node and the properties that `template` gives to `target`. `scripts` are those that mention the template.
///
/// Returns `None` if an env file cannot be read, or if the template does not configure a server.
pub(super) fn render_node(
    reader: &mut Reader<'_>,
    template: FileId,
    target: EnvTarget,
    scripts: &[FileId],
) -> Option<(Node, Arc<Properties>)> {
    let environment = Environment::read(reader, &target.env_files)?;
    let text = script::text_with_mark(template, reader.sources.file(template).as_str());
    let mut properties = properties::parse_text(text.slice());
    if !owner::is_server(&properties) {
        return None;
    }
    environment.substitute_values(&mut properties);
    let variable_key = remove_variable_keys(&mut properties);

    // The name and the folder are left empty, because `place_on_host` places the node.
    let (name, folder, is_used_verbatim) = ("", "", false);
    let node = standalone::build_node(
        template,
        name,
        folder,
        &properties,
        reader.options_of_file(template).default_versions(),
        is_used_verbatim,
    );
    let mut node = standalone::place_on_host(reader, node, &Arc::new(target.host), None);
    node.files.extend(&environment.files);
    if let Some(key) = variable_key {
        let message = "this line may expand to any settings";
        node.settings_gap.get_or_insert_with(|| InputGap::new(key, GapCause::Placeholder, message));
    }

    apply_scripts(reader, &mut node, template, scripts, &environment);
    Some((node, Arc::new(properties)))
}

/// Applies the edits, the server starts and the cluster ids in `scripts` to the `node` that was rendered from `template`.
fn apply_scripts(
    reader: &Reader<'_>,
    node: &mut Node,
    template: FileId,
    scripts: &[FileId],
    environment: &Environment,
) {
    let template_name = path::file_name(reader.sources.name(template));
    for file in scripts {
        let script = reader.script(*file);
        mark_edited_settings(node, &script, template_name);
        server_starts::apply_to_node(node, &Vec::from_iter(&script.server_starts()));
        if let Some(value) = cluster_id_value(&reader.sources, &script, environment) {
            node.cluster_ids.extend(command_kinds::cluster_id_from_value(value));
        }
    }
}

/// The env files of a host or stage, and the variables that they set.
#[derive(Default)]
struct Environment {
    files: Vec<FileId>,
    variables: HashMap<String, Text>,
}

impl Environment {
    /// Reads the env files at `paths`, of which later ones override earlier ones. Returns `None` if one cannot be opened.
    fn read(reader: &mut Reader<'_>, paths: &[String]) -> Option<Environment> {
        let mut environment = Environment::default();
        for path in paths {
            let file = reader.open(path).ok()?;
            let parse = if by_name::has_sh_extension(path) { dotenv::parse_sourced } else { dotenv::parse };
            let parsed = parse(file, reader.sources.file(file).content());
            let resolved = dotenv::resolve(
                &parsed,
                &|_| VariableValue::Unset,
                &|name| environment.lookup(name),
                UnsetReplacement::Hole,
            );
            for (name, value) in resolved.variables {
                let Some(value) = value else { continue };
                environment.variables.insert(name.as_str().to_owned(), value);
            }
            environment.files.push(file);
        }
        Some(environment)
    }

    /// Returns the value of a variable. One that no env file sets is unknown rather than unset, because a script may set it.
    fn lookup(&self, name: &str) -> VariableValue<'_> {
        self.variables.get(name).map_or(VariableValue::Unknown, VariableValue::Set)
    }

    fn substitute_values(&self, properties: &mut Properties) {
        for property in
            properties.properties.iter_mut().filter(|property| property.value.as_str().contains('$'))
        {
            property.value =
                interpolate(property.value.slice(), &|name| self.lookup(name), UnsetReplacement::Hole).text;
        }
    }
}

/// Removes the lines with a variable in their key, such as `${EXTRA_SETTINGS}`, and returns the span of the first such key.
fn remove_variable_keys(properties: &mut Properties) -> Option<Span> {
    let first = properties.properties.iter().find(|property| property.key.as_str().contains('$'))?.key.span();
    properties.properties.retain(|property| !property.key.as_str().contains('$'));
    Some(first)
}

/// Marks the settings of `node` that `script` edits as unknown. Commands that name the template are assumed to fill it in.
fn mark_edited_settings(node: &mut Node, script: &Script, template_name: &str) {
    let names_template = |text: &Text| text.as_str().ends_with(template_name);
    let mut edits = script.possible_edits();
    edits.retain(|edit| edit.certainly_writes && !edit.source.iter().chain(&edit.words).any(names_template));
    node.mark_edited_unknown(&PossibleEdits::for_file(|file| file.as_str().ends_with(".properties"), &edits));
}

/// Returns the value of the variable that `script` passes as the cluster id when it formats storage, unless the script may assign it.
fn cluster_id_value<'e>(
    sources: &Sources,
    script: &Script,
    environment: &'e Environment,
) -> Option<&'e Text> {
    let id = script.format_calls().iter().find_map(command_kinds::cluster_id)?;
    let variable = command_kinds::variable_of_unknown_id(sources, &id)?;
    if script.may_assign(&variable) {
        return None;
    }
    environment.variables.get(&variable)
}
