//! What is known to be harmless: keys whose values let nobody in, and words that show by their form what they are.

use std::sync::LazyLock;

use kraftlint_reading::hash::HashSet;

use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_knowledge::secret::{LONGEST_KEY, is_secret_key};

/// Which words may be shown in a place.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ShownWords {
    /// Those that [`speaks_for_itself`] accepts.
    #[default]
    Nothing,
    /// Those that [`is_ordinary`] accepts.
    Ordinary,
    /// All of them.
    Everything,
}

type Words = LazyLock<HashSet<&'static str>>;

static SETTINGS: Words = LazyLock::new(|| ConfigScope::ALL.into_iter().flat_map(catalog::keys).collect());

/// How keys end whose values look random, but are public.
const IDENTIFIERS: [&str; 9] = [
    "cluster.id",
    "clusterid",
    "directory.id",
    "controllers",
    "voters",
    "image",
    "tag",
    "version",
    "hostname",
];

/// The last words of the harmless keys of Compose, Kubernetes, systemd, certificates and the programs around Kafka, in the singular.
static FIELDS: Words = LazyLock::new(|| {
    "ack active add address after algorithm alias app base bootstrap broker build bytes c class cluster cn component condition connect connector \
     constraint container context controller converter cpu dc depends description deserializer dest device dir directory dockerfile \
     domain driver drop enable enabled endpoint expose extends factor file filename folder format group guarantee home host id ignore include instance \
     interval ip keyalg keystore kind kraft l label level limit link listener location mechanism memory method mode name namespace network \
     node o on operation operator ou owner partition path period platform policy pool port prefix principal profile protocol provider \
     published rack realm regex registry replica require reset restart role san selector serializer server service size source src st \
     state storage strategy subnet target timeout tmpfs topic transform truststore type uri url user username volume want zone"
        .split(' ')
        .collect()
});

/// The words of languages and tools.
static SYNTAX: Words = LazyLock::new(|| {
    "true false yes no on off null none all if then else elif fi for in do done while until case esac endif endfor not and or \
     echo printf export exec set unset local source exit wait sleep cd cat cp mv rm find ln mkdir chmod chown touch tee sed grep awk cut tr \
     tar curl wget nc sh bash env sudo su runuser nohup timeout mount hostname envsubst java keytool openssl req x509 docker podman \
     docker-compose compose kubectl helm upgrade kustomize systemctl run up start stop install apt-get apk yum dnf kcat kafkacat cub dub format random-uuid \
     ufw firewall-cmd allow deny reject \
     down prune system \
     from as arg copy add cmd cmd-shell entrypoint expose volume workdir user healthcheck eof unit service container ignore ignore-file \
     required requisite sufficient optional kafkaserver kafkaclient broker controller localhost plaintext ssl sasl_ssl sasl_plaintext \
     plain scram-sha-256 scram-sha-512 gssapi oauthbearer !reset !override -daemon -genkey -genkeypair -certreq -import -importcert \
     -dname -validity -noprompt -storepass -keypass -storetype -keysize -extfile describe update enable deploy stack python python3 \
     confluent-hub require version get post put xzf \
     pipefail errexit errtrace nounset noglob xtrace shopt readonly getopts dirname basename mktemp xargs @echo \
     ssh scp rsync git xz gzip gunzip unzip useradd groupadd daemon-reload journalctl firewalld \
     apply delete restart scale pull rollout port-forward statefulset configmap add-controller remove-controller"
        .split(' ')
        .collect()
});

static EXTENSIONS: Words = LazyLock::new(|| {
    "sh bat properties conf config cfg env yml yaml json xml jar tgz gz jks p12 pem crt csr log txt service key cnf py js"
        .split(' ')
        .collect()
});

/// What may be shown of the value of `key`: a setting, a variable, a field or an option, in any spelling and with any prefix.
pub(super) fn trust(key: &str) -> ShownWords {
    if key.len() > LONGEST_KEY || key.starts_with("user_") || key.starts_with("user-") || is_secret_key(key) {
        return ShownWords::Nothing;
    }
    let name = dotted(key);
    let last = name.rsplit('.').next().unwrap_or("");
    let mut endings = std::iter::successors(Some(name.as_str()), |name| Some(name.split_once('.')?.1));
    // The path or the query of a URL may be a token.
    if may_hold_servers(key)
        || last != "url" && endings.any(|end| SETTINGS.contains(end) || IDENTIFIERS.contains(&end))
    {
        return ShownWords::Everything;
    }
    let forms = [Some(last), last.strip_suffix('s'), last.strip_suffix("es")];
    // A list of users often has their passwords.
    let is_field = last != "users" && forms.into_iter().flatten().any(|form| FIELDS.contains(form));
    if is_field { ShownWords::Ordinary } else { ShownWords::Nothing }
}

/// `KAFKA_NODE_ID`, `--node-id` and `nodeId1` as Kafka would write them.
fn dotted(key: &str) -> String {
    let mut name = String::with_capacity(key.len() + 4);
    let mut was_lower = false;
    for c in key.trim_matches(|c: char| !c.is_ascii_alphabetic()).chars() {
        if was_lower && c.is_ascii_uppercase() {
            name.push('.');
        }
        was_lower = c.is_ascii_lowercase();
        name.push(if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '.' });
    }
    name
}

/// Is `word` the name of a setting, even without a `=` after it?
pub(crate) fn is_setting(word: &str) -> bool {
    SETTINGS.contains(word) || word.starts_with("KAFKA_") && word.chars().all(is_name_part)
}

/// Is `word` a keyword or a common program, such as `fi` or `exit`?
pub(super) fn is_syntax(word: &str) -> bool {
    SYNTAX.contains(word.to_ascii_lowercase().as_str())
}

pub(super) fn is_name_part(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// `--topic` and `-it`, but not `-phush`.
pub(super) fn is_option(word: &str) -> bool {
    let Some(name) = word.strip_prefix('-') else { return false };
    name.contains(char::is_alphabetic)
        && name.chars().all(|c| is_name_part(c) || matches!(c, '-' | '.'))
        && (name.starts_with('-')
            || name.len() <= if name.starts_with(['a', 'p', 'u', 'w', 'P']) { 2 } else { 5 }
            || FIELDS.contains(name))
}

/// Does `word` consist of what people write in names: words, numbers and units? Tokens and strong passwords do not.
pub fn is_ordinary(word: &str) -> bool {
    let is_of_java = ["-Xm", "-Xss", "-XX:"].iter().any(|start| word.starts_with(start));
    is_of_java || is_address(word) || word.split(|c: char| !c.is_ascii_alphanumeric()).all(is_ordinary_run)
}

/// Is `word` an ordinary name but for a small number inside, such as `s3Client.Retries`? Some passwords look the same.
pub(super) fn is_name_with_digits(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
        && word.split(['.', '-', '_']).all(|run| is_ordinary(run) || is_run_with_number(run))
        && word.chars().all(|c| is_name_part(c) || matches!(c, '.' | '-'))
}

fn is_run_with_number(run: &str) -> bool {
    // Without capitals to part its words, a longer one cannot be told from a token.
    const LONGEST_IN_ONE_CASE: usize = 12;
    let Some((before, rest)) = run.split_once(|c: char| c.is_ascii_digit()) else { return false };
    let after = rest.strip_prefix(|c: char| c.is_ascii_digit()).unwrap_or(rest);
    let letters = format!("{before}{after}");
    let is_one_case = letters == letters.to_ascii_lowercase() || letters == letters.to_ascii_uppercase();
    letters.bytes().all(|b| b.is_ascii_alphabetic())
        && is_ordinary_run(&letters)
        && (!is_one_case || run.len() <= LONGEST_IN_ONE_CASE)
}

/// `host:9092`, also of a voter or a listener.
fn is_address(word: &str) -> bool {
    let address = address::without_scheme(word);
    let address =
        address.split_once('@').filter(|(id, _)| id.parse::<u32>().is_ok()).map_or(address, |(_, rest)| rest);
    address.split_once(':').is_some_and(|(host, port)| {
        port.len() > 3
            && port.parse::<u16>().is_ok()
            && host.chars().all(|c| is_name_part(c) || matches!(c, '.' | '-'))
    })
}

fn is_ordinary_run(run: &str) -> bool {
    const WITH_DIGITS: [&str; 10] =
        ["4j", "4J", "Krb5", "TLSv1", "IPv4", "IPv6", "Base64", "256", "512", "v1"];
    let is_digit = |c: char| c.is_ascii_digit();
    let upper = run.bytes().filter(u8::is_ascii_uppercase).count();
    let lower = run.bytes().filter(u8::is_ascii_lowercase).count();
    let digits = run.len() - upper - lower;
    let is_one_case = upper == 0 || lower == 0;
    if digits == 0 {
        // In `camelCase`, the words are longer than they are by chance.
        let words = run.split(|c: char| c.is_ascii_uppercase()).filter(|word| !word.is_empty()).count();
        return if is_one_case { run.len() <= 28 } else { run.len() <= 5 || lower * 2 >= words * 5 };
    }
    let is_amount = run.len() <= 20 && run.trim_start_matches(is_digit).len() <= 2;
    let is_numbered = digits <= 2 && run.len() <= 20 && !run.trim_end_matches(is_digit).contains(is_digit);
    let has_term = |term: &&str| {
        run.len() <= LONGEST_KEY
            && digits <= 3
            && run.split_once(term).is_some_and(|(a, b)| is_ordinary_run(a) && is_ordinary_run(b))
    };
    is_amount || is_one_case && (is_numbered || run.len() <= 5) || WITH_DIGITS.iter().any(has_term)
}

/// Is the ordinary `word` harmless wherever it is: syntax, a small number, a variable, an address, a path, a class or a tool?
pub(super) fn speaks_for_itself(word: &str) -> bool {
    let starts = |starts: &[&str]| starts.iter().any(|start| word.starts_with(start));
    let is_number = |text: &str| text.len() <= 5 && text.bytes().all(|b| b.is_ascii_digit());
    // Only the id of a voter is known to be no login.
    if word.rsplit_once('@').is_some_and(|(before, _)| before.contains(char::is_alphabetic)) {
        return false;
    }
    word.chars().filter(|c| c.is_alphanumeric()).nth(1).is_none()
        || word
            .trim_start_matches(['v', '^'])
            .trim_end_matches(['k', 'm', 'g', 's', 'K', 'M', 'G', 'i'])
            .split(['.', ':', '-'])
            .all(is_number)
        || is_syntax(word)
        || starts(&[
            "/",
            "./",
            "../",
            "~/",
            "bin/",
            "-X",
            "-Dcom.",
            "github.com/",
            "apache/",
            "bitnami/",
            "confluentinc/",
            "org.",
            "io.",
            "com.",
            "User:",
            "#!/bin/",
            "#!/usr/",
            "ProducerConfig.",
            "ConsumerConfig.",
            "TopicConfig.",
        ])
        || word.strip_prefix('$').is_some_and(|rest| rest.chars().all(|c| is_name_part(c) || c == '/'))
        || word.strip_suffix("/tcp").is_some_and(is_number)
        || word.contains("://")
        || is_address(word)
        || word.ends_with(":$")
        || word.ends_with(":latest")
        || word.rsplit_once('.').is_some_and(|(_, extension)| EXTENSIONS.contains(extension))
        || starts(&["kafka-", "kafka_2."]) && !is_secret_key(word)
}
