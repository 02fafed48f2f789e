//! Finds the jobs of a GitLab pipeline that have service containers, and collects the variables of each job.

use super::pipeline::Pipeline;
use super::variables::{DeclaredVariables, is_for_broker};
use crate::shared::prelude::*;
use crate::shared::yaml::yaml_fields::node_at_path;
use kraftlint_reading::yaml::NodeId;

/// The top-level keys whose mappings are not jobs.
const GLOBAL_KEYWORDS: [&str; 6] = ["cache", "default", "image", "include", "variables", "workflow"];

/// A job with at least one service container.
pub(super) struct Job<'t> {
    pub(super) name: &'t str,
    /// The entries of the job's `services`, which may be inherited.
    pub(super) services: Vec<NodeId>,
    pub(super) variables: Vec<Variable>,
    /// Why the job may have more variables.
    pub(super) variables_gap: Option<InputGap>,
    service_use: ServiceUse,
}

/// How a job relates to its services, from the weakest to the strongest evidence that it needs them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ServiceUse {
    /// The job never runs. Other jobs inherit from it.
    Template,
    /// The job only inherits its services.
    Inherits,
    /// The job lists its services, or has variables for a broker.
    SetsUp,
}

/// Returns the jobs with services, except for those that are less likely to need each of their services than another job is.
///
/// A job does not fail when a service does, so a job that only inherits Kafka may not bother to configure it.
pub(super) fn with_services<'t>(pipeline: &Pipeline<'t>) -> Vec<Job<'t>> {
    let tree = pipeline.tree;
    let mut jobs = Vec::new();
    for entry in tree.entries(pipeline.root) {
        if let Some(name) = tree.str(entry.key)
            && tree.is_mapping(entry.value)
            && !GLOBAL_KEYWORDS.contains(&name)
        {
            jobs.extend(JobDefinition { pipeline, layers: pipeline.layers(entry.value) }.read(name));
        }
    }
    // A nameless job without layers represents the pipeline's default services, in case no job here uses them.
    jobs.extend(JobDefinition { pipeline, layers: Vec::new() }.read(""));

    retain_strongest_users(&mut jobs);
    jobs
}

/// Keeps the jobs that, for at least one of their services, have the strongest [`ServiceUse`] of all jobs with that service.
fn retain_strongest_users(jobs: &mut Vec<Job<'_>>) {
    let mut strongest_use: HashMap<NodeId, ServiceUse> = HashMap::default();
    for job in jobs.iter() {
        for service in &job.services {
            let strongest = strongest_use.entry(*service).or_insert(job.service_use);
            *strongest = job.service_use.max(*strongest);
        }
    }
    jobs.retain(|job| {
        job.services.iter().any(|service| strongest_use.get(service) == Some(&job.service_use))
    });
}

/// The YAML that defines one job.
struct JobDefinition<'p, 't> {
    pipeline: &'p Pipeline<'t>,
    /// The job's mapping, followed by those of the jobs that it `extends`.
    layers: Vec<NodeId>,
}

impl<'t> JobDefinition<'_, 't> {
    /// Returns the job, or `None` if it has no services.
    fn read(&self, name: &'t str) -> Option<Job<'t>> {
        let services = self.services();
        let first_service = *services.first()?;

        let mut variables =
            DeclaredVariables { entries: Vec::new(), unread: self.pipeline.first_custom_include() };
        variables.append(self.varying_variables());
        variables.append(self.layer_variables());
        // Global variables reach all jobs, so they do not show that this one needs a broker.
        let service_use = self.service_use(name, &variables);
        variables.append(self.global_variables());

        // The jobs that inherit from a template may add variables.
        if service_use == ServiceUse::Template {
            variables.unread.get_or_insert(first_service);
        }
        let variables_gap = variables.unread.map(|node| self.pipeline.unread_variables_gap(node));
        Some(Job { name, services, variables: variables.expand(), variables_gap, service_use })
    }

    /// Returns the entries of the job's `services`, or else those of the pipeline's default.
    fn services(&self) -> Vec<NodeId> {
        let mut list = self.field(&["services"]);
        if list.is_none() && self.inherits("default", "services") {
            list = self.global(&["default", "services"]).or_else(|| self.global(&["services"]));
        }
        self.pipeline.list_items(list)
    }

    /// Returns the variables in `rules` and `parallel:matrix`. Their values are unknown, because they differ from run to run.
    fn varying_variables(&self) -> DeclaredVariables {
        let pipeline = self.pipeline;
        let rule_lists = [self.field(&["rules"]), self.global(&["workflow", "rules"])];
        let rules = rule_lists.into_iter().flat_map(|list| pipeline.list_items(list));
        let rule_mappings = rules.filter_map(|rule| node_at_path(pipeline.tree, rule, &["variables"]));
        let matrix_mappings = pipeline.list_items(self.field(&["parallel", "matrix"]));

        let mut variables = DeclaredVariables::default();
        for mapping in rule_mappings.chain(matrix_mappings) {
            variables.append(DeclaredVariables::read(pipeline, Some(mapping)));
        }
        for variable in &mut variables.entries {
            variable.value = Text::hole(variable.value.span());
        }
        variables
    }

    /// Returns the `variables` of the job and of the jobs that it extends.
    fn layer_variables(&self) -> DeclaredVariables {
        let pipeline = self.pipeline;
        let mut variables = DeclaredVariables::default();
        for layer in &self.layers {
            variables.append(DeclaredVariables::read(
                pipeline,
                node_at_path(pipeline.tree, *layer, &["variables"]),
            ));
            // A parent in another file may have any variables.
            if let Some(extends) = node_at_path(pipeline.tree, *layer, &["extends"])
                && pipeline.parents(*layer).contains(&None)
            {
                variables.unread.get_or_insert(extends);
            }
        }
        variables
    }

    /// Returns the top-level `variables` that the job inherits.
    fn global_variables(&self) -> DeclaredVariables {
        let mut variables = DeclaredVariables::read(self.pipeline, self.global(&["variables"]));
        variables.entries.retain(|variable| self.inherits("variables", variable.name.as_str()));
        variables
    }

    /// Classifies the job `name`. `variables` are its own and those of the jobs that it extends, without the global ones.
    fn service_use(&self, name: &str, variables: &DeclaredVariables) -> ServiceUse {
        let Some(job) = self.layers.first() else { return ServiceUse::Template };
        // GitLab never runs a hidden job such as `.kafka`.
        if name.starts_with('.') {
            return ServiceUse::Template;
        }

        let lists_services = node_at_path(self.pipeline.tree, *job, &["services"]).is_some();
        if lists_services || variables.expand().iter().any(is_for_broker) {
            ServiceUse::SetsUp
        } else {
            ServiceUse::Inherits
        }
    }

    /// Returns `true` if the job's `inherit:default` or `inherit:variables`, as chosen by `section`, is absent, `true`, or lists `name`.
    fn inherits(&self, section: &str, name: &str) -> bool {
        let Some(setting) = self.field(&["inherit", section]) else { return true };
        let tree = self.pipeline.tree;
        tree.items_or_self(&setting)
            .iter()
            .filter_map(|item| tree.str(*item))
            .any(|item| item == name || item == "true")
    }

    /// Returns the value at a path of keys in the first layer that has one.
    fn field(&self, keys: &[&str]) -> Option<NodeId> {
        self.layers.iter().find_map(|layer| node_at_path(self.pipeline.tree, *layer, keys))
    }

    /// Returns the value at a path of keys from the top of the pipeline.
    fn global(&self, keys: &[&str]) -> Option<NodeId> {
        node_at_path(self.pipeline.tree, self.pipeline.root, keys)
    }
}
