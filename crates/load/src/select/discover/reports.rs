//! Recognises kraftlint's own baselines and saved reports. They name files and quote settings, but are no part of the configuration.
//!
//! Reports are recognised by their content. A file is not treated as used just because a report mentions it.

use kraftlint_reading::by_name;
use kraftlint_reading::source::{Candidate, Files, Kind, ReadError};
use kraftlint_reading::words::starts_with_any;

/// The number of bytes at the start of a file that are searched for the signs of a report.
const HEAD_LENGTH: usize = 2048;

/// How to recognise an output format in JSON, XML or HTML, once all whitespace has been removed.
struct Signature {
    prefix: &'static str,
    /// Text that must also occur near the start, if the prefix is not distinctive enough.
    marker: Option<&'static str>,
}

const SIGNATURES: [Signature; 8] = [
    Signature { prefix: r#"{"version":1,"#, marker: Some(r#""findings":[{"code":"KL"#) },
    Signature { prefix: r#"{"version":1,"tool":{"name":"kraftlint""#, marker: None },
    Signature { prefix: r#"{"source":{"name":"kraftlint""#, marker: None },
    Signature { prefix: r#"{"$schema":"#, marker: Some("sarif-schema") },
    Signature { prefix: r#"[{"description":"KL"#, marker: None },
    Signature { prefix: "<?xml", marker: Some(r#"<testsuitesname="kraftlint""#) },
    Signature { prefix: "<?xml", marker: Some(r#"source="kraftlint.KL"#) },
    Signature { prefix: "<!DOCTYPEhtml>", marker: Some("<title>kraftlint") },
];

/// How a finding begins in the text formats.
const FINDING_PREFIXES: [&str; 4] = ["error[KL", "warning[KL", "info[KL", "hint[KL"];

/// How the line below a cluster's name begins in a plan.
const PLAN_PREFIXES: [&str; 4] = ["Added: ", "Removed: ", "Must restart: ", "Settings\n"];

/// How a cluster's line begins in the summary.
const VERDICT_PREFIXES: [&str; 4] = ["ok   ", "FAIL ", "WARN ", "?    "];

/// A view of the files in which each report is empty, so that no search takes a report for evidence.
pub(crate) struct WithoutReports<'f>(pub(crate) &'f dyn Files);

impl Files for WithoutReports<'_> {
    fn read(&self, path: &str) -> Result<Vec<u8>, ReadError> {
        let bytes = self.0.read(path)?;
        // A comment at the top of a configuration file may look like the heading of a report.
        let is_configuration = by_name::FORMATS_WITH_READER.contains(&by_name::extension(path));
        Ok(if !is_configuration && is_report(&bytes) { Vec::new() } else { bytes })
    }

    fn is_small_text(&self, path: &str) -> bool {
        self.0.is_small_text(path)
    }

    fn kind(&self, path: &str) -> Kind {
        self.0.kind(path)
    }

    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        self.0.discover(root)
    }

    fn lacks(&self, folder: &str, names: &[&str]) -> bool {
        self.0.lacks(folder, names)
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        self.0.listed(wanted)
    }

    fn target(&self, path: &str) -> Option<String> {
        self.0.target(path)
    }

    fn is_executable(&self, path: &str) -> bool {
        self.0.is_executable(path)
    }

    fn is_ignored(&self, path: &str) -> bool {
        self.0.is_ignored(path)
    }
}

/// Returns `true` if `bytes` are the contents of a baseline, or of a report that has findings or a summary.
pub fn is_report(bytes: &[u8]) -> bool {
    // Keeping only ASCII other than NUL also removes a byte order mark and the zero bytes of UTF-16.
    let head =
        bytes.iter().take(HEAD_LENGTH).filter(|byte| (1..128).contains(*byte)).map(|byte| char::from(*byte));
    match head.clone().next() {
        Some('{' | '[' | '<') => is_structured_report(head),
        _ => is_text_report(head),
    }
}

fn is_structured_report(head: impl Iterator<Item = char>) -> bool {
    let head = String::from_iter(head.filter(|c| !c.is_whitespace()));
    SIGNATURES.iter().any(|Signature { prefix, marker }| {
        head.starts_with(prefix) && marker.is_none_or(|marker| head.contains(marker))
    })
}

fn is_text_report(mut head: impl Iterator<Item = char>) -> bool {
    let first_line = String::from_iter(head.by_ref().take_while(|c| *c != '\n'));
    // A user's notes may have a heading such as `=== cluster 1 ===` too, so the next line decides.
    if starts_with_any(&first_line, &["=== ", "Cluster "]) {
        let rest = String::from_iter(head);
        let rest = rest.trim_start();
        return starts_with_any(rest, &FINDING_PREFIXES) || starts_with_any(rest, &PLAN_PREFIXES);
    }
    is_first_line_of_report(&first_line)
}

/// Returns `true` if a report may begin with `line`. Only the first line counts, because a guide may quote a report further down.
fn is_first_line_of_report(line: &str) -> bool {
    let is_verdict = starts_with_any(line, &VERDICT_PREFIXES) && line.contains(" node");
    let is_github_annotation = line.starts_with("::") && line.contains("title=KL");
    // `### kraftlint: ignore …` is an ignore comment.
    let is_markdown_heading = line.starts_with("### kraftlint:") && !line.contains("ignore");

    starts_with_any(line, &FINDING_PREFIXES)
        || is_finding_with_location(line)
        || is_verdict
        || is_github_annotation
        || is_markdown_heading
}

/// Returns `true` for a line such as `compose.yml:3:5: error[KL101] …`, unless a `#` shows that it is a comment.
fn is_finding_with_location(line: &str) -> bool {
    let Some((location, rest)) = line.split_once(": ") else { return false };
    location.ends_with(|c: char| c.is_ascii_digit())
        && !location.contains('#')
        && starts_with_any(rest, &FINDING_PREFIXES)
}

#[cfg(test)]
mod tests {
    use super::is_report;

    #[test]
    fn notes_that_begin_like_a_report_are_read() {
        assert!(is_report(b"=== other files ===\n\nwarning[KL017] broken-start-script: ..."));
        assert!(is_report(b"Cluster compose.yml: 3 nodes\n  Must restart: mq1 (id 1)\n"));
        assert!(!is_report(b"=== cluster 1 ===\n\nnode.id=1\n"));
        assert!(!is_report(b"Cluster with 3 nodes\n\nnode.id=1\n"));
    }
}
