//! The names of pasted files. A file keeps its guessed name while other files come and go.

use super::File;
use crate::input::pasted::unnamed;
use kraftlint_reading::source::path;

/// Returns the name of each file. It is empty for pasted text that only has comments.
pub(super) fn of(files: &[File]) -> Vec<String> {
    let kinds = Vec::from_iter(files.iter().map(pasted_kind));
    let mut names = Vec::from_iter(files.iter().map(|file| file.name.clone()));

    // `.env` files come last, so that a compose file can return to the folder in which its `.env` has stayed.
    for with_variables in [false, true] {
        let mut texts = Vec::new();
        for (index, (file, kind)) in files.iter().zip(&kinds).enumerate() {
            if kind == ".env" && !with_variables {
                texts.push([].as_slice());
                continue;
            }
            texts.push(file.bytes.as_slice());
            if let Some(guess) = &file.guess
                && still_fits(guess, kind)
                && !names.contains(guess)
                && let Some(name) = names.get_mut(index).filter(|name| name.is_empty())
            {
                name.clone_from(guess);
            }
        }
        unnamed::name_all(&mut names, &texts);
    }
    names
}

/// Returns the [`kind_of`] the name that the text would get on its own. Empty for a file that has a real name.
fn pasted_kind(file: &File) -> String {
    if !file.name.is_empty() {
        return String::new();
    }
    let mut names = [String::new()];
    unnamed::name_all(&mut names, &[&file.bytes]);
    kind_of(&names[0]).to_owned()
}

/// Returns a guessed name without its number: `compose.yml` for `pasted-2/compose.yml`, and `.log` for `pasted-3.log`.
fn kind_of(guess: &str) -> &str {
    path::file_name(guess)
        .trim_start_matches("pasted-")
        .trim_start_matches(|sign: char| sign.is_ascii_digit())
}

/// A name such as `pasted-1.env` never stays, because those variables are still waiting for a compose file.
fn still_fits(guess: &str, kind: &str) -> bool {
    kind_of(guess) == kind && (kind != ".env" || guess.contains('/'))
}
