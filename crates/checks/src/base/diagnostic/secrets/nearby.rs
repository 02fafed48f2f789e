//! [`NearbySecrets`], the secrets that the texts of one finding may quote, and how they are masked in a text.

use std::borrow::Cow;
use std::cmp::Reverse;

use super::{MAX_SECRETS_PER_LABEL, is_kafka_key, words};
use crate::base::diagnostic::mask;
use kraftlint_model::mention::unmarked;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::{StableSort as _, distinct};
use kraftlint_reading::source::stand_in;

/// A shorter secret is often an ordinary word, such as `kafka`, so it is only masked where it is in quotes.
const MIN_DISTINCTIVE_LENGTH: usize = 8;

/// The secrets near the labels of one finding.
///
/// A *labelled* secret is one that a label points into. A text that has one of its words is about the secret itself,
/// and is replaced as a whole. Other secrets are masked within the text.
#[derive(Debug, Default)]
pub struct NearbySecrets {
    /// The texts to mask.
    secrets: Vec<String>,
    /// The words of the labelled secrets.
    labelled_words: HashSet<String>,
    /// Whether a labelled secret starts with a number, which a message may show in another form: YAML reads `0123`
    /// as 83.
    has_labelled_number: bool,
    /// Texts to replace by another text: remarks after a value, the private parts of addresses, and topic names
    /// with a secret.
    replacements: Vec<Replacement>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Replacement {
    original: String,
    masked: String,
}

impl NearbySecrets {
    /// Returns `text` with its secrets masked, or `fallback` if the text is about a labelled secret.
    ///
    /// `public_names`, such as keys and node names, may be shown even if a labelled secret has the same words.
    pub fn mask_text<'t>(&self, text: &'t str, public_names: &[String], fallback: &'t str) -> Cow<'t, str> {
        let mut replaced = Cow::Borrowed(text);
        for replacement in self.replacements.iter().filter(|replacement| text.contains(&replacement.original))
        {
            replaced = replaced.replace(&replacement.original, &replacement.masked).into();
        }
        match replaced {
            Cow::Borrowed(text) => self.mask_secrets(text, public_names, fallback),
            Cow::Owned(text) => self.mask_secrets(&text, public_names, fallback).into_owned().into(),
        }
    }

    /// Returns `true` if `text` has no secret, and so can be shown unchanged. Does not look for the `replacements`,
    /// such as remarks after values.
    pub fn allows(&self, text: &str) -> bool {
        matches!(mask::mask_lines(text), Cow::Borrowed(_))
            && !self.secrets.iter().any(|secret| text.contains(secret.as_str()))
            && !self.reveals_labelled_secret(text, &[])
    }

    /// Masks a `text` that may contain [mentions](kraftlint_model::mention), the marked names of nodes. Returns `None`
    /// if the text has no secret.
    ///
    /// A marker may split a secret, so the plain text is checked. The markers are dropped if they change the result.
    pub(super) fn mask_marked_text(
        &self,
        text: &str,
        public_names: &[String],
        fallback: &str,
    ) -> Option<String> {
        let plain = unmarked(text);
        let masked_plain = self.mask_text(&plain, public_names, fallback);
        if masked_plain == plain {
            return None;
        }
        let masked = self.mask_text(text, public_names, fallback);
        Some(if unmarked(&masked) == masked_plain { masked } else { masked_plain }.into_owned())
    }

    /// Returns `true` if `key` is a word of a labelled secret, or is no Kafka key and consists only of such words.
    pub(super) fn is_part_of_labelled_secret(&self, key: &str) -> bool {
        let is_labelled = |word: &str| self.labelled_words.contains(word);
        is_labelled(key) || (!is_kafka_key(key) && words(key).any(is_labelled) && words(key).all(is_labelled))
    }

    fn mask_secrets<'t>(&self, text: &'t str, public_names: &[String], fallback: &'t str) -> Cow<'t, str> {
        if self.reveals_labelled_secret(&mask::mask_credentials(text), public_names) {
            return fallback.into();
        }
        let mut masked = mask::mask_message(text);
        for secret in &self.secrets {
            if !masked.contains(secret.as_str()) {
                continue;
            }
            masked = if secret.chars().count() >= MIN_DISTINCTIVE_LENGTH {
                mask_everywhere(&masked, secret).into()
            } else {
                mask_in_quotes(masked.into_owned(), secret).into()
            };
        }
        masked
    }

    /// Returns `true` if `text`, apart from the `public_names` in it, reveals part of a labelled secret.
    fn reveals_labelled_secret(&self, text: &str, public_names: &[String]) -> bool {
        if self.labelled_words.is_empty() {
            return false;
        }
        let mut remainder = Cow::Borrowed(text);
        for name in public_names.iter().filter(|name| text.contains(name.as_str())) {
            remainder = remainder.replace(name.as_str(), " ").into();
        }
        words(&remainder).any(|word| {
            self.labelled_words.contains(word) || (self.has_labelled_number && starts_with_digit(word))
        })
    }
}

/// The methods that fill in the secrets.
impl NearbySecrets {
    /// Adds `secret` in the forms that a message may quote: as written, without quotes, up to its first space, and
    /// each of its words that looks like a token.
    pub(super) fn add_secret(&mut self, secret: &str) {
        let value = unquoted(secret);
        let first_word = value.split_whitespace().next().unwrap_or("");
        let tokens = words(value).filter(|word| looks_like_token(word));
        for text in [secret, value, first_word].into_iter().chain(tokens) {
            let is_already_masked = text.bytes().all(|byte| byte == b'*');
            if text.chars().count() <= 1 || is_already_masked {
                continue;
            }
            self.secrets.push(text.to_owned());
            // The secret has bytes that are not UTF-8, which Kafka reads as Latin-1.
            if text.contains(stand_in::is_stand_in) {
                self.secrets.push(stand_in::as_latin1(text));
            }
        }
    }

    /// Adds a `token` that is only masked as a whole.
    pub(super) fn add_token(&mut self, token: &str) {
        self.secrets.push(token.to_owned());
    }

    /// Records that a label points into `secret`.
    pub(super) fn add_labelled_words(&mut self, secret: &str) {
        let value = unquoted(secret);
        // Kafka drops the backslashes in a properties file, and reads the file as Latin-1.
        let as_kafka_reads_it = stand_in::as_latin1(value).replace('\\', "");
        self.labelled_words.extend(words(value).chain(words(&as_kafka_reads_it)).map(str::to_owned));
        self.has_labelled_number |= starts_with_digit(value.trim_start_matches(['+', '-', '.']));
    }

    pub(super) fn has_labelled_words(&self) -> bool {
        !self.labelled_words.is_empty()
    }

    /// Stops treating the words of `public_text` as words of a labelled secret.
    pub(super) fn allow_words_in(&mut self, public_text: &str) {
        for word in words(public_text) {
            self.labelled_words.remove(word);
        }
    }

    /// Forgets which secrets are labelled, so that they are only masked within a text.
    pub(super) fn without_labels(self) -> NearbySecrets {
        NearbySecrets { labelled_words: HashSet::default(), has_labelled_number: false, ..self }
    }

    /// Adds a remark that is `written` after a value, such as `# old password: x`, and is to be shown as `masked`.
    pub(super) fn add_remark(&mut self, written: &str, masked: &str) {
        self.replace_all_spellings(written, masked);
        if masked != mask::HIDDEN_COMMENT {
            return;
        }
        // In a list, Kafka makes an entry of each piece between two commas, and a message may quote one entry.
        for piece in written.split(',').take(MAX_SECRETS_PER_LABEL).map(str::trim) {
            match piece.strip_prefix('#') {
                Some(comment) if !comment.is_empty() => self.replace_all_spellings(piece, masked),
                None if !piece.is_ascii() => self.replace_all_spellings(piece, "…"),
                _ => {}
            }
        }
    }

    pub(super) fn add_replacement(&mut self, original: String, masked: String) {
        self.replacements.push(Replacement { original, masked });
    }

    pub(super) fn replace_all_spellings(&mut self, written: &str, masked: &str) {
        for spelling in spellings(written) {
            self.add_replacement(spelling, masked.to_owned());
        }
    }

    /// Adds the other spellings of each secret, removes duplicates, and puts the longest texts first. Masking a part
    /// of a secret first would keep the whole secret from being found.
    pub(super) fn into_sorted(mut self) -> NearbySecrets {
        self.secrets = self.secrets.iter().flat_map(|secret| spellings(secret)).collect();
        self.secrets.order_by(|a, b| b.len().cmp(&a.len()).then_with(|| a.cmp(b)));
        self.secrets.dedup();
        self.replacements = distinct(self.replacements);
        self.replacements.order_by_key(|replacement| Reverse(replacement.original.len()));
        self
    }
}

/// Returns the non-empty forms in which a message may have `written`: as it is, or read as Latin-1 as Kafka does, with
/// or without trailing whitespace. Each form is also returned in lower and in upper case.
fn spellings(written: &str) -> impl Iterator<Item = String> + use<> {
    let latin1 = stand_in::as_latin1(written);
    let forms = [written.to_owned(), latin1.trim_end().to_owned(), latin1];
    let in_each_case = |form: String| {
        [form.to_lowercase(), form.to_uppercase(), form.to_ascii_lowercase(), form.to_ascii_uppercase(), form]
    };
    distinct(forms.into_iter().flat_map(in_each_case)).into_iter().filter(|form| !form.is_empty())
}

fn unquoted(text: &str) -> &str {
    text.trim().trim_matches(['"', '\''])
}

fn starts_with_digit(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_digit())
}

/// Returns `true` for a long word with both letters and digits, such as `x7Kq2mPz`.
fn looks_like_token(word: &str) -> bool {
    word.len() >= MIN_DISTINCTIVE_LENGTH
        && word.contains(|c: char| c.is_ascii_digit())
        && word.contains(char::is_alphabetic)
}

/// Masks each occurrence of `secret` in `text`. A lowercase secret is not masked inside a longer word: the password
/// `template` leaves `templates` alone.
fn mask_everywhere(text: &str, secret: &str) -> String {
    let is_plain_word = secret.chars().all(char::is_lowercase);
    let mut masked = String::new();
    let mut copied_until = 0;
    for (start, _) in text.match_indices(secret) {
        let end = start + secret.len();
        let (before, after) = (text.get(..start).unwrap_or(""), text.get(end..).unwrap_or(""));
        if is_plain_word && (before.ends_with(char::is_lowercase) || after.starts_with(char::is_lowercase)) {
            continue;
        }
        masked.push_str(before.get(copied_until..).unwrap_or(""));
        masked.push_str(mask::HIDDEN);
        copied_until = end;
    }
    masked + text.get(copied_until..).unwrap_or("")
}

/// Masks `secret` in `text` wherever it is all that a pair of quotes or backticks contains.
fn mask_in_quotes(mut text: String, secret: &str) -> String {
    for quote in ['`', '"', '\''] {
        text = text.replace(&format!("{quote}{secret}{quote}"), &format!("{quote}{}{quote}", mask::HIDDEN));
    }
    text
}
