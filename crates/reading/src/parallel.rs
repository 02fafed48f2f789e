//! Processes a list on all cores, if the list is long enough to be worth it.

use std::num::NonZero;
use std::panic::resume_unwind;
use std::sync::LazyLock;
use std::thread;

/// For fewer items, starting threads would take longer than it saves.
const FEWEST_FOR_THREADS: usize = 64;

/// The result of `work` for each item, in the same order.
pub fn map<T: Sync, R: Send>(items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    in_parts(items, |part| part.iter().map(&work).collect())
}

/// Gives each core a part of the items, and joins the results in the same order.
pub fn in_parts<T: Sync, R: Send>(items: &[T], work: impl Fn(&[T]) -> Vec<R> + Sync) -> Vec<R> {
    // Asking reads several files on Linux.
    static CORES: LazyLock<usize> = LazyLock::new(|| thread::available_parallelism().map_or(1, NonZero::get));
    let cores = if items.len() < FEWEST_FOR_THREADS { 1 } else { *CORES };
    if cores == 1 {
        return work(items);
    }
    let work = &work;
    thread::scope(|scope| {
        let mut parts = items.chunks(items.len().div_ceil(cores));
        let own = parts.next().unwrap_or_default();
        let threads: Vec<_> = parts.map(|part| scope.spawn(move || work(part))).collect();
        let mut all = work(own);
        all.extend(threads.into_iter().flat_map(|t| t.join().unwrap_or_else(|panic| resume_unwind(panic))));
        all
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn keeps_the_order() {
        for length in [0, 1, 63, 64, 65, 1000] {
            let numbers: Vec<usize> = (0..length).collect();
            assert_eq!(super::map(&numbers, |n| *n), numbers);
        }
    }
}
