//! Baselines and saved reports of kraftlint. They name files and quote settings, but nothing runs them.

use kraftlint_reading::by_name;
use kraftlint_reading::source::{Candidate, Files, Kind, ReadError};
use kraftlint_reading::words::starts_with_any;

/// How much of the start of a file shows whether kraftlint wrote it.
const HEAD: usize = 2048;

/// For each format in JSON or XML: how it begins, and a piece that comes early. White space is left out.
const STRUCTURED: [(&str, &str); 8] = [
    (r#"{"version":1,"#, r#""findings":[{"code":"KL"#),
    (r#"{"version":1,"tool":{"name":"kraftlint""#, ""),
    (r#"{"source":{"name":"kraftlint""#, ""),
    (r#"{"$schema":"#, "sarif-schema"),
    (r#"[{"description":"KL"#, ""),
    ("<?xml", r#"<testsuitesname="kraftlint""#),
    ("<?xml", r#"source="kraftlint.KL"#),
    ("<!DOCTYPEhtml>", "<title>kraftlint"),
];

/// How a finding begins in the formats for people.
const FINDINGS: [&str; 4] = ["error[KL", "warning[KL", "info[KL", "hint[KL"];

/// How a plan goes on below the name of its cluster.
const PLAN: [&str; 4] = ["Added: ", "Removed: ", "Must restart: ", "Settings\n"];

/// The files, with each report among them read as an empty file, so that no search takes it for evidence.
pub(crate) struct WithoutReports<'f>(pub(crate) &'f dyn Files);

impl Files for WithoutReports<'_> {
    fn read(&self, path: &str) -> Result<Vec<u8>, ReadError> {
        let bytes = self.0.read(path)?;
        // A comment at the top of a configuration file may look like the heading of a report.
        let is_configuration = by_name::FORMATS_WITH_READER.contains(&by_name::extension(path));
        Ok(if !is_configuration && is_report(&bytes) { Vec::new() } else { bytes })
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

/// Whether these are the contents of a baseline, or of a report that has findings or a summary.
pub fn is_report(bytes: &[u8]) -> bool {
    // Only ASCII matters. That also removes a byte order mark, and the zeros of UTF-16.
    let head = bytes.iter().take(HEAD).filter(|byte| (1..128).contains(*byte)).map(|byte| char::from(*byte));
    if !matches!(head.clone().next(), Some('{' | '[' | '<')) {
        let mut rest = head;
        let first_line = String::from_iter(rest.by_ref().take_while(|c| *c != '\n'));
        // Notes have such headings too, so the next line decides.
        if starts_with_any(&first_line, &["=== ", "Cluster "]) {
            let rest = String::from_iter(rest);
            return starts_with_any(rest.trim_start(), &FINDINGS)
                || starts_with_any(rest.trim_start(), &PLAN);
        }
        return is_first_line_of_report(&first_line);
    }
    let head = String::from_iter(head.filter(|c| !c.is_whitespace()));
    STRUCTURED.iter().any(|(start, piece)| head.starts_with(start) && head.contains(piece))
}

/// A guide may quote a report too, but does not begin with it.
fn is_first_line_of_report(line: &str) -> bool {
    const VERDICTS: [&str; 4] = ["ok   ", "FAIL ", "WARN ", "?    "];
    let after_place =
        line.split_once(": ").filter(|(place, _)| place.ends_with(|c: char| c.is_ascii_digit()));

    starts_with_any(line, &FINDINGS)
        || after_place.is_some_and(|(place, rest)| !place.contains('#') && starts_with_any(rest, &FINDINGS))
        || starts_with_any(line, &VERDICTS) && line.contains(" node")
        || line.starts_with("::") && line.contains("title=KL")
        || line.starts_with("### kraftlint:") && !line.contains("ignore")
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
