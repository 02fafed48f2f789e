//! Opens the files that are searched for size limits, and classifies files by their paths: application code, tests or third-party code.

use crate::shared::prelude::*;
use crate::shared::programs::limit_names::contains_limit_name;
use crate::shared::search::source_code;
use crate::uncertainty::unread::open_matching_files;
use kraftlint_reading::source::role_of;

/// Opens the configuration files, Dockerfiles and source files that name a limit and that no earlier phase has opened.
pub(super) fn open_files_with_limits(reader: &mut Reader<'_>, model: &Model) {
    let is_configuration = |file: &str| {
        by_name::may_have_settings(file) || by_name::dockerfile_variant(path::file_name(file)).is_some()
    };
    open_matching_files(reader, is_configuration, |_, text| contains_limit_name(text));

    let files = reader.files;
    for name in files.listed(&by_name::is_source_code_or_sql) {
        if reader.sources.find(&name).is_some() || is_vendored_or_built(reader, model, &name) {
            continue;
        }
        if source_code::content_if_relevant(reader, &name)
            .is_some_and(|text| contains_limit_name(text.bytes()))
            && !files.is_ignored(&name)
        {
            // A file that cannot be opened is skipped, because no finding could point into it.
            let _ = reader.open(&name);
        }
    }
}

/// Returns `true` if a file of this kind may set a limit without writing its number, as code, scripts and templates can.
///
/// In other files, such as `kraftlint.toml`, a key without a number sets nothing.
pub(super) fn may_compute_values(file: &str) -> bool {
    role_of(file).is_some()
        || by_name::is_template(file)
        || by_name::is_source_code_or_sql(file)
        || by_name::is_for_provisioning(file)
        || by_name::may_be_shell_script(file)
        || file.ends_with(".conf")
}

/// Returns `true` if the file is in a third-party library or in the output of a build.
pub(super) fn is_vendored_or_built(reader: &Reader<'_>, model: &Model, file: &str) -> bool {
    by_name::is_vendored_or_generated(file, reader.names.setup_folder(model, file))
}

/// Returns `true` if the file is source code whose path suggests that it is not part of the application, such as a test or an example.
pub(super) fn is_test_code(reader: &Reader<'_>, model: &Model, file: FileId) -> bool {
    let name = reader.sources.name(file);
    by_name::is_source_code_or_sql(name) && !belongs_to_application(reader, model, name)
}

/// Returns `true` unless the file's path suggests a test, an example or a third-party library.
pub(super) fn belongs_to_application(reader: &Reader<'_>, model: &Model, file: &str) -> bool {
    let root = reader.names.setup_folder(model, file);
    by_name::belongs_to_program(file, root)
        && !by_name::is_test_file(path::file_name(file))
        && !by_name::is_for_tests(by_name::folders_between(root, file))
}
