//! The program beside the brokers that a container runs, with its variables, options and configuration files.

use super::arguments;
use super::files::text_at;
use super::run::{ContainerPurpose as Purpose, ContainerRun};
use super::view::ContainerView;
use crate::shared::prelude::*;
use crate::shared::programs::program::{is_for_login, options};
use crate::shared::programs::settings_files;
use kraftlint_knowledge::image::ContainerEnvironment;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::image::scripts::replaces_scripts;
use kraftlint_knowledge::neighbour::login::is_on;
use kraftlint_knowledge::neighbour::{self, KnownProgram, PropertiesParser, ValueRewrite, burrow};
use kraftlint_model::JaasFile;
use kraftlint_reading::{properties, yaml};

/// The program in `container`, if it is a known one and its own start script may run.
pub(super) fn neighbour(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    run: &ContainerRun,
    environment: &ContainerEnvironment<'_>,
    at: ProcessRef,
    name: &str,
    folder: &str,
) -> Option<Neighbour> {
    if matches!(run.program, Purpose::Idle | Purpose::Client | Purpose::Server) {
        return None;
    }
    let process = container.process;
    let image = container.reference().map_or("", Text::as_str);
    let of_image = neighbour::of_image(image);
    let names = environment.iter().map(|v| v.name.as_str());
    let program = of_image.or_else(|| neighbour::of_variables(names))?;
    let mut settings = KafkaSettings::default();
    let syntax_error = syntax_error(reader, container, program);
    let has_other_files = files(reader, container, program, &mut settings) || syntax_error.is_some();

    // A variable overrides a file, unless the program can write the file itself.
    let writes = |v: &Variable| {
        program.writes_file_with == v.name.as_str()
            && v.value.as_ref().is_some_and(|v| v.known().is_some_and(is_on))
    };
    let is_written = environment.iter().any(writes);
    for variable in environment.iter() {
        let Some(value) = &variable.value else { continue };
        if program.file_variables.contains(&variable.name.as_str()) {
            settings.extend(settings_files::in_yaml(value));
        }

        let Some(key) = program.key(variable.name.as_str()) else { continue };
        if is_written && settings.get(&key).is_some_and(|s| s.origin == SettingOrigin::File) {
            continue;
        }
        let origin = if variable.from_file { SettingOrigin::EnvFile } else { SettingOrigin::Environment };
        settings.set(Setting::new(variable.name.clone(), received(program, value), origin).for_key(key));
    }

    if program.takes_options {
        settings.extend(arguments::settings(environment));
        options(&container.words, &mut settings);
    }
    let inside = |packed: &Setting| {
        let is_base64 = program.changes.contains(&ValueRewrite::Base64("kafka.properties"));
        neighbour::packed::settings(packed, is_base64)
    };
    let packed: Vec<Setting> =
        settings.iter().filter(|s| program.is_packed(s.key())).flat_map(inside).collect();
    settings.extend(packed);
    let has_other_files = has_other_files
        || !kafdrops_file(reader, container, &mut settings)
        || environment.iter().any(|v| v.name.as_str() == "SPRING_APPLICATION_JSON");
    burrow::follow_profiles(&mut settings);

    // Spring also reads variables with dots in their names.
    let is_dotted = |v: &Variable| v.name.as_str().contains('.') && is_for_login(v.name.as_str());
    let has_other_login = environment.iter().any(|v| is_dotted(v) && program.key(v.name.as_str()).is_none())
        || settings.iter().any(|s| program.is_packed(s.key()) && s.value.slice().is_all_hole());
    let login_file = login_file(program, environment, &settings).map(str::to_owned);
    let login_file = login_file.and_then(|path| text_at(reader, container, &path));

    // A Dockerfile that is here shows whether it has its own entrypoint.
    let is_vendors = of_image.is_some() && (process.build.is_none() || container.built.is_some());
    let is_pristine = !container.mounts().any(|m| replaces_scripts(m.target.as_str()));
    let has_all_variables = of_image.is_some()
        && container.unseen_variables(run).is_none()
        && !arguments::are_unknown(environment);
    // A program without configuration files gets its options after the image's own entrypoint.
    let has_only_options = program.takes_options
        && program.formats.is_empty()
        && container.words.first().is_some_and(|word| word.as_str().starts_with('-'));
    Some(Neighbour {
        program,
        name: name.to_owned(),
        process: Some(at),
        folder: folder.to_owned(),
        anchor: process.name.span(),
        release: release(image),
        settings,
        is_complete: has_all_variables && !has_other_files,
        is_started_by_image: has_all_variables
            && is_vendors
            && is_pristine
            && (run.program == Purpose::Standard || has_only_options),
        has_other_files,
        has_other_login,
        login_file,
        build_steps: container
            .built
            .iter()
            .flat_map(|built| &built.runs)
            .map(|run| run.text.clone())
            .collect(),
        syntax_error,
        profile: None,
        code: Default::default(),
    })
}

/// Adds the settings in the file that Kafdrop is told to read. Returns false if that file is not here.
fn kafdrops_file(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    settings: &mut KafkaSettings,
) -> bool {
    let Some(file) = settings.get("kafka.properties.file").cloned() else { return true };
    let Some(value) = text_at(reader, container, file.value.as_str()) else { return false };
    let packed = Setting { mapped: Some("kafka.properties".into()), value, ..file };
    settings.extend(neighbour::packed::settings(&packed, false));
    true
}

/// The image of a Java program writes its variables to a property file.
pub(super) fn received(program: &KnownProgram, value: &Text) -> Text {
    if program.parser == PropertiesParser::Java { through_property_file(value) } else { value.clone() }
}

/// There, a backslash continues a line or escapes a quote.
pub(super) fn through_property_file(value: &Text) -> Text {
    if !contains_any(value.as_str(), &["\\\n", "\\\""]) {
        return value.clone();
    }
    let lines = properties::parse_value(Text::decoded("key", value.span()), value).properties;
    lines.into_iter().next().map_or_else(|| value.clone(), |line| line.value)
}

/// The path of the JAAS file that a setting or an option for Java names.
fn login_file<'e>(
    program: &KnownProgram,
    environment: &'e ContainerEnvironment<'_>,
    settings: &'e KafkaSettings,
) -> Option<&'e str> {
    let set = settings.iter().find(|s| s.key().ends_with(".jaas.path")).and_then(|s| s.value.known());
    let is_read = |name: &str| match program.java_options {
        "" => name.contains("OPT"),
        read => name == read || name == "JAVA_TOOL_OPTIONS",
    };
    let mut options = environment.iter().filter(|v| is_read(v.name.as_str()));
    set.or_else(|| options.find_map(|v| JaasFile::named_in(v.value.as_ref()?.as_str())))
}

/// The numbers in the tag. Without a tag, or with `latest`, it is the newest release.
fn release(image: &str) -> Vec<u32> {
    let reference = ImageReference::parse(image);
    // Its tag begins with the release of the connector.
    if reference.name.ends_with("-datagen") {
        return Vec::new();
    }
    let numbers = reference.numbers();
    // Karapace has moved to aiven-open, so the last image under its old name is not the newest.
    let has_moved = (reference.space, reference.name) == ("aiven", "karapace");
    let is_newest = matches!(reference.tag, None | Some("latest")) && !has_moved && !image.contains('@');
    if numbers.is_empty() && is_newest { vec![u32::MAX] } else { numbers }
}

/// Reads the program's configuration files. Returns true if there may be others.
fn files(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    program: &KnownProgram,
    settings: &mut KafkaSettings,
) -> bool {
    let has_format = |path: &str| program.formats.iter().any(|format| path.ends_with(format));
    let mut has_others = false;
    for mount in container.mounts() {
        let target = mount.target.as_str().trim_end_matches('/');
        let below = |file: &&str| path::is_below(file, target) && *file != target;
        let inside: Vec<&str> = program.files.iter().copied().filter(below).collect();
        let (is_file, is_folder) = (has_format(target), !inside.is_empty());
        if !is_file && !is_folder {
            continue;
        }
        let source = match &mount.source {
            MountSource::Bind(_, Some(source)) => source,
            MountSource::Content(text) if !settings_files::is_yaml(target) || text.known().is_some() => {
                settings.extend(settings_files::in_content(target, text));
                continue;
            }
            _ => {
                has_others = true;
                continue;
            }
        };
        let sources: Vec<String> = match is_file {
            true => vec![source.clone()],
            false => {
                let paths = inside.iter().filter_map(|f| {
                    Some(path::join(source, f.strip_prefix(target)?.trim_start_matches('/')))
                });
                paths.flat_map(|path| matching(reader, path)).collect()
            }
        };
        let read = sources.iter().filter_map(|source| settings_files::read(reader, source));
        let read = read.map(|found| settings.extend(found)).count();
        has_others |= read == 0;
    }
    has_others
}

/// The first mistake in a YAML file that is mounted where the program looks for it. Some programs fill in placeholders first.
fn syntax_error(
    reader: &mut Reader<'_>,
    container: &ContainerView<'_>,
    program: &KnownProgram,
) -> Option<(Span, String)> {
    let is_read = |target: &str| program.files.contains(&target) && by_name::is_yaml(target);
    let source = container.mounts().find(|mount| is_read(mount.target.as_str()))?.beside()?;
    let tree = reader.open(source).ok().map(|file| reader.yaml(file))?;
    if let Some(invalid) = reader.sources.file(tree.file()).content().first_invalid() {
        return Some((Span::new(tree.file(), invalid), "this is not UTF-8 text".to_owned()));
    }
    let is_template = reader.says(tree.file(), &["{{", "{%", "${"]);
    tree.problems().iter().find_map(|problem| match problem {
        yaml::YamlProblem::Syntax { message, .. } if !is_template => {
            Some((tree.place(problem), message.clone()))
        }
        _ => None,
    })
}

/// The files that a path stands for: `pipeline/*.conf` may be several.
fn matching(reader: &Reader<'_>, path: String) -> Vec<String> {
    let Some((folder, end)) = path.split_once("/*") else { return vec![path] };
    let mut found = reader.files.listed(&|name| name.ends_with(end));
    found.retain(|file| path::parent(file) == folder);
    found
}
