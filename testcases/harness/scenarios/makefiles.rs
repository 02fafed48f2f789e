//! A makefile is read by the rules of make, or else its values are unknown.

use libtest_mimic::Trial;

use super::plain_values::{words, written};
use crate::harness::support::{Complaints, run, trial};

const OK: &str = "ok cluster id";
const DIFFERS: &str = "error[KL130]";
/// Neither "ok" nor a problem.
const UNKNOWN: &str = "";

/// A makefile, and the result for the cluster id. `F1 <a>` formats the first of two nodes with one id, and `<b>` is another id.
type Row = (&'static str, &'static str);

const REFERENCES: &[Row] = &[
    ("all:\n\tF1 $(shell cat $(FILE))\n\tF2 $(shell cat $(FILE))", UNKNOWN),
    ("all:\n\tF1 ${shell cat ${FILE}}\n\tF2 $(if $(ID),$(ID),<b>)", UNKNOWN),
    ("all:\n\tF1 <a>\n\tF2 $(shell cat \\\n\t\t$(FILE))", UNKNOWN),
    ("all:\n\t$(info $(word 1,a b))F1 <a>\n\tF2 $(ID_$(STAGE))", UNKNOWN),
    ("A = <a>\nB = <b>\nall:\n\tF1 ${A}\n\tF2 $B", DIFFERS),
    ("one: ; F1 <a>\ntwo: one ; F2 <b>", DIFFERS),
];

const ASSIGNMENTS: &[Row] = &[
    ("ID = <b>\noverride ID = <a>\nall:\n\tF1 <a>\n\tF2 $(ID)", UNKNOWN),
    ("ID = <b>\ndefine ID\n<a>\nendef\nall:\n\tF1 <a>\n\tF2 $(ID)", UNKNOWN),
    ("ID = <b>\nall:\n\t$(eval ID := <a>)\n\tF1 <a>\n\tF2 $(ID)", UNKNOWN),
    ("ID = <b>\nifndef OLD\n\tID = <a>\nendif\nall:\n\tF1 <a>\n\tF2 $(ID)", UNKNOWN),
    ("ID = <b>\nid:\n\t$(eval ID := <a>)\nall: id\n\tF1 <a>\n\tF2 $(ID)", UNKNOWN),
    ("ID = <b>\nother:\n\t$(eval ID := <a>)\nall:\n\tF1 <a>\n\tF2 $(ID)", DIFFERS),
    ("ID = <b>\nifdef X\n\tID = <a>\nendif\nall:\n\tF1 <a>\n\tF2 $(ID)", DIFFERS),
    ("HINT = run \\\n\tF2 <b>\nall:\n\tF1 <a>\n\tF2 <a>", OK),
    ("all:\n\tF1 <a>\n\tF2 $(ID)\n\tenv \\\n  ID=<b>", UNKNOWN),
];

const SHELLS: &[Row] = &[
    ("all:\n\tID=<a>\n\tF1 $$ID\n\tF2 $$ID", UNKNOWN),
    ("all:\n\texport ID=<b>\n\tF1 <a>\n\tF2 $${ID}", UNKNOWN),
    ("all:\n\tID=<a>; \\\n\tF1 $$ID; \\\n\tF2 $$ID", OK),
    (".ONESHELL:\nall:\n\tID=$$(kafka-storage.sh random-uuid)\n\tF1 $$ID\n\tF2 $$ID", OK),
    (".ONESHELL:\nall:\n\tID=<b>\n\tF1 <a>\n\tF2 $$ID", DIFFERS),
    (".ONESHELL:\none:\n\tID=<a>\n\tF1 $$ID\ntwo:\n\tF2 $$ID", UNKNOWN),
    ("# .ONESHELL:\nall:\n\tID=<a>\n\tF1 $$ID\n\tF2 $$ID", UNKNOWN),
    ("define BOTH\n\tID=<a>\n\tF1 $$ID\n\tF2 $$ID\nendef\nall:\n\t$(BOTH)", UNKNOWN),
    ("define BOTH\n\tID=<a>\n\tF1 $$ID\n\tF2 $$ID\nendef\nexport BOTH\nall:\n\tsh -c \"$$BOTH\"", OK),
];

const CONDITIONALS: &[Row] = &[
    ("all:\n\tF1 <a>\nifdef X\n\tF2 <b>\nelse\n\tF2 <a>\nendif", OK),
    ("all:\n\tF1 <a>\nifdef X\n\tF2 <a>\nelse\n\tF2 <b>\nendif", DIFFERS),
    ("X = 1\nall:\n\tF1 <a>\nifdef X\n\tF2 <b>\nelse\n\tF2 <a>\nendif", DIFFERS),
    ("all:\n\tF1 <a>\nifdef X\n\tF2 <b>\nelse\n\tF2 <a>\nendif\nX = 1", OK),
    ("all:\n\tF1 <a>\n  ifdef X # rare\n\tF2 <b>\n  endif", UNKNOWN),
    ("all:\n\tF1 <a>\nifeq (0,1)\n\tF2 <b>\nendif\n\tF2 <a>", OK),
    (
        "X ?= b\nall:\n\tF1 <a>\nifeq ($(X), a)\n\tF2 <b>\nelse ifneq '${X}' \"b\"\n\tF2 <b>\nelse\n\tF2 <a>\nendif",
        OK,
    ),
    ("Y = b\nX := $(Y) # a blank\nall:\n\tF1 <a>\nifeq ($(X),b)\n\tF2 <b>\nelse\n\tF2 <a>\nendif", OK),
    ("X = b # a blank\nall:\n\tF1 <a>\nifeq ($(strip $(X)),b)\n\tF2 <b>\nelse\n\tF2 <a>\nendif", DIFFERS),
    ("all:\n\tF1 <a>\nifdef X\nifndef Y\n\tF2 <b>\nendif\nelse\n\tF2 <a>\nendif", OK),
    ("all:\n\tF1 <a>\nifeq ($(shell uname),Darwin)\n\tF2 <b>\nelse\n\tF2 <a>\nendif", UNKNOWN),
    ("-include local.mk\nall:\n\tF1 <a>\nifdef X\n\tF2 <a>\nelse\n\tF2 <b>\nendif", UNKNOWN),
    ("all:\nifdef X\n\tF1 <b>\n\tF2 <b>\nelse\n\tF1 <a>\n\tF2 <a>\nendif", OK),
    ("all:\nifdef X\n\tF1 <b>\n\tF2 <b>\nelse\n\tF1 <a>\n\tF2 <b>\nendif", DIFFERS),
    ("all:\nifeq ($(SURE),yes)\n\tF1 <a>\n\tF2 <b>\nendif", DIFFERS),
    ("all:\nifeq ($(NODE),1)\n\tF1 <a>\nelse\n\tF2 <b>\nendif", DIFFERS),
    ("ifdef X\nID = <b>\nendif\nall:\n\tF1 <a>\n\tF2 $(ID)", UNKNOWN),
    ("ifdef X\nID = <a>\nendif\nall:\n\tF1 $(ID)\n\tF2 $(ID)", UNKNOWN),
    ("ifndef ID\nID = <b>\nendif\nall:\n\tF1 <a>\n\tF2 $(ID)", DIFFERS),
    (".ONESHELL:\nall:\n\tID=<a>\nifdef X\n\tID=<b>\nendif\n\tF1 <a>\n\tF2 $$ID", UNKNOWN),
];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("makefiles::references", |c| check(REFERENCES, c)),
        trial("makefiles::assignments", |c| check(ASSIGNMENTS, c)),
        trial("makefiles::shells", |c| check(SHELLS, c)),
        trial("makefiles::conditionals", |c| check(CONDITIONALS, c)),
        trial("makefiles::topics of a branch", topics),
    ]
}

fn node(id: u32) -> String {
    format!(
        "process.roles=broker,controller
node.id={id}
controller.quorum.voters=1@oak1:9093,2@oak2:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://oak{id}:9092,CONTROLLER://oak{id}:9093
log.dirs=/data/kafka
offsets.topic.replication.factor=2
transaction.state.log.replication.factor=2
transaction.state.log.min.isr=1"
    )
}

fn output(makefile: &str) -> String {
    let makefile = makefile
        .replace("F1", "kafka-storage.sh format -c oak1.properties -t")
        .replace("F2", "kafka-storage.sh format -c oak2.properties -t")
        .replace("<a>", "q7Tn2VxPRk6bY0wLc4HsDg")
        .replace("<b>", "Mx4tG0nVQ7e2rWb9ZyHcuA");
    let folder =
        written(&[("Makefile", &makefile), ("oak1.properties", &node(1)), ("oak2.properties", &node(2))]);
    let result = run::run::<&str>(folder.path(), &[]);
    words(&(result.out + &result.err))
}

fn check(rows: &[Row], c: &mut Complaints) {
    for (makefile, expected) in rows {
        let text = output(makefile);
        let result = [DIFFERS, "error[", "warning[KL13", OK].into_iter().find(|sign| text.contains(sign));
        c.equal(&format!("{makefile:?}"), expected, &result.unwrap_or(UNKNOWN));
    }
}

fn topics(c: &mut Complaints) {
    let create = "\tkafka-topics.sh --bootstrap-server oak1:9092 --create --replication-factor";
    let rows = [
        (format!("all:\nifdef X\n{create} 3 --topic a\nendif"), false),
        (format!("all:\nifndef X\n{create} 3 --topic a\nendif"), true),
        (format!("all:\nifdef NAME\n{create} 3 --topic $(NAME)\nendif"), true),
        (
            format!("all:\nifeq ($(shell id -u),0)\n{create} 3 --topic a\nelse\n{create} 2 --topic a\nendif"),
            false,
        ),
    ];
    for (makefile, is_reported) in rows {
        c.equal(&format!("{makefile:?}"), &is_reported, &output(&makefile).contains("[KL310]"));
    }
}
