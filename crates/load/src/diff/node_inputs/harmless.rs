//! Recognises commands that cannot affect a node, because they only concern other Compose services, or only create or show topics.

use crate::shared::prelude::*;
use crate::shared::shell::resolved::UnwrappedCommand;
use kraftlint_reading::compose::CommandLine;
use kraftlint_reading::text::HOLE;

/// The options of `up` that take a service as their value, without restricting the command to that service.
const OPTIONS_WITH_SERVICE_VALUE: [&str; 4] = ["--attach", "--exit-code-from", "--no-attach", "--scale"];

/// How a service is related to the nodes, from the loosest relation to the closest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Relation {
    Unrelated,
    /// Starting the service also starts a node, or a service with access to a node's data.
    Dependent,
    /// The service can write to the data of a node, or mounts Docker's socket.
    HasDataAccess,
    Node,
}

impl Relation {
    /// Returns `true` if a command inside the service's container can change the data of a node.
    fn can_reach_data(self) -> bool {
        matches!(self, Relation::HasDataAccess | Relation::Node)
    }
}

/// Decides whether a command is harmless, based on the services that it names.
pub(super) struct HarmlessCommands<'m> {
    /// The relation of each service, by its name. If several projects use one name, the closest relation applies.
    relations: HashMap<&'m str, Relation>,
}

impl<'m> HarmlessCommands<'m> {
    pub(super) fn new(model: &'m Model) -> HarmlessCommands<'m> {
        let mut relations = HashMap::default();
        for (project_ref, project) in
            model.deployments.entries().filter(|(_, project)| !project.is_kubernetes())
        {
            let nodes = Vec::from_iter(model.nodes_of(project_ref));
            for (service, relation) in service_relations(model, project, &nodes) {
                let closest = relations.entry(service).or_insert(relation);
                *closest = relation.max(*closest);
            }
        }
        HarmlessCommands { relations }
    }

    /// Returns `true` if `command` leaves all nodes and their data alone.
    pub(super) fn is_harmless(&self, command: &Command) -> bool {
        let words = UnwrappedCommand::new(command).texts();
        let compose_call =
            CommandLine::parse(&words).and_then(|line| words.get(line.verb_index..)?.split_first());
        match compose_call {
            // In some releases of Compose, `down -v api` removes all volumes.
            Some((&"down", _)) => false,
            Some((verb, arguments)) => self.is_harmless_compose_call(verb, arguments),
            // For example, `docker exec kafka kafka-topics.sh --create …`.
            None if command.only_starts_commands && command.has_word("exec") => only_creates_or_shows_topics(
                &Vec::from_iter(command.texts().skip_while(|word| !is_topics_tool(word))),
            ),
            None => only_creates_or_shows_topics(&words),
        }
    }

    /// Returns `true` if `docker compose VERB ARGUMENTS` leaves all nodes and their data alone.
    pub(super) fn is_harmless_compose_call(&self, verb: &str, arguments: &[&str]) -> bool {
        let first_service = arguments.iter().position(|word| self.relations.contains_key(word));
        let (compose_arguments, container_command) = match first_service {
            Some(index) if matches!(verb, "exec" | "run") => arguments.split_at(index + 1),
            _ => (arguments, &[][..]),
        };
        if verb == "exec" && only_creates_or_shows_topics(container_command) {
            return true;
        }

        // Any container may have Kafka's tools, and use them to delete a topic.
        let runs_kafka_tool = container_command.iter().any(|word| word.contains("kafka-"));
        if runs_kafka_tool && !only_creates_or_shows_topics(container_command) {
            return false;
        }

        let Some(closest) = self.closest_relation(compose_arguments) else { return false };
        match verb {
            "exec" => !closest.can_reach_data(),
            "create" | "run" | "up" => starts_only_unrelated_services(compose_arguments, closest),
            // A verb such as `stop` or `logs` only acts on the named services.
            _ => closest != Relation::Node,
        }
    }

    /// Returns the closest relation among the services that `arguments` select, or `None` if the command is for all services.
    fn closest_relation(&self, arguments: &[&str]) -> Option<Relation> {
        let mut closest = None;
        let mut previous = "";
        for &word in arguments {
            if !OPTIONS_WITH_SERVICE_VALUE.contains(&previous) {
                closest = closest.max(self.relations.get(word).copied());
            }
            previous = word;
        }
        closest
    }
}

/// Returns `true` if `create`, `run` or `up` with these `arguments` touches no node. `closest` is the relation of the selected services.
fn starts_only_unrelated_services(arguments: &[&str], closest: Relation) -> bool {
    // A mount may expose a node's data, an orphan may be a node, and a variable may expand to anything.
    let may_reach_further = arguments.iter().any(|word| {
        matches!(*word, "-v" | "--remove-orphans")
            || word.starts_with("--volume")
            || word.starts_with(['$', '{', '%', HOLE])
    });
    if may_reach_further {
        return false;
    }
    match closest {
        Relation::Unrelated => true,
        Relation::Dependent => arguments.contains(&"--no-deps"),
        Relation::HasDataAccess | Relation::Node => false,
    }
}

/// Returns how each service of `project` is related to the project's `nodes`.
fn service_relations<'m>(
    model: &'m Model,
    project: &'m Deployment,
    nodes: &[&'m Node],
) -> HashMap<&'m str, Relation> {
    let data_dirs = nodes.iter().flat_map(|node| model.data_dirs(node));
    let data_sources = Vec::from_iter(data_dirs.filter_map(|dir| Some(&dir.mount?.source)));
    let node_services =
        HashSet::from_iter(nodes.iter().filter_map(|node| Some(model.process_of(node)?.name.as_str())));

    let mut relations = HashMap::default();
    let mut dependents: HashMap<&str, Vec<&str>> = HashMap::default();
    for service in &project.processes {
        let name = service.name.as_str();
        let relation = if node_services.contains(name) {
            Relation::Node
        } else if service.mounts.iter().any(|mount| gives_data_access(mount, &data_sources)) {
            Relation::HasDataAccess
        } else {
            Relation::Unrelated
        };
        relations.insert(name, relation);
        for needed in service.needed_services() {
            dependents.entry(needed).or_default().push(name);
        }
    }

    // Whatever needs a related service, directly or not, is at least a dependent.
    let related = relations.iter().filter(|(_, relation)| **relation != Relation::Unrelated);
    let mut pending = Vec::from_iter(related.map(|(name, _)| *name));
    while let Some(name) = pending.pop() {
        for dependent in dependents.remove(name).unwrap_or_default() {
            relations.entry(dependent).and_modify(|relation| *relation = Relation::Dependent.max(*relation));
            pending.push(dependent);
        }
    }
    relations
}

/// Returns `true` if `mount` is Docker's socket, or is writable and overlaps one of the nodes' `data_sources`.
fn gives_data_access(mount: &Mount, data_sources: &[&MountSource]) -> bool {
    if mount.path().ends_with("docker.sock") {
        return true;
    }
    !mount.read_only && data_sources.iter().any(|data_source| sources_overlap(data_source, &mount.source))
}

fn sources_overlap(first: &MountSource, second: &MountSource) -> bool {
    match (first, second) {
        (MountSource::Volume(first), MountSource::Volume(second)) => first.as_str() == second.as_str(),
        (MountSource::Bind(first, _), MountSource::Bind(second, _)) => {
            let (first, second) = (path::normalise(first.as_str()), path::normalise(second.as_str()));
            path::is_below(&first, &second) || path::is_below(&second, &first)
        }
        _ => false,
    }
}

/// Returns `true` for a call of `kafka-topics` that creates, describes or lists topics, and neither alters nor deletes any.
fn only_creates_or_shows_topics(command: &[&str]) -> bool {
    command.first().is_some_and(|program| is_topics_tool(program))
        && command.iter().any(|word| matches!(*word, "--create" | "--describe" | "--list"))
        && !command.iter().any(|word| matches!(*word, "--alter" | "--delete"))
}

fn is_topics_tool(word: &str) -> bool {
    by_name::without_sh_extension(path::file_name(word)) == "kafka-topics"
}
