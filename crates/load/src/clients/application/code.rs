//! Brokers' addresses in the code of programs: `localhost:9092` works on the developer's machine, but in a container it is the container
//! itself.
//!
//! Only for services about which nothing else shows that they use Kafka, and only in the file that the container starts, in those that
//! it imports, or in the only file of the image that has such an address.

use super::broker_addresses::{leads_to_broker, looks_at_itself};
use super::clients;
use super::other_projects::BuildFiles;
use super::proxies::passes_on;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use crate::shared::search::addresses::addresses;
use crate::shared::search::source_code::{is_about_kafka, speaks_of_kafka};
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_knowledge::neighbour::SPRING;
use kraftlint_model::{UnreadDeployment, UnreadKind};
use kraftlint_reading::compose::ServiceBuild;

/// Of a program with more files than this, only those that speak of Kafka are kept.
const SMALL_PROGRAM: usize = 64;

/// Larger files are generated.
pub(super) const LARGEST: usize = 128 * 1024;

/// A client for each of the `unknown` containers whose code has the address of a broker.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model, unknown: &[(ProcessRef, String)]) -> Vec<Client> {
    let mut found = Vec::new();
    let mut listed: Option<Vec<String>> = None;
    let mut projects = None;
    let known: HashSet<ProcessRef> = model.clients.iter().filter_map(|client| client.process).collect();
    for (at, name) in unknown {
        let (Some(process), Some(deployment)) = (model.process(*at), model.deployment_of(*at)) else {
            continue;
        };
        if known.contains(at) || process.environment_incomplete.is_some() || !model.has_own_container(*at) {
            continue;
        }
        // An unknown argument may be the address.
        if process.has_unknown_word() {
            continue;
        }
        if is_chosen_by_argument(deployment, process)
            && !process.words().any(|word| by_name::is_code(word.as_str()))
        {
            continue;
        }
        let built = process.build.as_ref().and_then(|build| dockerfiles::read(reader, build));
        let built = built.map(|(built, _)| built);
        let copied = built.iter().flat_map(|built| &built.files);
        let mut folders: Vec<&str> = process.mounts.iter().chain(copied).filter_map(source).collect();
        // An image with several stages copies the finished program only.
        let context = process.build.as_ref().and_then(|build| build.folder.as_deref());
        // The project's own folder often has several programs.
        let is_alone = || deployment.processes.iter().filter(|s| s.build.is_some()).count() == 1;
        folders.extend(
            context.filter(|folder| folders.is_empty() && (*folder != deployment.folder || is_alone())),
        );
        if folders.is_empty() {
            continue;
        }
        let listed = listed.get_or_insert_with(|| reader.files.listed(&by_name::is_code));
        let mut inside: Vec<&String> = folders
            .iter()
            .flat_map(|folder| path::all_below(listed, folder).filter(|file| by_name::is_own(file, folder)))
            .collect();
        inside.order();
        inside.dedup();
        if process.build.is_some() {
            projects.get_or_insert_with(|| BuildFiles::list(reader)).keep_own(reader, process, &mut inside);
        }
        let script = built.as_ref().map_or_else(|| process.actions(), |built| process.start_actions(built));
        let bootstrap = in_code(reader, &inside, script, shares_code(deployment, process), |file, text| {
            let all = || addresses_in(model, file, text);
            // Beside the right address, `localhost` is for a run on the host.
            let right = all().find(|a| leads_to_broker(model, *at, a));
            right
                .or_else(|| all().find(|a| looks_at_itself(model, *at, a)))
                .filter(|a| !is_replaced(text, a, process))
        });
        let bootstrap = bootstrap.or_else(|| by_default(reader, &inside, process));
        found.extend(clients::of_process(model, *at, name, Vec::from_iter(bootstrap)));
    }
    found
}

/// The addresses in the code of the file `name`, unless settings replace them.
fn addresses_in(model: &Model, name: &str, code: &Text) -> impl Iterator<Item = Text> {
    addresses(code.slice()).map(|a| a.to_text()).filter(|a| !is_set_by_spring(model, name, code, a))
}

/// Does one Dockerfile build several programs, with another argument for each? It is unknown which code belongs to which.
fn is_chosen_by_argument(deployment: &Deployment, process: &Process) -> bool {
    let Some(own) = process.build.as_ref().filter(|build| !build.args.is_empty()) else { return false };
    let values = |build: &ServiceBuild| -> Vec<String> {
        build.args.iter().filter_map(|(_, value)| Some(value.as_ref()?.as_str().to_owned())).collect()
    };
    let mut others = deployment.processes.iter().filter_map(|other| other.build.as_ref());
    others
        .any(|other| other.folder == own.folder && other.file() == own.file() && values(other) != values(own))
}

/// The file or folder of the host that a mount provides.
pub(super) fn source(mount: &Mount) -> Option<&str> {
    match &mount.source {
        MountSource::Bind(_, Some(source)) => Some(source),
        _ => None,
    }
}

/// A client for each file with code that runs on the host and asks for a broker on `localhost`.
pub(super) fn on_host(reader: &mut Reader<'_>, model: &Model) -> Vec<Client> {
    let mut found = Vec::new();
    let is_broker = |node: &&Node| node.is_broker() && node.process.is_some();
    if !model.nodes.iter().any(|node| is_broker(&node)) {
        return found;
    }

    let processes = || model.deployments.iter().flat_map(|deployment| &deployment.processes);
    let contexts = processes()
        .filter(|s| s.build.is_some() && !passes_on(reader, s))
        .filter_map(|s| s.build.as_ref()?.folder.as_deref());
    let inside: HashSet<&str> =
        contexts.chain(processes().flat_map(|s| &s.mounts).filter_map(source)).collect();
    let mut files = reader.files.listed(&by_name::is_code);
    files.retain(|file| {
        !path::upwards(file).any(|folder| inside.contains(folder))
            && by_name::is_own(file, reader.names.top(model, file))
    });

    for name in about_kafka(reader, files) {
        let Some(text) = read(reader, &name).filter(|text| speaks_of_kafka(text.as_str())) else { continue };
        // It hands the address to a tool in a container.
        if contains_any(text.as_str(), &["--bootstrap-server", "--broker-list"])
            && has_word(text.as_str(), "exec")
        {
            continue;
        }
        let is_published = |address: &Text| {
            let (host, port) = address.as_str().rsplit_once(':').unwrap_or_default();
            let port = port.parse().unwrap_or_default();
            address::is_loopback(host)
                && model
                    .nodes
                    .iter()
                    .filter(is_broker)
                    .any(|node| model.is_machine_port(node, port) || advertises(node, port))
        };
        let asked = addresses_in(model, &name, &text).find(is_published);
        if let Some(asked) = asked
            && !has_own_image(reader, &name, reader.names.top(model, &name))
        {
            let key = Text::decoded(path::file_name(&name), asked.span());
            found.push(clients::of_file(reader, text.file(), vec![(key, asked)]));
        }
    }
    found
}

/// A Dockerfile in the folder of a program shows that it runs in a container, even if no compose file here builds it.
fn has_own_image(reader: &Reader<'_>, file: &str, top: &str) -> bool {
    let mut folders = path::upwards(path::parent(file)).take_while(|folder| folder.len() > top.len());
    folders.any(|folder| by_name::find_in(reader.files, folder, &by_name::DOCKERFILES).is_some())
}

fn advertises(node: &Node, port: u16) -> bool {
    let is_it = |listener: Listener<'_>| {
        listener.port() == Some(port) && listener.host().is_some_and(address::is_loopback)
    };
    node.advertised().is_some_and(|(_, all)| all.iter().any(is_it))
}

/// The code in a file, without its comments, unless it is too large.
pub(super) fn read(reader: &mut Reader<'_>, name: &str) -> Option<Text> {
    let code = reader.code_at(name)?;
    if code.as_str().len() <= LARGEST {
        return Some(code);
    }
    let span =
        ["bootstrap.servers", "bootstrap_servers", ":9092"].iter().find_map(|sign| place_of(&code, sign));
    reader
        .log
        .unread
        .extend(span.map(|span| UnreadDeployment { span, form: UnreadKind::LargeSource(LARGEST) }));
    None
}

fn place_of(code: &Text, word: &str) -> Option<Span> {
    code.as_str().find(word).map(|start| Span::new(code.file(), start..start + word.len()))
}

/// All `files` of a small program. Of a large one, those that speak of Kafka and are not tests.
pub(super) fn about_kafka<F: AsRef<str>>(reader: &Reader<'_>, mut files: Vec<F>) -> Vec<F> {
    let is_large = files.len() > SMALL_PROGRAM;
    files.retain(|file| {
        !is_large
            || !by_name::is_test(path::file_name(file.as_ref())) && is_about_kafka(reader, file.as_ref())
    });
    files
}

/// Is another service built from the same folder, or does it mount one that this service mounts?
fn shares_code(deployment: &Deployment, process: &Process) -> bool {
    fn folders(process: &Process) -> impl Iterator<Item = &str> {
        let built = process.build.iter().filter_map(|build| build.folder.as_deref());
        built.chain(process.mounts.iter().filter_map(source))
    }
    let others = deployment.processes.iter().filter(|other| !std::ptr::eq(*other, process));
    others.flat_map(folders).any(|other| folders(process).any(|own| own == other))
}

/// The address in the code that the container starts, with the name of the file.
fn in_code(
    reader: &mut Reader<'_>,
    files: &[&String],
    script: &Script,
    is_shared: bool,
    address: impl Fn(&str, &Text) -> Option<Text>,
) -> Option<(Text, Text)> {
    let words: Vec<&str> = script.operands().map(Text::as_str).collect();
    let is_started = |file: &&&String| {
        let name = path::file_name(file);
        words.iter().flat_map(|word| word.split([' ', '/'])).any(|part| part == name)
    };
    let started: Vec<&String> = files.iter().filter(is_started).copied().collect();
    let name = |file: &str, address: &Text| Text::decoded(path::file_name(file), address.span());
    if let [main] = started.as_slice() {
        let text = read(reader, main)?;
        if let Some(found) = address(main, &text)
            && speaks_of_kafka(text.as_str())
        {
            return Some((name(main, &found), found));
        }

        let imported = |file: &&&String| {
            let stem = path::file_name(file).split('.').next().unwrap_or_default();
            file != &main && stem.len() > 2 && imports(text.as_str(), stem)
        };
        let imported: Vec<(&String, Text)> =
            files.iter().filter(imported).filter_map(|file| Some((*file, read(reader, file)?))).collect();

        // Programs that have nothing to do with Kafka may share a file of settings with those that do.
        let loads_client =
            |code: &Text| code.as_str().lines().any(|line| loads(line) && speaks_of_kafka(line));
        let mut others =
            about_kafka(reader, files.to_vec()).into_iter().filter_map(|file| read(reader, file));
        let uses_kafka = speaks_of_kafka(text.as_str())
            || imported.iter().any(|(_, code)| loads_client(code))
            || (!is_shared && others.any(|code| loads_client(&code)));
        if !uses_kafka {
            return None;
        }

        return imported.iter().find_map(|(file, code)| {
            let found = address(file, code)?;
            Some((name(file, &found), found))
        });
    }

    if words.iter().any(|word| word.contains("http.server")) {
        return None;
    }
    let files = about_kafka(reader, files.to_vec());
    let mut found = files.iter().filter_map(|file| {
        let text = read(reader, file)?;
        let found = address(file, &text)?;
        if !speaks_of_kafka(text.as_str()) {
            return None;
        }
        Some((name(file, &found), found))
    });
    let first = found.next()?;
    found.next().is_none().then_some(first)
}

/// NestJS asks `localhost:9092` if nothing names the brokers (`ClientKafka`, `ServerKafka`).
fn by_default(reader: &mut Reader<'_>, files: &[&String], process: &Process) -> Option<(Text, Text)> {
    if process.environment.iter().any(|v| v.name.as_str().contains("KAFKA")) {
        return None;
    }
    let (file, place) = about_kafka(reader, files.to_vec())
        .into_iter()
        .find_map(|file| Some((file, place_of(&read(reader, file)?, "Transport.KAFKA")?)))?;
    let mut texts = files.iter().filter_map(|file| read(reader, file));
    if texts.any(|text| text.as_str().contains("brokers") || text.as_str().contains("client:")) {
        return None;
    }
    Some((Text::decoded(path::file_name(file), place), Text::decoded("localhost:9092", place)))
}

fn has_word(text: &str, word: &str) -> bool {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').any(|part| part == word)
}

/// Does the code load the module `name`?
fn imports(code: &str, name: &str) -> bool {
    code.lines().any(|line| has_word(line, name) && loads(line))
}

fn loads(line: &str) -> bool {
    ["import", "require", "require_relative", "require_once", "include"]
        .iter()
        .any(|word| has_word(line, word))
        || line.starts_with("} from")
}

/// Is the address only the default of a key that a file of the same Spring application sets: `@Value("${brokers:localhost:9092}")`?
fn is_set_by_spring(model: &Model, file: &str, text: &Text, address: &Text) -> bool {
    let before =
        text.as_str().get(..address.span().start as usize).and_then(|before| before.strip_suffix(':'));
    let key = before.and_then(|before| Some(before.rsplit('\n').next()?.rsplit_once("${")?.1));
    let Some((key, (top, _))) = key.zip(file.split_once("src/main/")) else { return false };
    let own = format!("{top}src/main/resources");
    model
        .neighbours
        .iter()
        .any(|n| n.program.name == SPRING && path::is_below(&n.folder, &own) && n.get(key).is_some())
}

/// Is the address only the default of a variable that the service sets?
fn is_replaced(text: &Text, address: &Text, process: &Process) -> bool {
    let (before, after) = text.as_str().split_at_checked(address.span().start as usize).unwrap_or_default();
    let is_filled = |line: &&str| !line.trim().is_empty();
    let mut around =
        before.rsplit('\n').filter(is_filled).take(3).chain(after.lines().filter(is_filled).take(2));
    around.any(|line| process.environment.iter().any(|v| has_word(line, v.name.as_str())))
}
