//! The plan for one edit of a few files.

use std::fs;

use crate::harness::support::folders::empty;
use crate::harness::support::{case, run};

pub(super) const NO_RESTART: &str = "Verdict: no restart 1.";
pub(super) const ROLL: &str = "Verdict: rolling restart 1.";

#[derive(Clone)]
pub(super) struct Files {
    test: &'static str,
    all: Vec<(&'static str, String)>,
}

impl Files {
    pub(super) fn new(test: &'static str, name: &'static str, text: &str) -> Files {
        Files { test, all: vec![(name, text.to_owned())] }
    }

    /// The earlier revision of a file in a case.
    pub(super) fn of_case(test: &'static str, folder: &str, name: &'static str) -> Files {
        let file = case::root().join("testcases/rules").join(folder).join("before").join(name);
        Files::new(test, name, &fs::read_to_string(file).unwrap())
    }

    pub(super) fn and(&self, name: &'static str, text: &str) -> Files {
        let mut files = self.clone();
        files.all.push((name, text.to_owned()));
        files
    }

    pub(super) fn with(&self, old: &str, new: &str) -> Files {
        assert!(self.all.iter().any(|(_, text)| text.contains(old)), "no file has {old}");
        Files {
            test: self.test,
            all: self.all.iter().map(|(name, text)| (*name, text.replace(old, new))).collect(),
        }
    }

    /// The text of the plan, in one line.
    pub(super) fn plan(&self, old: &str, new: &str) -> String {
        let folder = empty(&format!("review-{}", self.test));
        // The repository around it ignores these files.
        super::git(&folder, &["init", "--quiet"]);
        for (side, files) in [("before", self), ("after", &self.with(old, new))] {
            for (name, text) in &files.all {
                run::write(&folder, format!("{side}/{name}"), text);
            }
        }

        let plan = run::run(&folder, &["changes", "--before", "before", "after"]).out;
        Vec::from_iter(plan.split_whitespace()).join(" ")
    }
}
