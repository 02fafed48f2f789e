//! Finds `# kraftlint` comments in a file that no parser reads, such as a template.

use kraftlint_reading::source::{DIRECTIVE_PREFIX, FileId, Sources, Span};

/// Returns the span of each comment that starts with kraftlint's marker, from its `#` to the end of the line.
pub(crate) fn directives(sources: &Sources, file: FileId) -> Vec<Span> {
    let bytes = sources.file(file).bytes();
    let comment_at = |marker_offset: usize| {
        let before_hash = bytes.get(..marker_offset)?.trim_ascii_end().strip_suffix(b"#")?;
        let start = before_hash.len();
        let length = bytes.get(start..)?.iter().take_while(|byte| !matches!(byte, b'\r' | b'\n')).count();
        Some(Span::new(file, start..start + length))
    };
    memchr::memmem::find_iter(bytes, DIRECTIVE_PREFIX.trim_end_matches(':')).filter_map(comment_at).collect()
}
