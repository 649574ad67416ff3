//! The sentences and the offers of a form follow the meaning of a line, and not its words.

use recraft_experiment::export::{self, Format};
use recraft_experiment::{FIELD, Form, PlayOptions, Sentence};

use crate::experiments::read;

/// Each line with its sentence. A field is in brackets.
const SENTENCES: &str = "
cluster c1 of n1 to n5 with all keys => [c1] has the nodes [n1 to n5], with [all keys].
spares n6 n7 => Spare nodes: [n6 n7].
data 20000 bytes => The data has [20000] bytes.
region east n1 n2 | west n3 => Regions: [east n1 n2 | west n3].
set election timeout 200ms to 400ms => The election timeout is [200ms] to [400ms].
set latency 1ms to 2ms => Messages take [1ms] to [2ms].
set latency 3ms => Setting: [latency 3ms].
set latency 1ms to 2ms, loss 1% => Setting: [latency 1ms to 2ms, loss 1%].
set links between regions latency 30ms to 40ms => Between regions, messages take [30ms] to [40ms].
set link east <-> west latency 5ms to 6ms => Setting: [link east <-> west latency 5ms to 6ms].
set disk 1ms to 2ms => A write to disk takes [1ms to 2ms].
set n1 n2 disk 3ms => On [n1 n2], a write to disk takes [3ms].
set heartbeats skip the disk on => Setting: [heartbeats skip the disk on].
set patience 300ms => Clients try again after [300ms].
set clients in west => The clients are in [west].
n1 times out # first => [n1] times out.
Until the leader of c1 leads => Wait until [the leader of c1] leads.
until c1 has a leader => Wait until [c1] has a leader.
until n1 leads and n2 leads => Wait until [n1 leads and n2 leads].
until n1 leads within 5s => Wait until [n1 leads within 5s].
load 3 clients, pausing 10ms => [3] clients read and write, with a pause of [10ms].
load 3 clients in west, pausing 10ms => [load 3 clients in west, pausing 10ms]
wait 1s to 2s => Wait for [1s] to [2s].
after 1s crash n5 => Wait for [1s crash n5].
measure elections within 1s => The measurement starts.
let old be the leader of c1 => [old] is [the leader of c1].
crash old => Crash [old].
try crash old => [try crash old]
crash the manager => Crash [the manager].
crash region east => The region [east] fails.
restart region east => Restart [region east].
restart old => Restart [old].
pause n1 n2 => Pause [n1 n2].
resume n1 => Resume [n1].
cut off n1 => Cut [n1] off.
cut n1 <-> n2 => Cut the link [n1 <-> n2].
partition n1 n2 | n3 => Partition the network: [n1 n2 | n3].
place k1 beside old => Place [k1] beside [old].
place the load beside any of n1 n2 => Place [the load] beside [any of n1 n2].
heal => Heal the network.
set latency 2ms to 3ms => Messages take [2ms] to [3ms].
set n2 election timeout 1s to 2s => Setting: [n2 election timeout 1s to 2s].
change members of c1: add n6, remove n5 => Change the members of [c1]: [add n6, remove n5].
add n6 to n7 to c1 => Add [n6 to n7] to [c1].
promote n7 in c1 => [promote n7 in c1]
split c1 into n1 with keys up to i | n2 with keys from i => Split [c1] into [n1 with keys up to i | n2 with keys from i].
stop and split c1 into n1 with all keys => The manager splits [c1] into [n1 with all keys].
merge c1 with c2 keeping n1 => Merge [c1] with [c2 keeping n1].
stop and merge c1 and c2 => The manager merges [c1 and c2].
repeat 3 times => Repeat [3] times:
end => End of the repetition.";

fn form(lines: &str) -> Form {
    Form::of(&read(&format!("recraft scenario 1\n{lines}\n")))
}

/// The text after the offer with this label.
fn varied(lines: &str, label: &str) -> String {
    let offer = form(lines).more.into_iter().find(|offer| offer.label == label);
    offer.unwrap_or_else(|| panic!("{label} is not offered")).text
}

#[test]
fn each_kind_of_line_has_its_sentence() {
    let (lines, expected): (Vec<&str>, Vec<&str>) =
        SENTENCES.lines().filter_map(|example| example.split_once(" => ")).unzip();
    let form = form(&lines.join("\n"));
    assert_eq!(form.story.len(), expected.len());
    for (sentence, expected) in form.story.iter().zip(expected) {
        let mut shown = sentence.words.clone();
        for &field in &sentence.fields {
            shown = shown.replacen(FIELD, &format!("[{}]", form.value(field)), 1);
        }
        assert_eq!(shown, expected);
    }
}

#[test]
fn varied_settings_come_after_the_whole_setup() {
    let text = varied("learned \"x\"\nNodes 3\nset loss 1%\nmeasure elections within 1s", "Message loss");
    assert!(text.contains("set loss 1%\nvary \"Message loss\""), "{text}");
}

#[test]
fn no_later_setting_replaces_a_varied_one() {
    let settings = "set n2 election timeout 1s to 2s\nset disk 3ms\nregion east n1 | west n2 n3\nset loss 1%";
    let lines =
        format!("nodes 3\n{settings}\nload 2 clients in west, pausing 30ms\nmeasure elections within 1s");
    let text = varied(&lines, "All disks");
    assert!(text.contains("set loss 1%\nvary \"All disks\"") && text.contains("end\nload"), "{text}");
}

#[test]
fn a_split_in_any_case_gives_the_time_until_the_new_clusters_serve() {
    let lines = "nodes 2\nmeasure elections within 1s\nvary \"Change\"\ncase \"none\"\n\
        case \"split\" split c1 into n1 with keys up to i | n2 with keys from i\nend";
    assert_eq!(form(lines).design.until.unwrap().written, "the new clusters serve");
}

#[test]
fn the_condition_is_that_of_the_line_that_the_seed_has_chosen() {
    let lines = "seed 4\nnodes 3\nuntil c1 has a leader\none of\nmeasure time until c1 has a leader within 1s\nor\n\
        measure time until c1 has no leader within 1s\nend";
    assert_eq!(form(lines).design.until.unwrap().written, "c1 has no leader");
}

#[test]
fn the_line_that_chooses_a_victim_varies() {
    let lines = "nodes 3\nmeasure elections within 1s\nlet victim1 be n2\npause victim1\nlet n1 n3 talk";
    let text = varied(lines, "Which node fails");
    assert!(text.contains("case \"the leader\" let victim1 be the leader of c1\n"), "{text}");
    assert!(text.ends_with("end\npause victim1\nlet n1 n3 talk\n"), "{text}");
}

#[test]
fn a_moment_varies_only_if_its_wait_has_a_line_of_its_own() {
    let label = "When the second command comes";
    let lines = "nodes 3\nmeasure elections within 1s\ncrash n1\nafter 1s\ncrash n2\nrestart n1";
    let text = varied(lines, label);
    assert!(text.ends_with("end\ncrash n2\nrestart n1\n") && !text.contains("after 1s"), "{text}");
    let joined = lines.replace("1s\ncrash n2", "1s crash n2");
    assert!(form(&joined).more.iter().all(|offer| offer.label != label));
}

#[test]
fn no_block_is_offered_inside_a_repetition() {
    let lines = "nodes 3\nmeasure elections within 1s\nrepeat 2 times\ncrash n1\nafter 1s\nrestart n1\nend";
    let offers = form(lines).more;
    assert!(offers.iter().any(|offer| offer.label == "Latency"));
    for offer in offers {
        read(&offer.text);
    }
}

#[test]
fn fields_keep_their_places_in_a_text_as_people_type_it() {
    let lines = "title “¿Y si…?”\r\n\tNodes\u{a0}３ # ñ\r\nlet niño be n2\r\nvary «Caída»\r\n\
        \tCase “10 ms”\tset niño disk\u{2003}10ms # é\r\n  case \"ñ\" # é\r\nend\r\n\
        measure time until c1 has a leader within 1s # until, within\r\nrepeat 2 times\r\ncut niño\u{200b} → n1\r\nend\r";
    let form = form(lines);
    let fields = form.story.iter().flat_map(|sentence| &sentence.fields);
    let values: Vec<&str> = fields.map(|&field| form.value(field)).collect();
    assert_eq!(values, ["３", "niño", "n2", "2", "niño\u{200b} → n1"]);
    let cases = &form.variations[0].cases;
    assert_eq!([form.value(cases[0].label), form.value(cases[1].label)], ["10 ms", "ñ"]);
    let slower = form.with(cases[0].story[0].fields[1], "1s");
    assert!(slower.contains("case \"1s\" set niño disk 1s # é\r\n"), "{slower}");
    assert_eq!(form.design.until.as_ref().unwrap().written, "c1 has a leader");
    for offer in form.more.iter().chain(&form.faults).chain(&form.seeds).chain(&form.windows) {
        read(&offer.text);
    }
}

#[test]
fn a_choice_among_all_followers_fits_each_number_of_nodes() {
    let lines = "nodes 4\nn2 times out\nuntil n2 leads\nmeasure elections within 1s\n\
        let x be any of n1 n3 n4\ncrash 2 of n1 n3 n4 except x\npause any of n1 to n4 except n2";
    let text = varied(lines, "Number of nodes");
    let renamed = "n1 times out\nuntil n1 leads\nmeasure elections within 1s\n\
        let x be any node of c1 except n1\ncrash 2 nodes of c1 except n1, x\npause any node of c1 except n1\n";
    assert!(text.ends_with(renamed), "{text}");
}

#[test]
fn sentences_have_the_names_of_the_nodes() {
    let form = form(
        "nodes 3\nnames n1 \"etcd-0\", n2 \"etcd-1\"\nn1 times out\nmeasure elections within 1s\n\
         vary \"After n1\"\ncase \"n2 stops\" crash n2 n3\ncase \"n3 stops\" crash n3\nend",
    );
    let words = |sentence: &Sentence| sentence.words.replace(FIELD, "_");
    assert_eq!(
        form.story[1..3].iter().map(words).collect::<Vec<_>>(),
        ["n1 is _. n2 is _.", "_ (etcd-0) times out."]
    );
    let varied = &form.variations[0];
    assert_eq!(varied.title, "After etcd-0");
    assert_eq!(
        varied.cases.iter().map(|case| words(&case.story[0])).collect::<Vec<_>>(),
        ["Crash _ (etcd-1, n3).", "Crash _."]
    );
}

#[test]
fn a_chart_has_the_names_of_the_nodes_and_its_data_has_the_numbers() {
    let experiment = read(
        "recraft scenario 1\nnodes 3\nnames n1 \"ada\", n2 \"bob\"\nseeds 20\nn1 times out\nuntil n1 leads\n\
         measure elections within 1s\nvary \"After n1\"\ncase \"n1 stops\" crash n1\ncase \"n2 stops\" crash n2\nend\n",
    );
    let design = experiment.design();
    let results = experiment.play_all(&design, PlayOptions::default());
    let file = |format| export::write(&design, &results, design.quantity, format);
    let chart = file(Format::Svg);
    assert!(chart.contains("“bob stops”") && !chart.contains("n1") && !chart.contains("n2"), "{chart}");
    let data = file(Format::Csv);
    assert!(data.contains("After n1") && data.contains("n2 stops") && !data.contains("bob"), "{data}");
}

#[test]
fn a_name_and_a_label_keep_all_their_characters() {
    let first = form(
        "nodes 3\nnames n1 \"a\"\nvary \"V\"\ncase \"b\" crash n1\ncase \"c\"\nend\nmeasure elections within 1s",
    );
    let name = |form: &Form| form.story.iter().find(|sentence| sentence.is_quoted).unwrap().fields[0];
    let label = |form: &Form| form.variations[0].cases[0].label;
    for typed in [r#"a"b\"#, r"\n", "\" # x", "“a”"] {
        let renamed = Form::of(&read(&first.with_quoted(name(&first), typed)));
        assert_eq!(renamed.quoted_value(name(&renamed)), typed);
        let relabelled = Form::of(&read(&renamed.with_quoted(label(&renamed), typed)));
        assert_eq!(relabelled.quoted_value(label(&relabelled)), typed);
        assert_eq!(relabelled.design.cases[0].label(), typed);
    }
}
