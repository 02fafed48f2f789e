//! Reads the security files in a node's container: its JAAS file and its PEM certificate.

use super::view::{ContainerView, InspectedContainer};
use crate::shared::prelude::*;
use kraftlint_knowledge::image::Family;
use kraftlint_knowledge::kafka::pem;
use kraftlint_knowledge::script::KeytoolCertificate;
use kraftlint_model::JaasFile;

/// The paths at which Bitnami's scripts look for the user's JAAS file (`kafka_initialize`, `run.sh`).
const BITNAMI_JAAS_FILES: [&str; 2] =
    ["/bitnami/kafka/config/kafka_jaas.conf", "/opt/bitnami/kafka/config/kafka_jaas.conf"];

/// Returns the JAAS file that the JVM options in the container's variables name.
pub(super) fn read_jaas_file(reader: &mut Reader<'_>, inspected: InspectedContainer<'_>) -> Option<JaasFile> {
    let mut values = inspected.environment.iter().filter_map(|variable| variable.value.as_ref());
    let path = values.find_map(|options| JaasFile::path_in_options(options.as_str()))?;
    JaasFile::parse(inspected.container.read_file(reader, path)?)
}

/// Replaces the `sasl.jaas.config` settings that Bitnami's image generates with the user's JAAS file, if one is mounted.
///
/// With such a file, Bitnami's scripts create no users of their own, and pass the file to Java. If the mounted file cannot be read,
/// the settings stay and the node is marked as incomplete.
pub(super) fn apply_bitnami_jaas_file(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    node: &mut Node,
) {
    if node.image.family() != Family::Bitnami || !node.settings.iter().any(is_generated_jaas_setting) {
        return;
    }

    if let Some(file) =
        BITNAMI_JAAS_FILES.iter().find_map(|path| JaasFile::parse(container.read_file(reader, path)?))
    {
        let kept = node.settings.iter().filter(|setting| !is_generated_jaas_setting(setting));
        node.replace_settings(kept.cloned().collect());
        node.jaas = Some(Box::new(file));
    } else if let Some(mount) =
        container.mounts().find(|mount| BITNAMI_JAAS_FILES.contains(&mount.target.as_str()))
    {
        let why = "its SASL users are in a file that could not be read";
        node.settings_gap.get_or_insert_with(|| InputGap::new(mount.target.span(), GapCause::Elsewhere, why));
    }
}

fn is_generated_jaas_setting(setting: &Setting) -> bool {
    setting.origin == SettingOrigin::Image && setting.key().ends_with(".sasl.jaas.config")
}

/// Returns the certificate of `node`, if its key store is a PEM file.
pub(super) fn read_certificate(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    node: &Node,
) -> Option<KeytoolCertificate> {
    let store = &node.settings.get("ssl.keystore.location")?.value;
    let text = container.read_file(reader, store.known_str()?.trim())?;
    let header =
        text.slice().split(b'\n').find(|line| line.as_str().starts_with("-----BEGIN CERTIFICATE"))?;
    let names = pem::certificate_names(text.as_str(), header.span())?;
    Some(KeytoolCertificate { store: store.clone(), names, signed_at: None })
}
