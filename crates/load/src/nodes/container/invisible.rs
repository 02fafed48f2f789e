//! Invisible characters in the variables of a container. They are removed, as in property files, so that the
//! rest of the node is checked as it was meant.

use std::borrow::Cow;

use crate::shared::prelude::*;
use kraftlint_knowledge::image::variable::is_for_image;
use kraftlint_model::InvisibleCharacter;
use kraftlint_reading::invisible;
use kraftlint_reading::text::PropertyPart;

/// `environment` without them, and where they were.
pub(super) fn take_out(environment: &[Variable]) -> (Cow<'_, [Variable]>, Vec<InvisibleCharacter>) {
    let mut meant = Cow::Borrowed(environment);
    let mut found = Vec::new();
    for (at, variable) in environment.iter().enumerate() {
        let value = variable.value.as_ref().map_or("", Text::as_str);
        if variable.name.as_str().is_ascii() && value.is_ascii() {
            continue;
        }
        let name = invisible::meant(variable.name.as_str());
        let name = name.map_or_else(|| variable.name.as_str().to_owned(), |(meant, _)| meant);
        if !is_for_image(&name) {
            continue;
        }
        let before = found.len();
        let mut see = |part, span, character| {
            found.push(InvisibleCharacter { span, character, variable: name.clone(), part });
        };
        let clean = (
            without(&variable.name, PropertyPart::Key, &mut see),
            variable.value.as_ref().map(|value| without(value, PropertyPart::Value, &mut see)),
        );
        if found.len() > before
            && let Some(variable) = meant.to_mut().get_mut(at)
        {
            (variable.name, variable.value) = clean;
        }
    }
    (meant, found)
}

/// `text` without its invisible characters, each of which is passed to `see`.
fn without(text: &Text, part: PropertyPart, see: &mut dyn FnMut(PropertyPart, Span, char)) -> Text {
    let mut out = Text::at(text.place());
    let mut from = 0;
    for (at, character) in text.as_str().char_indices().filter(|(_, c)| invisible::name(*c).is_some()) {
        let end = at + character.len_utf8();
        let span = text.slice().range(at..end).span();
        out.push(text.slice().range(from..at));
        if part == PropertyPart::Value {
            out.push_decoded(invisible::replacement(character), span);
        }
        see(part, span, character);
        from = end;
    }
    if from == 0 {
        return text.clone();
    }
    out.push(text.slice().range(from..text.as_str().len()));
    out
}
