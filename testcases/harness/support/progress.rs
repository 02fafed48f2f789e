//! Says how far a long group of tests is, and counts those that it skips.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

/// The longest time without output.
const PAUSE: Duration = Duration::from_secs(10);

/// The tests of the current group that have ended. libtest-mimic does not tell.
static ENDED: AtomicUsize = AtomicUsize::new(0);

pub(crate) fn count_a_test() {
    ENDED.fetch_add(1, Ordering::Relaxed);
}

/// The number of skipped tests for each reason. libtest-mimic only gives their sum.
static SKIPS: Mutex<BTreeMap<String, usize>> = Mutex::new(BTreeMap::new());

pub(crate) fn count_a_skip(reason: &str) {
    *SKIPS.lock().unwrap().entry(reason.to_owned()).or_default() += 1;
}

/// The skips since the last call.
pub(crate) fn take_skips() -> BTreeMap<String, usize> {
    std::mem::take(&mut SKIPS.lock().unwrap())
}

/// Calls `run`, which runs the `total` tests of `group`, and prints a line now and then.
pub(crate) fn during<T>(group: &str, total: usize, run: impl FnOnce() -> T) -> T {
    ENDED.store(0, Ordering::Relaxed);
    let (running, ended) = mpsc::channel::<()>();

    thread::scope(|scope| {
        scope.spawn(move || {
            while ended.recv_timeout(PAUSE) == Err(RecvTimeoutError::Timeout) {
                println!("{group:<16} {:>5} of {total:>5} ...", ENDED.load(Ordering::Relaxed));
            }
        });

        let result = run();
        drop(running);
        result
    })
}
