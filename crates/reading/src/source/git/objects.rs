//! The contents of the objects of one repository.

use std::fmt;
use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};

use crate::hash::HashMap;
use crate::source::{ReadError, SIZE_LIMIT};

/// So many ids fit into any pipe, so writing them never waits for git, which may be waiting for us to read.
const IDS_AT_ONCE: usize = 60;

/// The answer for an object that git does not give in full: the clone lacks it, or git has ended.
fn not_given() -> ReadError {
    ReadError::Other("git cannot read it".to_owned())
}

/// `git cat-file --batch`: ids in, contents out.
pub(super) struct CatFile {
    git: Command,
    /// In a partial clone, an older git ends at the first object that is missing. The next request starts another.
    running: Option<Running>,
    /// The answers that were read ahead, until they are asked for.
    ready: HashMap<String, Result<Vec<u8>, ReadError>>,
}

impl fmt::Debug for CatFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("CatFile").finish_non_exhaustive()
    }
}

impl CatFile {
    pub(super) fn new(mut git: Command) -> CatFile {
        git.args(["cat-file", "--batch"]).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
        CatFile { git, running: None, ready: HashMap::default() }
    }

    /// The whole content of the object `id`.
    pub(super) fn read(&mut self, id: &str) -> Result<Vec<u8>, ReadError> {
        if !self.ready.contains_key(id) {
            self.read_ahead(&[id]);
        }
        self.ready.remove(id).unwrap_or_else(|| Err(not_given()))
    }

    /// Asks for many objects at once, which is quicker than waiting for each. If git ends, the rest are asked for when they are read.
    pub(super) fn read_ahead(&mut self, ids: &[&str]) {
        for ids in ids.chunks(IDS_AT_ONCE) {
            self.running = self.ask(ids).ok();
        }
    }

    /// Returns the process if it can take another request.
    fn ask(&mut self, ids: &[&str]) -> io::Result<Running> {
        let mut git = match self.running.take() {
            Some(running) => running,
            None => Running::start(&mut self.git)?,
        };
        git.ask.write_all((ids.join("\n") + "\n").as_bytes())?;
        for id in ids {
            self.ready.insert((*id).to_owned(), git.answer_for(id)?);
        }
        Ok(git)
    }
}

struct Running {
    child: Child,
    ask: ChildStdin,
    answer: BufReader<ChildStdout>,
}

impl Drop for Running {
    fn drop(&mut self) {
        // It may already have exited, which is fine.
        _ = self.child.kill();
        _ = self.child.wait();
    }
}

impl Running {
    fn start(git: &mut Command) -> io::Result<Running> {
        let mut child = git.spawn()?;
        let (ask, answer) = child.stdin.take().zip(child.stdout.take()).ok_or(io::ErrorKind::BrokenPipe)?;
        Ok(Running { child, ask, answer: BufReader::new(answer) })
    }

    /// Reads `ID blob SIZE` with the content and a line end, or `ID missing`.
    fn answer_for(&mut self, id: &str) -> io::Result<Result<Vec<u8>, ReadError>> {
        let mut head = String::new();
        self.answer.read_line(&mut head)?;
        let size: u64 = match *Vec::from_iter(head.split_whitespace()) {
            [own, "missing"] if own == id => return Ok(Err(not_given())),
            [own, "blob", size] if own == id => size.parse().map_err(io::Error::other)?,
            _ => return Err(io::ErrorKind::InvalidData.into()),
        };

        let mut content = Vec::new();
        let mut body = (&mut self.answer).take(size);
        if size > SIZE_LIMIT {
            io::copy(&mut body, &mut io::sink())?;
        } else {
            body.read_to_end(&mut content)?;
        }
        // If git has ended in the middle of the content, this fails.
        self.answer.read_exact(&mut [0])?;
        Ok(if size > SIZE_LIMIT { Err(ReadError::TooLarge(size)) } else { Ok(content) })
    }
}
