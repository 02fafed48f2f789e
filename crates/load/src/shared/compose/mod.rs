//! The commands that run Compose, and the variables that they pass to it.

pub(crate) mod compose_calls;
pub(crate) mod dotenv_loaders;
pub(crate) mod env_writers;
pub(crate) mod known_starts;
pub(crate) mod plain_values;
pub(crate) mod toolbox;
