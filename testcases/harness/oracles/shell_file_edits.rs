//! A script leaves the same text in a file, whether kraftlint follows it or bash and GNU sed run it.

use std::fs;

use kraftlint_knowledge::script::{ShellOptions, SimulatedDisk, text_of};
use kraftlint_reading::source::FileId;
use libtest_mimic::Trial;

use crate::harness::support::{Complaints, child, needs, run, scratch, trial};

const NAME: &str = "server.properties";
const ORIGINAL: &str = "node.id=1\n#rack=a\nlisteners=A://:1\nadvertised.listeners=A://localhost:1\n";

/// Scripts that edit the file `$F`.
const SCRIPTS: &[&str] = &[
    "sed -i 's/node.id=1/node.id=2/' $F",
    "sed -i 's|listeners=.*|listeners=B://:2|' $F",
    "sed -i \"s#^advertised.listeners=.*#advertised.listeners=A://$HOST:1#\" $F",
    "sed -i.bak -e 's/^#rack/rack/' -e '/^node/d' $F",
    "sed -i 's/1/2/; s/A/B/g' $F",
    r"sed -i 's/\(node.id\)=.*/\1=7/;s/localhost/&.localdomain/' $F",
    r"sed -Ei 's/^#?(rack|node\.id)=[[:alnum:]]+$/\1=9/' $F",
    r"sed -i 's/A:\/\/:1/A:\/\/0.0.0.0:1/' $F",
    r"sed -i 's/^#\?rack=.*/rack=b\nx=a+b/' $F",
    "sed -i '/^listeners/s/1/5/' $F",
    "sed -i '/^node.id/a broker.rack=b' $F",
    r"sed -i '/^listeners=/c\listeners=C://:3' $F",
    "sed -i '$a last=1' $F",
    "sed -i 's/nowhere/x/' $F",
    "sed 's/1/2/' $F | sed 's/2/3/' > next && mv next $F",
    "echo a=1 b >> $F; echo -n c= >> $F; echo 2 >> $F",
    r#"echo -e "\na=1\nb=2" >> $F"#,
    r"printf '%s=%s\n' a 1 b 2 > $F",
    "echo a=1 2> errors >> $F",
    "echo a=1 | tee -a $F > /dev/null",
    "cat >> $F <<EOF\nhost=$HOST\nEOF",
    "cat <<'EOF' | tee $F\nhost=$HOST\nEOF",
    "cp $F old.properties; echo a=1 > new.properties; cat old.properties new.properties > $F",
    ": > $F; for i in 1 2; do echo \"p$i=$((9090 + i * 2))\" >> $F; done",
    "for i in $(seq 2) {4..5}; do echo p$i=1 >> $F; done",
    "set_to() { sed -i \"s|^$1=.*|$1=$2|\" $F; }\nset_to node.id ${HOST##*-}",
    "echo port=${PORT:-9092} >> $F",
    "A=(a=1); A+=(b=2); printf '%s\\n' \"${A[@]}\" >> $F",
    "if [ -n \"$HOST\" ]; then echo a=1 >> $F; else echo a=2 >> $F; fi",
    "if [ ! -z \"$PORT\" ]; then echo a=$PORT >> $F; fi",
    "if [[ -z $PORT ]]\nthen PORT=7\nfi\necho a=$PORT >> $F",
    "if [ -n $PORT ]; then echo a=1 >> $F; fi",
    "P=1; if [ $HOST = a ]; then P=2; elif test $HOST != a; then echo b=$P >> $F; else P=3; fi; echo a=$P >> $F",
    "if [ \"${PORT:-no}\" == no ]; then if [ \"$PORT\" ]; then echo a=1 >> $F; fi; echo b=1 >> $F; fi",
    "for i in 1 2 3; do if [ $i != 2 ]; then echo p$i=1 >> $F; fi; done",
    "f() { if [ -z \"$1\" ]; then echo a=0 >> $F; else echo b=$1 >> $F; fi; }\nf; f 2",
    "if [ -z \"$HOST\" ]; then cat >> $F <<EOF\na=1\nEOF\nfi",
    "bash -c 'echo a=1 >> server.properties; f() { echo b=$1 >> server.properties; }; f 2'",
    "f() { local i=5; }\nfor i in 1 2; do f; echo p$i=1 >> $F; done",
    "if [[ -z $PORT && -z $OTHER ]]; then echo a=1 >> $F; fi",
    "if [[ $HOST == kafka-* ]]; then echo a=1 >> $F; fi",
    "if ! [ -n \"$HOST\" ]; then echo a=1 >> $F; fi",
    "grep -q a $F || echo a=1 >> $F",
    "f() { [ -z \"$1\" ] && return; echo a=$1 >> $F; }\nf",
    "f() { echo a=1; }\nf >> $F",
    "f() { P=2; }\nP=1; f; echo a=$P >> $F",
    "for i in 1 2; do [ $i = 1 ] && continue; echo a=1 >> $F; done",
    "A=(a=1); [ -n \"$B\" ] && A+=(b=2); printf '%s\\n' \"${A[@]}\" >> $F",
];

pub(super) fn trials() -> Vec<Trial> {
    vec![trial("shell::edits of a file", agree)]
}

fn agree(c: &mut Complaints) {
    needs::bash();
    needs::gnu_tools();
    for script in SCRIPTS {
        let script = format!("F={NAME}\n{script}\n");
        c.equal(&script, &Some(after_bash(&script)), &after_kraftlint(&script));
    }
}

fn after_kraftlint(script: &str) -> Option<String> {
    let text = |text: &str| text_of(FileId(0), text);
    let variables = [(text("HOST"), text("kafka-2"))];
    let shell = ShellOptions { variables: &variables, has_no_other_variables: true, unrolls: true };
    let commands = shell.words(text(script).slice()).commands;
    let mut original = |path: &str| (path == NAME).then(|| text(ORIGINAL));
    let mut disk = SimulatedDisk::new(&variables);
    (1..=commands.len()).for_each(|end| disk.run(&commands[..end], &mut original));
    Some(disk.read(NAME, &mut original)?.text.known_str()?.to_owned())
}

fn after_bash(script: &str) -> String {
    let folder = scratch::new_folder();
    run::write(folder.path(), NAME, ORIGINAL);
    let mut bash = child::command("bash");
    bash.current_dir(&folder).args(["-ec", script]).env("HOST", "kafka-2");
    assert!(bash.output().unwrap().status.success(), "{script}");
    fs::read_to_string(folder.path().join(NAME)).unwrap()
}
