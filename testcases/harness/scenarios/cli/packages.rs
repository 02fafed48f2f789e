//! The packages, the pre-commit hooks and the Python module.

use std::fs;
use std::path::PathBuf;
use std::process::Stdio;

use super::Test;
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, case, child, needs, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("python -m kraftlint", python_module),
    ("the packages are complete", packages),
    ("the pre-commit hooks agree", hooks),
    ("the pre-commit hook runs for configuration files", hook_files),
    ("a release of this version may begin", release),
    ("nothing links to a home page or a release", no_dead_links),
];

/// The module of the wheel, installed as `pip install --target` does.
fn python_module(c: &mut Complaints) {
    needs::python();
    if cfg!(unix) {
        needs::programs_in_scratch();
    }
    let folder = empty("python-module");
    let module = folder.join("lib/kraftlint");
    fs::create_dir_all(&module).unwrap();
    fs::create_dir_all(folder.join("lib/bin")).unwrap();
    for file in ["__init__.py", "__main__.py"] {
        fs::copy(case::root().join("dist/python/kraftlint").join(file), module.join(file)).unwrap();
    }
    let program = PathBuf::from(env!("CARGO_BIN_EXE_kraftlint"));
    fs::copy(&program, folder.join("lib/bin").join(program.file_name().unwrap())).unwrap();
    // -S: a kraftlint that is installed here does not count.
    let python = |arg: &str| {
        let mut command = child::command("python3");
        command.args(["-S", "-m", "kraftlint", arg]).current_dir(&folder).env("PYTHONPATH", "lib");
        command.stdin(Stdio::null()).output().unwrap()
    };
    let (version, nothing) = (python("-V"), python("lib/kraftlint"));
    let out =
        String::from_utf8_lossy(&version.stdout).into_owned() + &String::from_utf8_lossy(&version.stderr);
    c.equal("version", &format!("kraftlint {}\n", env!("CARGO_PKG_VERSION")), &out);
    c.equal("exit code", &Some(3), &nothing.status.code());
}

/// What would be published has all that it is built from, and cargo packs it without complaints about links.
fn packages(c: &mut Complaints) {
    for (package, files) in [
        ("kraftlint-reading", &["build.rs", "src/compose/schema/schema.json"][..]),
        ("kraftlint-knowledge", &["build.rs", "catalog/extra.tsv"]),
        (
            "kraftlint",
            &[
                "README.md",
                "build.rs",
                "rules/KL101-duplicate-node-id.md",
                "LICENSE-MIT",
                "examples/three-hosts/host1/compose.yml",
            ],
        ),
    ] {
        let mut command = child::command(env!("CARGO"));
        // Cargo has already fetched the dependencies into the user's home.
        command.envs(std::env::vars_os().filter(|(name, _)| is_for_cargo(&name.to_string_lossy())));
        command.args(["package", "--list", "--allow-dirty", "--offline", "-p", package]);
        let ran = command.current_dir(case::root()).stdin(Stdio::null()).output().unwrap();
        let (out, err) = (String::from_utf8_lossy(&ran.stdout), String::from_utf8_lossy(&ran.stderr));
        let listed: Vec<String> = out.lines().map(|l| l.replace('\\', "/")).collect();
        for file in files {
            c.check(listed.iter().any(|l| l == file), || format!("{package} lacks {file}: {err}"));
        }
        c.check(!err.contains("loop"), || err.clone().into_owned());
        c.check(!listed.iter().any(|l| l.starts_with("testcases/")), || format!("{package} has test cases"));
    }
}

fn is_for_cargo(variable: &str) -> bool {
    matches!(variable, "HOME" | "USERPROFILE") || variable.starts_with("CARGO_")
}

/// All ways to use pre-commit have the same hooks and version, and they run if a commit only deletes files.
fn hooks(c: &mut Complaints) {
    let read = |path: &str| fs::read_to_string(case::root().join(path)).unwrap();
    let hooks = |path: &str, language: &str, suffix: &str| {
        let mut hooks: Vec<serde_yaml::Mapping> = serde_yaml::from_str(&read(path)).unwrap();
        hooks.retain_mut(|hook| hook.remove("language").is_some_and(|own| own == language));
        for hook in &mut hooks {
            hook["id"] = hook["id"].as_str().and_then(|id| id.strip_suffix(suffix)).unwrap().into();
        }
        hooks
    };
    let built = hooks(".pre-commit-hooks.yaml", "rust", "");
    c.check(built.len() == 2 && built.iter().all(|hook| hook["always_run"] == true), || format!("{built:?}"));
    c.equal("for an installed program", &built, &hooks(".pre-commit-hooks.yaml", "system", "-system"));
    c.equal("from a wheel", &built, &hooks("dist/pre-commit/.pre-commit-hooks.yaml", "python", ""));
    let version = env!("CARGO_PKG_VERSION");
    let project = read("dist/pre-commit/pyproject.toml");
    for wanted in [format!("version = \"{version}\""), format!("kraftlint=={version}")] {
        c.check(project.contains(&wanted), || format!("dist/pre-commit/pyproject.toml lacks {wanted}"));
    }
}

/// pre-commit searches each name with Python's `re`.
fn hook_files(c: &mut Complaints) {
    const READ: &str = "a/compose.YML .env a/.env.prod kafka.env server.properties start.sh kafka.service kafka.container Makefile \
        a/Dockerfile Dockerfile.dev server.properties.j2 jaas.conf sink.json a/user-data kraftlint.toml \
        hosts a/kafka_hosts inventory.ini inventories/live group_vars/all production server.properties.template";
    const SEARCH: &str = "import re, sys; print(*filter(re.compile(sys.argv[1]).search, sys.argv[2:]))";
    needs::python();
    let hooks = fs::read_to_string(case::root().join(".pre-commit-hooks.yaml")).unwrap();
    let hooks: serde_yaml::Value = serde_yaml::from_str(&hooks).unwrap();
    let mut python = child::command("python3");
    python.args(["-c", SEARCH, hooks[0]["files"].as_str().unwrap()]);
    let ran = python.args(READ.split(' ')).args(["README.md", "Main.java"]).output().unwrap();
    c.equal("files", &READ, &String::from_utf8_lossy(&ran.stdout).trim_end());
}

/// The first step of a release, which would otherwise only run once the tag is pushed.
fn release(c: &mut Complaints) {
    needs::bash();
    let mut check = child::command("bash");
    check.args(["dist/release", "check", concat!("v", env!("CARGO_PKG_VERSION"))]).current_dir(case::root());
    let ran = check.output().unwrap();
    let complaint = String::from_utf8_lossy(&ran.stderr);
    // This is checked last. Its section only gets its number at the release.
    c.check(ran.status.success() || complaint.contains("CHANGELOG.md"), || complaint.to_string());
}

/// kraftlint has no home page and no published release, so nothing may link to one.
fn no_dead_links(c: &mut Complaints) {
    let folder = super::cluster("no-dead-links", "KL101");
    let formats =
        ["full", "json", "sarif", "github", "gitlab", "junit", "checkstyle", "rdjson", "markdown", "html"];
    let mut texts = formats.map(|format| run::run(&folder, &["--format", format]).out).to_vec();
    texts.extend(
        [["explain", "KL101"], ["help", "check"], ["init", "."]].map(|args| run::run(&folder, &args).out),
    );
    texts.push(fs::read_to_string(folder.join("kraftlint.toml")).unwrap());
    let templates = [
        "action.yml",
        "dist/action/install",
        "dist/gitlab-ci.yml",
        "Cargo.toml",
        "editors/vscode/package.json",
    ];
    texts.extend(templates.map(|name| fs::read_to_string(case::root().join(name)).unwrap()));
    for word in texts.iter().flat_map(|text| text.split([' ', '\n', '"'])) {
        let is_dead = word.contains("://") && word.contains("kraftlint") || word.contains("kraftlint==");
        c.check(!is_dead, || word.to_owned());
    }
}
