//! Finds the comments for kraftlint in a file that no parser reads, such as a template.

use kraftlint_reading::source::{FileId, MARK, Sources, Span};

/// Each from its `#` to the end of its line.
pub(crate) fn directives(sources: &Sources, file: FileId) -> Vec<Span> {
    let bytes = sources.file(file).bytes();
    let comment = |mark: usize| {
        let start = bytes.get(..mark)?.trim_ascii_end().strip_suffix(b"#")?.len();
        let length = bytes.get(start..)?.iter().take_while(|byte| !matches!(byte, b'\r' | b'\n')).count();
        Some(Span::new(file, start..start + length))
    };
    memchr::memmem::find_iter(bytes, MARK.trim_end_matches(':')).filter_map(comment).collect()
}
