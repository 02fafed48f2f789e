//! Gives each release of a chart to Helm, and reads what it prints.

use std::collections::BTreeMap;

use super::super::charts::{Chart, Charts};
use super::super::objects::{self, Made};
use super::template::{self, Outline};
use super::trace_chart::Document;
use super::values::{self, Values};
use super::{Rendered, copy, documents, random, releases};
use crate::shared::prelude::*;
use crate::shared::value::Value;
use reading::source::Kind;
use reading::source::render::{Call, Job, Release, Renderer};
use reading::text::HOLE;

/// The folder of the chart in the copy.
const FOLDER: &str = "chart";

/// Helm's own choice.
const NAMESPACE: &str = "default";

/// Dependencies that are nested deeper are left to Helm.
const MAX_DEPTH: usize = 4;

/// Helm knows these drafts of JSON Schema without a download.
const DRAFTS: [&str; 6] = ["", "draft-04/", "draft-06/", "draft-07/", "draft/2019-09/", "draft/2020-12/"];

/// A set for each release that could be rendered.
pub(super) fn render(
    reader: &mut Reader<'_>,
    renderer: &dyn Renderer,
    charts: &Charts,
    candidates: &[(Candidate, FileId)],
    rendered: &mut Rendered,
) -> Vec<Made> {
    let installed = releases::in_scripts(reader, charts, candidates);
    let mut listed = Vec::new();
    let (mut packages, mut jobs) = (Vec::new(), Vec::new());
    for (chart, sign) in charts.to_install(reader.options.releases) {
        let installed = installed.get(&chart.folder).map_or(&[][..], Vec::as_slice);
        rendered.tried.extend(installed.iter().map(|(_, script)| *script).chain([chart.file]));
        rendered.tried.extend(charts.inside(chart).map(|inner| inner.file));
        let mut package = Package::default();
        let runs = package.add(reader, &mut listed, &chart.folder, FOLDER, &[]).and_then(|()| {
            releases::of(reader, chart, installed)
                .into_iter()
                .map(|release| Run::new(reader, chart, release))
                .collect()
        });
        match runs {
            Ok::<Vec<Run>, String>(runs) => {
                jobs.extend(runs.iter().flat_map(|run| package.jobs(reader, run)));
                packages.push((sign, package, runs));
            }
            Err(reason) => rendered.fail(sign, "Helm chart", reason, &[]),
        }
    }
    let (mut outputs, mut sets) = (renderer.render(&jobs).into_iter(), Vec::new());
    for (sign, package, runs) in packages {
        let (mut failures, before): (Vec<(&Run, String)>, _) = (Vec::new(), sets.len());
        for run in &runs {
            let outputs: Vec<_> = outputs.by_ref().take(package.draws).collect();
            match outputs
                .into_iter()
                .collect::<Result<Vec<_>, _>>()
                .and_then(|outputs| package.read(reader, run, &outputs))
            {
                Ok(made) => {
                    rendered
                        .other_names
                        .extend(package.other_name(reader, run).map(|span| (run.folder(), span)));
                    sets.push(made);
                }
                Err(reason) => failures.push((run, reason)),
            }
        }
        // A chart may require values that only the other files have.
        failures.retain(|(run, _)| !run.values.is_empty() || sets.len() == before);
        failures.dedup_by(|later, first| first.0.values.is_empty() && later.1 == first.1);
        for (run, reason) in failures {
            let inputs: Vec<FileId> = package.files.values().chain(&run.values).copied().collect();
            let first_key = |file: &FileId| Some(values::read(reader, *file).entries().first()?.0.span());
            match run.values.last() {
                Some(file) => rendered.fail(first_key(file).unwrap_or(sign), "values file", reason, &inputs),
                None => rendered.fail(sign, "Helm chart", reason, &inputs),
            }
        }
    }
    sets
}

/// A release, with its files.
struct Run {
    release: Release,
    /// Its name, or else that of the chart.
    name: String,
    values: Vec<FileId>,
}

impl Run {
    fn new(reader: &mut Reader<'_>, chart: &Chart, release: Release) -> Result<Run, String> {
        let values = release.values.iter().map(|name| open(reader, name)).collect::<Result<_, _>>()?;
        let own = || values::read(reader, chart.file).str("name").to_ascii_lowercase().replace('_', "-");
        Ok(Run { name: release.name.clone().unwrap_or_else(own), release, values })
    }

    /// Its last values file without the extension.
    fn folder(&self) -> String {
        let own = path::child(&self.release.chart, "values.yaml");
        let last = self.release.values.last().unwrap_or(&own);
        let name = path::file_name(last);
        path::child(path::parent(last), name.rsplit_once('.').map_or(name, |(stem, _)| stem))
    }
}

fn open(reader: &mut Reader<'_>, name: &str) -> Result<FileId, String> {
    reader.open(name).map_err(|why| format!("{name} cannot be read: {why}"))
}

/// A chart with its dependencies.
#[derive(Default)]
struct Package {
    /// By their paths in the copy.
    files: BTreeMap<String, FileId>,
    /// The folder in the copy for the chart itself and each unpacked dependency, by the keys that lead to its values.
    charts: BTreeMap<Vec<String>, String>,
    has_archives: bool,
    /// How often each release is rendered: twice if it may have random values.
    draws: usize,
}

impl Package {
    /// Adds the chart in `folder` as `place`. `listed` has the files that discovery has seen so far.
    fn add(
        &mut self,
        reader: &mut Reader<'_>,
        listed: &mut Vec<String>,
        folder: &str,
        place: &str,
        keys: &[String],
    ) -> Result<(), String> {
        // Git often ignores the dependencies, and a chart may be outside of the roots.
        for wanted in [folder, &path::child(folder, "charts")] {
            if listed.is_empty() {
                *listed = reader.files.listed(&|_| true);
            }
            if path::all_below(listed, wanted).next().is_none()
                && reader.files.kind(wanted) == Kind::Directory
            {
                reader.files.discover(wanted);
                *listed = reader.files.listed(&|_| true);
            }
        }
        for name in path::all_below(listed, folder) {
            let below = name.get(folder.len()..).unwrap_or(name).trim_start_matches('/');
            match open(reader, name) {
                Ok(file) => self.take(reader, path::child(place, below), file)?,
                Err(why) if below.starts_with("templates/") || below == "values.yaml" => return Err(why),
                Err(_) => {}
            }
        }
        self.charts.insert(keys.to_vec(), place.to_owned());
        let own = self.document(reader, place, "Chart.yaml");
        for dependency in own.items("dependencies").iter().filter(|_| keys.len() < MAX_DEPTH) {
            let name = path::file_name(dependency.str("name"));
            let key = Some(dependency.str("alias")).filter(|alias| !alias.is_empty()).unwrap_or(name);
            let (inner, keys) = (format!("{place}/charts/{name}"), [keys, &[key.to_owned()]].concat());
            let is_here =
                self.files.range(inner.clone()..).next().is_some_and(|(first, _)| first.starts_with(&inner));
            // `helm dependency build` would only pack a local one.
            let source = match dependency.str("repository").strip_prefix("file://") {
                Some(local) if !is_here => path::join(folder, local),
                _ => path::join(folder, &format!("charts/{name}")),
            };
            if !matches!(name, "" | "." | "..")
                && reader.files.kind(&path::child(&source, "Chart.yaml")) == Kind::File
            {
                self.add(reader, listed, &source, &inner, &keys)?;
            }
        }
        Ok(())
    }

    fn take(&mut self, reader: &Reader<'_>, place: String, file: FileId) -> Result<(), String> {
        if path::file_name(&place).eq_ignore_ascii_case("values.schema.json")
            && !is_self_contained(reader.sources.file(file).bytes())
        {
            return Err(format!(
                "{} may refer to another schema, which Helm would download",
                reader.sources.name(file)
            ));
        }
        self.has_archives |= place.ends_with(".tgz");
        let is_random =
            self.has_archives || !place.ends_with(".md") && reader.mentions(file, &random::FUNCTIONS);
        self.draws = self.draws.max(1 + usize::from(is_random));
        self.files.insert(place, file);
        Ok(())
    }

    fn document(&self, reader: &Reader<'_>, folder: &str, name: &str) -> Value {
        self.files.get(&path::child(folder, name)).map_or(Value::Missing, |file| values::read(reader, *file))
    }

    fn jobs(&self, reader: &Reader<'_>, run: &Run) -> Vec<Job> {
        let values: Vec<String> =
            (1..=run.values.len()).map(|number| format!("values-{number}.yaml")).collect();
        let files = self.files.iter().chain(values.iter().zip(&run.values));
        let files: BTreeMap<_, _> =
            files.map(|(place, file)| (place.clone(), copy::bytes(&reader.sources, *file))).collect();
        let namespace = run.release.namespace.as_deref().unwrap_or(NAMESPACE).to_owned();
        let call = Call::Helm {
            chart: FOLDER.to_owned(),
            name: run.name.clone(),
            namespace,
            values,
            skips_schemas: self.has_archives,
        };
        (0..self.draws)
            .map(|draw| Job { call: call.clone(), files: files.clone(), is_repeat: draw > 0 })
            .collect()
    }

    /// The template in the line `# Source: a/charts/b/templates/c.yaml`, with the keys of its chart. `None` if it is in an archive.
    fn template(&self, source: &str) -> Option<(FileId, &[String])> {
        let (chart, name) = source.split_once("/templates/")?;
        let keys: Vec<String> = chart.split("/charts/").skip(1).map(str::to_owned).collect();
        let (keys, folder) = self.charts.get_key_value(&keys)?;
        Some((*self.files.get(&format!("{folder}/templates/{name}"))?, keys))
    }

    /// The values of the chart at `keys`: its own, then those of each chart above it, then those of the release.
    fn values(&self, reader: &Reader<'_>, run: &Run, keys: &[String]) -> Value {
        let own = (0..=keys.len()).rev().filter_map(|depth| {
            let (above, below) = keys.split_at_checked(depth)?;
            Some((self.document(reader, self.charts.get(above)?, "values.yaml"), below))
        });
        let layers = own.chain(run.values.iter().map(|file| (values::read(reader, *file), keys)));
        layers.fold(Value::Missing, |all, (layer, below)| {
            let global =
                layer.entries().iter().filter(|(key, _)| key.as_str() == "global").cloned().collect();
            let all = values::merge(all, below.iter().fold(&layer, |value, key| value.get(key)).clone());
            layer.place().map_or(all.clone(), |span| values::merge(all, Value::Map(global, span)))
        })
    }

    fn read(&self, reader: &mut Reader<'_>, run: &Run, outputs: &[String]) -> Result<Made, String> {
        let (Some(first), Some(second), Some(own)) =
            (outputs.first(), outputs.last(), self.files.get("chart/Chart.yaml"))
        else {
            return Err("Helm has printed nothing".to_owned());
        };
        let texts: Option<Vec<String>> = documents(first)
            .zip(documents(second))
            .map(|(first, second)| random::with_holes(first, second))
            .collect();
        let texts = texts
            .filter(|_| documents(first).count() == documents(second).count())
            .ok_or("it gives other manifests each time")?;
        let mut made = super::set(run.folder(), self.inputs(reader, run));
        let mut by_template: BTreeMap<_, Vec<FileId>> = BTreeMap::new();
        let mut source = "";
        for text in &texts {
            source = text.lines().next().and_then(|line| line.strip_prefix("# Source: ")).unwrap_or(source);
            let template = self.template(source);
            let file = reader.sources.add_rendered(template.map_or(*own, |(file, _)| file), text);
            reader.sources.set_origins(file, run.values.last().copied(), Vec::new());
            made.objects.extend(objects::in_file(&reader.sources, file));
            made.redrawn
                .extend(text.match_indices(HOLE).map(|(at, hole)| Span::new(file, at..at + hole.len())));
            template.into_iter().for_each(|template| by_template.entry(template).or_default().push(file));
        }
        // With `lookup`, Helm keeps what the cluster has.
        if self.has_archives || self.templates().any(|file| reader.mentions(file, &["lookup"])) {
            made.redrawn.clear();
        }
        if run.release.namespace.is_none() {
            made.objects
                .iter_mut()
                .filter(|object| object.namespace() == NAMESPACE)
                .for_each(|object| object.forget_namespace());
        }
        self.trace(reader, run, &made, by_template);
        Ok(made)
    }

    fn trace(
        &self,
        reader: &mut Reader<'_>,
        run: &Run,
        made: &Made,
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
        let roots: HashMap<FileId, &Value> =
            made.objects.iter().map(|object| (object.file(), &object.root)).collect();
        for keys in self.charts.keys() {
            let root = self.values(reader, run, keys);
            let values = Values::new(&root);
            for ((template, _), files) in by_template.iter().filter(|((_, own), _)| own == keys) {
                let outline =
                    Outline::new(lines.get(template).map_or(&[], Vec::as_slice), &definitions, &values);
                for (file, root) in files.iter().filter_map(|file| Some((*file, *roots.get(file)?))) {
                    let origins = Document::new(&template::whole(&reader.sources, file), root, &values)
                        .origins(&outline.documents);
                    reader.sources.set_origins(file, run.values.last().copied(), origins);
                }
            }
        }
    }

    fn templates(&self) -> impl Iterator<Item = FileId> {
        self.files.iter().filter(|(place, _)| place.contains("/templates/")).map(|(_, file)| *file)
    }

    /// The files that make the manifests. A template may read others, such as `files/server.properties`.
    fn inputs(&self, reader: &Reader<'_>, run: &Run) -> Vec<FileId> {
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

    /// A pod in the values that is not named after the release, if its name is only a guess.
    fn other_name(&self, reader: &Reader<'_>, run: &Run) -> Option<Span> {
        (run.release.name.is_none()
            && self.templates().any(|file| reader.mentions(file, &[".Release.Name"])))
        .then_some(())?;
        let is_other = |text: &&Text| {
            let mut words = text.as_str().split(|c: char| !c.is_alphanumeric() && !matches!(c, '-' | '.'));
            words.any(|host| {
                host.contains("-0.") && host.starts_with(char::is_alphabetic) && !host.starts_with(&run.name)
            })
        };
        self.values(reader, run, &[]).texts_with("-0.").find(is_other).map(Text::span)
    }
}

/// Does a schema only refer to its own parts, and to a known draft?
fn is_self_contained(schema: &[u8]) -> bool {
    use serde_json::Value as Json;
    let Ok(root) = serde_json::from_slice::<Json>(schema) else { return false };
    let mut open = vec![("", &root)];
    while let Some((key, value)) = open.pop() {
        match (key, value) {
            (_, Json::Object(all)) => open.extend(all.iter().map(|(key, value)| (key.as_str(), value))),
            (_, Json::Array(all)) => open.extend(all.iter().map(|value| ("", value))),
            ("$ref" | "$dynamicRef" | "$recursiveRef", Json::String(target)) if !target.starts_with('#') => {
                return false;
            }
            ("$schema", Json::String(address)) => {
                let path = address
                    .strip_prefix("http://")
                    .or(address.strip_prefix("https://"))
                    .and_then(|rest| rest.strip_prefix("json-schema.org/"));
                if !path
                    .and_then(|path| path.trim_end_matches('#').strip_suffix("schema"))
                    .is_some_and(|draft| DRAFTS.contains(&draft))
                {
                    return false;
                }
            }
            _ => {}
        }
    }
    true
}
