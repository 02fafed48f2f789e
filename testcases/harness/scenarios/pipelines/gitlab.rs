//! The scripts of the jobs in `dist/gitlab-ci.yml`.

use std::collections::BTreeMap;

use serde_yaml::Value;

use super::{CLUSTER, NEW_VOLUME, Runner, definition, pairs};
use crate::harness::support::run::{self, Ran};
use crate::harness::support::{Complaints, Test};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("GitLab gets a report", report),
    ("GitLab gets a plan that agrees with the result", plan),
    ("GitLab keeps the history of its clone", history),
    ("GitLab builds each revision once", cache),
    ("GitLab uses the program of its image", own_image),
    ("GitLab compares merged results with the target", merged_results),
    ("GitLab starts no pipeline that only has our jobs", no_rules),
    ("GitLab compares a branch with its merge base", branch_pipeline),
    ("GitLab compares nothing on the default branch or a tag", nothing_to_compare),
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
    let base = runner.ask("origin", "git rev-parse main");
    // Any repository will do for that of kraftlint.
    let repository = runner.home.join("origin");
    let given =
        [("CI_MERGE_REQUEST_DIFF_BASE_SHA", &*base), ("KRAFTLINT_REPOSITORY", repository.to_str().unwrap())];
    run_job(runner, &job(name), &[&given, variables].concat())
}

/// Restores the job's cache, runs its scripts in the clone, and saves the cache if GitLab would.
pub(super) fn run_job(runner: &Runner, job: &Value, given: &[(&str, &str)]) -> Ran {
    let variables: BTreeMap<&str, &str> = pairs(&job["variables"]).chain(given.iter().copied()).collect();
    let shell = |script: &str| run::finish(runner.bash("clone", script).envs(&variables));

    let cache = &job["cache"];
    let key = shell(&format!("printf %s {}", cache["key"].as_str().unwrap())).out;
    let path = cache["paths"][0].as_str().unwrap();
    runner.restore(&key, path);

    let lines = ["before_script", "script"].iter().filter_map(|key| job[key].as_sequence()).flatten();
    let lines: Vec<&str> = lines.map(|line| line.as_str().unwrap()).collect();
    let ran = shell(&lines.join("\n"));

    let is_saved = ran.code == 0 || cache["when"] == "always";
    if is_saved && runner.home.join("clone").join(path).exists() {
        runner.save(&key, path);
    }
    ran
}

pub(super) fn artifact(runner: &Runner, path: &Value) -> String {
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

fn cache(c: &mut Complaints) {
    let runner = Runner::new("gitlab cache", CLUSTER, NEW_VOLUME);
    let mut expect_builds = |name: &str, revision: &str, builds: usize| {
        runner.check_out("change", 1);
        let ran = start(&runner, name, &[("KRAFTLINT_REVISION", revision)]);
        let what = format!("exit code and builds of {name} at {revision:?}");
        c.equal(&what, &(1, builds), &(ran.code, runner.builds().len()));
    };

    expect_builds("kraftlint", "abc123", 1);
    expect_builds("kraftlint", "abc123", 1);
    expect_builds(CHANGES, "abc123", 1);
    expect_builds("kraftlint", "def456", 2);

    // Without a revision, it follows the newest commit.
    expect_builds("kraftlint", "", 3);
    expect_builds("kraftlint", "", 3);
    runner.ask("origin", "git commit --quiet --allow-empty --message newer");
    expect_builds("kraftlint", "", 4);
}

fn own_image(c: &mut Complaints) {
    let runner = Runner::new("gitlab image", CLUSTER, "");
    runner.ask(".", r#"ln -s "$BUILT" bin/kraftlint"#);

    let ran = start(&runner, "kraftlint", &[("KRAFTLINT_REPOSITORY", "")]);
    c.has(&ran.out, &["KL130"]);
    c.equal("builds", &0, &runner.builds().len());
}

fn merged_results(c: &mut Complaints) {
    let runner = Runner::new("gitlab merged results", CLUSTER, NEW_VOLUME);
    // The target already has the new volume.
    let target = runner.ask("origin", "git rev-parse change");

    let ran = start(&runner, CHANGES, &[("CI_MERGE_REQUEST_TARGET_BRANCH_SHA", &target)]);
    c.equal("exit code", &0, &ran.code);
}

fn history(c: &mut Complaints) {
    let runner = Runner::new("gitlab history", CLUSTER, NEW_VOLUME);
    runner.ask("clone", "git fetch --quiet --unshallow");

    c.equal("exit code", &1, &start(&runner, CHANGES, &[]).code);
    c.equal("is shallow", &"false", &&*runner.ask("clone", "git rev-parse --is-shallow-repository"));
}

/// A job with `rules` can start a merge request pipeline by itself, which then decides the merge in place of the team's tests.
fn no_rules(c: &mut Complaints) {
    let template = definition("dist/gitlab-ci.yml");
    c.check(template["workflow"].is_null(), || "the template has a `workflow`".to_owned());
    for name in ["kraftlint", CHANGES] {
        for key in ["rules", "only", "except"] {
            c.check(job(name)[key].is_null(), || format!("{name} has `{key}`"));
        }
    }
}

/// Runs the job for changes outside a merge request, in a shallow clone of `reference`.
fn start_on_push(runner: &Runner, variable: &str, reference: &str) -> Ran {
    runner.check_out(reference, 1);
    let given =
        [("CI_MERGE_REQUEST_DIFF_BASE_SHA", ""), ("CI_DEFAULT_BRANCH", "main"), (variable, reference)];
    start(runner, CHANGES, &given)
}

fn branch_pipeline(c: &mut Complaints) {
    let runner = Runner::new("gitlab branch", CLUSTER, NEW_VOLUME);
    let script = "git commit --quiet --allow-empty --message later
        git checkout --quiet -b harmless main
        git commit --quiet --allow-empty --message nothing
        git checkout --quiet main
        sed -i s/data:/other:/ host2/compose.yml
        git commit --quiet --all --message 'main moves on'";
    runner.ask("origin", script);

    let ran = start_on_push(&runner, "CI_COMMIT_BRANCH", "change");
    c.equal("exit code", &1, &ran.code);
    c.has(&ran.out, &["KL952"]);

    let ran = start_on_push(&runner, "CI_COMMIT_BRANCH", "harmless");
    c.equal("exit code of a harmless branch", &0, &ran.code);
    c.has(&ran.out, &["nothing to do"]);
}

fn nothing_to_compare(c: &mut Complaints) {
    let runner = Runner::new("gitlab default branch", CLUSTER, NEW_VOLUME);
    for (variable, reference) in [("CI_COMMIT_BRANCH", "main"), ("CI_COMMIT_TAG", "v1")] {
        let ran = start_on_push(&runner, variable, reference);
        c.equal(&format!("exit code for {reference}"), &0, &ran.code);
        c.has(&ran.out, &["Nothing was compared"]);
    }
}
