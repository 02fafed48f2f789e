//! The settings in the image of an application. They only count if nothing that the files show overrides them: no variable, option, start
//! script or mounted file. The file of the chosen profile goes before the main one.

use crate::clients::application::broker_addresses::{just_misses, leads_to_broker, looks_at_itself};
use crate::clients::application::clients::is_ignored_by_spring;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use crate::shared::programs::program::{self, ProgramEntry};
use crate::shared::programs::{framework, spring_binding};
use crate::shared::search::addresses::addresses;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::neighbour::variables::{names_servers, without_index};

/// Variables that bring other settings into these programs, by the start of their names.
const OVERRIDING: [&str; 12] = [
    "SPRING_PROFILES",
    "SPRING_CONFIG",
    "SPRING_APPLICATION_JSON",
    "SPRING_CLOUD",
    "QUARKUS_PROFILE",
    "QUARKUS_CONFIG",
    "SMALLRYE_CONFIG",
    "MICRONAUT_",
    "JAVA_",
    "JDK_",
    "JVM_",
    "_JAVA",
];

/// The variable that chooses Spring's profiles.
const PROFILE: &str = "SPRING_PROFILES_ACTIVE";

/// How Quarkus marks the keys that only count in production.
const PROD: &str = "%prod.";

/// The settings with which a program runs, and the variables of its container.
pub(super) struct ProgramSettings {
    entries: Vec<ProgramEntry>,
    variables: Vec<(String, String)>,
}

impl ProgramSettings {
    /// `None` if the program may get others than those in the file `name` and in its profile.
    pub(super) fn read(reader: &mut Reader<'_>, process: &Process, name: &str) -> Option<ProgramSettings> {
        let mut entries = entries(reader, name);
        let mut variables = (!entries.is_empty()).then(|| variables(reader, process))??;
        let of_profile = of_profile(reader, name, &variables)?;
        // Without its own addresses, a profile may still have the value of a reference.
        if of_profile.iter().any(|entry| names_servers(entry.key.as_str())) {
            entries.retain(|entry| !names_servers(entry.key.as_str()));
        } else {
            variables.extend(of_profile.iter().map(|entry| (entry.key.as_str().to_owned(), String::new())));
        }
        if of_profile.iter().any(|entry| names_registry(entry.key.as_str())) {
            entries.retain(|entry| !names_registry(entry.key.as_str()));
        }
        entries.extend(of_profile);
        // Quarkus puts the profile before the key. In an image, it is `prod` unless a variable says otherwise.
        entries.retain(|e| !e.key.as_str().starts_with('%') || e.key.as_str().starts_with(PROD));
        let for_prod: Vec<String> =
            entries.iter().filter_map(|e| e.key.as_str().strip_prefix(PROD).map(str::to_owned)).collect();
        entries.retain(|e| !for_prod.iter().any(|key| key == e.key.as_str()));
        let brings_others = |e: &ProgramEntry| {
            let key = e.key.as_str();
            key.starts_with("spring.profiles")
                || key.starts_with("spring.config")
                || key == "quarkus.profile"
                || key.starts_with("spring.cloud.") && key.contains(".config.") && e.value.as_str() != "false"
        };
        // With Spring Cloud, a server may have the settings.
        let has_others = !beside(reader, name, "bootstrap").is_empty()
            || entries.iter().any(brings_others)
            || has_other_settings(process, &variables);
        (!has_others).then_some(ProgramSettings { entries, variables })
    }

    /// The addresses that lead the service to a broker or to itself, each with its key.
    pub(super) fn servers(&self, model: &Model, at: ProcessRef) -> Vec<(Text, Text)> {
        let astray = |value: &Text| {
            let mut all = addresses(value.slice()).map(|a| a.to_text()).peekable();
            all.peek().is_some()
                && all.all(|a| {
                    looks_at_itself(model, at, &a)
                        || leads_to_broker(model, at, &a)
                        || just_misses(model, at, &a)
                })
        };
        let counts = |e: &&ProgramEntry| {
            names_servers(e.key.as_str()) && astray(&e.value) && !is_overridden(e, &self.variables)
        };
        // Without a reference to a variable around it: `${BROKERS:localhost:9092}`.
        let servers = |entry: &ProgramEntry| -> Vec<(Text, Text)> {
            addresses(entry.value.slice()).map(|a| (entry.key.clone(), a.to_text())).collect()
        };
        self.entries.iter().filter(counts).flat_map(servers).collect()
    }

    /// Spring's default, if it has settings for Kafka, but nothing speaks of the brokers.
    pub(super) fn by_default(&self) -> Option<(Text, Text)> {
        let place = self.entries.iter().find(|e| e.key.as_str().starts_with("spring.kafka."))?.key.span();
        let speaks = |name: &str| contains_any(&plain(name), &["BOOTSTRAP", "BROKER"]);
        // The application may have a key of its own for them.
        let has_address = |e: &ProgramEntry| {
            e.key.as_str().contains("kafka") && addresses(e.value.slice()).next().is_some()
        };
        let is_set = self.entries.iter().any(|e| {
            speaks(e.key.as_str())
                || has_address(e)
                || e.value.as_str().contains("${KAFKA_B")
                || e.value.as_str().contains("KafkaAutoConfiguration")
        }) || self
            .variables
            .iter()
            .any(|(name, _)| !is_ignored_by_spring(name) && (speaks(name) || name.contains("KAFKA")));
        (!is_set).then(|| {
            (Text::decoded("spring.kafka.bootstrap-servers", place), Text::decoded("localhost:9092", place))
        })
    }

    /// The addresses of Schema Registry. Spring passes them on to serializers, and only Confluent's use them.
    pub(super) fn registries(&self) -> impl Iterator<Item = &ProgramEntry> {
        let is_set =
            self.variables.iter().any(|(name, value)| !value.is_empty() && plain(name).contains("REGISTRY"));
        let has_serializer = self.entries.iter().any(|e| e.value.as_str().starts_with("io.confluent."));
        let all = || self.entries.iter().filter(|e| names_registry(e.key.as_str()));
        // Which of several values counts is unknown.
        let are_same = all().zip(all().skip(1)).all(|(one, next)| one.value.as_str() == next.value.as_str());
        all().filter(move |e| {
            are_same
                && !is_set
                && (has_serializer || !e.key.as_str().starts_with("spring."))
                && !e.value.as_str().contains("${")
        })
    }
}

fn names_registry(key: &str) -> bool {
    plain(key).ends_with("SCHEMAREGISTRYURL")
}

fn entries(reader: &mut Reader<'_>, name: &str) -> Vec<ProgramEntry> {
    let Ok(file) = reader.open(name) else { return Vec::new() };
    if name.ends_with(".properties") {
        return spring_binding::keys(program::entries(&reader.parse(file)));
    }
    let is_for_kafka = || reader.code(file).as_str().to_ascii_lowercase().contains("kafka");
    if !by_name::APPLICATION_SETTINGS.contains(&path::file_name(name)) || is_for_kafka() {
        framework::common(&reader.yaml(file))
    } else {
        Vec::new()
    }
}

/// The names and values of all variables in the container; `None` if there may be more, or if its program is started with options.
fn variables(reader: &mut Reader<'_>, process: &Process) -> Option<Vec<(String, String)>> {
    let (built, _) = dockerfiles::read(reader, process.build.as_ref()?)?;
    let words = [&process.entrypoint, &process.command, &built.entrypoint, &built.command];
    let all = Vec::from_iter(words.into_iter().flatten().flat_map(|words| &words.words).cloned());
    let script = script::parse_argv(&all);
    let changes = |word: &str| contains_any(word, &["-D", "--", "profile", "kafka", "config"]);
    // Such an image only shares the folder with the program that has these settings.
    let is_other =
        matches!(ImageReference::parse(built.base.as_str()).name, "node" | "python" | "postgres" | "mysql");
    let mut brings = |copy: &Mount| match copy.beside() {
        Some(script) if by_name::is_sh(script) => {
            let is_java = |line: &&str| line.contains("java ") || line.contains("export ");
            reader.code_at(script).is_some_and(|text| text.as_str().lines().filter(is_java).any(changes))
        }
        // Spring prefers such a file to the one in the jar.
        Some(file) => copy.target.as_str().contains("/application.") && !file.contains("src/main/"),
        None => false,
    };
    if is_other
        || process.environment_incomplete.is_some()
        || script.operands().map(Text::as_str).any(changes)
        || built.files.iter().any(&mut brings)
    {
        return None;
    }
    let text = |text: &Text| text.as_str().to_owned();
    let own =
        process.environment.iter().map(|v| (text(&v.name), v.value.as_ref().map_or_else(String::new, text)));
    Some(own.chain(built.variables.iter().map(|(name, value)| (text(name), text(value)))).collect())
}

/// Letters and digits only: `spring.kafka.bootstrap-servers` is `SPRING_KAFKA_BOOTSTRAPSERVERS`.
fn plain(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_uppercase()).collect()
}

/// Does a variable set the same key, or the one that the value refers to: `${BROKERS:localhost:9092}`?
fn is_overridden(entry: &ProgramEntry, variables: &[(String, String)]) -> bool {
    let key = entry.key.as_str();
    let key = plain(key.strip_prefix(PROD).unwrap_or(key));
    let value = entry.value.as_str();
    let refers = |name: &str| {
        value.split("${").skip(1).any(|rest| {
            let end = rest.find([':', '}']).unwrap_or(rest.len());
            rest.get(..end).is_some_and(|used| plain(used) == plain(name))
        })
    };
    let is_springs = key.starts_with("SPRINGKAFKABOOTSTRAP");
    variables.iter().any(|(name, _)| {
        let name = name.as_str();
        plain(without_index(name)) == key
            || refers(name)
            || is_springs && name.starts_with("SPRING_KAFKA") && names_servers(name)
    })
}

/// The settings of the profile or environment that a variable chooses for the main file `name`; `None` if they are unknown.
fn of_profile(
    reader: &mut Reader<'_>,
    name: &str,
    variables: &[(String, String)],
) -> Option<Vec<ProgramEntry>> {
    let chosen = |names: &[&str]| {
        variables.iter().find(|(name, _)| names.contains(&name.as_str())).map(|(_, value)| value.trim())
    };
    if let Some(start) = name.strip_suffix(".json") {
        let file = format!(
            "{start}.{}.json",
            chosen(&["ASPNETCORE_ENVIRONMENT", "DOTNET_ENVIRONMENT"]).unwrap_or("Production")
        );
        let is_here = reader.files.kind(&file) == Kind::File;
        let found = if is_here { entries(reader, &file) } else { Vec::new() };
        return (!is_here || found.iter().any(|entry| names_servers(entry.key.as_str()))).then_some(found);
    }
    let profile = match chosen(&[PROFILE]) {
        None if beside(reader, name, "application-default").is_empty() => return Some(Vec::new()),
        chosen => chosen.unwrap_or("default"),
    };
    if !framework::is_one_profile(profile) {
        return None;
    }

    let files = beside(reader, name, &format!("application-{profile}"));
    let mut parts: Vec<Vec<ProgramEntry>> = files.iter().map(|file| entries(reader, file)).collect();
    for file in files.iter().map(String::as_str).chain([name]).filter(|file| !file.ends_with(".properties")) {
        let file = reader.open(file).ok()?;
        parts.push(framework::for_profile(&reader.yaml(file), profile)?);
    }
    parts.retain(|part| !part.is_empty());
    // The file of the profile may be in another module, or be kept out of the repository.
    let stem = format!("application-{profile}.");
    let is_ignored =
        |end: &str| reader.files.is_ignored(&path::child(path::parent(name), &format!("{stem}{end}")));
    let has_none = || {
        !by_name::APPLICATION_FORMATS.into_iter().any(is_ignored)
            && reader.files.listed(&|name| name.starts_with(&stem)).is_empty()
    };

    // If several parts have settings, it is unclear which one wins.
    match parts.len() {
        0 if !files.is_empty() || has_none() => Some(Vec::new()),
        1 => parts.pop(),
        _ => None,
    }
}

/// The files that Spring finds under the name `stem`, if its main one is `name`.
fn beside(reader: &Reader<'_>, name: &str, stem: &str) -> Vec<String> {
    let names = ["", "config/"]
        .into_iter()
        .flat_map(|folder| by_name::APPLICATION_FORMATS.map(|end| format!("{folder}{stem}.{end}")));
    names
        .map(|file| path::join(path::parent(name), &file))
        .filter(|file| reader.files.kind(file) == Kind::File)
        .collect()
}

/// Does a variable or a mounted file bring other settings?
fn has_other_settings(process: &Process, variables: &[(String, String)]) -> bool {
    let starts = |name: &str| starts_with_any(&name.to_ascii_uppercase(), &OVERRIDING);
    if variables.iter().any(|(name, _)| name != PROFILE && starts(name)) {
        return true;
    }
    let files = ["application", "appsettings", "config", ".properties", ".yml", ".yaml", ".json"];
    process.mounts.iter().any(|mount| files.iter().any(|part| mount.target.as_str().contains(part)))
}
