//! Reads Compose projects: which files one `docker compose` command reads, and the resulting services.
//!
//! The reference is compose-go v2.16.2. A [`ComposeProject`] is what could be read, together with its [`ComposeProblem`]s.
//! `kraftlint_knowledge::image` decides what an image does with a service's environment, and the rules decide what to report.

// The public data types, and the user's options.
mod options;
mod problem;
mod project;
mod start;

// Deciding which files make a project.
mod command_line;
mod commands;
mod finder;
mod fragments;
mod project_search;
mod project_specs;
mod project_templates;
mod projects;
mod recognise;
mod referrers;
mod starts;

// Loading one project: its variables, files and services.
mod consistency;
mod file_cache;
mod load;
mod parsed;
mod profiles;
mod project_env_files;
mod project_loader;
mod project_name;
mod project_of_start;
mod variables;

// Merging files into layers. A layer is one place that sets a field of a service.
mod documents;
mod extends;
mod field;
mod file_checks;
mod file_reference;
mod include;
mod includer;
mod merged_files;
mod named;
mod tags;

// Reading services from their layers, with the merge rules of each field.
mod build;
mod environment;
mod mount_configs;
mod mount_merger;
mod mount_syntax;
mod mounts;
mod network;
mod other_options;
mod port_entry;
mod port_syntax;
mod ports;
mod references;
mod repeated_ports;
mod resources;
mod service;
mod service_env_files;
mod variable_table;
mod volumes;
mod windows_paths;
mod words;

// The validation and the merge rules that several fields share.
mod canonical;
mod clashes;
mod forms;
mod layers;
mod lists;
mod merge_identity;
mod scalar;
mod schema;
mod values;

// The features of Compose that `docker stack deploy` does not support.
mod stack_format;

#[cfg(test)]
mod tests;

pub use command_line::{CommandLine, parse_stack_deploy};
pub use commands::{ComposeCommand, PlainAssignment, sets_project_directory};
pub use consistency::{MODE_WITH_NETWORKS, NAME_WITH_REPLICAS};
pub use mount_syntax::parse_short_mount;
pub use options::{EnvExample, Options, ProjectFiles, RunOptions};
pub use port_syntax::parse_short_ports;
pub use problem::{ComposeProblem, WindowsPath};
pub use project::{
    ComposeNetwork, ComposeProject, ComposeService, ComposeVolume, HealthLimits, NetworkAttachment,
    ServiceBuild, ServiceDependency,
};
pub use project_name::{normalise_project_name, sets_project_name};
pub use projects::{
    ComposeProjects, ResolvedProject, read_host_project, read_host_project_with_profiles, read_projects,
    read_projects_with_starts, resolve_project,
};
pub use recognise::{default_files, is_default_file};
pub use stack_format::{ComposeOnlyPart, UnsupportedStackFeature, compose_only_parts};
pub use start::{ComposeStart, ComposeStarts, CreatedContainers, StartEvidence, stage_in_name};
pub use starts::{StartKnowledge, VariablePurpose};
