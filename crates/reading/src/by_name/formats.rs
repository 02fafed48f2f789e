//! The format that the name of a file suggests, such as source code, YAML, an env file or a template.

use super::{is_any_of, words};
use crate::source::{Role, path, role_of};
use crate::words::{contains_any, starts_with_any};

/// Returns the text after the last dot in the file name, or an empty string if the name has no dot.
pub fn extension(file: &str) -> &str {
    let last_separator = file.bytes().rposition(|byte| matches!(byte, b'.' | b'/'));
    last_separator.and_then(|offset| file.get(offset..)?.strip_prefix('.')).unwrap_or_default()
}

/// Returns `true` for source code in a language whose Kafka client libraries kraftlint knows.
pub fn is_supported_source_code(file: &str) -> bool {
    const EXTENSIONS: [&str; 12] =
        ["py", "js", "mjs", "cjs", "ts", "go", "java", "kt", "cs", "rb", "php", "rs"];
    EXTENSIONS.contains(&extension(file))
}

/// Returns `true` for source code, including languages such as Scala and C whose Kafka clients kraftlint does not know.
pub fn is_source_code(file: &str) -> bool {
    const UNSUPPORTED_EXTENSIONS: [&str; 9] =
        ["scala", "groovy", "gradle", "kts", "c", "cc", "cpp", "ex", "exs"];
    is_supported_source_code(file) || UNSUPPORTED_EXTENSIONS.contains(&extension(file))
}

/// Returns `true` for source code and for SQL, in which Flink and ksqlDB configure their Kafka clients.
pub fn is_source_code_or_sql(file: &str) -> bool {
    is_source_code(file) || file.ends_with(".sql")
}

/// Returns `true` for source code whose path does not suggest that it builds, deploys or operates something.
pub fn is_application_code(file: &str) -> bool {
    const OPERATIONS_WORDS: &str = "\
        ansible bin cdk ci clean cleanup compose deploy deployment devops docker fabfile github gruntfile gulpfile \
        hack infra infrastructure install jenkins magefile noxfile ops provision pulumi release reset script \
        scripts setup tasks teardown tools";
    let is_operations_word =
        |word: &str| OPERATIONS_WORDS.split(' ').any(|candidate| candidate.eq_ignore_ascii_case(word));

    let has_code =
        is_source_code(file) || matches!(extension(file), "svelte" | "h" | "hpp" | "swift" | "dart");
    let is_build_script = matches!(extension(file), "gradle" | "groovy" | "kts");
    has_code && !is_build_script && !words(file).any(is_operations_word)
}

/// Returns `true` if the name shows that a file deploys no settings: it is prose, a log, source code, or an asset such as an image.
pub fn is_prose_code_or_asset(file: &str) -> bool {
    const PROSE: &str = "adoc asciidoc csv cursorrules diff drawio err golden htm html ipynb log markdown md mdc mdx mmd org out patch puml \
         qmd rmd rst tex txt wiki";
    const CODE: &str =
        "bats clj css cxx dart erl fs h hpp hs jsx less lua m pl pyi r scss svelte swift tsx vb vue zig";
    const ASSETS: &str = "class crt gif gz ico jar jks jpeg jpg key lock map p12 pdf pem png pyc snap svg ttf webp woff woff2 zip";
    const PROSE_NAMES: [&str; 7] = ["changelog", "changes", "history", "notes", "readme", "runbook", "todo"];

    // `server.properties.txt` is a configuration file despite its extension.
    if super::split_after_extension(file).is_some_and(|(_, suffix)| suffix == ".txt") {
        return false;
    }
    let (name, extension) = (path::file_name(file), extension(file));
    let mut extensions = [PROSE, CODE, ASSETS].into_iter().flat_map(str::split_ascii_whitespace);
    is_source_code_or_sql(file)
        || is_any_of(name, &PROSE_NAMES)
        || starts_with_any(name, &["README.", "INSTALL"])
        // A rotated log, such as `server.log.1` or `server.log-20260113`.
        || contains_any(name, &[".log.", ".log-"])
        || extensions.any(|known| known.eq_ignore_ascii_case(extension))
}

/// Returns `true` for Java or Kotlin source code.
pub fn is_java_or_kotlin(file: &str) -> bool {
    matches!(extension(file), "java" | "kt")
}

/// Returns `true` if the extension is `yml` or `yaml`.
pub fn is_yaml(file: &str) -> bool {
    matches!(extension(file), "yml" | "yaml")
}

/// Returns `true` if the file is parsed as YAML. Unlike [`is_yaml`], that includes upper case and cloud-init's `user-data`.
pub fn is_read_as_yaml(file: &str) -> bool {
    role_of(file) == Some(Role::Yaml)
}

/// Returns `true` for an extension such as `conf` or `txt`, which does not determine the format.
pub fn has_generic_extension(name: &str) -> bool {
    is_any_of(extension(name), &["conf", "cfg", "config", "cnf", "ini", "txt", "props", "prop"])
}

/// Returns `true` for an env file, such as `.env.node1`, `node1.env` or `env/node1`.
pub fn is_env_file(file: &str) -> bool {
    let name = path::file_name(file);
    name.split(['.', '-', '_']).any(|word| word == "env")
        || (!name.contains('.') && matches!(path::file_name(path::parent(file)), "env" | "envs"))
}

/// Returns `true` if the file has the extension of a template, such as `j2` or `tpl`.
pub fn is_template(file: &str) -> bool {
    const EXTENSIONS: [&str; 10] =
        ["j2", "jinja", "jinja2", "tpl", "tmpl", "tftpl", "template", "gotmpl", "erb", "epp"];
    EXTENSIONS.contains(&extension(file))
}
