//! One installation of a chart, and the values that it gets.

use super::super::objects::ChartInstaller;
use super::tree;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart::is_repository;
use kraftlint_model::kubernetes::applied::Deployer;
use kraftlint_reading::text::HOLE;

/// Which chart is installed.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum InstalledChart {
    Bitnami,
    /// The one at this path, seen from the folder of the file that names it, or from one above.
    Local(String),
    /// A variable names it or its repository.
    Unknown,
}

impl InstalledChart {
    /// The chart `name` of a repository, if it is Bitnami's for Kafka. The address may also end with the name.
    pub(crate) fn remote(repository: &str, name: &str) -> Option<InstalledChart> {
        let address = format!("{repository}/{name}");
        let (repository, name) = address.trim_end_matches(['/', '.']).rsplit_once('/')?;
        (name == "kafka" && is_repository(repository)).then_some(InstalledChart::Bitnami)
    }

    /// The chart that Helm takes for a name. Without a repository, that may be a path.
    pub(crate) fn named(repository: &str, name: &str) -> Option<InstalledChart> {
        if repository.contains([HOLE, '{']) || path::file_name(name).contains([HOLE, '{']) {
            return InstalledChart::remote(repository, name).or(Some(InstalledChart::Unknown));
        }
        if !repository.is_empty() {
            return InstalledChart::remote(repository, name);
        }
        match InstalledChart::remote(name, "") {
            Some(chart) if !name.starts_with('.') => Some(chart),
            _ => Some(InstalledChart::Local(name.to_owned())),
        }
    }
}

#[derive(Clone)]
pub(crate) struct ChartInstall {
    pub(crate) chart: InstalledChart,
    /// Where the chart is named.
    pub(crate) place: Span,
    pub(crate) version: Option<Text>,
    /// The name of the release and its namespace, if they are known.
    pub(crate) name: Option<String>,
    pub(crate) namespace: Option<String>,
    /// Where a resource or a command installs it, or the umbrella chart around it.
    pub(crate) installed_at: Option<Span>,
    pub(crate) deployer: Option<Deployer>,
    /// It goes to the namespace to which that resource is applied.
    pub(crate) follows_its_file: bool,
    /// The key below which an umbrella chart has these values.
    pub(crate) parent_key: Option<String>,
    pub(crate) values: YamlValue,
    /// The same for Helm itself: those from files keep their nulls, and the actions that a chart fills in.
    pub(crate) written: YamlValue,
    /// Some of them are not in a values file.
    pub(crate) has_inline_values: bool,
    /// Each mapping or text with values that is written where the chart is installed.
    pub(crate) inline_parts: Vec<YamlValue>,
    /// Findings about defaults point here.
    pub(crate) anchor: Span,
    /// Where more values come from that cannot be read.
    pub(crate) hidden: Option<Span>,
    /// Where there may be more, such as `--reuse-values` or `"$@"`.
    pub(crate) open_end: Option<Span>,
    /// No file installs it; its values were recognised by their keys.
    pub(crate) is_by_hand: bool,
    /// It names the deployment.
    pub(crate) folder: String,
    pub(crate) files: Vec<FileId>,
    /// Those of them that only have values.
    pub(crate) value_files: Vec<FileId>,
    /// Argo CD renders it at each sync, and cannot look up what the chart has drawn at random before.
    pub(crate) is_synced: bool,
    /// Helm has made objects of it.
    pub(crate) is_rendered: bool,
    /// Its passwords count. They only do in a comparison, since a pipeline often replaces them.
    pub(crate) has_passwords: bool,
}

impl ChartInstall {
    pub(crate) fn new(chart: InstalledChart, place: Span, folder: &str) -> ChartInstall {
        ChartInstall {
            chart,
            place,
            version: None,
            name: None,
            namespace: None,
            installed_at: None,
            deployer: None,
            follows_its_file: false,
            parent_key: None,
            values: YamlValue::Missing,
            written: YamlValue::Missing,
            has_inline_values: false,
            inline_parts: Vec::new(),
            open_end: None,
            is_by_hand: false,
            anchor: place,
            hidden: None,
            folder: folder.to_owned(),
            files: vec![place.file],
            value_files: Vec::new(),
            is_synced: false,
            is_rendered: false,
            has_passwords: false,
        }
    }

    /// Sets the name and the namespace, unless they are empty or left to a variable.
    pub(crate) fn named(mut self, name: &str, namespace: &str) -> ChartInstall {
        let is_name = |text: &&str| {
            !text.is_empty() && text.bytes().all(|b| b.is_ascii_alphanumeric() || b"-.".contains(&b))
        };
        self.name = Some(name).filter(is_name).map(str::to_owned);
        self.namespace = Some(namespace).filter(is_name).map(str::to_owned);
        self
    }

    /// `None` if no file installs it.
    pub(crate) fn installer(&self) -> Option<ChartInstaller> {
        Some(ChartInstaller {
            place: self.installed_at?,
            deployer: self.deployer,
            namespace: self.namespace.clone(),
            follows_its_file: self.follows_its_file,
        })
    }

    /// The folders in which its chart may be, the nearest first.
    pub(crate) fn chart_folders(&self) -> Vec<String> {
        let InstalledChart::Local(chart) = &self.chart else { return Vec::new() };
        path::upwards(&self.folder).chain([""]).map(|above| path::join(above, known_part(chart))).collect()
    }

    /// Lays values on top: a mapping, or a text with YAML.
    pub(crate) fn add(&mut self, values: &YamlValue) {
        self.inline_parts.push(values.clone());
        match values {
            YamlValue::Missing => {}
            YamlValue::Scalar(text, _) if text.as_str().is_empty() => {}
            YamlValue::Scalar(text, _) => {
                match tree::inside(text).filter(|values| values.place().is_some()) {
                    Some(values) => self.add(&values),
                    None => self.hidden = Some(text.span()),
                }
            }
            YamlValue::Map(entries, _) => {
                let values = tree::as_received(values);
                tree::merge(&mut self.written, values.clone());
                tree::merge(&mut self.values, values);
                self.has_inline_values |= !entries.is_empty();
            }
            YamlValue::List(_, place) | YamlValue::Unknown(place) => self.hidden = Some(*place),
        }
    }

    /// The same with the file that `name` refers to, seen from `folder` or from one above it.
    pub(crate) fn add_named(&mut self, reader: &mut Reader<'_>, folder: &str, name: &Text) {
        let known = known_part(name.as_str());
        match path::upwards(folder).chain([""]).find_map(|above| reader.open(&path::join(above, known)).ok())
        {
            Some(file) => self.add_file(reader, file),
            None => self.hidden = Some(name.span()),
        }
    }

    pub(crate) fn add_file(&mut self, reader: &Reader<'_>, file: FileId) {
        self.files.push(file);
        self.value_files.push(file);
        let start = Span::new(file, 0..0);
        // SOPS has encrypted each of the values.
        match tree::document(&reader.yaml(file)).filter(|values| !values.has("sops")) {
            Some(values) => {
                tree::merge(&mut self.values, tree::as_received(&values));
                tree::merge(&mut self.written, values);
            }
            None => self.hidden = Some(start),
        }
    }

    /// Sets one value, as `--set` does.
    pub(crate) fn set(&mut self, path: Slice<'_>, value: Slice<'_>) {
        let scalar = |text: Slice<'_>| tree::typed(tree::unescaped(text));
        let length = value.as_str().len();
        let value = match value.as_str().starts_with('{')
            && value.as_str().ends_with('}')
            && !value.as_str().starts_with("{{")
        {
            true => YamlValue::List(
                tree::split(value.range(1..length - 1), b',').into_iter().map(scalar).collect(),
                value.span(),
            ),
            false if value.as_str() == "null" => YamlValue::Missing,
            false => scalar(value),
        };
        self.set_value(path, &value);
    }

    /// The same as `--set-string` does.
    pub(crate) fn set_text(&mut self, path: Slice<'_>, value: Slice<'_>) {
        match value.as_str().starts_with('{') {
            true => self.set(path, value),
            false => self.set_value(path, &tree::scalar(tree::unescaped(value))),
        }
    }

    /// The same for a value of any kind. Each key of a mapping is set on its own.
    pub(crate) fn set_any(&mut self, path: Slice<'_>, value: &YamlValue) {
        match value {
            YamlValue::Scalar(text, _) => self.set(path, text.slice()),
            YamlValue::Map(entries, _) => {
                for (key, value) in entries {
                    let mut below = path.to_text();
                    below.push_decoded(".", key.span());
                    below.push(key.slice());
                    self.set_any(below.slice(), value);
                }
            }
            _ => self.set_value(path, value),
        }
    }

    fn set_value(&mut self, path: Slice<'_>, value: &YamlValue) {
        if path.has_hole() {
            self.hidden = Some(path.span());
            return;
        }
        tree::set(&mut self.values, path, tree::as_received(value));
        tree::set(&mut self.written, path, tree::as_received(value));
        self.has_inline_values = true;
    }

    /// The same for each entry with `name` and `value`.
    pub(crate) fn set_all(&mut self, entries: &[YamlValue]) {
        for entry in entries {
            let Some(name) = entry.text("name") else {
                self.hidden = entry.place();
                continue;
            };
            let is_text = entry.is_true("forceString") || entry.str("type") == "string";
            match entry.at("value") {
                YamlValue::Scalar(text, _) if is_text => self.set_text(name.slice(), text.slice()),
                YamlValue::Missing => self.set_any(name.slice(), &YamlValue::Unknown(name.span())),
                value => self.set_any(name.slice(), value),
            }
        }
    }
}

/// A path without the variable before it: `$DIR/values.yaml`, or `$values/kafka.yaml` of Argo CD.
fn known_part(name: &str) -> &str {
    match name.split_once('/') {
        Some((first, rest)) if first.starts_with(['$', '{', HOLE]) && rest.is_ascii() => rest,
        _ => name,
    }
}
