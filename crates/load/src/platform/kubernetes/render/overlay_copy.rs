//! Collects the files of an overlay for the temporary copy that Kustomize runs in, and rewrites its kustomizations.
//!
//! Kustomize downloads anything that looks like a URL wherever it expects a file, and it may parse YAML differently from kraftlint.
//! So it never gets the user's kustomizations or transformers. It gets generated JSON instead, which has only the fields in
//! `overlay_fields`, and only paths to files in the copy.

use std::collections::BTreeMap;
use std::ops::Range;

use serde_json::{Map, Value as Json, json};

use super::copy::{self, CopyLayout, RenderSize};
use super::overlay_fields::{
    self, ALLOWED_TRANSFORMERS, FieldGroup, FieldShape, KUSTOMIZATION, OverlayReference, TRANSFORMER,
};
use super::{embedded_yaml, plain_yaml};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::source::render::{Call, Job};

/// The maximum number of kustomizations in an overlay. A kustomization counts each time that it is included.
const MAX_KUSTOMIZATIONS: usize = 1000;

/// The maximum nesting depth of kustomizations.
const MAX_DEPTH: usize = 64;

/// One inclusion of a kustomization in an overlay.
pub(super) struct Kustomization {
    pub(super) folder: String,
    pub(super) root: YamlValue,
    /// The indices in [`OverlayCopy::resources`] of the manifests that the kustomization applies to.
    pub(super) resource_indices: Range<usize>,
}

/// The context of a value that is being rewritten.
#[derive(Clone, Copy)]
struct ValueContext<'c> {
    /// The path of the file that contains the value.
    file: &'c str,
    /// The nearest key above the value, or `None` at the root of a kustomization.
    key: Option<&'c str>,
    /// The index of the first resource that the enclosing kustomization applies to.
    first_resource: usize,
    /// Whether the value belongs to a `secretGenerator`, so that it and the files that it names must be hidden from the output.
    is_secret: bool,
}

/// An overlay with everything that it includes.
#[derive(Default)]
pub(super) struct OverlayCopy {
    pub(super) folder: String,
    /// The kustomizations, in the order in which they are applied.
    pub(super) kustomizations: Vec<Kustomization>,
    /// The manifests that the kustomizations include.
    pub(super) resources: Vec<FileId>,
    /// All of the user's files that the overlay needs.
    pub(super) files: Vec<FileId>,
    /// The first reason why the overlay must not be built.
    pub(super) refusal: Option<String>,
    /// The contents of the generated files, by path. They replace the user's files at the same paths.
    generated_files: BTreeMap<String, String>,
    /// The folders that are being included, to detect cycles.
    folders_in_progress: Vec<String>,
    size: RenderSize,
}

impl OverlayCopy {
    /// Collects the overlay in `folder`. The caller must check `refusal` before building it.
    pub(super) fn collect(reader: &mut Reader<'_>, folder: &str) -> OverlayCopy {
        let mut overlay = OverlayCopy { folder: folder.to_owned(), ..OverlayCopy::default() };
        let first_resource = 0;
        overlay.add_kustomization(reader, folder, first_resource);
        overlay
    }

    pub(super) fn layout(&self, sources: &Sources) -> CopyLayout {
        CopyLayout::for_paths(self.files.iter().map(|file| sources.name(*file)))
    }

    /// Returns the job that builds the overlay, wrapped in a kustomization that annotates each object with the file that it came from.
    pub(super) fn job(&self, sources: &Sources) -> Job {
        let layout = self.layout(sources);
        let wrapper = json!({ "resources": [layout.path_in_copy(&self.folder)], "buildMetadata": ["originAnnotations"] });

        let mut files = layout.contents(sources, &self.files);
        for (name, text) in &self.generated_files {
            files.insert(layout.path_in_copy(name), text.clone().into_bytes());
        }
        files.insert(by_name::KUSTOMIZATIONS[0].to_owned(), plain_yaml::serialize(&wrapper).into_bytes());
        Job { call: Call::Kustomize { folder: ".".to_owned() }, files, is_repeat: false }
    }

    /// Records a reason not to build the overlay, and returns `None`.
    ///
    /// Collecting continues after a refusal, because the files show whether the overlay deploys Kafka at all.
    fn refuse<T>(&mut self, reason: String) -> Option<T> {
        self.refusal.get_or_insert(reason);
        None
    }

    /// Adds the kustomization in `folder`, which applies to the resources from the index `first_resource` on. Returns `None` on failure.
    fn add_kustomization(
        &mut self,
        reader: &mut Reader<'_>,
        folder: &str,
        first_resource: usize,
    ) -> Option<()> {
        if self.folders_in_progress.iter().any(|including| including == folder) {
            return self.refuse(format!("{} includes itself", copy::folder_label(folder)));
        }
        if self.folders_in_progress.len() >= MAX_DEPTH {
            return self.refuse(format!("its kustomizations are nested more than {MAX_DEPTH} deep"));
        }
        if self.folders_in_progress.len() + self.kustomizations.len() >= MAX_KUSTOMIZATIONS {
            return self.refuse(format!("it includes more than {MAX_KUSTOMIZATIONS} kustomizations"));
        }
        let mut names = by_name::KUSTOMIZATIONS.iter().map(|name| path::child(folder, name));
        let Some(name) = names.find(|name| reader.files.kind(name) == Kind::File) else {
            return self.refuse(format!("{} has no kustomization.yaml", copy::folder_label(folder)));
        };

        // Kustomize ignores all documents but the first.
        let file = self.add_file(reader, &name)?;
        let root = self.parse_documents(reader, file).into_iter().next().unwrap_or(YamlValue::Missing);

        self.folders_in_progress.push(folder.to_owned());
        let context = ValueContext { file: &name, key: None, first_resource, is_secret: false };
        let json = self.rewrite(reader, &root, KUSTOMIZATION, context).unwrap_or(json!({}));
        self.folders_in_progress.pop();

        self.generated_files.insert(name, plain_yaml::serialize(&json));
        let resource_indices = first_resource..self.resources.len();
        self.kustomizations.push(Kustomization { folder: folder.to_owned(), root, resource_indices });
        Some(())
    }

    /// Returns the YAML documents in `file`, and refuses the overlay if Kustomize may parse them differently.
    fn parse_documents(&mut self, reader: &Reader<'_>, file: FileId) -> Vec<YamlValue> {
        let tree = reader.yaml(file);
        if let Some(ambiguity) = plain_yaml::find_ambiguity(&tree) {
            self.refuse::<()>(format!("{} {ambiguity}", reader.sources.name(file)));
        }
        YamlValue::documents(&tree)
    }

    /// Returns the JSON that Kustomize gets for `value`, and adds the files that it names. Returns `None` if the value is null or refused.
    fn rewrite(
        &mut self,
        reader: &mut Reader<'_>,
        value: &YamlValue,
        shape: FieldShape,
        context: ValueContext<'_>,
    ) -> Option<Json> {
        match (shape, value) {
            (_, YamlValue::Missing | YamlValue::Scalar(_, None)) => None,
            (FieldShape::Secret(inner), _) => {
                self.rewrite(reader, value, *inner, ValueContext { is_secret: true, ..context })
            }
            (FieldShape::Scalar, YamlValue::Scalar(text, kind)) => {
                if context.is_secret {
                    reader.sources.hide(text.span());
                }
                Some(plain_yaml::scalar_to_json(text.as_str(), *kind))
            }
            (FieldShape::Pairs, YamlValue::Map(entries, _)) => {
                let mut pairs = Map::new();
                for (key, value) in entries {
                    let value = self.rewrite(reader, value, FieldShape::Scalar, context);
                    pairs.insert(key.to_string(), value.unwrap_or(Json::Null));
                }
                Some(pairs.into())
            }
            (FieldShape::List(inner), YamlValue::List(items, _)) => {
                Some(items.iter().filter_map(|item| self.rewrite(reader, item, *inner, context)).collect())
            }
            (FieldShape::Fields(fields), YamlValue::Map(entries, _)) => {
                Some(self.rewrite_mapping(reader, entries, fields, context))
            }
            (FieldShape::Reference(reference), YamlValue::Scalar(entry, _)) => {
                self.rewrite_reference(reader, entry, reference, context)
            }
            (FieldShape::OrFile(_), YamlValue::Scalar(entry, _)) => {
                self.rewrite_reference(reader, entry, OverlayReference::File, context)
            }
            (FieldShape::OrFile(inner), _) => self.rewrite(reader, value, *inner, context),
            _ => match context.key {
                Some(key) => {
                    self.refuse(format!("{} has a value of the wrong type under `{key}`", context.file))
                }
                None => self.refuse(format!("{} is not a mapping", context.file)),
            },
        }
    }

    /// Rewrites the `entries` of a mapping, and refuses any key that is not among the `fields`.
    fn rewrite_mapping(
        &mut self,
        reader: &mut Reader<'_>,
        entries: &[(Text, YamlValue)],
        fields: &[FieldGroup],
        context: ValueContext<'_>,
    ) -> Json {
        // `components` goes last, because components apply to all resources, even to those that are listed after them.
        let mut entries = Vec::from_iter(entries);
        entries.order_by_key(|(key, _)| key.as_str().eq_ignore_ascii_case("components"));

        let mut mapping = Map::new();
        for (key, value) in entries {
            let Some((name, shape)) = overlay_fields::find_field(fields, key.as_str()) else {
                self.refuse::<()>(format!(
                    "{} has `{key}`, which may need a plugin or a download",
                    context.file
                ));
                continue;
            };
            let Some(json) = self.rewrite(reader, value, shape, ValueContext { key: Some(name), ..context })
            else {
                continue;
            };
            if mapping.insert(name.to_owned(), json).is_some() {
                self.refuse::<()>(format!("{} has `{name}` twice", context.file));
            }
        }
        mapping.into()
    }

    /// Adds the file or folder that `entry` refers to, and returns the entry with a path that is valid in the copy.
    fn rewrite_reference(
        &mut self,
        reader: &mut Reader<'_>,
        entry: &Text,
        kind: OverlayReference,
        context: ValueContext<'_>,
    ) -> Option<Json> {
        // An empty string is treated like null.
        if entry.as_str().is_empty() {
            return None;
        }
        let relative_path_to = |target: &str| copy::relative_path(path::parent(context.file), target);

        let target = match kind {
            OverlayReference::KeyAndFile => {
                let (key, name) = match entry.slice().split_once(b'=') {
                    Some((key, name)) => (key.as_str(), name),
                    None => (path::file_name(entry.as_str()), entry.slice()),
                };
                let target = self.add_named_file(reader, name, context)?;
                return Some(format!("{key}={}", relative_path_to(&target)).into());
            }
            OverlayReference::Patch if is_inline_yaml(entry) => {
                self.add_generated_file(context.file, entry.to_string())
            }
            OverlayReference::File | OverlayReference::Patch => {
                self.add_named_file(reader, entry.slice(), context)?
            }
            // A base applies only to the resources that it adds, whereas a component also applies to those of its parent.
            OverlayReference::Resource => self.add_resource(reader, entry, self.resources.len(), context)?,
            OverlayReference::Component => {
                self.add_resource(reader, entry, context.first_resource, context)?
            }
            OverlayReference::Transformer => self.add_transformers(reader, entry, context)?,
        };
        Some(relative_path_to(&target).into())
    }

    /// Adds the manifest or the kustomization that `entry` names, and returns its path.
    fn add_resource(
        &mut self,
        reader: &mut Reader<'_>,
        entry: &Text,
        first_resource: usize,
        context: ValueContext<'_>,
    ) -> Option<String> {
        let target = self.resolve_path(reader, entry.slice(), context)?;
        if reader.files.kind(&target) == Kind::Directory {
            self.add_kustomization(reader, &target, first_resource)?;
        } else {
            let file = self.add_file(reader, &target)?;
            self.resources.push(file);
        }
        Some(target)
    }

    /// Rewrites the transformers of `entry` into a generated file, and returns its path.
    ///
    /// They never stay inline, because Kustomize treats inline text that it cannot parse as a path.
    fn add_transformers(
        &mut self,
        reader: &mut Reader<'_>,
        entry: &Text,
        context: ValueContext<'_>,
    ) -> Option<String> {
        let (name, documents) = if is_inline_yaml(entry) {
            (context.file.to_owned(), embedded_yaml::parse(entry))
        } else {
            let name = self.resolve_path(reader, entry.slice(), context)?;
            let file = self.add_file(reader, &name)?;
            (name, self.parse_documents(reader, file))
        };

        let mut texts = Vec::new();
        for document in documents.iter().filter(|document| document.kind().is_some()) {
            let kind = document.str("kind").strip_suffix("Transformer").unwrap_or("");
            if document.str("apiVersion") != "builtin" || !ALLOWED_TRANSFORMERS.contains(&kind) {
                return self.refuse(format!("{name} has a transformer that may need a plugin or a download"));
            }
            let json =
                self.rewrite(reader, document, TRANSFORMER, ValueContext { file: &name, ..context })?;
            texts.push(plain_yaml::serialize(&json));
        }
        if texts.is_empty() && is_inline_yaml(entry) {
            return self.refuse(format!("{name} has a transformer that is not valid YAML"));
        }
        Some(self.add_generated_file(context.file, texts.join("\n---\n")))
    }

    /// Adds a generated file next to `kustomization`, and returns its path.
    fn add_generated_file(&mut self, kustomization: &str, text: String) -> String {
        let name = format!("inline-{}.kraftlint.yaml", self.generated_files.len());
        let name = path::child(path::parent(kustomization), &name);
        self.generated_files.insert(name.clone(), text);
        name
    }

    /// Adds the file that `entry` names, and returns its path. The contents of a file for a Secret are hidden from the output.
    fn add_named_file(
        &mut self,
        reader: &mut Reader<'_>,
        entry: Slice<'_>,
        context: ValueContext<'_>,
    ) -> Option<String> {
        let Some(target) = self.resolve_path(reader, entry, context) else {
            // The entry may be a password that belongs under `literals`.
            if context.is_secret {
                reader.sources.hide(entry.span());
            }
            return None;
        };

        let file = self.add_file(reader, &target)?;
        if context.is_secret {
            reader.sources.hide(Span::new(file, 0..reader.sources.file(file).bytes().len()));
        }
        Some(target)
    }

    /// Returns the path of the local file or folder that `entry` names, and refuses anything else.
    ///
    /// A URL may contain a token, so the refusal never quotes it.
    fn resolve_path(
        &mut self,
        reader: &Reader<'_>,
        entry: Slice<'_>,
        context: ValueContext<'_>,
    ) -> Option<String> {
        let (file, entry) = (context.file, entry.as_str());
        let target = path::join(path::parent(file), entry);
        let kind = reader.files.kind(&target);

        // Kustomize also clones `git@host:repo`, `host/repo?ref=v1` and `github.com/org/repo`, which have no scheme.
        let may_be_remote =
            entry.contains([':', '@', '?']) || entry.to_ascii_lowercase().starts_with("github.com");
        if entry.contains("://") || (may_be_remote && kind != Kind::File) {
            return self
                .refuse(format!("{file} names a remote base or file, which Kustomize would download"));
        }
        if entry.starts_with('/') || entry.contains('\\') {
            return self.refuse(format!("{file} names a path that is not relative to it"));
        }

        // The entry of a Secret may be a misplaced password, so it is not quoted.
        let label =
            if context.is_secret { "a file for a Secret" } else { entry.lines().next().unwrap_or("") };
        match kind {
            Kind::Missing => self.refuse(format!("{file} names {label}, which does not exist")),
            Kind::Other => {
                self.refuse(format!("{file} names {label}, which is outside the folder being checked"))
            }
            Kind::File | Kind::Directory => Some(target),
        }
    }

    /// Adds the file at `name` to the copy, unless it is unreadable or makes the overlay too large.
    fn add_file(&mut self, reader: &mut Reader<'_>, name: &str) -> Option<FileId> {
        let file = match reader.open(name) {
            Ok(file) => file,
            Err(why) => return self.refuse(format!("{name} cannot be read: {why}")),
        };
        if let Err(reason) = self.size.add(reader.sources.file(file).bytes()) {
            return self.refuse(reason);
        }
        self.files.push(file);
        Some(file)
    }
}

/// Returns `true` if `entry` is inline YAML rather than a path: it has several lines, or is a mapping with a `kind`.
fn is_inline_yaml(entry: &Text) -> bool {
    entry.as_str().trim().contains('\n')
        || embedded_yaml::parse(entry).iter().any(|document| document.has("kind"))
}
