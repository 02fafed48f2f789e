//! A login with SCRAM, compared with the users that the commands in the files create.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::script::ScramUser;

/// How a user is created differently from its login.
#[derive(Clone, Copy)]
pub(crate) enum ScramUserDifference {
    Password,
    Mechanism,
}

impl ScramUserDifference {
    /// What follows "is created", and the advice.
    pub(crate) fn words(self, mechanism: &str) -> (String, &'static str) {
        match self {
            ScramUserDifference::Password => {
                ("with a different password".to_owned(), "Use the same password in both places.")
            }
            ScramUserDifference::Mechanism => {
                (format!("without a password for {mechanism}"), "Create the user for this mechanism, too.")
            }
        }
    }
}

/// The commands that may create this user in the cluster.
pub(crate) fn creating<'a>(cx: &'a OneCluster<'_>, user: &'a str) -> impl Iterator<Item = &'a ScramUser> {
    cx.cluster.scram_users.iter().filter(move |u| may_be(&u.name, user))
}

/// A command that creates the user in another way, if none may fit the login.
pub(crate) fn difference(
    cx: &OneCluster<'_>,
    user: &str,
    mechanism: &str,
    password: Option<&str>,
) -> Option<(Span, ScramUserDifference)> {
    let password = password.filter(|p| !p.contains('$') && !placeholder::has_placeholder(p));
    let fitting = || creating(cx, user).filter(|u| may_be(&u.mechanism, mechanism));
    if fitting().any(|u| password.is_none_or(|password| may_be(&u.password, password))) {
        return None;
    }
    let is_here =
        |u: &&ScramUser| u.name.is_some() && !u.password.as_deref().is_some_and(placeholder::has_placeholder);
    match fitting().next() {
        Some(_) => Some((fitting().find(is_here)?.span, ScramUserDifference::Password)),
        None => Some((creating(cx, user).find(is_here)?.span, ScramUserDifference::Mechanism)),
    }
}

/// Stores a password in a cluster that runs. The user fills in what is unknown, or not safe to paste.
pub(crate) fn create(mechanism: Option<&str>, user: Option<&str>) -> AdminTask {
    let is_plain = |word: &&str| word.chars().all(|c| c.is_alphanumeric() || "-_.@".contains(c));
    let mechanism = mechanism.filter(is_plain).unwrap_or("MECHANISM");
    let user = user.filter(is_plain).unwrap_or("USER");

    let alter =
        format!("--alter --entity-type users --entity-name {user} --add-config '{mechanism}=[password=…]'");
    AdminTask::command("configs", alter)
}

fn may_be(part: &Option<String>, value: &str) -> bool {
    part.as_ref().is_none_or(|part| part == value)
}
