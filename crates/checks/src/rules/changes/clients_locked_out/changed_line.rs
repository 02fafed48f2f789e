//! Finds the line whose change has cost a user its access. That may be in `.env`, far from the listener.

use crate::base::prelude::*;
use kraftlint_model::LoginModule;

/// A listener of a broker with its PLAIN login module, in one revision.
pub(super) struct ListenerUsers<'m> {
    pub(super) node: &'m Node,
    pub(super) listener: &'m str,
    pub(super) module: LoginModule<'m>,
}

impl<'m> ListenerUsers<'m> {
    pub(super) fn of(node: &'m Node, listener: &'m str) -> Option<ListenerUsers<'m>> {
        Some(ListenerUsers { node, listener, module: node.login_module(listener, "PLAIN")? })
    }
}

/// The part of the user's password that differs. If that is not written anywhere, the list of users.
pub(super) fn of_password<'m>(was: &ListenerUsers<'_>, is: &ListenerUsers<'m>, user: &str) -> Slice<'m> {
    let earlier = was.node.written_password(was.listener, &was.module, user).map(pieces).unwrap_or_default();
    let earlier: HashSet<&str> = earlier.into_iter().map(Slice::as_str).collect();
    let Some(password) = is.node.written_password(is.listener, &is.module, user) else {
        return is.module.place;
    };
    let changed = pieces(password).into_iter().find(|piece| !earlier.contains(piece.as_str()));
    // Bitnami pairs two lists by position, so a password also changes if only the users are reordered.
    changed.unwrap_or(if is.node.has_bitnami_users(is.listener) { is.module.place } else { password })
}

/// The variable that has renamed the user, as in `user_${APP_USER}`, or else the list of users.
pub(super) fn of_user<'m>(was: &ListenerUsers<'_>, is: &ListenerUsers<'m>, user: &str) -> Slice<'m> {
    let earlier = pieces(was.module.place);
    let position = earlier.iter().position(|piece| piece.as_str() == user);
    let later = pieces(is.module.place);
    let renamed = position.filter(|_| later.len() == earlier.len()).and_then(|at| later.get(at));
    renamed.copied().unwrap_or(is.module.place)
}

/// Splits a value where it continues in another place: `${PREFIX}-${SUFFIX}` has three pieces.
fn pieces(value: Slice<'_>) -> Vec<Slice<'_>> {
    let (mut pieces, mut start) = (Vec::new(), 0);
    let mut previous: Option<Span> = None;
    for (at, sign) in value.as_str().char_indices() {
        let place = value.range(at..at + sign.len_utf8()).span();
        let is_apart = |last: Span| last != place && (last.file, last.end) != (place.file, place.start);
        if previous.replace(place).is_some_and(is_apart) {
            pieces.push(value.range(start..at));
            start = at;
        }
    }
    pieces.push(value.range(start..value.as_str().len()));
    pieces
}
