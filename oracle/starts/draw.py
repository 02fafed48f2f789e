"""Draws an image from the ways in which people build one, write its settings and start Kafka."""

import json
from dataclasses import dataclass, field
from random import Random

FILE = "/srv/kafka/config/node.properties"
SETTINGS = "process.roles=broker,controller\nnode.id=1\nlisteners=IN://:7092,RAFT://:7093\n#rack=none\nsize=20\n"
TEMPLATE = SETTINGS.replace("node.id=1", "node.id=${ID}")

# Each changes the file $F.
EDITS = [
    'sed -i "s/^node.id=.*/node.id=$ID/" "$F"',
    'sed -i -e "s|^#rack=.*|rack=${RACK:-east}|" -e "/^size=/d" $F',
    'sed "s/^size=.*/size=$((ID + 30))/" "$F" > "$F.new" && mv "$F.new" "$F"',
    'echo "zone=$ZONE" >> "$F"',
    'echo "rack=$RACK" >> "$F"',
    "printf '%s=%s\\n' mode \"${MODE:-$ZONE}\" >> $F",
    '[ -n "$RACK" ] && echo "rack=$RACK" >> "$F"',
    '[ -z "${RACK:-}" ] || echo "rack=${RACK^^}" >> "$F"',
    'if [ -n "$RACK" ] && [ "$ID" -gt 2 ]; then echo size=1 >> $F; else echo size=2 >> $F; fi',
    "if [[ -z $RACK || $MODE == fa* ]]; then echo size=3 >> $F; fi",
    'if ! [ "$MODE" = slow ]; then echo size=4 >> $F; elif [ $ID = 2 ]; then echo size=5 >> $F; fi',
    'case "$MODE" in\n  fast|quick) N=6 ;;\n  "") N=7 ;;\n  *) N=8 ;;\nesac\necho "size=$N" >> $F',
    ': "${RACK:=west}"\necho "rack=$RACK" >> $F',
    'L="IN://:7092"\nL+="${RACK:+,OUT://$RACK:7094}"\necho "advertised.listeners=$L" >> $F',
    'V=\nfor n in 1 2 3; do V="${V:+$V,}$n@bus$n:7093"; done\necho "controller.quorum.voters=$V" >> $F',
    'for n in 1 2 3; do\n  [ $n = "$ID" ] && break\n  echo "last=$n"\ndone >> "$F"',
    'cat >> "$F" <<END\nzone=${ZONE}-$ID\nEND',
    '{ echo "size=$ID"; [ -n "$MODE" ] && echo "mode=$MODE"; } >> "$F"',
    'for v in "${!BUS_@}"; do\n  k=$(echo "${v#BUS_}" | tr A-Z_ a-z.)\n  echo "$k=${!v}" >> $F\ndone',
    (
        "for v in ${!BUS_*}; do\n  case $v in BUS_SIZE) continue ;; esac\n  k=${v#BUS_}; k=${k,,}\n"
        '  echo "${k//_/.}=${!v}"\ndone >> $F'
    ),
    (
        'put() {\n  if grep -q "^$1=" "$F"; then sed -i "s|^$1=.*|$1=$2|" "$F"; else echo "$1=$2" >> "$F"; fi\n}\n'
        'put size "$ID"\nput zone "$ZONE"'
    ),
    'grep -q "^zone=" $F && sed -i "s/^zone=.*/zone=old/" $F || echo zone=new >> $F',
    'add() {\n  [ -n "$2" ] || return 0\n  echo "$1=$2" >> "$F"\n}\nadd rack "$RACK"\nadd mode "$MODE"',
    'port() { echo $((7000 + $1)); }\necho "size=$(port "$ID")" >> $F',
    "export ZONE=north",
    "ID=$((ID + 1))",
    "unset RACK",
    "MODE=slow",
    "mkdir -p /srv/data",
    "sed --version > /dev/null",
]
# The files do not show their results, so none may be claimed.
UNKNOWN_EDITS = [
    "if [ -d /srv/data ]; then echo size=90 >> $F; fi",
    'if [ -d /srv/data ]; then ZONE=south; fi\necho "zone=$ZONE" >> $F',
    'awk \'{ sub(/size=.*/, "size=91"); print }\' "$F" > "$F.new"; mv "$F.new" "$F"',
]


@dataclass
class Image:
    folder: str
    variables: dict[str, str]
    files: dict[str, str] = field(default_factory=dict)
    copies: list[tuple[str, str]] = field(default_factory=list)
    runs: list[str] = field(default_factory=list)
    mounts: list[tuple[str, str]] = field(default_factory=list)
    entrypoint: list[str] = field(default_factory=list)
    command: list[str] = field(default_factory=list)

    def dockerfile(self) -> str:
        lines = ["FROM eclipse-temurin:21", "ENV PATH=/srv/bin:/srv/kafka/bin:$PATH", f"WORKDIR {self.folder}"]
        lines += [f"COPY {pattern} {folder}/" for pattern, folder in self.copies]
        lines += [f"RUN {command}" for command in self.runs]
        lines += [f"ENTRYPOINT {json.dumps(self.entrypoint)}", f"CMD {json.dumps(self.command)}", ""]
        return "\n".join(lines)

    def compose_file(self) -> str:
        volumes = json.dumps([f"./{name}:{target}" for name, target in self.mounts])
        return (
            f"services:\n  bus:\n    build: .\n    volumes: {volumes}\n    environment: {json.dumps(self.variables)}\n"
        )

    def add(self, chance: Random, name: str, text: str, folder: str) -> None:
        """Puts a file into a folder of the container."""
        self.files[name] = text
        if chance.random() < 0.25:
            self.mounts.append((name, f"{folder}/{name}"))
        else:
            self.copies.append((chance.choice([name, name[:5] + "*"]), folder))

    def add_script(self, chance: Random, name: str, text: str) -> str:
        """Returns a word that names the script in a command."""
        folder = chance.choice(["/srv/app", "/srv/bin"])
        self.add(chance, name, f"#!/bin/bash\n{text}\n", folder)
        relative = f"./{name}" if folder == self.folder else f"{folder.replace('/srv', '..')}/{name}"
        return chance.choice([f"{folder}/{name}", relative, name if folder == "/srv/bin" else relative])


def first_settings(chance: Random, image: Image) -> str:
    """Returns the command that makes the file, if it takes one."""
    way = chance.randrange(6)
    if way == 0:
        return f'cat > "$F" <<END\n{TEMPLATE}END'
    if way == 1:
        image.add(chance, "node.template", TEMPLATE, "/srv/app")
        return 'envsubst < /srv/app/node.template > "$F"'
    if way == 2:
        return image.add_script(chance, "print.sh", f"cat <<END\n{TEMPLATE}END") + ' > "$F"'
    if way == 3:
        image.add(chance, "base.properties", SETTINGS, "/srv/app")
        return 'cp /srv/app/base.properties "$F"'

    image.files["node.properties"] = SETTINGS
    image.copies.append(("node.properties", "/srv/kafka/config"))
    if way == 4:
        image.runs.append("cd ../kafka && sed -i s/size=20/size=21/ config/node.properties")
    else:
        image.files["build.sh"] = '#!/bin/sh\necho "built=$2" >> "$1"\n'
        image.copies.append(("build.sh", "/srv/bin"))
        image.runs.append(f"build.sh {FILE} yes")
    return ""


def step(chance: Random, image: Image, name: str) -> str:
    """Some edits: in the start script itself, in a function, or in another file."""
    count = chance.randint(1, 2)
    edits = "\n".join(chance.choice(UNKNOWN_EDITS if chance.random() < 0.01 else EDITS) for _ in range(count))
    way = chance.randrange(9)
    if way == 0:
        return f'{name}() {{\n  local F=$1 ZONE=inner\n{edits}\n}}\n{name} "$F"'
    if way == 1:
        return chance.choice([". ", "source "]) + image.add_script(chance, f"{name}.sh", edits)
    if way == 2:
        library = image.add_script(chance, f"{name}.sh", f"{name}() {{\n{edits}\n}}\nunused() {{ rm $F; }}")
        return f"source {library}\n{name}"
    if way == 3:
        script = image.add_script(chance, f"{name}.sh", f'shift\nF="$1"\n{edits}\ncd /')
        return f'{chance.choice(["", "bash ", "ZONE=given "])}{script} --file "$F"'
    if way == 4:
        script = image.add_script(chance, f"{name}.sh", f'[ "$MODE" = fast ] && exit 0\n{edits}')
        return f'env F="$F" {script}'
    if way == 5:
        image.add(chance, f"{name}.env", "ZONE=filed\nBUS_EXTRA_KEY=9\n", "/srv/app")
        here = chance.choice(['$(dirname "$0")', '$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)'])
        return f'set -a\n. "{here}/../app/{name}.env"\nset +a\n{edits}'
    return edits


def draw(chance: Random) -> Image:
    variables = {"ID": str(chance.randint(1, 3)), "ZONE": "one", "CLUSTER": "q1Sh-9_ISia_zwGINzRvyQ"}
    optional = {"RACK": "r7", "MODE": chance.choice(["fast", "slow", ""]), "BUS_SIZE": "40", "BUS_LOG_DIRS": "/data"}
    variables |= {name: value for name, value in optional.items() if chance.random() < 0.5}
    image = Image(chance.choice(["/srv/app", "/srv/kafka"]), variables)

    file = chance.choice([FILE, "../kafka/config/node.properties"])
    lines = [first_settings(chance, image)]
    lines += [step(chance, image, f"step{number}") for number in range(chance.randint(1, 3))]
    body = "\n".join([*lines, 'kafka-storage.sh format -g -t "$CLUSTER" -c "$F"'])
    start = 'exec kafka-server-start.sh "$F"'
    text, image.command = chance.choice(
        [
            (f"F={file}\n{body}\n{start}", []),
            (f'F="${{1:-/none}}"\n{body}\n{start}', [file]),
            (f'F={file}\n{body}\nexec "$@"', ["kafka-server-start.sh", file]),
            (f'F={file}\nif [ "$1" = serve ]; then\n{body}\n{start}\nfi\nexec "$@"', ["serve"]),
            (f'main() {{\nF=$1\n{body}\n{start}\n}}\nmain "$@"', [file]),
            (f"F={file}\n{body}\ncd /srv/kafka\nbin/kafka-server-start.sh config/node.properties", []),
        ]
    )
    image.entrypoint = [image.add_script(chance, "start.sh", text)]
    return image
