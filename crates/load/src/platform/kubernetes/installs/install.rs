//! One installation of a chart, and the values that it gets.

use super::super::objects::ChartInstaller;
use super::installed_chart::InstalledChart;
use super::{set_syntax, tree};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::kubernetes::applied::Deployer;
use kraftlint_reading::text::HOLE;

/// One release of a chart, with the values that it gets from files and from the command or resource that installs it.
#[derive(Clone)]
pub(crate) struct ChartInstall {
    pub(crate) chart: InstalledChart,
    /// Where the chart is named.
    pub(crate) place: Span,
    pub(crate) version: Option<Text>,
    /// The name of the release, if it is known.
    pub(crate) name: Option<String>,
    /// The namespace of the release, if it is known.
    pub(crate) namespace: Option<String>,
    /// Where a resource or a command installs the chart, or the umbrella chart that contains it.
    pub(crate) installed_at: Option<Span>,
    pub(crate) deployer: Option<Deployer>,
    /// Whether the release goes to the namespace to which the installing resource is applied.
    pub(crate) inherits_namespace: bool,
    /// The key below which an umbrella chart has these values.
    pub(crate) parent_key: Option<String>,
    /// The merged values, without nulls, and with holes for the parts that a template or a variable fills in.
    pub(crate) values: YamlValue,
    /// The merged values to pass to Helm. Those from files keep their nulls, and the template actions that a chart may expand.
    pub(crate) raw_values: YamlValue,
    /// Whether some values do not come straight from a values file.
    pub(crate) has_inline_values: bool,
    /// Each mapping or YAML string with values that is written where the chart is installed.
    pub(crate) inline_parts: Vec<YamlValue>,
    /// The location of findings about the chart's defaults.
    pub(crate) anchor: Span,
    /// A source of values that cannot be read, such as a missing or encrypted file.
    pub(crate) unreadable_values: Option<Span>,
    /// An argument that may add further values, such as `--reuse-values` or `"$@"`.
    pub(crate) possible_extra_values: Option<Span>,
    /// Whether no file installs the chart, and its values file was only recognised by its keys.
    pub(crate) is_installed_manually: bool,
    /// The folder that the deployment is named after.
    pub(crate) folder: String,
    /// All files that contribute to the installation.
    pub(crate) files: Vec<FileId>,
    /// The values files among `files`.
    pub(crate) value_files: Vec<FileId>,
    /// Whether Argo CD renders the chart at each sync, so that the chart cannot look up the random values that it generated before.
    pub(crate) is_synced_by_argo: bool,
    /// Whether Helm has rendered the chart to objects.
    pub(crate) is_rendered: bool,
    /// Whether the passwords in the values are used. They only are in a comparison, since a pipeline often replaces them.
    pub(crate) uses_passwords: bool,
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
            inherits_namespace: false,
            parent_key: None,
            values: YamlValue::Missing,
            raw_values: YamlValue::Missing,
            has_inline_values: false,
            inline_parts: Vec::new(),
            possible_extra_values: None,
            is_installed_manually: false,
            anchor: place,
            unreadable_values: None,
            folder: folder.to_owned(),
            files: vec![place.file],
            value_files: Vec::new(),
            is_synced_by_argo: false,
            is_rendered: false,
            uses_passwords: false,
        }
    }

    /// Sets the name and the namespace of the release, unless they are empty or contain a variable.
    pub(crate) fn with_release_name(mut self, name: &str, namespace: &str) -> ChartInstall {
        self.name = literal_name(name);
        self.namespace = literal_name(namespace);
        self
    }

    /// Returns what installs the chart, or `None` if no file does.
    pub(crate) fn installer(&self) -> Option<ChartInstaller> {
        Some(ChartInstaller {
            place: self.installed_at?,
            deployer: self.deployer,
            namespace: self.namespace.clone(),
            inherits_namespace: self.inherits_namespace,
        })
    }

    /// Returns the folders in which a local chart may be, the nearest first.
    pub(crate) fn chart_folders(&self) -> Vec<String> {
        let InstalledChart::Local(chart) = &self.chart else { return Vec::new() };
        path::upwards(&self.folder)
            .chain([""])
            .map(|above| path::join(above, strip_leading_variable(chart)))
            .collect()
    }

    /// Merges `values` over the current ones. They may be a mapping, or a string that contains YAML.
    ///
    /// Also records them in `inline_parts` and `has_inline_values`. Invalid YAML or a value of another type sets `unreadable_values`.
    pub(crate) fn add_values(&mut self, values: &YamlValue) {
        self.inline_parts.push(values.clone());
        match values {
            YamlValue::Missing => {}
            YamlValue::Scalar(text, _) if text.as_str().is_empty() => {}
            YamlValue::Scalar(text, _) => {
                match tree::values_in_string(text).filter(|values| values.place().is_some()) {
                    Some(values) => self.add_values(&values),
                    None => self.unreadable_values = Some(text.span()),
                }
            }
            YamlValue::Map(entries, _) => {
                let values = tree::with_placeholder_holes(values);
                tree::merge(&mut self.raw_values, values.clone());
                tree::merge(&mut self.values, values);
                self.has_inline_values |= !entries.is_empty();
            }
            YamlValue::List(_, place) | YamlValue::Unknown(place) => self.unreadable_values = Some(*place),
        }
    }

    /// Merges the values file at the path `name`, which is relative to `folder` or to a folder above it.
    ///
    /// Sets `unreadable_values` if no such file can be opened.
    pub(crate) fn add_file_by_path(&mut self, reader: &mut Reader<'_>, folder: &str, name: &Text) {
        let relative_path = strip_leading_variable(name.as_str());
        let mut folders = path::upwards(folder).chain([""]);
        match folders.find_map(|above| reader.open(&path::join(above, relative_path)).ok()) {
            Some(file) => self.add_file(reader, file),
            None => self.unreadable_values = Some(name.span()),
        }
    }

    /// Merges the values in `file` over the current ones, and adds the file to `files` and `value_files`.
    ///
    /// Sets `unreadable_values` if the file is encrypted or is not valid YAML.
    pub(crate) fn add_file(&mut self, reader: &Reader<'_>, file: FileId) {
        self.files.push(file);
        self.value_files.push(file);
        // A top-level `sops` key means that SOPS has encrypted each value.
        match tree::read_values(&reader.yaml(file)).filter(|values| !values.has("sops")) {
            Some(values) => {
                tree::merge(&mut self.values, tree::with_placeholder_holes(&values));
                tree::merge(&mut self.raw_values, values);
            }
            None => self.unreadable_values = Some(Span::new(file, 0..0)),
        }
    }

    /// Sets the value at a dotted `path`, as `--set` does.
    pub(crate) fn set(&mut self, path: Slice<'_>, value: Slice<'_>) {
        self.set_value(path, &set_syntax::parse_value(value));
    }

    /// Sets one value as `--set-string` does. A value in braces is handled as by `--set`.
    pub(crate) fn set_string(&mut self, path: Slice<'_>, value: Slice<'_>) {
        if value.as_str().starts_with('{') {
            self.set(path, value);
        } else {
            self.set_value(path, &tree::scalar(set_syntax::unescaped(value)));
        }
    }

    /// Sets a value of any YAML type. Scalars are parsed as by `--set`, and each key of a mapping is set on its own.
    pub(crate) fn set_yaml(&mut self, path: Slice<'_>, value: &YamlValue) {
        match value {
            YamlValue::Scalar(text, _) => self.set(path, text.slice()),
            YamlValue::Map(entries, _) => {
                for (key, value) in entries {
                    let mut child_path = path.to_text();
                    child_path.push_decoded(".", key.span());
                    child_path.push(key.slice());
                    self.set_yaml(child_path.slice(), value);
                }
            }
            _ => self.set_value(path, value),
        }
    }

    /// Sets the value at a dotted `path` in `values` and `raw_values`, and sets `has_inline_values`.
    ///
    /// A path with a variable in it may be any path, so it sets `unreadable_values` instead.
    fn set_value(&mut self, path: Slice<'_>, value: &YamlValue) {
        if path.has_hole() {
            self.unreadable_values = Some(path.span());
            return;
        }
        set_syntax::set(&mut self.values, path, tree::with_placeholder_holes(value));
        set_syntax::set(&mut self.raw_values, path, tree::with_placeholder_holes(value));
        self.has_inline_values = true;
    }

    /// Sets a value for each mapping with `name` and `value`, as Argo CD, Helmfile and Terraform list them.
    ///
    /// An entry without `value` sets an unknown value, and one without `name` makes the values unreadable.
    pub(crate) fn set_entries(&mut self, entries: &[YamlValue]) {
        for entry in entries {
            let Some(name) = entry.text("name") else {
                self.unreadable_values = entry.place();
                continue;
            };
            // Argo CD has `forceString: true`, and Terraform has `type = "string"`.
            let is_string = entry.is_true("forceString") || entry.str("type") == "string";
            match entry.lookup("value") {
                YamlValue::Scalar(text, _) if is_string => self.set_string(name.slice(), text.slice()),
                YamlValue::Missing => self.set_yaml(name.slice(), &YamlValue::Unknown(name.span())),
                value => self.set_yaml(name.slice(), value),
            }
        }
    }
}

/// Returns `text` if it is not empty and only has the characters of a Kubernetes name.
fn literal_name(text: &str) -> Option<String> {
    let is_name = !text.is_empty() && text.bytes().all(|b| b.is_ascii_alphanumeric() || b"-.".contains(&b));
    is_name.then(|| text.to_owned())
}

/// Removes a leading variable from a path such as `$DIR/values.yaml`, or Argo CD's `$values/kafka.yaml`.
///
/// The path stays as it is if the rest is not ASCII, for example because it has a [`HOLE`] for a second variable.
fn strip_leading_variable(name: &str) -> &str {
    match name.split_once('/') {
        Some((first, rest)) if first.starts_with(['$', '{', HOLE]) && rest.is_ascii() => rest,
        _ => name,
    }
}
