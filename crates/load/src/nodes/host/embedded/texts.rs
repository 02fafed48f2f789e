//! Extracts the texts that may be property files from a script or a YAML file, with the commands that may change them.

use std::borrow::Cow;

use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::script::{HereDocument, ShellOptions};

/// The keys that mark a text as the configuration of a server.
pub(super) const SERVER_KEYS: [&str; 3] =
    ["process.roles", "controller.quorum.voters", "controller.listener.names"];

/// The parts of a file that matter for the property files embedded in it.
pub(super) struct EmbeddedTexts {
    /// The texts that may be property files.
    pub(super) documents: Vec<HereDocument>,
    /// The scripts that may write or change property files.
    pub(super) scripts: Vec<Script>,
    /// Why the nodes of the `documents` may get further settings.
    pub(super) incomplete: Option<InputGap>,
}

/// Returns the embedded texts of `file`, or `None` if it is neither a script nor YAML.
pub(super) fn extract(
    reader: &Reader<'_>,
    role: Role,
    file: FileId,
    objects: &KubernetesObjects,
) -> Option<EmbeddedTexts> {
    match role {
        Role::Script => Some(extract_from_script(file, reader.sources.file(file).content().as_str())),
        Role::Yaml => Some(extract_from_yaml(reader, file, objects)),
        _ => None,
    }
}

fn extract_from_script(file: FileId, source: &str) -> EmbeddedTexts {
    EmbeddedTexts {
        documents: script::here_documents(file, source),
        scripts: vec![ShellOptions::default().unrolled(script::text_of(file, source).slice())],
        incomplete: None,
    }
}

fn extract_from_yaml(reader: &Reader<'_>, file: FileId, objects: &KubernetesObjects) -> EmbeddedTexts {
    let values = objects.documents_in(reader, file);
    let commands = match objects.written_in(file) {
        [] => strings_containing(&values, ".properties"),
        // The pods that use a ConfigMap may be defined in other files.
        _ => strings_containing(&objects.linked_by_config_maps(reader, file), ".properties"),
    };
    EmbeddedTexts {
        documents: multiline_strings(&values),
        incomplete: kubernetes_gap(objects, file).or_else(|| append_command_gap(&values)),
        scripts: commands.iter().map(|text| ShellOptions::default().unrolled(text.slice())).collect(),
    }
}

/// Returns the strings in `values` that contain `part`, in the order of their positions.
fn strings_containing(values: &[Cow<'_, YamlValue>], part: &str) -> Vec<Text> {
    let mut strings: Vec<Text> =
        values.iter().flat_map(|value| value.scalars_containing(part)).cloned().collect();
    // A YAML alias repeats the strings of its anchor.
    strings.order_by_key(Text::place);
    strings.dedup_by_key(|text| text.place());
    strings
}

/// Returns the multiline strings in `values`. A string with here-documents is a script, and is replaced by these documents.
fn multiline_strings(values: &[Cow<'_, YamlValue>]) -> Vec<HereDocument> {
    let mut documents = Vec::new();
    for text in strings_containing(values, "\n") {
        let here_documents = script::here_documents_in(text.slice());
        if here_documents.is_empty() {
            documents.push(HereDocument { text, is_appended: false, command: String::new() });
        } else {
            documents.extend(here_documents);
        }
    }
    documents
}

/// Returns a gap if `file` is a Kubernetes manifest.
fn kubernetes_gap(objects: &KubernetesObjects, file: FileId) -> Option<InputGap> {
    let first_object = objects.written_in(file).first()?.root.place()?;
    Some(pod_start_script_gap(Span { end: first_object.start, ..first_object }))
}

/// Returns the gap of a node from a ConfigMap. Pods that share a ConfigMap usually get their node ids from a start script.
pub(super) fn pod_start_script_gap(span: Span) -> InputGap {
    InputGap::new(span, GapCause::StartScript, "in Kubernetes, the start script of a pod may add settings")
}

/// Returns a gap if `values` have a command such as `echo key=value >> server.properties`.
fn append_command_gap(values: &[Cow<'_, YamlValue>]) -> Option<InputGap> {
    let appends = |line: &str| {
        !line.contains("<<")
            && line.split_once(">>").is_some_and(|(_, target)| target.contains(".properties"))
    };
    let command = strings_containing(values, ">>")
        .into_iter()
        .find(|text| script::without_prose(text).as_str().lines().any(appends))?;
    Some(InputGap::new(command.span(), GapCause::StartScript, "this command adds settings"))
}
