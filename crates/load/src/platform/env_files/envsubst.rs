//! A property file with `${NAME}`, which `envsubst` or a script fills in for each host.

use std::sync::Arc;

use super::targets::EnvTarget;
use crate::shared::prelude::*;
use crate::shared::properties::{owner, standalone};
use crate::shared::shell::{command_kinds, server_starts};
use kraftlint_knowledge::script::PossibleEdits;
use kraftlint_reading::interpolate::{UnsetReplacement, VariableValue, interpolate};
use kraftlint_reading::{dotenv, properties};

/// The node that `template` gives a host. `scripts` are those that name the template.
pub(super) fn node(
    reader: &mut Reader<'_>,
    template: FileId,
    target: EnvTarget,
    scripts: &[FileId],
) -> Option<(Node, Arc<Properties>)> {
    let (mut variables, mut files) = (HashMap::<String, Text>::default(), Vec::new());
    for name in &target.env_files {
        let file = reader.open(name).ok()?;
        let parse = if by_name::is_sh(name) { dotenv::parse_sourced } else { dotenv::parse };
        let parsed = parse(file, reader.sources.file(file).content());
        let resolved = dotenv::resolve(
            &parsed,
            &|_| VariableValue::Unset,
            &|name| lookup(&variables, name),
            UnsetReplacement::Hole,
        );
        variables.extend(
            resolved
                .variables
                .into_iter()
                .filter_map(|(name, value)| Some((name.as_str().to_owned(), value?))),
        );
        files.push(file);
    }
    let text = script::text_with_mark(template, reader.sources.file(template).as_str());
    let mut parsed = Some(properties::parse_text(text.slice())).filter(owner::is_server)?;
    for line in parsed.properties.iter_mut().filter(|line| line.value.as_str().contains('$')) {
        line.value =
            interpolate(line.value.slice(), &|name| lookup(&variables, name), UnsetReplacement::Hole).text;
    }
    let open =
        parsed.properties.iter().find(|line| line.key.as_str().contains('$')).map(|line| line.key.span());
    parsed.properties.retain(|line| !line.key.as_str().contains('$'));
    let node = standalone::node(template, "", "", &parsed, reader.options_in(template).versions(), false);
    let mut node = standalone::on_host(reader, node, &Arc::new(target.host), None);
    node.files.append(&mut files);
    node.incomplete =
        node.incomplete.or(open.map(|place| {
            InputGap::new(place, GapCause::Placeholder, "this line may expand to any settings")
        }));

    let name = path::file_name(reader.sources.name(template));
    for script in scripts.iter().map(|file| reader.script(*file)) {
        let mut edits = script.possible_edits();
        let names_template = |text: &Text| text.as_str().ends_with(name);
        edits.retain(|edit| edit.is_evident && !edit.source.iter().chain(&edit.words).any(names_template));
        node.mark_edited_unknown(&PossibleEdits::about(
            |file| file.as_str().ends_with(".properties"),
            &edits,
        ));
        server_starts::change(&mut node, &Vec::from_iter(&script.server_starts()));
        let id = script.formats().iter().find_map(command_kinds::cluster_id);
        let name = id
            .and_then(|id| command_kinds::id_variable(&reader.sources, &id))
            .filter(|name| !script.may_assign(name));
        node.cluster_ids.extend(name.and_then(|name| command_kinds::id_with_value(variables.get(&name)?)));
    }
    Some((node, Arc::new(parsed)))
}

/// A script may set what the env files do not.
fn lookup<'v>(variables: &'v HashMap<String, Text>, name: &str) -> VariableValue<'v> {
    variables.get(name).map_or(VariableValue::Unknown, VariableValue::Set)
}
