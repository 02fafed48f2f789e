//! Which base or patch a field of a built object comes from: the last one that has the same value at the same path.

use std::ops::Range;

use super::super::objects::KubernetesObject;
use super::template;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::source::FileContent;
use kraftlint_reading::source::render::RenderedOrigin;
use kraftlint_reading::yaml;
use regex::Regex;

pub(super) struct Kustomization {
    pub(super) folder: String,
    pub(super) root: YamlValue,
    /// The numbers of the files that it changes.
    pub(super) resources: Range<usize>,
}

/// Something that sets fields.
struct Patch {
    /// An empty one stands for any.
    kind: String,
    /// `None` stands for any.
    name: Option<Regex>,
    /// Labels or a namespace may rule out an object with this kind and name.
    is_uncertain: bool,
    /// Where its value goes.
    path: Vec<String>,
    value: YamlValue,
    resources: Range<usize>,
}

/// The bases and the patches of an overlay.
pub(super) struct OverlayPatches {
    all: Vec<Patch>,
    /// The objects in each file, and the numbers that it has among the resources.
    bases: HashMap<FileId, (Vec<YamlValue>, Vec<usize>)>,
    /// `newTag` or `newName` of each entry of `images`.
    images: Vec<Text>,
}

/// What a base or a patch has for one field.
#[derive(Clone, Copy)]
struct Layer<'p> {
    /// The way from this field down to its value.
    path: &'p [String],
    value: &'p YamlValue,
    is_certain: bool,
}

impl OverlayPatches {
    pub(super) fn new(
        reader: &Reader<'_>,
        kustomizations: &[Kustomization],
        resources: &[FileId],
    ) -> OverlayPatches {
        let mut found = OverlayPatches { all: Vec::new(), bases: HashMap::default(), images: Vec::new() };
        for (number, file) in resources.iter().enumerate() {
            found
                .bases
                .entry(*file)
                .or_insert_with(|| (YamlValue::documents(&reader.yaml(*file)), Vec::new()))
                .1
                .push(number);
        }

        for Kustomization { folder, root, resources } in kustomizations {
            let mut add =
                |target: &YamlValue, kind: &str, name: &str, path: Vec<String>, value: YamlValue| {
                    let name = if name.is_empty() { None } else { Regex::new(&format!("^(?:{name})$")).ok() };
                    let is_uncertain = ["labelSelector", "annotationSelector", "namespace"]
                        .iter()
                        .any(|key| target.has(key));
                    found.all.push(Patch {
                        kind: kind.to_owned(),
                        name,
                        is_uncertain,
                        path,
                        value,
                        resources: resources.clone(),
                    });
                };
            let steps = |path: &str| {
                Vec::from_iter(path.split('/').skip(1).map(|step| step.replace("~1", "/").replace("~0", "~")))
            };
            let file = |name: &str| reader.sources.find(&path::join(folder, name));

            for generator in root.items("configMapGenerator") {
                for (key, value) in generated(reader, generator, &file) {
                    let name = format!(".*{}.*", regex::escape(generator.str("name")));
                    add(
                        &YamlValue::Missing,
                        "ConfigMap",
                        &name,
                        vec!["data".to_owned()],
                        YamlValue::Map(vec![(key.clone(), YamlValue::Scalar(value, None))], key.span()),
                    );
                }
            }

            for patch in ["patchesStrategicMerge", "patches", "patchesJson6902"]
                .into_iter()
                .flat_map(|key| root.items(key))
            {
                let Some(text) =
                    [patch, patch.at("path"), patch.at("patch")].into_iter().find_map(YamlValue::scalar)
                else {
                    continue;
                };
                let target = patch.at("target");
                for body in file(text.as_str())
                    .map_or_else(|| embedded(text), |file| YamlValue::documents(&reader.yaml(file)))
                {
                    let (kind, name) = match target {
                        YamlValue::Missing => (body.str("kind"), body.str("metadata.name")),
                        _ => (target.str("kind"), target.str("name")),
                    };
                    for step in body.list() {
                        add(target, kind, name, steps(step.str("path")), step.at("value").clone());
                    }
                    if !body.entries().is_empty() {
                        add(target, kind, name, Vec::new(), body.clone());
                    }
                }
            }

            for one in root.items("replicas") {
                add(
                    &YamlValue::Missing,
                    "",
                    one.str("name"),
                    steps("/spec/replicas"),
                    one.at("count").clone(),
                );
            }
            add(&YamlValue::Missing, "", "", steps("/metadata/namespace"), root.at("namespace").clone());
            found.images.extend(
                root.items("images")
                    .iter()
                    .filter_map(|one| one.text("newTag").or_else(|| one.text("newName"))),
            );
        }
        found
    }

    /// `base` is the file that Kustomize names for the object, and `overlay` the one that was built.
    pub(super) fn origins(
        &self,
        object: &KubernetesObject,
        base: Option<FileId>,
        overlay: FileId,
    ) -> Vec<RenderedOrigin> {
        let (documents, numbers) = base
            .and_then(|file| self.bases.get(&file))
            .map_or((&[][..], &[][..]), |(all, numbers)| (all, numbers));
        // A prefix or a suffix may have changed its name.
        let is_it = |one: &&YamlValue| {
            one.str("kind") == object.kind.as_str() && object.name().contains(one.str("metadata.name"))
        };
        let own = documents.iter().filter(is_it).max_by_key(|one| one.str("metadata.name").len());
        let names = [object.name(), own.map_or("", |own| own.str("metadata.name"))];
        let patches = self.all.iter().filter(|patch| {
            ["", object.kind.as_str()].contains(&patch.kind.as_str())
                && patch.name.as_ref().is_none_or(|name| names.iter().any(|own| name.is_match(own)))
                && (numbers.is_empty() || numbers.iter().any(|number| patch.resources.contains(number)))
        });
        let layer = |patch| {
            let Patch { path, value, is_uncertain, .. }: &Patch = patch;
            Layer { path, value, is_certain: !is_uncertain && numbers.len() < 2 }
        };
        let layers: Vec<Layer<'_>> = own
            .map(|value| Layer { path: &[], value, is_certain: true })
            .into_iter()
            .chain(patches.map(layer))
            .collect();
        let mut origins = Vec::new();
        self.trace("", &object.root, &layers, overlay, &mut origins);
        origins
    }

    fn trace(
        &self,
        key: &str,
        built: &YamlValue,
        layers: &[Layer<'_>],
        overlay: FileId,
        origins: &mut Vec<RenderedOrigin>,
    ) {
        let here = || layers.iter().filter(|layer| layer.path.is_empty());
        let mut add =
            |rendered: Span, source: Span| origins.push(RenderedOrigin { rendered, source, through: None });
        match built {
            YamlValue::Scalar(text, _) => match self.source(key, text, here()) {
                Some(source) if source.as_str() == text.as_str() => {
                    add(text.place(), source.span());
                    let lines = text.slice().split(b'\n').zip(source.slice().split(b'\n'));
                    lines
                        .filter(|(line, _)| !line.is_empty())
                        .for_each(|(line, own)| add(line.span(), own.span()));
                }
                source => add(text.place(), source.map_or(Span::new(overlay, 0..0), Text::span)),
            },
            YamlValue::List(items, span) => {
                here()
                    .filter_map(|layer| layer.value.place())
                    .take(1)
                    .for_each(|own| add(Span { end: span.start + 1, ..*span }, own));
                for (number, item) in items.iter().enumerate() {
                    let below: Vec<_> = layers.iter().filter_map(|layer| layer.item(number, item)).collect();
                    self.trace(key, item, &below, overlay, origins);
                }
            }
            _ => {
                for (key, value) in built.entries() {
                    let own = here()
                        .flat_map(|layer| layer.value.entries())
                        .find(|(own, _)| own.as_str() == key.as_str());
                    let below: Vec<_> = layers.iter().filter_map(|layer| layer.field(key.as_str())).collect();
                    let source = own.map(|(own, _)| own.span()).or_else(|| {
                        below.iter().find(|one| one.path.is_empty() && one.is_certain)?.value.place()
                    });
                    origins.extend(source.map(|source| RenderedOrigin {
                        rendered: key.place(),
                        source,
                        through: None,
                    }));
                    self.trace(key.as_str(), value, &below, overlay, origins);
                }
            }
        }
    }

    /// The text that has set a scalar.
    fn source<'p>(
        &'p self,
        key: &str,
        built: &Text,
        layers: impl Iterator<Item = &'p Layer<'p>>,
    ) -> Option<&'p Text> {
        let all: Vec<(&Text, bool)> =
            layers.filter_map(|layer| Some((layer.value.scalar()?, layer.is_certain))).collect();
        let equal: Vec<_> = all.iter().filter(|(text, _)| text.as_str() == built.as_str()).collect();
        match equal.as_slice() {
            // A patch only repeats these to say what it is for.
            [(first, _), ..] if matches!(key, "name" | "kind" | "apiVersion") => Some(first),
            [.., (last, true)] | [(last, _)] => Some(last),
            [] if key == "image" => {
                let is_used = |new: &&Text| {
                    built
                        .as_str()
                        .rsplit_once(':')
                        .is_some_and(|(name, tag)| [name, tag].contains(&new.as_str()))
                };
                let used: Vec<&Text> = self.images.iter().filter(is_used).collect();
                let [only] = used.as_slice() else { return None };
                Some(*only)
            }
            // A name has got a prefix or a suffix.
            [] if key.ends_with("ame") => {
                all.first().map(|(text, _)| *text).filter(|text| built.as_str().contains(text.as_str()))
            }
            _ => None,
        }
    }
}

impl<'p> Layer<'p> {
    fn field(self, key: &str) -> Option<Layer<'p>> {
        match self.path {
            [] => Some(Layer { value: self.value.get(key), ..self })
                .filter(|layer| layer.value.place().is_some()),
            [step, path @ ..] => (step == key).then_some(Layer { path, ..self }),
        }
    }

    /// Items are told apart by their names, or else by their numbers. A patch may have moved them.
    fn item(self, number: usize, built: &YamlValue) -> Option<Layer<'p>> {
        let name = built.str("name");
        match self.path {
            [] => {
                let mut named =
                    self.value.list().iter().filter(|one| !name.is_empty() && one.str("name") == name);
                let numbered = || self.value.list().get(number).filter(|one| one.str("name") == name);
                Some(Layer { value: numbered().or_else(|| named.next())?, ..self })
            }
            [_] if self.value.has("name") => {
                (self.value.str("name") == name).then_some(Layer { path: &[], ..self })
            }
            [step, path @ ..] => {
                Some(Layer { path, is_certain: self.is_certain && step.parse() == Ok(number), ..self })
            }
        }
    }
}

/// The entries of a ConfigMap that a generator makes.
fn generated(
    reader: &Reader<'_>,
    generator: &YamlValue,
    file: &dyn Fn(&str) -> Option<FileId>,
) -> Vec<(Text, Text)> {
    let whole = |name: &str| file(name).map(|file| template::whole(&reader.sources, file));
    let env_files = generator.items("envs").iter().filter_map(|name| whole(name.as_str()));
    let lines = env_files
        .flat_map(|text| Vec::from_iter(text.slice().split(b'\n').map(|line| line.trim().to_text())));
    let mut found = Vec::new();
    for line in lines.chain(generator.texts("literals")) {
        found.extend(line.slice().split_once(b'=').map(|(key, value)| (key.to_text(), value.to_text())));
    }
    for entry in generator.texts("files") {
        let (key, name) =
            entry.as_str().split_once('=').unwrap_or((path::file_name(entry.as_str()), entry.as_str()));
        found.extend(whole(name).map(|text| (Text::decoded(key, entry.span()), text)));
    }
    found
}

/// The documents of a patch that is written out, with their places in its file.
pub(super) fn embedded(outer: &Text) -> Vec<YamlValue> {
    fn moved(value: YamlValue, outer: &Text) -> YamlValue {
        let place = |span: Span| outer.slice().range(span.range()).span();
        let text = |inner: Text| {
            let mut text = Text::at(place(inner.place()));
            for (number, line) in inner.slice().split(b'\n').enumerate() {
                let span = place(line.span());
                text.push_decoded(if number == 0 { "" } else { "\n" }, Span { end: span.start, ..span });
                text.push_decoded(line.as_str(), span);
            }
            text
        };
        match value {
            YamlValue::Scalar(inner, kind) => YamlValue::Scalar(text(inner), kind),
            YamlValue::List(items, span) => {
                YamlValue::List(items.into_iter().map(|item| moved(item, outer)).collect(), place(span))
            }
            YamlValue::Map(entries, span) => YamlValue::Map(
                entries.into_iter().map(|(key, value)| (text(key), moved(value, outer))).collect(),
                place(span),
            ),
            _ => YamlValue::Missing,
        }
    }
    let tree = yaml::parse(outer.file(), &FileContent::utf8(outer.as_str()), false);
    YamlValue::documents(&tree).into_iter().map(|document| moved(document, outer)).collect()
}
