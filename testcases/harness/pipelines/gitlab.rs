//! The scripts of the jobs in `dist/gitlab-ci.yml`.

use serde_yaml::Value;

use super::{CLUSTER, NEW_VOLUME, Runner, definition, pairs};
use crate::harness::run::{self, Ran};
use crate::harness::{Complaints, Test};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("GitLab gets a report", report),
    ("GitLab gets a plan that agrees with the result", plan),
    ("GitLab keeps the history of its clone", history),
];

const CHANGES: &str = ".kraftlint-changes";

/// The job, with the keys that it inherits.
fn job(name: &str) -> Value {
    let own = definition("dist/gitlab-ci.yml")[name].clone();
    let Some(parent) = own["extends"].as_str() else { return own };

    let mut merged = job(parent);
    merged.as_mapping_mut().unwrap().extend(own.as_mapping().unwrap().clone());
    merged
}

/// Runs the job for a merge request from `change` into `main`.
fn start(runner: &Runner, name: &str, variables: &[(&str, &str)]) -> Ran {
    let job = job(name);
    let lines = ["before_script", "script"].iter().flat_map(|key| job[key].as_sequence().unwrap());
    let lines: Vec<&str> = lines.map(|line| line.as_str().unwrap()).collect();

    let mut command = runner.bash("clone", &lines.join("\n"));
    command.env("CI_MERGE_REQUEST_DIFF_BASE_SHA", runner.ask("origin", "git rev-parse main"));
    command.env("KRAFTLINT_REPOSITORY", &runner.home);
    command.envs(pairs(&job["variables"])).envs(variables.iter().copied());
    run::finish(&mut command)
}

fn artifact(runner: &Runner, path: &Value) -> String {
    runner.read(&format!("clone/{}", path.as_str().unwrap()))
}

fn report(c: &mut Complaints) {
    let runner = Runner::new("gitlab report", CLUSTER, "");
    let path = &job("kraftlint")["artifacts"]["reports"]["codequality"];

    c.equal("exit code", &1, &start(&runner, "kraftlint", &[]).code);
    c.has(&artifact(&runner, path), &["KL130", "\"host3/compose.yml\""]);

    let variables = [("KRAFTLINT_PATHS", "host1 host2"), ("KRAFTLINT_ARGS", "--select KL130")];
    c.equal("exit code without host3", &0, &start(&runner, "kraftlint", &variables).code);
    c.lacks(&artifact(&runner, path), &["KL130"]);
}

fn plan(c: &mut Complaints) {
    let runner = Runner::new("gitlab plan", CLUSTER, NEW_VOLUME);
    let path = &job(CHANGES)["artifacts"]["paths"][0];

    let ran = start(&runner, CHANGES, &[]);
    c.equal("exit code", &1, &ran.code);
    for text in [ran.out, artifact(&runner, path)] {
        c.has(&text, &["KL952", "manual steps first"]);
    }

    for variable in [("KRAFTLINT_PATHS", "host2 host3"), ("KRAFTLINT_ARGS", "--exclude host1")] {
        c.equal(&format!("exit code with {variable:?}"), &0, &start(&runner, CHANGES, &[variable]).code);
        c.has(&artifact(&runner, path), &["nothing to do"]);
        c.lacks(&artifact(&runner, path), &["KL952"]);
    }
}

fn history(c: &mut Complaints) {
    let runner = Runner::new("gitlab history", CLUSTER, NEW_VOLUME);
    runner.ask("clone", "git fetch --quiet --unshallow");

    c.equal("exit code", &1, &start(&runner, CHANGES, &[]).code);
    c.equal("is shallow", &"false", &&*runner.ask("clone", "git rev-parse --is-shallow-repository"));
}
