//! The commands that leave all nodes alone: they are for other services, or only add a topic.

use crate::shared::prelude::*;
use crate::shared::shell::resolved::BareCommand;
use kraftlint_reading::compose::CommandLine;
use kraftlint_reading::text::HOLE;

/// The options of `up` whose value is a service. With them, it still starts all others.
const NAMING_A_SERVICE: [&str; 4] = ["--attach", "--exit-code-from", "--no-attach", "--scale"];

/// What a service has to do with the nodes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Tie {
    None,
    /// Compose starts a node with it, or a service that can get at the data.
    Depends,
    /// It mounts the data of a node, or Docker's socket.
    HasAccess,
    IsNode,
}

pub(super) struct HarmlessCommands<'m> {
    /// If several projects have a service of one name, the closest tie counts.
    services: HashMap<&'m str, Tie>,
}

impl<'m> HarmlessCommands<'m> {
    pub(super) fn new(model: &'m Model) -> HarmlessCommands<'m> {
        let mut services = HashMap::default();
        for (at, project) in model.deployments.entries().filter(|(_, project)| !project.is_kubernetes()) {
            for (name, tie) in ties(model, project, &Vec::from_iter(model.nodes_of(at))) {
                let known = services.entry(name).or_insert(tie);
                *known = tie.max(*known);
            }
        }
        HarmlessCommands { services }
    }

    pub(super) fn has_command(&self, command: &Command) -> bool {
        let words = BareCommand::of(command).texts();
        match CommandLine::of(&words).and_then(|line| words.get(line.verb..)?.split_first()) {
            // In some releases of Compose, `down -v api` removes all volumes.
            Some((&"down", _)) => false,
            Some((verb, rest)) => self.has_compose_call(verb, rest),
            None if command.delegates && command.has_word("exec") => {
                only_adds_topic(&Vec::from_iter(command.texts().skip_while(|word| !is_topics_tool(word))))
            }
            None => only_adds_topic(&words),
        }
    }

    /// For Compose with this verb, and these words after it.
    pub(super) fn has_compose_call(&self, verb: &str, rest: &[&str]) -> bool {
        let first_service = rest.iter().position(|word| self.services.contains_key(word));
        let (own, inside) = match first_service {
            Some(at) if matches!(verb, "exec" | "run") => rest.split_at(at + 1),
            _ => (rest, &[][..]),
        };
        if verb == "exec" && only_adds_topic(inside) {
            return true;
        }

        // Any container may have Kafka's tools, and delete a topic.
        let runs_tool = inside.iter().any(|word| word.contains("kafka-")) && !only_adds_topic(inside);
        let Some(closest) = self.closest_tie(own).filter(|_| !runs_tool) else { return false };
        if verb == "exec" {
            return closest < Tie::HasAccess;
        }
        if !matches!(verb, "create" | "run" | "up") {
            return closest < Tie::IsNode;
        }
        let does_more = own.iter().any(|word| {
            matches!(*word, "-v" | "--remove-orphans")
                || word.starts_with("--volume")
                || word.starts_with(['$', '{', '%', HOLE])
        });
        !does_more && (closest == Tie::None || closest == Tie::Depends && own.contains(&"--no-deps"))
    }

    /// `None` if the words choose no service, so that the command is for all.
    fn closest_tie(&self, words: &[&str]) -> Option<Tie> {
        let with_previous = words.iter().zip([""].iter().chain(words));
        let chosen = with_previous.filter(|(_, previous)| !NAMING_A_SERVICE.contains(previous));
        chosen.filter_map(|(word, _)| self.services.get(word)).copied().max()
    }
}

fn ties<'m>(model: &'m Model, project: &'m Deployment, nodes: &[&'m Node]) -> HashMap<&'m str, Tie> {
    let dirs = nodes.iter().flat_map(|node| model.data_dirs(node));
    let disks = Vec::from_iter(dirs.filter_map(|dir| Some(&dir.mount?.source)));
    let of_nodes =
        HashSet::from_iter(nodes.iter().filter_map(|node| Some(model.process_of(node)?.name.as_str())));

    let (mut ties, mut dependents) = (HashMap::default(), HashMap::<_, Vec<&str>>::default());
    for service in &project.processes {
        let name = service.name.as_str();
        let tie = match of_nodes.contains(name) {
            true => Tie::IsNode,
            false if service.mounts.iter().any(|mount| gives_access(mount, &disks)) => Tie::HasAccess,
            false => Tie::None,
        };
        ties.insert(name, tie);
        for needed in service.needed_services() {
            dependents.entry(needed).or_default().push(name);
        }
    }

    let mut open = Vec::from_iter(ties.iter().filter(|(_, tie)| **tie > Tie::None).map(|(name, _)| *name));
    while let Some(name) = open.pop() {
        for dependent in dependents.remove(name).unwrap_or_default() {
            ties.entry(dependent).and_modify(|tie| *tie = Tie::Depends.max(*tie));
            open.push(dependent);
        }
    }
    ties
}

fn gives_access(mount: &Mount, disks: &[&MountSource]) -> bool {
    let overlaps = |disk: &&MountSource| match (disk, &mount.source) {
        (MountSource::Volume(one), MountSource::Volume(other)) => one.as_str() == other.as_str(),
        (MountSource::Bind(one, _), MountSource::Bind(other, _)) => {
            let (one, other) = (path::normalise(one.as_str()), path::normalise(other.as_str()));
            path::is_below(&one, &other) || path::is_below(&other, &one)
        }
        _ => false,
    };
    mount.path().ends_with("docker.sock") || !mount.read_only && disks.iter().any(overlaps)
}

/// The tool takes one action at a time. Those that only show topics count too.
fn only_adds_topic(command: &[&str]) -> bool {
    command.first().is_some_and(|program| is_topics_tool(program))
        && command.iter().any(|word| matches!(*word, "--create" | "--describe" | "--list"))
        && !command.iter().any(|word| matches!(*word, "--alter" | "--delete"))
}

fn is_topics_tool(word: &str) -> bool {
    by_name::without_sh(path::file_name(word)) == "kafka-topics"
}
