//! Numbers that Helm prints differently from how they are written.

use crate::base::prelude::*;

/// Helm reads all numbers in values as floats, so `8388608` becomes `8.388608e+06`.
pub(crate) fn has_exponent_from_helm(cx: &Context<'_>, value: Slice<'_>) -> bool {
    let is_whole = value.as_str().parse::<f64>().is_ok_and(|number| number.fract() == 0.0);
    if !is_whole || !value.as_str().contains("e+") || cx.sources.file(value.span().file).rendering().is_none()
    {
        return false;
    }

    // Quotes do not help if the user has written an exponent or a point.
    let written = cx.sources.text(cx.sources.origin(value.span()));
    let written = written.trim_matches(['"', '\'']);
    written.parse::<i64>().is_ok() || written.parse::<f64>().is_err()
}
