//! Recognises folders that a program has filled, such as `node_modules`. Discovery skips them, even if git tracks their files.

use super::path;

/// The build files of tools that write to `target`. sbt keeps `build.properties` in its `project` folder, which has a `target` too.
const BUILD_FILES_WITH_TARGET: [&str; 6] =
    ["pom.xml", "Cargo.toml", "build.sbt", "project.clj", "dbt_project.yml", "build.properties"];

/// The build files of tools that write to one of the [`OUTPUT_FOLDERS`].
const BUILD_FILES_WITH_OUTPUT: [&str; 7] = [
    "pom.xml",
    "build.gradle",
    "build.gradle.kts",
    "package.json",
    "pyproject.toml",
    "setup.py",
    "CMakeLists.txt",
];

const OUTPUT_FOLDERS: [&str; 5] = ["bin", "build", "dist", "out", "target"];

/// Returns `true` if `folder` holds version control data, third-party files or build output. `exists` tests whether a path exists.
pub(super) fn is_generated(folder: &str, exists: &dyn Fn(&str) -> bool) -> bool {
    match path::file_name(folder) {
        ".git" | ".hg" | ".svn" | "node_modules" | "__pycache__" | "venv" | ".venv" => true,
        // The name alone is not enough: `target` may also configure the cluster that `source` is mirrored to.
        "target" => {
            has_any_entry(path::parent(folder), &BUILD_FILES_WITH_TARGET, exists)
                || has_any_entry(folder, &["classes", "test-classes", "CACHEDIR.TAG"], exists)
        }
        _ => false,
    }
}

/// Returns `true` if `folder`, which `.gitignore` matches, looks like build output.
///
/// Only ignored folders may be tested this way, because `bin` and `build` otherwise often contain the user's own files.
pub(super) fn is_ignored_build_output(folder: &str, exists: &dyn Fn(&str) -> bool) -> bool {
    let is_output_next_to_build_file = OUTPUT_FOLDERS.contains(&path::file_name(folder))
        && has_any_entry(path::parent(folder), &BUILD_FILES_WITH_OUTPUT, exists);
    // Python marks its virtual environments, and .NET creates a folder for each build configuration.
    is_output_next_to_build_file || has_any_entry(folder, &["pyvenv.cfg", "Debug", "Release"], exists)
}

fn has_any_entry(folder: &str, names: &[&str], exists: &dyn Fn(&str) -> bool) -> bool {
    names.iter().any(|name| exists(&path::child(folder, name)))
}
