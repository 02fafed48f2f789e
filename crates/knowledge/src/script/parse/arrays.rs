//! Reads assignments of arrays: `NAME=(a b)` and `NAME+=(c)`.

use super::Parser;
use super::state::ShellAssignment;
use kraftlint_reading::text::{Slice, Text};

/// The most items that one assignment may give an array. Limits the growth of `A=("${A[@]}" "${A[@]}")`.
const MAX_ARRAY_ITEMS: usize = 4096;

impl Parser<'_, '_, '_> {
    /// Reads the `(…)` of an array and adds it to the script's items. Returns `false` if the `(` does not follow an assignment.
    ///
    /// The array's values are only stored if commands are repeated.
    pub(super) fn read_array(&mut self) -> bool {
        self.turn_declaration_into_assignment();
        if !self.words.is_empty() {
            return false;
        }
        let after_parenthesis = self.rest().strip_prefix('(').unwrap_or("");
        let Some(ShellAssignment { name, value, appends }) = self.assignments.last_mut() else {
            return false;
        };

        // The items are stored separately. The pending assignment becomes `NAME+=<hole>`, so that `$NAME` stays unknown.
        let extends = std::mem::replace(appends, true);
        value.text = Text::hole(value.span);
        value.has_random_uuid = false;
        self.state.set_unknown(name.as_str());

        let start = self.offset + 1;
        let end = start + array_length(after_parenthesis);
        if self.state.is_unrolling() && !self.state.is_unreachable() {
            let name = name.as_str().to_owned();
            self.store_array(name, self.source.range(start..end), extends);
        }
        self.state.script.items.push(self.source.range(self.offset..end).to_text());
        self.offset = end;
        true
    }

    /// Treats `readonly A=(…)` like `A=(…)`.
    fn turn_declaration_into_assignment(&mut self) {
        if let [first, .., last] = self.words.as_slice()
            && matches!(first.text.as_str(), "readonly" | "local" | "declare")
            && let Some((name, value)) = last.text.slice().split_once(b'=')
            && value.is_empty()
        {
            self.assignments.push(ShellAssignment {
                name: name.to_text(),
                value: last.clone(),
                appends: false,
            });
            self.words.clear();
        }
    }

    /// Sets or extends the array `name` with the items in `written`. An unknown array has a single hole as its items.
    fn store_array(&mut self, name: String, written: Slice<'_>, extends: bool) {
        let items = Parser::new(written, self.state, self.depth + 1).read_items();
        let unknown = vec![Text::hole(written.span())];
        let list = match self.state.arrays.remove(&name) {
            // The assignment may not apply, so the array may have the old items or the new ones.
            Some(_) if self.state.is_conditional() || self.state.is_in_subshell() => unknown,
            _ if items.len() > MAX_ARRAY_ITEMS => unknown,
            Some(old) if extends => [old, items].concat(),
            None if extends => unknown,
            _ => items,
        };
        self.state.charge_budget(list.len());
        self.state.arrays.insert(name, list);
    }

    /// Reads the whole text as the items of an array.
    fn read_items(mut self) -> Vec<Text> {
        while let Some(c) = self.peek() {
            match c {
                '#' => self.offset += self.rest().find('\n').unwrap_or(self.rest().len()),
                c if c.is_whitespace() || "();&|<>".contains(c) => self.offset += c.len_utf8(),
                _ => {
                    let builder = self.read_argument();
                    self.end_word(builder);
                }
            }
        }
        self.words.into_iter().map(|word| word.text).collect()
    }
}

/// Returns the length of `text` up to and including the first unquoted `)`, or its whole length if there is none.
fn array_length(text: &str) -> usize {
    let mut quote = None;
    for (at, c) in text.char_indices() {
        match (quote, c) {
            (None, ')') => return at + 1,
            (None, '"' | '\'') => quote = Some(c),
            (Some(open), _) if open == c => quote = None,
            _ => {}
        }
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::array_length;

    #[test]
    fn array_ends_at_unquoted_parenthesis() {
        assert_eq!(array_length("a ')' b); echo"), "a ')' b)".len());
        assert_eq!(array_length("a b"), "a b".len());
    }
}
