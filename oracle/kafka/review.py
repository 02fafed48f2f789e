"""Lists what a person must look at in a new release, compared with the release before it."""

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

import key_changes
import releases
from catalog import Catalog
from recordings import Recording

# The forms that kraftlint evaluates: bounds or a list of words, with the notes that DumpConfigs adds.
PLAIN_VALIDATOR = re.compile(r"(\(case insensitive\) )?\[[\w., -]*\]( \((not empty, )?no empty elements\))?")
# Errors of Kafka's ConfigDef, which kraftlint derives from the catalog.
CATALOG_ERROR = re.compile(
    r"for configuration \S+: (Not a number|Value must be (at least|no more than)|Expected value to be|String must be)"
    r"|Configuration '\S+' (values )?must not be empty"
)


@dataclass
class Review:
    catalog: Catalog
    recordings: list[Recording]
    previous: str
    release: str

    def text(self) -> str:
        sections = {
            "Removed keys. Add a row `gone` to key-changes.tsv": self.removed_keys(),
            "Deprecated keys. Add a row `deprecated` to key-changes.tsv": self.deprecated_keys(),
            "New defaults. If users will notice one, add a row `default` to key-changes.tsv": self.defaults(),
            "New validators. Add them to crates/knowledge/src/kafka/validator.rs": self.validators(),
            "Classes of a new kind. Let crates/knowledge/build.rs accept a second row for them": self.classes(),
            "Changed verdicts. The tests fail for those that kraftlint does not predict": self.verdicts(),
            "What the jars do not say": self.beyond_the_jars(),
        }

        parts = []
        for heading, items in sections.items():
            if listed := "".join(f"  {item}\n" for item in items):
                parts.append(f"{heading}:\n{listed}")
        return "\n".join(parts)

    def removed_keys(self) -> Iterator[str]:
        after = self.catalog.definitions(self.release)
        for key, old in self.catalog.definitions(self.previous).items():
            if key not in after and "internal" not in old.flags and not key_changes.has_row(key, ("gone", "zookeeper")):
                yield str(key)

    def deprecated_keys(self) -> Iterator[str]:
        before = self.catalog.definitions(self.previous)
        for key, new in self.catalog.definitions(self.release).items():
            was_deprecated = key in before and "deprecated" in before[key].flags
            if (
                "deprecated" in new.flags
                and not was_deprecated
                and not key_changes.has_row(key, key_changes.DEPRECATED)
            ):
                yield str(key)

    def defaults(self) -> Iterator[str]:
        before = self.catalog.definitions(self.previous)
        for key, new in self.catalog.definitions(self.release).items():
            if key in before and before[key].default != new.default:
                yield f"{key}: `{before[key].default}` is now `{new.default}`"

    def validators(self) -> Iterator[str]:
        seen = {old.validator for (_, old), having in self.catalog.configs.items() if having != {self.release}}
        for key, new in self.catalog.definitions(self.release).items():
            if new.validator not in seen and not PLAIN_VALIDATOR.fullmatch(new.validator):
                yield f"{key}: {new.validator}"

    def classes(self) -> Iterator[str]:
        rows = Counter(plugin.name for plugin in self.catalog.classes)
        for plugin, having in self.catalog.classes.items():
            if having == {self.release} and rows[plugin.name] > 1:
                yield f"{plugin.name}: {plugin.kinds}"

    def verdicts(self) -> Iterator[str]:
        for recording in self.recordings:
            for change, lines in self.changed_lines(recording).items():
                yield f"{recording.path.name}:{','.join(lines)}: {change}"

    def changed_lines(self, recording: Recording) -> dict[str, list[str]]:
        """Each new answer, with the line numbers of its cases."""
        found: dict[str, list[str]] = {}
        for number, case in enumerate(recording.cases, start=1):
            is_refused = self.release in case.refused
            error = " ".join(case.errors.get(self.release, "").split())
            if is_refused == (self.previous in case.refused) or CATALOG_ERROR.search(error):
                continue

            change = f"now refused: {error[:200]}" if is_refused else "now accepted"
            found.setdefault(change, []).append(str(number))
        return found

    def beyond_the_jars(self) -> Iterator[str]:
        yield f"Read the upgrade notes of {self.release}, and check whether it fixes a bug that KL613 reports."
        yield "When Strimzi or Debezium ship it, add their releases in crates/knowledge/src."
        if releases.numbers(self.release)[0] != releases.numbers(self.previous)[0]:
            yield "Add the new major version to `Named::parse_confluent` and `Reference::kafka_release`."
