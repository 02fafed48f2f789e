//! From files to a [`MergedFiles`]: documents, sections, merge tags.
//!
//! The order is that of compose-go (`loader/loader.go`, `loadYamlFile`). For each document: interpolate,
//! resolve includes, remove from earlier documents what its tags say, resolve `extends`, then merge it on top.

use super::field::Field;
use super::merged_files::{
    FieldLayer, MergedFiles, RawService, RawTop, ScopedNode, TagReset, TopLevelSection,
};
use super::problem::ComposeProblem;
use super::project_loader::{MergeStage, ProjectLoader};
use super::tags::{tags_below_merge, tags_of_entries};
use super::values::InterpolatedFile;
use super::{canonical, file_checks, resources, schema, service};
use crate::hash::HashSet;
use crate::source::{FileId, Span};
use crate::yaml::{self, NodeId, ScalarType};

impl ProjectLoader<'_, '_> {
    /// The merged model of the files.
    pub(super) fn model(&mut self, files: &[FileId], scope: u32) -> MergedFiles {
        let mut all = MergedFiles::default();
        for file in files {
            self.file(*file, scope, &mut all);
        }
        if self.top.is_empty()
            && self.including.is_empty()
            && let Some(first) = files.first()
            && self.problems.list.iter().all(|p| p.refusal(self.store.sources).is_none())
            // A file that is included but was not read may have the services.
            && !self.problems.list.iter().any(|p| matches!(p, ComposeProblem::NotSeen(_)))
        {
            self.problems.refuse(Span::new(*first, 0..0), None, "the file is empty");
        }
        all
    }

    fn file(&mut self, file: FileId, scope: u32, all: &mut MergedFiles) {
        self.store.note(file, "compose file");
        let values = self.values(file, scope);
        file_checks::syntax(self.store.sources, &values.file, &mut self.problems);
        let documents = values.tree().documents();
        for root in documents {
            if values.is_null(*root) {
                // A file may be empty, as some overrides are; an empty document next to others is rejected.
                if documents.len() > 1 {
                    self.problems.refuse(values.span(*root), None, "the document is empty");
                }
                continue;
            }
            self.forget_keys(&values, *root);
            self.extensions(&values, *root, scope);
            let (mut document, resets) = self.document(&values, *root, scope, true);
            self.keys(&values, *root);
            self.read_before(all, &resets, MergeStage::Document);
            all.apply(&resets);
            self.extend_all(&mut document, &resets);
            self.numbered += 1;
            let (number, is_main) = (self.numbered, self.including.is_empty());
            for layer in document.services.each().flat_map(|s| &mut s.layers) {
                if layer.document == 0 {
                    layer.document = number;
                }
                if is_main {
                    layer.main = number;
                }
            }
            all.over(document);
        }
    }

    /// Forgets the top-level keys that a document removes.
    fn forget_keys(&mut self, values: &InterpolatedFile, root: NodeId) {
        if self.including.is_empty() {
            for key in values.file.removed(root).filter_map(|(key, _)| values.tree().str(key)) {
                self.top.remove(key);
                self.extensions.remove(key);
            }
        }
    }

    /// Reports top-level `x-` values that cannot be merged with those of earlier documents.
    fn extensions(&mut self, values: &InterpolatedFile, root: NodeId, scope: u32) {
        if !self.including.is_empty() || values.file.has_template {
            return;
        }
        for entry in values.tree().entries(root) {
            let Some(key) = values.tree().str(entry.key).filter(|key| key.starts_with("x-")) else {
                continue;
            };
            if values.is_override(entry.value) {
                self.extensions.remove(key);
            }
            if values.is_null(entry.value) {
                continue;
            }
            if let Some(at) = self.extensions.get(key).copied() {
                let earlier = self.values(at.file, at.scope);
                let fault = canonical::extension(key, (&earlier, at.node), (values, entry.value));
                if let Some((node, message)) = fault {
                    self.problems.refuse(values.span(node), None, message);
                }
            }
            let at = ScopedNode { file: values.tree().file(), node: entry.value, scope };
            self.extensions.insert(key.to_owned(), at);
        }
    }

    /// Records the top-level keys. `version` does not count, and `include` counts as the sections that it
    /// brings in.
    fn keys(&mut self, values: &InterpolatedFile, root: NodeId) {
        let (tree, is_main) = (values.tree(), self.including.is_empty());
        let stays = |key: &&str| match *key {
            "version" | "include" => false,
            key => is_main || key == "jobs" || TopLevelSection::named(key).is_some(),
        };
        let keys = tree.entries(root).into_iter().filter_map(|e| tree.str(e.key)).filter(stays);
        self.top.extend(keys.map(str::to_owned));
    }

    /// Reads services from which tags remove something: Compose has already validated the earlier documents and
    /// includes on their own.
    fn read_before(&mut self, all: &MergedFiles, resets: &[TagReset], stage: MergeStage) {
        let is_complete = |section| resets.iter().any(|r| matches!(r, TagReset::Section(s) if *s == section));
        let names = |section: TopLevelSection| {
            let mut found = HashSet::default();
            for reset in resets {
                match reset {
                    TagReset::Item(of, name) if *of == section => _ = found.insert(&**name),
                    TagReset::Field(name, _) | TagReset::Entry(name, _)
                        if section == TopLevelSection::Services =>
                    {
                        found.insert(name);
                    }
                    _ => {}
                }
            }
            found
        };
        let (is_all, some) = (is_complete(TopLevelSection::Services), names(TopLevelSection::Services));
        for (name, raw) in all.services.iter().filter(|(name, _)| is_all || some.contains(name)) {
            service::look(self, all, name, raw, stage);
        }
        for (section, kind, resources) in all.resources() {
            let (is_all, some) = (is_complete(section), names(section));
            for (name, raw) in resources.iter().filter(|(name, _)| is_all || some.contains(name)) {
                resources::check(self, kind, name, raw, stage);
            }
        }
    }

    /// Reads one document with its includes. Also returns what it removes from earlier documents.
    pub(super) fn document(
        &mut self,
        values: &InterpolatedFile,
        root: NodeId,
        scope: u32,
        main: bool,
    ) -> (MergedFiles, Vec<TagReset>) {
        let (mut model, mut resets) = (MergedFiles::default(), Vec::new());
        let file = values.tree().file();
        if !values.tree().is_mapping(root) {
            self.problems.refuse(values.span(root), None, "the top level is not a mapping");
            return (model, resets);
        }

        file_checks::variables(values, root, &mut self.problems);
        if main && values.file.has_unbounded {
            file_checks::unbounded(values, root, &mut self.problems);
        }
        for (key, _) in values.file.removed(root) {
            resets.extend(values.tree().str(key).and_then(TopLevelSection::named).map(TagReset::Section));
        }

        let mut include = None;
        for entry in values.tree().entries(root) {
            let Some(key) = values.tree().str(entry.key) else { continue };
            let section = match (TopLevelSection::named(key), key) {
                (Some(section), _) => section,
                (None, "include") => {
                    include = Some(entry.value);
                    continue;
                }
                (None, "version" | "name") => {
                    let is_text =
                        matches!(values.plain(entry.value), Some(ScalarType::String | ScalarType::Timestamp));
                    let is_over = values.is_null(entry.value) && self.top.contains(key);
                    if main && !values.file.has_template && !is_text && !is_over {
                        self.problems.refuse(
                            values.span(entry.value),
                            None,
                            format!("`{key}` is not a string"),
                        );
                    }
                    continue;
                }
                _ => {
                    if main
                        && !values.file.has_template
                        && !key.starts_with("x-")
                        && !values.tree().is_merge_key(entry.key)
                    {
                        self.other_section(values, key, entry.key, entry.value);
                    }
                    continue;
                }
            };

            if values.is_override(entry.value) {
                resets.push(TagReset::Section(section));
            }
            if !values.tree().is_mapping(entry.value) || values.is_template(entry.value) {
                // Null over another value has no effect.
                let is_over = values.is_null(entry.value)
                    && section != TopLevelSection::Services
                    && self.top.contains(key)
                    && values.tree().get(root, "include").is_none();
                if main && !values.file.has_template && !is_over {
                    self.problems.refuse(values.span(entry.key), None, format!("`{key}` is not a mapping"));
                }
                continue;
            }

            for (name, _) in values.file.removed(entry.value) {
                resets.extend(values.tree().str(name).map(|name| TagReset::Item(section, name.into())));
            }
            for item in values.tree().entries(entry.value) {
                let Some(name) = values.tree().str(item.key) else { continue };
                if values.is_override(item.value) {
                    resets.push(TagReset::Item(section, name.into()));
                }
                let at = |node| ScopedNode { file, node, scope };
                if section == TopLevelSection::Services {
                    let service = self.service(values, name, item.key, item.value, scope, main, &mut resets);
                    model.services.entry(name, || service);
                } else {
                    // Compose checks the rest once all files are merged. In another file, it checks no more
                    // than this, and nothing in `models` (`transform/external.go`).
                    let fine = values.tree().is_mapping(item.value)
                        || values.is_null(item.value)
                        || !main && section == TopLevelSection::Models;
                    if !fine && !values.file.has_template {
                        let message = format!("`{key}.{name}` is not a mapping");
                        self.problems.refuse(values.span(item.key), None, message);
                    }
                    if !main
                        && !values.file.has_template
                        && let Some((node, message)) = schema::resource_cast_fault(values, item.value)
                    {
                        self.problems.refuse(values.span(node), None, format!("{key} `{name}`: {message}"));
                    }
                    let new = || RawTop { key: at(item.key), layers: vec![at(item.value)] };
                    model.top(section).entry(name, new);
                }
            }
        }

        if main && let Some(include) = include {
            let mut included = self.include(values, include, scope, &model);
            // Tags apply to keys that are in both, and there to what they contain (`loader/include.go`,
            // `importResource`).
            let below = resets.iter().filter(|reset| match reset {
                TagReset::Field(name, _) | TagReset::Entry(name, _) => model.services.has(name),
                TagReset::Section(_) | TagReset::Item(..) => false,
            });
            let below: Vec<TagReset> = below.cloned().collect();
            self.read_before(&included, &below, MergeStage::Included);
            included.apply(&below);
            included.over(model);
            model = included;
        }
        (model, resets)
    }

    /// Checks the form of a section that kraftlint does not use.
    fn other_section(&mut self, values: &InterpolatedFile, name: &str, key: NodeId, value: NodeId) {
        if name != "jobs" {
            let message = match values.tree().get(value, "image") {
                Some(_) => format!(
                    "`services:` is missing above the service `{name}`, or the service is not indented"
                ),
                None => format!("compose files have no section `{name}`"),
            };
            self.problems.refuse(values.span(key), None, message);
            return;
        }
        if !values.tree().is_mapping(value) {
            self.problems.refuse(values.span(key), None, format!("`{name}` is not a mapping"));
        }
        for entry in values.tree().entries(value) {
            let name = values.tree().str(entry.key).unwrap_or("");
            if !schema::is_name(name) {
                self.problems.refuse(
                    values.span(entry.key),
                    None,
                    format!("`{name}` is not a valid job name"),
                );
            } else if !values.tree().is_mapping(entry.value) {
                self.problems.refuse(
                    values.span(entry.key),
                    None,
                    format!("the job `{name}` is not a mapping"),
                );
            } else {
                let fields = values.tree().entries(entry.value);
                let forms = fields.iter().find_map(|e| {
                    canonical::fault(values, values.tree().str(e.key).unwrap_or(""), e.value, None)
                });
                if let Some((node, message)) =
                    schema::resource(values, "job", entry.value, &|_| false, true).or(forms)
                {
                    self.problems.refuse(values.span(node), None, format!("job `{name}`: {message}"));
                }
            }
            self.jobs.insert(name.to_owned());
        }
    }

    #[expect(clippy::too_many_arguments, reason = "one call, and none of them belong together")]
    fn service(
        &mut self,
        values: &InterpolatedFile,
        name: &str,
        key: NodeId,
        value: NodeId,
        scope: u32,
        main: bool,
        resets: &mut Vec<TagReset>,
    ) -> RawService {
        let tree = values.tree();
        let at = |node| ScopedNode { file: tree.file(), node, scope };
        let mut service = RawService::new(at(key));
        if main && !values.file.has_template && !schema::is_name(name) {
            self.problems.refuse(
                values.span(key),
                Some(name),
                format!("`{name}` is not a valid service name"),
            );
        }
        if main && !values.file.has_template && is_misplaced(tree, name, value) {
            let message = format!("`{name}` is read as a service: indent it under the service it belongs to");
            self.problems.refuse(values.span(key), Some(name), message);
            service.is_cut = true;
            return service;
        }
        if !tree.is_mapping(value) || values.is_template(value) {
            if values.is_null(value) {
                service.is_null = main;
            } else if main && !values.file.has_template {
                self.problems.refuse(
                    values.span(key),
                    Some(name),
                    format!("the service `{name}` is not a mapping"),
                );
            }
            return service;
        }
        if values.file.has_tags {
            tags_below_merge(values, name, value, scope, resets);
        }
        for (key, _) in values.file.removed(value) {
            let field = tree.str(key).and_then(Field::named);
            resets.extend(field.map(|field| TagReset::Field(name.into(), field)));
        }
        let entries = tree.entries(value);
        service.layers.reserve_exact(entries.len());
        for entry in entries {
            let Some(key) = tree.str(entry.key) else { continue };
            let Some(field) = Field::named(key) else {
                // `extends: other.yml` with `service: kafka` below it: the fault is in `extends`, which is reported.
                let is_lost = matches!(key, "service" | "file")
                    && tree.get(value, "extends").is_some_and(|e| super::extends::names_file(tree, e.value));
                let is_outdented = super::extends::outdented_key(tree, value) == Some(entry.key);
                if main && !tree.is_merge_key(entry.key) && !is_lost && !is_outdented {
                    let message = Field::not_valid(key);
                    self.problems.refuse(values.span(entry.key), Some(name), message);
                }
                continue;
            };
            if values.file.has_tags {
                if values.is_override(entry.value) {
                    resets.push(TagReset::Field(name.into(), field));
                }
                tags_of_entries(values, name, field, entry.value, scope, resets);
            }
            if key == "develop" && values.is_null(entry.value) && tree.get(value, "x-develop").is_some() {
                continue;
            }
            service.layers.push(FieldLayer {
                field,
                key: entry.key,
                at: at(entry.value),
                is_null: values.is_null(entry.value),
                drops: None,
                is_base: false,
                document: 0,
                main: 0,
            });
        }
        // The old name goes below the new one.
        let is_old = |l: &FieldLayer| l.at.file == tree.file() && tree.str(l.key) == Some("x-develop");
        if let Some(old) = service.layers.iter().position(is_old) {
            let old = service.layers.remove(old);
            service.layers.insert(0, old);
        }
        service
    }
}

/// True for a service's field that is next to the services instead of inside one.
fn is_misplaced(tree: &yaml::YamlTree, name: &str, value: NodeId) -> bool {
    let is_field = |name: &str| Field::named(name).is_some_and(|field| field != Field::Extension);
    let has_fields = || tree.entries(value).into_iter().any(|e| tree.str(e.key).is_some_and(is_field));
    let is_empty = || {
        matches!(tree.kind(value), yaml::YamlKind::Scalar(text) if text.is_empty())
            || tree.is_mapping(value) && tree.entries(value).is_empty()
    };
    is_field(name) && !is_empty() && !has_fields()
}
