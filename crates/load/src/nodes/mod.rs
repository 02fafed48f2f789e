//! Works out what each process is: a Kafka node with its effective settings and release, a client or a tool.

pub(crate) mod container;

pub(crate) mod host;

pub(crate) mod saved_nodes;

pub(crate) mod setup_scripts;

pub(crate) mod release;
