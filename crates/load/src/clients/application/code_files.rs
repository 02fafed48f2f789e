//! Helpers for selecting, reading and searching the source code files of applications.

use crate::shared::prelude::*;
use crate::shared::search::source_code::is_about_kafka;
use kraftlint_model::{UnreadDeployment, UnreadKind};

/// The number of files up to which all files of a program are read, whether or not they mention Kafka.
const MAX_FILES_OF_SMALL_PROGRAM: usize = 64;

/// The size of the largest source file that is searched. Larger files are assumed to be generated.
pub(super) const MAX_CODE_BYTES: usize = 128 * 1024;

/// Returns the code in a file, with its comments blanked out, or `None` if the file is unreadable or too large.
///
/// A file that is too large is logged as unread if it seems to contain a broker's address.
pub(super) fn read_code(reader: &mut Reader<'_>, file: &str) -> Option<Text> {
    const ADDRESS_MARKERS: [&str; 3] = ["bootstrap.servers", "bootstrap_servers", ":9092"];

    let code = reader.code_at(file)?;
    if code.as_str().len() <= MAX_CODE_BYTES {
        return Some(code);
    }

    if let Some(span) = ADDRESS_MARKERS.iter().find_map(|marker| find_span(&code, marker)) {
        reader.log.unread.push(UnreadDeployment { span, kind: UnreadKind::LargeSource(MAX_CODE_BYTES) });
    }
    None
}

/// Returns all `files` of a small program. For a large program, returns only the files that mention Kafka and are not tests.
pub(super) fn files_worth_reading<F: AsRef<str>>(reader: &Reader<'_>, mut files: Vec<F>) -> Vec<F> {
    if files.len() > MAX_FILES_OF_SMALL_PROGRAM {
        files.retain(|file| {
            !by_name::is_test_file(path::file_name(file.as_ref())) && is_about_kafka(reader, file.as_ref())
        });
    }
    files
}

/// Lists the user's source code, SQL and XML files, without tests and third-party code.
///
/// The list is empty if the model has neither a broker nor a client with settings.
pub(super) fn list_user_code(reader: &Reader<'_>, model: &Model) -> Vec<String> {
    let has_brokers = model.nodes.iter().any(Node::is_broker);
    if !has_brokers && model.clients.iter().all(|client| client.settings.is_empty()) {
        return Vec::new();
    }

    let is_code = |name: &str| {
        by_name::is_supported_source_code(name) || name.ends_with(".sql") || name.ends_with(".xml")
    };
    let mut files = reader.files.listed(&is_code);
    files.retain(|file| by_name::belongs_to_program(file, reader.names.setup_folder(model, file)));
    files
}

/// Returns the folder from which the image of a process is built.
pub(super) fn build_context(process: &Process) -> Option<&str> {
    process.build.as_ref()?.folder.as_deref()
}

/// Returns the file or folder on the host that a bind mount provides.
pub(super) fn bind_source(mount: &Mount) -> Option<&str> {
    match &mount.source {
        MountSource::Bind(_, Some(source)) => Some(source),
        _ => None,
    }
}

/// Returns the span of the first occurrence of `needle`. `code` must be the text of a whole file.
pub(super) fn find_span(code: &Text, needle: &str) -> Option<Span> {
    let start = code.as_str().find(needle)?;
    Some(Span::new(code.file(), start..start + needle.len()))
}

/// Returns `true` if `text` contains `identifier`, and not just as a part of a longer identifier.
pub(super) fn has_identifier(text: &str, identifier: &str) -> bool {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').any(|word| word == identifier)
}
