//! Detects a shallow clone, and words the advice for fetching a revision that it lacks.

use crate::source::git_command::{run_git, to_trimmed_text};

/// The number of hexadecimal digits in a full SHA-1 commit hash.
const FULL_HASH_LENGTH: usize = 40;

/// Returns `true` if the repository around `folder` is a shallow clone.
pub(super) fn is_shallow(folder: &str) -> bool {
    run_git(folder, &["rev-parse", "--is-shallow-repository"])
        .is_ok_and(|output| to_trimmed_text(&output) == "true")
}

/// Returns a clause that tells the user how to fetch `revision`, such as `origin/main~2`, into a shallow clone.
///
/// The advice leads to exactly that revision, because comparing with another one would hide a part of the change.
pub(super) fn fetch_advice(revision: &str) -> String {
    let (base, suffix) = revision.split_at(revision.find(['~', '^']).unwrap_or(revision.len()));
    match count_generations(suffix) {
        Some(generations) if matches!(base, "HEAD" | "@") => {
            format!("run `git fetch --deepen={generations}` first")
        }
        Some(generations) if can_fetch_by_name(base) => {
            let remote_name = base.trim_start_matches("refs/remotes/").trim_start_matches("origin/");
            let depth = generations + 1;
            format!(
                "run `git fetch --depth={depth} origin {remote_name}`, and then use `--since FETCH_HEAD{suffix}`"
            )
        }
        _ => "run `git fetch --unshallow` first".to_owned(),
    }
}

/// Returns `true` if `name` looks like a branch, a tag or a full hash. An abbreviated hash or `ORIG_HEAD` cannot be fetched.
fn can_fetch_by_name(name: &str) -> bool {
    let is_short_hash = name.len() < FULL_HASH_LENGTH && name.chars().all(|c| c.is_ascii_hexdigit());
    let has_only_name_characters = name.starts_with(char::is_alphanumeric)
        && name.chars().all(|c| c.is_alphanumeric() || "/._-".contains(c));
    has_only_name_characters && !is_short_hash && !name.ends_with("HEAD")
}

/// Returns how many commits a suffix such as `~3` or `^2^` goes back, counting every `^N` as one, or `None` for another kind of suffix,
/// such as `^{tree}`.
fn count_generations(suffix: &str) -> Option<u64> {
    let numbers = suffix.split(['~', '^']).skip(1);
    let mut count = 0;
    for (operator, number) in suffix.matches(['~', '^']).zip(numbers) {
        let number: u32 = if number.is_empty() { 1 } else { number.parse().ok()? };
        // After `^`, the number chooses one of the parents.
        count += u64::from(if operator == "~" { number } else { 1 });
    }
    Some(count)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_generations() {
        assert_eq!(["", "~3", "^2^", "^{tree}"].map(count_generations), [Some(0), Some(3), Some(2), None]);
    }
}
