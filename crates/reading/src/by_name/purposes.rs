//! The role of a file or folder in a project: the program itself, its tests, examples, scripts, libraries or build output.

use crate::source::path;
use crate::words::ends_with_any;

/// The folders of unit tests.
const UNIT_TEST_FOLDERS: [&str; 4] = ["test", "tests", "__tests__", "testFixtures"];

/// Returns `true` if any component of `path` is the name of a folder for tests.
pub fn is_for_tests(path: &str) -> bool {
    const NAMES: [&str; 9] =
        ["test", "tests", "__tests__", "testing", "testdata", "testFixtures", "fixtures", "it", "e2e"];
    const SUFFIXES: [&str; 6] =
        ["-tests", "_tests", "Tests", "integration-test", "integrationTest", "intTest"];
    path.split('/').any(|name| NAMES.contains(&name) || ends_with_any(name, &SUFFIXES))
}

/// Returns `true` for the name of a file for tests, such as `compose.e2e.yml` or `OrdersTest.java`.
pub fn is_test_file(name: &str) -> bool {
    name.contains("Test")
        || name.split(['.', '-', '_']).any(|word| is_for_tests(word) || matches!(word, "spec" | "conftest"))
}

/// Returns `true` if the folder `name`, inside a folder called `parent_name`, holds test data.
pub fn is_test_data_folder(name: &str, parent_name: &str) -> bool {
    const NAMES: [&str; 7] =
        ["testdata", "test-data", "test_data", "fixtures", "__fixtures__", "test-fixtures", "test-resources"];
    NAMES.contains(&name)
        || (matches!(name, "data" | "resources") && UNIT_TEST_FOLDERS.contains(&parent_name))
}

/// Returns `true` for a word that marks examples or documentation.
pub fn is_for_examples(word: &str) -> bool {
    matches!(word, "example" | "examples" | "samples" | "demos" | "docs")
}

/// Returns the path from `folder` to the parent of `file`, cut off before `src/main/`.
///
/// The folders below `src/main/` are Java packages, such as `it/acme/vendor`, whose names say nothing about their purpose.
pub fn folders_between<'f>(folder: &str, file: &'f str) -> &'f str {
    let between = path::parent(file.strip_prefix(folder).unwrap_or(file));
    between.split("src/main/").next().unwrap_or(between)
}

/// Returns `true` if `file` belongs to the program in `folder`, and not to its tests, examples, libraries or build output.
///
/// The names of `folder` and its parents are ignored.
pub fn belongs_to_program(file: &str, folder: &str) -> bool {
    let is_test_or_example = |name| UNIT_TEST_FOLDERS.contains(&name) || matches!(name, "examples" | "docs");
    !is_vendored_or_generated(file, folder)
        && !folders_between(folder, file).split('/').any(is_test_or_example)
}

/// Returns `true` if `file` is in a library that the program in `folder` only uses, or in the output of its build.
pub fn is_vendored_or_generated(file: &str, folder: &str) -> bool {
    const VENDORED: [&str; 6] = ["vendor", "_vendor", "vendored", "third_party", "third-party", "thirdparty"];
    const GENERATED: [&str; 7] = ["node_modules", "venv", ".venv", "site-packages", "deps", "dist", "target"];
    folders_between(folder, file).split('/').any(|name| VENDORED.contains(&name) || GENERATED.contains(&name))
}

/// Returns `true` for the name of a folder to which a build copies its program's settings.
pub fn is_build_output(name: &str) -> bool {
    matches!(name, "build" | "bin" | "obj")
}

/// Returns `true` for a folder such as `scripts`, which holds the scripts for the folders next to it.
pub fn is_scripts_folder(folder: &str) -> bool {
    matches!(path::file_name(folder), "scripts" | "bin")
}

/// Returns the folder of the application that the files in `folder` belong to.
///
/// Folders that only describe their contents are skipped, so `orders/src/main/resources` gives `orders`.
pub fn application_root(mut folder: &str) -> &str {
    const GENERIC_FOLDERS: [&[&str]; 4] = [
        &["src", "main", "test", "tests", "resources", "client"],
        &["config", "configs", "configuration", "conf", "etc", "env", "kafka", "kraft"],
        &["docker", "compose", "docker-compose", "local"],
        &["deploy", "deployment", "deployments", "infra", "infrastructure"],
    ];
    while GENERIC_FOLDERS.iter().any(|names| names.contains(&path::file_name(folder))) {
        folder = path::parent(folder);
    }
    folder
}
