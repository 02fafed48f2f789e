//! Service containers in the workflows of GitHub and GitLab. Each job with one for Kafka is read like a Compose project.

use super::docker_run::add_options;
use super::job::{NETWORK, network, variable};
use super::{docker, gitlab};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::without_references;
use crate::shared::yaml::yaml_fields::{at, items};
use kraftlint_knowledge::image;
use kraftlint_knowledge::neighbour::variables::names_servers;
use kraftlint_model::{Platform, STEPS};
use kraftlint_reading::compose::{self, ComposeNetwork, ComposeProject, ComposeService};
use kraftlint_reading::yaml::NodeId;

pub(crate) fn deployments(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<Deployment> {
    let mut out = Vec::new();
    for (candidate, file) in candidates.iter().filter(|(c, _)| c.role == Role::Yaml) {
        let is_gitlab = candidate.path.ends_with(".gitlab-ci.yml");
        let is_github = path::parent(&candidate.path).ends_with("/workflows")
            || path::parent(&candidate.path) == "workflows";
        let source = reader.sources.file(*file);
        if !(is_gitlab || is_github) || !source.as_str().contains("services:") {
            continue;
        }
        let tree = reader.yaml(*file);
        let Some(root) = tree.documents().first() else { continue };
        let workflow = Workflow { reader, tree: &tree, file: *file, path: &candidate.path };
        let found = if is_gitlab { workflow.of_gitlab() } else { workflow.of_github(*root) };
        if !found.is_empty() {
            reader.log.note(&candidate.path, true, "service containers of a workflow");
            reader.log.comments.extend(tree.comments());
            let platform = || if is_gitlab { Platform::GitLabJob } else { Platform::GitHubJob };
            out.extend(found.into_iter().map(|project| docker::deployment(platform(), project)));
        }
    }
    out
}

struct Workflow<'w, 'r> {
    reader: &'w Reader<'r>,
    tree: &'w YamlTree,
    file: FileId,
    path: &'w str,
}

impl Workflow<'_, '_> {
    /// The value at a path of keys, without the expressions in it.
    fn text(&self, from: NodeId, keys: &[&str]) -> Option<Text> {
        Some(self.plain(&self.tree.text(at(self.tree, from, keys)?)?))
    }

    fn plain(&self, text: &Text) -> Text {
        without_references(text, "${{", "}}")
    }

    /// `jobs.NAME.services`. The steps run on the host, unless the job has a `container`.
    fn of_github(&self, root: NodeId) -> Vec<ComposeProject> {
        let jobs = at(self.tree, root, &["jobs"]).map(|jobs| self.tree.entries(jobs)).unwrap_or_default();
        let found = jobs.iter().filter_map(|job| {
            let name = self.tree.text(job.key)?;
            let services = self.tree.entries(at(self.tree, job.value, &["services"])?);
            let mut services: Vec<ComposeService> = services
                .iter()
                .filter_map(|service| self.github_service(self.tree.text(service.key)?, service.value))
                .collect();
            let mut steps = ComposeService::named(Text::decoded(STEPS, name.span()), self.file);
            let container = at(self.tree, job.value, &["container"]);
            match container {
                Some(container) => {
                    steps.image =
                        self.text(container, &["image"]).or_else(|| self.text(job.value, &["container"]));
                    steps.networks = network();
                    let options = self.text(container, &["options"]);
                    if let Some(options) = options.and_then(|text| script::docker_options(&text)) {
                        add_options(&mut steps, &options);
                    }
                }
                None => steps.network_mode = Some(Text::decoded("host", name.span())),
            }
            let of_steps = items(self.tree, at(self.tree, job.value, &["steps"]));
            let places = of_steps.into_iter().chain(container).chain([job.value, root]);
            for variable in places.flat_map(|place| self.variables(place, "env")) {
                // Steps may set the same variable to different values.
                if !steps.environment.iter().any(|v| v.name.as_str() == variable.name.as_str()) {
                    steps.environment.push(variable);
                }
            }
            // A step that starts a container on the job's network asks there.
            let joins = self.steps_say(job.value, &[".network }}", ".network}}"]);
            if container.is_none()
                && !joins
                && !steps.environment.iter().any(|v| names_servers(v.name.as_str()))
            {
                steps.environment.extend(services.iter().find(|s| self.is_kafka(s)).and_then(published));
            }
            // The steps may know the names of the services after all.
            if !self.steps_say(job.value, &["/etc/hosts"]) {
                services.push(steps);
            }
            self.project(name.as_str(), services)
        });
        found.collect()
    }

    /// Does the script of a step, or a value that it gives to an action, have one of these words?
    fn steps_say(&self, job: NodeId, words: &[&str]) -> bool {
        items(self.tree, at(self.tree, job, &["steps"])).into_iter().any(|step| {
            let given = ["with", "env"].into_iter().filter_map(|key| at(self.tree, step, &[key]));
            let values = given.flat_map(|all| self.tree.entries(all)).map(|entry| entry.value);
            let lines = values
                .chain(at(self.tree, step, &["run"]))
                .filter_map(|value| self.tree.str(value))
                .flat_map(str::lines);
            lines
                .filter(|line| !line.trim_start().starts_with('#'))
                .any(|line| words.iter().any(|word| line.contains(word)))
        })
    }

    fn github_service(&self, name: Text, value: NodeId) -> Option<ComposeService> {
        let mut service = ComposeService::named(name, self.file);
        service.image = Some(self.text(value, &["image"])?);
        service.environment = self.variables(value, "env");
        service.networks = network();
        for entry in items(self.tree, at(self.tree, value, &["ports"])) {
            match self.tree.text(entry).and_then(|entry| compose::ports(&self.plain(&entry))) {
                Some(ports) => service.ports.extend(ports),
                None => service.ports_incomplete = true,
            }
        }
        service.ports_key = at(self.tree, value, &["ports"]).map(|ports| self.tree.span(ports));
        let volumes = items(self.tree, at(self.tree, value, &["volumes"]));
        let volumes = volumes.into_iter().filter_map(|entry| self.tree.text(entry));
        service.mounts = volumes.filter_map(|entry| compose::mount(&self.plain(&entry), "")).collect();
        if let Some(options) = self.text(value, &["options"]).and_then(|text| script::docker_options(&text)) {
            add_options(&mut service, &options);
            service.networks.iter_mut().for_each(|n| n.aliases.clone_from(&options.aliases));
        }
        Some(service)
    }

    fn of_gitlab(&self) -> Vec<ComposeProject> {
        gitlab::jobs(self.tree)
            .into_iter()
            .filter_map(|(name, services)| self.project(name, services))
            .collect()
    }

    fn variables(&self, from: NodeId, key: &str) -> Vec<Variable> {
        let entries = at(self.tree, from, &[key]).map(|env| self.tree.entries(env)).unwrap_or_default();
        entries
            .iter()
            .filter_map(|e| Some(variable(self.tree.text(e.key)?, self.text(e.value, &[])?)))
            .collect()
    }

    fn is_kafka(&self, service: &ComposeService) -> bool {
        let identify = |image| image::identify(image, self.reader.options_in(self.file).images);
        service.image.as_ref().is_some_and(|image| identify(image).is_kafka())
    }

    /// The job as a project, if Kafka is among its services.
    fn project(&self, name: &str, services: Vec<ComposeService>) -> Option<ComposeProject> {
        let first = services.iter().find(|s| self.is_kafka(s))?.name.span();
        let network = ComposeNetwork {
            name: Text::decoded(NETWORK, first),
            shared: false,
            fixed_name: None,
            maps_ports: Some(true),
            is_overlay: false,
            subnets: Vec::new(),
        };
        Some(ComposeProject {
            folder: path::parent(self.path).to_owned(),
            home: Some(path::join(self.path, name)),
            files: vec![self.file],
            services,
            networks: vec![network],
            ..ComposeProject::default()
        })
    }
}

/// The address that the steps of a job ask if they name none: a port is only published for them.
fn published(kafka: &ComposeService) -> Option<Variable> {
    let port = kafka.ports.first()?;
    let number = port.published.filter(|range| range.start == range.end)?.start;
    let place = kafka.ports_key?;
    let address = Text::decoded(format!("localhost:{number}"), port.text.span());
    Some(variable(Text::decoded("KAFKA_BOOTSTRAP_SERVERS", place), address))
}
