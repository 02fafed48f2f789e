//! A name that is not in the DNS until its container is healthy.

use crate::base::prelude::*;

pub(crate) fn finding(place: Slice<'_>, message: String) -> Finding {
    Finding::at(Code::KL616, place, message).label("the name comes from here").key("healthcheck")
}
