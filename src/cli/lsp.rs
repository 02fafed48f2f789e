//! `kraftlint lsp`: connects the language server with standard input and output, and opens folders for it.

use std::io::{self, BufReader};

use super::args::{Reading, RuleArgs};
use super::read;
use super::{Failure, Outcome};
use crate::input::{Input, open};
use crate::lsp::{self, Opener};

pub(super) fn run(render: bool) -> Result<Outcome, Failure> {
    let report = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |info| {
        // Standard error is often not shown.
        _ = lsp::crash(&mut io::stdout(), &info.to_string().replace('\n', " "));
        report(info);
    }));
    match lsp::serve(BufReader::new(io::stdin()), &mut io::stdout(), &Disk { render }) {
        Ok(true) => Ok(Outcome::Clean),
        Ok(false) => Err(Failure("the editor ended the session without `shutdown`".to_owned())),
        Err(e) => Err(Failure(format!("cannot write to standard output: {e}"))),
    }
}

/// The folders on disk, read with their settings files as by `kraftlint check`.
struct Disk {
    render: bool,
}

impl Opener for Disk {
    fn enter(&self, folder: &str) -> io::Result<()> {
        std::env::set_current_dir(folder)
    }

    fn open(&self, root: &str) -> Result<Input, String> {
        let reading = Reading { render: self.render, ..Reading::default() };
        open::for_editor(root, &read::overrides(&reading, &RuleArgs::default()))
            .map_err(|failure| failure.to_string())
    }
}
