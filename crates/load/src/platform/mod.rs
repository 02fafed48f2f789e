//! What runs where. Each platform turns its files into deployments.

pub(crate) mod ansible;
pub(crate) mod docker;
pub(crate) mod docker_run;
pub(crate) mod gitlab;
pub(crate) mod kubernetes;
pub(crate) mod lone_dockerfiles;
pub(crate) mod workflows;
