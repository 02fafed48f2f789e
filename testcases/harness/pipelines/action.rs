//! The steps of `action.yml`. Above all, the summary and the result must agree.

use std::collections::BTreeSet;
use std::fs;

use super::expression::{Context, fill};
use super::{CLUSTER, NEW_VOLUME, Runner, definition, pairs};
use crate::harness::{Complaints, Test, case, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("action without inputs", defaults),
    ("action with a version that is none", bad_version),
    ("action since a branch, tag or commit", revisions),
    ("action since what only the clone can name", local_revisions),
    ("action since an unknown revision", unknown_revision),
    ("action on a first push", first_push),
    ("action gives its inputs to the summary", inputs),
    ("action with options that only the check has", output_options),
    ("action knows which options only the check has", all_options),
    ("action that cannot check", no_result),
];

pub(super) const WITH_HELM: &[(&str, Test)] = &[("action renders for the summary", render)];

/// What a run of the action leaves.
struct Job {
    code: i32,
    log: String,
    summary: String,
}

impl Job {
    /// The job fails because of `rule`, and its summary says so too.
    fn is_stopped_by(&self, rule: &str, c: &mut Complaints) {
        c.check(self.code == 1, || format!("exit code {}:\n{}", self.code, self.log));
        c.has(&self.log, &[&format!("title={rule}")]);
        c.has(&self.summary, &[rule, "manual steps first"]);
    }
}

/// Runs the steps in the clone until one fails. Those that use another action need GitHub, and are left out.
fn action(runner: &Runner, with: &[(&str, &str)]) -> Job {
    let action = definition("action.yml");
    let context = context(runner, &action["inputs"], with);
    run::write(&runner.home, "summary", "");

    let (mut code, mut log) = (0, String::new());
    for step in action["runs"]["steps"].as_sequence().unwrap() {
        let Some(script) = step["run"].as_str().filter(|_| code == 0) else { continue };
        assert!(
            step["shell"] == "bash" && step["if"].is_null(),
            "this step needs more of a runner: {step:?}"
        );

        let folder = fill(step["working-directory"].as_str().unwrap_or("."), &context);
        let mut command = runner.bash(format!("clone/{folder}"), script);
        command.env("GITHUB_ACTION_PATH", case::root()).env("RUNNER_TEMP", &runner.home);
        command.env("GITHUB_PATH", runner.home.join("path"));
        command.env("GITHUB_STEP_SUMMARY", runner.home.join("summary"));
        for (name, value) in pairs(&step["env"]) {
            command.env(name, fill(value, &context));
        }

        let ran = run::finish(&mut command);
        code = ran.code;
        log.extend([ran.out, ran.err]);
    }
    Job { code, log, summary: runner.read("summary") }
}

fn context(runner: &Runner, inputs: &serde_yaml::Value, with: &[(&str, &str)]) -> Context {
    let home = runner.home.display();
    let mut context = Context::from([
        ("runner.temp".to_owned(), home.to_string()),
        ("github.server_url".to_owned(), format!("file://{home}")),
        ("github.action_repository".to_owned(), "tools".to_owned()),
        ("env.KRAFTLINT_RELEASES".to_owned(), String::new()),
    ]);

    for (name, input) in inputs.as_mapping().unwrap() {
        let default = input["default"].as_str().unwrap();
        context.insert(format!("inputs.{}", name.as_str().unwrap()), default.to_owned());
    }
    for (name, value) in with {
        let default = context.insert(format!("inputs.{name}"), (*value).to_owned());
        assert!(default.is_some(), "action.yml has no input {name}");
    }
    context
}

fn defaults(c: &mut Complaints) {
    let runner = Runner::new("defaults", CLUSTER, "");

    let job = action(&runner, &[]);
    c.equal("exit code and summary", &(1, ""), &(job.code, &job.summary));
    c.has(&job.log, &["::error ", "file=host3/compose.yml,"]);

    let job = action(&runner, &[("format", "concise"), ("fail-on", "never"), ("upload-sarif", "true")]);
    c.equal("exit code", &0, &job.code);
    c.has(&job.log, &["error[KL130]"]);
    c.has(&runner.read("kraftlint.sarif"), &["KL130"]);
}

fn bad_version(c: &mut Complaints) {
    let job = action(&Runner::new("version", CLUSTER, ""), &[("version", "latest")]);

    c.equal("exit code", &1, &job.code);
    c.has(&job.log, &["::error::kraftlint cannot be installed: the version must be like 1.2.3"]);
}

fn revisions(c: &mut Complaints) {
    for since in ["main", "origin/main", "refs/heads/main", "refs/remotes/origin/main", "v1", "commit"] {
        // A new clone each time, which lacks the revision.
        let runner = Runner::new("revisions", CLUSTER, NEW_VOLUME);
        let since = since.replace("commit", &runner.ask("origin", "git rev-parse main"));

        let job = action(&runner, &[("since", &since)]);
        job.is_stopped_by("KL952", c);
        c.lacks(&job.log, &["KL130", "fatal"]);
    }
}

fn local_revisions(c: &mut Complaints) {
    let runner = Runner::new("local revisions", CLUSTER, NEW_VOLUME);
    runner.ask("clone", "git fetch --quiet --unshallow");

    for since in ["main", "HEAD~1", &runner.ask("origin", "git rev-parse --short main")] {
        action(&runner, &[("since", since)]).is_stopped_by("KL952", c);
    }
    c.equal("commits that the clone keeps", &"2", &&*runner.ask("clone", "git rev-list --count HEAD"));
    c.equal("is shallow", &"false", &&*runner.ask("clone", "git rev-parse --is-shallow-repository"));
}

fn unknown_revision(c: &mut Complaints) {
    let runner = Runner::new("unknown revision", CLUSTER, NEW_VOLUME);
    // What an earlier step has fetched must not stand in for it.
    runner.ask("clone", "git fetch --quiet --depth=1 origin main");

    for since in ["origin/mian", "HEAD~1", &"1".repeat(40), "--upload-pack=touch hit", "a\n::notice::b"] {
        let job = action(&runner, &[("since", since)]);
        c.equal(&format!("exit code for {since}"), &2, &job.code);
        c.has(&job.log, &["::error::since: ", "fetch-depth: 0"]);
        c.lacks(&job.log, &["\n::notice"]);
        c.has(&job.summary, &["could not check"]);
    }
    c.check(!runner.home.join("clone/hit").exists(), || "an input was executed".to_owned());
}

fn first_push(c: &mut Complaints) {
    let job = action(&Runner::new("first push", CLUSTER, ""), &[("since", &"0".repeat(40))]);

    c.equal("exit code", &1, &job.code);
    c.has(&job.log, &["::notice::", "no earlier commit", "title=KL130"]);
    c.has(&job.summary, &["no earlier commit"]);
}

fn inputs(c: &mut Complaints) {
    let runner = Runner::new("inputs", CLUSTER, NEW_VOLUME);
    for input in [("paths", "host2\nhost3"), ("args", "--exclude\n host1"), ("working-directory", "host2")] {
        let job = action(&runner, &[("since", "main"), input]);
        c.equal(&format!("exit code with {input:?}"), &0, &job.code);
        c.has(&job.summary, &["nothing to do"]);
        c.lacks(&job.summary, &["KL952"]);
    }

    let runner =
        Runner::new("fail on hints", CLUSTER, "sed -i 's|\\(image: .*\\):.*|\\1:latest|' host1/compose.yml");
    let job = action(&runner, &[("since", "main"), ("fail-on", "info"), ("args", "--select KL607")]);
    c.equal("exit code with a new hint", &1, &job.code);
    c.has(&job.summary, &["KL607"]);
}

fn output_options(c: &mut Complaints) {
    let runner = Runner::new("output options", CLUSTER, NEW_VOLUME);

    for args in ["--quiet --show-files", "-q --output json=../a.json --output=junit=../a.xml --hints"] {
        action(&runner, &[("since", "main"), ("args", args)]).is_stopped_by("KL952", c);
    }
    for args in
        ["-o ../log", "-o../log", "--output-file ../log", "--output-file=../log", "--fix --unsafe-fixes"]
    {
        c.has(&action(&runner, &[("since", "main"), ("args", args)]).summary, &["KL952"]);
    }
    c.has(&runner.read("a.json"), &["KL952"]);
}

/// A new option of the check that reached `changes` would cost the plan.
fn all_options(c: &mut Complaints) {
    let options = |command: &str| -> BTreeSet<String> {
        let help = run::run(&case::root(), &[command, "--help"]).out;
        let names = help.lines().filter(|line| line.starts_with("  -") || line.starts_with("      --"));
        names
            .filter_map(|line| line.split([' ', '[']).find(|word| word.starts_with("--")))
            .map(str::to_owned)
            .collect()
    };
    let only_check = &options("check") - &options("changes");
    c.check(only_check.contains("--quiet"), || format!("the help was not understood: {only_check:?}"));

    let script = fs::read_to_string(case::root().join("dist/action/run")).unwrap();
    let words: BTreeSet<&str> = script.split([' ', ')']).collect();
    for option in only_check {
        c.check(words.contains(option.as_str()), || format!("dist/action/run gives {option} to `changes`"));
    }
}

fn no_result(c: &mut Complaints) {
    let runner = Runner::new("no result", CLUSTER, NEW_VOLUME);

    // `changes` alone would succeed with the first.
    for (input, code) in [(("format", "none"), 2), (("args", "--exclude *"), 3)] {
        let job = action(&runner, &[("since", "main"), input]);
        c.equal(&format!("exit code with {input:?}"), &code, &job.code);
        c.has(&job.summary, &["could not check"]);
    }
}

fn render(c: &mut Complaints) {
    let new_id = "sed -i 's/^clusterId: .*/clusterId: q1Sh-9_ISia_zwGINzRvyQ/' values.yaml";
    let runner = Runner::new("render", "examples/helm-chart", new_id);

    action(&runner, &[("since", "main"), ("render", "true")]).is_stopped_by("KL951", c);
}
