//! What the code of applications gets wrong: it reads a variable that its service does not set, or uses the settings of another client.

use super::code;
use super::mounted_settings::is_settings;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::stays_in_folder;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::neighbour::library;
use kraftlint_model::{ForeignSetting, MisnamedVariable};
use kraftlint_reading::properties::Property;

/// The settings that librdkafka does not know, in a properties file that the code names.
fn in_settings_files(reader: &Reader<'_>, model: &Model, name: &str, code: &str) -> Vec<ForeignSetting> {
    let named = model.clients.iter().filter(|client| !client.settings.is_empty()).filter(|client| {
        let file = client.files.first().map(|file| path::file_name(reader.sources.name(*file)));
        file.is_some_and(|file| code.contains(file))
    });
    // Several programs may have a file of that name.
    let nearness = |client: &Client| path::common(&client.folder, name).len();
    let nearest = named.clone().map(nearness).max();
    let found =
        named.filter(|client| Some(nearness(client)) == nearest).flat_map(|client| client.settings.iter());
    found.filter_map(|setting| foreign(&setting.name)).collect()
}

fn foreign(key: &Text) -> Option<ForeignSetting> {
    Some(ForeignSetting { facts: library::foreign_to_librdkafka(key.as_str())?, key: key.clone() })
}

fn is_kcat(name: &str) -> bool {
    name.ends_with("kcat") || name.ends_with("kafkacat")
}

/// The same for kcat, which takes the settings of librdkafka with `-X`, and from the file behind `-F`. `locate` gives the path of that file here.
fn of_kcat(
    reader: &mut Reader<'_>,
    words: &[Slice<'_>],
    locate: impl Fn(&str) -> Option<String>,
) -> Vec<ForeignSetting> {
    let mut found = Vec::new();
    for (option, value) in words.iter().zip(words.iter().skip(1)) {
        match option.as_str() {
            "-X" => found.extend(value.split_once(b'=').and_then(|(key, _)| foreign(&key.to_text()))),
            "-F" => {
                let Some(file) = value.known().and_then(&locate).and_then(|name| reader.open(&name).ok())
                else {
                    continue;
                };
                let parsed = reader.parse(file);
                let passed_on = parsed.properties.iter().filter(|property| !is_converted(property));
                found.extend(passed_on.filter_map(|property| foreign(&property.key)));
            }
            _ => {}
        }
    }
    found
}

/// kcat takes user and password out of a PLAIN login in its file (`try_java_conf_set`).
fn is_converted(property: &Property) -> bool {
    let value = property.value.as_str();
    let is_plain = value.split_once("PlainLoginModule").is_some_and(|(_, options)| {
        let mut words = options.split_whitespace();
        words.next() == Some("required")
            && ["username=\"", "password=\""]
                .iter()
                .all(|start| words.next().is_some_and(|word| word.starts_with(start)))
    });
    property.key.as_str() == "sasl.jaas.config" && (is_plain || !value.contains("LoginModule"))
}

fn of_kcat_in_container(reader: &mut Reader<'_>, process: &Process) -> Vec<ForeignSetting> {
    if !process.image.as_ref().is_some_and(|image| is_kcat(ImageReference::parse(image.as_str()).name)) {
        return Vec::new();
    }
    let words: Vec<Slice<'_>> =
        process.actions().own_words().flat_map(|word| word.slice().split(b' ')).map(Slice::trim).collect();
    of_kcat(reader, &words, |file| {
        let mount = process.mount_at(file)?;
        Some(path::join(mount.beside()?, mount.below(file)))
    })
}

fn of_kcat_in_script(reader: &mut Reader<'_>, file: FileId) -> Vec<ForeignSetting> {
    let source = reader.sources.file(file);
    let script = reader.script(file);
    let folder = path::parent(source.name()).to_owned();
    let runs_kcat =
        |command: &&Command| command.words.first().is_some_and(|word| is_kcat(word.text.as_str()));
    let (calls, others): (Vec<&Command>, Vec<&Command>) = script.commands.iter().partition(runs_kcat);
    // Another command may change the folder, or the file.
    let stays = stays_in_folder(&script);
    let named =
        others.iter().flat_map(|other| other.words.iter().map(|word| &word.text).chain(&other.writes));
    let touched: HashSet<&str> = named.map(|word| path::file_name(word.as_str())).collect();
    let mut found = Vec::new();
    for command in calls {
        let words: Vec<Slice<'_>> = command.words.iter().map(|word| word.text.slice()).collect();
        let is_as_written = |file: &str| {
            stays
                && command.hosts.is_empty()
                && !file.starts_with(['/', '~'])
                && !touched.contains(path::file_name(file))
        };
        found.extend(of_kcat(reader, &words, |file| is_as_written(file).then(|| path::join(&folder, file))));
    }
    found
}

/// The settings in commands and code that their client does not know.
pub(super) fn foreign_settings(reader: &mut Reader<'_>, model: &Model) -> Vec<ForeignSetting> {
    let mut found: Vec<_> =
        model.processes().flat_map(|(_, process)| of_kcat_in_container(reader, process)).collect();
    for file in model.scripts.files() {
        if reader.mentions(file, &["kcat", "kafkacat"]) {
            found.extend(of_kcat_in_script(reader, file));
        }
    }
    let files = source_files(reader, model);
    for name in code::about_kafka(reader, files) {
        let Some(text) = code::read(reader, &name) else { continue };
        let setting = |(facts, range)| ForeignSetting { key: text.slice().range(range).to_text(), facts };
        found.extend(library::misplaced(text.as_str()).map(setting));
        if library::uses_librdkafka(text.as_str()) {
            found.extend(in_settings_files(reader, model, &name, text.as_str()));
        }
    }
    found
}

/// The files with the user's own code, if there is anything that it could connect to.
fn source_files(reader: &Reader<'_>, model: &Model) -> Vec<String> {
    if !model.nodes.iter().any(Node::is_broker) && model.clients.iter().all(|c| c.settings.is_empty()) {
        return Vec::new();
    }
    let mut files = reader
        .files
        .listed(&|name| by_name::is_code(name) || name.ends_with(".sql") || name.ends_with(".xml"));
    files.retain(|file| by_name::is_own(file, reader.names.top(model, file)));
    files
}

/// For each client: the variable that its code reads instead of the one that it gets.
pub(super) fn misnamed(reader: &mut Reader<'_>, model: &Model) -> Vec<Option<Box<MisnamedVariable>>> {
    let files = source_files(reader, model);
    model.clients.iter().map(|client| read_instead(reader, model, client, &files).map(Box::new)).collect()
}

fn read_instead(
    reader: &mut Reader<'_>,
    model: &Model,
    client: &Client,
    files: &[String],
) -> Option<MisnamedVariable> {
    let at = client.process?;
    let (process, deployment) = (model.process(at)?, model.deployment_of(at)?);
    if process.environment_incomplete.is_some() || model.neighbour_of(at).is_some() {
        return None;
    }
    let build = process.build.as_ref()?;
    let folder = build.folder.clone()?;
    let is_shared = || deployment.processes.iter().filter(|s| s.build.is_some()).count() > 1;
    if folder == deployment.folder && is_shared() {
        return None;
    }
    // The only variable with the address.
    let [(set, _)] = client.bootstrap.as_slice() else { return None };
    process.variable(set.as_str())?;
    let (built, _) = dockerfiles::read(reader, build)?;
    let mut read_instead = None;
    for name in path::all_below(files, &folder) {
        let whole = code::read(reader, name)?;
        let text = whole.as_str();
        let lower = text.to_ascii_lowercase();
        // These frameworks make the names of variables themselves.
        let makes_names =
            ["envconfig", "viper", "basesettings", "environ.env", "automaticenv", "configparser"];
        if makes_names.iter().any(|word| lower.contains(word))
            || lower.contains(&set.as_str().to_ascii_lowercase())
        {
            return None;
        }
        read_instead = read_instead.or_else(|| {
            let range = variables(text).find(|range| {
                let name = text.get(range.clone()).unwrap_or_default();
                has_servers(name)
                    && !is_set(process, name)
                    && !built.variables.iter().any(|(n, _)| n.as_str() == name)
            })?;
            Some(whole.slice().range(range).to_text())
        });
    }
    let read = read_instead?;
    // Settings in the image may set the one variable, or refer to the other.
    let deployments = model.files_of_deployments();
    let settings = reader.files.listed(&|name| name.starts_with(".env") || is_settings(name));
    let mut in_image = settings.iter().filter(|file| path::is_below(file, &folder));
    let names_one = |name: &String| {
        code::read(reader, name).is_some_and(|text| {
            let has = |variable: &Text| text.as_str().contains(variable.as_str());
            !deployments.contains(&text.file()) && (has(&read) || has(set))
        })
    };
    (!in_image.any(names_one)).then(|| MisnamedVariable { read: read.clone(), set: set.clone() })
}

fn is_set(process: &Process, name: &str) -> bool {
    process.variable(name).is_some()
}

/// Is this the name of a variable with the brokers' address?
fn has_servers(name: &str) -> bool {
    const ENDS: [&str; 10] =
        ["SERVERS", "SERVER", "BROKERS", "BROKER", "URL", "URI", "HOST", "HOSTS", "ADDR", "ADDRESS"];
    let is_kafkas = contains_any(name, &["KAFKA", "BROKER", "BOOTSTRAP"]);
    is_kafkas && ends_with_any(name, &ENDS) && !name.contains("REGISTRY") && !name.contains("CONNECT")
}

/// The names of the variables that code reads.
fn variables(text: &str) -> impl Iterator<Item = std::ops::Range<usize>> + '_ {
    const BEFORE: [&str; 14] = [
        "process.env.",
        "process.env['",
        "process.env[\"",
        "os.environ[\"",
        "os.environ['",
        "os.environ.get(\"",
        "os.environ.get('",
        "getenv(\"",
        "getenv('",
        "os.Getenv(\"",
        "os.LookupEnv(\"",
        "ENV[\"",
        "ENV.fetch(\"",
        "::var(\"",
    ];
    BEFORE.into_iter().flat_map(move |before| {
        text.match_indices(before).map(move |(start, _)| {
            let start = start + before.len();
            let rest = text.get(start..).unwrap_or_default();
            let length = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(rest.len());
            start..start + length
        })
    })
}
