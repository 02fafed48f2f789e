//! The node id that a start script gives to Kafka.

use super::{Command, Input, Script};
use reading::text::{HOLE, Text};

impl Script {
    /// The last id that it sets: as a variable for an image, or behind `node.id=`. `None` if that is unknown.
    pub fn node_id(&self) -> Option<i32> {
        let last = |prefix: &str| {
            self.commands.iter().rev().find_map(|command| Some((command, id_in(command, prefix)?)))
        };
        // `NODE_ID` alone may be the script's own variable, or that of Debezium's image.
        let (command, id) = last("KAFKA_").or_else(|| last(""))?;
        let digits = id.split(|c: char| !c.is_alphanumeric() && c != HOLE).next()?;
        digits.parse().ok().filter(|_| !command.is_conditional)
    }
}

/// The text from the id on. The name of a variable for it begins with `prefix`.
fn id_in<'c>(command: &'c Command, prefix: &str) -> Option<&'c str> {
    let is_id =
        |(name, _): &&(Text, Text)| name.as_str().starts_with(prefix) && name.as_str().ends_with("NODE_ID");
    if let Some((_, value)) = command.assignments.iter().rfind(is_id) {
        return Some(value.as_str());
    }
    match command.words.first()?.text.as_str() {
        "let" if command.has_word_with("NODE_ID") => return Some(""),
        // It only says what the id is.
        "echo" | "printf" if command.writes.is_empty() => return None,
        _ => {}
    }
    let document = command
        .input
        .iter()
        .filter_map(|input| if let Input::Text(text) = input { Some(text) } else { None });
    let words = command.words.iter().map(|word| &word.text).filter(|_| !command.delegates);
    let sets = |text: &'c Text| {
        let variable = text.as_str().split_once("NODE_ID=").filter(|(start, _)| *start == "KAFKA_");
        Some(variable.or_else(|| text.as_str().rsplit_once("node.id="))?.1)
    };
    words.chain(document).filter_map(sets).next_back()
}

#[cfg(test)]
mod tests {
    use crate::script::{Shell, text_of};
    use reading::source::FileId;

    #[test]
    fn follows_the_name_of_a_pod() {
        let text = |text: &str| text_of(FileId(0), text.as_bytes());
        let variables = [(text("HOSTNAME"), text("kafka-2"))];
        let shell = Shell { variables: &variables, has_no_others: false, repeats: true };
        for (script, id) in [
            ("export KAFKA_NODE_ID=${HOSTNAME##*-}\nexec /etc/kafka/docker/run", Some(2)),
            ("H=$(hostname); KAFKA_NODE_ID=\"${H##*-}\" /run", Some(2)),
            ("ID=${HOSTNAME:6}; kafka-server-start.sh x --override node.id=$ID", Some(2)),
            ("export KAFKA_NODE_ID=$((${HOSTNAME##*-} + 1))", Some(3)),
            ("NODE_ID=${HOSTNAME##*-}; export KAFKA_CFG_NODE_ID=$((NODE_ID * 2 + 100 - 1))", Some(103)),
            ("sed -i \"s|^node.id=.*|node.id=1${HOSTNAME##*-}|\" file", Some(12)),
            ("cat > file <<EOF\nnode.id=${HOSTNAME##*-}\nEOF", Some(2)),
            ("ID=${HOSTNAME##*-}; ((ID += 100)); export KAFKA_NODE_ID=$ID", None),
            ("export KAFKA_NODE_ID=1$OTHER", None),
            ("if [ -n \"$A\" ]; then export KAFKA_NODE_ID=1; fi", None),
            ("export KAFKA_NODE_ID=${HOSTNAME##*-}; ((KAFKA_NODE_ID++))", None),
            ("export KAFKA_NODE_ID=${HOSTNAME##*-}; let KAFKA_NODE_ID+=1", None),
            ("export KAFKA_NODE_ID=1; echo node.id=0+1", Some(1)),
            ("exec /run", None),
        ] {
            assert_eq!(shell.words(text(script).slice()).node_id(), id, "{script}");
        }
    }
}
