//! The versions of the chart, and which of them a constraint allows.

/// A version of the chart: major, minor and patch.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct ChartVersion(pub u16, pub u16, pub u16);

/// Stands for the newest minor or patch version.
const NEWEST: u16 = u16::MAX;

impl ChartVersion {
    /// The oldest version that kraftlint knows.
    pub const FIRST: ChartVersion = ChartVersion(22, 0, 0);
    /// The first version with separate StatefulSets for controllers and brokers, and with the settings in a file.
    pub const WITH_ROLES: ChartVersion = ChartVersion(24, 0, 0);
    /// The first version with Kafka 4 and a dynamic quorum, and without ZooKeeper.
    pub const WITH_KAFKA_4: ChartVersion = ChartVersion(32, 0, 0);

    /// Returns the newest allowed version of each known major version, for a constraint such as `31.4.0`, `~31.1.1`, `30.x` or
    /// `>=29 <31`. A constraint that cannot be parsed allows all versions.
    pub fn allowed_by(constraint: &str) -> Vec<ChartVersion> {
        let Bounds { lowest, highest } = Bounds::parse_constraint(constraint).unwrap_or(Bounds::ANY);
        let majors = ChartVersion::FIRST.0..=ChartVersion::WITH_KAFKA_4.0;
        let newest =
            majors.filter(|major| *major <= highest.0).map(|major| ChartVersion(major, NEWEST, NEWEST));
        newest.map(|version| version.min(highest)).filter(|version| *version >= lowest).collect()
    }

    /// Returns the highest version that is lower than this one.
    fn previous(self) -> Option<ChartVersion> {
        Some(match self {
            ChartVersion(major, 0, 0) => ChartVersion(major.checked_sub(1)?, NEWEST, NEWEST),
            ChartVersion(major, minor, 0) => ChartVersion(major, minor - 1, NEWEST),
            ChartVersion(major, minor, patch) => ChartVersion(major, minor, patch - 1),
        })
    }
}

/// Formats a version without the parts that add nothing: `32`, `29.2` or `25.1.6`.
impl std::fmt::Display for ChartVersion {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match *self {
            ChartVersion(major, 0, 0) | ChartVersion(major, NEWEST, _) => write!(f, "{major}"),
            ChartVersion(major, minor, 0 | NEWEST) => write!(f, "{major}.{minor}"),
            ChartVersion(major, minor, patch) => write!(f, "{major}.{minor}.{patch}"),
        }
    }
}

/// An inclusive range of versions.
struct Bounds {
    lowest: ChartVersion,
    highest: ChartVersion,
}

impl Bounds {
    const ANY: Bounds =
        Bounds { lowest: ChartVersion(0, 0, 0), highest: ChartVersion(NEWEST, NEWEST, NEWEST) };

    /// Parses a constraint in Helm's syntax (Masterminds/semver).
    fn parse_constraint(constraint: &str) -> Option<Bounds> {
        let mut bounds = Bounds::ANY;
        // A space may separate an operator from its version: `>= 29.1`.
        let mut pending_operator = "";
        for term in constraint.split([' ', ',']).filter(|term| !term.is_empty()) {
            let (operator, version) =
                term.split_at(term.find(|c| !"<>=~^".contains(c)).unwrap_or(term.len()));
            if !operator.is_empty() {
                pending_operator = operator;
            }
            if version.is_empty() {
                continue;
            }
            let allowed = Bounds::parse_comparison(std::mem::take(&mut pending_operator), version)?;
            bounds.lowest = bounds.lowest.max(allowed.lowest);
            bounds.highest = bounds.highest.min(allowed.highest);
        }
        Some(bounds)
    }

    /// Returns the versions that one comparison, such as `~31.1.1` or `<31`, allows. `>` is treated as `>=`.
    fn parse_comparison(operator: &str, version: &str) -> Option<Bounds> {
        let parts =
            version.trim_start_matches('v').split('.').take_while(|part| !["x", "X", "*"].contains(part));
        let parts: Vec<u16> = parts.map(|part| part.parse().ok()).collect::<Option<_>>()?;
        let first = padded(&parts, 3, 0);
        Some(match operator {
            "" | "=" => Bounds { lowest: first, highest: padded(&parts, 3, NEWEST) },
            "~" => Bounds { lowest: first, highest: padded(&parts, 2, NEWEST) },
            "^" => Bounds { lowest: first, highest: padded(&parts, 1, NEWEST) },
            ">=" | ">" => Bounds { lowest: first, ..Bounds::ANY },
            "<=" => Bounds { highest: padded(&parts, 3, NEWEST), ..Bounds::ANY },
            "<" => Bounds { highest: first.previous()?, ..Bounds::ANY },
            _ => return None,
        })
    }
}

/// Returns the version that starts with at most `kept` of the `parts`, and has `filler` for the others.
fn padded(parts: &[u16], kept: usize, filler: u16) -> ChartVersion {
    let part = |at: usize| match parts.get(at) {
        Some(part) if at < kept => *part,
        _ => filler,
    };
    ChartVersion(part(0), part(1), part(2))
}

#[cfg(test)]
mod tests {
    use super::ChartVersion;

    #[test]
    fn reads_constraints() {
        for (constraint, versions) in [
            ("26.11.2", "26.11.2"),
            ("~31.1.1", "31.1"),
            ("^29.0.3", "29"),
            ("30.x.x", "30"),
            (">= 29.1, <31.0.0", "29 30"),
            (">=31", "31 32"),
            ("21.4.6", ""),
            ("33.0.0", ""),
            ("latest", "22 23 24 25 26 27 28 29 30 31 32"),
        ] {
            let found: Vec<String> =
                ChartVersion::allowed_by(constraint).iter().map(ChartVersion::to_string).collect();
            assert_eq!(found.join(" "), versions, "{constraint}");
        }
    }
}
