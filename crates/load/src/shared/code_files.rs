//! Which files hold the source code of a program.

use reading::words::ends_with_any;

/// How the names of files with code end.
const CODE: [&str; 12] =
    [".py", ".js", ".mjs", ".cjs", ".ts", ".go", ".java", ".kt", ".cs", ".rb", ".php", ".rs"];

/// Folders with the code of others, or of tests.
const OTHERS: [&str; 10] = [
    "test",
    "tests",
    "__tests__",
    "node_modules",
    "vendor",
    "venv",
    "site-packages",
    "dist",
    "examples",
    "target",
];

/// Does the file belong to the program in `folder`, and not to its tests or libraries? The folders above may have any name.
pub(crate) fn is_own(file: &str, folder: &str) -> bool {
    !file.strip_prefix(folder).unwrap_or(file).split('/').any(|part| OTHERS.contains(&part))
}

pub(crate) fn is_code(name: &str) -> bool {
    ends_with_any(name, &CODE)
}
