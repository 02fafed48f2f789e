//! The parts of the documentation that tests generate. `UPDATE_DOCS=1` rewrites them.

use std::collections::BTreeSet;
use std::fs;

use super::{Complaints, case};

/// Checks the generated part of a page, between `<!-- NAME:begin -->` and `<!-- NAME:end -->`, or rewrites it.
pub(crate) fn generated(page: &str, name: &str, wanted: &str, c: &mut Complaints) {
    let path = case::root().join(page);
    let text = fs::read_to_string(&path).unwrap_or_default().replace("\r\n", "\n");
    let (begin, end) = (format!("<!-- {name}:begin -->\n"), format!("<!-- {name}:end -->"));
    let parts = text.split_once(&begin).and_then(|(head, rest)| Some((head, rest.split_once(&end)?)));
    let Some((head, (current, tail))) = parts else {
        c.add(format!("{page} is missing, or has no `{}` and `{end}`", begin.trim_end()));
        return;
    };
    if current == wanted {
        return;
    }
    if is_update() {
        fs::write(&path, format!("{head}{begin}{wanted}{end}{tail}")).unwrap();
        return;
    }
    let known: BTreeSet<&str> = current.lines().collect();
    let missing: Vec<&str> = wanted.lines().filter(|l| !known.contains(l)).collect();
    c.add(format!(
        "`{name}` in {page} is out of date; UPDATE_DOCS=1 cargo test rewrites it. Missing lines:\n{}",
        missing.join("\n")
    ));
}

pub(crate) fn is_update() -> bool {
    std::env::var_os("UPDATE_DOCS").is_some()
}
