//! Texts of lessons and scenarios must fit the moment at which readers see them. A program cannot read them, but
//! it can check names, and a few sentences with a fixed form.

use recraft_lesson::{Beat, BeatText, Shown, Spot, YourMove};
use recraft_protocol::message::Body;
use recraft_protocol::node::Role;
use recraft_protocol::types::{ClientId, NodeId};
use recraft_sim::flight::{Cargo, Fate};
use recraft_sim::world::World;

use super::lessons::{all_lessons, played};

/// Calls `wrong` for each text that readers see, with the state of the run at this moment. Returns its complaints
/// with the names of the lessons, and the number of texts.
fn complaints(wrong: impl Fn(&World, &BeatText, &str) -> Option<String>) -> (Vec<String>, usize) {
    let (mut found, mut texts) = (Vec::new(), 0);
    for lesson in all_lessons() {
        let mut history = played(&lesson);
        for beat @ Beat { at, says } in &lesson.script.beats {
            history.seek(*at);
            let text = match says {
                BeatText::Caption { text, .. } | BeatText::Question { text, .. } => text,
                BeatText::Answer { because, .. } => because.as_deref().unwrap_or_default(),
            };
            texts += 1;
            let earlier = beat.flashback().map(|flashback| flashback.world(&lesson.script.run));
            let complaint = wrong(earlier.as_ref().unwrap_or(history.world()), says, text);
            found.extend(complaint.map(|complaint| format!("{}: {complaint}: {text}", lesson.name)));
        }
    }
    (found, texts)
}

/// The names in a text that begin with this letter and go on with a number, such as `n3`, with the text after each
/// of them.
fn names(text: &str, letter: char) -> impl Iterator<Item = (u32, &str)> {
    let starts = text.match_indices(letter).filter(move |(at, _)| {
        !text[..*at].ends_with(|before: char| before.is_alphanumeric() || before == '_')
    });
    starts.filter_map(move |(at, _)| {
        let rest = &text[at + 1..];
        let end = rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len());
        Some((rest[..end].parse().ok()?, rest[end..].trim_start()))
    })
}

/// Whether a text names this node, also as a part of `n1 to n3`.
fn names_node(text: &str, node: NodeId) -> bool {
    let up_to = |after: &str| names(after.strip_prefix("to ")?, 'n').next().map(|(last, _)| last);
    names(text, 'n').any(|(first, after)| (first..=up_to(after).unwrap_or(first)).contains(&node.0))
}

#[test]
fn texts_name_only_nodes_and_clients_that_exist() {
    let (wrong, texts) = complaints(|world, says, text| {
        let is_there = |node: u32| world.server(NodeId(node)).is_some();
        // The stage draws a client that the reader must press, even before its first request.
        let is_target = |client: u32| match says {
            BeatText::Caption { your_move: Some(YourMove::Guided(presses)), .. } => {
                presses.iter().any(|press| press.spot == Spot::Client(ClientId(client)))
            }
            _ => false,
        };
        let client = |client: u32| world.clients().any(|view| view.client.0 == client) || is_target(client);
        let node = names(text, 'n').find(|(node, _)| !is_there(*node)).map(|(node, _)| format!("no n{node}"));
        node.or_else(|| names(text, 'k').find(|(it, _)| !client(*it)).map(|(it, _)| format!("no k{it}")))
    });
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(texts > 400, "{texts}");
}

#[test]
fn captions_mention_what_they_mark() {
    let (wrong, _) = complaints(|_, says, text| {
        let BeatText::Caption { shows, .. } = says else { return None };
        let has = |words: &[&str]| words.iter().any(|word| text.to_lowercase().contains(word));
        let is_named = |shown: &Shown| match shown {
            Shown::Node(node) => names_node(text, *node) || has(&["leader", "follower", "node", "computers"]),
            Shown::Sign(_) | Shown::Index(_) | Shown::Kind(_) | Shown::Layout(_) | Shown::Grouped(_) => true,
            Shown::Client(client) => names(text, 'k').any(|(it, _)| it == client.0) || has(&["client"]),
            Shown::Cluster(cluster) => {
                names(text, 'c').any(|(it, _)| it == cluster.0)
                    || has(&["cluster", "node", "server", "leader", "log"])
            }
        };
        shows.iter().find(|shown| !is_named(shown)).map(|shown| format!("{shown:?} is not in the text"))
    });
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// What a text says about a node directly after its name, if this is wrong.
fn wrong_about(world: &World, node: NodeId, says: &str) -> Option<&'static str> {
    let running = world.server(node)?.node();
    let sentence = says.split(['.', '?', ':']).next().unwrap_or_default();
    let part = sentence.split(',').next().unwrap_or_default();
    let term: Option<u32> =
        part.split_once("leader of term ").and_then(|(_, term)| term.split(' ').next()?.parse().ok());
    let is = |word: &str| part.starts_with("is ") && part.split(' ').any(|it| it == word);
    if part.starts_with("has crashed") && !sentence.contains("and has restarted") {
        running.is_some().then_some("it is running")
    } else if part.starts_with("has restarted") {
        running.is_none().then_some("it is down")
    } else if is("leader") {
        let leads = running.is_some_and(|it| it.is_leader() && term.is_none_or(|term| it.at().term == term));
        (!leads).then_some("it is not this leader")
    } else if is("candidate") {
        let asks = running.is_some_and(|it| matches!(it.role(), Role::Candidate { .. }));
        (!asks).then_some("it is not a candidate")
    } else {
        None
    }
}

#[test]
fn texts_are_right_about_the_roles_of_nodes() {
    let (wrong, _) = complaints(|world, _, text| {
        names(text, 'n').find_map(|(node, says)| {
            wrong_about(world, NodeId(node), says).map(|why| format!("n{node}: {why}"))
        })
    });
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Whether a message is of the kind that a word stands for.
type IsMeant = fn(&Body) -> bool;

/// Words for messages, and the messages that they stand for.
const MESSAGES: [(&str, IsMeant); 4] = [
    ("snapshot", |body| matches!(body, Body::InstallSnapshot { .. })),
    ("vote", |body| matches!(body, Body::VoteGranted)),
    ("answer", |body| matches!(body, Body::AppendAccepted { .. } | Body::AppendRefused { .. })),
    (
        "N is",
        |body| matches!(body, Body::Append { entries, .. } if entries.iter().any(|entry| entry.ends_epoch())),
    ),
];

#[test]
fn messages_that_a_text_names_are_on_their_way() {
    let (wrong, _) = complaints(|world, _, text| {
        let flying = || {
            world.flights().filter(|flight| flight.fate == Fate::Arrives).filter_map(|flight| {
                match &flight.cargo {
                    Cargo::Message(message) => Some(&message.body),
                    _ => None,
                }
            })
        };
        let is_missing = |sentence: &str| {
            if sentence.contains("reply") {
                return !world.flights().any(|flight| matches!(flight.cargo, Cargo::Reply { .. }));
            }
            let told = MESSAGES.iter().find(|(word, _)| sentence.contains(word));
            told.is_none_or(|(_, is_meant)| !flying().any(is_meant))
        };
        let on_the_way =
            |sentence: &&str| sentence.contains("on its way") || sentence.contains("on their way");
        let lost = text.split(". ").filter(on_the_way).find(|sentence| is_missing(sentence));
        // If the stage shows messages of a leader, readers look for the heartbeats among them.
        let appends = || flying().filter(|body| matches!(body, Body::Append { .. }));
        let no_heartbeat =
            text.contains("heartbeat") && appends().next().is_some() && !appends().any(Body::is_heartbeat);
        lost.map(|_| "there is no such message".to_owned())
            .or_else(|| no_heartbeat.then(|| "these messages are no heartbeats".to_owned()))
    });
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_script_of_each_lesson_comes_back_from_its_code() {
    for entry in recraft_scenario::library::Entry::all() {
        let script = &entry.lesson().script;
        assert_eq!(recraft_sim::codec::read_own(&recraft_sim::codec::write(script)).as_ref(), Ok(script));
    }
}

#[test]
fn a_question_that_shows_everything_leaves_the_lesson_sparing() {
    let is_sparing = |head: &str| {
        let text = format!("recraft scenario 1\n{head}nodes 3\nsay \"One.\"\nask \"Two?\"");
        let script = recraft_scenario::lesson::script(recraft_scenario::play(
            &recraft_scenario::parse(&text).expect("valid"),
        ));
        [0, 1].map(|place| script.cue_at(place).is_sparing)
    };
    assert_eq!((is_sparing("show only what is named\n"), is_sparing("")), ([true; 2], [false; 2]));
}
