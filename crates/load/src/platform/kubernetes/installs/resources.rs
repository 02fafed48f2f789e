//! The charts that Flux, Argo CD, K3s, Kustomize and Helmfile install.

use super::super::argo;
use super::super::kustomize::KustomizeOverlays;
use super::super::objects::{KubernetesObject, KubernetesObjects};
use super::install::{ChartInstall, InstalledChart};
use super::tree::{self, scalar};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// The objects to which a release may refer, by kind and name, each with its folder.
type Named<'o> = HashMap<(&'o str, &'o str), Vec<(&'o str, &'o KubernetesObject)>>;

pub(super) fn find(
    reader: &mut Reader<'_>,
    overlays: &KustomizeOverlays,
    objects: &KubernetesObjects,
) -> Vec<ChartInstall> {
    const KINDS: [&str; 5] = ["HelmRelease", "HelmChart", "ApplicationSet", "Application", "Kustomization"];
    const REFERRED: [&str; 5] = ["HelmRepository", "OCIRepository", "GitRepository", "ConfigMap", "Secret"];
    // Files are opened below, so the names of the folders are copied.
    let is_needed = |object: &KubernetesObject| KINDS.iter().chain(&REFERRED).any(|kind| object.is(kind));
    let plain = objects.plain().map(|object| (path::parent(reader.sources.name(object.file())), object));
    let made =
        objects.made.iter().flat_map(|made| made.objects.iter().map(|object| (made.folder.as_str(), object)));
    let plain: Vec<(String, &KubernetesObject)> = plain
        .filter(|(_, object)| is_needed(object))
        .map(|(folder, object)| (folder.to_owned(), object))
        .collect();
    let all: Vec<(&str, &KubernetesObject)> =
        plain.iter().map(|(folder, object)| (folder.as_str(), *object)).chain(made).collect();
    let mut named = Named::default();
    for (folder, object) in &all {
        named.entry((object.kind.as_str(), object.name())).or_default().push((folder, object));
    }

    let mut found = Vec::new();
    for (folder, object) in all {
        let first = found.len();
        match object.kind.as_str() {
            "HelmRelease" => found.extend(of_flux(reader, &named, folder, object)),
            "Application" => found.extend(of_argo(reader, folder, &object.root)),
            "ApplicationSet" => found.extend(of_argo(reader, folder, object.root.at("spec.template"))),
            "HelmChart" => found.extend(of_k3s(folder, object)),
            "Kustomization" => found.extend(of_kustomize(reader, folder, &object.root)),
            _ => continue,
        }
        for install in found.iter_mut().skip(first) {
            install.deployer = object.deployer();
            install.follows_its_file = object.is("Kustomization")
                || (object.is("HelmRelease") && !object.root.has("spec.targetNamespace"));
        }
        if object.is("Kustomization") {
            continue;
        }

        let patch =
            || overlays.of([object.file()]).into_iter().find(|overlay| overlay.may_edit(object))?.patches;
        for install in found.iter_mut().skip(first) {
            install.hidden = install.hidden.or_else(patch).or(object.is_broken.then(|| object.kind.span()));
        }
    }
    found
}

/// The object that a reference means: the one in the same folder, or else the only one.
fn referred<'o>(named: &Named<'o>, folder: &str, reference: &'o YamlValue) -> Option<&'o KubernetesObject> {
    let all = named.get(&(reference.str("kind"), reference.str("name")))?;
    if let [(_, only)] = all.as_slice() {
        return Some(*only);
    }
    all.iter().find(|(own, _)| *own == folder).map(|(_, object)| *object)
}

fn of_flux<'o>(
    reader: &mut Reader<'_>,
    named: &Named<'o>,
    folder: &str,
    object: &'o KubernetesObject,
) -> Option<ChartInstall> {
    let spec = object.root.at("spec");
    let (chart, place, version) = match spec.at("chart.spec") {
        YamlValue::Missing => {
            let source = referred(named, folder, spec.at("chartRef"))?.root.at("spec");
            let version = source.text("ref.semver").or_else(|| source.text("ref.tag"));
            (InstalledChart::remote(source.str("url"), "")?, spec.span("chartRef.name")?, version)
        }
        chart => {
            let (name, source) = (chart.text("chart")?, chart.at("sourceRef"));
            let address = referred(named, folder, source)
                .map_or(source.str("name"), |source| source.root.str("spec.url"));
            let which = match source.str("kind") {
                "HelmRepository" => InstalledChart::remote(address, name.as_str())?,
                _ => InstalledChart::Local(name.as_str().to_owned()),
            };
            (which, name.span(), chart.text("version"))
        }
    };
    let name = match (spec.str("releaseName"), spec.str("targetNamespace")) {
        ("", "") => object.name().to_owned(),
        ("", target) => format!("{target}-{}", object.name()),
        (name, _) => name.to_owned(),
    };
    let namespace =
        Some(spec.str("targetNamespace")).filter(|name| !name.is_empty()).unwrap_or(object.namespace());
    let mut install =
        ChartInstall { version, ..ChartInstall::new(chart, place, folder).named(&name, namespace) };
    install.files.extend(install.version.as_ref().map(Text::file));
    if install.chart != InstalledChart::Bitnami {
        for file in spec.texts("chart.spec.valuesFiles") {
            install.add_named(reader, folder, &file);
        }
    }
    let mut single = Vec::new();
    for source in spec.items("valuesFrom") {
        let Some(name) = source.text("name") else { continue };
        let key = Some(source.str("valuesKey")).filter(|key| !key.is_empty()).unwrap_or("values.yaml");
        let holder = referred(named, folder, source).filter(|holder| !holder.root.has("sops"));
        let text = holder.and_then(|holder| {
            holder.root.at(if holder.is("Secret") { "stringData" } else { "data" }).get(key).scalar()
        });
        match (source.text("targetPath"), text) {
            // It is most likely a password.
            (Some(path), _) => single.push((path, Text::hole(name.span()))),
            // A template may print it anywhere, where nothing shows that it is secret.
            (None, _) if source.str("kind") == "Secret" && install.chart != InstalledChart::Bitnami => {
                install.hidden = Some(name.span());
            }
            (None, Some(text)) => {
                install.files.push(text.file());
                install.add(&scalar(text.clone()));
            }
            (None, None) => match generated_from(named, folder, name.as_str(), key) {
                Some(file) => install.add_named(reader, folder, &file),
                None => install.hidden = Some(name.span()),
            },
        }
    }
    install.add(spec.at("values"));
    single.iter().for_each(|(path, value)| install.set(path.slice(), value.slice()));
    install.anchor = key_of(spec, "values").unwrap_or(install.anchor);
    Some(install)
}

/// The file of which the kustomization in a folder makes one key of a ConfigMap or a Secret.
fn generated_from(named: &Named<'_>, folder: &str, name: &str, key: &str) -> Option<Text> {
    let (_, kustomization) = named.get(&("Kustomization", ""))?.iter().find(|(own, _)| *own == folder)?;
    let mut generators =
        ["configMapGenerator", "secretGenerator"].into_iter().flat_map(|kind| kustomization.root.items(kind));
    generators.find(|generator| generator.str("name") == name)?.texts("files").iter().find_map(|entry| {
        let (own, file) = entry.slice().split_once(b'=').unwrap_or((entry.slice(), entry.slice()));
        (path::file_name(own.as_str()) == key).then(|| file.to_text())
    })
}

fn key_of(map: &YamlValue, key: &str) -> Option<Span> {
    map.entries().iter().find(|(own, _)| own.as_str() == key).map(|(own, _)| own.span())
}

fn of_argo(reader: &mut Reader<'_>, folder: &str, root: &YamlValue) -> Vec<ChartInstall> {
    let install = |source: &YamlValue| {
        let (address, helm) = (source.text("repoURL")?, source.at("helm"));
        let chart = match InstalledChart::remote(address.as_str(), source.str("chart")) {
            Some(chart) => chart,
            None => InstalledChart::Local(source.text("path")?.as_str().to_owned()),
        };
        let name = Some(helm.str("releaseName"))
            .filter(|name| !name.is_empty())
            .unwrap_or(root.str("metadata.name"));
        let place = source.span("chart").unwrap_or(address.span());
        let mut install =
            ChartInstall::new(chart, place, folder).named(name, root.str("spec.destination.namespace"));
        (install.version, install.is_synced) = (source.text("targetRevision"), true);
        for file in helm.texts("valueFiles") {
            // Without a reference to another source, a file is part of the chart.
            let mut name = Text::decoded(
                if file.as_str().starts_with('$') || source.has("chart") {
                    String::new()
                } else {
                    format!("{}/", source.str("path"))
                },
                file.span(),
            );
            name.push(file.slice());
            install.add_named(reader, folder, &name);
        }
        let key = if helm.has("valuesObject") { "valuesObject" } else { "values" };
        install.add(helm.at(key));
        install.set_all(helm.items("parameters"));
        install.set_all(helm.items("fileParameters"));
        install.anchor = key_of(helm, key).unwrap_or(install.anchor);
        Some(install)
    };
    argo::sources(root).iter().filter_map(install).collect()
}

fn of_k3s(folder: &str, object: &KubernetesObject) -> Option<ChartInstall> {
    let spec = object.root.at("spec");
    let chart = InstalledChart::named(spec.str("repo"), spec.str("chart"))
        .filter(|chart| *chart == InstalledChart::Bitnami)?;
    let mut install = ChartInstall::new(chart, spec.span("chart")?, folder)
        .named(object.name(), spec.str("targetNamespace"));
    install.version = spec.text("version");
    install.hidden = key_of(spec, "valuesSecrets");
    install.add(spec.at("valuesContent"));
    for (key, value) in spec.pairs("set") {
        install.set(key.slice(), value.slice());
    }
    Some(install)
}

fn of_kustomize(reader: &mut Reader<'_>, folder: &str, root: &YamlValue) -> Vec<ChartInstall> {
    let install = |entry: &YamlValue| {
        let chart = InstalledChart::remote(entry.str("repo"), entry.str("name"))?;
        let mut install = ChartInstall::new(chart, entry.span("name")?, folder)
            .named(entry.str("releaseName"), entry.str("namespace"));
        install.version = entry.text("version");
        entry.text("valuesFile").iter().for_each(|file| install.add_named(reader, folder, file));
        install.add(entry.at("valuesInline"));
        entry.texts("additionalValuesFiles").iter().for_each(|file| install.add_named(reader, folder, file));
        install.hidden = install.hidden.or_else(|| key_of(root, "patches"));
        Some(install)
    };
    root.items("helmCharts").iter().filter_map(install).collect()
}

pub(super) fn of_helmfile(reader: &mut Reader<'_>, file: FileId) -> Vec<ChartInstall> {
    let folder = path::parent(reader.sources.name(file)).to_owned();
    let tree = reader.yaml(file);
    let documents = tree::document(&tree).map(|_| YamlValue::documents(&tree)).unwrap_or_default();
    let all = |key: &'static str| documents.iter().flat_map(move |document| document.items(key));
    let install = |release: &YamlValue| {
        if release.str("installed") == "false" {
            return None;
        }

        let name = release.text("chart")?;
        let (alias, rest) = name.as_str().split_once('/').unwrap_or_default();
        let chart = match all("repositories").find(|repository| repository.str("name") == alias) {
            Some(repository) => InstalledChart::remote(repository.str("url"), rest)?,
            None => InstalledChart::named("", name.as_str())?,
        };

        let mut install = ChartInstall::new(chart, name.span(), &folder)
            .named(release.str("name"), release.str("namespace"));
        install.version = release.text("version");
        for values in release.items("values").iter().chain(release.items("secrets")) {
            match values.scalar() {
                Some(file) if file.as_str().ends_with(".gotmpl") => install.hidden = Some(file.span()),
                Some(file) => install.add_named(reader, &folder, file),
                None => install.add(values),
            }
        }
        install.set_all(release.items("set"));
        Some(install)
    };
    all("releases").filter_map(install).collect()
}
