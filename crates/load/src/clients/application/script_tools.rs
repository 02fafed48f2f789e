//! The tools that a script runs against a broker, if no container has the script.

use std::cell::LazyCell;
use std::sync::Arc;

use super::clients;
use crate::shared::files::setup_folders::SetupFolders;
use crate::shared::prelude::*;
use crate::shared::programs::tool_settings;
use crate::shared::search::addresses::is_local;
use crate::shared::search::name_uses::NameSearch;
use crate::shared::shell::resolved::stays_in_folder;
use kraftlint_knowledge::neighbour::variables::names_servers;
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_model::{ToolInvocation, ToolRunner};

/// Only a script with one of these can have a tool, or start an application.
const SIGNS: [&str; 6] = ["--bootstrap", "--broker-list", "kcat", "kafkacat", "SERVERS=", "BROKERS="];

/// Where the images of brokers have Kafka's tools.
const IN_IMAGES: [&str; 3] = ["/opt/kafka/", "/opt/bitnami/", "/kafka/bin/"];

/// A script with one of these tests that a tool is refused.
const EXPECTING_FAILURE: [&str; 11] = [
    "&& exit 1",
    "authentication failed",
    "authorizationexception",
    "be denied",
    "be refused",
    "be rejected",
    "expected to fail",
    "must fail",
    "should fail",
    "should not be able",
    "should not work",
];

/// The tools, and a client for each script that certainly runs on the host.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> (Vec<Client>, Vec<ToolInvocation>) {
    let (mut clients, mut tools) = (Vec::new(), Vec::new());
    let in_containers = LazyCell::new(|| in_containers(model));
    let starts_containers = |file: FileId| reader.code(file).as_str().lines().any(starts_compose);
    let is_outside = |file: FileId| {
        // The tools of a rendered script were read with their host.
        if reader.sources.file(file).rendering().is_some() {
            return false;
        }
        let name = reader.sources.name(file);
        // An image that is built from the whole repository also has the script that starts its container.
        starts_containers(file) && !in_containers.contains(name)
            || !path::upwards(name).any(|path| in_containers.contains(path))
    };
    let scripts =
        model.scripts.iter().filter(|script| reader.mentions(script.file, &SIGNS) && is_outside(script.file));
    let scripts: Vec<_> = scripts.map(|script| (script, starts_containers(script.file))).collect();
    if scripts.is_empty() {
        return (clients, tools);
    }

    // The host may then know the names of containers.
    let setups = SetupFolders::around(model.nodes.iter().map(|node| node.folder.as_str()));
    let with_hosts = setups.reach(NameSearch::new(reader, model).files(&["/etc/hosts"]));
    let passed_on = passed_on(reader, model);
    for (script, starts_containers) in scripts {
        let (code, path) = (reader.code(script.file), reader.sources.name(script.file).to_owned());
        let (name, folder) = (reader.names.below_root(&path), path::parent(&path));
        let (calls, stays) = (script.actions.calls(), stays_in_folder(&script.actions));
        let mut bootstrap = of_tool(&calls, starts_containers);
        if bootstrap.is_none() && starts_containers {
            bootstrap = of_application(&script.actions);
        }
        clients.extend(bootstrap.map(|bootstrap| clients::of_file(reader, script.file, vec![bootstrap])));
        if expects_failure(code.as_str()) {
            continue;
        }

        let is_for_images = passed_on.contains(path::file_name(&path))
            || is_copied(reader, &path)
            || code.as_str().split([' ', '\t', '\n', '=', '(', ':']).any(is_in_image);
        let mut known: HashMap<String, Option<Arc<KafkaSettings>>> = HashMap::default();
        for call in calls {
            // With the name of a container, it is probably copied into one.
            let is_on_host = !with_hosts.covers(&path)
                && (starts_containers || (!is_for_images && is_local(&call.servers)));
            let runner = ToolRunner::Script { name: name.to_owned(), folder: folder.to_owned(), is_on_host };
            let settings = call.file.as_ref().and_then(|file| {
                let read = |file: &String| {
                    let text = if call.is_written {
                        tool_settings::written(reader, &[], &call)
                    } else if stays {
                        beside(reader, folder, file)
                    } else {
                        None
                    };
                    tool_settings::read(reader, &text?)
                };
                known.entry(file.as_str().to_owned()).or_insert_with_key(read).clone()
            });
            let settings = settings.or_else(|| tool_settings::of_options(&call));
            tools.push(ToolInvocation { runner, name: None, call, settings, asks_own_node: false });
        }
    }
    (clients, tools)
}

/// `/opt/kafka/bin/…`, but not `"$HOME"/kafka/bin/…`.
fn is_in_image(word: &str) -> bool {
    starts_with_any(word.trim_start_matches(['"', '\'', '-']), &IN_IMAGES)
}

/// Does the code of a script test that a tool is refused?
pub(super) fn expects_failure(code: &str) -> bool {
    let code = code.to_lowercase().replace("\\\n", " ");
    let mut has_succeeded = false;
    for statement in code.split(['\n', ';']) {
        let runs_tool = statement.contains("--bootstrap");
        let mut words = statement.split_whitespace().skip_while(|word| *word == "then");
        match (words.next().unwrap_or_default(), words.next().unwrap_or_default()) {
            ("!", _) if runs_tool => return true,
            ("exit" | "return", "1") if has_succeeded => return true,
            ("if" | "elif", next) => has_succeeded = runs_tool && next != "!",
            ("else" | "fi", _) => has_succeeded = false,
            _ => {}
        }
    }
    contains_any(&code, &EXPECTING_FAILURE)
}

/// The option and the address of a tool that certainly runs against `localhost` on the host. Kafka's own tools are also in a broker's
/// container, so they only count in a script that starts the containers. No image of a broker has kcat.
fn of_tool(calls: &[BrokerToolCall], starts_containers: bool) -> Option<(Text, Text)> {
    let call = calls.iter().find(|call| {
        (starts_containers || call.file_option == "-F")
            && call.goes_on
            && call.is_plain
            && is_local(&call.servers)
    })?;
    Some((Text::decoded(call.option, call.servers.span()), call.servers.clone()))
}

/// The variable and the address in `KAFKA_BROKERS=localhost:9092 python shop.py`, or in an `export` right before the application.
fn of_application(script: &Script) -> Option<(Text, Text)> {
    const RUNNERS: [&str; 16] = [
        "cargo", "dotnet", "go", "gradle", "gradlew", "java", "mvn", "mvnw", "node", "npm", "pnpm", "pytest",
        "python", "python3", "uv", "yarn",
    ];
    let is_certain = |command: &Command| command.hosts.is_empty() && !command.is_conditional;
    let runs = |command: &Command| {
        command.words.first().is_some_and(|word| RUNNERS.contains(&path::file_name(word.text.as_str())))
    };
    let only_builds = |command: &Command| {
        const BUILDS: [&str; 7] = ["build", "ci", "clean", "compile", "install", "package", "restore"];
        let words = command.words.iter().skip(1).map(|word| word.text.as_str());
        let mut tasks = words.filter(|word| !word.starts_with('-')).peekable();
        runs(command) && tasks.peek().is_some() && tasks.all(|task| BUILDS.contains(&task))
    };
    let mut exports: Vec<&Command> = Vec::new();
    for command in script.commands.iter().filter(|command| !only_builds(command)) {
        if command.is_export && is_certain(command) {
            exports.push(command);
            continue;
        }
        let given = exports.drain(..).chain([command]).rev().flat_map(|command| &command.assignments);
        if !is_certain(command) || !runs(command) {
            continue;
        }
        let mut seen = HashSet::default();
        let mut servers =
            given.filter(|(name, _)| names_servers(name.as_str()) && seen.insert(name.as_str()));
        if let Some(found) = servers.find(|(_, value)| is_local(value)) {
            return Some(found.clone());
        }
    }
    None
}

/// A tool's file, if it is beside the script or below it.
fn beside(reader: &mut Reader<'_>, folder: &str, file: &str) -> Option<Text> {
    reader.text(&(!file.starts_with(['/', '~'])).then(|| path::join(folder, file))?)
}

fn starts_compose(line: &str) -> bool {
    let line = line.trim_start();
    starts_with_any(line, &["docker compose ", "docker-compose "])
        && line.split(' ').any(|word| word.trim() == "up")
}

/// The names of the files that scripts hand to a running container: `docker exec -i kafka sh < topics.sh`.
fn passed_on(reader: &Reader<'_>, model: &Model) -> HashSet<String> {
    let mut names = HashSet::default();
    for file in model.scripts.files().filter(|file| reader.mentions(*file, &[".sh"])) {
        let code = reader.code(file);
        let lines = code.as_str().lines().filter(|line| contains_any(line, &[" exec ", " cp "]));
        let words =
            lines.flat_map(|line| line.split([' ', '<', '"', '\''])).filter(|word| word.contains(".sh"));
        names.extend(words.map(|word| path::file_name(word).to_owned()));
    }
    names
}

/// Does the Dockerfile beside the script name it? No compose file here has to build that one.
fn is_copied(reader: &mut Reader<'_>, script: &str) -> bool {
    let dockerfile = by_name::find_in(reader.files, path::parent(script), &by_name::DOCKERFILES);
    dockerfile
        .and_then(|file| reader.code_at(&file))
        .is_some_and(|text| text.as_str().contains(path::file_name(script)))
}

/// The files and folders that containers may have, from a mount or from a build.
pub(super) fn in_containers(model: &Model) -> HashSet<&str> {
    let processes = model.deployments.iter().flat_map(|deployment| &deployment.processes);
    let paths = processes.flat_map(|process| {
        let built = process.build.iter().filter_map(|build| build.folder.as_deref());
        process.mounts.iter().filter_map(Mount::beside).chain(built)
    });
    paths.collect()
}
