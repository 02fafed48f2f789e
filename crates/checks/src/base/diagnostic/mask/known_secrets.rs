//! Collects the known secrets of a text from all the modules that recognise one kind of secret.

use std::ops::Range;

use kraftlint_reading::full_width;
use kraftlint_reading::source::File;

use super::credentials::find_credentials;
use super::ranges::merge_ranges;
use super::{lines, manifests, remarks, stray_lines};

/// Returns the byte ranges of the known secrets in `file`, sorted and without overlaps.
///
/// In addition to [`secrets_in_text`], this covers passwords on the line below their key, and the ranges that the file
/// itself marks as hidden.
pub fn secrets_in_file(file: &File) -> Vec<Range<usize>> {
    let text = file.as_str();
    let mut ranges = secrets_in_text(text);
    ranges.extend(stray_lines::below_secret_keys(file.name(), text));
    ranges.extend_from_slice(file.hidden());
    merge_ranges(ranges)
}

/// Returns the byte ranges of the known secrets in `text`: sorted, without overlaps, and on character boundaries.
pub fn secrets_in_text(text: &str) -> Vec<Range<usize>> {
    let mut ranges = find_credentials(text);
    manifests::add_secrets(text, &mut ranges);
    remarks::add_secrets(text, &mut ranges);
    lines::add_secrets(text, &mut ranges);
    if !text.is_ascii() && text.contains(full_width::SEPARATORS) {
        // `password＝hush` is meant as an assignment. Two spaces fill up the three bytes of the sign.
        lines::add_secrets(&text.replace(full_width::SEPARATORS, "  ="), &mut ranges);
        for range in &mut ranges {
            *range = text.floor_char_boundary(range.start)..text.ceil_char_boundary(range.end);
        }
    }
    merge_ranges(ranges)
}
