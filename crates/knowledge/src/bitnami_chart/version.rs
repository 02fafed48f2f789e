//! The versions of the chart, and which of them a constraint allows.

/// Major, minor and patch.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct ChartVersion(pub u16, pub u16, pub u16);

/// Stands for the newest minor or patch version.
const NEWEST: u16 = u16::MAX;

impl ChartVersion {
    /// The oldest that is known.
    pub const FIRST: ChartVersion = ChartVersion(22, 0, 0);
    /// From here on, controllers and brokers are two StatefulSets, and settings are a file.
    pub const WITH_ROLES: ChartVersion = ChartVersion(24, 0, 0);
    /// From here on, there is Kafka 4, no ZooKeeper, and a dynamic quorum.
    pub const WITH_KAFKA_4: ChartVersion = ChartVersion(32, 0, 0);

    /// The newest version of each known major that a constraint allows, such as `31.4.0`, `~31.1.1`, `30.x` or `>=29 <31`. A constraint
    /// that is not understood allows all.
    pub fn allowed_by(constraint: &str) -> Vec<ChartVersion> {
        let (lowest, highest) = bounds(constraint).unwrap_or(ANY);
        let majors = ChartVersion::FIRST.0..=ChartVersion::WITH_KAFKA_4.0;
        let newest =
            majors.filter(|major| *major <= highest.0).map(|major| ChartVersion(major, NEWEST, NEWEST));
        newest.map(|version| version.min(highest)).filter(|version| *version >= lowest).collect()
    }

    /// The version before it.
    fn previous(self) -> Option<ChartVersion> {
        Some(match self {
            ChartVersion(major, 0, 0) => ChartVersion(major.checked_sub(1)?, NEWEST, NEWEST),
            ChartVersion(major, minor, 0) => ChartVersion(major, minor - 1, NEWEST),
            ChartVersion(major, minor, patch) => ChartVersion(major, minor, patch - 1),
        })
    }
}

/// `32`, `29.2` or `25.1.6`.
impl std::fmt::Display for ChartVersion {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match *self {
            ChartVersion(major, 0, 0) | ChartVersion(major, NEWEST, _) => write!(f, "{major}"),
            ChartVersion(major, minor, 0 | NEWEST) => write!(f, "{major}.{minor}"),
            ChartVersion(major, minor, patch) => write!(f, "{major}.{minor}.{patch}"),
        }
    }
}

const ANY: (ChartVersion, ChartVersion) = (ChartVersion(0, 0, 0), ChartVersion(NEWEST, NEWEST, NEWEST));

/// The lowest and the highest version, as Helm reads a constraint (Masterminds/semver).
fn bounds(constraint: &str) -> Option<(ChartVersion, ChartVersion)> {
    let (mut lowest, mut highest) = ANY;
    let mut sign = "";
    for term in constraint.split([' ', ',']).filter(|term| !term.is_empty()) {
        let (own, number) = term.split_at(term.find(|c| !"<>=~^".contains(c)).unwrap_or(term.len()));
        sign = if own.is_empty() { sign } else { own };
        if number.is_empty() {
            continue;
        }

        let parts =
            number.trim_start_matches('v').split('.').take_while(|part| !["x", "X", "*"].contains(part));
        let parts: Vec<u16> = parts.map(|part| part.parse().ok()).collect::<Option<_>>()?;
        let filled = |kept: usize, rest: u16| {
            let part = |at: usize| match parts.get(at) {
                Some(part) if at < kept => *part,
                _ => rest,
            };
            ChartVersion(part(0), part(1), part(2))
        };

        let (from, to) = match std::mem::take(&mut sign) {
            "" | "=" => (filled(3, 0), filled(3, NEWEST)),
            "~" => (filled(3, 0), filled(2, NEWEST)),
            "^" => (filled(3, 0), filled(1, NEWEST)),
            ">=" | ">" => (filled(3, 0), ANY.1),
            "<=" => (ANY.0, filled(3, NEWEST)),
            "<" => (ANY.0, filled(3, 0).previous()?),
            _ => return None,
        };
        (lowest, highest) = (lowest.max(from), highest.min(to));
    }
    Some((lowest, highest))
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
