//! Access to files, the record of what was read, and locations in it.
//!
//! [`Files`] is the only access to the outside: the disk, a map in memory or a git revision. [`Sources`] keeps
//! everything that was read, so all other modules can refer to a location by a [`Span`]. Nothing here knows what a
//! file means.

mod content;
mod discovery;
mod disk;
mod excluded;
mod failures;
mod files;
mod filtered;
pub mod fs;
mod generated;
mod git;
mod git_command;
mod git_config;
mod glob;
mod ignore;
mod ignore_files;
mod locking;
mod memory;
mod names;
pub mod native;
mod nearest;
mod opened;
mod overlay;
pub mod path;
mod read_error;
mod relocated;
pub mod render;
mod sources;
mod span;
pub mod stand_in;
mod state_folder;
mod tracked;
mod unchanged;
mod untracked;

pub use content::{BYTE_ORDER_MARK, FileContent, FileEncoding, without_byte_order_mark};
pub use discovery::{
    Candidate, Role, is_cloud_config, is_makefile, is_user_data, role_of, role_of_named_file, role_of_text,
};
pub use disk::{
    DiskFiles, has_more_entries_than, recording_reads_in, unreadable_paths_on, with_named_paths,
    without_untracked,
};
pub use excluded::{ExcludePatterns, add_nested_excludes, has_exclude_patterns};
pub use failures::UnreadablePaths;
pub use files::{Files, Kind, has_ignore_pattern};
pub use filtered::FilteredFiles;
pub use git::{
    GitFiles, MissingGitObject, commit_hash, is_changed_behind_filter, is_in_git, is_unchanged,
    main_branch_behind_head, merge_base_of_range, missing_objects_in, newly_merged_main_commit, sparse,
    untracked_files_around,
};
pub use glob::{Glob, without_dot_before_slash};
pub use memory::MemoryFiles;
pub use nearest::NearestByFolder;
pub use opened::OpenedPaths;
pub use overlay::OverlayFiles;
pub use read_error::ReadError;
pub use relocated::RelocatedFiles;
pub use sources::{File, Sources, TemplateOptions, adopt_file};
pub use span::{FileId, Span};
pub use state_folder::StateFolder;
pub use tracked::tracking_unknown_error;
pub use unchanged::UnchangedFiles;
pub use untracked::UntrackedFiles;

/// The maximum size of a file, in bytes. Real configuration is a thousand times smaller.
pub const SIZE_LIMIT: u64 = 16 * 1024 * 1024;

/// The text after `#` that makes a comment a directive for kraftlint.
pub const DIRECTIVE_PREFIX: &str = "kraftlint:";
