//! KL608, KL637, KL638: what a script that starts a compose file does to the services in it.
//!
//! Sources: compose-go `types/project.go` (profiles); docker/cli `cli/compose/types/types.go`, and moby#46827, for `docker stack deploy`.

use crate::diagnostic::{Code, Diagnostic};
use crate::rules::{Context, Sink, WholeRun, join_names};
use knowledge::script::Command;
use memchr::memmem;
use model::{Deployment, DeploymentRef, Node, Process, ProcessRef};
use reading::hash::HashMap;
use reading::source::{FileId, Span, path};
use reading::text::Text;

pub(in crate::rules) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.iter() {
        let file = script.file;
        let bytes = cx.sources.file(file).bytes();
        let has = |word: &str| memmem::find(bytes, word.as_bytes()).is_some();
        if !has("docker") || !has(" up") && !has("stack deploy") {
            continue;
        }
        // Then it is unclear which compose file is meant.
        let moves = |c: &Command| match c.words.as_slice() {
            [cd, to, ..] if cd.text.as_str() == "cd" => {
                to.text.known().is_some_and(|to| !to.contains('$') && to != ".")
            }
            _ => false,
        };
        if script.commands.iter().any(moves) {
            continue;
        }
        let has_profiles = has("--profile") || has("COMPOSE_PROFILES");
        for start in script.commands.iter().filter_map(|command| Start::read(cx, file, command)) {
            if start.is_stack {
                out.extend(start.refused_by_swarm(cx));
                continue;
            }
            out.extend(start.scaled(cx));
            if !has_profiles && !start.has_profiles(cx) {
                out.extend(start.needs_profile().or_else(|| start.lacks_voters(cx)));
            }
        }
    }
}

/// The projects that a script deploys to Swarm, each with the command.
pub(super) fn stacks(cx: &WholeRun<'_>) -> HashMap<DeploymentRef, Span> {
    let mut found = HashMap::default();
    for script in cx.model.scripts.iter().filter(|script| script.deploys_stack) {
        for command in &script.commands {
            found.extend(
                Start::read(cx, script.file, command)
                    .filter(|start| start.is_stack)
                    .map(|start| (start.project_ref, command.span)),
            );
        }
    }
    found
}

/// `docker compose up` or `docker stack deploy`.
struct Start<'m> {
    words: Vec<Text>,
    /// The position of `up` or `deploy`.
    at: usize,
    is_stack: bool,
    deployment: &'m Deployment,
    project_ref: DeploymentRef,
}

impl<'m> Start<'m> {
    fn read(cx: &WholeRun<'m>, script: FileId, command: &Command) -> Option<Start<'m>> {
        let words: Vec<Text> = command.words.iter().map(|w| w.text.clone()).collect();
        let texts: Vec<&str> = words.iter().map(Text::as_str).collect();
        let is_stack = texts.get(..3) == Some(&["docker", "stack", "deploy"]);
        let is_compose =
            texts.first() == Some(&"docker-compose") || texts.get(..2) == Some(&["docker", "compose"]);
        let at = match is_stack {
            true => 2,
            false => texts.iter().position(|w| *w == "up").filter(|_| is_compose)?,
        };
        if !command.hosts.is_empty()
            || texts.iter().any(|w| matches!(*w, "--project-directory" | "--env-file"))
        {
            return None;
        }
        let options: &[&str] = if is_stack { &["-c", "--compose-file"] } else { &["-f", "--file"] };
        let mut files =
            texts.iter().zip(texts.iter().skip(1)).filter(|(o, _)| options.contains(o)).map(|(_, f)| *f);
        let folder = path::parent(cx.sources.name(script));
        let file = files.next().map(|file| path::join(folder, file));
        if files.next().is_some() {
            return None;
        }
        let is_it = |deployment: &Deployment| match &file {
            Some(file) => matches!(deployment.files.as_slice(), [only] if cx.sources.name(*only) == file),
            None => deployment.folder == folder && !is_stack,
        };
        let mut deployments = cx
            .model
            .deployments
            .entries()
            .filter(|(_, p)| !p.is_docker_run() && !p.is_workflow() && is_it(p));
        let (project_ref, deployment) = deployments.next()?;
        deployments.next().is_none().then_some(Start { words, at, is_stack, deployment, project_ref })
    }

    fn place(&self) -> Option<&Text> {
        self.words.get(self.at)
    }

    /// Does .env switch profiles on, or the command name services, which switches on theirs?
    fn has_profiles(&self, cx: &Context<'_>) -> bool {
        let names_service = self.words.iter().skip(self.at + 1).any(|w| {
            let process = |s: &Process| s.name.as_str() == w.as_str();
            w.known().is_none() || self.deployment.processes.iter().any(process)
        });
        let is_in =
            |file: &FileId| memmem::find(cx.sources.file(*file).bytes(), b"COMPOSE_PROFILES").is_some();
        names_service || self.deployment.env_files.iter().any(is_in)
    }

    fn nodes<'a>(&'a self, cx: &'a Context<'m>) -> impl Iterator<Item = (&'m Node, &'m Process)> + 'a {
        cx.model.nodes.iter().filter_map(|node| {
            let at: ProcessRef = node.process.filter(|at| at.deployment == self.project_ref)?;
            Some((node, cx.model.process(at)?))
        })
    }

    /// KL608: `--scale kafka=3`.
    fn scaled(&self, cx: &Context<'m>) -> Option<Diagnostic> {
        let options = self.words.iter().zip(self.words.iter().skip(1));
        let value = options.filter(|(option, _)| option.as_str() == "--scale").map(|(_, value)| value);
        let equals = self.words.iter().filter(|w| w.as_str().starts_with("--scale="));
        value.chain(equals).find_map(|word| {
            let (name, count) = word.known()?.trim_start_matches("--scale=").split_once('=')?;
            let count: u32 = count.parse().ok().filter(|count| *count > 1)?;
            let (node, _) = self.nodes(cx).find(|(_, process)| process.name.as_str() == name)?;
            let (id, setting) = (node.id()?, node.id_setting()?);
            let message = format!("node id {id} is used by all {count} containers of {}", node.name);
            Some(
                Diagnostic::at(Code::KL608, word.slice(), message)
                    .label(format!("{count} containers of one service"))
                    .related_value(setting.value.slice().trim(), "each container gets this id")
                    .help(
                        "Every node of a cluster needs its own id, address and data directory, but Compose gives all containers of a service \
                         the same settings. Write a separate service for each node.",
                    )
                    .key(setting.key())
                    .node(&node.name),
            )
        })
    }

    /// KL637: Compose refuses a service that needs another one whose profile is off.
    fn needs_profile(&self) -> Option<Diagnostic> {
        let processes = self.deployment.processes.iter();
        let (process, on, other) = processes
            .filter(|s| s.workload().profiles.is_empty() && !s.workload().is_template)
            .find_map(|process| {
                process.depends_on.iter().filter(|d| d.required).find_map(|on| {
                    let named = |s: &&Process| {
                        s.name.as_str() == on.service.as_str() && !s.workload().profiles.is_empty()
                    };
                    Some((process, on, self.deployment.processes.iter().find(named)?))
                })
            })?;
        let profile = other.workload().profiles.first()?;
        let message = format!(
            "{} depends on {}, which this command does not start",
            process.name.as_str(),
            other.name.as_str()
        );
        Some(
            Diagnostic::at(Code::KL637, on.service.slice(), message)
                .label("switched off")
                .related_text(profile, "only started with this profile")
                .related_text(self.place()?, "started without a profile")
                .help(format!(
                    "Compose refuses to start anything: \"depends on undefined service\". Remove `profiles`, or start with --profile {}.",
                    profile.as_str()
                ))
                .key("profiles"),
        )
    }

    /// KL637: too few voters are started for a majority.
    fn lacks_voters(&self, cx: &Context<'m>) -> Option<Diagnostic> {
        let controllers: Vec<(&Node, &Process)> =
            self.nodes(cx).filter(|(node, _)| node.is_controller()).collect();
        let (first, _) = controllers.iter().find(|(_, process)| process.workload().profiles.is_empty())?;
        let (_, voters) = first.voters()?;
        let own = cx.cluster_of(first);
        let listed = |node: &&Node| {
            cx.cluster_of(node) == own && voters.iter().any(|v| v.id.is_some() && v.id == node.id())
        };
        let off: Vec<(&Node, &Process)> = controllers
            .iter()
            .filter(|(n, s)| !s.workload().profiles.is_empty() && listed(n))
            .copied()
            .collect();
        let (total, started) = (voters.len(), voters.len().saturating_sub(off.len()));
        let (_, process) = off.first().filter(|_| started * 2 <= total)?;
        let profile = process.workload().profiles.first()?;
        let names: Vec<&str> = off.iter().map(|(node, _)| node.name.as_str()).collect();
        let message = format!(
            "{} of {total} voters are never started, because the profile of {} is switched off",
            off.len(),
            join_names(&names)
        );
        Some(
            Diagnostic::at(Code::KL637, profile.slice(), message)
                .label("only started with this profile")
                .related_text(self.place()?, "started without a profile")
                .help(format!(
                    "The others find no majority, so no leader is elected and no broker starts. Remove `profiles`, or start with --profile {}.",
                    profile.as_str()
                ))
                .key("profiles"),
        )
    }

    /// KL638: what `docker stack deploy` refuses or ignores.
    fn refused_by_swarm(&self, cx: &Context<'m>) -> Vec<Diagnostic> {
        let Some(command) = self.place().filter(|_| self.nodes(cx).next().is_some()) else {
            return Vec::new();
        };
        let processes = || self.deployment.processes.iter().filter(|s| !s.workload().is_template);
        let mut out = Vec::new();
        let condition = processes().flat_map(|s| &s.depends_on).find_map(|on| on.condition.as_ref());
        if let Some(condition) = condition {
            let message = "docker stack deploy refuses a file with conditions in depends_on";
            out.push(
                Diagnostic::at(Code::KL638, condition.slice(), message)
                    .label("only for docker compose")
                    .help("It stops with \"depends_on must be a list\". Swarm starts everything at once: remove depends_on, and let programs try again.")
                    .key("depends_on"),
            );
        }
        let is_old = |memory: &&Text| {
            let span = memory.span();
            let file = cx.sources.file(span.file);
            let line = file.lines().get(file.line_of(span.start)).copied().unwrap_or(0);
            file.text(line as usize..span.start as usize).contains("mem_limit")
        };
        if let Some(memory) = processes().filter_map(|s| s.memory.as_ref()).find(is_old) {
            let message = "docker stack deploy refuses a file with mem_limit";
            out.push(
                Diagnostic::at(Code::KL638, memory.slice(), message)
                    .label("only for docker compose")
                    .help("It stops with \"Additional property mem_limit is not allowed\". Write the limit under deploy.resources.limits.memory.")
                    .key("mem_limit"),
            );
        }
        out.extend(self.unknown_container(cx));
        out.into_iter().map(|finding| finding.related_text(command, "started like this")).collect()
    }

    /// Swarm ignores `container_name`, so only the name of the service leads to it.
    fn unknown_container(&self, cx: &Context<'m>) -> Option<Diagnostic> {
        self.nodes(cx).find_map(|(node, process)| {
            let name = process.instance.container_name()?;
            let host = name.known().filter(|name| *name != process.name.as_str())?;
            let is_hostname = process.instance.hostname().is_some_and(|own| own.as_str() == host);
            let is_alias = process.instance.aliases().any(|a| a.as_str() == host);
            let (_, advertised) = node.advertised().filter(|_| !is_hostname && !is_alias)?;
            let listener = advertised.iter().find(|l| l.host.known() == Some(host))?;
            let message =
                format!("nobody finds {} under the name {host} in a stack of Docker Swarm", node.name);
            Some(
                Diagnostic::at(Code::KL638, listener.host, message)
                    .label("not known to other containers")
                    .related_text(name, "ignored by docker stack deploy")
                    .help(format!(
                        "Swarm only knows services by their own names. Advertise {} instead.",
                        process.name.as_str()
                    ))
                    .key("container_name")
                    .node(&node.name),
            )
        })
    }
}
