//! Inserts the result of an expansion into the current word, and splits it into further words where the shell does.

use super::Parser;
use super::word::WordBuilder;
use kraftlint_reading::text::{Text, VariableReference};

/// How many bytes expansions may insert in total. Limits the growth of `A=$A$A`.
const MAX_EXPANDED_BYTES: usize = 1 << 20;

impl Parser<'_, '_, '_> {
    /// Inserts `texts` as separate words, or joins them where an expansion is a single word.
    pub(super) fn insert_words(
        &mut self,
        start: usize,
        name: &str,
        texts: &[Text],
        builder: &mut WordBuilder,
    ) {
        let usage = VariableReference { span: self.span(start, self.offset), name: name.into() };
        // With an empty list, `"$@"` is no word at all.
        builder.is_quoted &= !texts.is_empty();
        for (i, text) in texts.iter().enumerate() {
            if i > 0 {
                if self.quoting.is_argument {
                    let next = WordBuilder {
                        text: Text::empty_at(usage.span),
                        start,
                        is_random: false,
                        is_quoted: true,
                    };
                    self.end_word(std::mem::replace(builder, next));
                } else if self.state.separators.is_empty() {
                    builder.text.push_decoded(" ", usage.span);
                } else {
                    // `IFS` decides what comes between the texts.
                    builder.text.push_hole(usage.span);
                }
            }
            self.insert_text(start, text, usage.clone(), builder);
        }
    }

    /// Inserts a text that contains no random cluster id. See [`Self::insert_value`].
    pub(super) fn insert_text(
        &mut self,
        start: usize,
        text: &Text,
        usage: VariableReference,
        builder: &mut WordBuilder,
    ) {
        self.insert_value(start, text, false, usage, builder);
    }

    /// Inserts a value, which may be several words. Inserts a hole if a changed `IFS` may split it, or beyond [`MAX_EXPANDED_BYTES`].
    pub(super) fn insert_value(
        &mut self,
        start: usize,
        text: &Text,
        is_random: bool,
        usage: VariableReference,
        builder: &mut WordBuilder,
    ) {
        let splits = self.quoting.splits();
        let ifs_may_split = || splits && text.as_str().contains(self.state.separators.as_slice());
        if self.state.expanded_bytes >= MAX_EXPANDED_BYTES || ifs_may_split() {
            builder.text.push_hole(usage.span);
            return;
        }
        self.state.expanded_bytes += text.as_str().len();
        builder.is_random |= is_random;
        if !splits || !text.as_str().contains([' ', '\t', '\n']) {
            builder.text.push_variable_value(text.slice(), usage);
            return;
        }

        let mut at = 0;
        for (i, part) in text.as_str().split([' ', '\t', '\n']).enumerate() {
            if i > 0 {
                let next =
                    WordBuilder { text: Text::empty_at(usage.span), start, is_random, is_quoted: false };
                self.end_word(std::mem::replace(builder, next));
            }
            builder.text.push_variable_value(text.slice().range(at..at + part.len()), usage.clone());
            at += part.len() + 1;
        }
    }
}
