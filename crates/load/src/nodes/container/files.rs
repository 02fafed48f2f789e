//! Property files in a container that come from outside: mounted, or copied by its Dockerfile.

use std::sync::Arc;

use super::run::ContainerRun;
use super::vendor_scripts;
use super::view::ContainerView;
use crate::shared::prelude::*;
use crate::shared::properties::{owner, standalone, template};
use kraftlint_knowledge::image::dockerfile::BuiltImage;
use kraftlint_knowledge::image::{ConfigFile, ContainerEnvironment, Family, ImageFacts};
use kraftlint_knowledge::kafka::{pem, placeholder};
use kraftlint_knowledge::script::KeytoolCertificate;
use kraftlint_model::JaasFile;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::jinja::{self, TemplateSyntax};
use kraftlint_reading::properties;
use kraftlint_reading::source::ReadError;

/// Reads the property file that `mount` provides at `path` in the container of `node`.
pub(super) fn config_file(reader: &mut Reader<'_>, node: &mut Node, mount: &Mount, path: &str) -> ConfigFile {
    let mut file = ConfigFile::default();
    match &mount.source {
        MountSource::Bind(written, Some(source)) => {
            let source = path::join(source, mount.below(path));
            match reader.properties(&source) {
                Ok((id, properties)) => {
                    node.files.push(id);
                    node.mounted_files.push(id);
                    file.settings = standalone::settings(&properties, as_received(node));
                    file.is_blank = properties.properties.is_empty() && properties.comments.is_empty();
                }
                Err(reason) => {
                    if reason == ReadError::Directory {
                        reader.log.problems.push(ComposeProblem::Unreadable {
                            asked: Some(written.span()),
                            path: source.clone(),
                            reason: reason.clone(),
                        });
                    }
                    let place = mount.target.span();
                    file.incomplete = Some(match reason {
                        ReadError::Missing => InputGap::missing_mount(place, &source),
                        _ => InputGap::new(
                            place,
                            GapCause::Elsewhere,
                            format!("{source} could not be read: {reason}"),
                        ),
                    });
                }
            }
        }
        MountSource::Content(text) => {
            let (mut parsed, has_all_keys) = match jinja::has_tags(text.as_str()) {
                true => template::certain(text, TemplateSyntax::Jinja),
                false => (properties::parse_text(text.slice()), true),
            };
            file.incomplete = (!has_all_keys).then(|| InputGap::unfilled_template(mount.target.span()));
            if let Some(unknown) = parsed.properties.extract_if(.., |line| line.key.known().is_none()).last()
            {
                file.incomplete = Some(InputGap::new(
                    unknown.key.span(),
                    GapCause::Placeholder,
                    "they come from a placeholder in this line",
                ));
            }
            reader.log.comments.extend(&parsed.comments);
            file.is_blank = has_all_keys && parsed.properties.is_empty() && parsed.comments.is_empty();
            file.settings = standalone::settings(&parsed, Text::clone);
            node.inline_file = Some(Arc::new(parsed));
        }
        _ => {
            let why = format!("kraftlint cannot see what the container has at {path}");
            file.incomplete = Some(InputGap::new(mount.target.span(), GapCause::Elsewhere, why));
        }
    }
    file
}

/// A file with which the container only formats its storage belongs to this node, and is not another one.
pub(super) fn claim_formatted(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    run: &ContainerRun,
    node: &mut Node,
) {
    for path in run.script.formats.iter().filter_map(|format| format.config.as_ref()?.known()) {
        let Some(source) = container.contents().source_of(&container.contents().whole_path(path)) else {
            continue;
        };
        if let Ok((file, _)) = reader.properties(&source)
            && !node.mounted_files.contains(&file)
        {
            node.mounted_files.push(file);
        }
    }
}

/// What becomes of a value in a file: an image of the user's own may fill in placeholders before the start.
pub(super) fn as_received(node: &Node) -> fn(&Text) -> Text {
    if node.image.facts.is_unknown() { placeholder::unknown } else { Text::clone }
}

/// The complete configuration file for the entrypoint.
pub(super) fn config_mount(
    container: &ContainerView<'_>,
    image: &ImageFacts,
    environment: &ContainerEnvironment<'_>,
) -> Option<(Mount, String)> {
    let folder = image.config_folder.and_then(|name| environment.get(name));
    if let Some(folder) = folder.filter(|f| !f.as_str().is_empty()) {
        let path = format!("{}/server.properties", folder.as_str().trim_end_matches('/'));
        return container.mount_at(&path).map(|mount| (mount, path));
    }
    let is_setting = |v: &Variable| image.property(v.name.as_str(), VersionSet::all()).is_some();
    let default = image
        .default_file
        .filter(|path| container.mount_at(path).is_some() && !environment.iter().any(is_setting));
    image.config_files.iter().chain(&default).find_map(|path| {
        let mount = container.mount_at(path)?;
        // A volume for the whole of /bitnami contains data. It may also contain a configuration, but rarely
        // does.
        let is_file = mount.path() == *path;
        let config_folder = mount.path().ends_with("config");
        (is_file || config_folder).then(|| (mount, (*path).to_owned()))
    })
}

/// Is it a new volume that nothing fills: neither another container, nor this one's own image or command? Without roles in the
/// variables, somebody is meant to fill it by hand.
pub(super) fn stays_empty(
    deployment: &Deployment,
    container: &ContainerView<'_>,
    run: &ContainerRun,
    mount: &Mount,
) -> bool {
    let process = container.process;
    if process.empty_folders.iter().any(|folder| folder.as_str() == mount.target.as_str()) {
        return vendor_scripts::are_pristine(container, run)
            && (container.is_undisturbed() || run.is_harmless);
    }

    let MountSource::Volume(name) = &mount.source else { return false };
    let is_it = |other: &&Mount| matches!(&other.source, MountSource::Volume(other) if other.as_str() == name.as_str());
    let is_filled = |built: &BuiltImage| {
        built.is_changed || built.files.iter().any(|copy| copy.path().starts_with("/mnt"))
    };
    let is_plain = container.built.as_ref().map_or(process.build.is_none(), |built| !is_filled(built))
        && !process.is_prepared
        && (container.words.is_empty() || run.is_harmless);
    is_plain
        && process.variable("KAFKA_PROCESS_ROLES").is_some()
        && mount.target.as_str().starts_with("/mnt/")
        && !deployment.platform.starts_one_by_one()
        && !deployment.is_kubernetes()
        && deployment
            .volumes
            .iter()
            .any(|volume| volume.starts_empty && volume.name.as_str() == name.as_str())
        && deployment.processes.iter().flat_map(|s| &s.mounts).filter(is_it).count() == 1
}

/// For an unknown image: a mounted property file with the settings of a server.
pub(super) fn server_mount(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
) -> Option<(Mount, String)> {
    container.mounts().find_map(|mount| {
        let target = mount.target.as_str();
        let is_server = match &mount.source {
            MountSource::Bind(_, Some(source)) if target.ends_with(".properties") => {
                reader.open(source).is_ok_and(|file| owner::is_server(&reader.parse(file)))
            }
            MountSource::Content(text) => owner::is_server(&properties::parse_text(text.slice())),
            _ => false,
        };
        is_server.then(|| (mount.clone(), target.to_owned()))
    })
}

/// The JAAS file that the options of the JVM name.
pub(super) fn jaas_file(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    environment: &ContainerEnvironment<'_>,
) -> Option<JaasFile> {
    let mut values = environment.iter().filter_map(|v| v.value.as_ref());
    let path = values.find_map(|options| JaasFile::named_in(options.as_str()))?;
    JaasFile::parse(text_at(reader, container, path)?)
}

/// With a file of this name, Bitnami's scripts write no users of their own, and give the file to Java (`kafka_initialize`, `run.sh`).
pub(super) fn use_bitnamis_jaas_file(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    node: &mut Node,
) {
    const FILES: [&str; 2] =
        ["/bitnami/kafka/config/kafka_jaas.conf", "/opt/bitnami/kafka/config/kafka_jaas.conf"];
    let is_by_image =
        |s: &Setting| s.origin == SettingOrigin::Image && s.key().ends_with(".sasl.jaas.config");
    if node.image.family() != Family::Bitnami || !node.settings.iter().any(is_by_image) {
        return;
    }
    match FILES.iter().find_map(|file| JaasFile::parse(text_at(reader, container, file)?)) {
        Some(file) => {
            node.replace_settings(node.settings.iter().filter(|s| !is_by_image(s)).cloned().collect());
            node.jaas = Some(Box::new(file));
        }
        None => {
            let mount = container.mounts().find(|mount| FILES.contains(&mount.target.as_str()));
            let unknown = mount.map(|mount| {
                InputGap::new(
                    mount.target.span(),
                    GapCause::Elsewhere,
                    "its SASL users are in a file that could not be read",
                )
            });
            node.incomplete = node.incomplete.take().or(unknown);
        }
    }
}

/// The certificate of a broker, if its key store is a PEM file.
pub(super) fn certificate(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    node: &Node,
) -> Option<KeytoolCertificate> {
    let store = &node.settings.get("ssl.keystore.location")?.value;
    let text = text_at(reader, container, store.known()?.trim())?;
    let first = text.slice().split(b'\n').find(|line| line.as_str().starts_with("-----BEGIN CERTIFICATE"))?;
    let names = pem::names(text.as_str(), first.span())?;
    Some(KeytoolCertificate { store: store.clone(), names, signed_at: None })
}

/// A file in the container that comes from outside.
pub(super) fn text_at(reader: &mut Reader<'_>, container: &ContainerView<'_>, path: &str) -> Option<Text> {
    container.contents().text_at(reader, path)
}
