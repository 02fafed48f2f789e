//! Tests how scripts, units and makefiles are split into commands, and which calls and edits are found in them.

use proptest::prelude::*;

use super::*;
use kraftlint_reading::text::HOLE;

fn parse_shell(source: &str) -> Script {
    parse_script(FileId(0), source)
}

/// Parses `source` and summarizes its commands with [`describe`].
fn command_summaries(source: &str) -> Vec<String> {
    describe(&parse_shell(source))
}

/// Returns a line for each command: its hosts, and then its words joined by `|`, with `?` for unknown parts.
fn describe(script: &Script) -> Vec<String> {
    let show = |c: &Command| {
        let hosts = c.hosts.iter().map(|h| format!("{h}: "));
        let set = c.assignments.iter().map(|(k, v)| format!("{k}={v}"));
        let words = c.words.iter().map(|w| w.text.as_str().to_owned());
        let words = if c.is_export { set.collect() } else { set.chain(words).collect::<Vec<_>>() };
        format!("{}{}", hosts.collect::<String>(), words.join("|")).replace(HOLE, "?")
    };
    script.commands.iter().filter(|c| !c.only_starts_commands).map(show).collect()
}

/// Returns the value with `?` for unknown parts, or `-` if there is none.
fn display_value(value: Option<&Text>) -> String {
    value.map_or("-", Text::as_str).replace(HOLE, "?")
}

#[test]
fn splits_commands_and_words() {
    let cases: &[(&str, &[&str])] = &[
        ("a b\nc", &["a|b", "c"]),
        ("a && b || c; d & e | f", &["a", "b", "c", "d", "e", "f"]),
        ("#!/bin/sh\na 'b c' \"d e\"f \\g\\ h # i", &["a|b c|d ef|g h"]),
        ("a b\\\n  c\\\r\n d\r\ne", &["a|b|c|d", "e"]),
        ("a '' \"\" b#c", &["a|||b#c"]),
        ("a \"\\$b \\\"c\\\" \\d\"", &["a|$b \"c\" \\d"]),
        ("a >b 2>&1 <c &>d 3>>e f", &["a|f"]),
        ("a <<EOF b\nno this\nEOF\nc", &["a|b", "c"]),
        ("a <<-'E'\n\tno\n\tE\nc", &["a", "c"]),
        ("a <<< b c\nd", &["a|c", "d"]),
        ("(a; b) && { c; d; }", &["a", "b", "c", "d"]),
        ("if a; then b; elif c; then d; else e; fi; f", &["a", "b", "c", "d", "e", "f"]),
        ("while ! a; do b; done <f\nuntil c\ndo d\ndone", &["a", "b", "c", "d"]),
        ("for x in 1 2; do a $x; done", &["a|?"]),
        ("case $1 in a|b) c ;; (*) d;; esac; e", &["c", "d", "e"]),
        ("f() { a; }\nfunction g { b; }\nf", &["a", "b", "f"]),
        ("[[ -f a && ( b < c ) ]] && d; (( 1 > 2 )) || e", &["[[|-f|a|b|c|]]", "d", "e"]),
        ("a $(b c) \"`d` x\"", &["b|c", "d", "a|?|? x"]),
        ("a $((1+2)) $(b $(c)) <(d)", &["c", "b|?", "d", "a|?|?|?"]),
        ("A=1 B='2 3' c", &["A=1|B=2 3|c"]),
        ("a done fi $", &["a|done|fi|$"]),
        ("a 'open", &["a|open"]),
        ("a $(b", &["b", "a|?"]),
        ("(a) ) b", &["a", "b"]),
    ];
    for (input, expected) in cases {
        assert_eq!(command_summaries(input), *expected, "{input:?}");
    }
}

#[test]
fn follows_literal_variables() {
    let cases: &[(&str, &str)] = &[
        ("A=b\nc $A ${A}d \"$A\" '$A' $B", "c|b|bd|b|$A|?"),
        ("A='b c'\nd $A \"$A\"", "d|b|c|b c"),
        ("A=b; B=$A/c; d $B", "d|b/c"),
        ("export A=b\nc $A", "c|b"),
        ("A=$(b)\nc $A", "c|?"),
        ("A=b\nA+=c\nd $A", "d|?"),
        ("A=b\nA=c\nd $A", "d|c"),
        ("if a; then A=b; fi\nc $A", "c|?"),
        ("if a; then A=b; c $A; fi", "c|b"),
        ("A=b\nif x; then A=c; fi; d $A", "d|?"),
        ("A=0\nfor i in 1 2; do c $A; A=1; done", "c|?"),
        ("A=0\nfor i in 1 2; do c $A; done", "c|0"),
        ("[ -n x ] && A=b; c $A", "c|?"),
        ("[[ -n x ]] && A=b; c $A", "c|?"),
        ("a || A=b; c $A", "c|?"),
        ("A=b && c $A", "c|b"),
        ("(A=b); c $A", "c|?"),
        ("{ A=b; }; c $A", "c|b"),
        ("A=b; . ./env; c $A", "c|?"),
        ("A=b; read A; c $A", "c|?"),
        ("A=b; c ${A:-d} ${B:-d} ${A%x}", "c|b|?|?"),
        ("A=1; f() { c $A; }; A=2; f", "c|?"),
        ("A=(x y); c $A", "c|?"),
    ];
    for (input, expected) in cases {
        let summaries = command_summaries(input);
        // In each case, the command under test is the last call of `c` or `d` with arguments.
        let last = summaries.iter().rfind(|l| l.starts_with(['c', 'd']) && l.contains('|'));
        assert_eq!(last.map(String::as_str), Some(*expected), "{input:?} {summaries:?}");
    }
}

#[test]
fn an_expanded_value_points_at_its_definition() {
    let input = "A=abc\nc x$A";
    let found = parse_shell(input);
    let word = &found.commands[1].words[1];
    assert_eq!(word.text.slice().range(2..3).span().range(), 3..4, "inside the definition");
    assert_eq!(word.text.slice().variable_references().map(|u| u.span.start).collect::<Vec<_>>(), [9]);
    assert_eq!(word.span.range(), 8..11);
}

#[test]
fn follows_commands_into_other_shells() {
    let cases: &[(&str, &[&str])] = &[
        ("ssh -p 22 root@h1 'cd /opt && a b'", &["h1: cd|/opt", "h1: a|b"]),
        ("ssh h1 a \"b c\" d", &["h1: a|b|c|d"]),
        ("H=h1; ssh $H \"a $H\"", &["H=h1", "h1: a|h1"]),
        ("docker exec -it -e A=b kafka1 bash -c 'a; b'", &["kafka1: a", "kafka1: b"]),
        ("docker compose -f x.yml exec -T broker a b", &["broker: a|b"]),
        ("ssh h1 'docker exec k sh -c \"a\"'", &["h1: k: a"]),
        ("sudo -u kafka nohup a b &", &["a|b"]),
        ("bash -lc 'A=b; c $A'", &["A=b", "c|b"]),
        ("A=b; export B=c; sh -c 'd $A $B'", &["A=b", "B=c", "d|?|c"]),
        ("su - kafka -c 'a b'", &["a|b"]),
        ("docker run --rm -v a:b image a b", &["image: a|b"]),
        ("env A=b timeout -s 9 10 a b", &["a|b"]),
        ("bash x.sh", &["bash|x.sh"]),
    ];
    for (input, expected) in cases {
        assert_eq!(command_summaries(input), *expected, "{input:?}");
    }
}

#[test]
fn finds_the_cluster_id_and_config_of_format() {
    let id_and_config = |s: &str| {
        let found = parse_shell(s).format_calls();
        assert_eq!(found.len(), 1, "{s:?}");
        let id = match &found[0].cluster_id {
            None => "none".to_owned(),
            Some(FormatClusterId::Known(id)) => id.as_str().to_owned(),
            Some(FormatClusterId::Random(_)) => "random".to_owned(),
            Some(FormatClusterId::Unknown(_)) => "unknown".to_owned(),
        };
        format!("{id} {}", display_value(found[0].config.as_ref()))
    };
    assert_eq!(
        id_and_config("bin/kafka-storage.sh format -t X -c config/kraft/server.properties"),
        "X config/kraft/server.properties"
    );
    assert_eq!(id_and_config("$KAFKA_HOME/bin/kafka-storage.sh format --cluster-id=X --config s.p"), "X s.p");
    assert_eq!(id_and_config("kafka-storage format -tX -c=s.p"), "X s.p");
    assert_eq!(id_and_config("kafka-storage format --cluster X --ignore"), "X -");
    assert_eq!(id_and_config("kafka-storage format -t $(kafka-storage random-uuid) -c s"), "random s");
    assert_eq!(
        id_and_config("ID=$(bin/kafka-storage.sh random-uuid)\nkafka-storage.sh format -t $ID -c s"),
        "random s"
    );
    assert_eq!(
        id_and_config("ID=\"`/opt/kafka-storage random-uuid`\"; kafka-storage format -t \"$ID\" -c s"),
        "random s"
    );
    assert_eq!(id_and_config("kafka-storage format -t $CLUSTER_ID -c s"), "unknown s");
    assert_eq!(
        id_and_config("ID=abc\nfor h in 1 2; do ssh n$h \"kafka-storage.sh format -t $ID -c s$h\"; done"),
        "abc s?"
    );
    assert_eq!(id_and_config("sudo -u kafka kafka-storage format -c s"), "none s");
}

#[test]
fn other_commands_are_not_format_calls() {
    assert!(parse_shell("echo kafka-storage format -t X; kafka-storage info -c s").format_calls().is_empty());
}

#[test]
fn finds_all_options_of_format() {
    let source =
        "ssh h1 docker exec k kafka-storage.sh format -t X -c s -s -N -g -I 0@h:1:id -r 3.9 -S a -S b -f k=1";
    let found = parse_shell(source).format_calls().remove(0);
    assert!(
        found.standalone.is_some()
            && found.no_initial_controllers.is_some()
            && found.ignore_formatted.is_some()
    );
    assert_eq!(display_value(found.initial_controllers.as_ref()), "0@h:1:id");
    assert_eq!(display_value(found.release_version.as_ref()), "3.9");
    assert_eq!((found.add_scram.len(), found.features.len()), (2, 1));
    assert_eq!(display_value(found.host.as_ref()), "h1");
    assert_eq!(source.get(found.tool.range()), Some("kafka-storage.sh"));
    assert!(!found.has_unknown_argument);
}

#[test]
fn a_variable_among_format_options_is_an_unknown_argument() {
    assert!(parse_shell("kafka-storage format $OPTS -t X").format_calls()[0].has_unknown_argument);
}

#[test]
fn finds_created_topics() {
    let s = "kafka-topics.sh --bootstrap-server k1:9092 --create --if-not-exists --topic a --partitions=3 \
             --replication-factor 2 --config min.insync.replicas=2 --config=x=y=z\nkafka-topics --list";
    let found = parse_shell(s).created_topics();
    assert_eq!(found.len(), 1);
    let topic = &found[0];
    let options = [&topic.name, &topic.partitions, &topic.replication_factor, &topic.bootstrap];
    assert_eq!(options.map(|t| display_value(t.as_ref())), ["a", "3", "2", "k1:9092"]);
    let configs: Vec<_> = topic.configs.iter().map(|(k, v)| (k.as_str(), v.as_str())).collect();
    assert_eq!(configs, [("min.insync.replicas", "2"), ("x", "y=z")]);
    assert_eq!(topic.partitions.as_ref().map(|p| s.get(p.span().range())), Some(Some("3")));
}

#[test]
fn finds_server_starts() {
    let s = "nohup bin/kafka-server-start.sh -daemon c/s.properties --override node.id=1 --override a= --override b >l &";
    let found = parse_shell(s).server_starts();
    assert_eq!(display_value(found[0].config.as_ref()), "c/s.properties");
    let overrides: Vec<_> = found[0].overrides.iter().map(|(k, v)| (k.as_str(), v.as_str())).collect();
    assert_eq!(overrides, [("node.id", "1"), ("a", ""), ("b", "")]);
}

#[test]
fn finds_docker_run() {
    let s = "docker run -d --name k1 --network=kafka-net -h k1 -p 9092:9092 -dp9093:9093 -e KAFKA_NODE_ID=1 \\\n \
             --env A='b c' --env-file=k.env -v /d:/d --restart always --privileged apache/kafka:3.9.0 a -b";
    let found = parse_shell(s).docker_runs();
    assert_eq!(found.len(), 1);
    let run = &found[0];
    let single_values = [&run.name, &run.network, &run.hostname, &run.image];
    assert_eq!(
        single_values.map(|t| display_value(t.as_ref())),
        ["k1", "kafka-net", "k1", "apache/kafka:3.9.0"]
    );
    let joined = |values: &[Text]| values.iter().map(|t| t.as_str().to_owned()).collect::<Vec<_>>().join(",");
    assert_eq!(joined(&run.env), "KAFKA_NODE_ID=1,A=b c");
    assert_eq!(joined(&run.publishes), "9092:9092,9093:9093");
    assert_eq!(
        (joined(&run.volumes), joined(&run.env_files), joined(&run.command)),
        ("/d:/d".into(), "k.env".into(), "a,-b".into())
    );
}

#[test]
fn compose_run_is_not_docker_run() {
    assert!(parse_shell("docker compose run --rm kafka a").docker_runs().is_empty());
}

#[test]
fn finds_podman_run_on_another_host() {
    assert_eq!(parse_shell("ssh h1 'podman run x'").docker_runs().len(), 1);
}

#[test]
fn exports_before_a_run_script() {
    let s = "A=1\nexport KAFKA_NODE_ID=7 X=$Y A\nexec /etc/confluent/docker/run";
    let exports: Vec<_> =
        parse_shell(s).exports().map(|(k, v)| format!("{k}={}", v.as_str().replace(HOLE, "?"))).collect();
    assert_eq!(exports, ["KAFKA_NODE_ID=7", "X=?", "A=1"]);
}

#[test]
fn words_from_another_file_keep_their_spans() {
    /// Where the command begins in its compose file.
    const OFFSET: usize = 50;
    let s = "bash -c \"kafka-storage.sh format -t X -c /s.p && exec kafka-server-start.sh /s.p\"";
    let word = |range: std::ops::Range<usize>| {
        Text::literal(
            &s[range.clone()],
            Span::new(FileId(0), OFFSET + range.start..OFFSET + range.end),
            ValueEncoding::default(),
        )
    };
    let words = [word(0..4), word(5..7), word(9..s.len() - 1)];
    let found = parse_argv(&words);
    assert_eq!(found.format_calls().len(), 1);
    let start = &found.server_starts()[0];
    assert_eq!(
        start
            .config
            .as_ref()
            .map(|c| s.get(c.span().start as usize - OFFSET..c.span().end as usize - OFFSET)),
        Some(Some("/s.p"))
    );
}

#[test]
fn hostile_input_gives_a_result_of_linear_size() {
    let n = 100_000;
    for part in [
        "$(",
        "`",
        "\"",
        "'",
        "${",
        "(",
        ")",
        "{ ",
        "if ",
        "case x in ",
        "a() ",
        "<<E\n",
        "A=$A$A\n",
        "A=x\nb $A\n",
        "\"$(",
        "bash -c '",
        "ssh h ",
        "sudo ",
        "eval ",
        "$((",
        "((",
        "[[ ",
        "ExecStart=",
        "%i",
        "\\",
        ";;",
        "esac ",
        "fi\n",
        "A=(",
        "export A=b;",
        "&&",
        "for x in ",
        "docker run ",
        "docker exec a ",
        "<(",
        "#",
        "$'",
        "\u{fdd0}",
        "é",
        "if a; then A=b; fi\n",
    ] {
        let found =
            parse_shell(&format!("kafka-storage.sh format -t a -c b\n{}", part.repeat(n / part.len())));

        // Each level of nesting may have the words once more.
        let words: usize = found.commands.iter().map(|command| command.words.len()).sum();
        assert!(found.commands.len() <= 2 * n && words <= 4 * n, "{part:?} gives {words} words");
        assert_eq!(found.format_calls().len(), 1, "{part:?}");
        assert!(found.created_topics().is_empty() && found.server_starts().is_empty(), "{part:?}");
        assert!(found.docker_runs().len() + found.edits().len() <= found.commands.len(), "{part:?}");
    }
}

#[test]
fn a_shell_takes_its_script_after_all_options() {
    for input in ["bash -c 'a b'", "bash -lc 'a b'", "sh -c -a 'a b'", "bash -o pipefail -ec 'a b'"] {
        assert_eq!(command_summaries(input), ["a|b"], "{input}");
    }
}

#[test]
fn knows_what_is_written_where() {
    let edits = |s: &str| -> Vec<String> {
        let show = |e: ScriptEdit| format!("{}<{}", e.file, e.source.as_ref().map_or("", |s| s.as_str()));
        parse_shell(s).edits().into_iter().map(show).collect()
    };
    assert_eq!(edits("f=b.properties\nsed 's/x/y/' a.properties > $f"), ["b.properties<a.properties"]);
    assert_eq!(
        edits("echo a=b >> a.properties; cp a.properties b.properties"),
        ["a.properties<", "b.properties<a.properties"]
    );
    assert_eq!(
        edits("sed -i s/a/b/ a.properties; echo a | tee -a b.properties; cat a.properties >log"),
        ["a.properties<", "b.properties<"]
    );
}

#[test]
fn an_edit_knows_what_each_command_of_sed_replaces() {
    let patterns = |call: &str| parse_shell(call).edits().remove(0).patterns;
    assert_eq!(patterns(r"sed -i 's/a\/b/c/g; s|d|e|' a.properties"), [r"a\/b", "d"]);
    assert_eq!(patterns("sed -i s/a/b/I s.properties"), ["a"]);
    assert!(patterns("sed -i '/a/s/=.*/=1/' a.properties").is_empty());
}

/// A unit whose start command has a comment inside it, and a variable that is only set after it.
const UNIT: &str = "[Service]\n# kept\nExecStart=-/k/bin/kafka-server-start.sh \\\n  ; why\n  /k/${F} --override node.id=%i\nEnvironment=F=a.properties B=1\n";

#[test]
fn a_unit_is_parsed_as_a_script() {
    let script = parse_unit(FileId(0), UNIT);
    let starts = script.server_starts();
    let start = starts.first().unwrap();
    assert_eq!(start.config.as_ref().unwrap().as_str(), "/k/a.properties");
    assert_eq!(start.overridden_id().unwrap().as_str(), HOLE.to_string());
    assert_eq!(UNIT.get(start.program.span().range()).unwrap(), "/k/bin/kafka-server-start.sh");
}

#[test]
fn a_variable_from_an_environment_file_is_unknown() {
    let from_file = UNIT.replace("Environment=", "Environment=C=2\nEnvironmentFile=/etc/k\nX=");
    let starts = parse_unit(FileId(0), &from_file).server_starts();
    assert!(starts.first().unwrap().config.as_ref().unwrap().known_str().is_none());
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn spans_stay_within_the_file(
        parts in proptest::collection::vec(
            proptest::sample::select(vec![
                "a", " ", "\n", "\"", "'", "\\", "$", "(", ")", "{", "}", "`", ";", "&", "|", "<", ">", "<<E", "E", "#", "A=",
                "$A", "${A", "é", "bash -c ", "ssh h ", "kafka-storage format ", "-t ", "if ", "fi", "case x in", ";;", "[[ ",
                "]]", "docker run ", "docker exec ", "export ", "for ", "do ", "=", "-", "\r\n", "\t",
            ]),
            0..30,
        )
    ) {
        let input = parts.concat();
        let found = parse_shell(&input);
        for command in &found.commands {
            for word in &command.words {
                for span in word.text.slice().spans() {
                    prop_assert!(input.get(span.range()).is_some());
                }
                prop_assert!(input.get(word.span.range()).is_some());
            }
            prop_assert!(input.get(command.span.range()).is_some());
        }
        let _ = (found.format_calls(), found.docker_runs(), found.created_topics(), found.server_starts(), found.edits());
        let unit = parse_unit(FileId(0), &input);
        for command in &unit.commands {
            prop_assert!(input.get(command.span.range()).is_some());
        }
    }
}

#[test]
fn recipes_of_a_makefile() {
    let makefile = "KAFKA ?= broker\nTOPICS = $(shell ls)\n\ntopics: up ## makes them\n\t@docker exec $(KAFKA) kafka-topics \\\n\t  --create --topic a$$X\n\
                    \t-rm ${TOPICS} $@\nup: ; docker compose up\n";
    let script = parse_file(FileId(0), "dev/Makefile", makefile);
    assert_eq!(
        describe(&script),
        ["broker: kafka-topics|--create|--topic|a?", "rm|?|?", "docker|compose|up"]
    );
    let span = script.commands.last().unwrap().words.first().unwrap().text.span();
    assert_eq!(makefile.get(span.range()), Some("docker"));
}
