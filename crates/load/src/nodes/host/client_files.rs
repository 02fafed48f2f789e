//! Adds the clients, programs and framework applications that configuration files define to the model.

use std::sync::Arc;

use super::spring_boot;
use crate::shared::files::rendered::ClientFile;
use crate::shared::prelude::*;
use crate::shared::programs::framework::{self, ApplicationProfile, ProfileClients};
use crate::shared::programs::program::{self, EmbeddedClientSettings};
use crate::shared::properties::owner::{self, PropertyFileOwner};
use crate::shared::properties::standalone;
use kraftlint_knowledge::kafka::mention;
use kraftlint_knowledge::neighbour::{KnownProgram, PropertiesParser, SPRING, connect};
use kraftlint_model::{ClientKind, Connector, PropertyFile, PropertyFileKind, implicit_value};
use kraftlint_reading::jinja::ANY_LINES;
use kraftlint_reading::properties;
use kraftlint_reading::source::role_of;

/// Adds the client or program that a property file configures.
///
/// The files of a framework such as Spring override each other, so their profiles are returned for [`add_applications`] instead.
pub(super) fn add(
    reader: &mut Reader<'_>,
    model: &mut Model,
    file: FileId,
    owner: PropertyFileOwner,
    parsed: &Arc<Properties>,
) -> Vec<ApplicationProfile> {
    match owner {
        PropertyFileOwner::Client(kind) => add_client_file(reader, model, file, kind, parsed),
        PropertyFileOwner::Program(program) if program.parser == PropertiesParser::Framework => {
            return ApplicationProfile::from_properties(file, program, parsed, &reader.sources);
        }
        PropertyFileOwner::Program(program) => add_program_file(reader, model, file, program, parsed),
        PropertyFileOwner::Server
        | PropertyFileOwner::Topic
        | PropertyFileOwner::Directory
        | PropertyFileOwner::Template => {}
    }
    Vec::new()
}

/// Adds the Kafka client that a file such as `producer.properties` configures.
pub(super) fn add_client_file(
    reader: &mut Reader<'_>,
    model: &mut Model,
    file: FileId,
    kind: ClientKind,
    parsed: &Arc<Properties>,
) {
    let path = reader.sources.name(file);
    let mut client =
        standalone::build_client(file, &reader.names.name_for_file(path), path::parent(path), kind, parsed);
    assume_external_jaas_config(reader, file, &mut client);
    reader.log.note(path, true, "client properties");
    add_client_and_property_file(reader, model, client, file, parsed);
}

/// Adds a known program, such as Kafka Connect, with the Kafka clients that its file configures.
fn add_program_file(
    reader: &mut Reader<'_>,
    model: &mut Model,
    file: FileId,
    program: &'static KnownProgram,
    parsed: &Arc<Properties>,
) {
    let path = reader.sources.name(file);
    let (name, folder) = (reader.names.name_for_file(path), path::parent(path));
    if program.name == connect::CONNECTOR.name {
        model.connectors.extend(Connector::of_properties(parsed));
    }
    if !program.connections.is_empty() {
        model.neighbours.push(program::neighbour_from_file(
            program,
            file,
            &name,
            folder,
            program::property_entries(parsed),
        ));
    }

    let description = program::file_description(program);
    let Some(settings) = EmbeddedClientSettings::new(program, &program::property_entries(parsed)) else {
        reader.log.note(path, false, format!("{description}, without Kafka's clients"));
        return;
    };
    reader.log.note(path, true, description);

    let client = standalone::build_program_client(file, &name, folder, settings);
    if program.parser == PropertiesParser::Java {
        add_client_and_property_file(reader, model, client, file, parsed);
    } else {
        add_client(reader, model, client);
    }
}

/// Adds the applications whose Kafka clients are created by a framework such as Spring.
pub(super) fn add_applications(
    reader: &mut Reader<'_>,
    model: &mut Model,
    applications: &[ApplicationProfile],
) {
    // The second loop replaces this note for each file that has a profile with clients.
    for ApplicationProfile { file, program, .. } in applications {
        let note = format!("{}, without Kafka's clients", program::file_description(program));
        reader.log.note(reader.sources.name(*file), false, note);
    }

    let clients = framework::resolve_clients(applications, &reader.sources);
    for (application, ProfileClients { settings, required_profile }) in applications.iter().zip(clients) {
        let path = reader.sources.name(application.file).to_owned();
        let (name, folder) = (application.name(&reader.sources, reader.names), path::parent(&path));
        if !application.program.connections.is_empty() {
            let entries = application.entries.clone();
            let neighbour =
                program::neighbour_from_file(application.program, application.file, &name, folder, entries);
            model.neighbours.push(Neighbour { profile: required_profile.clone(), ..neighbour });
        }

        let Some(settings) = settings else { continue };
        reader.log.note(&path, true, program::file_description(application.program));
        let mut client = standalone::build_program_client(application.file, &name, folder, settings);
        if application.program.name == SPRING
            && !client.embedded_clients.is_empty()
            && let Some(versions) = spring_boot::client_versions(reader, &client.folder)
        {
            client.versions = versions;
        }
        add_client(reader, model, Client { profile: required_profile, ..client });
    }
}

/// Adds the clients and programs of a file that Ansible renders for a host.
///
/// They get the host's name and folder and the file's gap. A client without a known release gets the one in the file's path.
pub(super) fn read_rendered(reader: &mut Reader<'_>, model: &mut Model, rendered: &ClientFile) {
    let file = rendered.text.file();
    let (first_client, first_neighbour) = (model.clients.len(), model.neighbours.len());
    let gap = add_rendered(reader, model, rendered);

    // A file in `kafka_2.13-3.9.1/config` is for the programs of that release.
    let release = mention::find_releases(path::parent(&rendered.path)).pop();

    // The new clients and programs take their name and folder from the host, not from the template.
    let template_name = reader.names.name_for_file(reader.sources.name(file));
    for client in model.clients.iter_mut().skip(first_client) {
        client.name = client.name.replacen(&template_name, &rendered.name, 1);
        client.files = vec![reader.sources.template_of(file)];
        client.folder.clone_from(&rendered.folder);
        client.settings_gap.clone_from(&gap);
        if let Some(release) = &release
            && client.versions == VersionSet::all()
        {
            client.versions = release.named.versions;
        }
    }
    for neighbour in model.neighbours.iter_mut().skip(first_neighbour) {
        neighbour.name = neighbour.name.replacen(&template_name, &rendered.name, 1);
        neighbour.folder.clone_from(&rendered.folder);
        neighbour.is_complete &= gap.is_none();
    }
}

/// Adds what a rendered YAML or property file configures, and returns why the file may have further settings.
fn add_rendered(reader: &mut Reader<'_>, model: &mut Model, rendered: &ClientFile) -> Option<InputGap> {
    let file = rendered.text.file();
    let mut parsed = properties::parse_text(rendered.text.slice());
    let unknown_lines = parsed.properties.iter().find(|line| line.key.known_str().is_none()).map(|line| {
        InputGap::new(line.key.span(), GapCause::Placeholder, "these lines are only known when Ansible runs")
    });

    if role_of(&rendered.path) == Some(Role::Yaml) {
        // In YAML, only the marker that stands for whole unknown lines counts as a gap.
        let gap = unknown_lines.filter(|gap| reader.sources.text(gap.span).starts_with(ANY_LINES));
        let applications = ApplicationProfile::from_yaml(&reader.yaml(file)).unwrap_or_default();
        add_applications(reader, model, &applications);
        return gap;
    }

    parsed.properties.retain(|line| line.key.known_str().is_some());
    if let Some(owner) = owner::detect_owner(&rendered.path, &parsed) {
        let applications = add(reader, model, file, owner, &Arc::new(parsed));
        add_applications(reader, model, &applications);
    }
    rendered.incomplete.clone().or(unknown_lines)
}

/// Gives a SASL client without `sasl.jaas.config` an unknown value for it, if its JVM may get a JAAS file from the same folder.
fn assume_external_jaas_config(reader: &Reader<'_>, file: FileId, client: &mut Client) {
    const KEY: &str = "sasl.jaas.config";
    let protocol =
        client.settings.get("security.protocol").map_or("", |setting| setting.value.as_str().trim());
    if !protocol.to_ascii_uppercase().starts_with("SASL") || client.settings.get(KEY).is_some() {
        return;
    }

    // A rendered file ends up on a host, where any file may be next to it.
    let is_rendered = reader.sources.file(file).rendering().is_some();
    let exists = |name: &&str| reader.files.kind(&path::join(&client.folder, name)) == Kind::File;
    if is_rendered || by_name::CLIENT_JAAS_FILES.iter().any(exists) {
        let setting =
            Setting::new(implicit_value(KEY, client.anchor), Text::hole(client.anchor), SettingOrigin::File);
        client.settings.set(setting);
    }
}

/// Adds `client`, and records its file as a Java property file, so that the syntax is checked too.
fn add_client_and_property_file(
    reader: &Reader<'_>,
    model: &mut Model,
    client: Client,
    file: FileId,
    parsed: &Arc<Properties>,
) {
    let kind = PropertyFileKind::Client(client.kind);
    let client = Some(add_client(reader, model, client));
    model.property_files.push(PropertyFile {
        file,
        properties: Arc::clone(parsed),
        kind,
        node: None,
        client,
    });
}

/// Adds `client` to the model, and returns its index. A Kafka version that the user has configured overrides the detected one.
fn add_client(reader: &Reader<'_>, model: &mut Model, client: Client) -> usize {
    let versions = reader.options_of_file(client.anchor.file).kafka_version.unwrap_or(client.versions);
    model.clients.push(Client { versions, ..client });
    model.clients.len() - 1
}
