//! Folders that a program has filled. Discovery skips them, even if git tracks their files.

use super::path;

/// The tools with these files write to `target`. The last one is in sbt's own `project`.
const FOR_TARGET: [&str; 6] =
    ["pom.xml", "Cargo.toml", "build.sbt", "project.clj", "dbt_project.yml", "build.properties"];

/// The tools with these files write to one of the [`OUTPUTS`].
const FOR_OUTPUTS: [&str; 7] = [
    "pom.xml",
    "build.gradle",
    "build.gradle.kts",
    "package.json",
    "pyproject.toml",
    "setup.py",
    "CMakeLists.txt",
];
const OUTPUTS: [&str; 5] = ["bin", "build", "dist", "out", "target"];

/// Has this folder third-party files or the output of a build? `exists` looks for another path.
pub(super) fn is_generated(folder: &str, exists: &dyn Fn(&str) -> bool) -> bool {
    match path::file_name(folder) {
        ".git" | ".hg" | ".svn" | "node_modules" | "__pycache__" | "venv" | ".venv" => true,
        // It may also be the cluster that `source` is mirrored to.
        "target" => {
            has_any(path::parent(folder), &FOR_TARGET, exists)
                || has_any(folder, &["classes", "test-classes", "CACHEDIR.TAG"], exists)
        }
        _ => false,
    }
}

/// The same for a folder that `.gitignore` matches. Other folders with these names often have the user's own files.
pub(super) fn is_ignored_output(folder: &str, exists: &dyn Fn(&str) -> bool) -> bool {
    let is_built =
        OUTPUTS.contains(&path::file_name(folder)) && has_any(path::parent(folder), &FOR_OUTPUTS, exists);
    // Python marks its environments, and .NET has a folder for each configuration.
    is_built || has_any(folder, &["pyvenv.cfg", "Debug", "Release"], exists)
}

fn has_any(folder: &str, names: &[&str], exists: &dyn Fn(&str) -> bool) -> bool {
    names.iter().any(|name| exists(&path::child(folder, name)))
}
