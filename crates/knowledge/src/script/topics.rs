//! Resolves the name and the replication factor of each topic that a script creates in a loop or a function.
//!
//! ```text
//! for t in orders:3:3 events:6:1; do
//!   IFS=: read -r name partitions copies <<< "$t"
//!   kafka-topics.sh --create --topic "$name" --partitions "$partitions" --replication-factor "$copies" …
//! done
//! ```

use super::{Command, Script, ShellOptions, kafka_tools, parse};
use kraftlint_reading::text::Slice;

/// Replaces the commands in `script` that create topics with one command for each topic, if a name or a replication factor is unknown.
///
/// The commands come from parsing `text` again, with loops and function calls unrolled.
pub(super) fn unroll_creations(mut script: Script, text: Slice<'_>, shell: ShellOptions<'_>) -> Script {
    // The script is unrolled already.
    if shell.unrolls {
        return script;
    }
    if !may_forward_create(text.as_str()) && !script.commands.iter().any(creates_unresolved_topic) {
        return script;
    }
    let unrolled = parse::run(text, ShellOptions { unrolls: true, ..shell }).commands;
    let creations: Vec<Command> = unrolled.into_iter().filter(creates_topic).collect();
    if !creations.is_empty() {
        script.commands.retain(|command| !creates_topic(command));
        script.commands.extend(creations);
    }
    script
}

/// Returns `true` if `text` may pass `--create` to a function that forwards its arguments with `"$@"`, as in `topics --create …`.
fn may_forward_create(text: &str) -> bool {
    // The search for one character is a shortcut for most texts.
    text.contains('@') && text.contains("$@") && text.contains("--create")
}

fn creates_topic(command: &Command) -> bool {
    kafka_tools::create_topic(command).is_some()
}

/// Returns `true` if `command` creates a topic whose name or replication factor is partly unknown.
fn creates_unresolved_topic(command: &Command) -> bool {
    let Some(topic) = kafka_tools::create_topic(command) else { return false };
    [topic.replication_factor, topic.name].iter().flatten().any(|text| text.slice().has_hole())
}

#[cfg(test)]
mod tests {
    use crate::script::{CreateTopic, parse_script};
    use kraftlint_reading::source::FileId;
    use kraftlint_reading::text::{HOLE, Text};

    /// Returns `name=replication factor` for each topic that `script` creates.
    fn created(script: &str) -> String {
        let topics = parse_script(FileId(0), script).created_topics();
        let or_dash = |value: &Option<Text>| value.as_ref().map_or("-", Text::as_str).to_owned();
        let show =
            |topic: &CreateTopic| format!("{}={}", or_dash(&topic.name), or_dash(&topic.replication_factor));
        topics.iter().map(show).collect::<Vec<_>>().join(" ")
    }

    const CREATE: &str =
        "kafka-topics.sh --bootstrap-server k:9092 --create --topic \"$name\" --replication-factor $copies";

    #[test]
    fn unrolls_loops() {
        let read = "IFS=: read -r name parts copies <<< \"$t\"";
        assert_eq!(created(&format!("for t in a:1:1 'b:3:3'; do\n  {read}\n  {CREATE}\ndone\n")), "a=1 b=3");
        assert_eq!(
            created(&format!("l=(a:1:2 \"b:1:3\")\nfor t in \"${{l[@]}}\"\ndo\n{read}; {CREATE}\ndone")),
            "a=2 b=3"
        );
        assert_eq!(created(&format!("L='a b'\ncopies=3\nfor name in $L; do {CREATE}; done")), "a=3 b=3");
        assert_eq!(
            created(&format!(
                "while IFS=, read -r name copies; do\n{CREATE}\ndone <<EOF\na,2\n\nb,3\nEOF\necho"
            )),
            "a=2 b=3"
        );
        assert_eq!(
            created(&format!("for t in a:2 b:3; do name=${{t%%:*}} copies=${{t##*:}}\n{CREATE}; done")),
            "a=2 b=3"
        );
    }

    #[test]
    fn unrolls_functions() {
        let body = "local name=$1 copies=\"$2\"";
        assert_eq!(
            created(&format!("create() {{\n  {body}\n  {CREATE}\n}}\ncreate a 1\ncreate \"b\" 3 || true\n")),
            "a=1 b=3"
        );
        assert_eq!(
            created(&format!("function create {{ {body}; {CREATE}; }}\nfor n in a b; do create $n 2; done")),
            "a=2 b=2"
        );
    }

    #[test]
    fn applies_parameter_defaults() {
        let default = "local name=$1 copies=${2:-3}";
        let create = format!("create() {{\n{default}\n{CREATE}\n}}\ncreate a\ncreate b 1\n");
        assert_eq!(created(&create), "a=3 b=1");
    }

    #[test]
    fn splits_items_with_cut() {
        let cut = "name=$(echo \"$t\" | cut -d: -f1)\ncopies=$(echo $t | cut -d ':' -f 2)";
        assert_eq!(created(&format!("for t in a:2 b:3; do\n{cut}\n{CREATE}\ndone")), "a=2 b=3");
    }

    /// Bash gives the same names and factors.
    #[test]
    fn follows_the_shell() {
        for (script, topics) in [
            ("f() { name=$1; shift; copies=$2; CREATE; }\nf a 6 1", "a=1"),
            ("f() { name=$1; copies=$3; CREATE; }\ng() { f \"$1\" \"$2\" 1 6; }\ng a", "a=1"),
            ("copies=3\nf() { name=$1; CREATE; }\ncopies=1 f a", "a=1"),
            ("while read name copies; do CREATE; done <<EOF | tee log\na 1\nEOF\nsleep 5", "a=1"),
            ("readonly L=(a b)\ncopies=2\nfor name in \"${L[@]}\"; do CREATE; done", "a=2 b=2"),
            (
                "while read x && read y; do :; done <<E\n1\n2\nE\nwhile read name copies; do CREATE; done <<E\nb 1\nE",
                "b=1",
            ),
        ] {
            assert_eq!(created(&script.replace("CREATE", CREATE)), topics, "{script}");
        }
    }

    #[test]
    fn passes_arguments_on() {
        let script = "topics() {\n  docker exec k kafka-topics.sh --bootstrap-server k:9092 \"$@\"\n}\ntopics --list\n\
                      topics --create --topic a --replication-factor 3\n";
        assert_eq!(created(script), "a=3");
    }

    #[test]
    fn leaves_holes_for_unknown_items() {
        let unknown = created(&format!("for t in $(cat topics); do copies=${{t#*:}}; {CREATE}; done"));
        assert!(unknown.contains(HOLE), "{unknown}");
    }

    #[test]
    fn does_not_panic_on_broken_scripts() {
        for text in [
            "for t in a; do kafka-topics --create --replication-factor $x",
            "f() {",
            "while read a; do kafka-topics --create --replication-factor $a; done <<",
            "é=$é; for é in é; do é",
        ] {
            created(text);
        }
    }
}
