//! Reads the chart and the values of a Flux `HelmRelease`, following its references to other objects.

use super::super::objects::KubernetesObject;
use super::install::ChartInstall;
use super::installed_chart::InstalledChart;
use super::tree::{key_span, scalar};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// The objects to which a release may refer.
pub(super) struct FluxReferences<'o> {
    by_kind_and_name: HashMap<(&'o str, &'o str), Vec<ObjectInFolder<'o>>>,
}

struct ObjectInFolder<'o> {
    folder: &'o str,
    object: &'o KubernetesObject,
}

impl<'o> FluxReferences<'o> {
    /// Indexes `objects`, each of which is given with its folder.
    pub(super) fn new(objects: &[(&'o str, &'o KubernetesObject)]) -> Self {
        let mut by_kind_and_name: HashMap<_, Vec<_>> = HashMap::default();
        for &(folder, object) in objects {
            let key = (object.kind.as_str(), object.name());
            by_kind_and_name.entry(key).or_default().push(ObjectInFolder { folder, object });
        }
        FluxReferences { by_kind_and_name }
    }

    /// Returns the object with the `kind` and `name` of `reference`. If there are several, returns the one in `folder`.
    fn resolve(&self, folder: &str, reference: &'o YamlValue) -> Option<&'o KubernetesObject> {
        let matches = self.by_kind_and_name.get(&(reference.str("kind"), reference.str("name")))?;
        if let [only] = matches.as_slice() {
            return Some(only.object);
        }
        matches.iter().find(|entry| entry.folder == folder).map(|entry| entry.object)
    }

    /// Returns the text at `key` in the referenced ConfigMap or Secret, unless SOPS has encrypted that object.
    fn readable_data(&self, folder: &str, reference: &'o YamlValue, key: &str) -> Option<&'o Text> {
        let object = self.resolve(folder, reference)?;
        if object.root.has("sops") {
            return None;
        }
        let data_key = if object.is_kind("Secret") { "stringData" } else { "data" };
        object.root.lookup(data_key).get(key).scalar()
    }

    /// Returns the file from which the kustomization in `folder` generates `key` of the ConfigMap or Secret `name`.
    fn generator_file(&self, folder: &str, name: &str, key: &str) -> Option<Text> {
        // A `kustomization.yaml` has no `metadata.name`, unlike Flux's resource of the same kind.
        let kustomizations = self.by_kind_and_name.get(&("Kustomization", ""))?;
        let root = &kustomizations.iter().find(|entry| entry.folder == folder)?.object.root;
        let generator = ["configMapGenerator", "secretGenerator"]
            .into_iter()
            .flat_map(|kind| root.items(kind))
            .find(|generator| generator.str("name") == name)?;

        for entry in generator.texts("files") {
            // An entry is either `key=path`, or a path whose file name is the key.
            let (entry_key, file) = entry.slice().split_once(b'=').unwrap_or((entry.slice(), entry.slice()));
            if path::file_name(entry_key.as_str()) == key {
                return Some(file.to_text());
            }
        }
        None
    }
}

/// Reads the `HelmRelease` in `release`. Returns `None` unless it installs Bitnami's chart or a local one.
pub(super) fn read_release<'o>(
    reader: &mut Reader<'_>,
    references: &FluxReferences<'o>,
    folder: &str,
    release: &'o KubernetesObject,
) -> Option<ChartInstall> {
    let spec = release.root.lookup("spec");
    let target_namespace = spec.str("targetNamespace");
    // Without `releaseName`, Flux calls the release `[TARGET_NAMESPACE-]NAME`.
    let name = match (spec.str("releaseName"), target_namespace) {
        ("", "") => release.name().to_owned(),
        ("", namespace) => format!("{namespace}-{}", release.name()),
        (name, _) => name.to_owned(),
    };
    let namespace = if target_namespace.is_empty() { release.namespace() } else { target_namespace };
    let mut install = read_chart(references, folder, spec)?.with_release_name(&name, namespace);
    install.files.extend(install.version.as_ref().map(Text::file));

    // `valuesFiles` are part of the chart, so only those of a local chart can be read.
    if install.chart != InstalledChart::Bitnami {
        for file in spec.texts("chart.spec.valuesFiles") {
            install.add_file_by_path(reader, folder, &file);
        }
    }

    let mut single_values = Vec::new();
    for reference in spec.items("valuesFrom") {
        let Some(name) = reference.text("name") else { continue };
        match reference.text("targetPath") {
            // A single value is most likely a password, so it is left unknown.
            Some(path) => single_values.push((path, Text::hole(name.span()))),
            None => add_referenced_values(reader, references, folder, &mut install, reference, &name),
        }
    }
    install.add_values(spec.lookup("values"));
    // A value with a `targetPath` overrides even the inline `values`.
    for (path, value) in &single_values {
        install.set(path.slice(), value.slice());
    }

    install.anchor = key_span(spec, "values").unwrap_or(install.anchor);
    Some(install)
}

/// Returns an installation with only the chart and the version that `spec` names in `chart` or, without that key, in `chartRef`.
fn read_chart<'o>(
    references: &FluxReferences<'o>,
    folder: &str,
    spec: &'o YamlValue,
) -> Option<ChartInstall> {
    let chart_spec = spec.lookup("chart.spec");
    if matches!(chart_spec, YamlValue::Missing) {
        let source = references.resolve(folder, spec.lookup("chartRef"))?.root.lookup("spec");
        // `chartRef` names an OCIRepository, whose address ends with the name of the chart.
        let version = source.text("ref.semver").or_else(|| source.text("ref.tag"));
        let chart = InstalledChart::from_repository(source.str("url"), "")?;
        return Some(ChartInstall {
            version,
            ..ChartInstall::new(chart, spec.span("chartRef.name")?, folder)
        });
    }

    let name = chart_spec.text("chart")?;
    let source = chart_spec.lookup("sourceRef");
    let chart = if source.str("kind") == "HelmRepository" {
        // If the repository is not among the files, its name may still be `bitnami`.
        let repository = references.resolve(folder, source);
        let address = repository.map_or(source.str("name"), |repository| repository.root.str("spec.url"));
        InstalledChart::from_repository(address, name.as_str())?
    } else {
        InstalledChart::Local(name.as_str().to_owned())
    };
    Some(ChartInstall {
        version: chart_spec.text("version"),
        ..ChartInstall::new(chart, name.span(), folder)
    })
}

/// Adds the values in the ConfigMap or Secret `name`, to which an entry of `valuesFrom` refers.
///
/// Sets `unreadable_values` if the object is not among the files, is encrypted, or is a Secret for a local chart.
fn add_referenced_values<'o>(
    reader: &mut Reader<'_>,
    references: &FluxReferences<'o>,
    folder: &str,
    install: &mut ChartInstall,
    reference: &'o YamlValue,
    name: &Text,
) {
    // The templates of a local chart may print a secret anywhere, where nothing shows that it must be masked.
    if reference.str("kind") == "Secret" && install.chart != InstalledChart::Bitnami {
        install.unreadable_values = Some(name.span());
        return;
    }

    let key = match reference.str("valuesKey") {
        "" => "values.yaml",
        key => key,
    };
    if let Some(text) = references.readable_data(folder, reference, key) {
        install.files.push(text.file());
        install.add_values(&scalar(text.clone()));
    } else if let Some(file) = references.generator_file(folder, name.as_str(), key) {
        install.add_file_by_path(reader, folder, &file);
    } else {
        install.unreadable_values = Some(name.span());
    }
}
