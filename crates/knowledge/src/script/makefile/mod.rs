//! Reads makefiles: the lines that set variables or include files, and the commands of the recipes.
//!
//! From the manual of GNU make: a recipe line begins with a tab and gets a shell of its own, `$$` is a dollar sign, and everything else
//! after a `$` is a variable or a function of make. Quotes mean nothing to make, so they are part of a value.

mod alternatives;
mod assignments;
mod conditions;
mod lines;
mod parts;
mod recipes;
mod references;
mod variables;

pub use assignments::{MakeAssignment, parse_make_assignment};
pub use lines::MakeLine;
pub use parts::lines;
pub use recipes::has_one_shell;

use super::{Script, ShellOptions, parse};
use kraftlint_reading::text::Slice;
use variables::MakeVariables;

/// Parses the commands of all recipes. `read` returns the text of an included file.
pub(super) fn script(makefile: Slice<'_>, read: &dyn Fn(&str) -> Option<String>) -> Script {
    let parts = parts::split(makefile);
    let shells = recipes::shells(&parts, &MakeVariables::read(makefile, read));
    let mut script = parse::recipes::run(&shells, ShellOptions::default());
    alternatives::apply(&mut script, &parts);

    if !script.messages.is_empty() {
        // The span of an expanded command reaches to the lines that set its variables, across other recipes.
        let unexpanded = recipes::shells(&parts, &MakeVariables::default());
        script.messages = parse::recipes::run(&unexpanded, ShellOptions::default()).messages;
    }
    script
}

/// Parses the commands of all recipes, assuming that each unknown `$${NAME:-default}` has its default.
pub(super) fn script_with_defaults(makefile: Slice<'_>, shell: ShellOptions<'_>) -> Script {
    let shells = recipes::shells(&parts::split(makefile), &MakeVariables::read(makefile, &|_| None));
    parse::recipes::run_with_defaults(&shells, shell)
}
