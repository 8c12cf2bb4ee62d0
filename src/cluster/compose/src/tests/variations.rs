//! Seeded variations of the project's Compose files, of the kinds that people make by mistake.

use super::mutations::Random;
use std::collections::BTreeMap;

pub(super) const SHOP: &str = include_str!("../../../../../tests/compose/shop.yaml");
pub(super) const SMALL_FILES: [&str; 4] = [
    include_str!("../../../../../tests/compose/apache.yaml"),
    include_str!("../../../../../tests/compose/bitnami.yaml"),
    include_str!("../../../../../tests/compose/confluent.yaml"),
    include_str!("../../../../../tests/compose/wurstmeister.yaml"),
];
/// The files that the Compose files refer to.
pub(super) const NEIGHBOURS: [(&str, &str); 4] = [
    (".env", "STAGE=dev\nPOSTGRES_USER=shop\nDB_PASSWORD=example\n"),
    ("dev.env", "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1\nPARTITIONS=3\n"),
    ("app.env", "GROUP=orders\n"),
    ("db.env", "POSTGRES_DB=shop\n"),
];

/// Values, one on each line.
const VALUES: &str = r##"
~
""
1
0
-1
3.8
1.0
007
0x1F
60_000
1e3
2500000.0
0.00001
true
False
yes
"no"
"12"
2026-01-31
10s
1m30s
10 s
1.5h
512m
2GB
1 gig
1Gi
text
two words
"quoted"# comment
a: b
[]
{}
[a, b]
[1, 2]
[a, a]
[CMD, "true"]
{a: b}
{a: [b]}
{1: a}
${STAGE}
${UNSET}
${UNSET:-5}
${UNSET:?}
${STAGE:+on}
${db.url:localhost}
${HOSTNAME%%.*}
$$HOME
$(date)
echo "open
kafka
service:kafka
service:nothing
back
data:/data
:/data
nothing:/data
./a:/b:ro:z
8080:80
8080:80:80
127.0.0.1:8080:80/udp
missing.env
!!str 5"##;

const SERVICE_KEYS: &str = "annotations build cap_add command configs container_name cpus depends_on deploy devices dns \
    entrypoint env_file environment expose extends extra_hosts group_add healthcheck hostname init ipc label_file labels \
    links logging mem_limit mem_reservation network_mode networks platform ports privileged profiles pull_policy read_only \
    restart scale secrets security_opt shm_size stdin_open stop_grace_period sysctls tmpfs tty ulimits user volumes \
    volumes_from working_dir x-note";
const TOP_LEVEL_KEYS: &str = "version name networks volumes secrets configs x-note";

/// Lines of an environment file. `¶` stands for a line break.
const ASSIGNMENTS: &str = r#"A=1
export A=1
A = 1
A: 1
A
STAGE
A B=1
A="two words" # comment
A='$STAGE'
A="$STAGE\n\$STAGE"
A=${STAGE}x#y
A=${UNSET:-${STAGE}}
A=${UNSET:?}
A=${PARTITIONS}
A=${KAFKA_NODE_ID}
A=1¶B=$A
A="open
A="one¶two"
A=${
a.b-c=1
A$=1
STAGE=test
KAFKA_NODE_ID=7
COMPOSE_PROFILES=debug"#;

/// The files of a project directory by name.
pub(super) type Directory = BTreeMap<String, Vec<u8>>;

pub(super) fn variation(seed: u64) -> Directory {
    let mut random = Random((seed + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15));
    let mut files: Directory =
        NEIGHBOURS.iter().map(|(name, text)| (name.to_string(), text.as_bytes().to_vec())).collect();
    let base = if random.below(4) == 0 { SMALL_FILES[random.below(4)] } else { SHOP };
    let mut lines: Vec<String> = base.lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect();
    match random.below(8) {
        0 => vary_neighbour(&mut random, &mut files),
        1 | 2 => add_key(&mut random, &mut lines),
        _ => vary_line(&mut random, &mut lines),
    }
    files.insert("compose.yaml".to_owned(), (lines.join("\n") + "\n").into_bytes());
    files
}

fn pick<'a>(random: &mut Random, list: &'a str, separator: char) -> &'a str {
    let items: Vec<&str> = list.split(separator).collect();
    items[random.below(items.len())]
}

fn vary_line(random: &mut Random, lines: &mut Vec<String>) {
    let index = random.below(lines.len());
    let line = lines[index].clone();
    let (indentation, content) = line.split_at(line.len() - line.trim_start().len());
    let value = pick(random, VALUES, '\n');
    match random.below(12) {
        0 => drop(lines.remove(index)),
        1 => lines.insert(index, line),
        2 => lines[index] = format!("  {line}"),
        3 => lines[index] = line.replacen("  ", "", 1),
        4 => lines[index] = line.replacen(['e', '_'], "", 1),
        5 => {
            lines[index] =
                format!("{indentation}{}", content.strip_prefix("- ").map_or(format!("- {content}"), str::to_owned))
        }
        _ if content.starts_with("- ") => lines[index] = format!("{indentation}- {value}"),
        _ => lines[index] = format!("{indentation}{}: {value}", content.split(':').next().unwrap()),
    }
}

fn add_key(random: &mut Random, lines: &mut Vec<String>) {
    let value = pick(random, VALUES, '\n');
    let value = if random.below(3) == 0 { format!("\n      - {value}") } else { value.to_owned() };
    let images: Vec<usize> = (0..lines.len()).filter(|index| lines[*index].starts_with("    image:")).collect();
    match random.below(8) {
        0 => lines.push(format!("{}: {value}", pick(random, TOP_LEVEL_KEYS, ' '))),
        _ => lines
            .insert(images[random.below(images.len())], format!("    {}: {value}", pick(random, SERVICE_KEYS, ' '))),
    }
}

fn vary_neighbour(random: &mut Random, files: &mut Directory) {
    let name = pick(random, ".env dev.env local.env app.env", ' ').to_owned();
    let text = String::from_utf8(files.remove(&name).unwrap_or_default()).unwrap();
    let bytes = match random.below(12) {
        0 => return,
        1 => format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        2 => format!("\u{feff}{}", text.replace('\n', "\r\n")).into_bytes(),
        3 => [b"# caf\xe9\n", text.as_bytes()].concat(),
        _ => format!("{text}{}\n", pick(random, ASSIGNMENTS, '\n').replace('¶', "\n")).into_bytes(),
    };
    files.insert(name, bytes);
}
