//! What Helm gets for one release, and what becomes of its output.

use std::collections::BTreeMap;

use super::super::objects::{self, GeneratedObjects};
use super::package::{ChartPackage, FOLDER, MissingDependency};
use super::releases::ReleaseWithFiles;
use super::template::{self, TemplateOutline};
use super::trace_chart::RenderedDocument;
use super::values::{self, ChartValues};
use super::{capabilities, copy, documents, random};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::{Variant, VariantKind};
use kraftlint_reading::source::render::{Call, Job};
use kraftlint_reading::text::HOLE;

/// Helm's own choice.
const NAMESPACE: &str = "default";

impl ChartPackage {
    /// How often a release is rendered. What differs between the outputs is unknown.
    pub(super) fn draws_of(&self, run: &ReleaseWithFiles) -> usize {
        self.draws.max(1 + usize::from(run.has_holes()))
    }

    /// `draw` counts the times that this release was rendered before.
    pub(super) fn job(&self, sources: &Sources, run: &ReleaseWithFiles, draw: usize) -> Job {
        let mut files = BTreeMap::from_iter(self.missing.iter().map(MissingDependency::stand_in));
        for (place, file) in &self.files {
            let bytes =
                if self.skipped.contains(file) { b"\n".to_vec() } else { copy::bytes(sources, *file) };
            files.insert(place.clone(), bytes);
        }

        let inline = run.inline.iter().map(|install| values::as_file(&install.written, draw));
        let layers = Vec::from_iter(run.values.iter().map(|file| copy::bytes(sources, *file)).chain(inline));
        let values = Vec::from_iter((1..=layers.len()).map(values::name_in_copy));
        files.extend(values.iter().cloned().zip(layers));

        let apis = Vec::from_iter(capabilities::api_versions(sources, self));
        if !apis.is_empty() {
            files.insert(Job::API_VERSIONS.to_owned(), apis.join(",").into_bytes());
        }

        let call = Call::Helm {
            chart: FOLDER.to_owned(),
            name: run.name.clone(),
            namespace: run.namespace.as_deref().unwrap_or(NAMESPACE).to_owned(),
            values,
            skips_schemas: self.has_archives,
        };
        Job { call, files, is_repeat: draw > 0 }
    }

    /// The values of the chart at `keys`: its own, those of each chart above it, and then the release's.
    pub(super) fn values(&self, reader: &Reader<'_>, run: &ReleaseWithFiles, keys: &[String]) -> YamlValue {
        let own = (0..=keys.len()).rev().filter_map(|depth| {
            let (above, below) = keys.split_at_checked(depth)?;
            Some((self.document(reader, self.charts.get(above)?, "values.yaml"), below))
        });
        let layers = own.chain(run.values.iter().map(|file| (values::read(reader, *file), keys)));
        let inline = run.inline.iter().map(|install| (install.written.clone(), keys));
        layers.chain(inline).fold(YamlValue::Missing, |all, (layer, below)| {
            let global =
                layer.entries().iter().filter(|(key, _)| key.as_str() == "global").cloned().collect();
            let all = values::merge(all, below.iter().fold(&layer, |value, key| value.get(key)).clone());
            layer.place().map_or(all.clone(), |span| values::merge(all, YamlValue::Map(global, span)))
        })
    }

    /// `own` is the chart's `Chart.yaml`.
    fn empty_set(&self, reader: &Reader<'_>, run: &ReleaseWithFiles, own: FileId) -> GeneratedObjects {
        let file = run.file(&reader.sources).or(self.files.get("chart/values.yaml").copied()).unwrap_or(own);
        // The nodes that are read from the values are named after the same file.
        let folder = match self.missing.iter().any(MissingDependency::is_read_without_helm) {
            true => path::child(&run.folder, "templates"),
            false => run.folder.clone(),
        };

        let mut made = super::set(Variant::new(VariantKind::Chart, &folder, file, self.inputs(reader, run)));
        made.variant.inputs.extend(run.installers().iter().map(|file| reader.sources.template_of(*file)));
        made.variant.has_inline_values = run.inline.is_some() && run.values.is_empty();
        made
    }

    pub(super) fn read(
        &self,
        reader: &mut Reader<'_>,
        run: &ReleaseWithFiles,
        outputs: &[String],
    ) -> Result<GeneratedObjects, String> {
        let (Some(first), Some(second), Some(own)) =
            (outputs.first(), outputs.last(), self.files.get("chart/Chart.yaml"))
        else {
            return Err("Helm printed nothing".to_owned());
        };
        let texts: Option<Vec<String>> = documents(first)
            .zip(documents(second))
            .map(|(first, second)| random::with_holes(first, second))
            .collect();
        let texts = match texts {
            Some(texts) if documents(first).count() == documents(second).count() => texts,
            _ => return Err("it renders different manifests each time".to_owned()),
        };

        let (mut made, variant) = (self.empty_set(reader, run, *own), run.file(&reader.sources));
        let mut by_template: BTreeMap<_, Vec<FileId>> = BTreeMap::new();
        let mut source = "";
        for text in &texts {
            source = text.lines().next().and_then(|line| line.strip_prefix("# Source: ")).unwrap_or(source);
            let template = self.template(source);
            let file = reader.sources.add_rendered(template.map_or(*own, |(file, _)| file), text);
            reader.sources.set_origins(file, variant, Vec::new());
            made.objects.extend(objects::in_file(&reader.sources, file));
            made.redrawn
                .extend(text.match_indices(HOLE).map(|(at, hole)| Span::new(file, at..at + hole.len())));
            if let Some(template) = template {
                by_template.entry(template).or_default().push(file);
            }
        }

        // With `lookup`, Helm keeps what the cluster has. An unknown value may also stay the same.
        if self.has_archives
            || run.has_holes()
            || self.templates().any(|file| reader.mentions(file, &["lookup"]))
        {
            made.redrawn.clear();
        }
        if run.namespace.is_none() {
            made.objects
                .iter_mut()
                .filter(|object| object.namespace() == NAMESPACE)
                .for_each(|object| object.forget_namespace());
        }
        made.installers.clone_from(&run.installed_by);
        self.trace(reader, run, &made, by_template);
        Ok(made)
    }

    fn trace(
        &self,
        reader: &mut Reader<'_>,
        run: &ReleaseWithFiles,
        made: &GeneratedObjects,
        by_template: BTreeMap<(FileId, &[String]), Vec<FileId>>,
    ) {
        let texts: Vec<Text> = self.templates().map(|file| template::whole(&reader.sources, file)).collect();
        let lines: HashMap<FileId, _> =
            texts.iter().map(|text| (text.file(), template::lines(text.file(), text.as_str()))).collect();
        let definitions = texts
            .iter()
            .filter_map(|text| lines.get(&text.file()))
            .flat_map(|lines| template::definitions(lines))
            .collect();
        let roots: HashMap<FileId, &YamlValue> =
            made.objects.iter().map(|object| (object.file(), &object.root)).collect();
        for keys in self.charts.keys() {
            let root = self.values(reader, run, keys);
            let values = ChartValues::new(&root);
            for ((template, _), files) in by_template.iter().filter(|((_, own), _)| own == keys) {
                let outline = TemplateOutline::new(
                    lines.get(template).map_or(&[], Vec::as_slice),
                    &definitions,
                    &values,
                );
                for (file, root) in files.iter().filter_map(|file| Some((*file, *roots.get(file)?))) {
                    let mut origins = RenderedDocument::new(
                        &template::whole(&reader.sources, file),
                        root,
                        &values,
                        &definitions,
                    )
                    .origins(&outline.documents);
                    // The values may be in a resource that Kustomize has built.
                    origins.iter_mut().for_each(|one| one.source = reader.sources.origin(one.source));
                    reader.sources.set_origins(file, run.file(&reader.sources), origins);
                }
            }
        }
    }

    /// The files that make the manifests. A template may read others, such as `files/server.properties`.
    fn inputs(&self, reader: &Reader<'_>, run: &ReleaseWithFiles) -> Vec<FileId> {
        let readers: Vec<FileId> =
            self.templates().filter(|file| reader.mentions(*file, &[".Files"])).collect();
        let is_input = |place: &str| {
            let name = path::file_name(place);
            let folder = format!("\"{}/", place.split('/').nth(1).unwrap_or(place));
            place.contains("/templates/")
                || matches!(name, "Chart.yaml" | "values.yaml")
                    && self.charts.values().any(|chart| chart == path::parent(place))
                || readers.iter().any(|file| reader.mentions(*file, &[name, &folder]))
        };
        self.files
            .iter()
            .filter(|(place, _)| is_input(place))
            .map(|(_, file)| file)
            .chain(&run.values)
            .copied()
            .collect()
    }

    pub(super) fn uses_guessed_name(&self, reader: &Reader<'_>, run: &ReleaseWithFiles) -> bool {
        !run.is_named && self.templates().any(|file| reader.mentions(file, &[".Release.Name"]))
    }

    /// A pod in the values that is not named after the release, if its name is only a guess.
    pub(super) fn other_name(&self, reader: &Reader<'_>, run: &ReleaseWithFiles) -> Option<Span> {
        if !self.uses_guessed_name(reader, run) {
            return None;
        }

        let is_other = |text: &&Text| {
            let mut words = text.as_str().split(|c: char| !c.is_alphanumeric() && !matches!(c, '-' | '.'));
            words.any(|host| {
                host.contains("-0.") && host.starts_with(char::is_alphabetic) && !host.starts_with(&run.name)
            })
        };
        self.values(reader, run, &[]).texts_with("-0.").find(is_other).map(Text::span)
    }
}
