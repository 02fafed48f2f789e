//! Reads the contents of git objects through a long-running `git cat-file --batch`.

use std::fmt;
use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};

use crate::hash::HashMap;
use crate::source::{ReadError, SIZE_LIMIT};

/// The number of ids in one request. They fit into any pipe buffer, so the write cannot block while git waits for its output to be read.
const IDS_PER_REQUEST: usize = 60;

/// The content of an object, or the reason why it is not available.
type ObjectContent = Result<Vec<u8>, ReadError>;

/// A reader for the objects of one repository. git is started on first use.
pub(super) struct CatFile {
    command: Command,
    /// The running git, if any. In a partial clone, an older git exits at the first missing object, and the next request restarts it.
    process: Option<BatchProcess>,
    /// The objects that were read ahead, by id. Each is removed when it is read.
    prefetched: HashMap<String, ObjectContent>,
}

impl fmt::Debug for CatFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("CatFile").finish_non_exhaustive()
    }
}

impl CatFile {
    /// Creates a reader from a git `command` that has no subcommand yet.
    pub(super) fn new(mut command: Command) -> CatFile {
        command
            .args(["cat-file", "--batch"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null());
        CatFile { command, process: None, prefetched: HashMap::default() }
    }

    /// Returns the content of the object `id`.
    pub(super) fn read(&mut self, id: &str) -> ObjectContent {
        if !self.prefetched.contains_key(id) {
            self.read_ahead(&[id]);
        }
        self.prefetched.remove(id).unwrap_or_else(|| Err(unavailable_object_error()))
    }

    /// Requests many objects at once, which is quicker than waiting for each.
    ///
    /// If git exits early, the remaining objects are requested again when they are read.
    pub(super) fn read_ahead(&mut self, ids: &[&str]) {
        for batch in ids.chunks(IDS_PER_REQUEST) {
            self.process = self.request(batch).ok();
        }
    }

    /// Stores the objects `ids` in `prefetched`, and returns the process for the next request. On an error, the process is ended.
    fn request(&mut self, ids: &[&str]) -> io::Result<BatchProcess> {
        let mut process = match self.process.take() {
            Some(process) => process,
            None => BatchProcess::start(&mut self.command)?,
        };
        process.stdin.write_all((ids.join("\n") + "\n").as_bytes())?;
        for id in ids {
            self.prefetched.insert((*id).to_owned(), process.read_response(id)?);
        }
        Ok(process)
    }
}

/// A running `git cat-file --batch`, which is killed on drop.
struct BatchProcess {
    child: Child,
    stdin: ChildStdin,
    stdout: BufReader<ChildStdout>,
}

impl BatchProcess {
    fn start(command: &mut Command) -> io::Result<BatchProcess> {
        let mut child = command.spawn()?;
        let (stdin, stdout) = child.stdin.take().zip(child.stdout.take()).ok_or(io::ErrorKind::BrokenPipe)?;
        Ok(BatchProcess { child, stdin, stdout: BufReader::new(stdout) })
    }

    /// Reads the response for `id`: either `ID blob SIZE` followed by the content and a line end, or `ID missing`.
    ///
    /// The outer error means that the process cannot be used any more. The inner error only concerns this object.
    fn read_response(&mut self, id: &str) -> io::Result<ObjectContent> {
        let mut header = String::new();
        self.stdout.read_line(&mut header)?;
        let fields: Vec<&str> = header.split_whitespace().collect();
        let size: u64 = match *fields {
            [response_id, "missing"] if response_id == id => return Ok(Err(unavailable_object_error())),
            [response_id, "blob", size] if response_id == id => size.parse().map_err(io::Error::other)?,
            _ => return Err(io::ErrorKind::InvalidData.into()),
        };

        let mut body = (&mut self.stdout).take(size);
        let content = if size > SIZE_LIMIT {
            io::copy(&mut body, &mut io::sink())?;
            Err(ReadError::TooLarge(size))
        } else {
            let mut bytes = Vec::new();
            body.read_to_end(&mut bytes)?;
            Ok(bytes)
        };

        // Reading the final line end fails if git has exited in the middle of the content.
        self.stdout.read_exact(&mut [0])?;
        Ok(content)
    }
}

impl Drop for BatchProcess {
    fn drop(&mut self) {
        // The process may already have exited, which is fine.
        _ = self.child.kill();
        _ = self.child.wait();
    }
}

/// Returns the error for an object that the clone lacks, or that git did not print in full.
fn unavailable_object_error() -> ReadError {
    ReadError::Other("git cannot read it".to_owned())
}
