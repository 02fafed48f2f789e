//! Says how far a long group of tests is.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

/// The longest time without output.
const PAUSE: Duration = Duration::from_secs(10);

/// The tests of the current group that have begun. libtest-mimic does not tell.
static BEGUN: AtomicUsize = AtomicUsize::new(0);

pub(super) fn count_a_test() {
    BEGUN.fetch_add(1, Ordering::Relaxed);
}

/// Calls `run`, which runs the `total` tests of `group`, and prints a line now and then.
pub(crate) fn during<T>(group: &str, total: usize, run: impl FnOnce() -> T) -> T {
    BEGUN.store(0, Ordering::Relaxed);
    let (running, ended) = mpsc::channel::<()>();

    thread::scope(|scope| {
        scope.spawn(move || {
            while ended.recv_timeout(PAUSE) == Err(RecvTimeoutError::Timeout) {
                println!("{group:<16} {:>5} of {total:>5} ...", BEGUN.load(Ordering::Relaxed));
            }
        });

        let result = run();
        drop(running);
        result
    })
}
