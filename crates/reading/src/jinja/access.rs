//! Evaluates attributes, subscripts and slices, such as `node.port`, `hosts[0]` and `name[:3]`.

use minijinja::machinery::ast::{Expr, Slice};

use super::evaluator::EvaluationPass;
use super::limits::PARSED_BYTES_PER_STEP;
use super::stand_in_operations;
use super::traced::TracedText;
use super::value::JinjaValue;
use crate::source::Span;

/// How much text one step pays for when the text is indexed or used as a key.
const INDEXED_BYTES_PER_STEP: usize = 64;

impl<'t> EvaluationPass<'_, '_, 't> {
    /// Returns `container.name`.
    pub(super) fn get_attribute(&mut self, container: &JinjaValue, name: &str) -> JinjaValue {
        match container {
            JinjaValue::Map(_) => container.get(name).cloned().unwrap_or(JinjaValue::Undefined),
            JinjaValue::Host(host) => self.evaluator.evaluate_host_variable(Some(*host), name),
            JinjaValue::Undefined | JinjaValue::Omitted | JinjaValue::Null => JinjaValue::Undefined,
            _ => JinjaValue::Unknown,
        }
    }

    /// Returns `container[key]`.
    pub(super) fn get_item(&mut self, container: &JinjaValue, key: &JinjaValue) -> JinjaValue {
        let text_length = container.raw_text().len() + key.raw_text().len();
        if !self.evaluator.limits.spend(text_length / INDEXED_BYTES_PER_STEP) {
            return JinjaValue::Unknown;
        }

        match (container, key) {
            (JinjaValue::List(_), JinjaValue::Integer(index, _)) => {
                let items = container.as_list();
                let item = resolve_index(*index, items.len()).and_then(|index| items.get(index));
                item.cloned().unwrap_or(JinjaValue::Undefined)
            }
            (JinjaValue::Text(text), JinjaValue::Integer(index, _)) => {
                character_at(text, *index).unwrap_or(JinjaValue::Unknown)
            }
            _ => {
                key.dictionary_key().map_or(JinjaValue::Unknown, |name| self.get_attribute(container, &name))
            }
        }
    }

    /// Returns the part of `value` at a dotted `path`, such as the `'ports.0'` of `map(attribute='ports.0')`.
    pub(super) fn get_by_path(&mut self, value: &JinjaValue, path: &JinjaValue, place: Span) -> JinjaValue {
        let Some(path) = path.as_str() else { return self.get_item(value, path) };
        self.evaluator.limits.spend(path.len() / PARSED_BYTES_PER_STEP);

        let mut current = value.clone();
        for segment in path.split('.') {
            current = match segment.parse() {
                Ok(index) => self.get_item(&current, &JinjaValue::Integer(index, place)),
                Err(_) => self.get_attribute(&current, segment),
            };
        }
        current
    }

    /// Evaluates `sequence[start:stop]`. Returns `None` if the result is unknown, or if the slice has a step.
    pub(super) fn evaluate_slice(&mut self, slice: &Slice<'t>, place: Span) -> Option<JinjaValue> {
        let sequence = self.evaluate(&slice.expr);
        if let Some(stand_in) = stand_in_operations::transform(&sequence) {
            return Some(stand_in);
        }

        let length = match sequence.loop_items() {
            Some(items) => items.len(),
            None => sequence.as_str()?.chars().count(),
        };
        let start = slice.start.as_ref().map_or(Some(0), |bound| self.evaluate_slice_bound(bound, length))?;
        let stop =
            slice.stop.as_ref().map_or(Some(length), |bound| self.evaluate_slice_bound(bound, length))?;
        if slice.step.is_some() || !self.evaluator.limits.spend(sequence.size()) {
            return None;
        }

        Some(match sequence.as_str() {
            Some(text) => JinjaValue::string(String::from_iter(text.chars().take(stop).skip(start)), place),
            None => JinjaValue::list(sequence.as_list().iter().take(stop).skip(start).cloned()),
        })
    }

    /// Evaluates the start or stop of a slice, and clamps it to `0..=length` as Python does.
    fn evaluate_slice_bound(&mut self, bound: &Expr<'t>, length: usize) -> Option<usize> {
        let index = self.evaluate(bound).as_integer()?;
        Some(resolve_index(index, length).unwrap_or(0).min(length))
    }
}

/// Returns `text[index]`, or `None` if the text has a hole or the index is out of range.
fn character_at(text: &TracedText, index: i64) -> Option<JinjaValue> {
    let string = text.known()?;
    let character = string.chars().nth(resolve_index(index, string.chars().count())?)?;
    Some(JinjaValue::string(character, text.place()))
}

/// Converts a Python index, which counts from the end if it is negative, to an offset. Returns `None` if it is before the start.
fn resolve_index(index: i64, length: usize) -> Option<usize> {
    let distance = usize::try_from(index.unsigned_abs()).ok()?;
    if index < 0 { length.checked_sub(distance) } else { Some(distance) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn negative_indices_count_from_the_end() {
        assert_eq!(resolve_index(1, 3), Some(1));
        assert_eq!(resolve_index(-1, 3), Some(2));
        assert_eq!(resolve_index(-4, 3), None);
    }
}
