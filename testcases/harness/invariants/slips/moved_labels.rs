//! Release 2ee1159 marked another line for these slips, or only gave a hint. Its baselines still hide them.

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, case, run, scratch, trial};

const CASES: [&str; 6] = [
    "KL101-duplicate-node-id/id-inherited-through-merge",
    "KL101-duplicate-node-id/inventory-with-facts",
    "KL116-voters-differ/advice-inner-port-of-container",
    "KL116-voters-differ/one-name-without-domain",
    "KL226-advertised-port-unreachable/only-inner-listener-published",
    "KL226-advertised-port-unreachable/published-as-another-port-for-nobody",
];

pub(super) fn trials() -> impl Iterator<Item = Trial> {
    CASES
        .into_iter()
        .map(|name| trial(format!("slips::baseline of release 2ee1159 for {name}"), move |c| hides(c, name)))
}

fn hides(c: &mut Complaints, name: &str) {
    let (from, copy) = (case::root().join("testcases/rules").join(name), scratch::new_folder());
    let folder = copy.path();
    for file in case::files_below(&from) {
        run::write(folder, file.strip_prefix(&from).unwrap(), std::fs::read(&file).unwrap());
    }
    run::write(folder, "kraftlint.toml", "");
    run::write(folder, "known.json", include_str!("baseline-2ee1159.json"));

    let with_baseline = || run::run(folder, &["--baseline", "known.json"]).code;
    c.equal("without the baseline", &1, &run::run(folder, &["."]).code);
    c.equal("with it", &0, &with_baseline());
    run::run(folder, &["baseline", "prune", "--baseline", "known.json"]);
    c.equal("after pruning it", &0, &with_baseline());
}
