//! Collects the inputs of a node on a machine, either from an Ansible playbook or from the files around its property file.

pub(super) mod ansible;
pub(super) mod host_files;
mod parts;
mod paths;
mod role_files;
mod starts;
