//! The patch with which an overlay changes a value of its base.

use super::change::{LinesToPaste, ValueChange, VariantAdvice};
use super::sharing::SharedVariants;
use crate::base::advice::notation::EntryNotation;
use crate::base::advice::yaml_lines::{YamlFile, quoted};
use crate::base::prelude::*;

const PATCHES: &str = "patches";

/// `None` if the base can be changed itself, or if a value is a part of a longer text.
pub(super) fn patch(
    cx: &Context<'_>,
    sharing: &SharedVariants<'_, '_>,
    changes: &[ValueChange],
) -> Option<VariantAdvice> {
    let warning = changes.iter().find_map(|change| sharing.warning(change.place))?;

    let mut by_object = Groups::default();
    for change in changes {
        by_object.add(change.place.file, change);
    }

    let mut lines = Vec::new();
    for (file, changes) in by_object {
        let object = YamlFile::read(cx.sources, file)?;
        lines.push(format!("- target: {}", target(cx, &object)?));
        lines.push("  patch: |-".to_owned());
        for change in changes {
            lines.push(format!("    - {}", operation(&object, change)?));
        }
    }

    let files = sharing.files_with_fault();
    let edits = sharing.with_fault.iter().map(|variant| add_patch(cx, variant.file, &lines));
    // An overlay that builds on this one would get the patch, too.
    let edits = edits.collect::<Option<Vec<_>>>().filter(|_| sharing.built_on_own().is_empty());
    let fix = edits.and_then(|edits| Fix::of("add a patch".to_owned(), edits));
    let what = format!("add these lines to the end of `{PATCHES}` in {files}:");
    Some(VariantAdvice { warning: Some(warning), pastes: vec![LinesToPaste { what, lines }], fix })
}

/// Patches run before an overlay adds its prefix, so they need the name that the base has.
fn target(cx: &Context<'_>, object: &YamlFile) -> Option<String> {
    let kind = object.text(&["kind"])?;
    let name = cx.sources.text(cx.sources.origin(object.text(&["metadata", "name"])?.span()));
    (!name.is_empty()).then(|| format!("{{kind: {kind}, name: {name}}}"))
}

/// An operation of JSON Patch. A strategic merge would reorder variables, and replace the lists of an operator.
fn operation(object: &YamlFile, change: &ValueChange) -> Option<String> {
    let old = object.scalar_at(change.place)?;
    let Some(added) = change.added() else {
        let value = old.with(change.place, &change.value)?;
        let needs_text = old.is_quoted || old.path.last()? == "value" || old.path.first()? == "data";
        return Some(format!(
            "{{op: replace, path: {}, value: {}}}",
            pointer(&old.path),
            typed(&value, needs_text)
        ));
    };

    let name = &added.spelling.name;
    let (path, value) = match (added.spelling.notation, old.path.as_slice()) {
        _ if !old.is_one_line() => return None,
        (EntryNotation::Mapping { .. }, [mapping @ .., _]) => {
            let path = pointer(&[mapping, std::slice::from_ref(name)].concat());
            (path, typed(&change.value, mapping.first()? == "data"))
        }
        (EntryNotation::Object, [list @ .., _, _]) => {
            (pointer(list) + "/-", format!("{{name: {name}, value: {}}}", quoted(&change.value)))
        }
        (EntryNotation::Assignment { after: "- ", .. }, [list @ .., _]) => {
            (pointer(list) + "/-", quoted(&format!("{name}={}", change.value)))
        }
        _ => return None,
    };
    Some(format!("{{op: add, path: {path}, value: {value}}}"))
}

fn typed(value: &str, needs_text: bool) -> String {
    let is_text = value.parse::<i64>().is_err() && value.parse::<bool>().is_err();
    if needs_text || is_text { quoted(value) } else { value.to_owned() }
}

fn pointer(path: &[String]) -> String {
    let steps = Vec::from_iter(path.iter().map(|step| step.replace('~', "~0").replace('/', "~1")));
    format!("/{}", steps.join("/"))
}

fn add_patch(cx: &Context<'_>, kustomization: FileId, patch: &[String]) -> Option<Edit> {
    let file = YamlFile::read(cx.sources, kustomization)?;
    if file.has(&[PATCHES]) {
        return file.append(&[PATCHES], patch);
    }

    let mut lines = vec![format!("{PATCHES}:")];
    lines.extend(patch.iter().map(|line| format!("  {line}")));
    file.append(&[""; 0], &lines)
}
