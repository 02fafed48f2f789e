//! Finds the constants of a source file in any language: the names that it assigns exactly once, such as `LARGEST = 8 << 20`.

use crate::shared::prelude::*;

const CONSTANT_KEYWORDS: [&str; 6] = ["const", "final", "val", "readonly", "static", "constexpr"];

/// The types that Go writes between a name and its `=`.
const GO_TYPES: [&str; 4] = ["int", "int32", "int64", "string"];

/// The starts of lines that bind names without a `=`: as parameters, loop variables or imports.
const BINDING_KEYWORDS: [&str; 8] =
    ["def ", "async ", "func ", "function ", "fun ", "for ", "import ", "from "];

/// The constants of one source file.
#[derive(Default)]
pub(super) struct Constants<'t> {
    /// The byte offset of each name's value, or `None` for a name that may have several values.
    value_offsets: HashMap<&'t str, Option<usize>>,
}

/// A line of code, with its position in the file.
struct CodeLine<'t> {
    text: &'t str,
    offset: usize,
    /// Whether the line is in Go's `const (…)`.
    is_in_const_block: bool,
}

impl<'t> Constants<'t> {
    /// Finds the constants in `code`, which must not contain comments.
    pub(super) fn parse(code: &'t str) -> Constants<'t> {
        let mut constants = Constants::default();
        let (mut offset, mut is_in_const_block) = (0, false);
        for text in code.split_inclusive('\n') {
            is_in_const_block = text.starts_with("const (") || (is_in_const_block && !text.starts_with(')'));
            constants.exclude_bound_names(text);
            constants.add_assignments(&CodeLine { text, offset, is_in_const_block });
            offset += text.len();
        }
        constants
    }

    /// Returns the byte offset of the value of `NAME`, `self.NAME` or `this.NAME`, if `NAME` is a constant.
    pub(super) fn value_offset(&self, name: &str) -> Option<usize> {
        let field = ["self.", "this."].iter().find_map(|receiver| name.strip_prefix(receiver));
        *self.value_offsets.get(field.unwrap_or(name))?
    }

    /// Marks the names in a line such as `def start(size):` as variables. Names without a lower-case letter are not affected.
    fn exclude_bound_names(&mut self, line: &'t str) {
        if starts_with_any(line.trim_start(), &BINDING_KEYWORDS) {
            let signature = line.split(") {").next().unwrap_or(line);
            let variables = identifiers(signature).filter(|word| word.contains(char::is_lowercase));
            self.value_offsets.extend(variables.map(|name| (name, None)));
        }
    }

    /// Records each assignment in the line. A name that is assigned twice is not a constant.
    fn add_assignments(&mut self, line: &CodeLine<'t>) {
        let mut start = 0;
        for (equals, _) in line.text.match_indices('=') {
            let (Some(left), Some(right)) = (line.text.get(start..equals), line.text.get(equals + 1..))
            else {
                continue;
            };
            // A later `=` in the line, or `size=9,`, may be a keyword argument.
            let is_statement = start == 0 && !right.trim_end().ends_with(',');
            start = equals + 1;

            let Some(name) = assigned_name(left, right) else { continue };
            let is_constant = is_statement && (line.is_in_const_block || declares_constant(left, name));
            let value_offset = is_constant.then_some(line.offset + start);
            self.value_offsets.entry(name).and_modify(|earlier| *earlier = None).or_insert(value_offset);
        }
    }
}

/// Returns the name that the `=` between `left` and `right` assigns to, or `None` if the `=` is part of a comparison or an arrow.
fn assigned_name<'t>(left: &'t str, right: &str) -> Option<&'t str> {
    let is_comparison =
        right.starts_with(['=', '>']) || left.ends_with('!') || left.ends_with(" <") || left.ends_with(" >");
    if is_comparison {
        return None;
    }

    // The colon starts a type in `SIZE: int = 9`, but not in `if small: SIZE = 9`.
    let has_condition = starts_with_any(left.trim_start(), &["if ", "elif ", "else", "case "]);
    let without_type = match left.rsplit_once(':') {
        Some((name, _)) if !has_condition => name,
        _ => left,
    };
    identifiers(without_type).rfind(|word| !GO_TYPES.contains(word))
}

/// Returns `true` if `left`, the text before a `=`, declares `name` as a constant: in upper case, without indentation, or with a keyword.
///
/// Other fields and local variables may also get values without a `=`.
fn declares_constant(left: &str, name: &str) -> bool {
    let is_declaration = left.chars().all(|c| c.is_alphanumeric() || " \t_:&".contains(c));
    let looks_constant = !name.contains(char::is_lowercase)
        || left.starts_with(name)
        || identifiers(left).any(|word| CONSTANT_KEYWORDS.contains(&word));
    is_declaration && looks_constant
}

fn identifiers(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}
