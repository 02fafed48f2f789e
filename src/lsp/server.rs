//! The state of a session, and the answer to each message.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::path::Path;
use std::time::{Duration, Instant};

use gen_lsp_types::json_rpc::Id;
use gen_lsp_types::{CodeAction, Diagnostic, PublishDiagnosticsParams, TextDocumentPositionParams, Uri};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::check::EditorCheck;
use super::cursor::Cursor;
use super::editor::Editor;
use super::folder::CheckedFolder;
use super::message::{self, RpcErrorCode, RpcMessage};
use super::{actions, completion, definition, hover, rename, uri};
use crate::input::RunInput;
use kraftlint_reading::source::path;

/// A check that takes longer waits until the user pauses.
const QUICK: Duration = Duration::from_millis(50);

/// The longest pause to wait for.
const LONGEST_PAUSE: Duration = Duration::from_secs(1);

/// After a file is saved, the whole folder is checked once the user pauses for this long.
const AFTER_SAVING: Duration = Duration::from_secs(2);

/// Gives the server access to folders.
pub(crate) trait FolderOpener {
    /// Makes `folder` the working directory, so that files have the same names as on the command line there.
    ///
    /// # Errors
    /// If it is missing, or not a folder that may be entered.
    fn enter(&self, folder: &str) -> io::Result<()>;

    /// What to read for `root`, which is a PATH of the command line.
    ///
    /// # Errors
    /// Why it cannot be read, such as a mistake in `kraftlint.toml`.
    fn open(&self, root: &str) -> Result<RunInput, String>;
}

/// See the module's documentation.
pub(super) struct LanguageServer<'a> {
    output: &'a mut dyn Write,
    opener: &'a dyn FolderOpener,
    state: State,
    editor: Editor,
    /// The folders of the workspace, and open files outside of them, as PATHs of the command line.
    roots: Vec<String>,
    /// Those of them that can be read.
    folders: Vec<CheckedFolder>,
    /// The findings that the editor shows, by the name of their file.
    shown: BTreeMap<String, Vec<Diagnostic>>,
    /// Something changed since the last check.
    is_stale: bool,
    /// The files that were edited since then.
    edited: BTreeSet<String>,
    /// A file was saved, and the whole check that follows is still to come.
    is_saved: bool,
    /// How long the last check took.
    took: Duration,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    New,
    Running,
    Over,
}

type Answer = Result<Value, (RpcErrorCode, String)>;

/// The parameters of the notifications about documents and files.
#[derive(Deserialize)]
struct About {
    #[serde(rename = "textDocument")]
    document: Document,
    #[serde(default, rename = "contentChanges")]
    changes: Vec<Change>,
}

#[derive(Deserialize)]
struct Document {
    uri: Uri,
    #[serde(default)]
    text: String,
}

#[derive(Deserialize)]
struct Change {
    text: String,
}

impl<'a> LanguageServer<'a> {
    pub(super) fn new(output: &'a mut dyn Write, opener: &'a dyn FolderOpener) -> LanguageServer<'a> {
        LanguageServer {
            output,
            opener,
            state: State::New,
            editor: Editor::default(),
            roots: Vec::new(),
            folders: Vec::new(),
            shown: BTreeMap::new(),
            is_stale: false,
            edited: BTreeSet::new(),
            is_saved: false,
            took: Duration::ZERO,
        }
    }

    /// True after the editor has announced the end.
    pub(super) fn is_over(&self) -> bool {
        self.state == State::Over
    }

    /// How long to wait for more changes before a check; `None` if there is nothing to check.
    pub(super) fn pause(&self) -> Option<Duration> {
        let pause = if self.took <= QUICK { Duration::ZERO } else { self.took.min(LONGEST_PAUSE) };
        self.is_stale.then_some(pause).or(self.is_saved.then_some(AFTER_SAVING))
    }

    /// Does what has waited for the [`LanguageServer::pause`].
    pub(super) fn use_pause(&mut self) -> io::Result<()> {
        if self.is_stale {
            return self.check();
        }
        self.is_saved = false;
        // Without a watcher, this is also when the changes of other programs are seen.
        for folder in
            self.folders.iter_mut().filter(|folder| folder.has_parts() || !self.editor.watches_files)
        {
            folder.check_all(&self.editor);
        }
        self.publish()
    }

    /// Tells of a message that cannot be read.
    pub(super) fn refuse(&mut self, why: &str) -> io::Result<()> {
        self.send(&message::answer(&Id::Null, Err((RpcErrorCode::Parse, why.to_owned()))))?;
        self.tell(why)
    }

    pub(super) fn handle(&mut self, message: RpcMessage) -> io::Result<()> {
        let RpcMessage { id, method, params } = message;
        match id {
            // An answer to one of our requests.
            _ if method.is_empty() => Ok(()),
            Some(id) => {
                let answer = self.answer(&method, params)?;
                self.send(&message::answer(&id, answer))
            }
            None => self.note(&method, params),
        }
    }

    fn answer(&mut self, method: &str, params: Value) -> io::Result<Answer> {
        match (self.state, method) {
            (State::New, "initialize") => return Ok(Ok(self.initialize(&params))),
            (State::New, _) => {
                return Ok(Err((
                    RpcErrorCode::NotInitialized,
                    "`initialize` must be the first request".to_owned(),
                )));
            }
            (State::Over, _) => {
                return Ok(Err((RpcErrorCode::InvalidRequest, "the server has been shut down".to_owned())));
            }
            (State::Running, "shutdown") => {
                self.state = State::Over;
                return Ok(Ok(Value::Null));
            }
            _ => {}
        }
        if self.is_stale {
            self.check()?;
        }
        Ok(match method {
            "textDocument/hover" => self.at(params, |cursor, _| Ok(json!(hover::hover(cursor)))),
            "textDocument/definition" => self.at(params, |cursor, _| Ok(json!(definition::find(cursor)))),
            "textDocument/completion" => self.at(params, |cursor, _| Ok(json!(completion::complete(cursor)))),
            "textDocument/prepareRename" => self.at(params, |cursor, _| Ok(json!(rename::prepare(cursor)))),
            "textDocument/rename" => self.at(params, |cursor, params| {
                let new = params.get("newName").and_then(Value::as_str).unwrap_or("");
                let renamed =
                    rename::rename(cursor, new).map_err(|why| (RpcErrorCode::RequestFailed, why))?;
                Ok(json!(renamed))
            }),
            "textDocument/codeAction" => parsed::<gen_lsp_types::CodeActionParams>(params).map(|params| {
                let name = self.editor.name(&params.text_document.uri);
                let check = name.and_then(|name| self.check_of(&name));
                json!(check.map(|check| actions::find(&self.editor, check, &params)))
            }),
            "codeAction/resolve" => parsed::<CodeAction>(params)
                .map(|action| json!(actions::resolve(&self.editor, |name| self.check_of(name), action))),
            _ => Err((RpcErrorCode::MethodNotFound, format!("kraftlint does not support `{method}`"))),
        })
    }

    /// Asks about the place in `params`; null if no check has read that file.
    fn at(&self, params: Value, ask: impl Fn(&Cursor<'_>, &Value) -> Answer) -> Answer {
        let place: TextDocumentPositionParams = parsed(params.clone())?;
        let name = self.editor.name(&place.text_document.uri);
        let found = name.and_then(|name| {
            let check = self.check_of(&name)?;
            Some((check, check.report.sources.find(&name)?))
        });
        let Some((check, file)) = found else { return Ok(Value::Null) };
        let offset = self.editor.encoding.offset(check.report.sources.file(file), place.position);
        ask(&Cursor { editor: &self.editor, check, file, offset }, &params)
    }

    /// The check that has read the file called `name`; if several have, that of its own folder.
    fn check_of(&self, name: &str) -> Option<&EditorCheck> {
        let own = self.folders.iter().filter(|folder| folder.holds(name));
        own.chain(&self.folders).find_map(|folder| folder.check_of(name))
    }

    fn initialize(&mut self, params: &Value) -> Value {
        self.state = State::Running;
        self.editor = Editor::new(params);
        let uri = |value: &Value| uri::path(&value.as_str()?.into());
        let folders = params.get("workspaceFolders").and_then(Value::as_array).into_iter().flatten();
        let mut roots: Vec<String> = folders.filter_map(|folder| uri(folder.get("uri")?)).collect();
        if roots.is_empty() {
            roots.extend(params.get("rootUri").and_then(uri));
        }
        let roots: Vec<String> = roots.iter().map(|root| path::normalise(root)).collect();
        if let Some(first) = roots.first() {
            self.editor.home.clone_from(first);
        }
        // They are opened after `initialized`, because mistakes in their settings can only be told then.
        self.roots =
            roots.into_iter().enumerate().map(|(i, r)| if i == 0 { ".".to_owned() } else { r }).collect();
        json!({
            "capabilities": {
                "positionEncoding": self.editor.encoding.name(),
                // A change brings the whole text: files are small, and so nothing can get out of step.
                "textDocumentSync": { "openClose": true, "change": 1, "save": true },
                "hoverProvider": true,
                "definitionProvider": true,
                "completionProvider": { "triggerCharacters": [" ", "=", "$", "{", ",", "."] },
                "renameProvider": { "prepareProvider": true },
                "codeActionProvider": {
                    "codeActionKinds": ["quickfix", actions::FIX_ALL],
                    "resolveProvider": true,
                },
                "workspace": { "workspaceFolders": { "supported": true, "changeNotifications": true } },
            },
            "serverInfo": { "name": "kraftlint", "version": env!("CARGO_PKG_VERSION") },
        })
    }

    fn note(&mut self, method: &str, params: Value) -> io::Result<()> {
        if self.state != State::Running {
            return Ok(());
        }
        match method {
            "initialized" => {
                self.open_folders()?;
                self.watch()
            }
            "textDocument/didOpen"
            | "textDocument/didChange"
            | "textDocument/didSave"
            | "textDocument/didClose" => match parsed::<About>(params) {
                Ok(about) => self.document(method, about),
                Err((_, why)) => self.tell(&format!("{method}: {why}")),
            },
            "workspace/didChangeWatchedFiles" => self.files_changed(&params),
            "workspace/didChangeConfiguration" => self.open_folders(),
            "workspace/didChangeWorkspaceFolders" => {
                let of = |list: &str| -> Vec<String> {
                    let all = params.pointer(&format!("/event/{list}")).and_then(Value::as_array);
                    let uris = all.into_iter().flatten().filter_map(|folder| folder.get("uri")?.as_str());
                    uris.filter_map(|uri| self.editor.name(&uri.into())).collect()
                };
                let (added, removed) = (of("added"), of("removed"));
                let is_removed = |root: &str| {
                    let path = if root == "." { &self.editor.home } else { root };
                    removed.iter().any(|name| name == path)
                };
                self.roots.retain(|root| !is_removed(root));
                self.roots.extend(added);
                self.open_folders()
            }
            _ => Ok(()),
        }
    }

    /// A document was opened, changed, saved or closed.
    fn document(&mut self, method: &str, about: About) -> io::Result<()> {
        let About { document: Document { uri, text }, changes } = about;
        let Some(name) = self.editor.name(&uri) else { return Ok(()) };
        self.is_stale = true;
        self.edited.insert(name.clone());
        match method {
            "textDocument/didOpen" => {
                // A file outside of the workspace is checked by itself.
                let is_known = self.folders.iter().any(|folder| folder.holds(&name));
                if !is_known && let Ok(input) = self.open(&name) {
                    self.roots.push(name.clone());
                    self.folders.push(CheckedFolder::new(&name, input));
                }
                let folder = self.folders.iter().find(|folder| folder.holds(&name));
                let disk = folder.map(|folder| folder.saved(&name)).unwrap_or_default();
                self.editor.open(&name, uri, text, disk);
            }
            "textDocument/didChange" => {
                if let Some(change) = changes.into_iter().next_back() {
                    self.editor.change(&name, change.text);
                }
            }
            "textDocument/didClose" => {
                self.editor.close(&name);
                self.roots.retain(|root| *root != name);
                self.folders.retain(|folder| folder.root != name);
            }
            _ if is_setting(&name) => return self.open_folders(),
            _ => self.is_saved = true,
        }
        Ok(())
    }

    /// Files have changed on the disk.
    fn files_changed(&mut self, params: &Value) -> io::Result<()> {
        /// The `type` of a change that neither creates nor deletes its file.
        const CHANGED: i64 = 2;
        for change in params.get("changes").and_then(Value::as_array).into_iter().flatten() {
            let name =
                change.get("uri").and_then(Value::as_str).and_then(|uri| self.editor.name(&uri.into()));
            let is_minded =
                |name: &String| is_setting(name) || self.folders.iter().any(|folder| folder.minds(name));
            let Some(name) = name.filter(is_minded) else { continue };
            if is_setting(&name) || change.get("type").is_none_or(|kind| kind != CHANGED) {
                return self.open_folders();
            }
            (self.is_stale, self.is_saved) = (true, true);
            self.edited.insert(name);
        }
        Ok(())
    }

    /// Reads the settings of all folders. One with a mistake keeps its old settings.
    fn open_folders(&mut self) -> io::Result<()> {
        self.is_stale = true;
        let mut failures = Vec::new();
        let mut old = std::mem::take(&mut self.folders);
        for root in &self.roots {
            let known = old.iter().position(|folder| folder.root == *root).map(|at| old.swap_remove(at));
            match (self.open(root), known) {
                (Ok(input), _) => self.folders.push(CheckedFolder::new(root, input)),
                (Err(why), known) => {
                    failures.push(why);
                    self.folders.extend(known);
                }
            }
        }
        failures.iter().try_for_each(|why| self.tell(why))
    }

    /// A relative `root` is in the first folder of the workspace. It must never be read from another one.
    fn open(&self, root: &str) -> Result<RunInput, String> {
        let home = &self.editor.home;
        if Path::new(root).is_relative()
            && let Err(why) = self.opener.enter(home)
        {
            return Err(format!("cannot enter the folder {home}, so its files are not checked: {why}"));
        }
        self.opener.open(root)
    }

    /// Asks the editor to tell of files that other programs change, such as git.
    fn watch(&mut self) -> io::Result<()> {
        if !self.editor.watches_files {
            return Ok(());
        }
        // A file of any name may be mounted, sourced or searched. In some editors, `*` does not match a leading dot.
        let watchers = ["**/*", "**/.*"].map(|pattern| json!({ "globPattern": pattern }));
        let method = "workspace/didChangeWatchedFiles";
        let registration =
            json!({ "id": "files", "method": method, "registerOptions": { "watchers": watchers } });
        let params = json!({ "registrations": [registration] });
        self.send(&message::call(Some(1), "client/registerCapability", params))
    }

    /// Checks what has changed.
    fn check(&mut self) -> io::Result<()> {
        self.is_stale = false;
        let (started, edited) = (Instant::now(), std::mem::take(&mut self.edited));
        self.folders.iter_mut().for_each(|folder| folder.check(&edited, &self.editor));
        self.took = started.elapsed();
        self.publish()
    }

    /// Sends the findings of the files in which they are not what the editor shows.
    fn publish(&mut self) -> io::Result<()> {
        let mut found: BTreeMap<&String, Vec<&Diagnostic>> =
            self.shown.keys().map(|name| (name, Vec::new())).collect();
        for (name, findings) in self.folders.iter().flat_map(CheckedFolder::findings) {
            let known = found.entry(name).or_default();
            // One folder may be inside another.
            let new: Vec<&Diagnostic> = findings.iter().filter(|finding| !known.contains(finding)).collect();
            known.extend(new);
        }
        found.retain(|name, now| !self.shown.get(*name).into_iter().flatten().eq(now.iter().copied()));
        let changed: Vec<(String, Vec<Diagnostic>)> =
            found.into_iter().map(|(name, now)| (name.clone(), now.into_iter().cloned().collect())).collect();
        for (name, diagnostics) in changed {
            let params = PublishDiagnosticsParams { uri: self.editor.uri(&name), version: None, diagnostics };
            message::write(self.output, &message::call(None, "textDocument/publishDiagnostics", &params))?;
            self.shown.insert(name, params.diagnostics);
        }
        Ok(())
    }

    /// Shows a sentence to the user.
    fn tell(&mut self, text: &str) -> io::Result<()> {
        let params = json!({ "type": 2, "message": format!("kraftlint: {text}") });
        self.send(&message::call(None, "window/showMessage", params))
    }

    fn send(&mut self, message: &Value) -> io::Result<()> {
        message::write(self.output, message)
    }
}

/// The message that tells the user of a crash.
///
/// # Errors
/// If `output` cannot be written.
pub(crate) fn crash(output: &mut dyn Write, why: &str) -> io::Result<()> {
    let text = format!(
        "kraftlint stopped because of an internal error: {why}. Your files were not changed. Restart the \
         language server, and please report this."
    );
    message::write(output, &message::call(None, "window/showMessage", json!({ "type": 1, "message": text })))
}

fn is_setting(name: &str) -> bool {
    // `extend` may name any TOML file.
    name.ends_with(".toml")
        || matches!(path::file_name(name), "kraftlint-baseline.json" | ".gitignore" | ".ignore")
}

fn parsed<T: DeserializeOwned>(params: Value) -> Result<T, (RpcErrorCode, String)> {
    serde_json::from_value(params).map_err(|why| (RpcErrorCode::InvalidParams, why.to_string()))
}
