//! Gives each overlay to Kustomize, and reads what it prints.
//!
//! Kustomize downloads whatever looks like an address, wherever it expects a file. So an overlay is only built if every key of its
//! kustomizations is known, and every path in them leads to a file that goes into the copy.

use super::super::charts::deploy_kafka;
use super::super::kustomize::{HARMLESS, entries};
use super::super::objects::{self, Made, Objects, is_kustomization};
use super::copy::Layout;
use super::trace_overlay::{Kustomization, Patches};
use super::{Rendered, documents, values};
use crate::shared::prelude::*;
use crate::shared::value::Value;
use crate::shared::{signs, yaml_fields};
use reading::source::Kind;
use reading::source::render::{Call, Job, Renderer};

const NAMES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/// The keys that name no file, beside the harmless ones.
const WITHOUT_FILES: [&str; 9] = [
    "namePrefix",
    "nameSuffix",
    "images",
    "imageTags",
    "replicas",
    "vars",
    "generatorOptions",
    "sortOptions",
    "buildMetadata",
];

/// The transformers that are built in and read no file.
const TRANSFORMERS: [&str; 8] =
    ["Annotations", "ImageTag", "Label", "Namespace", "Prefix", "PrefixSuffix", "ReplicaCount", "Suffix"];

/// An overlay may include this many kustomizations, also the same one several times.
const MOST_KUSTOMIZATIONS: usize = 1000;

/// The annotation in which Kustomize names the file of an object.
const ORIGIN: &str = "config.kubernetes.io/origin";

/// A set for each overlay that could be built.
pub(super) fn render(
    reader: &mut Reader<'_>,
    renderer: &dyn Renderer,
    objects: &Objects,
    rendered: &mut Rendered,
) -> Vec<Made> {
    let all = objects.all.iter().filter(|object| is_kustomization(reader.sources.name(object.file())));
    let all: Vec<(String, &Value)> =
        all.map(|one| (path::parent(reader.sources.name(one.file())).to_owned(), &one.root)).collect();
    let included: HashSet<String> = all.iter().flat_map(|(folder, root)| entries(folder, root)).collect();
    let (mut builds, mut jobs) = (Vec::new(), Vec::new());
    for (folder, root) in
        all.iter().filter(|(folder, root)| !included.contains(folder) && root.str("kind") != "Component")
    {
        let mut build = Build::default();
        build.include(reader, folder, 0);
        let sign = root.entries().iter().find(|(key, _)| !matches!(key.as_str(), "apiVersion" | "kind"));
        let Some(sign) = sign.map(|(key, _)| key.span()) else { continue };
        // A mere list of manifests is read as well without a tool.
        let is_list = build.kustomizations.len() == 1
            && root.entries().iter().all(|(key, _)| HARMLESS.contains(&key.as_str()));
        let installs = |file: &FileId| {
            signs::lines(reader.sources.file(*file).bytes())
                .filter_map(|line| line.pair())
                .any(|(key, name)| key == "chart" && signs::names_server(name))
        };
        if is_list || !deploy_kafka(reader, &build.files) && !build.files.iter().any(installs) {
            continue;
        }
        match build.refusal.take() {
            Some(reason) => rendered.fail(sign, "overlay", reason, &[]),
            None => {
                let layout = Layout::of(build.files.iter().map(|file| reader.sources.name(*file)));
                jobs.push(build.job(reader, &layout, folder));
                builds.push((folder, sign, layout, build));
            }
        }
    }
    let mut sets = Vec::new();
    for ((folder, sign, layout, build), output) in builds.into_iter().zip(renderer.render(&jobs)) {
        match output {
            Ok(output) => sets.push(build.read(reader, &layout, folder, sign.file, &output)),
            Err(reason) => rendered.fail(sign, "overlay", reason, &build.files),
        }
    }
    sets
}

/// All that an overlay includes.
#[derive(Default)]
struct Build {
    /// In the order in which they are applied.
    kustomizations: Vec<Kustomization>,
    /// The files with objects.
    resources: Vec<FileId>,
    files: Vec<FileId>,
    /// The folders that are being included.
    open: Vec<String>,
    /// The first reason not to build it.
    refusal: Option<String>,
}

impl Build {
    fn refuse(&mut self, reason: String) {
        self.refusal.get_or_insert(reason);
    }

    /// Adds the kustomization in a folder. It changes the resources from number `first` on.
    fn include(&mut self, reader: &mut Reader<'_>, folder: &str, first: usize) {
        if self.open.iter().any(|open| open == folder)
            || self.open.len() + self.kustomizations.len() > MOST_KUSTOMIZATIONS
        {
            return self.refuse(format!(
                "{folder} includes itself, or more than {MOST_KUSTOMIZATIONS} kustomizations"
            ));
        }
        let Some(file) = NAMES.iter().find_map(|name| reader.open(&path::child(folder, name)).ok()) else {
            return self.refuse(format!("{folder} has no kustomization.yaml"));
        };
        let (name, root) = (reader.sources.name(file).to_owned(), self.document(reader, file));
        self.files.push(file);
        self.open.push(folder.to_owned());
        let mut entries: Vec<_> = root.entries().iter().collect();
        entries.sort_by_key(|(key, _)| key.as_str() == "components");
        for (key, value) in entries {
            match key.as_str() {
                "resources" | "bases" | "components" => {
                    for target in value
                        .list()
                        .iter()
                        .filter_map(|entry| self.target(reader, &name, entry.as_str()))
                        .collect::<Vec<_>>()
                    {
                        if reader.files.kind(&target) == Kind::Directory {
                            self.include(
                                reader,
                                &target,
                                if key.as_str() == "components" { first } else { self.resources.len() },
                            );
                        } else {
                            let file = self.file(reader, &target);
                            self.resources.extend(file);
                        }
                    }
                }
                "patchesStrategicMerge" | "crds" | "configurations" | "transformers" => {
                    let is_written_out = |text: &str| {
                        key.as_str() == "patchesStrategicMerge"
                            && text.contains('\n')
                            && !text.starts_with("http")
                    };
                    for entry in value.list().iter().map(Value::as_str).filter(|text| !is_written_out(text)) {
                        let file = self.named(reader, &name, entry);
                        file.filter(|_| key.as_str() == "transformers")
                            .into_iter()
                            .for_each(|file| self.check_transformers(reader, file));
                    }
                }
                "patches" | "patchesJson6902" | "replacements" | "openapi" | "configMapGenerator"
                | "secretGenerator" => {
                    let fields = value.list().iter().chain([value]).flat_map(Value::entries);
                    for (field, paths) in fields.map(|(field, paths)| (field.as_str().to_lowercase(), paths))
                    {
                        let is_secret = key.as_str() == "secretGenerator";
                        for entry in paths.list().iter().chain([paths]).filter_map(Value::scalar) {
                            // Kustomize ignores the case of keys, also beyond ASCII.
                            let place = match field.as_str() {
                                "literals" => Some(entry.span()),
                                "files" => self
                                    .named(
                                        reader,
                                        &name,
                                        entry
                                            .as_str()
                                            .split_once('=')
                                            .map_or(entry.as_str(), |(_, path)| path),
                                    )
                                    .map(|file| all_of(reader, file)),
                                field if matches!(field, "path" | "env" | "envs") || !field.is_ascii() => {
                                    self.named(reader, &name, entry.as_str()).map(|file| all_of(reader, file))
                                }
                                _ => None,
                            };
                            place
                                .filter(|_| is_secret)
                                .into_iter()
                                .for_each(|place| reader.sources.hide(place));
                        }
                    }
                    // Old releases take a list of paths for `patches`.
                    for entry in value.list().iter().filter_map(Value::scalar) {
                        self.named(reader, &name, entry.as_str());
                    }
                }
                key if HARMLESS.contains(&key) || WITHOUT_FILES.contains(&key) => {}
                key => self.refuse(format!("{name} has `{key}`, which may need a plugin or a download")),
            }
        }
        self.open.pop();
        self.kustomizations.push(Kustomization {
            folder: folder.to_owned(),
            root,
            resources: first..self.resources.len(),
        });
    }

    /// The only document of a file, which Kustomize has to read as we do.
    fn document(&mut self, reader: &Reader<'_>, file: FileId) -> Value {
        if reader.yaml(file).documents().len() > 1 || !is_plain(&reader.yaml(file)) {
            self.refuse(format!("{} is not one plain YAML document", reader.sources.name(file)));
        }
        values::read(reader, file)
    }

    fn check_transformers(&mut self, reader: &Reader<'_>, file: FileId) {
        let is_known = |one: &Value| {
            let is_clear = |(key, _): &(Text, Value)| key.as_str() != "items";
            one.str("apiVersion") == "builtin"
                && one.entries().iter().all(is_clear)
                && one
                    .str("kind")
                    .strip_suffix("Transformer")
                    .is_some_and(|kind| TRANSFORMERS.contains(&kind))
        };
        if !is_plain(&reader.yaml(file)) || !Value::documents(&reader.yaml(file)).iter().all(is_known) {
            self.refuse(format!(
                "{} has a transformer that may need a plugin or a download",
                reader.sources.name(file)
            ));
        }
    }

    /// The path that an entry of the kustomization `name` stands for, unless it is remote. An address may have a token, so it is not quoted.
    fn target(&mut self, reader: &Reader<'_>, name: &str, entry: &str) -> Option<String> {
        let folder = path::parent(name);
        let is_remote =
            entry.contains([':', '@', '?']) || entry.to_ascii_lowercase().starts_with("github.com");
        let leaves_copy = entry.starts_with('/')
            || entry.contains('\\')
            || folder.starts_with('/') && path::join(folder.trim_start_matches('/'), entry).starts_with("..");
        let target = path::join(folder, entry);
        match reader.files.kind(&target) {
            _ if is_remote => {
                self.refuse(format!("{name} names a remote base or file, which Kustomize would download"))
            }
            _ if leaves_copy => self.refuse(format!("{name} names a path that is not relative to it")),
            Kind::Missing => self.refuse(format!(
                "{name} names a file or folder that does not exist: {}",
                entry.lines().next().unwrap_or("")
            )),
            Kind::Other => {
                self.refuse(format!("{name} names {entry}, which is outside the folder being checked"))
            }
            Kind::File | Kind::Directory => return Some(target),
        }
        None
    }

    fn named(&mut self, reader: &mut Reader<'_>, name: &str, entry: &str) -> Option<FileId> {
        let target = self.target(reader, name, entry)?;
        self.file(reader, &target)
    }

    fn file(&mut self, reader: &mut Reader<'_>, name: &str) -> Option<FileId> {
        let file =
            reader.open(name).map_err(|why| self.refuse(format!("{name} cannot be read: {why}"))).ok()?;
        self.files.push(file);
        Some(file)
    }

    /// One more kustomization around the overlay asks for the origin of each object.
    fn job(&self, reader: &Reader<'_>, layout: &Layout, folder: &str) -> Job {
        let mut files = layout.files(&reader.sources, &self.files);
        let around = serde_json::json!({ "resources": [layout.place(folder)], "buildMetadata": ["originAnnotations"] });
        files.insert(NAMES[0].to_owned(), around.to_string().into_bytes());
        Job { call: Call::Kustomize { folder: ".".to_owned() }, files, is_repeat: false }
    }

    fn read(self, reader: &mut Reader<'_>, layout: &Layout, folder: &str, own: FileId, output: &str) -> Made {
        let files: HashMap<String, FileId> =
            self.files.iter().map(|file| (layout.place(reader.sources.name(*file)), *file)).collect();
        let patches = Patches::new(reader, &self.kustomizations, &self.resources);
        let mut made = super::set(folder.to_owned(), self.files.clone());
        for text in documents(output) {
            // `path` for a manifest, `configuredIn` for a generator.
            let note = text.rsplit_once(ORIGIN).map_or("", |(_, rest)| rest).lines().skip(1).take(2);
            let base = note
                .filter_map(|line| files.get(line.split_once(": ")?.1.trim_matches(['"', '\''])))
                .next()
                .copied();
            let file = reader.sources.add_rendered(base.unwrap_or(own), text);
            let objects = objects::in_file(&reader.sources, file);
            let origins = objects.iter().flat_map(|object| patches.origins(object, base, own)).collect();
            reader.sources.set_origins(file, Some(own), origins);
            made.objects.extend(objects);
        }
        made
    }
}

/// Parsers differ about duplicate keys and about tags, such as `!!binary`.
fn is_plain(tree: &Tree) -> bool {
    tree.problems().is_empty() && yaml_fields::nodes(tree).all(|node| tree.tag(node).is_none())
}

fn all_of(reader: &Reader<'_>, file: FileId) -> Span {
    Span::new(file, 0..reader.sources.file(file).bytes().len())
}
