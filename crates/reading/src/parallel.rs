//! Processes a slice on all cores, if it is long enough to be worth the threads.

use std::num::NonZero;
use std::panic::resume_unwind;
use std::sync::LazyLock;
use std::thread;

/// For fewer items, starting threads would take longer than it saves.
const MIN_ITEMS_FOR_THREADS: usize = 64;

/// The number of cores. It is cached, because the query reads several files on Linux.
static CORES: LazyLock<usize> = LazyLock::new(|| thread::available_parallelism().map_or(1, NonZero::get));

/// Returns the result of `work` for each item, in the order of the items.
pub fn map<T: Sync, R: Send>(items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    map_chunks(items, |chunk| chunk.iter().map(&work).collect())
}

/// Calls `work` on one chunk of the items for each core, and concatenates the results in the order of the chunks.
pub fn map_chunks<T: Sync, R: Send>(items: &[T], work: impl Fn(&[T]) -> Vec<R> + Sync) -> Vec<R> {
    let cores = if items.len() < MIN_ITEMS_FOR_THREADS { 1 } else { *CORES };
    if cores == 1 {
        return work(items);
    }

    let work = &work;
    thread::scope(|scope| {
        let mut chunks = items.chunks(items.len().div_ceil(cores));
        let first_chunk = chunks.next().unwrap_or_default();
        let workers: Vec<_> = chunks.map(|chunk| scope.spawn(move || work(chunk))).collect();

        // The calling thread processes the first chunk itself.
        let mut results = work(first_chunk);
        for worker in workers {
            results.extend(worker.join().unwrap_or_else(|panic| resume_unwind(panic)));
        }
        results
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
