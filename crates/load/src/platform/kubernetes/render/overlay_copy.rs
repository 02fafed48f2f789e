//! Collects the files of an overlay, and writes its kustomizations anew.
//!
//! Kustomize downloads whatever looks like an address, wherever it expects a file, and its parser need not read a file as ours does.
//! So it never gets a kustomization or a transformer of the user. It gets JSON that was written here: with the fields of
//! `overlay_fields` only, and with paths that were computed from the files that go into the copy.

use std::collections::BTreeMap;

use serde_json::{Map, Value as Json, json};

use super::copy::{self, CopyLayout, RenderSize};
use super::overlay_fields::{self, FieldShape, KUSTOMIZATION, OverlayReference, TRANSFORMER, TRANSFORMERS};
use super::plain_yaml;
use super::trace_overlay::{Kustomization, embedded};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::source::render::{Call, Job};

/// An overlay may include this many kustomizations, also the same one several times.
const MOST_KUSTOMIZATIONS: usize = 1000;

/// They may be nested this deep.
const MAX_DEPTH: usize = 64;

/// An overlay with all that it includes.
#[derive(Default)]
pub(super) struct OverlayCopy {
    pub(super) folder: String,
    /// In the order in which they are applied.
    pub(super) kustomizations: Vec<Kustomization>,
    /// The files with objects.
    pub(super) resources: Vec<FileId>,
    /// All of the user's files.
    pub(super) files: Vec<FileId>,
    /// The first reason not to build it.
    pub(super) refusal: Option<String>,
    /// Our own files, by name. They replace those of the user.
    written: BTreeMap<String, String>,
    /// The folders that are being included.
    open: Vec<String>,
    size: RenderSize,
}

/// Where a value is.
#[derive(Clone, Copy)]
struct Context<'c> {
    /// The name of its file.
    file: &'c str,
    /// The nearest key above it.
    key: &'c str,
    /// The number of the first resource that its kustomization changes.
    first_resource: usize,
    is_secret: bool,
}

impl OverlayCopy {
    pub(super) fn collect(reader: &mut Reader<'_>, folder: &str) -> OverlayCopy {
        let mut overlay = OverlayCopy { folder: folder.to_owned(), ..OverlayCopy::default() };
        overlay.include(reader, folder, 0);
        overlay
    }

    pub(super) fn layout(&self, sources: &Sources) -> CopyLayout {
        CopyLayout::of(self.files.iter().map(|file| sources.name(*file)))
    }

    /// One more kustomization around the overlay asks for the origin of each object.
    pub(super) fn job(&self, sources: &Sources) -> Job {
        let layout = self.layout(sources);
        let around =
            json!({ "resources": [layout.place(&self.folder)], "buildMetadata": ["originAnnotations"] });

        let mut files = layout.files(sources, &self.files);
        for (name, text) in &self.written {
            files.insert(layout.place(name), text.clone().into_bytes());
        }
        files.insert(by_name::KUSTOMIZATIONS[0].to_owned(), plain_yaml::write(&around).into_bytes());
        Job { call: Call::Kustomize { folder: ".".to_owned() }, files, is_repeat: false }
    }

    /// Collecting goes on after a refusal, because the files tell whether the overlay deploys Kafka at all.
    fn refuse<T>(&mut self, reason: String) -> Option<T> {
        self.refusal.get_or_insert(reason);
        None
    }

    /// Adds the kustomization in a folder.
    fn include(&mut self, reader: &mut Reader<'_>, folder: &str, first_resource: usize) -> Option<()> {
        if self.open.iter().any(|open| open == folder) {
            return self.refuse(format!("{} includes itself", copy::shown(folder)));
        }
        if self.open.len() >= MAX_DEPTH {
            return self.refuse(format!("its kustomizations are nested more than {MAX_DEPTH} deep"));
        }
        if self.open.len() + self.kustomizations.len() >= MOST_KUSTOMIZATIONS {
            return self.refuse(format!("it includes more than {MOST_KUSTOMIZATIONS} kustomizations"));
        }
        let mut names = by_name::KUSTOMIZATIONS.iter().map(|name| path::child(folder, name));
        let Some(name) = names.find(|name| reader.files.kind(name) == Kind::File) else {
            return self.refuse(format!("{} has no kustomization.yaml", copy::shown(folder)));
        };

        // Kustomize ignores all documents but the first.
        let file = self.add(reader, &name)?;
        let root = self.documents(reader, file).into_iter().next().unwrap_or(YamlValue::Missing);

        self.open.push(folder.to_owned());
        let context = Context { file: &name, key: "", first_resource, is_secret: false };
        let json = self.rewrite(reader, &root, KUSTOMIZATION, context).unwrap_or(json!({}));
        self.open.pop();

        self.written.insert(name, plain_yaml::write(&json));
        let resources = first_resource..self.resources.len();
        self.kustomizations.push(Kustomization { folder: folder.to_owned(), root, resources });
        Some(())
    }

    fn documents(&mut self, reader: &Reader<'_>, file: FileId) -> Vec<YamlValue> {
        let tree = reader.yaml(file);
        if let Some(doubt) = plain_yaml::doubt(&tree) {
            self.refuse::<()>(format!("{} {doubt}", reader.sources.name(file)));
        }
        YamlValue::documents(&tree)
    }

    /// What Kustomize gets for a value. `None` if the value is null, or refused.
    fn rewrite(
        &mut self,
        reader: &mut Reader<'_>,
        value: &YamlValue,
        shape: FieldShape,
        at: Context<'_>,
    ) -> Option<Json> {
        match (shape, value) {
            (_, YamlValue::Missing | YamlValue::Scalar(_, None)) => None,
            (FieldShape::Secret(inner), _) => {
                self.rewrite(reader, value, *inner, Context { is_secret: true, ..at })
            }
            (FieldShape::Scalar, YamlValue::Scalar(text, kind)) => {
                if at.is_secret {
                    reader.sources.hide(text.span());
                }
                Some(plain_yaml::scalar(text.as_str(), *kind))
            }
            (FieldShape::Pairs, YamlValue::Map(entries, _)) => {
                let mut pairs = Map::new();
                for (key, value) in entries {
                    let value = self.rewrite(reader, value, FieldShape::Scalar, at);
                    pairs.insert(key.to_string(), value.unwrap_or(Json::Null));
                }
                Some(pairs.into())
            }
            (FieldShape::List(inner), YamlValue::List(items, _)) => {
                Some(items.iter().filter_map(|item| self.rewrite(reader, item, *inner, at)).collect())
            }
            (FieldShape::Fields(fields), YamlValue::Map(entries, _)) => {
                Some(self.mapping(reader, entries, fields, at))
            }
            (FieldShape::Names(reference), YamlValue::Scalar(entry, _)) => {
                self.follow(reader, entry, reference, at)
            }
            (FieldShape::OrFile(_), YamlValue::Scalar(entry, _)) => {
                self.follow(reader, entry, OverlayReference::File, at)
            }
            (FieldShape::OrFile(inner), _) => self.rewrite(reader, value, *inner, at),
            _ if at.key.is_empty() => self.refuse(format!("{} is not a mapping", at.file)),
            _ => self.refuse(format!("{} has a value of the wrong type under `{}`", at.file, at.key)),
        }
    }

    fn mapping(
        &mut self,
        reader: &mut Reader<'_>,
        entries: &[(Text, YamlValue)],
        fields: &[(&[&'static str], FieldShape)],
        at: Context<'_>,
    ) -> Json {
        // Components are applied to the resources, wherever they are listed.
        let mut entries = Vec::from_iter(entries);
        entries.order_by_key(|(key, _)| key.as_str().eq_ignore_ascii_case("components"));

        let mut mapping = Map::new();
        for (key, value) in entries {
            let Some((name, shape)) = overlay_fields::field(fields, key.as_str()) else {
                self.refuse::<()>(format!("{} has `{key}`, which may need a plugin or a download", at.file));
                continue;
            };
            let Some(json) = self.rewrite(reader, value, shape, Context { key: name, ..at }) else {
                continue;
            };
            if mapping.insert(name.to_owned(), json).is_some() {
                self.refuse::<()>(format!("{} has `{name}` twice", at.file));
            }
        }
        mapping.into()
    }

    /// Adds what an entry names, and gives the way there.
    fn follow(
        &mut self,
        reader: &mut Reader<'_>,
        entry: &Text,
        kind: OverlayReference,
        at: Context<'_>,
    ) -> Option<Json> {
        // Like a null, this is the same as no entry.
        if entry.as_str().is_empty() {
            return None;
        }
        let way_to = |target: &str| copy::way(path::parent(at.file), target);

        let target = match kind {
            OverlayReference::KeyAndFile => {
                let (key, name) = match entry.slice().split_once(b'=') {
                    Some((key, name)) => (key.as_str(), name),
                    None => (path::file_name(entry.as_str()), entry.slice()),
                };
                return Some(format!("{key}={}", way_to(&self.file(reader, name, at)?)).into());
            }
            OverlayReference::Patch if is_written_out(entry) => self.write_beside(at.file, entry.to_string()),
            OverlayReference::File | OverlayReference::Patch => self.file(reader, entry.slice(), at)?,
            OverlayReference::Resource => self.resource(reader, entry, self.resources.len(), at)?,
            OverlayReference::Component => self.resource(reader, entry, at.first_resource, at)?,
            OverlayReference::Transformer => self.transformers(reader, entry, at)?,
        };
        Some(way_to(&target).into())
    }

    fn resource(
        &mut self,
        reader: &mut Reader<'_>,
        entry: &Text,
        first: usize,
        at: Context<'_>,
    ) -> Option<String> {
        let target = self.target(reader, entry.slice(), at)?;
        if reader.files.kind(&target) == Kind::Directory {
            self.include(reader, &target, first)?;
        } else {
            let file = self.add(reader, &target)?;
            self.resources.push(file);
        }
        Some(target)
    }

    /// Transformers always go into a file: Kustomize takes any that it cannot read inline for a path.
    fn transformers(&mut self, reader: &mut Reader<'_>, entry: &Text, at: Context<'_>) -> Option<String> {
        let (name, documents) = if is_written_out(entry) {
            (at.file.to_owned(), embedded(entry))
        } else {
            let name = self.target(reader, entry.slice(), at)?;
            let file = self.add(reader, &name)?;
            (name, self.documents(reader, file))
        };

        let mut texts = Vec::new();
        for document in documents.iter().filter(|document| document.kind().is_some()) {
            let kind = document.str("kind").strip_suffix("Transformer").unwrap_or("");
            if document.str("apiVersion") != "builtin" || !TRANSFORMERS.contains(&kind) {
                return self.refuse(format!("{name} has a transformer that may need a plugin or a download"));
            }
            let json = self.rewrite(reader, document, TRANSFORMER, Context { file: &name, ..at })?;
            texts.push(plain_yaml::write(&json));
        }
        if texts.is_empty() && is_written_out(entry) {
            return self.refuse(format!("{name} has a transformer that is not valid YAML"));
        }
        Some(self.write_beside(at.file, texts.join("\n---\n")))
    }

    /// Adds a file of our own, and gives its name.
    fn write_beside(&mut self, kustomization: &str, text: String) -> String {
        let name = format!("inline-{}.kraftlint.yaml", self.written.len());
        let name = path::child(path::parent(kustomization), &name);
        self.written.insert(name.clone(), text);
        name
    }

    /// Adds the file that an entry names, and gives its name.
    fn file(&mut self, reader: &mut Reader<'_>, entry: Slice<'_>, at: Context<'_>) -> Option<String> {
        let Some(target) = self.target(reader, entry, at) else {
            // It may be a password that belongs under `literals`.
            if at.is_secret {
                reader.sources.hide(entry.span());
            }
            return None;
        };

        let file = self.add(reader, &target)?;
        if at.is_secret {
            reader.sources.hide(Span::new(file, 0..reader.sources.file(file).bytes().len()));
        }
        Some(target)
    }

    /// The file or folder that an entry stands for. An address may have a token, so it is never quoted.
    fn target(&mut self, reader: &Reader<'_>, entry: Slice<'_>, at: Context<'_>) -> Option<String> {
        let (file, entry) = (at.file, entry.as_str());
        let target = path::join(path::parent(file), entry);
        let kind = reader.files.kind(&target);

        let may_be_address =
            entry.contains([':', '@', '?']) || entry.to_ascii_lowercase().starts_with("github.com");
        if entry.contains("://") || (may_be_address && kind != Kind::File) {
            return self
                .refuse(format!("{file} names a remote base or file, which Kustomize would download"));
        }
        if entry.starts_with('/') || entry.contains('\\') {
            return self.refuse(format!("{file} names a path that is not relative to it"));
        }

        let named = if at.is_secret { "a file for a Secret" } else { entry.lines().next().unwrap_or("") };
        match kind {
            Kind::Missing => self.refuse(format!("{file} names {named}, which does not exist")),
            Kind::Other => {
                self.refuse(format!("{file} names {named}, which is outside the folder being checked"))
            }
            Kind::File | Kind::Directory => Some(target),
        }
    }

    fn add(&mut self, reader: &mut Reader<'_>, name: &str) -> Option<FileId> {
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

/// Is this YAML, and not a path?
fn is_written_out(entry: &Text) -> bool {
    entry.as_str().trim().contains('\n') || embedded(entry).iter().any(|document| document.has("kind"))
}
