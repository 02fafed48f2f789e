//! KL013: a full-width comma or colon in a list of addresses or names.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::full_width::{self, FullWidthCharacter};

/// One finding for all signs in the value. `name` is the key or the variable, as it is written.
pub(super) fn finding(cx: &Context<'_>, name: &Text, key: &str, value: &Text) -> Option<Finding> {
    let signs = full_width::find_punctuation(key, value.as_str());
    let (first, others) = signs.split_first()?;
    let place = |sign: &FullWidthCharacter| value.slice().range(sign.range.clone());

    let message = format!("the value of {name} has {} in place of `{}`", first.name, first.ascii);
    let mut finding = Finding::at(Code::KL013, place(first), message)
        .label(format!("write `{}`", first.ascii))
        .help(
            "Kafka only recognises ASCII punctuation, so it cannot split this value. Replace each marked \
             character.",
        )
        .key(key)
        .typo();
    for sign in others {
        finding = finding.related(place(sign).span(), format!("write `{}`", sign.ascii));
    }

    // An escape or a command may have made the sign.
    if signs.iter().any(|sign| cx.sources.text(place(sign).span()) != sign.written) {
        return Some(finding);
    }
    let edits =
        signs.iter().map(|sign| Edit { span: place(sign).span(), replacement: sign.ascii.to_owned() });
    let fix = Fix::of("write the punctuation in ASCII".to_owned(), edits);
    Some(finding.fix_if(fix.map(|fix| Fix { safety: Safety::Safe, ..fix })))
}
