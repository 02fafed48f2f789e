//! With `strict`, a harmless edit of a deploy script passes, and any other does once a comment records its review.

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, run, sample, scratch, trial};

const COMPOSE: &str =
    include_str!("../../rules/KL952-data-directory-changed/project-option/before/compose.yml");

/// A file, its text with `<before|after>` for each edit, and whether the change passes. `OK` stands for the comment.
const EDITS: &[(&str, &str, bool)] = &[
    ("up.sh", "DC up -d<| --wait --wait-timeout 60 --quiet-pull>", true),
    ("up.sh", "DC <|--progress plain >up -d", true),
    ("up.sh", "DC up -d<| \\\n  --wait>", true),
    ("up.sh", "ssh box \"cd /srv/shop && DC up -d<| --wait>\"", true),
    ("Makefile", "C = DC\nup:\n\t$(C) up -d<| --wait>", true),
    ("justfile", "up:\n  DC up -d<| --wait>", true),
    ("up.sh", "DC up -d< --wait|>", false),
    ("up.sh", "DC up -d<| --wait --force-recreate>", false),
    ("up.sh", "DC exec kafka tidy up<| --wait>", false),
    ("up.sh", "<|sudo >DC up -d", false),
    ("up.sh", "docker <|--context other >compose up -d", false),
    ("up.sh", "ssh <one|other> 'cd /srv/shop && DC up -d'", false),
    ("shop.service", "[Service]\nExecStart=DC up<| --wait>", false),
    ("up.sh", "<|OK\n>DC up -d<| --force-recreate>", true),
    ("up.sh", "<|OK\n>DC up \\\n  -d<| --force-recreate>", true),
    ("up.sh", "<DC stop|OK>\nDC up -d", true),
    ("justfile", "up:\n<|  OK\n>  DC up -d<| --force-recreate>", true),
    ("up.sh", "OK\nDC up -d<| --force-recreate>", false),
    ("up.sh", "<|# kraftlint: ignore[KL903]\n>DC up -d<| --force-recreate>", false),
    ("up.sh", "<|OK\n>DC up -d<| --force-recreate>\n<|DC restart>", false),
    ("up.sh", "<DC stop|>\n<|OK\n>DC up -d<| --force-recreate>", false),
    ("up.sh", "<|OK\n>DC down<| -v>\nDC up -d", false),
];

pub(super) fn trials() -> Vec<Trial> {
    vec![trial("reviewed_edits::table", table), trial("reviewed_edits::down over ssh", down_over_ssh)]
}

fn table(c: &mut Complaints) {
    for (file, text, passes) in sample::rows(EDITS) {
        let ran = change("compose.yml", file, text);
        c.check((ran.code == 0) == *passes, || format!("{text:?}: {}", ran.out));
    }
    let ran = change("compose.yml", "up.sh", "DC up -d<| --force-recreate>");
    c.has(&Vec::from_iter(ran.out.split_whitespace()).join(" "), &["# kraftlint: ignore[KL903] REASON"]);
}

/// Only the copy shows which project runs there.
fn down_over_ssh(c: &mut Complaints) {
    let script = |folder: &str| {
        format!("scp mq/compose.yml box:/opt/bus/\nssh box 'cd {folder} && DC <pull|down -v> && DC up -d'")
    };
    c.has(&change("mq/compose.yml", "ship.sh", &script("/opt/bus")).out, &["[KL974]"]);
    c.lacks(&change("mq/compose.yml", "ship.sh", &script("/opt/web")).out, &["[KL974]"]);

    let scaled = "rsync -a mq/ box:/opt/bus/\nssh box 'cd /opt/bus && DC up -d<| --scale kafka=2>'";
    c.has(&change("mq/compose.yml", "ship.sh", scaled).out, &["[KL608]"]);
}

fn change(compose: &str, file: &str, text: &str) -> run::Ran {
    let folder = scratch::new_folder();
    let edit = regex::Regex::new(r"<([^|]*)\|([^>]*)>").unwrap();
    for (side, own) in [("before", "${1}"), ("after", "${2}")] {
        let text = edit.replace_all(text, own).replace("DC", "docker compose");
        run::write(&folder.path().join(side), compose, COMPOSE);
        run::write(
            &folder.path().join(side),
            file,
            text.replace("OK", "# kraftlint: ignore[KL903] tried it") + "\n",
        );
    }
    run::run(folder.path(), &["changes", "--strict", "--before", "before", "after"])
}
