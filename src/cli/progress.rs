//! A progress line for long runs. It is shown only if standard error is a terminal, and disappears at the end.

use std::io::{self, IsTerminal as _, Write as _};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

/// Shorter runs show no progress.
const LONG: Duration = Duration::from_secs(1);

/// How often the line is updated.
const STEP: Duration = Duration::from_millis(200);

/// Shows how far the run is, until it is dropped.
pub(super) struct ProgressLine(Option<(Sender<()>, JoinHandle<()>)>);

impl ProgressLine {
    /// Starts to watch `read`, the number of files that were read, unless it would not be seen.
    pub(super) fn start(read: &Arc<AtomicUsize>, is_quiet: bool) -> ProgressLine {
        if is_quiet || !io::stderr().is_terminal() {
            return ProgressLine(None);
        }
        let (stop, stopped) = mpsc::channel();
        let (read, start) = (Arc::clone(read), Instant::now());
        let show = move || {
            let mut wait = LONG;
            while stopped.recv_timeout(wait) == Err(RecvTimeoutError::Timeout) {
                wait = STEP;
                let (files, seconds) = (read.load(Ordering::Relaxed), start.elapsed().as_secs());
                _ = write!(io::stderr(), "\r\x1b[Kkraftlint: {files} files read, {seconds} s");
            }
            if wait == STEP {
                _ = write!(io::stderr(), "\r\x1b[K");
            }
        };
        // Without a thread there is no progress line, but everything else works.
        let thread = std::thread::Builder::new().spawn(show).ok();
        ProgressLine(thread.map(|thread| (stop, thread)))
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        if let Some((stop, thread)) = self.0.take() {
            drop(stop);
            // The line is gone when the thread is.
            _ = thread.join();
        }
    }
}
