//! The parts of the model that only exist for Docker Compose and Swarm: how a project is started, and with which variables.

pub mod launch;
pub mod project_name;
pub mod projects;
pub mod stage;
pub mod start_environment;
pub mod swarm;
pub mod unknown_variable;
