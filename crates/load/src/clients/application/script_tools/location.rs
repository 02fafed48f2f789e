//! Works out whether a script that uses Kafka runs on the host or in a container.

use std::cell::LazyCell;

use crate::clients::application::code_files::build_context;
use crate::shared::files::setup_folders::{SetupFolders, SetupReach};
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;

/// A script that runs a Kafka tool or gives an application a broker's address contains one of these words.
const CLIENT_MARKERS: [&str; 6] =
    ["--bootstrap", "--broker-list", "kcat", "kafkacat", "SERVERS=", "BROKERS="];

/// The folders in which broker images have Kafka's tools.
const IMAGE_TOOL_FOLDERS: [&str; 3] = ["/opt/kafka/", "/opt/bitnami/", "/kafka/bin/"];

/// A script that may use Kafka, and that no container of the model runs.
pub(super) struct StandaloneScript<'m> {
    pub(super) file: FileId,
    pub(super) actions: &'m Script,
    /// Whether the script runs `docker compose up`, which shows that it runs on the host.
    pub(super) starts_containers: bool,
}

/// Returns the scripts that may use Kafka, except for rendered templates and for scripts that a container may run.
pub(super) fn find_standalone_scripts<'m>(
    reader: &Reader<'_>,
    model: &'m Model,
) -> Vec<StandaloneScript<'m>> {
    let container_paths = LazyCell::new(|| paths_in_containers(model));

    let mut scripts = Vec::new();
    for script in model.scripts.iter().filter(|script| reader.mentions(script.file, &CLIENT_MARKERS)) {
        // The tools in a script that is rendered from a template were read together with the script's host.
        if reader.sources.file(script.file).rendering().is_some() {
            continue;
        }

        let script_path = reader.sources.name(script.file);
        let starts_containers = reader.code(script.file).as_str().lines().any(is_compose_up);
        let is_in_container = if starts_containers {
            // An image that is built from the whole repository contains this script, too, but does not run it.
            container_paths.contains(script_path)
        } else {
            path::upwards(script_path).any(|above| container_paths.contains(above))
        };
        if !is_in_container {
            scripts.push(StandaloneScript { file: script.file, actions: &script.actions, starts_containers });
        }
    }
    scripts
}

/// Returns the files and folders that containers mount or are built from.
pub(crate) fn paths_in_containers(model: &Model) -> HashSet<&str> {
    let processes = model.deployments.iter().flat_map(|deployment| &deployment.processes);
    processes
        .flat_map(|process| {
            process.mounts.iter().filter_map(Mount::source_in_project).chain(build_context(process))
        })
        .collect()
}

fn is_compose_up(line: &str) -> bool {
    let line = line.trim_start();
    starts_with_any(line, &["docker compose ", "docker-compose "])
        && line.split(' ').any(|word| word.trim() == "up")
}

/// What the other files of the repository show about where a [`StandaloneScript`] runs.
pub(super) struct LocationClues {
    /// The folders for which a file mentions `/etc/hosts`.
    hosts_file_reach: SetupReach,
    /// The file names of the scripts that are handed to a running container.
    scripts_sent_to_containers: HashSet<String>,
}

impl LocationClues {
    pub(super) fn find(reader: &Reader<'_>, model: &Model) -> Self {
        let setups = SetupFolders::from_item_folders(model.nodes.iter().map(|node| node.folder.as_str()));
        Self {
            hosts_file_reach: setups.affected_by(NameSearch::new(reader, model).files_using(&["/etc/hosts"])),
            scripts_sent_to_containers: scripts_sent_to_containers(reader, model),
        }
    }

    /// Returns `true` if the host of a script may know the names of containers from entries in its `/etc/hosts`.
    pub(super) fn may_resolve_container_names(&self, script_path: &str) -> bool {
        self.hosts_file_reach.covers(script_path)
    }

    /// Returns `true` if a script is sent to a container, is named in a Dockerfile, or uses the paths of a broker image.
    pub(super) fn may_run_in_container(
        &self,
        reader: &mut Reader<'_>,
        script: FileId,
        script_path: &str,
    ) -> bool {
        self.scripts_sent_to_containers.contains(path::file_name(script_path))
            || is_named_in_adjacent_dockerfile(reader, script_path)
            || reader
                .code(script)
                .as_str()
                .split([' ', '\t', '\n', '=', '(', ':'])
                .any(is_path_in_broker_image)
    }
}

/// Returns the file names of the scripts in commands such as `docker exec -i kafka sh < topics.sh` and `docker cp topics.sh kafka:/`.
fn scripts_sent_to_containers(reader: &Reader<'_>, model: &Model) -> HashSet<String> {
    let mut names = HashSet::default();
    for file in model.scripts.files().filter(|file| reader.mentions(*file, &[".sh"])) {
        let code = reader.code(file);
        for line in code.as_str().lines().filter(|line| contains_any(line, &[" exec ", " cp "])) {
            let script_paths = line.split([' ', '<', '"', '\'']).filter(|word| word.contains(".sh"));
            names.extend(script_paths.map(|script_path| path::file_name(script_path).to_owned()));
        }
    }
    names
}

/// Returns `true` if the Dockerfile in the script's folder names the script, whether or not a Compose file builds that Dockerfile.
fn is_named_in_adjacent_dockerfile(reader: &mut Reader<'_>, script_path: &str) -> bool {
    let Some(dockerfile) = by_name::find_in(reader.files, path::parent(script_path), &by_name::DOCKERFILES)
    else {
        return false;
    };
    reader.code_at(&dockerfile).is_some_and(|code| code.as_str().contains(path::file_name(script_path)))
}

/// Returns `true` for a word such as `/opt/kafka/bin/kafka-topics.sh`, but not for `"$HOME"/kafka/bin/kafka-topics.sh`.
fn is_path_in_broker_image(word: &str) -> bool {
    // The dash is that of a default value: `${KAFKA_BIN:-/opt/kafka/bin}`.
    starts_with_any(word.trim_start_matches(['"', '\'', '-']), &IMAGE_TOOL_FOLDERS)
}
