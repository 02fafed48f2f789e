//! The services of the jobs in a GitLab pipeline, with the variables that each job gives them. Where the job itself runs depends on the
//! runner, so it is not read.

use super::job::{network, variable};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::{with_variables, without_references};
use crate::shared::yaml::yaml_fields::{at, items, words};
use kraftlint_knowledge::image::variable::is_for_image;
use kraftlint_knowledge::neighbour::variables::names_servers;
use kraftlint_reading::compose::ComposeService;
use kraftlint_reading::yaml::{NodeId, ScalarType};

/// Mappings at the top of a file that are not jobs.
const KEYWORDS: [&str; 6] = ["cache", "default", "image", "include", "variables", "workflow"];

/// How deep `extends` and `!reference` are followed. GitLab itself allows fewer levels.
const MOST: usize = 32;

/// The names of jobs, and their services. Of jobs that start Kafka in the same way, only the first one counts.
pub(crate) fn jobs(tree: &YamlTree) -> Vec<(&str, Vec<ComposeService>)> {
    // A header with `spec` may come first.
    let Some(&root) = tree.documents().iter().rfind(|root| tree.is_mapping(**root)) else {
        return Vec::new();
    };
    let pipeline = Pipeline { tree, root };
    let named = tree.entries(root).into_iter().filter_map(|e| Some((tree.str(e.key)?, e.value)));
    let named = named.filter(|(name, job)| tree.is_mapping(*job) && !KEYWORDS.contains(name));
    let all = named.map(|(name, job)| (name, pipeline.extended(job))).chain([("", Vec::new())]);
    let mut jobs: Vec<Job<'_>> = all.filter_map(|(name, layers)| pipeline.job(name, &layers)).collect();
    // A job does not fail with its services, so one that only inherits them need not set them up.
    let mut best: HashMap<NodeId, Need> = HashMap::default();
    for (entry, need) in jobs.iter().flat_map(|job| job.services.iter().map(|entry| (*entry, job.need))) {
        best.entry(entry).and_modify(|known| *known = need.max(*known)).or_insert(need);
    }
    jobs.retain(|job| job.services.iter().any(|entry| best.get(entry) == Some(&job.need)));
    let mut seen = HashSet::default();
    let read = jobs.into_iter().filter_map(|job| {
        let services = pipeline.services(&job);
        let images = services.iter().filter_map(|service| service.image.as_ref());
        let settings = job.variables.iter().filter(|v| is_for_broker(v));
        let texts = images.chain(settings.flat_map(|v| v.value.iter().chain([&v.name])));
        let texts: Vec<_> = texts.map(|text| (text.span(), text.as_str().to_owned())).collect();
        seen.insert(texts).then_some((job.name, services))
    });
    read.collect()
}

struct Job<'t> {
    name: &'t str,
    services: Vec<NodeId>,
    variables: Vec<Variable>,
    /// Why it may have more variables.
    unseen: Option<InputGap>,
    need: Need,
}

/// How sure it is that a job needs its services.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Need {
    /// It never runs; other jobs extend it.
    Template,
    Inherits,
    /// It lists them, or has variables for a broker.
    SetsUp,
}

struct Pipeline<'t> {
    tree: &'t YamlTree,
    root: NodeId,
}

impl<'t> Pipeline<'t> {
    /// A job and the jobs that it `extends`, highest precedence first.
    fn extended(&self, job: NodeId) -> Vec<NodeId> {
        let (mut found, mut next) = (Vec::new(), vec![(job, 0)]);
        while let Some((job, depth)) = next.pop() {
            if depth < MOST && !found.contains(&job) {
                found.push(job);
                next.extend(self.parents(job).into_iter().flatten().map(|parent| (parent, depth + 1)));
            }
        }
        found
    }

    /// `None` for a job of another file.
    fn parents(&self, job: NodeId) -> Vec<Option<NodeId>> {
        let names = at(self.tree, job, &["extends"]);
        let names = names.iter().flat_map(|names| self.tree.listed(names));
        names.map(|name| at(self.tree, self.root, &[self.tree.str(*name)?])).collect()
    }

    /// The node itself, or what its `!reference` leads to. `None` if that is in another file, or merged from several jobs.
    fn followed(&self, mut node: NodeId) -> Option<NodeId> {
        for _ in 0..MOST {
            node = self.tree.resolve(node)?;
            if self.tree.tag(node).is_none_or(|(tag, _)| tag != "!reference") {
                return Some(node);
            }
            let keys: Vec<&str> =
                self.tree.items(node).iter().filter_map(|key| self.tree.str(*key)).collect();
            let (job, keys) = keys.split_first()?;
            let layers = self.extended(at(self.tree, self.root, &[job])?);
            let mut found = layers.into_iter().filter_map(|layer| at(self.tree, layer, keys));
            node = found.next().filter(|first| !self.tree.is_mapping(*first) || found.next().is_none())?;
        }
        None
    }

    /// The items of a list, and those of the lists in it.
    fn list(&self, node: Option<NodeId>) -> Vec<NodeId> {
        let all = items(self.tree, node.and_then(|node| self.followed(node)));
        let all: Vec<NodeId> = all.into_iter().filter_map(|item| self.followed(item)).collect();
        all.iter().flat_map(|item| self.tree.listed(item)).filter_map(|item| self.followed(*item)).collect()
    }

    /// Whoever includes the file chooses its inputs, so they are unknown.
    fn text(&self, node: NodeId) -> Option<Text> {
        let node = self.followed(node).filter(|node| self.tree.plain(*node) != Some(ScalarType::Null))?;
        Some(without_references(&self.tree.text(node)?, "$[[", "]]"))
    }

    /// Reads a job. Returns `None` if it has no services.
    fn job(&self, name: &'t str, layers: &[NodeId]) -> Option<Job<'t>> {
        let (tree, root) = (self.tree, self.root);
        let field = |keys: &[&str]| layers.iter().find_map(|layer| at(tree, *layer, keys));
        let inherits = |kind: &str, name: &str| {
            field(&["inherit", kind]).is_none_or(|node| {
                tree.listed(&node)
                    .iter()
                    .filter_map(|item| tree.str(*item))
                    .any(|item| item == name || item == "true")
            })
        };

        let mut services = field(&["services"]);
        if services.is_none() && inherits("default", "services") {
            services = at(tree, root, &["default", "services"]).or_else(|| at(tree, root, &["services"]));
        }
        let services = self.list(services);
        let first = *services.first()?;

        let mut unseen = self.included();
        // Rules and a matrix give a variable another value in each run.
        let rules = [field(&["rules"]), at(tree, root, &["workflow", "rules"])]
            .into_iter()
            .flat_map(|all| self.list(all));
        let varying = rules
            .filter_map(|rule| at(tree, rule, &["variables"]))
            .chain(self.list(field(&["parallel", "matrix"])));
        let varying = varying.flat_map(|all| self.variables(Some(all), &mut unseen));
        let mut written: Vec<Written> =
            varying.map(|w| Written { value: Text::hole(w.value.span()), ..w }).collect();
        for layer in layers {
            written.extend(self.variables(at(tree, *layer, &["variables"]), &mut unseen));
            if let Some(extends) = at(tree, *layer, &["extends"])
                && self.parents(*layer).contains(&None)
            {
                unseen = unseen.or(Some(extends));
            }
        }

        let is_own = layers.first().is_some_and(|job| at(tree, *job, &["services"]).is_some());
        let need = match () {
            () if layers.is_empty() || name.starts_with('.') => Need::Template,
            () if is_own || expanded(&written).iter().any(is_for_broker) => Need::SetsUp,
            () => Need::Inherits,
        };
        let common = self.variables(at(tree, root, &["variables"]), &mut unseen);
        written.extend(common.into_iter().filter(|w| inherits("variables", w.name.as_str())));
        let unseen = unseen.or((need == Need::Template).then_some(first)).map(|node| self.gap(node));
        Some(Job { name, services, variables: expanded(&written), unseen, need })
    }

    /// An included file that may set variables for Kafka, which GitLab's own templates do not.
    fn included(&self) -> Option<NodeId> {
        let all = at(self.tree, self.root, &["include"])?;
        self.tree.listed(&all).iter().copied().find(|file| at(self.tree, *file, &["template"]).is_none())
    }

    fn gap(&self, node: NodeId) -> InputGap {
        InputGap::new(
            self.tree.span(node),
            GapCause::Elsewhere,
            "another part of the pipeline may add variables",
        )
    }

    /// The variables in a mapping. If it cannot be read, it becomes `unseen`.
    fn variables(&self, node: Option<NodeId>, unseen: &mut Option<NodeId>) -> Vec<Written> {
        let Some(mapping) =
            node.and_then(|node| self.followed(node)).filter(|node| self.tree.is_mapping(*node))
        else {
            *unseen = unseen.or(node);
            return Vec::new();
        };
        let all = self.tree.entries(mapping).into_iter().filter_map(|entry| {
            let part = |key: &str| self.text(at(self.tree, entry.value, &[key])?);
            let value = self.text(entry.value).or_else(|| part("value"));
            Some(Written {
                name: self.tree.text(entry.key)?,
                value: value.unwrap_or_else(|| Text::hole(self.tree.span(entry.value))),
                is_raw: part("expand").is_some_and(|expand| expand.as_str() == "false"),
            })
        });
        all.collect()
    }

    fn services(&self, job: &Job<'_>) -> Vec<ComposeService> {
        let mut taken = HashSet::default();
        job.services.iter().filter_map(|entry| self.service(*entry, job, &mut taken)).collect()
    }

    /// A name that is `taken` stays with the service that had it first.
    fn service(&self, entry: NodeId, job: &Job<'_>, taken: &mut HashSet<String>) -> Option<ComposeService> {
        let of_job = |name: &str| job.variables.iter().find(|v| v.name.as_str() == name)?.value.as_ref();
        let text = |node: NodeId| Some(with_variables(&self.text(node)?, of_job));
        let image = text(at(self.tree, entry, &["name"]).unwrap_or(entry))?;
        let alias = at(self.tree, entry, &["alias"]).and_then(text);
        let aliases = alias.iter().flat_map(|all| all.slice().split(b',')).flat_map(|part| part.split(b' '));
        let names = aliases.map(|name| name.to_text()).chain(names_of(&image));
        let mut names =
            names.filter(|name| !name.as_str().is_empty() && taken.insert(name.as_str().to_owned()));
        let mut service = ComposeService::named(names.next()?, self.tree.file());
        service.networks = network();
        service.networks.iter_mut().for_each(|network| network.aliases.extend(&mut names));

        let mut unseen = None;
        let own = self.variables(at(self.tree, entry, &["variables"]), &mut unseen);
        let is_set: HashSet<&str> = own.iter().map(|w| w.name.as_str()).collect();
        let common = job.variables.iter().filter(|v| !is_set.contains(v.name.as_str())).cloned();
        // GitLab does not promise to expand references in the variables of a service.
        service.environment =
            own.iter().map(|w| variable(w.name.clone(), w.with(|_| None))).chain(common).collect();
        service.environment_incomplete = unseen.map(|node| self.gap(node)).or_else(|| job.unseen.clone());
        service.command = words(self.tree, entry, &["command"]);
        service.entrypoint = words(self.tree, entry, &["entrypoint"]);
        service.image = Some(image);
        Some(service)
    }
}

/// A variable as the file has it.
struct Written {
    name: Text,
    value: Text,
    /// `expand: false`
    is_raw: bool,
}

impl Written {
    fn with<'v>(&self, known: impl Fn(&str) -> Option<&'v Text>) -> Text {
        if self.is_raw { self.value.clone() } else { with_variables(&self.value, known) }
    }
}

/// The first variable of each name, with the values of the others in it. Their order does not matter.
fn expanded(written: &[Written]) -> Vec<Variable> {
    const DEEPEST: usize = 4;
    let mut names = HashSet::default();
    let first: Vec<&Written> = written.iter().filter(|w| names.insert(w.name.as_str())).collect();
    let mut known: HashMap<&str, Text> = HashMap::default();
    for _ in 0..DEEPEST {
        known = first.iter().map(|w| (w.name.as_str(), w.with(|name| known.get(name)))).collect();
    }
    first.iter().filter_map(|w| Some(variable(w.name.clone(), known.remove(w.name.as_str())?))).collect()
}

fn is_for_broker(variable: &Variable) -> bool {
    let name = variable.name.as_str();
    is_for_image(name) && !names_servers(name)
}

/// `apache/kafka:4.1.0` is called `apache-kafka` and `apache__kafka`, whatever aliases it has.
fn names_of(image: &Text) -> [Text; 2] {
    let parts: Vec<&str> =
        image.as_str().split('/').filter_map(|part| part.split([':', '@']).next()).collect();
    ["-", "__"].map(|separator| Text::decoded(parts.join(separator), image.span()))
}
