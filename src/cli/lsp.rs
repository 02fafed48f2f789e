//! `kraftlint lsp`: connects the language server with standard input and output, and opens folders for it.

use std::io::{self, BufReader};

use super::args::{ReadingArgs, RuleArgs};
use super::{CommandError, Outcome, read};
use crate::input::{RunInput, open};
use crate::lsp::{self, FolderOpener};

pub(super) fn run(render: bool) -> Result<Outcome, CommandError> {
    let report = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |info| {
        // Standard error is often not shown.
        _ = lsp::crash(&mut io::stdout(), &info.to_string().replace('\n', " "));
        report(info);
    }));
    match lsp::serve(BufReader::new(io::stdin()), &mut io::stdout(), &Disk { render }) {
        Ok(true) => Ok(Outcome::Clean),
        Ok(false) => Err(CommandError("the editor ended the session without `shutdown`".to_owned())),
        Err(e) => Err(CommandError(format!("cannot write to standard output: {e}"))),
    }
}

/// The folders on disk, read with their settings files as by `kraftlint check`.
struct Disk {
    render: bool,
}

impl FolderOpener for Disk {
    fn enter(&self, folder: &str) -> io::Result<()> {
        std::env::set_current_dir(folder)
    }

    fn open(&self, root: &str) -> Result<RunInput, String> {
        let reading = ReadingArgs { render: self.render, ..ReadingArgs::default() };
        open::for_editor(root, &read::overrides(&reading, &RuleArgs::default()))
            .map_err(|failure| failure.to_string())
    }
}
