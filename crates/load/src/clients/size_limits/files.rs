//! Which files are searched for limits.

use crate::shared::prelude::*;
use crate::shared::programs::limit_names::has_limit;
use crate::shared::search::source_code;
use crate::uncertainty::unread::open_where;
use kraftlint_reading::source::role_of;

/// Opens the files with a limit that no other phase has needed.
pub(super) fn open(reader: &mut Reader<'_>, model: &Model) {
    let is_wanted = |file: &str| {
        by_name::may_have_settings(file) || by_name::dockerfile_variant(path::file_name(file)).is_some()
    };
    open_where(reader, is_wanted, |_, text| has_limit(text));

    let files = reader.files;
    for name in files.listed(&by_name::is_program) {
        if reader.sources.find(&name).is_some() || is_of_others(reader, model, &name) {
            continue;
        }
        if source_code::with_sign(reader, &name).is_some_and(|text| has_limit(text.bytes()))
            && !files.is_ignored(&name)
        {
            // A file that cannot be opened has nothing to point at.
            let _ = reader.open(&name);
        }
    }
}

/// Other files, such as kraftlint's own, may only name a key.
pub(super) fn may_compute_values(file: &str) -> bool {
    role_of(file).is_some()
        || by_name::is_template(file)
        || by_name::is_program(file)
        || by_name::is_for_provisioning(file)
        || by_name::may_be_shell(file)
        || file.ends_with(".conf")
}

pub(super) fn is_of_others(reader: &Reader<'_>, model: &Model, file: &str) -> bool {
    by_name::is_copied_or_built(file, reader.names.top(model, file))
}

/// Is it the code of a test or an example, by its path?
pub(super) fn is_test_code(reader: &Reader<'_>, model: &Model, file: FileId) -> bool {
    let name = reader.sources.name(file);
    by_name::is_program(name) && !is_of_program(reader, model, name)
}

/// False for tests, examples and the libraries of others.
pub(super) fn is_of_program(reader: &Reader<'_>, model: &Model, file: &str) -> bool {
    let top = reader.names.top(model, file);
    by_name::is_own(file, top)
        && !by_name::is_test(path::file_name(file))
        && !by_name::is_for_tests(by_name::folders_between(top, file))
}
