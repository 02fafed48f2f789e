//! What is inside a container: the files from its build and its mounts, and the scripts that run when it starts.

pub(crate) mod build_context;
pub(crate) mod container_files;
mod copied_folders;
pub(crate) mod dockerfiles;
pub(crate) mod script_walk;
