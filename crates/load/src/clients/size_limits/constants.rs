//! The names that a source file sets exactly once, such as `LARGEST = 8 << 20`.

use crate::shared::prelude::*;

const KEYWORDS: [&str; 6] = ["const", "final", "val", "readonly", "static", "constexpr"];

/// Go writes these after the name.
const TYPES: [&str; 4] = ["int", "int32", "int64", "string"];

/// Such a line may give any of its names a value.
const BINDING: [&str; 8] = ["def ", "async ", "func ", "function ", "fun ", "for ", "import ", "from "];

#[derive(Default)]
pub(super) struct Constants<'t> {
    /// Where the value of each name starts. `None` if it may have several.
    starts: HashMap<&'t str, Option<usize>>,
}

impl<'t> Constants<'t> {
    /// `code` has no comments.
    pub(super) fn of(code: &'t str) -> Constants<'t> {
        let mut constants = Constants::default();
        let (mut start, mut is_in_block) = (0, false);
        for line in code.split_inclusive('\n') {
            is_in_block = line.starts_with("const (") || (is_in_block && !line.starts_with(')'));
            constants.add_line(line, start, is_in_block);
            start += line.len();
        }
        constants
    }

    /// Where the value of `NAME`, `self.NAME` or `this.NAME` starts.
    pub(super) fn start_of(&self, name: &str) -> Option<usize> {
        let own = ["self.", "this."].iter().find_map(|owner| name.strip_prefix(owner));
        *self.starts.get(own.unwrap_or(name))?
    }

    /// `is_in_block`: the line is in Go's `const (…)`.
    fn add_line(&mut self, line: &'t str, start: usize, is_in_block: bool) {
        if starts_with_any(line.trim_start(), &BINDING) {
            let head = line.split(") {").next().unwrap_or(line);
            let variables = words(head).filter(|word| word.contains(char::is_lowercase));
            self.starts.extend(variables.map(|name| (name, None)));
        }

        let mut from = 0;
        for (at, _) in line.match_indices('=') {
            let (Some(left), Some(right)) = (line.get(from..at), line.get(at + 1..)) else { continue };
            let is_statement = from == 0 && !right.trim_end().ends_with(',');
            from = at + 1;

            let Some(name) = assigned(left, right) else { continue };
            let is_constant = is_statement && (is_in_block || declares_constant(left, name));
            let value = is_constant.then_some(start + from);
            self.starts.entry(name).and_modify(|earlier| *earlier = None).or_insert(value);
        }
    }
}

/// The name that gets a value by the `=` between these two texts.
fn assigned<'t>(left: &'t str, right: &str) -> Option<&'t str> {
    let is_comparison =
        right.starts_with(['=', '>']) || left.ends_with('!') || left.ends_with(" <") || left.ends_with(" >");
    if is_comparison {
        return None;
    }
    let has_condition = starts_with_any(left.trim_start(), &["if ", "elif ", "else", "case "]);
    let without_type = left.rsplit_once(':').filter(|_| !has_condition).map_or(left, |(name, _)| name);
    words(without_type).rfind(|word| !TYPES.contains(word))
}

/// A field or a local variable may get its value in ways that have no `=`.
fn declares_constant(left: &str, name: &str) -> bool {
    let is_plain = left.chars().all(|sign| sign.is_alphanumeric() || " \t_:&".contains(sign));
    let is_fixed = !name.contains(char::is_lowercase)
        || left.starts_with(name)
        || words(left).any(|word| KEYWORDS.contains(&word));
    is_plain && is_fixed
}

fn words(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split(|sign: char| !sign.is_alphanumeric() && sign != '_').filter(|word| !word.is_empty())
}
