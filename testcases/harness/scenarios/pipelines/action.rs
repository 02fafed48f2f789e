//! The steps of `action.yml`. Above all, the summary and the result must agree.

use std::collections::BTreeSet;
use std::fs;

use super::github::{Event, Job};
use super::{CLUSTER, NEW_VOLUME, Runner};
use crate::harness::support::{Complaints, Test, case, run, scratch};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("action without inputs", defaults),
    ("action checks the files that an earlier step has generated", generated_files),
    ("action with a version that is none", bad_version),
    ("action since a branch, tag or commit", revisions),
    ("action since what only the clone can name", local_revisions),
    ("action in a partial clone", partial_clone),
    ("action since an unknown revision", unknown_revision),
    ("action compares a pull request with the commit that it was merged onto", moved_base_branch),
    ("action compares a checked-out branch with the base branch", checked_out_branch),
    ("action uploads all findings, also with since", complete_sarif),
    ("action uploads paths from the repository root", paths_in_sarif),
    ("action uploads twice in one job", two_uploads),
    ("action on a first push", first_push),
    ("action on a force push", force_push),
    ("action does not compare a push with itself", same_commit),
    ("action has a cache key that follows the sources", cache_key),
    ("action replaces a cached program that does not start", broken_cache),
    ("action gives its inputs to the summary", inputs),
    ("action with options that only the check has", output_options),
    ("action knows which options only the check has", all_options),
    ("action that cannot check", no_result),
];

pub(super) const WITH_HELM: &[(&str, Test)] = &[("action renders for the summary", render)];

/// Runs the action in the clone as it is, for a pull request.
fn action(runner: &Runner, with: &[(&str, &str)]) -> Job {
    action_on(runner, &Event::PULL_REQUEST, with)
}

fn action_on(runner: &Runner, event: &Event, with: &[(&str, &str)]) -> Job {
    let mut job = Job::start(runner, event);
    job.run_action(runner, with);
    job
}

fn defaults(c: &mut Complaints) {
    let runner = Runner::new("defaults", CLUSTER, "");

    let job = action(&runner, &[]);
    c.equal("exit code and summary", &(1, ""), &(job.code, &job.summary));
    c.has(&job.log, &["::error ", "file=host3/compose.yml,"]);

    let job = action(&runner, &[("format", "concise"), ("fail-on", "never"), ("upload-sarif", "true")]);
    c.equal("exit code", &0, &job.code);
    c.has(&job.log, &["error[KL130]"]);
    c.has(&runner.read("temp/kraftlint.sarif"), &["KL130"]);
}

fn generated_files(c: &mut Complaints) {
    let runner = Runner::new("generated", CLUSTER, "");
    runner.ask("clone", "git rm --quiet --cached host3/compose.yml");
    c.has(&action(&runner, &[]).log, &["file=host3/compose.yml,"]);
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

fn partial_clone(c: &mut Complaints) {
    let runner = Runner::new("partial clone", CLUSTER, NEW_VOLUME);
    runner.ask(
        "origin",
        "git config uploadpack.allowFilter true && git config uploadpack.allowAnySHA1InWant true",
    );
    runner.ask(
        "clone",
        "git config remote.origin.promisor true && git config remote.origin.partialclonefilter blob:none",
    );
    action(&runner, &[("since", "main")]).is_stopped_by("KL952", c);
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

/// A pull request for the branch `change`, which GitHub has merged into `main` as the branch `merge`.
const MERGED: Event<'static> = Event { reference: "merge", ..Event::PULL_REQUEST };

fn merge_pull_request(runner: &Runner) {
    runner.ask(
        "origin",
        "git checkout --quiet -b merge main; git merge --quiet --no-ff --message merge change",
    );
}

fn moved_base_branch(c: &mut Complaints) {
    for (change, code) in [("", 0), (NEW_VOLUME, 1)] {
        let runner = Runner::new("moved base", CLUSTER, change);
        merge_pull_request(&runner);
        let later = "git checkout --quiet main
            sed -i s/data:/other:/ host2/compose.yml
            git commit --quiet --all --message later
            git tag later";
        runner.ask("origin", later);

        for (since, depth) in [("main", 1), ("origin/main", 2), ("refs/heads/main", 0)] {
            runner.check_out("merge", depth);
            let job = action_on(&runner, &MERGED, &[("since", since)]);
            c.equal(&format!("exit code since {since}"), &code, &job.code);
            c.lacks(&job.log, &["file=host2/compose.yml"]);
        }
        // Any other name keeps its meaning.
        c.has(&action_on(&runner, &MERGED, &[("since", "later")]).log, &["file=host2/compose.yml"]);
    }
}

/// The last commit of the branch is a merge too, and its first parent already has the harmful change.
fn checked_out_branch(c: &mut Complaints) {
    let runner = Runner::new("checked-out branch", CLUSTER, NEW_VOLUME);
    let script = "git checkout --quiet main
        git commit --quiet --allow-empty --message later
        git checkout --quiet change
        git merge --quiet --no-ff --message update main";
    runner.ask("origin", script);
    merge_pull_request(&runner);

    runner.check_out("change", 1);
    action_on(&runner, &MERGED, &[("since", "main")]).is_stopped_by("KL952", c);
}

const UPLOAD: (&str, &str) = ("upload-sarif", "true");

fn complete_sarif(c: &mut Complaints) {
    let runner = Runner::new("complete sarif", CLUSTER, "");
    let plain = action(&runner, &[UPLOAD]);
    c.has(&plain.uploads[0].1, &["KL130"]);

    for input in [("since", "main"), ("args", "--since HEAD")] {
        runner.check_out("change", 1);
        let job = action(&runner, &[UPLOAD, input]);
        c.equal(&format!("exit code with {input:?}"), &0, &job.code);
        c.equal(&format!("uploads with {input:?}"), &plain.uploads, &job.uploads);
    }
}

fn paths_in_sarif(c: &mut Complaints) {
    let runner = Runner::with_folder("sarif paths", "deploy/küche", CLUSTER, "");
    let places = [(".", "."), ("deploy", "."), ("deploy/küche", "."), ("deploy/küche/host1", "../../küche")];
    for (folder, path) in places {
        let job = action(&runner, &[UPLOAD, ("working-directory", folder), ("paths", path)]);
        let report = &job.uploads[0].1;
        c.check(serde_json::from_str::<serde_json::Value>(report).is_ok(), || report.clone());
        c.has(report, &[r#""uri": "deploy/k%C3%BCche/host3/compose.yml""#]);
        for line in report.lines().filter(|line| line.contains(r#""uri":"#)) {
            c.has(line, &[r#""uri": "deploy/k%C3%BCche/host"#]);
        }
    }
}

fn two_uploads(c: &mut Complaints) {
    let runner = Runner::new("two uploads", CLUSTER, "");
    let mut job = Job::start(&runner, &Event::PULL_REQUEST);
    let inputs = [
        ("paths", "."),
        ("paths", "host1"),
        ("working-directory", "host2"),
        ("args", "--strict"),
        ("paths", "./host1/\nhost2"),
        ("sarif-category", "staging"),
    ];
    for input in inputs {
        job.run_action(&runner, &[UPLOAD, ("fail-on", "never"), input]);
    }

    let categories = Vec::from_iter(job.uploads.iter().map(|(category, _)| category.as_str()));
    c.equal(
        "categories",
        &vec![
            "kraftlint",
            "kraftlint/host1",
            "kraftlint/host2",
            "kraftlint-2",
            "kraftlint/host1,host2",
            "staging",
        ],
        &categories,
    );
    c.lacks(&job.uploads[1].1, &["host3/compose.yml"]);
}

fn first_push(c: &mut Complaints) {
    let job = action(&Runner::new("first push", CLUSTER, ""), &[("since", &"0".repeat(40))]);

    c.equal("exit code", &1, &job.code);
    c.has(&job.log, &["::notice::", "no earlier commit", "title=KL130"]);
    c.has(&job.summary, &["no earlier commit"]);
}

fn force_push(c: &mut Complaints) {
    let runner = Runner::new("force push", CLUSTER, NEW_VOLUME);
    let push = |before: &str| {
        let event = Event { reference: "change", before, is_forced: true, ..Event::PUSH };
        action_on(&runner, &event, &[("since", before)])
    };

    push(&runner.ask("origin", "git rev-parse main")).is_stopped_by("KL952", c);

    let job = push(&"1".repeat(40));
    c.equal("exit code if the commit is gone", &1, &job.code);
    c.has(&job.log, &["::notice::", "title=KL130"]);
    c.lacks(&job.log, &["::error::since"]);
    c.has(&job.summary, &["force push"]);
}

fn same_commit(c: &mut Complaints) {
    let runner = Runner::new("same commit", CLUSTER, "");
    runner.check_out("main", 1);

    let job = action_on(&runner, &Event::PUSH, &[("since", "main")]);
    c.equal("exit code", &1, &job.code);
    c.has(&job.log, &["::notice::", "title=KL130"]);
    c.has(&job.summary, &["nothing to compare with"]);

    // An earlier step has changed the files.
    runner.ask("clone", NEW_VOLUME);
    action_on(&runner, &Event::PUSH, &[("since", "main")]).is_stopped_by("KL952", c);
}

fn cache_key(c: &mut Complaints) {
    let runner = Runner::new("cache key", CLUSTER, "");
    let script = fs::read(case::root().join("dist/action/key")).unwrap();
    let sources = ["Cargo.toml", "Cargo.lock", "build.rs", "src/a", "crates/a/b", "rules/a", "examples/a"];
    for checkout in ["one", "other"] {
        run::write(&runner.home.join(checkout), "dist/action/key", &script);
        for file in sources {
            run::write(&runner.home.join(checkout), file, "old");
        }
    }
    let key = |checkout: &str, machine: &str| {
        runner.ask(checkout, &format!("RUNNER_OS=Linux RUNNER_ARCH=X64 {machine} bash dist/action/key"))
    };

    run::write(&runner.home, "other/target/a", "what cargo leaves");
    c.equal("key of the same sources", &key("one", ""), &key("other", ""));

    let mut keys = BTreeSet::from([key("one", "")]);
    for machine in ["RUNNER_OS=macOS", "RUNNER_ARCH=ARM64", "ImageOS=ubuntu24"] {
        c.check(keys.insert(key("one", machine)), || format!("the key ignores {machine}"));
    }
    for file in sources {
        run::write(&runner.home.join("one"), file, "new");
        c.check(keys.insert(key("one", "")), || format!("the key ignores {file}"));
    }
}

fn broken_cache(c: &mut Complaints) {
    let runner = Runner::new("broken cache", CLUSTER, "");
    action(&runner, &[]);
    runner.ask(".", "find cache -name kraftlint -exec ln -sf /bin/false {} ';'");
    runner.check_out("change", 1);

    c.has(&action(&runner, &[]).log, &["title=KL130"]);
    c.equal("builds", &2, &runner.builds().len());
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
        let help = run::run(scratch::root(), &[command, "--help"]).out;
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
