//! `extends`: a service that is based on another one, in the same file or a different one.
//!
//! Follows compose-go (`loader/extends.go`): the base is in the same document and its includes, or in the other
//! file. The other file's own `include` and `.env` are ignored, and its relative paths start at its own folder.

use std::rc::Rc;

use super::field::Field;
use super::merged_files::{ExtendsState, FieldLayer, MergedFiles, TagReset, apply_one};
use super::problem::ComposeProblem;
use super::project_loader::ProjectLoader;
use super::{canonical, file_checks};
use crate::gap::{GapCause, InputGap};
use crate::hash::HashMap;
use crate::source::{Span, path};
use crate::text::Text;
use crate::yaml::{self, NodeId};

/// What tags remove, by service.
type ByName<'m> = HashMap<&'m str, Vec<&'m TagReset>>;

/// The service that another one extends.
struct Base {
    layers: Vec<FieldLayer>,
    /// The number of `extends` between it and the end of the chain.
    links: u32,
    /// Its own base is not available.
    is_cut: bool,
    unread_base: Option<Span>,
}

/// The maximum length of a chain of `extends`. Real ones have three links.
const DEPTH: u32 = 32;
const TOO_LONG: &str = "more than 32 services extend one another in a chain";

/// Is the value of `extends` the path of a file? Compose takes it as the name of a service.
pub(super) fn names_file(tree: &yaml::YamlTree, extends: NodeId) -> bool {
    let is_path = |text: &str| text.contains('/') || crate::by_name::is_yaml(text);
    tree.str(extends).is_some_and(is_path)
}

/// The key `service` of this service, if its `extends` lacks one.
pub(super) fn outdented_key(tree: &yaml::YamlTree, service: NodeId) -> Option<NodeId> {
    let (extends, stray) = (tree.get(service, "extends")?.value, tree.get(service, "service")?);
    (tree.is_mapping(extends) && tree.get(extends, "service").is_none()).then_some(stray.key)
}

/// The same for the service that has this value for `extends`.
fn outdented_beside(tree: &yaml::YamlTree, extends: NodeId) -> Option<NodeId> {
    let sections = tree.documents().iter().filter_map(|root| tree.get(*root, "services"));
    let mut services = sections.flat_map(|section| tree.entries(section.value)).map(|entry| entry.value);
    let own =
        services.find(|service| tree.get(*service, "extends").is_some_and(|entry| entry.value == extends))?;
    outdented_key(tree, own)
}

fn by_name(resets: &[TagReset]) -> ByName<'_> {
    let mut all = ByName::default();
    for reset in resets {
        if let TagReset::Field(name, _) | TagReset::Entry(name, _) = reset {
            all.entry(name).or_default().push(reset);
        }
    }
    all
}

impl ProjectLoader<'_, '_> {
    /// Resolves `extends` in each service of `model`.
    pub(super) fn extend_all(&mut self, model: &mut MergedFiles, resets: &[TagReset]) {
        if !model.services.iter().any(|(_, s)| s.has(Field::Extends)) {
            return;
        }
        self.models.push(std::mem::take(model));
        let id = self.models.len() - 1;
        let places = self.models.get(id).map_or(0, |m| m.services.places());
        let by_name = by_name(resets);
        for i in 0..places {
            self.extend(id, i, 0, &by_name);
        }
        // Keeps the models that were read in the meantime: later documents may extend the same files.
        if let Some(done) = self.models.get_mut(id) {
            std::mem::swap(done, model);
        }
    }

    fn state(&mut self, model: usize, i: usize) -> Option<&mut ExtendsState> {
        self.models.get_mut(model)?.services.at_mut(i).map(|s| &mut s.state)
    }

    fn extend(&mut self, model: usize, i: usize, depth: u32, resets: &ByName<'_>) {
        match self.state(model, i) {
            Some(state @ ExtendsState::New) => *state = ExtendsState::Busy,
            _ => return,
        }
        let base = self.base(model, i, depth, resets);
        let reference = self.reference(model, i);
        let Some(service) = self.models.get_mut(model).and_then(|m| m.services.at_mut(i)) else { return };
        if let Some(base) = base {
            let own = std::mem::replace(&mut service.layers, base.layers);
            service.over(&own);
            (service.links, service.is_cut, service.unread_base) =
                (base.links, base.is_cut, base.unread_base);
        } else {
            (service.is_cut, service.unread_base) = (service.has(Field::Extends), reference);
        }
        service.layers.retain(|l| l.field != Field::Extends);
        service.state = ExtendsState::Done;
    }

    /// The place of the file that the service at `i` extends.
    fn reference(&mut self, model: usize, i: usize) -> Option<Span> {
        let at = self.models.get(model)?.services.at(i)?.of(Field::Extends).last()?.at;
        let values = self.values(at.file, at.scope);
        Some(values.string(values.tree().get(at.node, "file")?.value)?.span())
    }

    /// The resolved base of the service at `i`.
    fn base(&mut self, model: usize, i: usize, depth: u32, resets: &ByName<'_>) -> Option<Base> {
        let at = self.models.get(model)?.services.at(i)?.of(Field::Extends).last()?.at;
        let values = self.values(at.file, at.scope);
        let span = values.span(at.node);
        let (service, file) = if values.tree().is_mapping(at.node) {
            let node = |key: &str| values.tree().get(at.node, key).map(|e| e.value);
            let get = |key: &str| node(key).and_then(|n| values.string(n));
            let (service, file) = (get("service"), get("file"));
            if let (None, Some(node)) = (&file, node("file").filter(|n| !values.is_null(*n)))
                && !values.file.has_template
            {
                self.problems.refuse(values.span(node), None, "`file` is not a string");
            }
            (service, file)
        } else {
            (values.string(at.node), None)
        };
        let Some(service) = service else {
            let (span, message) = match outdented_beside(values.tree(), at.node) {
                Some(key) => {
                    (values.span(key), "`service` belongs inside `extends`, so indent it like `file`")
                }
                None => (span, "`extends` does not name a service"),
            };
            self.problems.refuse(span, None, message);
            return None;
        };
        if depth >= DEPTH {
            self.too_long(span);
            return None;
        }
        let base = match &file {
            Some(file) => self.extended_model(file, at.scope)?,
            None => model,
        };
        let Some(known) = service.known() else {
            let why = "the name of the service in `extends` is unknown";
            self.problems.add(span, ComposeProblem::NotSeen(InputGap::new(span, GapCause::Placeholder, why)));
            return None;
        };
        let Some(found) = self.models.get(base).and_then(|m| m.services.position(known)) else {
            let message = match names_file(self.values(at.file, at.scope).tree(), at.node) {
                true => format!(
                    "`extends: {known}` names a service, not a file; put `file` and `service` below it"
                ),
                false => format!("the service `{known}` in `extends` does not exist"),
            };
            self.problems.refuse(service.span(), None, message);
            return None;
        };
        if self.state(base, found).is_some_and(|s| *s == ExtendsState::Busy) {
            self.problems.refuse(span, None, "this service extends itself, directly or through others");
            return None;
        }
        if let Some(key) = self.models.get(base).and_then(|m| Some(m.services.at(found)?.key)) {
            self.bases.insert((key.file, known.to_owned()));
        }
        // Tags in the last document of a file decide what is removed from the base of a base in that file.
        if base == model {
            self.extend(base, found, depth + 1, resets);
        } else {
            let own = self.extended_resets.get(&base).map_or_else(Rc::default, Rc::clone);
            self.extend(base, found, depth + 1, &by_name(&own));
        }
        if self.extended.values().any(|m| *m == base) {
            self.unknown_keys(base, found, known);
        }
        let below = self.models.get(base)?.services.at(found)?;
        let (links, is_cut, unread_base) = (below.links + 1, below.is_cut, below.unread_base);
        if links > DEPTH {
            self.too_long(span);
            return None;
        }
        let mut layers = below.layers.clone();
        layers.iter_mut().for_each(|l| (l.is_base, l.document, l.main) = (true, 0, 0));
        let own = self.models.get(model)?.services.at(i)?.key;
        let tree = self.values(own.file, own.scope);
        let name = tree.tree().str(own.node).unwrap_or("");
        for reset in resets.get(name).into_iter().flatten() {
            apply_one(&mut layers, reset);
        }
        Some(Base { layers, links, is_cut, unread_base })
    }

    /// Reports unknown keys in a service of another file. Compose only checks them when a service extends it.
    fn unknown_keys(&mut self, model: usize, at: usize, name: &str) {
        let Some(key) = self.models.get(model).and_then(|m| Some(m.services.at(at)?.key)) else { return };
        let values = self.values(key.file, key.scope);
        let tree = values.tree();
        let services = tree.documents().iter().filter_map(|root| tree.get(*root, "services"));
        for service in services.filter_map(|s| tree.get(s.value, name)) {
            for entry in tree.entries(service.value) {
                let Some(key) = tree.str(entry.key) else { continue };
                if Field::named(key).is_none() && !values.file.has_template {
                    let message = Field::not_valid(key);
                    self.problems.refuse(values.span(entry.key), Some(name), message);
                }
            }
        }
    }

    /// Reports values without a long form. In an extended file, Compose checks this much for all services.
    fn canonical(&mut self, document: &MergedFiles) {
        for (name, raw) in document.services.iter() {
            for layer in raw.layers.iter().filter(|l| l.drops.is_none()) {
                let values = self.values(layer.at.file, layer.at.scope);
                if let Some((node, message)) = canonical::first_fault(self, raw, layer, |skip| {
                    let (field, node) = (layer.field.name(), layer.at.node);
                    canonical::fault(&values, field, node, skip)
                        .or_else(|| canonical::without_source(&values, field, node))
                }) {
                    self.problems.refuse(values.span(node), Some(name), message);
                }
            }
        }
    }

    fn too_long(&mut self, span: Span) {
        self.problems
            .add(span, ComposeProblem::NotSeen(InputGap::new(span, GapCause::TooManyFiles, TOO_LONG)));
    }

    /// The services of another file, before their own `extends` are resolved.
    fn extended_model(&mut self, text: &Text, scope: u32) -> Option<usize> {
        let outer = self.scope(scope);
        let file = self.referred_file(text, &outer.folder, "extends")?;
        let folder = path::parent(self.store.sources.name(file)).to_owned();
        let inner = self.add_scope(folder, Rc::clone(&outer.variables));
        if let Some(model) = self.extended.get(&(file, inner)) {
            return Some(*model);
        }
        self.store.note(file, "compose file");
        let values = self.values(file, inner);
        file_checks::syntax(self.store.sources, &values.file, &mut self.problems);
        let (mut all, mut last) = (MergedFiles::default(), Vec::new());
        for root in values.tree().documents() {
            if !values.is_null(*root) {
                let (document, resets) = self.document(&values, *root, inner, false);
                self.canonical(&document);
                all.apply(&resets);
                all.over(document);
                last = resets;
            }
        }
        self.models.push(all);
        if !last.is_empty() {
            self.extended_resets.insert(self.models.len() - 1, Rc::new(last));
        }
        self.extended.insert((file, inner), self.models.len() - 1);
        Some(self.models.len() - 1)
    }
}
