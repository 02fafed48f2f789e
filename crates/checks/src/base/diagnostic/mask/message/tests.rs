use super::*;

fn mask_log_line(line: &str) -> String {
    LogMask::new(&Sources::default()).mask_line(line)
}

fn mask_helm_message(message: &str, values: &str, template: &str) -> String {
    let mut sources = Sources::default();
    let inputs =
        [sources.add("values.yaml", values.as_bytes()), sources.add("templates/a.yaml", template.as_bytes())];
    mask_tool_message(message, &sources, &inputs)
}

#[test]
fn a_log_stays_readable() {
    for line in [
        "bus-1  | [2026-01-02 03:04:05,678] WARN [RaftManager id=1] Connection to node 2 (bus-2/10.0.0.2:9093) could not be established.",
        "java.net.UnknownHostException: quokka: Name or service not known",
        "Invalid cluster.id in: /var/lib/quokka/meta.properties. Expected q1Sh-9_ISia_zwGINzRvyQ, but read Zk3vQ8wYTe6nB1xHc5RaLg",
        "Principal = User:ann is Denied operation = READ from host = 10.0.0.7 on resource = Topic:LITERAL:orders",
        "Check if the quorum configuration is up to date, or wipe out the local state file if necessary",
        "Halting because the log directory went offline",
        "Topic quokkas not present in metadata after 60000 ms.",
        "java.io.IOException: keystore password was incorrect",
        "SaslAuthenticationException: Authentication failed: Invalid username or password (kafka.server.BrokerServer)",
        "No LoginModule found for com.quokka.auth.QuokkaLoginModule",
        "Invalid value quokka for configuration log.cleanup.policy: String must be one of: compact, delete",
        "ssl.key.password = [hidden]",
        "%3|1767323045.678|FAIL|rdkafka#producer-1| Failed to resolve 'bus:9092'",
        "Couldn't resolve server quokka:9092 from bootstrap.servers as DNS resolution failed for quokka",
        "Not authorized to access topics: [quokkas]",
        "start.sh: line 3: KAFKA_SSL_KEY_PASSWORD: unbound variable",
    ] {
        assert_eq!(mask_log_line(line), line);
    }
}

#[test]
fn a_known_word_is_hidden_in_the_position_of_a_secret() {
    for (line, shown) in [
        (
            "Value not specified for key 'leader' in JAAS config",
            "Value not specified for key '§' in JAAS config",
        ),
        (
            "Invalid value red leader for configuration ssl.key.password: Expected a string",
            "Invalid value § for configuration ssl.key.password: Expected a string",
        ),
        ("A_PASSWORD=the first leader B_PORT=9092", "A_PASSWORD=§ B_PORT=9092"),
        ("username=\"ann\" password=\"a\"b c\";", "username=\"ann\" password=\"§\";"),
        (
            "--add-scram SCRAM-SHA-256=[name=ann,password=a b] -c x",
            "--add-scram SCRAM-SHA-256=[name=ann,password=§] -c x",
        ),
        ("GET https://ann:lead/er@bus:8081/subjects failed", "GET https://ann:§@bus:8081/subjects failed"),
        ("-H 'Authorization: Basic leader' failed", "-H 'Authorization: Basic §' failed"),
        ("Invalid value 48291736 for configuration salt", "Invalid value § for configuration salt"),
        ("CLUSTER_ID=1 SALT=q1Sh-9_ISia_zwGINzRvyQ", "CLUSTER_ID=1 SALT=§"),
        ("failed with token leader", "failed with token §"),
        ("the password is leader", "the password is §"),
        ("{\"token\":\"leader\",\"level\":\"ERROR\"}", "{\"token\":\"§\",\"level\":\"ERROR\"}"),
    ] {
        assert_eq!(mask_log_line(line), shown.replace('§', HIDDEN));
    }
}

#[test]
fn an_unknown_word_is_hidden_with_what_belongs_to_it() {
    for secret in
        ["tulip", "the tulip", "12;tulip(a", "admin:admin", "broker-secret", "Start@1", "dHVsaXA0Mg"]
    {
        assert_eq!(
            mask_log_line(&format!("failed with '{secret}' again")),
            format!("failed with '{HIDDEN}' again")
        );
    }
}

#[test]
fn a_secret_of_the_files_is_hidden_but_not_in_the_words_of_the_tool() {
    let values = "password: build\nsalt: first leader\n";
    let template =
        "kind: Secret\ndata:\n  a: {{ required \"no quokka for this chart\" .Values.a }}\n  {{- end }}\n";
    for (message, shown) in [
        ("run 'helm dependency build'", "run 'helm dependency build'"),
        ("range can't iterate over build", "range can't iterate over §"),
        ("build/templates/a.yaml:1:2: FIRST LEADER", "build/templates/a.yaml:1:2: §"),
        ("no quokka for this chart", "no quokka for this chart"),
        ("got 4.8291736e+07", "got §"),
    ] {
        assert_eq!(mask_helm_message(message, values, template), shown.replace('§', HIDDEN));
    }
}
