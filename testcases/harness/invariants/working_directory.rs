//! Where the program starts changes nothing: `.`, a relative and an absolute path give the same findings and the same verdict.

use std::fs;
use std::path::{Path, PathBuf};

use kraftlint_reading::source::path;
use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::case::{self, Case};
use crate::harness::support::view::{View, text};
use crate::harness::support::{Complaints, run, sample, scratch, trial};

/// The options whose value is a path.
const WITH_PATH: [&str; 5] = ["-f", "--before", "--config", "--env-file", "--state"];

pub(super) fn trials(cases: &[Case]) -> Vec<Trial> {
    let one = |case: &Case| {
        let case = case.clone();
        trial(format!("starts::{}", case.name), move |complaints| compare(&case, complaints))
    };
    let (changes, others): (Vec<&Case>, Vec<&Case>) = cases.iter().partition(|case| case.is_change());
    let sampled = [changes, others].into_iter().flat_map(|cases| sample::of(cases.into_iter().map(one)));
    sampled.chain([trial("starts::beside a folder without nodes", without_nodes)]).collect()
}

/// Then no folder is the setup of a script, and it counts for all files.
fn without_nodes(complaints: &mut Complaints) {
    let copy = case::copy_of("testcases/rules/KL863-registry-login-missing/near-login-added-by-a-script");
    let beside = copy.with_file_name("beside");
    fs::create_dir(&beside).unwrap();
    let ran = run::run(&beside, &["--format", "concise", "../near-login-added-by-a-script"]);
    complaints.equal("findings", &"", &ran.out.as_str());
    complaints.has(&ran.err, &["2 clients"]);
}

/// Where the program starts, and how it is given its paths.
struct Start {
    folder: PathBuf,
    is_absolute: bool,
}

fn compare(case: &Case, complaints: &mut Complaints) {
    // Without a repository, a fingerprint has the path from the working directory.
    let case = &case.in_repository();
    let (_, roots) = case::settings(&case.args);
    let root = case.on_disk().join(&roots[0]);
    let inside = if root.is_dir() { root } else { case.on_disk().to_owned() };
    let expected = outcome(case, &roots, &Start { folder: inside.clone(), is_absolute: false });

    // The relative path leads down, or only up if the root has a folder to start in.
    let below = case::files_below(&inside).into_iter().find(|file| file.parent() != Some(&inside));
    let folder = below.as_deref().unwrap_or(case.on_disk()).parent().unwrap().to_owned();
    let relative = Start { folder, is_absolute: false };
    complaints.equal("with a relative path", &expected, &outcome(case, &roots, &relative));

    let elsewhere = Start { folder: scratch::root().to_owned(), is_absolute: true };
    complaints.equal("with an absolute path", &expected, &outcome(case, &roots, &elsewhere));
}

/// The exit code, the findings, the clusters and the verdicts on a change, one on each line.
fn outcome(case: &Case, roots: &[String], start: &Start) -> Vec<String> {
    let mut args = arguments(case, roots, start);
    args.extend(["--format".to_owned(), "json".to_owned()]);
    let ran = run::run(&start.folder, &args);

    let mut lines = vec![format!("exit code {}", ran.code)];
    if let Some(view) = View::parse(&ran.out) {
        lines.extend(view.diagnostics().iter().map(|finding| line(finding, &start.folder)));
        lines.extend(each(&view.0["clusters"]).map(members));
    }
    if case.is_change() {
        args.insert(0, "changes".to_owned());
        let plan = View::parse(&run::run(&start.folder, &args).out).expect("a plan");
        lines.extend(each(&plan.0["clusters"]).map(|cluster| format!("verdict {}", cluster["verdict"])));
    }
    lines
}

fn arguments(case: &Case, roots: &[String], start: &Start) -> Vec<String> {
    let given = |name: &str| {
        let absolute = path::join(&slashes(case.on_disk()), name);
        if start.is_absolute {
            return absolute;
        }
        let relative = path::relative(&absolute, &slashes(&start.folder));
        if relative.is_empty() { ".".to_owned() } else { relative }
    };

    let mut all = Vec::new();
    let mut rest = case.args.iter();
    while let Some(arg) = rest.next() {
        if WITH_PATH.contains(&arg.as_str()) {
            all.extend([arg.clone(), given(rest.next().unwrap())]);
        } else if !roots.contains(arg) {
            all.push(arg.clone());
        }
    }
    all.extend(roots.iter().map(|root| given(root)));
    all
}

fn line(finding: &Value, start: &Path) -> String {
    let place = &finding["labels"][0];
    let file = path::join(&slashes(start), text(&place["file"]));
    let fingerprint = text(&finding["fingerprint"]);
    let (code, severity) = (text(&finding["code"]), text(&finding["severity"]));
    format!("{code} {severity} {file}:{} {fingerprint} {}", place["start"], finding["nodes"])
}

fn members(cluster: &Value) -> String {
    let names = |key: &str| Vec::from_iter(each(&cluster[key]).map(|member| text(&member["name"])));
    format!("cluster of {:?} with {:?}, complete: {}", names("nodes"), names("clients"), cluster["complete"])
}

fn each(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn slashes(path: &Path) -> String {
    path::normalise(&path.to_string_lossy().replace('\\', "/"))
}
