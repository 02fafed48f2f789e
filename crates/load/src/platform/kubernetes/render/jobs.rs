//! Hands the jobs to the tools, within the budget of a run.

use super::copy::{MIB, weight};
use kraftlint_reading::source::render::{Job, Renderer};

/// All copies of one run together may be this large.
const MOST_COPIED: usize = 2000 * MIB;

/// The tools may print this much in one run.
const MOST_PRINTED: usize = 256 * MIB;

/// Each job has its own bytes, so jobs are only made until they are this large together.
const BATCH: usize = 32 * MIB;

/// A batch has at most this many jobs, since each may print much.
const MOST_IN_BATCH: usize = 32;

/// The manifests that a job gives, or why it failed.
pub(super) type RenderOutcome = Result<String, String>;

/// The tools, and how much they have got and printed so far.
pub(super) struct RenderTools<'r> {
    renderer: &'r dyn Renderer,
    copied: usize,
    printed: usize,
}

impl<'r> RenderTools<'r> {
    pub(super) fn new(renderer: &'r dyn Renderer) -> RenderTools<'r> {
        RenderTools { renderer, copied: 0, printed: 0 }
    }

    /// The outcome for each of the `wanted`. Its job is only made when its turn has come.
    pub(super) fn run<T>(&mut self, wanted: &[T], job: impl Fn(&T) -> Job) -> Vec<RenderOutcome> {
        let mut outcomes = Vec::new();
        let mut jobs = wanted.iter().map(job);
        while outcomes.len() < wanted.len() {
            if let Some(reason) = self.limit_met() {
                outcomes.resize(wanted.len(), Err(reason));
                break;
            }

            let batch = self.next_batch(&mut jobs);
            let mut done = self.renderer.render(&batch);
            done.resize(batch.len(), Err("the tool did not run".to_owned()));
            self.printed += done.iter().flatten().map(String::len).sum::<usize>();
            outcomes.extend(done);
        }
        outcomes
    }

    fn next_batch(&mut self, jobs: &mut impl Iterator<Item = Job>) -> Vec<Job> {
        let (mut batch, mut size) = (Vec::new(), 0);
        while size < BATCH && batch.len() < MOST_IN_BATCH {
            let Some(job) = jobs.next() else { break };
            size += job.files.values().map(|bytes| weight(bytes)).sum::<usize>();
            batch.push(job);
        }
        self.copied += size;
        batch
    }

    fn limit_met(&self) -> Option<String> {
        if self.copied > MOST_COPIED {
            return Some(format!(
                "this run has reached its limit of {} MiB of copied files",
                MOST_COPIED / MIB
            ));
        }
        if self.printed > MOST_PRINTED {
            return Some(format!(
                "this run has reached its limit of {} MiB of manifests",
                MOST_PRINTED / MIB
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

    /// Prints a number of bytes for each job, and notes the most jobs that it got at once.
    #[derive(Debug)]
    struct Printer(usize, AtomicUsize);

    impl Renderer for Printer {
        fn render(&self, jobs: &[Job]) -> Vec<RenderOutcome> {
            self.1.fetch_max(jobs.len(), Ordering::Relaxed);
            vec![Ok("x".repeat(self.0)); jobs.len()]
        }
    }

    fn job(size: &usize) -> Job {
        let files = [("a".to_owned(), vec![0; *size])].into();
        Job { call: Call::Kustomize { folder: ".".to_owned() }, files, is_repeat: false }
    }

    #[test]
    fn large_jobs_come_few_at_a_time_until_the_limit() {
        let printer = Printer(1, AtomicUsize::new(0));
        let outcomes = RenderTools::new(&printer).run(&[16 * MIB; 200], job);
        assert_eq!(printer.1.into_inner(), 2);
        assert_eq!(outcomes.iter().flatten().count(), 126);
        assert_eq!(
            outcomes[199],
            Err("this run has reached its limit of 2000 MiB of copied files".to_owned())
        );
    }

    #[test]
    fn the_budget_is_for_all_calls_of_a_run() {
        let printer = Printer(MIB, AtomicUsize::new(0));
        let mut tools = RenderTools::new(&printer);
        assert!(tools.run(&[1; 257], job).iter().all(Result::is_ok));
        assert_eq!(
            tools.run(&[1], job),
            [Err("this run has reached its limit of 256 MiB of manifests".to_owned())]
        );
    }
}
