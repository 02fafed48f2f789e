//! Files, spans in them, and line numbers.
//!
//! [`lint`](crate::lint) reads through [`Files`]: [`DiskFiles`], [`MemoryFiles`], [`GitFiles`], or your own.
//! The report keeps what was read as [`Sources`], which turns a [`Span`] into a file, a line and a column.

pub use reading::source::{
    Candidate, Content, DiskFiles, Elsewhere, Excluded, File, FileId, Files, Filtered, GitFiles, Glob, Kind,
    MARK, MemoryFiles, Overlay, ReadError, Role, SIZE_LIMIT, Sources, Span, Utf16, is_cloud_config,
    is_makefile, is_user_data, role_of, role_of_named, role_of_text,
};

/// Paths as kraftlint writes them.
pub mod path {
    pub use reading::source::path::{
        all_below, by_folder, child, common, file_name, folders_above, is_below, join, normalise, parent,
        relative, upwards,
    };
}

/// Helm and Kustomize, as loading sees them, and the way back from what they print to the user's files.
pub mod render {
    pub use reading::source::render::{Call, Job, Origin, Release, Renderer, Rendering};
}
