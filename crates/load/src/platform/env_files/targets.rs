//! Which env files belong to a file with variables, and whether each of them is for a host or for a stage.
//!
//! A file that lacks the id still counts if it sets the other variables. That of a host also serves as
//! `env_file: hosts/${HOST}.env`, or as `env_file: .env`.

use std::collections::BTreeMap;

use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::image::variable::has_prefix;
use kraftlint_model::Host;

/// A compose project or a property file, with the variables that it uses for a server.
pub(super) struct EnvTemplate {
    /// Its first file, and the path of that.
    pub(super) file: FileId,
    pub(super) name: String,
    of_id: HashSet<String>,
    of_server: HashSet<String>,
    /// A service of it has an env file that was not found.
    lacks_env_file: bool,
}

/// A host or a stage.
#[derive(Clone)]
pub(super) struct EnvTarget {
    pub(super) host: Host,
    pub(super) is_stage: bool,
    /// Its own env file comes last.
    pub(super) env_files: Vec<String>,
}

/// An env file, with the names of the variables that it sets.
pub(super) struct TargetEnvFile {
    pub(super) path: String,
    pub(super) names: Vec<String>,
}

impl EnvTemplate {
    pub(super) fn new(sources: &Sources, files: &[FileId], lacks_env_file: bool) -> Option<EnvTemplate> {
        let (of_id, of_server) = Default::default();
        let file = *files.first()?;
        let mut template =
            EnvTemplate { file, name: sources.name(file).to_owned(), of_id, of_server, lacks_env_file };
        for line in files.iter().flat_map(|file| kafka_signs::lines(sources.file(*file).bytes())) {
            // `- KAFKA_NODE_ID` passes on the variable with that name.
            let passed =
                Some(line.text.trim_matches(['-', ' ', ':'])).filter(|name| has_prefix(name) && is_id(name));
            template.of_id.extend(passed.map(str::to_owned));
            for name in line.variables_for_server() {
                template
                    .of_id
                    .extend(line.pair().is_some_and(|(key, _)| is_id(key)).then(|| name.to_owned()));
                template.of_server.insert(name.to_owned());
            }
        }
        (lacks_env_file || !template.of_server.is_empty() || !template.of_id.is_empty()).then_some(template)
    }

    pub(super) fn gets_id(&self, file: &TargetEnvFile) -> bool {
        file.names
            .iter()
            .any(|name| self.of_id.contains(name) || self.lacks_env_file && has_prefix(name) && is_id(name))
    }

    fn uses(&self, file: &TargetEnvFile) -> bool {
        self.gets_id(file) || file.names.iter().any(|name| self.of_server.contains(name))
    }

    /// Its hosts and stages among `files`. One host alone is more likely a sample, unless its folder is
    /// for hosts.
    pub(super) fn targets(&self, files: &[&TargetEnvFile]) -> Vec<EnvTarget> {
        let folder = path::parent(&self.name);
        let mut hosts: BTreeMap<String, Vec<(&TargetEnvFile, String)>> = BTreeMap::new();
        let (mut shared, mut stages) = (Vec::new(), Vec::new());
        for file in files {
            let (inventory, name) = place(folder, &file.path);
            match () {
                () if by_name::is_stage(&name) => stages.push((path::child(&inventory, &name), name, *file)),
                () if by_name::is_for_all_hosts(&name) => {
                    shared.extend((!self.gets_id(file)).then_some((inventory, *file)))
                }
                () => hosts.entry(inventory).or_default().push((file, name)),
            }
        }
        for all in hosts.values_mut() {
            // The file of `node3` may lack the id that those of `node1` and `node2` have.
            let stem = |name: &str| name.replace(|c: char| c.is_ascii_digit(), "");
            let stems: HashSet<String> =
                all.iter().filter(|(file, _)| self.gets_id(file)).map(|(_, name)| stem(name)).collect();
            all.retain(|(_, name)| stems.contains(&stem(name)));
        }
        let is_host = |file: &TargetEnvFile| by_name::is_for_hosts(path::file_name(path::parent(&file.path)));
        hosts.retain(|_, all| all.len() > 1 || all.iter().any(|(file, _)| is_host(file)));
        // `prod.env` beside `prod/kafka1.env`
        shared.extend(
            stages.extract_if(.., |(own, ..)| hosts.contains_key(own)).map(|(own, _, file)| (own, file)),
        );
        shared.order_by_key(|(own, _)| own.len());
        let mut targets = Vec::new();
        for (inventory, all) in &hosts {
            let above =
                shared.iter().filter(|(own, _)| path::is_below(inventory, own)).map(|(_, file)| *file);
            targets.extend(all.iter().map(|(file, name)| EnvTarget {
                host: Host::new(name, inventory),
                is_stage: false,
                env_files: above.clone().chain([*file]).map(|file| file.path.clone()).collect(),
            }));
        }
        let stages = stages.into_iter().filter(|(.., file)| hosts.is_empty() && self.uses(file));
        targets.extend(stages.map(|(inventory, name, file)| EnvTarget {
            host: Host { inventory: inventory.clone(), ..Host::new(&name, path::parent(&inventory)) },
            is_stage: true,
            env_files: vec![file.path.clone()],
        }));
        targets
    }
}

fn is_id(key: &str) -> bool {
    let key = key.to_ascii_lowercase().replace('_', ".");
    key.ends_with("node.id") || key.ends_with("broker.id")
}

/// The number of the template among `near` that an env file is for. Of several, the names decide.
pub(super) fn owner(file: &TargetEnvFile, near: &[(usize, &EnvTemplate)]) -> Option<usize> {
    let users = Vec::from_iter(near.iter().filter(|(_, template)| template.uses(file)));
    let role = |name: &str| ["broker", "controller"].into_iter().find(|role| name.contains(role));
    let own = path::upwards(&file.path).take(2).find_map(|part| role(path::file_name(part)));
    let is_main = |name: &str| {
        name.split('.').count() == 2 && (name.starts_with("compose.") || name.starts_with("docker-compose."))
    };
    let only = |is_it: &dyn Fn(&str) -> bool| match *Vec::from_iter(
        users.iter().filter(|(_, one)| is_it(path::file_name(&one.name))),
    ) {
        [(number, _)] => Some(*number),
        _ => None,
    };
    only(&|_| true).or_else(|| only(&|name| own.is_some() && role(name) == own)).or_else(|| only(&is_main))
}

/// Does it have values for all hosts, by its name?
pub(super) fn is_shared(file: &TargetEnvFile) -> bool {
    let name = own_name(path::file_name(&file.path));
    by_name::is_for_all_hosts(&name) || by_name::is_stage(&name)
}

/// `node1` for `.env.node1` and `node1.env`.
fn own_name(file: &str) -> String {
    let name = by_name::without_sh(file.trim_start_matches('.'));
    let bare = ["env.", "env-", "env_"].iter().find_map(|start| name.strip_prefix(start));
    bare.or(name.strip_suffix(".env")).unwrap_or(if name == "env" { "" } else { name }).to_owned()
}

/// The folder that stands for the stage of an env file, and its name there. `folder` is that of the template.
fn place(folder: &str, file: &str) -> (String, String) {
    let below = path::parent(file).get(path::common(folder, file).len()..).unwrap_or_default();
    let mut parts = Vec::from_iter(below.split('/'));
    parts.retain(|part| !part.is_empty() && !by_name::is_for_variables(part) && !by_name::is_for_hosts(part));
    let mut name = own_name(path::file_name(file));
    // `kafka1/node.env`
    let is_in_host = parts.last().is_some_and(|part| by_name::host_number(part).is_some());
    if name.is_empty() || is_in_host && matches!(name.as_str(), "host" | "kafka" | "node" | "server") {
        name = parts.pop().unwrap_or_default().to_owned();
    }
    // `prod-1.env` and `.env.prod.node1`
    let stage = name
        .split(['.', '-', '_'])
        .find(|word| by_name::is_stage(word))
        .filter(|stage| *stage != name && !parts.contains(stage));
    (parts.into_iter().chain(stage).fold(folder.to_owned(), |above, part| path::child(&above, part)), name)
}
