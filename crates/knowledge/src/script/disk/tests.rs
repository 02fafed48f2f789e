//! Tests what is known about `server.properties` after a script has edited it.

use super::SimulatedDisk;
use crate::script::{ShellOptions, text_of};
use kraftlint_reading::source::FileId;

const NAME: &str = "server.properties";
const ORIGINAL: &str = "node.id=1\n#rack=a\nlisteners=A://:1\nadvertised.listeners=A://localhost:1\n";

/// Returns the content of `server.properties` after `script` has run, if it is known.
fn content_after(script: &str) -> Option<String> {
    let text = |text: &str| text_of(FileId(0), text);
    let variables = [(text("HOST"), text("kafka-2"))];
    let shell = ShellOptions { variables: &variables, has_no_other_variables: true, unrolls: true };
    let commands = shell.words(text(script).slice()).commands;
    let mut original = |path: &str| (path == NAME).then(|| text(ORIGINAL));
    let mut disk = SimulatedDisk::new(&variables);
    (1..=commands.len()).for_each(|end| disk.run(&commands[..end], &mut original));
    Some(disk.read(NAME, &mut original)?.text.known_str()?.to_owned())
}

#[test]
fn envsubst_only_sees_the_environment() {
    let script = "cat > template <<'EOF'\na=${HOST}:$PORT\nEOF\nexport PORT=1\nenvsubst < template > server.properties";
    assert_eq!(content_after(script).as_deref(), Some("a=kafka-2:1\n"));
    assert_eq!(content_after(&script.replace("export ", "")), None);
    assert_eq!(
        content_after(&script.replace("envsubst", "PORT=2 envsubst")).as_deref(),
        Some("a=kafka-2:2\n")
    );
}

#[test]
fn what_is_not_followed_is_unknown() {
    for script in [
        "if [ -f x ]; then echo a=1 >> $F; fi",
        "if [ -f x ]; then :; elif [ -n \"$HOST\" ]; then echo a=1 >> $F; fi",
        "read -r PORT; if [ -n \"$PORT\" ]; then echo a=1 >> $F; fi",
        "grep -q a $F || if [ -n \"$HOST\" ]; then echo a=1 >> $F; fi",
        "printf -v PORT 1; if [ -n \"$PORT\" ]; then echo a=1 >> $F; fi",
        "if [ \"$EUID\" = 0 ]; then echo a=1 >> $F; fi",
        "sed -i '2d' $F",
        "sed $(cat options) s/1/2/ $F",
        "sed -ni '/node/p' $F",
        "sed -i s/a/b/ *.properties",
        "awk 1 other > $F",
        "crudini --set $F '' a 1",
        "./configure.sh",
        "echo a=$(date) >> $F",
        r"echo 'a=1\nb=2' >> $F",
        "cp /other/* config/",
        "install -m 644 /other/server.properties .",
        "/usr/local/bin/configure",
        "read -p 'Edit the file, then press Enter'",
        "sed -i s/1/2/ /opt/kafka/server.properties",
        "sed -i s/1/2/ {server,broker}.properties",
        "P=1; : $((P += 1)); echo a=$P >> $F",
    ] {
        assert_eq!(content_after(&format!("F={NAME}\n{script}\n")), None, "{script}");
    }
}

#[test]
fn a_file_that_doubles_again_and_again_becomes_unknown() {
    assert_eq!(content_after(&"sed -i 's/.*/&&/' server.properties\n".repeat(64)), None);
    assert_eq!(content_after(&"cat server.properties >> server.properties\n".repeat(64)), None);
}

proptest::proptest! {
    #[test]
    fn any_script_has_a_result(script in r#"(sed -i |sed -E |echo -e |printf |cat |tee |envsubst| server\.properties|'s/|/g'|[/'"é漢\\&%s1$(){}\[\]*.|;<>a= \n]|>> |<<E\n|\nE\n|f\(\) \{ |; \}|\nf |for i in 1 2; do |; done|if \[ -[nz] |\]; then |; else |; elif |; fi|return|break|A\+?=\(|\$\(\(|\$\{HOST:1\})*"#) {
        content_after(&script);
    }
}
