//! Removes invisible characters from the variables of a container, so that the rest of the node is checked as it was meant.

use std::borrow::Cow;

use crate::shared::prelude::*;
use kraftlint_knowledge::image::variable::is_for_image;
use kraftlint_model::InvisibleCharacter;
use kraftlint_reading::invisible;
use kraftlint_reading::text::PropertyPart;

/// Returns `environment` without invisible characters in the variables for a Kafka image, and the characters that were removed.
pub(super) fn remove(environment: &[Variable]) -> (Cow<'_, [Variable]>, Vec<InvisibleCharacter>) {
    let mut cleaned = Cow::Borrowed(environment);
    let mut removed = Vec::new();
    for (index, variable) in environment.iter().enumerate() {
        let name = variable.name.as_str();
        if name.is_ascii() && variable.value.as_ref().map_or("", Text::as_str).is_ascii() {
            continue;
        }
        let visible_name =
            invisible::intended_word(name).map_or_else(|| name.to_owned(), |(visible, _)| visible);
        if !is_for_image(&visible_name) {
            continue;
        }

        let count_before = removed.len();
        let clean_name = remove_from_text(&variable.name, PropertyPart::Key, &visible_name, &mut removed);
        let clean_value = variable
            .value
            .as_ref()
            .map(|value| remove_from_text(value, PropertyPart::Value, &visible_name, &mut removed));
        if removed.len() > count_before
            && let Some(variable) = cleaned.to_mut().get_mut(index)
        {
            variable.name = clean_name;
            variable.value = clean_value;
        }
    }
    (cleaned, removed)
}

/// Returns `text`, the name or the value of `variable`, without its invisible characters, and adds those to `removed`.
///
/// In a value, each character gives way to its [`invisible::replacement`].
fn remove_from_text(
    text: &Text,
    part: PropertyPart,
    variable: &str,
    removed: &mut Vec<InvisibleCharacter>,
) -> Text {
    let mut cleaned = Text::empty_at(text.place());
    let mut copied_until = 0;
    for (start, character) in text.as_str().char_indices().filter(|(_, c)| invisible::name(*c).is_some()) {
        let end = start + character.len_utf8();
        let span = text.slice().range(start..end).span();
        cleaned.push(text.slice().range(copied_until..start));
        if part == PropertyPart::Value {
            cleaned.push_decoded(invisible::replacement(character), span);
        }
        removed.push(InvisibleCharacter { span, character, variable: variable.to_owned(), part });
        copied_until = end;
    }

    let has_invisible_character = copied_until > 0;
    if !has_invisible_character {
        return text.clone();
    }
    cleaned.push(text.slice().range(copied_until..text.as_str().len()));
    cleaned
}
