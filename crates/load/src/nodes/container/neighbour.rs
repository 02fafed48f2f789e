//! Builds the `Neighbour` for a container that runs a known program which connects to the brokers, such as Kafka Connect or Kafdrop.

use super::run::ContainerPurpose;
use super::view::{ContainerView, InspectedContainer};
use super::{arguments, neighbour_files};
use crate::shared::prelude::*;
use crate::shared::programs::program::{add_command_options, is_authentication_setting};
use crate::shared::programs::settings_files;
use kraftlint_knowledge::image::ContainerEnvironment;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::image::scripts::replaces_scripts;
use kraftlint_knowledge::neighbour::login::is_true;
use kraftlint_knowledge::neighbour::{self, KnownProgram, PropertiesParser, ValueRewrite, burrow};
use kraftlint_model::JaasFile;
use kraftlint_reading::properties;

/// The number in [`Neighbour::release`] that stands for the newest release.
const NEWEST_RELEASE: u32 = u32::MAX;

/// Returns the known program in a container, unless the container's command runs something else.
pub(super) fn read(
    reader: &mut Reader<'_>,
    inspected: InspectedContainer<'_>,
    name: &str,
) -> Option<Neighbour> {
    let InspectedContainer { deployment, process_ref, container, environment, run } = inspected;
    if matches!(run.purpose, ContainerPurpose::Idle | ContainerPurpose::Client | ContainerPurpose::Server) {
        return None;
    }
    let image = container.image_reference().map_or("", Text::as_str);
    let program_of_image = neighbour::of_image(image);
    let variable_names = environment.iter().map(|variable| variable.name.as_str());
    let program = program_of_image.or_else(|| neighbour::of_variables(variable_names))?;

    let syntax_error = neighbour_files::find_syntax_error(reader, container, program);
    let mut settings = KafkaSettings::default();
    let has_read_mounts = neighbour_files::add_mounted_settings(reader, container, program, &mut settings);
    add_variables(program, environment, &mut settings);
    add_options(program, inspected, &mut settings);
    add_packed_settings(program, &mut settings);
    // Spring reads further settings from `SPRING_APPLICATION_JSON`, which is treated like a file that was not read.
    let has_all_files = has_read_mounts
        && syntax_error.is_none()
        && neighbour_files::add_kafdrop_settings(reader, container, &mut settings)
        && !environment.iter().any(|variable| variable.name.as_str() == "SPRING_APPLICATION_JSON");
    burrow::apply_client_profiles(&mut settings);

    // If only the variables identify the program, its image is unknown and may set more of them.
    let has_all_variables = program_of_image.is_some()
        && container.variables_gap(run).is_none()
        && !arguments::are_unknown(environment);
    Some(Neighbour {
        program,
        name: name.to_owned(),
        process: Some(process_ref),
        folder: deployment.folder.clone(),
        anchor: container.process.name.span(),
        release: release_in_tag(image),
        is_complete: has_all_variables && has_all_files,
        is_started_by_image: has_all_variables && runs_start_script(program, container, run.purpose),
        has_unread_files: !has_all_files,
        may_authenticate_otherwise: may_authenticate_otherwise(program, environment, &settings),
        jaas_file: jaas_path(program, environment, &settings)
            .and_then(|path| container.read_file(reader, path)),
        build_steps: container
            .built
            .iter()
            .flat_map(|built| &built.runs)
            .map(|step| step.text.clone())
            .collect(),
        settings,
        syntax_error,
        profile: None,
        code: Default::default(),
    })
}

/// Adds the settings that come from variables. They override the files, unless the program is told to write its own file.
fn add_variables(
    program: &KnownProgram,
    environment: &ContainerEnvironment<'_>,
    settings: &mut KafkaSettings,
) {
    let writes_own_file = environment.iter().any(|variable| {
        program.dynamic_config_variable == variable.name.as_str()
            && variable.value.as_ref().and_then(Text::known_str).is_some_and(is_true)
    });

    for variable in environment.iter() {
        let Some(value) = &variable.value else { continue };
        if program.file_variables.contains(&variable.name.as_str()) {
            settings.extend(settings_files::parse_embedded_yaml(value));
        }

        let Some(key) = program.key_for_variable(variable.name.as_str()) else { continue };
        if writes_own_file && settings.get(&key).is_some_and(|setting| setting.origin == SettingOrigin::File)
        {
            continue;
        }
        let origin =
            if variable.is_from_env_file { SettingOrigin::EnvFile } else { SettingOrigin::Environment };
        settings
            .set(Setting::new(variable.name.clone(), value_as_received(program, value), origin).for_key(key));
    }
}

/// Adds the settings that come from command-line options, including the options in variables such as `CMD_ARGS`.
fn add_options(program: &KnownProgram, inspected: InspectedContainer<'_>, settings: &mut KafkaSettings) {
    if program.takes_options {
        settings.extend(arguments::settings(inspected.environment));
        add_command_options(&inspected.container.words, settings);
    }
}

/// Adds the settings inside values that are whole property files, such as Kafdrop's `kafka.properties`.
fn add_packed_settings(program: &KnownProgram, settings: &mut KafkaSettings) {
    let mut unpacked = Vec::new();
    for packed in settings.iter().filter(|setting| program.holds_property_file(setting.key())) {
        let is_base64 = program.value_rewrites.contains(&ValueRewrite::Base64("kafka.properties"));
        unpacked.extend(neighbour::packed::settings(packed, is_base64));
    }
    settings.extend(unpacked);
}

/// Returns `true` if the container runs the start script of the vendor's image, and no mount replaces that script.
fn runs_start_script(
    program: &KnownProgram,
    container: &ContainerView<'_>,
    purpose: ContainerPurpose,
) -> bool {
    // A Dockerfile that is not available may set another entrypoint.
    let has_unread_dockerfile = container.process.build.is_some() && container.built.is_none();
    if has_unread_dockerfile || container.mounts().any(|mount| replaces_scripts(mount.target.as_str())) {
        return false;
    }

    // A program without configuration files gets its options after the image's own entrypoint.
    let has_only_options = program.takes_options
        && program.file_extensions.is_empty()
        && container.words.first().is_some_and(|word| word.as_str().starts_with('-'));
    purpose == ContainerPurpose::Entrypoint || has_only_options
}

/// Returns `true` if something other than the known `settings` may decide how the program authenticates.
fn may_authenticate_otherwise(
    program: &KnownProgram,
    environment: &ContainerEnvironment<'_>,
    settings: &KafkaSettings,
) -> bool {
    // Spring also reads variables with dots in their names.
    let is_unmapped_authentication_variable = |name: &str| {
        name.contains('.') && is_authentication_setting(name) && program.key_for_variable(name).is_none()
    };
    let is_unknown_property_file =
        |setting: &Setting| program.holds_property_file(setting.key()) && setting.value.slice().is_all_hole();

    environment.iter().any(|variable| is_unmapped_authentication_variable(variable.name.as_str()))
        || settings.iter().any(is_unknown_property_file)
}

/// Returns the value of a variable as `program` receives it. The image of a Java program writes its variables to a property file.
pub(super) fn value_as_received(program: &KnownProgram, value: &Text) -> Text {
    if program.parser == PropertiesParser::Java { parse_as_property_value(value) } else { value.clone() }
}

/// Returns `value` as it is read back from a property file, if it has a backslash that continues a line or escapes a quote.
/// Returns any other value unchanged.
pub(super) fn parse_as_property_value(value: &Text) -> Text {
    if !contains_any(value.as_str(), &["\\\n", "\\\""]) {
        return value.clone();
    }
    let lines = properties::parse_value(Text::decoded("key", value.span()), value).properties;
    lines.into_iter().next().map_or_else(|| value.clone(), |line| line.value)
}

/// Returns the path of the JAAS file that a setting or a JVM option names.
fn jaas_path<'e>(
    program: &KnownProgram,
    environment: &'e ContainerEnvironment<'_>,
    settings: &'e KafkaSettings,
) -> Option<&'e str> {
    let setting = settings.iter().find(|setting| setting.key().ends_with(".jaas.path"));
    if let Some(path) = setting.and_then(|setting| setting.value.known_str()) {
        return Some(path);
    }

    let has_jvm_options = |name: &str| match program.java_options_variable {
        // The program's variable is unknown, so any name such as `JAVA_OPTS` may be it.
        "" => name.contains("OPT"),
        expected => name == expected || name == "JAVA_TOOL_OPTIONS",
    };
    let mut variables = environment.iter().filter(|variable| has_jvm_options(variable.name.as_str()));
    variables.find_map(|variable| JaasFile::path_in_options(variable.value.as_ref()?.as_str()))
}

/// Returns the version numbers in the tag of `image`, or an empty list if the release is unknown.
///
/// No tag, or `latest`, stands for the newest release, unless a digest such as `@sha256:…` pins the image.
fn release_in_tag(image: &str) -> Vec<u32> {
    let reference = ImageReference::parse(image);
    // The tag of an image such as `kafka-connect-datagen` begins with the release of the connector.
    if reference.name.ends_with("-datagen") {
        return Vec::new();
    }

    let numbers = reference.version_numbers();
    // Karapace has moved to aiven-open, so the last image under its old name is not the newest.
    let has_moved = (reference.namespace, reference.name) == ("aiven", "karapace");
    let has_digest = image.contains('@');
    let is_newest = matches!(reference.tag, None | Some("latest")) && !has_moved && !has_digest;
    if numbers.is_empty() && is_newest { vec![NEWEST_RELEASE] } else { numbers }
}
