//! Text that only looks like a setting, a login, a client or a command causes no finding.

use libtest_mimic::Trial;

use super::plain_values::{cluster, plan, severity, written};
use crate::harness::support::{Complaints, trial};

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("not_run::a placeholder on its own line", placeholder),
        trial("not_run::Java code that looks like JAAS", java_code),
        trial("not_run::the address of a JMX exporter", jmx_address),
        trial("not_run::another project in the build context", other_project),
        trial("not_run::a command in a sentence or a comment", prose),
        trial("not_run::a plan still protects the data of such a start", prose_in_plan),
    ]
}

fn has(files: &[(&str, &str)], code: &str) -> bool {
    severity(&written(files), code, &[]) != "none"
}

/// The cluster with a listener that only works from the host, and one more service.
fn with_service(service: &str) -> String {
    let listeners = "PLAINTEXT://:9092,HOST://:29092,CONTROLLER://:9093\n      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: \
                     PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT";
    let nodes = cluster()
        .replacen("PLAINTEXT://:9092,CONTROLLER://:9093", listeners, 1)
        .replace("PLAINTEXT://kafka1:9092", "PLAINTEXT://kafka1:9092,HOST://localhost:29092")
        .replace("  kafka1:\n", "  kafka1:\n    ports: ['29092:29092']\n");
    format!("{nodes}  app:\n{service}")
}

fn placeholder(c: &mut Complaints) {
    for (line, expected) in
        [("{more_settings}", false), ("@SECURITY@", false), ("<extra>", false), ("leftover", true)]
    {
        let properties = format!(
            "process.roles=broker\nnode.id=4\ncontroller.quorum.voters=1@elm:9093\ncontroller.listener.names=CONTROLLER\n{line}"
        );
        c.equal(line, &expected, &has(&[("server.properties", &properties)], "KL012"));
    }
}

fn java_code(c: &mut Complaints) {
    let method = "void login() throws LoginException {\n    this.lastLogin = now();\n  }";
    let text = "String jaas = \"\"\"\n    KafkaClient {\n      org.apache.kafka.common.security.plain.PlainLoginModule username=\"a\";\n    };\"\"\";";
    for (member, expected) in [(method, false), (text, true)] {
        let code =
            format!("import org.apache.kafka.common.security.auth.Login;\n\nclass Ticket {{\n  {member}\n}}");
        c.equal(member, &expected, &has(&[("compose.yml", &cluster()), ("src/Ticket.java", &code)], "KL860"));
    }
}

fn jmx_address(c: &mut Complaints) {
    let compose =
        with_service("    image: shop/metrics\n    volumes: [./metrics.yml:/etc/metrics/config.yml]");
    for (key, expected) in [("hostPort", false), ("kafka", true)] {
        let settings = format!("{key}: kafka1:29092");
        c.equal(key, &expected, &has(&[("compose.yml", &compose), ("metrics.yml", &settings)], "KL221"));
    }
}

fn other_project(c: &mut Complaints) {
    let compose = with_service("    build: {context: ., dockerfile: src/Web/Dockerfile}");
    let dockerfile = "FROM sdk AS build\nCOPY . .\nRUN dotnet publish src/Web -o /out\nFROM runtime\nCOPY --from=build /out .";
    let code = "using Confluent.Kafka;\nvar settings = new ProducerConfig { BootstrapServers = \"localhost:29092\" };";
    let reference = r#"<Project><ProjectReference Include="../Loader/Loader.csproj" /></Project>"#;
    let rows = [("Loader", "<Project />", false), ("Loader", reference, true), ("Web", "<Project />", true)];
    for (project, web, expected) in rows {
        let files = [
            ("compose.yml", &*compose),
            ("src/Web/Dockerfile", dockerfile),
            ("src/Web/Web.csproj", web),
            ("src/Loader/Loader.csproj", "<Project />"),
            (&format!("src/{project}/Program.cs"), code),
        ];
        c.equal(&format!("in {project} with {web}"), &expected, &has(&files, "KL801"));
    }
}

fn prose(c: &mut Complaints) {
    let base = cluster().replace("${ID3:-3}", "SET_BY_OVERLAY");
    let overlay = "services:\n  kafka3:\n    environment:\n      KAFKA_NODE_ID: 3";
    let script = "DC -f compose.yml -f compose.site.yml up -d";
    let rows = [
        ("README.md", "After a crash, run `DC up -d` with the files of your site.", false),
        ("notes.sh", "# Never run DC up -d without the overlay.", false),
        ("README.md", "```sh\nDC up -d\n```", true),
        ("README.md", "~~~\nTAG=1 DC up -d\n~~~", true),
        ("README.md", "```\n# DC up -d\n```", true),
        ("local.sh", "DC up -d", true),
    ];
    for (name, text, expected) in rows {
        let files =
            [("compose.yml", &*base), ("compose.site.yml", overlay), ("start.sh", script), (name, text)];
        c.equal(text, &expected, &(severity(&written(&files), "KL102", &[]) == "error"));
    }
}

fn prose_in_plan(c: &mut Complaints) {
    let services =
        (1..=3).map(|id| format!("  kafka{id}:\n    volumes: ['/mnt/site/{id}:/var/lib/kafka/data']\n"));
    let same = [
        ("compose.site.yml", &*format!("services:\n{}", String::from_iter(services))),
        ("start.sh", "DC -f compose.yml -f compose.site.yml up -d"),
        ("README.md", "For local work, run `DC up -d`."),
    ];
    let moved = cluster().replace("/srv/kafka", "/srv/bus");
    c.has(&plan(&same, &[("compose.yml", &cluster())], &[("compose.yml", &moved)]).out, &["KL952"]);
}
