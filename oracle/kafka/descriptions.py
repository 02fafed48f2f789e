"""descriptions.tsv: the first sentence of Kafka's documentation of each key."""

import html
import re

import jars
import releases

FILE = releases.CATALOG / "descriptions.tsv"
HEADER = (
    "# Made by oracle/kafka/regenerate from the released jars of Apache Kafka. Do not edit. Columns: scope, key, text. "
    "The texts are copyright The Apache Software Foundation, under the Apache License 2.0.\n"
)
# It has the keys that Kafka 4 removed.
LAST_WITH_ZOOKEEPER = "3.9.2"
# The catalog says that by itself.
NOTICE = re.compile(r"^\W*deprecated\b\W*", re.IGNORECASE)
END = re.compile(r"(?<!\be\.g\.)(?<!\bi\.e\.)(?<!\bvs\.)(?<!\betc\.)(?<=\.) |(?<=\)\.)(?=[A-Z])")


def first_sentence(documentation: str) -> str:
    paragraphs = re.split(r"</?(?:p|br|ul|li)\s*/?>", documentation)
    text = next((paragraph for paragraph in paragraphs if paragraph.strip()), "")
    text = html.unescape(re.sub(r"</?(?:code|a|b|i|em|strong)\b[^>]*>", "", text))
    sentence = END.split(NOTICE.sub("", " ".join(text.split())))[0].rstrip(".: ")
    return sentence and f"{sentence[0].upper()}{sentence[1:]}."


def table(newest: str) -> str:
    texts = {}
    for release in LAST_WITH_ZOOKEEPER, newest:
        for line in jars.printed(release, "Documentation"):
            scope, key, documentation = line.split("\t")
            texts[scope, key] = first_sentence(documentation)
    lines = [f"{scope}\t{key}\t{text}\n" for (scope, key), text in sorted(texts.items()) if text]
    return HEADER + "".join(lines)
