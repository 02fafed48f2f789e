//! Parses one manifest file into Kubernetes objects. Lists are unpacked, and files with syntax errors are read as far as possible.

use super::object::{KubernetesObject, RepeatedObjectKey};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::source::File;
use kraftlint_reading::text::ValueEncoding;
use kraftlint_reading::yaml::{self, YamlProblem};

/// A syntax error at which kubectl's parser stops.
pub(crate) struct ManifestSyntaxError {
    pub(crate) span: Span,
    pub(crate) message: String,
    /// The YAML construct that contains the error.
    pub(crate) enclosing: Option<Span>,
}

pub(super) fn parse_yaml(file: FileId, source: &File) -> YamlTree {
    yaml::parse(file, source.content(), source.may_have_directive())
}

/// Returns the objects in `tree`, which was parsed from the file at `file_path`.
pub(super) fn read_objects(tree: &YamlTree, file_path: &str) -> Vec<KubernetesObject> {
    let documents = YamlValue::documents(tree);
    // A kustomization needs neither `apiVersion` nor `kind`.
    if is_kustomization(file_path) {
        let kind = Text::decoded("Kustomization", Span::new(tree.file(), 0..0));
        return Vec::from_iter(documents.into_iter().next().map(|root| KubernetesObject::new(kind, root)));
    }

    // Each error belongs to the last document that starts before it. Documents are numbered from 1.
    let broken_documents: Vec<usize> = syntax_errors(tree)
        .map(|error| tree.documents().partition_point(|root| tree.span(*root).start <= error.span.start))
        .collect();
    let mut objects = Vec::new();
    for (document, number) in documents.into_iter().zip(1..) {
        if document.has("apiVersion") {
            let has_syntax_error = broken_documents.binary_search(&number).is_ok();
            unpack_lists(document, None, has_syntax_error, &mut objects);
        }
    }

    record_repeated_keys(tree, &mut objects);
    if is_generator_fragment(file_path) {
        for object in &mut objects {
            object.is_template = true;
        }
    }
    // A document that did not parse still becomes an object, with nothing but its kind.
    if !broken_documents.is_empty() {
        for kind in unparsed_kinds(tree, &objects) {
            objects.push(KubernetesObject {
                has_syntax_error: true,
                ..KubernetesObject::new(kind, YamlValue::Missing)
            });
        }
    }
    objects
}

/// Returns the objects in the output of Helm or Kustomize.
///
/// Any `{{ … }}` that is left is meant for another program, so only an object with a syntax error is treated as a template.
pub(crate) fn read_rendered_objects(sources: &Sources, file: FileId) -> Vec<KubernetesObject> {
    // The path is left empty, so that the output is never taken for a kustomization or a generator's fragment.
    let objects = read_objects(&parse_yaml(file, sources.file(file)), "").into_iter();
    objects.map(|object| KubernetesObject { is_template: object.has_syntax_error, ..object }).collect()
}

pub(crate) fn is_kustomization(file_path: &str) -> bool {
    path::file_name(file_path).starts_with("kustomization.")
}

/// Returns `true` for a file such as `src/main/kubernetes/minikube.yml`.
///
/// Quarkus, Dekorate and JKube complete these fragments, and convert their values to the right types.
fn is_generator_fragment(file_path: &str) -> bool {
    const TARGETS: [&str; 6] = ["common", "kind", "knative", "kubernetes", "minikube", "openshift"];
    let Some((_, relative)) = file_path.rsplit_once("src/main/") else { return false };
    let is_target =
        path::file_name(relative).split_once('.').is_some_and(|(stem, _)| TARGETS.contains(&stem));
    is_target || relative.starts_with("jkube/") || relative.starts_with("fabric8/")
}

/// Adds `value` to `objects`, or its items if it is a list such as `kind: List`.
///
/// The items of a typed list such as `ServiceList` need no kind of their own, and get `default_kind`.
fn unpack_lists(
    value: YamlValue,
    default_kind: Option<&Text>,
    has_syntax_error: bool,
    objects: &mut Vec<KubernetesObject>,
) {
    let Some(kind) = value.text("kind").or_else(|| default_kind.cloned()) else { return };
    let has_items = value.has("items");
    match (kind.as_str().strip_suffix("List"), value) {
        (Some(item_kind), YamlValue::Map(entries, _)) if has_items => {
            for (_, items) in entries.into_iter().filter(|(key, _)| key.as_str() == "items") {
                let YamlValue::List(items, _) = items else { continue };
                for item in items {
                    let default_kind = item.place().map(|place| Text::decoded(item_kind, place));
                    unpack_lists(item, default_kind.as_ref(), has_syntax_error, objects);
                }
            }
        }
        (_, value) => {
            objects.push(KubernetesObject { has_syntax_error, ..KubernetesObject::new(kind, value) })
        }
    }
}

/// Records each duplicate key in the first of the `objects` that ends after the key starts.
fn record_repeated_keys(tree: &YamlTree, objects: &mut [KubernetesObject]) {
    for problem in tree.problems() {
        let YamlProblem::DuplicateKey { first, second } = problem else { continue };
        let key_start = tree.span(*second).start;
        let index =
            objects.partition_point(|object| object.root.place().is_some_and(|span| span.end <= key_start));
        if let Some((object, second)) = objects.get_mut(index).zip(tree.text(*second)) {
            object.repeated_keys.push(RepeatedObjectKey { first: tree.span(*first), second });
        }
    }
}

/// Returns the values of the `kind:` lines that belong to none of the `parsed` objects, as in a document inside `{{ if … }}`.
fn unparsed_kinds(tree: &YamlTree, parsed: &[KubernetesObject]) -> Vec<Text> {
    let source = tree.source();
    let text = Text::literal(source, Span::new(tree.file(), 0..source.len()), ValueEncoding::default());
    let kind_lines = text.slice().split(b'\n').filter(|line| line.as_str().starts_with("kind:"));
    let kinds = kind_lines.filter_map(|line| Some(line.split_once(b':')?.1.trim().to_text()));
    // The parsed objects are in the order of the file, so they can be searched by the offset of their kind.
    let is_parsed = |kind: &Text| {
        parsed.binary_search_by_key(&kind.span().start, |object| object.kind.place().start).is_ok()
    };
    kinds.filter(|kind| !is_parsed(kind)).collect()
}

/// Returns the problems in `tree` that kubectl rejects.
pub(super) fn syntax_errors(tree: &YamlTree) -> impl Iterator<Item = ManifestSyntaxError> {
    tree.problems().iter().filter_map(|problem| {
        let (message, enclosing) = match problem {
            YamlProblem::Syntax { message, inside, .. } => (message.as_str(), *inside),
            YamlProblem::UnknownAlias { .. } => {
                ("there is no anchor for this alias; text that starts with `*` needs quotes", None)
            }
            // kubectl rejects tabs. Other `Refused` problems, such as an empty document, only matter to Compose.
            YamlProblem::Refused { message, is_tab: true, .. } => (message.as_str(), None),
            _ => return None,
        };
        Some(ManifestSyntaxError { span: tree.problem_span(problem), message: message.to_owned(), enclosing })
    })
}
