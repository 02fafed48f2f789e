//! What is mounted into a container: `volumes`, `configs` and `tmpfs`, merged from all files that set them. For
//! the form of an entry, see `mount_syntax`. `secrets` are skipped: kraftlint never reads what is in them.

use std::rc::Rc;

use super::field::Field;
use super::layers::{has_next, has_own, made_long, refuse_null, stays_short, unify, was_apart};
use super::merged_files::{FieldLayer, MergedFiles, RawService, ScopedNode};
use super::mount_syntax::{ParsedMount, clean, local, plain, tmpfs, volume};
use super::project_loader::{MergeStage, ProjectLoader};
use super::values::InterpolatedFile;
use super::{canonical, scalar, windows_paths};
use crate::container::{Mount, MountKind, MountSource};
use crate::hash::HashSet;
use crate::interpolate::VariableValue;
use crate::source::Span;
use crate::text::{Text, VariableReference};
use crate::yaml::NodeId;

/// A target that is mounted twice, which Compose rejects in an enabled service (`loader/validate.go`).
pub(super) fn mounted_twice(mounts: &[Mount]) -> Option<(Span, String)> {
    let mut seen = HashSet::default();
    let temporary =
        mounts.iter().filter(|m| m.kind == MountKind::Tmpfs).map(|m| (m, m.target.as_str().to_owned()));
    let volumes = mounts.iter().filter(|m| matches!(m.kind, MountKind::Volume(_)));
    let volumes = volumes.map(|m| (m, clean(m.target.as_str())));
    let mut known = temporary.chain(volumes).filter(|(m, _)| !m.target.slice().has_hole());
    let (mount, target) = known.find(|(_, target)| !seen.insert(target.clone()))?;
    Some((mount.target.span(), format!("`{target}` is already the target of another mount")))
}

/// `volumes`, `configs` and `tmpfs` of a service, in that order.
pub(super) fn read(
    state: &mut ProjectLoader<'_, '_>,
    model: &MergedFiles,
    name: &str,
    service: &RawService,
) -> Vec<ParsedMount> {
    let mut all: Vec<ParsedMount> = Vec::new();
    for field in [Field::Volumes, Field::Configs, Field::Tmpfs] {
        let (mut layers, mut stack) = (0, Stack::default());
        let is_merged = service.of(field).nth(1).is_some();
        for layer in service.of(field).filter(|l| l.drops.is_none()) {
            let values = state.values(layer.at.file, layer.at.scope);
            let node = layer.at.node;
            if values.is_null(node) {
                if layers == 0 {
                    refuse_null(&values, service, layer, name, &mut state.problems);
                }
                continue;
            }
            layers += 1;
            if !state.spend(&values, node) {
                continue;
            }

            let is_apart = was_apart(state, service, layer);
            stack.begin(state, layer, is_apart);
            let one = [node];
            let items = match (values.tree().is_sequence(node), field) {
                (true, _) => values.tree().items(node),
                (false, Field::Tmpfs)
                    if values.string(node).is_some() || layers == 1 && !has_next(service, layer) =>
                {
                    &one
                }
                // When merged, a mapping becomes a list of strings, and other values have no effect.
                (false, Field::Tmpfs) => continue,
                // The service's own value overrides it.
                (false, _) if has_own(service, layer) && !values.tree().is_mapping(node) => continue,
                (false, _) => {
                    if !values.file.has_template && !values.string(node).is_some_and(|t| t.slice().has_hole())
                    {
                        let message = format!("`{}` is not a list", field.name());
                        state.problems.refuse(values.span(node), Some(name), message);
                    }
                    continue;
                }
            };

            let mut own: Vec<ParsedMount> = Vec::with_capacity(items.len());
            // Computed only if needed.
            let mut gone = None;
            for item in items {
                let found = match field {
                    Field::Volumes => volume(&values, *item),
                    Field::Configs => config(state, model, &values, *item),
                    _ => tmpfs(&values, *item),
                };
                match found {
                    Ok(mut found) => {
                        if let MountSource::Bind(source, path @ None) = &mut found.mount.source {
                            *path = values
                                .below_working_directory(source)
                                .filter(|path| state.store.is_there(path));
                        }
                        if let MountSource::Bind(source, Some(path)) = &mut found.mount.source {
                            let joined = std::mem::take(path);
                            *path =
                                windows_paths::follow(state, source, joined, windows_paths::PathUse::Mount);
                        }
                        if field == Field::Volumes && is_merged {
                            // From then on, the paths of other folders count as different.
                            let is_bind = matches!(found.mount.source, MountSource::Bind(..));
                            let folder = if is_bind { values.scope.folder.as_str() } else { "" };
                            let truth = |key: &str, text: &str| match key {
                                "read_only" | "nocopy" => {
                                    scalar::boolean(text).map(|truth| truth.to_string())
                                }
                                _ => None,
                            };
                            found.deep = Some(format!("{} {folder}", values.deep_after(*item, truth)));
                        }
                        own.push(found);
                    }
                    Err(message) if values.file.has_template => drop(message),
                    Err(message) => {
                        let gone = gone.get_or_insert_with(|| canonical::replaced(state, service, layer));
                        if !gone.contains(item) {
                            state.problems.refuse(values.span(*item), Some(name), message);
                        } else if let Some(key) = canonical::key(&values, field.name(), *item) {
                            // Its replacement goes to the same place.
                            let place = Text::hole(values.span(*item));
                            let mut held = plain(place, MountSource::Other, MountKind::Tmpfs);
                            held.keys = (key.clone(), key);
                            own.push(held);
                        }
                    }
                }
            }

            if is_apart || layer.is_base && !stays_short(service, layer) {
                own = in_full(own);
            }
            stack.add(own, has_own(service, layer));
        }

        let list = stack.end();
        if state.stage != MergeStage::Document {
            for span in list.iter().filter_map(|f| f.lacks_source) {
                state.problems.refuse(span, Some(name), "a bind mount without `source`");
            }
        }
        join(&mut all, list);
    }
    all
}

/// Merges mounts as Compose does: first each include on its own, then all includes of a document with the
/// document itself, then the result on top of earlier documents. Each step skips what is already there
/// (`override/merge.go`, `appendWithoutDuplicates`), and duplicates are removed at the end of each include and
/// document (`loader/loader.go`, `loadYamlFile`).
#[derive(Default)]
struct Stack {
    /// The merged earlier documents and includes, and the number of the last document.
    list: Vec<ParsedMount>,
    group: Option<u32>,
    /// The entries that were there when duplicates were last removed.
    known: HashSet<String>,
    /// The include or document being merged.
    part: Vec<ParsedMount>,
    part_known: HashSet<String>,
    /// `part` is the document itself, not an include.
    is_own: bool,
    /// `part` has the extended service, and its own values are still to come.
    is_half: bool,
}

impl Stack {
    fn begin(&mut self, state: &ProjectLoader<'_, '_>, layer: &FieldLayer, is_apart: bool) {
        let is_own = Rc::ptr_eq(&state.scope(layer.at.scope).variables, &state.scope(0).variables);
        let is_new = self.group != Some(layer.group());
        if is_new || is_apart || is_own != self.is_own {
            self.end_part();
        }
        if is_new {
            self.end_group();
        }
        (self.group, self.is_own) = (Some(layer.group()), is_own);
        if !self.is_half {
            self.part_known = deeps(&self.part);
        }
    }

    fn add(&mut self, own: Vec<ParsedMount>, is_half: bool) {
        append(&mut self.part, own, &mut self.part_known);
        self.is_half = is_half;
        if !is_half && !self.is_own {
            self.part = in_full(std::mem::take(&mut self.part));
        }
    }

    fn end_part(&mut self) {
        append(&mut self.list, std::mem::take(&mut self.part), &mut self.known);
        self.is_half = false;
    }

    fn end_group(&mut self) {
        self.list = in_full(std::mem::take(&mut self.list));
        self.known = deeps(&self.list);
    }

    fn end(mut self) -> Vec<ParsedMount> {
        self.end_part();
        in_full(self.list)
    }
}

/// Merges mounts on top of others, if there are any, without those in `known`.
fn append(list: &mut Vec<ParsedMount>, mut more: Vec<ParsedMount>, known: &mut HashSet<String>) {
    let is_first = list.is_empty();
    more.retain(|f| f.deep.as_ref().is_none_or(|deep| known.insert(deep.clone())) || is_first);
    join(list, more);
}

/// Appends one list to another.
pub(super) fn join(list: &mut Vec<ParsedMount>, mut more: Vec<ParsedMount>) {
    if list.is_empty() {
        *list = more;
    } else {
        list.append(&mut more);
    }
}

fn deeps(list: &[ParsedMount]) -> HashSet<String> {
    list.iter().filter_map(|f| f.deep.clone()).collect()
}

/// Removes duplicate mounts, in their long form.
fn in_full(list: Vec<ParsedMount>) -> Vec<ParsedMount> {
    let mut list = unify(list, |f| &f.keys.0);
    for found in &mut list {
        found.keys.0.clone_from(&found.keys.1);
        found.deep = found.deep.take().map(made_long);
    }
    unify(list, |f| &f.keys.0)
}

/// An entry of a service's `configs`, with the settings of the top-level section.
fn config(
    state: &mut ProjectLoader<'_, '_>,
    model: &MergedFiles,
    values: &InterpolatedFile,
    item: NodeId,
) -> Result<ParsedMount, String> {
    let get = |key: &str| values.tree().get(item, key).and_then(|e| values.text(e.value));
    let (source, target) = if values.tree().is_mapping(item) {
        (get("source"), get("target"))
    } else {
        (values.string(item), None)
    };
    // That config is not declared, so the service cannot be enabled.
    let source = match source {
        None if values.tree().is_mapping(item) => Text::at(values.span(item)),
        source => source.ok_or("an entry of `configs` is not a string")?,
    };
    let target = target.unwrap_or_else(|| {
        let mut target = Text::at(source.place());
        target.push_decoded("/", Span { end: source.span().start, ..source.span() });
        target.push(source.slice());
        target
    });
    let content = source.known().and_then(|name| {
        let i = model.configs.position(name)?;
        Some(top_config(state, &model.configs.at(i)?.layers))
    });
    let content = content.unwrap_or(MountSource::Other);
    Ok(ParsedMount { config: Some(source), ..plain(target, content, MountKind::Config) })
}

/// A top-level config: the last value of each key counts.
fn top_config(state: &mut ProjectLoader<'_, '_>, layers: &[ScopedNode]) -> MountSource {
    let mut source = MountSource::Other;
    for at in layers {
        let values = state.values(at.file, at.scope);
        let get = |key: &str| values.tree().get(at.node, key).and_then(|e| values.text(e.value));
        if let Some(text) = get("file") {
            let path = local(&text, &values.scope.folder);
            source = MountSource::Bind(text, path);
        }
        if let Some(text) = get("content") {
            source = MountSource::Content(text);
        }
        if let Some(name) = get("environment")
            && let VariableValue::Set(value) = values.scope.variables.lookup(name.as_str())
        {
            let mut text = Text::at(name.place());
            text.push_use(value.slice(), VariableReference { span: name.span(), name: name.as_str().into() });
            source = MountSource::Content(text);
        }
        if get("external").is_some_and(|e| e.as_str() != "false") {
            source = MountSource::Other;
        }
    }
    source
}
