//! Checks a folder and prints its findings: `cargo run --example library -- examples/three-hosts`.

use std::io::{self, Write as _};

use kraftlint::settings::Settings;
use kraftlint::source::DiskFiles;

fn main() -> io::Result<()> {
    let roots = [std::env::args().nth(1).unwrap_or_else(|| ".".to_owned())];
    let report = kraftlint::lint(&DiskFiles::below(&roots), &roots, &Settings::new());
    for finding in &report.diagnostics {
        let file = report.sources.file(finding.primary.span.file);
        let (line, _) = file.position(finding.primary.span.start);
        writeln!(io::stdout(), "{}:{line}: {} {}", file.name(), finding.code.id(), finding.message)?;
    }
    Ok(())
}
