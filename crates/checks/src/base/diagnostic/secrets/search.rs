//! Collects the secrets on the lines that a finding points at.

use std::ops::Range;

use super::nearby::NearbySecrets;
use super::{MAX_SECRETS_PER_LABEL, SEARCH_DISTANCE, Secrets, line_start};
use crate::base::diagnostic::mask;
use kraftlint_reading::source::{File, FileId, Span};

impl Secrets<'_> {
    /// Returns the secrets that a text about these `spans` may quote: those on the first line of each span.
    pub fn near(&self, spans: impl IntoIterator<Item = Span>) -> NearbySecrets {
        let mut search = NearbySearch::default();
        for span in spans {
            search.add_line(self, span);
        }
        search.finish(self)
    }
}

/// The intermediate results of [`Secrets::near`].
#[derive(Default)]
struct NearbySearch {
    nearby: NearbySecrets,
    /// The labelled text that is in no secret. Its words may be shown, even if a secret has them too.
    public_ranges: Vec<(FileId, Range<usize>)>,
    /// The user names in JAAS configurations. The user `admin` may be shown, even if its password is `admin-secret`.
    user_names: Vec<String>,
}

impl NearbySearch {
    /// Collects the secrets on the first line of `span`.
    fn add_line(&mut self, secrets: &Secrets<'_>, span: Span) {
        let file = secrets.sources.file(span.file);
        // Nothing is read from such a file, and each of its letters would count as a secret.
        if file.content().looks_like_unmarked_utf16() {
            return;
        }
        let label = span.range();
        let window = search_window(file, span);

        let mut is_label_in_secret = false;
        for secret in secrets.overlapping(span.file, window.clone()).iter().take(MAX_SECRETS_PER_LABEL) {
            // An empty label is treated as if it covered one byte.
            let overlaps_label = secret.start < label.end.max(label.start + 1) && label.start < secret.end;
            is_label_in_secret |= overlaps_label;

            let text = file.text(secret.start.max(window.start)..secret.end.min(window.end));
            let parts = secret_parts(&text);
            for part in &parts {
                self.nearby.add_secret(part);
                if overlaps_label {
                    self.nearby.add_labelled_words(part);
                }
            }
            self.user_names
                .extend(jaas_user_names(&text).filter(|user| !parts.contains(user)).map(str::to_owned));
        }

        self.add_suspect_text(&file.text(window.clone()), window.start, label.start);
        if !is_label_in_secret {
            self.public_ranges.push((span.file, window.start.max(label.start)..label.end.min(window.end)));
        }
    }

    /// Collects the parts of `line` that may be secret: a comment after the value, tokens as in `-Dsalt=x7Kq2mPz`, and
    /// private parts, such as the query of a URL. A message may quote a whole value, although it is only about a
    /// piece of it.
    ///
    /// `line_offset` and `label_start` are offsets in the file. The token or part at the label may be shown.
    fn add_suspect_text(&mut self, line: &str, line_offset: usize, label_start: usize) {
        if let Some((written, shown)) = mask::masked_remark(line) {
            self.nearby.add_remark(written, &shown);
        }
        let is_unlabelled =
            |part: &Range<usize>| !(line_offset + part.start..line_offset + part.end).contains(&label_start);
        for token in mask::assigned_tokens(line).into_iter().take(MAX_SECRETS_PER_LABEL).filter(is_unlabelled)
        {
            self.nearby.add_token(line.get(token).unwrap_or(""));
        }
        for part in mask::private_parts(line).into_iter().take(MAX_SECRETS_PER_LABEL).filter(is_unlabelled) {
            self.add_private_part(line, part);
        }
    }

    /// Adds a private `part` of `line`. A text only quotes the path of a URL in a line to paste, which must be complete,
    /// so only its query is added.
    fn add_private_part(&mut self, line: &str, mut part: Range<usize>) {
        let text = |range: Range<usize>| line.get(range).unwrap_or("");
        let after = if text(part.end..line.len()).starts_with('@') { "@" } else { "" };
        if after.is_empty() && text(0..part.start).ends_with('/') {
            let Some(question_mark) = text(part.clone()).find('?') else { return };
            part.start += question_mark + 1;
        }
        // A part such as `kafka` may also be prose, so it is only replaced together with the text around it.
        let before = text(line.floor_char_boundary(part.start.saturating_sub(3))..part.start);
        let written = format!("{before}{}{after}", text(part));
        self.nearby.replace_all_spellings(&written, &format!("{before}{}{after}", mask::HIDDEN));
    }

    fn finish(mut self, secrets: &Secrets<'_>) -> NearbySecrets {
        for (file, range) in self.public_ranges {
            if !self.nearby.has_labelled_words() {
                break;
            }
            self.nearby.allow_words_in(&secrets.sources.file(file).text(range));
        }
        for user in &self.user_names {
            self.nearby.allow_words_in(user);
        }
        self.nearby.into_sorted()
    }
}

/// Returns the part of the first line of `span` that is within [`SEARCH_DISTANCE`] of the span.
fn search_window(file: &File, span: Span) -> Range<usize> {
    let (range, line) = (span.range(), file.line_of(span.start));
    let start = range.start.saturating_sub(SEARCH_DISTANCE).max(line_start(file, line));
    let end = range.end.saturating_add(SEARCH_DISTANCE).min(line_start(file, line + 1)).max(start);
    start..end
}

/// Returns the whole secret `value`, or only the values of its secret options if it is a JAAS configuration.
fn secret_parts(value: &str) -> Vec<&str> {
    let is_jaas = value.contains("LoginModule") || value.contains("=\"") || value.contains("=\\\"");
    if !is_jaas {
        return vec![value];
    }
    mask::secrets_in_text(value).into_iter().filter_map(|range| value.get(range)).collect()
}

/// Returns the user names in a JAAS configuration: its `username`, and each `NAME` in an option `user_NAME`.
fn jaas_user_names(jaas: &str) -> impl Iterator<Item = &str> {
    let username = jaas.split_once("username=").and_then(|(_, rest)| {
        rest.trim_start_matches(['\\', '"', '\'']).split(['\\', '"', '\'', ' ', ';']).next()
    });
    let options = jaas.contains("LoginModule").then(|| jaas.split_whitespace()).into_iter().flatten();
    let accepted_users = options.filter_map(|option| Some(option.strip_prefix("user_")?.split_once('=')?.0));
    username.into_iter().chain(accepted_users)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn user_names_are_read_from_a_jaas_configuration() {
        let jaas = r#"org.x.PlainLoginModule required username="admin" password="a" user_app="b";"#;
        assert_eq!(Vec::from_iter(jaas_user_names(jaas)), ["admin", "app"]);
        assert_eq!(jaas_user_names("user_app=b").count(), 0);
    }
}
