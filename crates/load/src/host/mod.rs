//! Nodes and programs that run without a container: property files, scripts and units.

pub(crate) mod absent;
pub(crate) mod embedded;
pub(crate) mod host_mounts;
pub(crate) mod installs;
pub(crate) mod line_ends;
pub(crate) mod lookalikes;
pub(crate) mod other_commands;
pub(crate) mod property_files;
pub(crate) mod script_programs;
pub(crate) mod scripts;
pub(crate) mod starts;
pub(crate) mod templates;
