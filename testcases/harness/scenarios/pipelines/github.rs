//! Runs steps as GitHub does. The checkout and the cache are imitated with folders.

use std::fs;

use serde_yaml::Value;

use super::expression::{Context, fill, holds};
use super::{Runner, definition, pairs};
use crate::harness::support::{Complaints, case, run};

/// What starts a workflow.
pub(super) struct Event<'a> {
    pub(super) name: &'a str,
    /// What is checked out.
    pub(super) reference: &'a str,
    pub(super) base: &'a str,
    pub(super) before: &'a str,
    pub(super) is_forced: bool,
}

impl Event<'_> {
    pub(super) const PUSH: Event<'static> =
        Event { name: "push", reference: "main", base: "", before: "", is_forced: false };
    pub(super) const PULL_REQUEST: Event<'static> =
        Event { name: "pull_request", reference: "change", base: "main", before: "", is_forced: false };
}

/// A job, and what its steps have left so far.
pub(super) struct Job {
    pub(super) code: i32,
    pub(super) log: String,
    pub(super) summary: String,
    /// The category and the text of each SARIF report that was uploaded.
    pub(super) uploads: Vec<(String, String)>,
    context: Context,
}

impl Job {
    pub(super) fn start(runner: &Runner, event: &Event) -> Job {
        run::write(&runner.home, "summary", "");

        let home = runner.home.display();
        let commit = runner.ask("origin", &format!("git rev-parse '{}^{{commit}}'", event.reference));
        let values = [
            ("runner.temp", &*format!("{home}/temp")),
            ("runner.arch", "X64"),
            ("github.server_url", &format!("file://{home}")),
            ("github.action_repository", "tools"),
            ("github.event_name", event.name),
            ("github.sha", &commit),
            ("github.ref", if event.name == "pull_request" { "refs/pull/1/merge" } else { event.reference }),
            ("github.base_ref", event.base),
            ("github.event.before", event.before),
            ("github.event.forced", if event.is_forced { "true" } else { "" }),
            ("env.KRAFTLINT_RELEASES", ""),
        ]
        .map(|(name, value)| (name.to_owned(), value.to_owned()));
        Job {
            code: 0,
            log: String::new(),
            summary: String::new(),
            uploads: Vec::new(),
            context: Context::from(values),
        }
    }

    /// The job fails because of `rule`, and its summary says so too.
    pub(super) fn is_stopped_by(&self, rule: &str, c: &mut Complaints) {
        c.check(self.code == 1, || format!("exit code {}:\n{}", self.code, self.log));
        c.has(&self.log, &[&format!("title={rule}")]);
        c.has(&self.summary, &[rule, "manual steps first"]);
    }

    pub(super) fn run_workflow(&mut self, runner: &Runner, workflow: &Value) {
        let event = &self.context["github.event_name"];
        assert!(workflow["on"].get(event).is_some(), "{event} does not start the workflow");

        for (name, value) in pairs(&workflow["env"]) {
            self.context.insert(format!("env.{name}"), value.to_owned());
        }
        self.run_steps(runner, &workflow["jobs"]["kraftlint"]["steps"]);
    }

    pub(super) fn run_action(&mut self, runner: &Runner, with: &[(&str, &str)]) {
        let action = definition("action.yml");
        for (name, input) in action["inputs"].as_mapping().unwrap() {
            let default = input["default"].as_str().unwrap();
            self.context.insert(format!("inputs.{}", name.as_str().unwrap()), default.to_owned());
        }
        for (name, value) in with {
            let default = self.context.insert(format!("inputs.{name}"), fill(value, &self.context));
            assert!(default.is_some(), "action.yml has no input {name}");
        }

        let steps = &action["runs"]["steps"];
        for step in steps.as_sequence().unwrap() {
            assert!(step["run"].is_null() || step["shell"] == "bash", "this step needs bash: {step:?}");
        }
        self.run_steps(runner, steps);
    }

    fn run_steps(&mut self, runner: &Runner, steps: &Value) {
        for step in steps.as_sequence().unwrap() {
            if !self.is_due(step) {
                self.record(step, "outcome", "skipped");
            } else if let Some(script) = step["run"].as_str() {
                self.run_script(runner, step, script);
            } else {
                self.use_action(runner, step);
            }
        }
        self.summary = runner.read("summary");
    }

    /// After a failure, only the steps that ask for it run.
    fn is_due(&self, step: &Value) -> bool {
        let Some(condition) = step["if"].as_str() else { return self.code == 0 };
        (self.code == 0 || condition.contains("!cancelled()")) && holds(condition, &self.context)
    }

    fn record(&mut self, step: &Value, name: &str, value: &str) {
        let Some(id) = step["id"].as_str() else { return };
        self.context.insert(format!("steps.{id}.{name}"), value.to_owned());
    }

    fn run_script(&mut self, runner: &Runner, step: &Value, script: &str) {
        let context = &self.context;
        let folder = fill(step["working-directory"].as_str().unwrap_or("."), context);
        let mut command = runner.bash(format!("clone/{folder}"), &fill(script, context));

        run::write(&runner.home, "output", "");
        command.env("GITHUB_OUTPUT", runner.home.join("output"));
        command.env("GITHUB_PATH", runner.home.join("path"));
        command.env("GITHUB_STEP_SUMMARY", runner.home.join("summary"));
        command.env("GITHUB_ACTION_PATH", case::root()).env("GITHUB_SHA", &context["github.sha"]);
        command.env("GITHUB_REF", &context["github.ref"]).env("GITHUB_BASE_REF", &context["github.base_ref"]);
        command.env("RUNNER_TEMP", &context["runner.temp"]);
        command.env("RUNNER_OS", "Linux").env("RUNNER_ARCH", &context["runner.arch"]);
        command.envs(context.iter().filter_map(|(name, value)| Some((name.strip_prefix("env.")?, value))));
        command.envs(pairs(&step["env"]).map(|(name, value)| (name, fill(value, context))));

        let ran = run::finish(&mut command);
        if self.code == 0 {
            self.code = ran.code;
        }
        self.log.extend([ran.out, ran.err]);
        self.record(step, "outcome", "finished");
        for (name, value) in runner.read("output").lines().filter_map(|line| line.split_once('=')) {
            self.record(step, &format!("outputs.{name}"), value);
        }
    }

    fn use_action(&mut self, runner: &Runner, step: &Value) {
        let with = &step["with"];
        let input = |name: &str| fill(with[name].as_str().unwrap(), &self.context);

        match step["uses"].as_str().unwrap().split_once('@').unwrap().0 {
            "actions/checkout" => {
                runner.check_out(&self.context["github.sha"], with["fetch-depth"].as_u64().unwrap_or(1));
            }
            "actions/cache/restore" => {
                let key = input("key");
                let is_hit = runner.restore(&key, &input("path"));
                self.record(step, "outputs.cache-hit", if is_hit { "true" } else { "" });
                self.record(step, "outputs.cache-primary-key", &key);
            }
            "actions/cache/save" => runner.save(&input("key"), &input("path")),
            "OWNER/kraftlint" => self.run_action(runner, &Vec::from_iter(pairs(with))),
            "github/codeql-action/upload-sarif" => {
                let upload = (input("category"), fs::read_to_string(input("sarif_file")).unwrap());
                self.uploads.push(upload);
            }
            other => panic!("{other} needs more of a runner"),
        }
    }
}
