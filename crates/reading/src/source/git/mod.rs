//! The files at an earlier revision, read with the `git` program, to find out what is new since then.
//!
//! Only objects in this clone are used: nothing is fetched, and no hooks or filters run. `tree` reads the
//! commit, `work_tree` asks git about the current files, and `files` combines the two.
//!
//! In this module, a *path* is relative to the top-level folder of the work tree, and a *name* is relative to the working directory.

mod files;
mod line_ends;
mod main_branch;
mod moves;
mod next_commit;
mod objects;
mod range;
mod repository;
mod revision;
mod shallow;
pub mod sparse;
mod tree;
mod work_tree;

pub use files::{
    GitFiles, commit_hash, is_changed_behind_filter, is_in_git, is_unchanged, missing_objects_in,
};
pub use main_branch::main_branch_behind_head;
pub use next_commit::untracked_files_around;
pub use range::{merge_base_of_range, newly_merged_main_commit};
pub use tree::MissingGitObject;
