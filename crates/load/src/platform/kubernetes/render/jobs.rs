//! Runs Helm and Kustomize jobs in batches, within limits on the bytes that one run of kraftlint copies and gets back.

use super::copy::{MIB, size_on_disk};
use kraftlint_reading::source::render::{Job, Renderer};

/// The maximum total size of the files that are copied for all jobs.
const MAX_COPIED_BYTES: usize = 2000 * MIB;

/// The maximum total size of the manifests that all jobs print.
const MAX_PRINTED_BYTES: usize = 256 * MIB;

/// A batch is full once its files reach this size, because each job holds a copy of its files in memory.
const FULL_BATCH_BYTES: usize = 32 * MIB;

/// The maximum number of jobs in a batch, because even a small job may print a large output.
const MAX_JOBS_PER_BATCH: usize = 32;

/// The manifests that a job printed, or the reason why it failed.
pub(super) type RenderOutcome = Result<String, String>;

/// A [`Renderer`], with the number of bytes that its jobs have used so far.
pub(super) struct RenderTools<'r> {
    renderer: &'r dyn Renderer,
    copied_bytes: usize,
    printed_bytes: usize,
}

impl<'r> RenderTools<'r> {
    pub(super) fn new(renderer: &'r dyn Renderer) -> RenderTools<'r> {
        RenderTools { renderer, copied_bytes: 0, printed_bytes: 0 }
    }

    /// Returns the outcome of each of the `requests`, in order. Jobs are built one batch at a time, and fail once a limit is exceeded.
    pub(super) fn run<T>(&mut self, requests: &[T], build_job: impl Fn(&T) -> Job) -> Vec<RenderOutcome> {
        let mut outcomes = Vec::new();
        let mut jobs = requests.iter().map(build_job);
        while outcomes.len() < requests.len() {
            if let Some(reason) = self.exceeded_limit() {
                outcomes.resize(requests.len(), Err(reason));
                break;
            }

            let batch = self.next_batch(&mut jobs);
            let mut batch_outcomes = self.renderer.render(&batch);
            batch_outcomes.resize(batch.len(), Err("the tool did not run".to_owned()));
            self.printed_bytes += batch_outcomes.iter().flatten().map(String::len).sum::<usize>();
            outcomes.extend(batch_outcomes);
        }
        outcomes
    }

    /// Takes jobs until the batch is full, and adds the size of their files to `copied_bytes`.
    fn next_batch(&mut self, jobs: &mut impl Iterator<Item = Job>) -> Vec<Job> {
        let (mut batch, mut size) = (Vec::new(), 0);
        while size < FULL_BATCH_BYTES && batch.len() < MAX_JOBS_PER_BATCH {
            let Some(job) = jobs.next() else { break };
            size += job.files.values().map(|bytes| size_on_disk(bytes)).sum::<usize>();
            batch.push(job);
        }
        self.copied_bytes += size;
        batch
    }

    /// Returns the error message for the remaining jobs if a limit has been exceeded.
    fn exceeded_limit(&self) -> Option<String> {
        if self.copied_bytes > MAX_COPIED_BYTES {
            return Some(format!(
                "this run has reached its limit of {} MiB of copied files",
                MAX_COPIED_BYTES / MIB
            ));
        }
        if self.printed_bytes > MAX_PRINTED_BYTES {
            return Some(format!(
                "this run has reached its limit of {} MiB of manifests",
                MAX_PRINTED_BYTES / MIB
            ));
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::render::Call;
    use std::sync::atomic::{AtomicUsize, Ordering};

    /// A renderer that prints `output_size` bytes for each job.
    #[derive(Debug)]
    struct Printer {
        output_size: usize,
        largest_batch: AtomicUsize,
    }

    impl Renderer for Printer {
        fn render(&self, jobs: &[Job]) -> Vec<RenderOutcome> {
            self.largest_batch.fetch_max(jobs.len(), Ordering::Relaxed);
            vec![Ok("x".repeat(self.output_size)); jobs.len()]
        }
    }

    fn job_of_size(size: &usize) -> Job {
        let files = [("a".to_owned(), vec![0; *size])].into();
        Job { call: Call::Kustomize { folder: ".".to_owned() }, files, is_repeat: false }
    }

    #[test]
    fn large_jobs_come_few_at_a_time_until_the_limit() {
        let printer = Printer { output_size: 1, largest_batch: AtomicUsize::new(0) };
        let outcomes = RenderTools::new(&printer).run(&[16 * MIB; 200], job_of_size);
        assert_eq!(printer.largest_batch.into_inner(), 2);
        assert_eq!(outcomes.iter().flatten().count(), 126);
        assert_eq!(
            outcomes[199],
            Err("this run has reached its limit of 2000 MiB of copied files".to_owned())
        );
    }

    #[test]
    fn the_budget_is_for_all_calls_of_a_run() {
        let printer = Printer { output_size: MIB, largest_batch: AtomicUsize::new(0) };
        let mut tools = RenderTools::new(&printer);
        assert!(tools.run(&[1; 257], job_of_size).iter().all(Result::is_ok));
        assert_eq!(
            tools.run(&[1], job_of_size),
            [Err("this run has reached its limit of 256 MiB of manifests".to_owned())]
        );
    }
}
