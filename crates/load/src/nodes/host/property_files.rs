//! The property files below the roots: what they are for, and the nodes, clients and formatted directories that
//! they define.

use std::collections::BTreeSet;

use std::collections::BTreeMap;
use std::sync::Arc;

use super::{log_dirs, login_files, spring_boot, topic_files};
use crate::shared::files::rendered::ClientFile;
use crate::shared::files::setup_folders::{SetupFolders, SetupReach};
use crate::shared::prelude::*;
use crate::shared::programs::framework::{self, ApplicationProfile};
use crate::shared::programs::program::{self, EmbeddedClientSettings};
use crate::shared::properties::owner::{self, PropertyFileOwner};
use crate::shared::properties::standalone;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_knowledge::kafka::{mention, placeholder};
use kraftlint_knowledge::neighbour::{PropertiesParser, SPRING, connect};
use kraftlint_model::{ClientKind, Connector, PropertyFile, PropertyFileKind, given};
use kraftlint_reading::jinja::ANY_LINES;
use kraftlint_reading::properties;
use kraftlint_reading::source::{self, role_of};

/// Reads every property file and adds to the model what it configures.
pub(super) fn read(reader: &mut Reader<'_>, model: &mut Model, candidates: &[(Candidate, FileId)]) {
    let mut metas = Vec::new();
    let mut applications = Vec::new();
    let mut logins = Vec::new();
    // Files that containers mount provide the settings of their nodes.
    let by_file: BTreeMap<FileId, NodeRef> =
        model.nodes.iter().flat_map(|node| node.mounted_files.iter().map(|file| (*file, node.at))).collect();
    let mut read: Vec<(FileId, bool)> = by_file.keys().map(|f| (*f, true)).collect();
    let unread: HashSet<&str> =
        model.nodes.iter().filter_map(|node| model.unread_file(node)?.beside()).collect();
    for (candidate, file) in
        candidates.iter().filter(|(c, f)| c.role == Role::Properties && !by_file.contains_key(f))
    {
        // A script may also start it on the host.
        let starts_it = |(script, file): &(Candidate, FileId)| {
            script.role == Role::Script
                && reader.script_mentions(*file, &["kafka-server-start"])
                && reader.script_mentions(*file, &[path::file_name(&candidate.path)])
        };
        match unread.contains(candidate.path.as_str())
            && !candidate.named
            && !candidates.iter().any(starts_it)
        {
            true => reader.log.note(&candidate.path, false, "in a container whose image does not read it"),
            false => read.push((*file, false)),
        }
    }
    read.order_by(|a, b| reader.sources.name(a.0).cmp(reader.sources.name(b.0)));
    let filled_in = filled_in(reader, model, candidates, &read);
    for (file, is_mounted) in read {
        let name = reader.sources.name(file).to_owned();
        let parsed = reader.parse(file);
        let owner = if is_mounted { Some(PropertyFileOwner::Server) } else { owner::of(&name, &parsed) };
        let Some(owner) = owner else {
            reader.log.note(&name, false, "no settings of a Kafka server or client");
            logins.extend(login_files::is_login(&parsed).then_some(file));
            continue;
        };
        let shown = reader.names.of_file(&name);
        let folder = path::parent(&name).to_owned();
        let mut node = by_file.get(&file).copied();
        let (what, kind) = match owner {
            PropertyFileOwner::Server => {
                if !is_mounted {
                    let versions = reader.options_in(file).versions();
                    // A build or a test fills in the placeholders of its resources, and the reader those of a text.
                    let place = reader.names.below_root(&name);
                    let is_alone = !filled_in.covers(&name)
                        && !reader.options.caveats.files.contains_key(&name)
                        && !place.contains("/resources/")
                        && !by_name::is_for_tests(place);
                    let mut made = standalone::node(file, &shown, &folder, &parsed, versions, is_alone);
                    if reader.assumed.perhaps_mounted.contains(&name) {
                        let why = "a container may get it from its host, and add settings from variables";
                        made.incomplete
                            .get_or_insert_with(|| InputGap::new(made.anchor, GapCause::Elsewhere, why));
                    }
                    node = Some(model.add(made));
                }
                ("server properties", PropertyFileKind::Server)
            }
            PropertyFileOwner::Client(_) | PropertyFileOwner::Program(_) => {
                applications.extend(add_program(reader, model, file, owner, &parsed));
                continue;
            }
            PropertyFileOwner::Topic => {
                topic_files::add(reader, model, file, &parsed);
                continue;
            }
            PropertyFileOwner::Template => {
                reader.log.note(&name, false, "a template: another tool decides which of its lines apply");
                continue;
            }
            PropertyFileOwner::Directory => {
                metas.push(standalone::meta(file, &folder, &parsed));
                ("meta.properties of a formatted directory", PropertyFileKind::Meta)
            }
        };
        reader.log.note(&name, true, what);
        model.documents.push(PropertyFile { file, properties: parsed, kind, node, client: None });
    }
    for file in login_files::standalone(reader, model, candidates, logins) {
        let parsed = reader.parse(file);
        add_program(reader, model, file, PropertyFileOwner::Client(ClientKind::Admin), &parsed);
    }
    framework::read_yaml(reader, model, candidates, &mut applications);
    add_applications(reader, model, &applications);
    log_dirs::assign(reader, model, metas);
}

/// Adds what a file configures that was filled in for a host.
pub(super) fn read_rendered(reader: &mut Reader<'_>, model: &mut Model, rendered: &ClientFile) {
    let (file, text) = (rendered.text.file(), rendered.text.slice());
    let (first_client, first_neighbour) = (model.clients.len(), model.neighbours.len());

    let mut parsed = properties::parse_text(text);
    let unknown = parsed.properties.iter().find(|line| line.key.known().is_none());
    let unknown = unknown.map(|line| {
        InputGap::new(line.key.span(), GapCause::Placeholder, "these lines are only known when Ansible runs")
    });
    let mut incomplete = rendered.incomplete.clone();
    let applications = if role_of(&rendered.path) == Some(Role::Yaml) {
        incomplete = unknown.filter(|lines| reader.sources.text(lines.span).starts_with(ANY_LINES));
        ApplicationProfile::of_yaml(&reader.yaml(file)).unwrap_or_default()
    } else {
        incomplete = incomplete.or(unknown);
        parsed.properties.retain(|line| line.key.known().is_some());
        let Some(owner) = owner::of(&rendered.path, &parsed) else { return };
        add_program(reader, model, file, owner, &Arc::new(parsed))
    };
    add_applications(reader, model, &applications);

    // A file in `kafka_2.13-3.9.1/config` is for the programs of that release.
    let release = mention::releases(path::parent(&rendered.path)).pop();

    // They are on their host, and not beside their template.
    let template = reader.names.of_file(reader.sources.name(file));
    for client in model.clients.iter_mut().skip(first_client) {
        client.name = client.name.replacen(&template, &rendered.name, 1);
        client.files = vec![reader.sources.template_of(file)];
        client.folder.clone_from(&rendered.folder);
        client.incomplete.clone_from(&incomplete);
        if let Some(release) = &release
            && client.versions == VersionSet::all()
        {
            client.versions = release.named.versions;
        }
    }
    for neighbour in model.neighbours.iter_mut().skip(first_neighbour) {
        neighbour.name = neighbour.name.replacen(&template, &rendered.name, 1);
        neighbour.folder.clone_from(&rendered.folder);
        neighbour.is_complete &= incomplete.is_none();
    }
}

/// Adds the client or the program that a file configures. The files of a framework override each other, so
/// their applications are returned instead.
fn add_program(
    reader: &mut Reader<'_>,
    model: &mut Model,
    file: FileId,
    owner: PropertyFileOwner,
    parsed: &Arc<Properties>,
) -> Vec<ApplicationProfile> {
    let name = reader.sources.name(file).to_owned();
    let (shown, folder) = (reader.names.of_file(&name), path::parent(&name));
    let (client, is_java) = match owner {
        PropertyFileOwner::Client(kind) => {
            let mut client = standalone::client(file, &shown, folder, kind, parsed);
            find_login(reader.files, &mut client, reader.sources.file(file).rendering().is_some());
            reader.log.note(&name, true, "client properties");
            (client, true)
        }
        PropertyFileOwner::Program(program) if program.parser == PropertiesParser::Framework => {
            return ApplicationProfile::of_properties(file, program, parsed, &reader.sources);
        }
        PropertyFileOwner::Program(program) => {
            if program.name == connect::CONNECTOR.name {
                model.connectors.extend(Connector::of_properties(parsed));
            }
            if !program.connections.is_empty() {
                model.neighbours.push(program::of_file(
                    program,
                    file,
                    &shown,
                    folder,
                    program::entries(parsed),
                ));
            }
            let title = program::title(program);
            let Some(inside) = EmbeddedClientSettings::new(program, &program::entries(parsed)) else {
                reader.log.note(&name, false, format!("{title}, without Kafka's clients"));
                return Vec::new();
            };
            reader.log.note(&name, true, title);
            (standalone::program(file, &shown, folder, inside), program.parser == PropertiesParser::Java)
        }
        PropertyFileOwner::Server
        | PropertyFileOwner::Topic
        | PropertyFileOwner::Directory
        | PropertyFileOwner::Template => return Vec::new(),
    };

    let kind = PropertyFileKind::Client(client.kind);
    let client = Some(add_client(reader, model, client));
    if is_java {
        model.documents.push(PropertyFile { file, properties: Arc::clone(parsed), kind, node: None, client });
    }
    Vec::new()
}

/// Where a script or a deployment may fill in the placeholders of the property files that are `read`.
fn filled_in(
    reader: &mut Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    read: &[(FileId, bool)],
) -> SetupReach {
    let others = candidates.iter().filter(|(candidate, _)| candidate.role != Role::Properties);
    let mut open = Vec::from_iter(read.iter().map(|(file, _)| reader.parse(*file)));
    open.retain(|file| file.properties.iter().any(|line| placeholder::is_in(line.value.as_str())));
    open.retain(|file| owner::is_server(file));
    if open.is_empty() {
        return SetupReach::default();
    }

    let servers = read.iter().filter(|(file, _)| reader.says(*file, &["listeners", "process.roles"]));
    let folders = servers.map(|(file, _)| path::parent(reader.sources.name(*file)));
    let setups = SetupFolders::around(folders.chain(model.nodes.iter().map(|node| node.folder.as_str())));

    let search = NameSearch::new(reader, model);
    let mut files = search.files(&[".properties", "envsubst", "kafka-server-start"]);
    // The image of a node may have the file, and a start script that fills it in.
    files.extend(model.nodes.iter().map(|node| reader.sources.name(node.anchor.file)));
    let fillers = others.map(|(candidate, _)| candidate.path.as_str()).filter(|path| files.contains(path));

    // An env file or a script that has the variable is there to fill it in.
    let variables = variables_in(&open);
    let is_setter = |file: &FileId| {
        let (name, is_gap) = (reader.sources.name(*file), |c: char| !c.is_alphanumeric() && c != '_');
        (by_name::is_env_file(name) || reader.is_script(name))
            && reader.code(*file).as_str().split(is_gap).any(|word| variables.contains(word))
    };
    let setters = reader.sources.ids().filter(is_setter).map(|file| reader.sources.name(file));
    setups.reach(fillers.chain(setters))
}

/// The names in `${…}`, in the files of servers.
fn variables_in(servers: &[Arc<Properties>]) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for server in servers {
        for after_brace in server.properties.iter().flat_map(|line| line.value.as_str().split("${").skip(1)) {
            names.extend(after_brace.split(['}', ':']).next().map(str::to_owned));
        }
    }
    names.remove("");
    names
}

/// Adds the applications whose framework creates their clients.
fn add_applications(reader: &mut Reader<'_>, model: &mut Model, applications: &[ApplicationProfile]) {
    // The note of a profile with clients replaces this one.
    for ApplicationProfile { file, program, .. } in applications {
        reader.log.note(
            reader.sources.name(*file),
            false,
            format!("{}, without Kafka's clients", program::title(program)),
        );
    }
    for (application, (inside, profile)) in
        applications.iter().zip(framework::clients(applications, &reader.sources))
    {
        let name = reader.sources.name(application.file).to_owned();
        let (shown, folder) = (application.name(&reader.sources, reader.names), path::parent(&name));
        if !application.program.connections.is_empty() {
            let entries = application.entries.clone();
            let program = program::of_file(application.program, application.file, &shown, folder, entries);
            model.neighbours.push(Neighbour { profile: profile.clone(), ..program });
        }
        let Some(inside) = inside else { continue };
        reader.log.note(&name, true, program::title(application.program));
        let client = standalone::program(application.file, &shown, folder, inside);
        let has_settings = application.program.name == SPRING && !client.parts.is_empty();
        let of_build = has_settings.then(|| spring_boot::client_versions(reader, &client.folder)).flatten();
        let versions = of_build.unwrap_or(client.versions);
        add_client(reader, model, Client { versions, profile, ..client });
    }
}

/// The login of a client may be in a JAAS file next to its own, which is passed to the JVM: it then exists, but
/// is unknown. On a host, any file may be next to it.
fn find_login(files: &dyn Files, client: &mut Client, is_on_host: bool) {
    let protocol = client.settings.get("security.protocol").map_or("", |s| s.value.as_str().trim());
    let key = "sasl.jaas.config";
    if !protocol.to_ascii_uppercase().starts_with("SASL") || client.settings.get(key).is_some() {
        return;
    }
    let is_there = |name: &&str| files.kind(&path::join(&client.folder, name)) == source::Kind::File;
    if is_on_host || by_name::CLIENT_JAAS_FILES.iter().any(is_there) {
        client.settings.set(Setting::new(
            given(key, client.anchor),
            Text::hole(client.anchor),
            SettingOrigin::File,
        ));
    }
}

/// Adds a client to the model, and returns its index.
fn add_client(reader: &Reader<'_>, model: &mut Model, client: Client) -> usize {
    let versions = reader.options_in(client.anchor.file).kafka_version.unwrap_or(client.versions);
    model.clients.push(Client { versions, ..client });
    model.clients.len() - 1
}
