//! Finds the Kafka client libraries in the dependency files of applications, and how the applications use them.

use std::sync::LazyLock;

use super::features::used_features;
use super::retries::may_survive_unavailable_broker;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::list;
use kraftlint_knowledge::neighbour::{SchemeHandling, library};
use kraftlint_model::{ApplicationCode, UsedLibrary};
use kraftlint_reading::compose::ServiceBuild;
use regex::Regex;

/// Returns, for each of the model's clients, what its dependency files and the code with its bootstrap address show.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<ApplicationCode> {
    let builds = builds_by_context(model);
    model.clients.iter().map(|client| read_application(reader, model, &builds, client)).collect()
}

/// Returns the libraries of one client, whether its image is built from the repository, and the protocol and features in its code.
fn read_application(
    reader: &mut Reader<'_>,
    model: &Model,
    builds: &BuildsByContext<'_>,
    client: &Client,
) -> ApplicationCode {
    // A client without a container only belongs to a build if it is in the folder of that build's dependency files.
    let built_folder = builds_with_client(model, builds, client)
        .into_iter()
        .filter_map(|build| dependency_folder(reader, build))
        .find(|folder| client.process.is_some() || path::is_below(&client.folder, folder));
    let builds_image = built_folder.is_some();

    let mut libraries = match built_folder.or_else(|| spring_module_folder(client)) {
        Some(folder) => libraries_in_folder(reader, client, &folder),
        None => Vec::new(),
    };
    // Without a build, the folder is that of a Spring module, and only the Spring Boot release matters.
    if !builds_image {
        libraries.retain(|used| used.facts.name == library::SPRING_BOOT);
    }

    let old_protocol = find_old_protocol(reader, client);
    let features = used_features(reader, client);
    ApplicationCode { libraries, builds_image, misnamed_variable: None, old_protocol, features }
}

/// Maps each build context to its builds, each with its position among all builds of the model.
type BuildsByContext<'m> = HashMap<&'m str, Vec<(usize, &'m ServiceBuild)>>;

fn builds_by_context(model: &Model) -> BuildsByContext<'_> {
    let mut by_context = BuildsByContext::default();
    let builds = model.processes().filter_map(|(_, process)| process.build.as_deref());
    for (position, build) in builds.enumerate() {
        if let Some(context) = &build.folder {
            by_context.entry(context).or_default().push((position, build));
        }
    }
    by_context
}

/// Returns the build of the client's container. For a client without a container, returns the builds whose context contains its
/// folder, in the order of the model.
fn builds_with_client<'m>(
    model: &'m Model,
    builds: &BuildsByContext<'m>,
    client: &Client,
) -> Vec<&'m ServiceBuild> {
    if let Some(process_ref) = client.process {
        return Vec::from_iter(model.process(process_ref).and_then(|process| process.build.as_deref()));
    }

    // `upwards("../shop")` ends with the working directory, which does not contain that folder.
    let folders = path::upwards(&client.folder).filter(|folder| path::is_below(&client.folder, folder));
    let mut enclosing_builds = Vec::from_iter(folders.filter_map(|folder| builds.get(folder)).flatten());
    enclosing_builds.order_by_key(|(position, _)| position);
    enclosing_builds.into_iter().map(|(_, build)| *build).collect()
}

/// Returns the folder with the dependency files of an image. The Dockerfile's folder is preferred, because several programs may share
/// one build context.
fn dependency_folder(reader: &Reader<'_>, build: &ServiceBuild) -> Option<String> {
    let dockerfile_folder = build.dockerfile_path().map(|file| path::parent(&file).to_owned());
    let mut candidates = dockerfile_folder.into_iter().chain(build.folder.clone());
    candidates.find(|folder| by_name::find_in(reader.files, folder, &by_name::DEPENDENCY_FILES).is_some())
}

/// Returns the module folder of a Spring application that sets its address under `spring.kafka.properties.`. Whether that key takes
/// effect depends on the Spring Boot release.
fn spring_module_folder(client: &Client) -> Option<String> {
    if !client.bootstrap.iter().any(|(key, _)| key.as_str().starts_with("spring.kafka.properties.")) {
        return None;
    }
    Some(client.folder.strip_suffix("src/main/resources")?.trim_end_matches('/').to_owned())
}

/// Returns the Kafka libraries in the dependency files in `folder`, each with whether the application retries at startup, and with any
/// scheme in the client's address that the library refuses.
fn libraries_in_folder(reader: &mut Reader<'_>, client: &Client, folder: &str) -> Vec<UsedLibrary> {
    let mut libraries = Vec::new();
    for file_name in by_name::DEPENDENCY_FILES {
        let Some(dependencies) = reader.code_at(&path::child(folder, file_name)) else { continue };
        for (facts, range, has_known_version) in library::find(file_name, dependencies.as_str()) {
            let fails_without_broker = !facts.startup_error.is_empty();
            let retries_at_startup = fails_without_broker && may_survive_unavailable_broker(reader, folder);
            let refused_scheme =
                if facts.scheme == SchemeHandling::Invalid { first_scheme(reader, client) } else { None };

            let version_or_name = dependencies.slice().range(range).to_text();
            libraries.push(UsedLibrary {
                facts,
                version_or_name,
                has_known_version,
                retries_at_startup,
                refused_scheme,
            });
        }
    }
    libraries
}

/// Returns the key and the scheme of the client's first bootstrap address that has a scheme such as `PLAINTEXT://`.
fn first_scheme(reader: &Reader<'_>, client: &Client) -> Option<(Text, Text)> {
    client.bootstrap.iter().find_map(|(key, servers)| {
        let scheme =
            list::non_empty_elements(servers.slice()).find_map(|server| protocol_scheme(reader, server))?;
        Some((key.clone(), scheme))
    })
}

/// Returns the scheme of one bootstrap server, including `://`, if it is one of Kafka's security protocols.
fn protocol_scheme(reader: &Reader<'_>, server: Slice<'_>) -> Option<Text> {
    const SCHEMES: [&str; 4] = ["SASL_PLAINTEXT://", "SASL_SSL://", "PLAINTEXT://", "SSL://"];

    if let Some((name, _)) = address::split_scheme(server.as_str()) {
        let scheme = server.range(0..name.len() + "://".len());
        let is_protocol = SCHEMES.iter().any(|protocol| protocol.eq_ignore_ascii_case(scheme.as_str()));
        return is_protocol.then(|| scheme.to_text());
    }

    // An address that was found inside a longer text does not include its scheme, so look at the text before it.
    let code = reader.code(server.span().file);
    let scheme_end = server.span().start as usize;
    let before = code.as_str().get(..scheme_end)?;
    let scheme = SCHEMES.into_iter().find(|scheme| before.ends_with(scheme))?;
    Some(code.slice().range(scheme_end - scheme.len()..scheme_end).to_text())
}

/// Returns the code that makes kafka-python or sarama use the protocol of Kafka before 0.11, such as `api_version=(0, 10, 1)`.
fn find_old_protocol(reader: &Reader<'_>, client: &Client) -> Option<Span> {
    static OLD_VERSION: LazyLock<Option<Regex>> = LazyLock::new(|| {
        Regex::new(
            r"\bapi_version ?= ?\( ?0, ?(?:8|9|10)\b[, 0-9]*\)|\.Version = sarama\.V0_(?:8|9|10)_[0-9_]+",
        )
        .ok()
    });

    for file in client.bootstrap.iter().map(|(_, servers)| servers.file()) {
        if ends_with_any(reader.sources.name(file), &[".py", ".go"])
            && reader.mentions(file, &["api_version", "sarama.V0_"])
            && let Some(version) = OLD_VERSION.as_ref()?.find(reader.code(file).as_str())
        {
            return Some(Span::new(file, version.range()));
        }
    }
    None
}
