//! The user's own applications, and the size limits in their settings and source code.

pub(crate) mod application;

pub(crate) mod size_limits;

pub(crate) mod source_files;
