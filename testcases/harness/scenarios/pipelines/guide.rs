//! The workflows of `docs/src/ci.md`, as it prints them. Every run gets a new machine, and `main` has old errors.

use std::fs;

use serde_yaml::Value;

use super::github::{Event, Job};
use super::gitlab::{artifact, run_job};
use super::{CLUSTER, NEW_VOLUME, Runner};
use crate::harness::scenarios::adoption::hooks::compose;
use crate::harness::support::run::{self, Ran};
use crate::harness::support::{Complaints, Test, case};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("the guide's minimal job", minimal_job),
    ("the guide's workflow for GitHub", |c| on_github("workflow", &workflow(COMMIT), c)),
    ("the guide's workflow with the action", |c| on_github("action", &workflow_with_action(), c)),
    ("the guide's workflow for GitHub builds a new revision", new_revision_on_github),
    ("with strict, the guide's pipelines fail on an uncertain plan", uncertain_plan),
    ("the guide's pipelines pass in the middle of an upgrade", upgrade),
    ("the guide's comment has the plan", comment),
    ("the guide's pipeline for GitLab", on_gitlab),
    ("the guide's pipeline for GitLab builds a new revision", new_revision_on_gitlab),
];

const COMMIT: &str = "abc123";
const NEWER_COMMIT: &str = "def456";

/// The first YAML block below a heading, with a revision filled in.
fn printed(heading: &str, revision: &str) -> Value {
    let guide = fs::read_to_string(case::root().join("docs/src/ci.md")).unwrap();
    let (_, section) = guide.split_once(&format!("# {heading}\n")).unwrap();
    let (_, rest) = section.split_once("```yaml\n").unwrap();
    let (block, _) = rest.split_once("```").unwrap();
    serde_yaml::from_str(&block.replace(": COMMIT", &format!(": {revision}"))).unwrap()
}

/// The branch `change` loses data in its first commit of two, and `harmless` does not. Each has a merge into `main`, such as `merged-change`.
fn repository(name: &str) -> Runner {
    let runner = Runner::with_folder(&format!("guide {name}"), "deploy/kafka", CLUSTER, NEW_VOLUME);
    let script = "git commit --quiet --allow-empty --message later
        git checkout --quiet -b harmless main
        echo '# A comment.' >>deploy/kafka/host2/compose.yml
        git commit --quiet --all --message comment
        for branch in change harmless; do
            git checkout --quiet -b merged-$branch main
            git merge --quiet --no-ff --message merge $branch
        done";
    runner.ask("origin", script);
    runner
}

fn built_in_turn(runner: &Runner, revisions: &[&str], c: &mut Complaints) {
    let builds = runner.builds();
    c.equal("builds", &revisions.len(), &builds.len());
    for (build, revision) in builds.iter().zip(revisions) {
        c.has(build, &["install --locked", &format!("--rev {revision}")]);
    }
}

fn workflow(revision: &str) -> Value {
    printed("GitHub Actions", revision)
}

/// The action replaces all steps after the checkout.
fn workflow_with_action() -> Value {
    let mut workflow = workflow(COMMIT);
    let steps = workflow["jobs"]["kraftlint"]["steps"].as_sequence_mut().unwrap();
    steps.truncate(1);
    steps.push(printed("The action", COMMIT)[0].clone());
    workflow
}

fn start_on_github(runner: &Runner, workflow: &Value, event: &Event) -> Job {
    let mut job = Job::start(runner, event);
    job.run_workflow(runner, workflow);
    job
}

fn minimal_job(c: &mut Complaints) {
    let runner = repository("minimal");
    let job = start_on_github(&runner, &printed("A minimal job", COMMIT), &Event::PUSH);
    c.equal("exit code", &1, &job.code);
    c.has(&job.log, &["title=KL130", "file=deploy/kafka/host3/compose.yml,"]);
}

fn on_github(name: &str, workflow: &Value, c: &mut Complaints) {
    let runner = repository(name);
    let (zeros, gone) = ("0".repeat(40), "1".repeat(40));
    let earlier = runner.ask("origin", "git rev-parse main");

    let pushes = [
        Event { before: &zeros, ..Event::PUSH },
        Event { reference: "merged-harmless", before: &earlier, ..Event::PUSH },
        Event { before: &gone, is_forced: true, ..Event::PUSH },
        Event { reference: "v1", before: &zeros, ..Event::PUSH },
    ];
    for push in &pushes {
        let job = start_on_github(&runner, workflow, push);
        c.equal(&format!("exit code for a push of {}", push.reference), &1, &job.code);
        c.has(&job.log, &["title=KL130", "file=deploy/kafka/host3/compose.yml,"]);
    }

    let job =
        start_on_github(&runner, workflow, &Event { reference: "merged-change", ..Event::PULL_REQUEST });
    job.is_stopped_by("KL952", c);
    c.lacks(&job.log, &["KL130"]);

    let job =
        start_on_github(&runner, workflow, &Event { reference: "merged-harmless", ..Event::PULL_REQUEST });
    c.check(job.code == 0, || format!("a harmless pull request fails:\n{}", job.log));
    c.has(&job.summary, &["nothing to do"]);

    // The first run has failed, and still filled the cache.
    c.equal("builds", &1, &runner.builds().len());
}

fn new_revision_on_github(c: &mut Complaints) {
    let runner = repository("github revision");
    for revision in [COMMIT, NEWER_COMMIT, NEWER_COMMIT] {
        start_on_github(&runner, &workflow(revision), &Event::PUSH);
    }
    built_in_turn(&runner, &[COMMIT, NEWER_COMMIT], c);
}

fn comment(c: &mut Complaints) {
    let runner = repository("comment");
    runner.check_out("merged-change", 2);
    let step = printed("A comment on the pull request", COMMIT);
    let script = step[0]["run"].as_str().unwrap().replace("${{ github.event.number }}", "7");

    // In place of posting a file, `gh` prints it.
    let programs = r#"kraftlint() { "$BUILT" "$@"; }; gh() { cat "${@: -1}"; }"#;
    c.has(&runner.ask("clone", &format!("{programs}\n{script}")), &["KL952", "manual steps first"]);
}

/// GitLab's `if:`, as far as the guide uses it.
fn is_met(condition: &str, variables: &[(&str, &str)]) -> bool {
    let value = |word: &str| {
        variables.iter().find(|(name, _)| word.strip_prefix('$') == Some(name)).map(|pair| pair.1)
    };

    condition.split(" || ").any(|part| match part.split_once(" == ") {
        Some((left, right)) => value(left) == value(right),
        None => value(part).is_some(),
    })
}

fn start_on_gitlab(runner: &Runner, pipeline: &Value, reference: &str, event: &[(&str, &str)]) -> Ran {
    let variables = [&[("CI_DEFAULT_BRANCH", "main")], event].concat();
    let rules = pipeline["workflow"]["rules"].as_sequence().unwrap();
    let is_started = rules.iter().any(|rule| is_met(rule["if"].as_str().unwrap(), &variables));
    assert!(is_started, "{event:?} does not start the pipeline");

    let job = &pipeline["kraftlint"];
    runner.check_out(
        reference,
        job["variables"]["GIT_DEPTH"].as_str().map_or(1, |depth| depth.parse().unwrap()),
    );
    run_job(runner, job, &variables)
}

fn on_gitlab(c: &mut Complaints) {
    let (runner, pipeline) = (repository("gitlab"), printed("GitLab", COMMIT));
    let report = || artifact(&runner, &pipeline["kraftlint"]["artifacts"]["reports"]["codequality"]);

    for push in [("CI_COMMIT_BRANCH", "main"), ("CI_COMMIT_TAG", "v1")] {
        let ran = start_on_gitlab(&runner, &pipeline, push.1, &[push]);
        c.equal(&format!("exit code for {push:?}"), &1, &ran.code);
        c.has(&ran.out, &["KL130"]);
        c.has(&report(), &["KL130", "\"deploy/kafka/host3/compose.yml\""]);
    }

    let base = runner.ask("origin", "git rev-parse main");
    let request = [("CI_MERGE_REQUEST_IID", "1"), ("CI_MERGE_REQUEST_DIFF_BASE_SHA", &*base)];
    let ran = start_on_gitlab(&runner, &pipeline, "change", &request);
    c.equal("exit code for a merge request", &1, &ran.code);
    c.has(&ran.out, &["KL952", "manual steps first"]);
    c.lacks(&ran.out, &["KL130"]);

    let ran = start_on_gitlab(&runner, &pipeline, "harmless", &request);
    c.equal("exit code for a harmless one", &0, &ran.code);
    // GitLab would show a finding as fixed if only the report of the target had it.
    c.has(&report(), &["KL130"]);

    // With merged results, the files include what the target has gained since the branch began.
    let target = runner.ask("origin", "git rev-parse merged-change");
    runner.ask(
        "origin",
        "git checkout --quiet -b both merged-change; git merge --quiet --message merge harmless",
    );
    let merged = [request[0], request[1], ("CI_MERGE_REQUEST_TARGET_BRANCH_SHA", &*target)];
    c.equal("exit code for merged results", &0, &start_on_gitlab(&runner, &pipeline, "both", &merged).code);

    built_in_turn(&runner, &[COMMIT], c);
}

fn uncertain_plan(c: &mut Complaints) {
    for (settings, code) in [("strict = true", 1), ("", 0), ("strict = true\nfail-on = \"never\"", 0)] {
        let change =
            format!("echo 'docker compose down -v' >deploy.sh; echo '{settings}' >kraftlint.toml; git add .");
        let runner = Runner::new("guide uncertain", "examples/more-voters/before", &change);
        for workflow in [workflow(COMMIT), workflow_with_action()] {
            let job =
                start_on_github(&runner, &workflow, &Event { reference: "change", ..Event::PULL_REQUEST });
            c.equal(&format!("exit code on GitHub with {settings}"), &code, &job.code);
            c.has(&job.summary, &["needs review"]);
            c.lacks(&job.summary, &["nothing to do"]);
        }

        let base = runner.ask("origin", "git rev-parse main");
        let request = [("CI_MERGE_REQUEST_IID", "1"), ("CI_MERGE_REQUEST_DIFF_BASE_SHA", &*base)];
        let ran = start_on_gitlab(&runner, &printed("GitLab", COMMIT), "change", &request);
        c.equal(&format!("exit code on GitLab with {settings}"), &code, &ran.code);
    }
}

fn upgrade(c: &mut Complaints) {
    let runner = Runner::new("guide upgrade", "examples/more-voters/before", "");
    for host in 1..=3 {
        run::write(&runner.home, format!("origin/vm{host}/compose.yml"), compose(host));
    }
    let script = "git checkout --quiet main && git rm --quiet compose.yml
        sed -i s/3.9.0/4.0.0/ vm1/compose.yml
        git add . && git commit --quiet --message upgrade";
    runner.ask("origin", script);

    for workflow in [workflow(COMMIT), workflow_with_action()] {
        let job = start_on_github(&runner, &workflow, &Event::PUSH);
        c.check(job.code == 0 && job.log.contains("KL508"), || job.log.clone());
    }
    let ran = start_on_gitlab(&runner, &printed("GitLab", COMMIT), "main", &[("CI_COMMIT_BRANCH", "main")]);
    c.check(ran.code == 0, || ran.out.clone());
}

fn new_revision_on_gitlab(c: &mut Complaints) {
    let runner = repository("gitlab revision");
    for revision in [COMMIT, NEWER_COMMIT, NEWER_COMMIT] {
        start_on_gitlab(&runner, &printed("GitLab", revision), "main", &[("CI_COMMIT_BRANCH", "main")]);
    }
    built_in_turn(&runner, &[COMMIT, NEWER_COMMIT], c);
}
