//! KL013, KL012, KL501: full-width punctuation in a list, as in `broker，controller`, or after a key, as in `node.id＝1`.
//!
//! Chinese and Japanese input methods produce these characters. Kafka does not treat them as separators.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::full_width::{self, FullWidthCharacter};
use kraftlint_reading::full_width::FullWidthSeparator;

/// Returns the finding for a full-width `separator`, which was found in `text`, after the `key` of a property.
pub(super) fn wrong_separator(
    code: Code,
    key: &str,
    text: &Text,
    separator: &FullWidthSeparator<'_>,
) -> Finding {
    let message = format!("{key} is followed by {} in place of `=`", separator.name);
    let help = format!(
        "Replace `{}` with `=`. Kafka only recognises ASCII separators, so it does not get the intended value.",
        separator.sign
    );
    Finding::at(code, text.slice().range(separator.range.clone()), message).label("write `=`").help(help)
}

/// Returns one finding for all full-width punctuation in the `value` of `key`, or `None` if there is none. `name` is
/// the key or the variable, as it is written.
pub(super) fn check(cx: &Context<'_>, name: &Text, key: &str, value: &Text) -> Option<Finding> {
    let characters = full_width::find_punctuation(key, value.as_str());
    let (first, others) = characters.split_first()?;
    let slice_of = |character: &FullWidthCharacter| value.slice().range(character.range.clone());

    let message = format!("the value of {name} has {} in place of `{}`", first.name, first.ascii);
    let mut finding = Finding::at(Code::KL013, slice_of(first), message)
        .label(format!("write `{}`", first.ascii))
        .help(
            "Kafka only recognises ASCII punctuation, so it cannot split this value. Replace each marked \
             character.",
        )
        .key(key)
        .caused_by_typo();
    for character in others {
        finding = finding.related(slice_of(character).span(), format!("write `{}`", character.ascii));
    }

    // There is nothing to replace if an escape such as `\uff0c` or a command has produced the character.
    if characters.iter().any(|character| cx.sources.text(slice_of(character).span()) != character.written) {
        return Some(finding);
    }
    let edits = characters
        .iter()
        .map(|character| Edit { span: slice_of(character).span(), replacement: character.ascii.to_owned() });
    let fix = Fix::from_edits("write the punctuation in ASCII".to_owned(), edits);
    Some(finding.fix_if(fix.map(|fix| Fix { safety: Safety::Safe, ..fix })))
}
