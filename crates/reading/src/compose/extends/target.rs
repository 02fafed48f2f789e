//! Reads the value of `extends`, and recognises common mistakes in it.

use crate::by_name;
use crate::compose::problem::ComposeProblems;
use crate::compose::values::InterpolatedFile;
use crate::text::Text;
use crate::yaml::{NodeId, YamlTree};

/// The base service that an `extends` names.
pub(super) struct ExtendsTarget {
    pub(super) service: Text,
    /// The path of the base's file, or `None` if the base is in the same document.
    pub(super) file: Option<Text>,
}

impl ExtendsTarget {
    /// Reads `extends: kafka` or `extends: {service: kafka, file: base.yml}`. If no service is named, reports that and returns `None`.
    pub(super) fn read(
        values: &InterpolatedFile,
        extends: NodeId,
        problems: &mut ComposeProblems,
    ) -> Option<ExtendsTarget> {
        let tree = values.tree();
        let (service, file) = if tree.is_mapping(extends) {
            let service = tree.get(extends, "service").and_then(|entry| values.string(entry.value));
            (service, read_file_path(values, extends, problems))
        } else {
            (values.string(extends), None)
        };

        let Some(service) = service else {
            report_missing_service(values, extends, problems);
            return None;
        };
        Some(ExtendsTarget { service, file })
    }
}

/// Returns the path in `extends.file`, and reports a value that is neither a string nor null.
fn read_file_path(
    values: &InterpolatedFile,
    extends: NodeId,
    problems: &mut ComposeProblems,
) -> Option<Text> {
    let node = values.tree().get(extends, "file")?.value;
    let path = values.string(node);
    if path.is_none() && !values.is_null(node) && !values.file.is_template {
        problems.refuse(values.span(node), None, "`file` is not a string");
    }
    path
}

fn report_missing_service(values: &InterpolatedFile, extends: NodeId, problems: &mut ComposeProblems) {
    let tree = values.tree();
    match find_extending_service(tree, extends).and_then(|service| outdented_service_key(tree, service)) {
        Some(key) => problems.refuse(
            values.span(key),
            None,
            "`service` belongs inside `extends`, so indent it like `file`",
        ),
        None => problems.refuse(values.span(extends), None, "`extends` does not name a service"),
    }
}

/// Returns the mapping of the service whose `extends` field has the node `extends` as its value.
fn find_extending_service(tree: &YamlTree, extends: NodeId) -> Option<NodeId> {
    let sections = tree.documents().iter().filter_map(|root| tree.get(*root, "services"));
    let mut services = sections.flat_map(|section| tree.entries(section.value)).map(|entry| entry.value);
    services.find(|service| tree.get(*service, "extends").is_some_and(|entry| entry.value == extends))
}

/// Returns `true` for a value such as the one in `extends: base.yml`, which Compose takes as the name of a service.
pub(in crate::compose) fn looks_like_file_path(tree: &YamlTree, extends: NodeId) -> bool {
    tree.str(extends).is_some_and(|text| text.contains('/') || by_name::is_yaml(text))
}

/// Returns the key `service` if it is next to the `extends` mapping of a service, and missing inside that mapping.
pub(in crate::compose) fn outdented_service_key(tree: &YamlTree, service: NodeId) -> Option<NodeId> {
    let extends = tree.get(service, "extends")?.value;
    let outdented = tree.get(service, "service")?;
    if !tree.is_mapping(extends) || tree.get(extends, "service").is_some() {
        return None;
    }
    Some(outdented.key)
}
