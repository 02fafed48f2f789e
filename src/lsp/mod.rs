//! The language server: shows findings while files are edited, and answers questions about them.
//!
//! It reads one message after the other. Before it answers, it checks the files with the text from the editor, with the same `lint` as the
//! command line. [`serve`] needs no terminal and no disk of its own; `cli` starts it.

mod actions;
mod addresses;
mod check;
mod completion;
mod context;
mod cursor;
mod definition;
mod editor;
mod findings;
mod folder;
mod hover;
mod markup;
mod message;
mod position;
mod region;
mod rename;
mod server;
mod uri;

use std::io::{self, BufRead, Write};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;

use message::RpcMessage;
use server::LanguageServer;

pub(crate) use server::{FolderOpener, crash};

/// Answers the messages in `input` until the editor ends the session. Returns whether it said so before.
///
/// # Errors
/// If `output` cannot be written.
pub(crate) fn serve(
    mut input: impl BufRead + Send + 'static,
    output: &mut dyn Write,
    opener: &dyn FolderOpener,
) -> io::Result<bool> {
    let (sender, inbox) = mpsc::channel();
    thread::spawn(move || {
        while let Ok(Some(message)) = message::read(&mut input) {
            if sender.send(message).is_err() {
                break;
            }
        }
    });
    let mut server = LanguageServer::new(output, opener);
    loop {
        let next = match server.pause() {
            None => inbox.recv().ok(),
            // Several changes are checked together.
            Some(pause) => match inbox.recv_timeout(pause) {
                Err(RecvTimeoutError::Timeout) => {
                    server.use_pause()?;
                    continue;
                }
                next => next.ok(),
            },
        };
        match next {
            None => return Ok(server.is_over()),
            Some(Ok(RpcMessage { method, .. })) if method == "exit" => return Ok(server.is_over()),
            Some(Ok(message)) => server.handle(message)?,
            Some(Err(why)) => server.refuse(&why)?,
        }
    }
}
