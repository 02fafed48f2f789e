//! Masks the value of a single setting or variable.
//!
//! A value may end in a *remark*: a comment or note that Kafka reads as part of the value, as in `node.id=1 # first`.
//! A harmless key says nothing about its remark, so remarks are masked separately. See [`remarks`].

use std::borrow::Cow;
use std::ops::Range;

use kraftlint_knowledge::image::variable::is_for_image;
use kraftlint_knowledge::secret::{is_reference, is_secret_key};
use kraftlint_reading::full_width;
use kraftlint_reading::text::Slice;

use super::credentials::find_credentials;
use super::harmless::{ShownWords, is_address, names_address, names_setting};
use super::known_secrets::secrets_in_text;
use super::ranges::{merge_ranges, overlapping, replace_with_stars};
use super::{HIDDEN, HIDDEN_COMMENT, private_parts, remarks, suspect};

/// Returns the `value` of `key` with everything hidden that is not known to be harmless.
///
/// The value of a secret key becomes [`HIDDEN`], unless it is empty or only refers to a secret, like `${PASSWORD}`.
pub fn mask_value<'a>(key: &str, value: &'a str) -> Cow<'a, str> {
    // `user_alice="…"` is an option of a JAAS entry that has become a separate setting.
    if is_secret_key(key) || key.starts_with("user_") || full_width::find_separator(key).is_some() {
        return if value.is_empty() || is_reference(value) { value.into() } else { HIDDEN.into() };
    }
    // In `node.id ＝ 1`, the space is the separator, and the sign starts the value.
    if full_width::find_separator(value).is_some_and(|separator| separator.range.start == 0) {
        return mask_key(value);
    }
    // Addresses come first, so that a token in the path does not make the host suspect too.
    match replace_with_stars(value, &hidden_in_addresses(key, value)) {
        Cow::Borrowed(value) => mask_words(key, value),
        Cow::Owned(value) => mask_words(key, &value).into_owned().into(),
    }
}

/// Returns `key` without the value that a full-width separator has made a part of it, as in `ssl.key.password＝hush`.
pub fn mask_key(key: &str) -> Cow<'_, str> {
    match full_width::find_separator(key) {
        Some(separator) => format!("{}{}{HIDDEN}", separator.key, separator.sign).into(),
        None => key.into(),
    }
}

/// Returns `true` if the variable `name` is for Kafka or one of its clients, or if its `masked_value` is an address or
/// a list of them.
pub fn is_setting_or_address(name: &str, masked_value: &str) -> bool {
    let has_address_form = |entry: &str| {
        (entry.contains("://") || is_address(entry) || names_address(name))
            && entry.chars().all(|c| c.is_ascii_alphanumeric() || "._-+:/@?#;*[]".contains(c))
    };
    is_for_image(name) || names_setting(name) || masked_value.split(',').map(str::trim).all(has_address_form)
}

/// Returns the byte ranges of the credentials, paths and queries in the `value` of `key`, sorted and without overlaps.
fn hidden_in_addresses(key: &str, value: &str) -> Vec<Range<usize>> {
    merge_ranges([find_credentials(value), private_parts::in_value(key, value)].concat())
}

fn mask_words<'a>(key: &str, value: &'a str) -> Cow<'a, str> {
    let mut hidden = secrets_in_text(value);
    hidden.extend(suspect::words_in_value(key, value, ShownWords::SelfEvident));
    hide_in_value(key, value, &merge_ranges(hidden))
}

/// Returns a `part` of a value, such as one entry of a list, with stars where it overlaps the hidden parts of an address.
///
/// Kafka splits `ann:tu,lip@bus:9092` at the comma, and neither entry shows by itself that it contains a password.
pub(crate) fn mask_part_of_value(part: Slice<'_>) -> Cow<'_, str> {
    let bounds = part.bounds();
    let in_whole_value = hidden_in_addresses("", part.text().as_str());
    let mut in_part = Vec::new();
    for secret in overlapping(&in_whole_value, bounds.clone()) {
        in_part
            .push(secret.start.max(bounds.start) - bounds.start..secret.end.min(bounds.end) - bounds.start);
    }
    replace_with_stars(part.as_str(), &in_part)
}

/// Returns the byte ranges of the words in `line` that follow a `=` and look like tokens, as in `-Dsalt=x7Kq2mPz`.
/// The values of harmless keys are left out.
pub(in crate::base::diagnostic) fn assigned_tokens(line: &str) -> Vec<Range<usize>> {
    if !line.contains('=') {
        return Vec::new();
    }
    let mut words = suspect::words_in_value("", line, ShownWords::Ordinary);
    words.retain(|word| line.get(..word.start).is_some_and(|before| before.ends_with('=')));
    words
}

/// Returns the remark after the value in `line`: first as it is written, then as a message may quote it.
///
/// Returns `None` if there is no remark, or if nothing in it needs to be hidden.
pub(in crate::base::diagnostic) fn masked_remark(line: &str) -> Option<(&str, String)> {
    let written = line.get(remarks::range_in_line(line)?)?;
    let hidden = suspect::words_in_remark(written);
    if is_unprintable_comment(written, &hidden) {
        return Some((written, HIDDEN_COMMENT.to_owned()));
    }
    (!hidden.is_empty()).then(|| (written, replace_with_stars(written, &hidden).into_owned()))
}

/// Returns `value` with stars in the `hidden` ranges. A trailing `#` comment that cannot be printed in full is
/// replaced by [`HIDDEN_COMMENT`].
fn hide_in_value<'a>(key: &str, value: &'a str, hidden: &[Range<usize>]) -> Cow<'a, str> {
    let remark_start = if value.contains('#') { remarks::start_in_value(key, value) } else { None };
    let Some((intended_value, remark)) = remark_start.and_then(|start| value.split_at_checked(start)) else {
        return replace_with_stars(value, hidden);
    };

    let (hidden_in_value, hidden_in_remark) =
        hidden.split_at(hidden.partition_point(|word| word.start < intended_value.len()));
    // In `password=tu#lip`, the `#` belongs to the password.
    let starts_inside_secret = hidden_in_value.last().is_some_and(|word| word.end > intended_value.len());
    if is_unprintable_comment(remark, hidden_in_remark) && !starts_inside_secret {
        format!("{}{HIDDEN_COMMENT}", replace_with_stars(intended_value, hidden_in_value)).into()
    } else {
        replace_with_stars(value, hidden)
    }
}

/// Returns `true` if `remark` is a `#` comment that has `hidden` words or is not ASCII. Kafka reads files as Latin-1,
/// so other characters would come out garbled.
fn is_unprintable_comment(remark: &str, hidden: &[Range<usize>]) -> bool {
    remark.starts_with('#') && (!hidden.is_empty() || !remark.is_ascii())
}
