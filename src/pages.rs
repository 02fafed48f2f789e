//! The explanation of each rule, as Markdown. [`Code::meta`] has its name, summary and severity.

use kraftlint_checks::diagnostic::Code;

/// By code. They are here, and not with the checks, so that a change to a page compiles little.
const PAGES: &[&str] = include!(concat!(env!("OUT_DIR"), "/pages.rs"));

/// The page of a rule without its front matter and title.
pub(crate) fn prose(code: Code) -> &'static str {
    let page = PAGES.get(code as usize).copied().unwrap_or_default();
    page.find("\n## ").and_then(|start| page.get(start..)).unwrap_or_default().trim()
}

/// The page of a rule, without its front matter and title. Its limits end with the findings that hide this one, as in the manual.
pub fn page(code: Code) -> String {
    const LIMITS: &str = "\n\n## Limits";
    let prose = prose(code);
    let causes: String = code.meta().causes().map(|why| format!("\n- {why}")).collect();
    if causes.is_empty() {
        return prose.to_owned();
    }
    let heading = if prose.contains(LIMITS) { "" } else { LIMITS };
    format!("{prose}{heading}\n\nHidden if another finding explains it:\n{causes}")
}
