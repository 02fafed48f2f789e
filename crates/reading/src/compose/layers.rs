//! How the layers of one field relate, when several files or an extended service set it.

use std::rc::Rc;

use super::merged_files::{FieldLayer, RawService};
use super::problem::ComposeProblems;
use super::project_loader::ProjectLoader;
use super::values::InterpolatedFile;
use super::variables::ComposeVariables;
use crate::hash::{HashMap, HashSet};

/// Keeps one item for each key: the last one, at the position of the first (compose-go `override/uncity.go`).
pub(super) fn unify<T>(list: Vec<T>, key: impl Fn(&T) -> &str) -> Vec<T> {
    let mut seen: HashSet<&str> = HashSet::default();
    if list.len() < 2 || list.iter().all(|item| seen.insert(key(item))) {
        return list;
    }
    let mut index: HashMap<String, usize> = HashMap::default();
    let mut out: Vec<T> = Vec::with_capacity(list.len());
    for item in list {
        match index.get(key(&item)).and_then(|i| out.get_mut(*i)) {
            Some(old) => *old = item,
            None => {
                index.insert(key(&item).to_owned(), out.len());
                out.push(item);
            }
        }
    }
    out
}

/// The key of an expanded short form, which never equals that of a mount written in long form.
pub(super) fn made_long(deep: String) -> String {
    if deep.starts_with(['{', '=']) { deep } else { format!("= {deep}") }
}

/// True if a layer was expanded to its long form before it was merged with earlier ones: that of an include.
pub(super) fn was_apart(state: &ProjectLoader<'_, '_>, service: &RawService, layer: &FieldLayer) -> bool {
    let before = service.of(layer.field).take_while(|l| !std::ptr::eq(*l, layer)).last();
    !layer.is_base
        && before.is_some_and(|before| {
            let variables = |l: &FieldLayer| Rc::clone(&state.scope(l.at.scope).variables);
            !ComposeVariables::is_inside(&variables(before), &variables(layer))
        })
}

/// True if a layer is merged with the next one as written: that of a base in the same file.
pub(super) fn stays_short(service: &RawService, layer: &FieldLayer) -> bool {
    has_own(service, layer) && next(service, layer).is_some_and(|next| next.at.file == layer.at.file)
}

/// True if the layer is from a base, and the service itself sets the field too.
pub(super) fn has_own(service: &RawService, layer: &FieldLayer) -> bool {
    layer.is_base && next(service, layer).is_some_and(|next| !next.is_null)
}

/// True if the layer is from a base, and the extending service has the field too, even as null.
pub(super) fn has_next(service: &RawService, layer: &FieldLayer) -> bool {
    layer.is_base && next(service, layer).is_some()
}

fn next<'l>(service: &'l RawService, layer: &FieldLayer) -> Option<&'l FieldLayer> {
    let after = service.of(layer.field).skip_while(|l| !std::ptr::eq(*l, layer)).nth(1);
    after.filter(|l| l.document == layer.document)
}

/// A field without a value is rejected if no earlier file and no extended service gives it one
/// (`schema/compose-spec.json`).
pub(super) fn refuse_null(
    values: &InterpolatedFile,
    raw: &RawService,
    layer: &FieldLayer,
    service: &str,
    problems: &mut ComposeProblems,
) {
    if has_next(raw, layer) {
        return;
    }
    let message = format!("`{}` has no value", layer.field.name());
    problems.refuse(values.span(layer.key), Some(service), message);
}

/// True if a layer is expanded to its long form before the schema sees it: that of an extended service in
/// another file.
pub(super) fn is_long(raw: &RawService, layer: &FieldLayer) -> bool {
    layer.is_base && layer.at.file != raw.key.file
}
