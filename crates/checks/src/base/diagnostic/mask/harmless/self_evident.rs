//! Recognises the words that are harmless wherever they are, because their form shows what they are.

use std::sync::LazyLock;

use kraftlint_knowledge::secret::is_secret_key;
use kraftlint_reading::hash::HashSet;

use super::is_identifier_char;
use super::ordinary::is_address;

/// A number with more digits than a port may be a PIN.
const LONGEST_NUMBER: usize = 5;

/// The keywords, commands and options of shells, Dockerfiles, systemd, JAAS and common tools, in lower case.
static KEYWORDS_AND_COMMANDS: LazyLock<HashSet<&str>> = LazyLock::new(|| {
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

static FILE_EXTENSIONS: LazyLock<HashSet<&str>> = LazyLock::new(|| {
    "sh bat properties conf config cfg env yml yaml json xml jar tgz gz jks p12 pem crt csr log txt service key cnf py js"
        .split(' ')
        .collect()
});

/// The starts of paths, JVM options, repositories, images, Java packages, principals, shebangs and client constants.
const KNOWN_PREFIXES: &[&str] = &[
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
];

/// Returns `true` if `word` is harmless under any key: syntax, a small number, a variable, an address, a path, a class
/// or a tool. The caller must have checked that `word` is [ordinary](super::is_ordinary).
pub(in crate::base::diagnostic::mask) fn is_self_evident(word: &str) -> bool {
    // The text before an `@` may be credentials, unless it is the id of a voter or is already masked.
    if word.rsplit_once('@').is_some_and(|(before, _)| before.contains(char::is_alphabetic))
        && !word.contains("://*")
    {
        return false;
    }
    let has_at_most_one_letter_or_digit = word.chars().filter(|c| c.is_alphanumeric()).nth(1).is_none();
    has_at_most_one_letter_or_digit
        || is_version_or_amount(word)
        || is_keyword_or_command(word)
        || KNOWN_PREFIXES.iter().any(|prefix| word.starts_with(prefix))
        // `$HOME/data`
        || word.strip_prefix('$').is_some_and(|rest| rest.chars().all(|c| is_identifier_char(c) || c == '/'))
        || word.strip_suffix("/tcp").is_some_and(is_small_number)
        || word.contains("://")
        || is_address(word)
        // The start of `bus:${PORT}`, which is split at the brace.
        || word.ends_with(":$")
        || word.ends_with(":latest")
        || word.rsplit_once('.').is_some_and(|(_, extension)| FILE_EXTENSIONS.contains(extension))
        // `kafka-topics` and `kafka_2.13-4.1.0`, but not `kafka-secret`.
        || (word.starts_with("kafka-") || word.starts_with("kafka_2.")) && !is_secret_key(word)
}

/// Returns `true` if `word` is a keyword or a common command, such as `fi` or `exit`, ignoring case.
pub(in crate::base::diagnostic::mask) fn is_keyword_or_command(word: &str) -> bool {
    KEYWORDS_AND_COMMANDS.contains(word.to_ascii_lowercase().as_str())
}

/// Returns `true` for small numbers with their punctuation and unit, such as `v4.1.0`, `9092:9092` and `512Mi`.
fn is_version_or_amount(word: &str) -> bool {
    let numbers =
        word.trim_start_matches(['v', '^']).trim_end_matches(['k', 'm', 'g', 's', 'K', 'M', 'G', 'i']);
    numbers.split(['.', ':', '-']).all(is_small_number)
}

fn is_small_number(text: &str) -> bool {
    text.len() <= LONGEST_NUMBER && text.bytes().all(|byte| byte.is_ascii_digit())
}
