//! The board: the logs as rows.

use recraft_explain::node_log::NodeLog;
use recraft_lesson::{Cue, Shown, SymbolKind, SymbolKinds};
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_scenario::library::Entry;
use recraft_scene::board::{in_words, worksheet};
use recraft_scene::compose::{frame, still, still_at};
use recraft_scene::face::CellFace;
use recraft_scene::geometry::Rect;
use recraft_scene::hit::hit;
use recraft_scene::magnification::magnification;
use recraft_scene::motion::Motion;
use recraft_scene::scene::{Band, BoardCell, BoardMark, CellKind, Mark, RowMark, Scene, Words};
use recraft_scene::svg::svg;
use recraft_scene::view::{BoardView, Crowning, Sees, Target, View, You};
use recraft_sim::world::World;

use crate::check::Check;
use crate::stage::{at_beat, played, script, step};
use crate::steps::STAGES;

const SLIDE_29: &str = "nodes 7
    n1 starts as leader, with term 8, log 1 1 1 4 4 5 5 6 6 6
    n2 starts with log 1 1 1 4 4 5 5 6 6
    n3 starts with log 1 1 1 4
    n4 starts with log 1 1 1 4 4 5 5 6 6 6 6
    n5 starts with log 1 1 1 4 4 5 5 6 6 6 7 7
    n6 starts with log 1 1 1 4 4 4 4
    n7 starts with log 1 1 1 2 2 2 3 3 3 3\n";
const HALL: (f32, f32) = (1280.0, 500.0);
const PHONE: (f32, f32) = (390.0, 330.0);

fn view((width, height): (f32, f32)) -> View {
    View { board: Some(BoardView::default()), ..View::sized(width, height) }
}

fn row(scene: &Scene, node: u32) -> &RowMark {
    scene.rows().find(|row| row.node == NodeId(node)).expect("it has a row")
}

/// The term of an entry, the indexes of a fold, or the text of another cell.
fn name(cell: &BoardCell) -> String {
    match (cell.kind, cell.term) {
        (CellKind::Fold { .. }, _) => format!("{}–{}", cell.indexes.0, cell.indexes.1),
        (_, Some(term)) => term.to_string(),
        _ => cell.notes.first().map_or_default(|note| note.text.clone()),
    }
}

/// The names of the cells. A star follows one that differs, and a plus one that the node knows to be committed.
fn read(row: &RowMark) -> String {
    let text = |cell: &BoardCell| {
        format!(
            "{}{}{}",
            name(cell),
            if cell.differs { "*" } else { "" },
            if cell.is_filled { "+" } else { "" }
        )
    };
    row.cells.iter().filter(|cell| cell.kind != CellKind::Missing).map(text).collect::<Vec<_>>().join(" ")
}

/// What is written in each cell: its face, and then its notes.
fn written(row: &RowMark) -> Vec<String> {
    let all = |cell: &BoardCell| {
        let face = cell
            .face
            .iter()
            .map(|it| if it.face == CellFace::Dot { "•".into() } else { it.face.text().into() });
        face.chain(cell.notes.iter().map(|note| note.text.clone())).collect::<Vec<String>>().join(" | ")
    };
    row.cells.iter().map(all).collect()
}

fn bands(scene: &Scene) -> Vec<&Band> {
    scene
        .board()
        .filter_map(|mark| if let BoardMark::Band(band) = mark { Some(band) } else { None })
        .collect()
}

fn texts(scene: &Scene) -> Vec<&Words> {
    let of = |mark| match mark {
        &BoardMark::Head(_, ref texts) | &BoardMark::Row(RowMark { ref texts, .. }) => texts.iter().collect(),
        BoardMark::Key(_, words) | BoardMark::Side(words) | BoardMark::Foot(words) => vec![words],
        BoardMark::You { label, .. } | BoardMark::Down { label, .. } => vec![label],
        _ => Vec::new(),
    };
    scene.board().flat_map(of).collect()
}

#[test]
fn slide_29_has_all_its_numbers_in_a_hall_and_on_a_phone() {
    let world = played(SLIDE_29);
    for size in [HALL, PHONE] {
        let scene = still(&world, &view(size));
        assert_eq!(read(row(&scene, 5)), "1 1 1 4 4 5 5 6 6 6 7 7");
        assert_eq!(read(row(&scene, 6)), "1 1 1 4 4 4* 4*");
        assert_eq!(read(row(&scene, 7)), "1 1 1 2* 2* 2* 3* 3* 3* 3*");
        assert!(bands(&scene).is_empty() && scene.rows().all(|row| row.letters >= 13.0));
    }
    let factor = magnification(HALL.0, HALL.1, world.everyone().len());
    let drawn = svg(&still(&world, &View { large: true, ..view((HALL.0 / factor, HALL.1 / factor)) }));
    let sizes = drawn.split("font-size=\"").skip(1).map(|rest| rest.split('"').next()?.parse::<f32>().ok());
    let sizes: Vec<f32> = sizes.collect::<Option<_>>().expect("sizes are numbers");
    assert!(sizes.len() > 90 && sizes.iter().all(|size| size * factor >= 20.0), "{sizes:?}");
}

/// Each cell is the entry that the node has there, and each entry has a cell.
fn holds_the_logs(scene: &Scene, world: &World, what: &str) {
    for row in scene.rows() {
        let node = world.server(row.node).expect("it exists").node_or_disk();
        let log = NodeLog::of(node.durable());
        let mut next = log.first();
        for cell in row.cells.iter().filter(|cell| cell.indexes.0 > 0) {
            let (first, last) = cell.indexes;
            assert_eq!(first, next, "{what}: {}", row.node);
            assert_eq!(cell.is_filled, last <= node.commit(), "{what}: {} at {last}", row.node);
            let is_in_band = bands(scene).iter().any(|band| band.frame.grown(0.5).overlaps(&cell.frame));
            let is_sound = world.checks().first_violation().is_none();
            assert!(
                is_in_band || !cell.is_filled || !is_sound,
                "{what}: {} at {last} is outside the band",
                row.node
            );
            if cell.kind == CellKind::Entry {
                let term = log.at(first).map(|page| page.entry.id.at.term);
                assert_eq!(cell.term, term, "{what}: {} at {first}", row.node);
            }
            next = last + 1;
        }
        assert!(node.cluster().is_none() || next == log.last() + 1, "{what}: {} ends at {next}", row.node);
    }
}

fn nothing_overlaps(scene: &Scene, what: &str) {
    let cells = scene.rows().flat_map(|row| row.cells.iter().map(|cell| (name(cell), cell.frame)));
    for cell in scene.rows().flat_map(|row| &row.cells) {
        let notes = cell.notes.iter().map(|note| note.bounds().grown(-0.12 * note.size));
        let own: Vec<Rect> = notes.chain(cell.face.iter().map(|face| face.bounds().grown(-0.5))).collect();
        for (nth, area) in own.iter().enumerate() {
            let is_hatched = cell.differs && cell.hatching().overlaps(area);
            let is_clear = !is_hatched && own[..nth].iter().all(|other| !other.overlaps(area));
            assert!(cell.frame.contains(area, 0.5) && is_clear, "{what}: {cell:?}");
        }
        assert!(
            cell.kind != CellKind::Entry || cell.face.is_some() || cell.frame.h < 14.0,
            "{what}: {cell:?}"
        );
    }
    let mut clusters: Vec<ClusterId> = scene.hulls().map(|hull| hull.cluster).collect();
    clusters.sort_unstable();
    assert!(clusters.windows(2).all(|pair| pair[0] != pair[1]), "{what}: {clusters:?}");
    for frame in scene.hulls().map(|hull| Rect::around(&hull.outline)) {
        assert!(frame.x >= 12.0 && frame.right() <= scene.width - 12.0, "{what}: {frame:?}");
    }
    let nodes = scene.nodes().map(|node| (node.name.clone(), Rect::square(node.at, node.radius)));
    let words =
        texts(scene).into_iter().map(|words| (words.text.clone(), words.bounds().grown(-0.12 * words.size)));
    let boxes: Vec<(String, Rect)> = cells.chain(nodes).chain(words).collect();
    for (nth, (name, own)) in boxes.iter().enumerate() {
        assert!(
            Rect::new(0.0, 0.0, scene.width, scene.height).contains(own, 0.5),
            "{what}: {name} sticks out"
        );
        let covered = boxes[..nth].iter().find(|(_, other)| other.grown(-0.3).overlaps(own));
        assert!(covered.is_none(), "{what}: {name} at {own:?} covers {covered:?}");
    }
}

#[test]
#[ignore = "slow"]
fn every_step_of_every_scenario_is_a_true_board_without_overlaps() {
    let mut drawn = 0;
    for entry in Entry::all() {
        let script = &entry.lesson().script;
        let (mut world, mut done) = (World::new(script.run.setup.clone()), 0);
        for (step, at) in script.beats.iter().map(|beat| beat.at).chain([script.end]).enumerate() {
            done = script.run.play_to(&mut world, done, at);
            for (size, chances) in
                [(HALL, true), ((760.0, 400.0), false), ((390.0, 600.0), false), (PHONE, false)]
            {
                let board = Some(BoardView { chances, ..BoardView::default() });
                let scene = still(&world, &View { board, ..view(size) });
                let what = format!("{}, step {step}, {size:?}", entry.name());
                holds_the_logs(&scene, &world, &what);
                nothing_overlaps(&scene, &what);
                drawn += scene.rows().count();
            }
        }
    }
    assert!(drawn > 5_000, "{drawn}");
}

#[test]
fn the_band_of_lesson_6_stays_through_crashes() {
    let script = script("06-the-commit-rule");
    let (mut before, mut unknown) = (0, 0);
    for place in 0..script.beats.len() {
        let scene = still(&at_beat(&script, place), &view(HALL));
        let end = bands(&scene).first().map_or(0.0, |band| band.frame.right());
        let inside = || scene.rows().flat_map(|row| &row.cells).filter(|cell| cell.frame.x < end);
        let length = inside().map(|cell| cell.indexes.1).max().unwrap_or(0);
        assert!(length >= before, "step {place}: {length} after {before}");
        unknown += inside().filter(|cell| !cell.is_filled).count();
        before = length;
    }
    assert!(before > 1 && unknown > 0, "the band and the filled cells are two marks");
}

#[test]
fn a_selected_append_marks_the_cells_that_the_follower_compares() {
    let world = played(&format!("{SLIDE_29}after 52ms"));
    let to_n7 = world.flights().find(|flight| flight.to == recraft_sim::flight::Endpoint::Node(NodeId(7)));
    let selection = Some(Target::Flight(to_n7.expect("the first heartbeat is on its way").id));
    let scene = still(&world, &View { selection, ..view(HALL) });
    let check =
        scene.board().find_map(|mark| if let BoardMark::Check(check) = mark { Some(check) } else { None });
    let check = check.expect("there is a mark");
    let marked = |frame: &Rect| scene.cell_at(frame.centre()).map(|cell| (cell.indexes.0, cell.term));
    assert_eq!(
        check.frames.iter().map(marked).collect::<Vec<_>>(),
        [Some((10, Some(6))), Some((10, Some(3)))]
    );
    let eleventh = &row(&scene, 5).cells[10];
    assert!(row(&scene, 7).next.is_some_and(|x| (eleventh.frame.x..eleventh.frame.right()).contains(&x)));
    assert!(still(&world, &view(HALL)).rows().all(|row| row.next.is_none()), "only on request");
}

#[test]
fn long_logs_fold_around_their_first_difference_and_a_click_unfolds_them() {
    let (same, own) = ("1 ".repeat(40), "3 ".repeat(60));
    let world = played(&format!(
        "nodes 3\nn1 starts as leader, with log {same}{own}\nn2 starts with log {same}2 2 2\nn3 starts with log {same}"
    ));
    let scene = still(&world, &view(HALL));
    assert_eq!(read(row(&scene, 2)), "1–39 1 2* 2* 2*");
    assert!(["…", "39 entries"].contains(&written(row(&scene, 2))[0].as_str()), "a fold is not a term");
    assert!(row(&scene, 1).cells.len() == 16 && read(row(&scene, 1)).ends_with("3 3 3"));
    assert!(row(&still(&world, &view(PHONE)), 1).cells.len() <= 12);
    let CellKind::Fold { unfolds } = row(&scene, 2).cells[0].kind else { panic!("it begins with a fold") };
    let board = Some(BoardView { unfolded: Some(unfolds), ..BoardView::default() });
    let scene = still(&world, &View { board, ..view(HALL) });
    assert!(read(row(&scene, 2)).starts_with("1–29 1 1 1"), "{}", read(row(&scene, 2)));
    holds_the_logs(&scene, &world, "unfolded");
}

#[test]
fn after_a_split_the_rows_part_and_a_lagging_node_stays_in_the_old_cluster() {
    let world = played(
        "nodes 6\nn1 times out\nuntil everything is settled\npartition n6\n\
         split c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m\nafter 3s",
    );
    let scene = still(&world, &view((1280.0, 620.0)));
    assert_eq!(scene.hulls().map(|hull| hull.cluster.0).collect::<Vec<_>>(), [2, 3, 1]);
    let bands = bands(&scene);
    assert_eq!(
        bands.iter().map(|band| (band.cluster.0, band.ends_epoch)).collect::<Vec<_>>(),
        [(2, false), (1, true), (3, false), (1, true), (1, true)]
    );
    let has_old_band = |row: &RowMark| bands.iter().any(|it| it.ends_epoch && it.frame.overlaps(&row.frame));
    assert!(scene.rows().all(has_old_band), "the old log is common to all");
    let titles = texts(&scene).into_iter().map(|words| words.text.as_str()).filter(|text| text.contains('·'));
    assert_eq!(titles.collect::<Vec<_>>(), ["c2 · epoch 1", "c3 · epoch 1", "c1 · epoch 0"]);
    assert_eq!((read(row(&scene, 1)).as_str(), read(row(&scene, 6)).as_str()), ("1+ 1+ 1+ 0+", "1+"));
    assert_ne!(row(&scene, 1).cells[3].ink, row(&scene, 4).cells[3].ink);
    assert!(scene.marks.iter().any(|mark| matches!(mark, Mark::Cut(_))));
}

#[test]
fn the_steps_of_a_split_have_their_letters_on_every_stage() {
    let script = script("watch-a-split");
    for width in [1280.0, 390.0, 320.0] {
        let picture = svg(&still(&script.run.world_at(script.beats[4].at), &view((width, 500.0))));
        assert_eq!([">J<", ">N<"].map(|cell| picture.matches(cell).count()), [6, 6], "{width}");
    }
}

const WITH_VALUES: &str = "nodes 3
    n1 starts as leader, with term 3, log 1 1(door = open) 3(x = 2), committed 1
    n2 starts with log 1 1(door = open) 2(x = 7)
    n3 starts with log 1
    hold everything\n";

#[test]
fn a_cell_keeps_its_face_and_has_its_term_in_the_corner() {
    let world = played(WITH_VALUES);
    let corner = |scene: &Scene| row(scene, 1).cells[0].notes[0].size;
    let [plain, large] = [false, true].map(|terms| still(&world, &View { terms, ..view(HALL) }));
    for scene in [&plain, &large] {
        assert_eq!(written(row(scene, 1)), ["• | term 1", "door = open | term 1", "x = 2 | term 3"]);
    }
    assert!(corner(&large) > corner(&plain));
    assert!(written(row(&still(&world, &view((390.0, 600.0))), 1))[1].starts_with("open"));
    assert_eq!(written(row(&still(&played(SLIDE_29), &view(HALL)), 3)), ["1", "1", "1", "4"]);
}

pub(crate) fn a_question_about_logs_has_the_term_of_each_entry() -> Check {
    Check::of_pictures(501, |step, scene, found| {
        if !step.is_question || step.view.board.is_none() {
            return;
        }
        for cell in scene.rows().flat_map(|row| &row.cells).filter(|cell| cell.kind == CellKind::Entry) {
            let term = cell.term.expect("a run knows its terms");
            let is_face =
                cell.face.as_ref().is_some_and(|it| it.face == CellFace::Term(term) && it.size >= 13.0);
            let is_note = cell.notes.iter().any(|it| it.text.ends_with(&term.to_string()) && it.size >= 13.0);
            let is_enough = if step.name.starts_with("practice") { is_face } else { is_face || is_note };
            let is_excused = scene.harm().any(|harm| harm.index == cell.indexes.0)
                || (!step.view.terms && (cell.frame.h < 32.0 || scene.rows().any(|row| row.is_long)));
            found.push((!is_enough && !is_excused).then(|| format!("{cell:?}")));
        }
    })
}

#[test]
fn each_kind_of_mark_waits_for_its_cue() {
    let world = played(WITH_VALUES);
    let board = Some(BoardView { captioned: Some(NodeId(1)), ..BoardView::default() });
    let kinds = [
        SymbolKind::Band,
        SymbolKind::Differences,
        SymbolKind::Progress,
        SymbolKind::Terms,
        SymbolKind::Votes,
    ];
    let there = |shown: SymbolKinds| {
        let scene = still_at(&world, &View { board, ..view(HALL) }, &Cue { shown, ..Cue::default() });
        let says = |text: &str| texts(&scene).iter().any(|words| words.text.starts_with(text));
        let own = row(&scene, 2);
        let marks = [
            !bands(&scene).is_empty(),
            own.cells.iter().any(|cell| cell.differs),
            own.next.is_some(),
            own.texts.iter().any(|words| words.text == "3"),
            row(&scene, 1).texts.iter().any(|words| words.text == "n1"),
        ];
        assert_eq!(
            ["committed", "differs", "nextIndex", "term", "vote"].map(says),
            marks,
            "each has its name"
        );
        marks
    };
    assert_eq!(there(SymbolKinds::ALL), [true; 5]);
    for kind in kinds {
        assert_eq!(there(SymbolKinds::NONE.with(kind)), kinds.map(|other| other == kind), "{kind:?}");
    }
}

#[test]
fn what_a_caption_does_not_name_steps_back() {
    let world = played(WITH_VALUES);
    let picture = |named: &[Shown]| {
        still_at(&world, &view(HALL), &Cue { named: named.to_vec(), dims: true, ..Cue::default() })
    };
    let lit = |named: &[Shown]| -> Vec<(u32, u64)> {
        let of = |row: &RowMark| -> Vec<_> {
            row.cells
                .iter()
                .filter(|cell| !cell.steps_back)
                .map(|cell| (row.node.0, cell.indexes.0))
                .collect()
        };
        picture(named).rows().flat_map(of).collect()
    };
    let (n2, second) = (Shown::Node(NodeId(2)), Shown::Index(2));
    assert_eq!(lit(&[]).len(), 7);
    assert_eq!(lit(&[n2]), [(2, 1), (2, 2), (2, 3)]);
    assert_eq!(lit(&[second]), [(1, 2), (2, 2)]);
    assert_eq!(lit(&[n2, second]), [(2, 2)]);
    assert!(texts(&picture(&[second])).iter().any(|words| words.text == "entry 2"));
}

#[test]
fn a_crashed_row_says_down_and_the_row_of_the_reader_says_you() {
    let board = Some(BoardView::default());
    let you = Some(You { node: NodeId(3), sees: Sees::Everything });
    for size in [HALL, PHONE, (390.0, 600.0)] {
        let scene = still(&played(&format!("{WITH_VALUES}crash n2")), &View { board, you, ..view(size) });
        for (text, node) in [("down", 2), ("you", 3)] {
            let node = scene.node(NodeId(node)).expect("it is there");
            let words = texts(&scene).into_iter().find(|words| words.text == text).expect("it is written");
            assert!((words.at.y - node.at.y).abs() < 1.0 && words.bounds().right() < node.at.x - node.radius);
        }
        nothing_overlaps(&scene, "down and you");
    }
}

#[test]
fn rows_that_are_too_thin_for_their_terms_have_no_heading_for_them() {
    let has_heading = |nodes: u32| {
        svg(&still(&played(&format!("nodes {nodes}\nafter 1s")), &view(HALL))).contains(">term<")
    };
    assert!(has_heading(5) && !has_heading(100));
}

#[test]
fn a_leader_does_not_differ_from_itself() {
    let script = script("figure-8-mistake");
    let picture = svg(&still(&script.run.world_at(script.beats[4].at), &view((1100.0, 700.0))));
    assert!(picture.contains(">differs<") && !picture.contains("differs from"));
}

#[test]
fn after_a_merge_the_old_logs_stand_before_index_1() {
    let world = played(
        "cluster c1 of n1 n2 n3 with keys up to m\ncluster c2 of n4 n5 n6 with keys from m\n\
         until everything is settled\nmerge c1 with c2\nafter 3s",
    );
    assert!(read(row(&still(&world, &view(HALL)), 5)).starts_with("c1+ c2+ 0+"));
}

#[test]
fn sides_that_are_mixed_get_letters() {
    let scene = still(&played("nodes 5\npartition n1 n3 | n2 n4 n5"), &view(HALL));
    let letters = scene
        .board()
        .filter_map(|mark| if let BoardMark::Side(it) = mark { Some(it.text.as_str()) } else { None });
    assert_eq!(letters.collect::<String>(), "ABABB");
}

#[test]
fn above_nine_rows_a_click_chooses_the_cluster() {
    let world = played("cluster c1 of n1 to n5 with keys up to m\ncluster c2 of n6 to n10 with keys from m");
    let scene = still(&world, &view(HALL));
    let hidden = scene.board().find_map(|mark| {
        if let BoardMark::Hidden { frame, .. } = mark { Some(frame.centre()) } else { None }
    });
    let selection = hidden.and_then(|at| hit(&scene, at.x, at.y));
    assert_eq!((scene.rows().count(), selection), (5, Some(Target::Cluster(ClusterId(2)))));
    let scene = still(&world, &View { selection, ..view(HALL) });
    assert_eq!(scene.nodes().map(|node| node.id.0).collect::<Vec<_>>(), [6, 7, 8, 9, 10]);
}

#[test]
fn nodes_glide_into_their_rows_and_then_the_cells_appear() {
    let (world, mut motion) = (played(SLIDE_29), Motion::new());
    let place = |scene: &Scene| scene.node(NodeId(3)).expect("it is there").at;
    let ring = frame(&world, &View::sized(HALL.0, HALL.1), &Cue::default(), &mut motion, 0.0);
    let halfway = frame(&world, &view(HALL), &Cue::default(), &mut motion, 0.3);
    let board = frame(&world, &view(HALL), &Cue::default(), &mut motion, 0.3);
    assert!(place(&halfway).distance(place(&ring).towards(place(&board), 0.5)) < 1.0);
    assert_eq!((halfway.rows().count(), board.rows().count(), motion.is_settled()), (0, 7, true));
}

#[test]
fn an_open_question_and_a_worksheet_give_nothing_away() {
    let world = played(SLIDE_29);
    let board = Some(BoardView { chances: true, ..BoardView::default() });
    let tells = |scene: &Scene| {
        scene.rows().any(|row| row.votes.is_some() || row.cells.iter().any(|cell| cell.differs))
    };
    let mut scene = still(&world, &View { board, ..view(HALL) });
    assert!(tells(&scene) && !tells(&still(&world, &View { board, asks: true, ..view(HALL) })));
    scene.hide_answers();
    let [now, afterwards] = worksheet(&world, &view(HALL), &Cue::default());
    assert!(!tells(&scene) && !tells(&now));
    assert_eq!(read(row(&now, 3)), "1 1 1 4");
    assert!(
        afterwards.rows().all(|row| row.cells.len() == 14 && read(row).is_empty() && row.texts.is_empty())
    );
}

#[test]
fn screen_readers_get_what_the_board_adds() {
    let board = Some(BoardView { chances: true, captioned: Some(NodeId(1)), ..BoardView::default() });
    let lines = in_words(&played(SLIDE_29), &View { board, ..view(HALL) });
    assert_eq!(
        lines[5],
        "n6: last index 7; voted for n1; differs from entry 6 on; nextIndex 11, matchIndex 0; cannot win with 3 of 7 votes"
    );
}

#[test]
fn values_that_race_by_are_written_only_during_a_pause() {
    let world = played("nodes 5\nload 3 clients, pausing 5ms\nafter 2s");
    let faces = |runs, slow| {
        let scene = still(&world, &View { runs, slow, ..view(HALL) });
        row(&scene, 1).cells.iter().filter(|cell| cell.face.is_some()).count()
    };
    assert!(faces(true, false) <= 1 && faces(false, true) > 5);
    assert_eq!(faces(true, true), faces(false, true), "slow motion can be read");
}

#[test]
fn a_change_of_members_is_a_diamond_as_in_the_ring() {
    let scene = step("11-changing-members-the-wrong-way.10").picture(HALL);
    assert_eq!(row(&scene, 1).cells[1].face.as_ref().map(|it| &it.face), Some(&CellFace::Diamond));
}

#[test]
fn a_lesson_does_not_write_the_commands_of_a_load() {
    let mut step = step("10-snapshots.07");
    assert_eq!(written(row(&step.picture(HALL), 1))[1..], ["term 2", "", "", "", "", "last = one"]);
    step.cue = Cue::default();
    assert!(row(&step.picture(HALL), 1).cells[1..].iter().all(|cell| cell.face.is_some()));
}

#[test]
fn a_client_of_a_lesson_is_no_load_whatever_its_name() {
    let world = played("nodes 3\nuntil c1 has a leader\nk101 puts door = open\nuntil everything is settled");
    let scene = still_at(&world, &view(HALL), &Cue { is_sparing: true, ..Cue::default() });
    assert_eq!(written(row(&scene, 1))[1], "door = open | term 1");
}

#[test]
fn on_a_phone_dots_and_letters_leave_their_room_to_the_values() {
    let scene = step("19-who-catches-up-and-how.13").picture(STAGES[1]);
    let faces = row(&scene, 9).cells.iter().filter_map(|cell| cell.face.as_ref());
    assert_eq!(faces.filter(|it| matches!(it.face, CellFace::Fruit(_))).count(), 1);
    assert_eq!(written(row(&scene, 9))[2], "white | term 1");
}

/// n3 has two entries in the place of committed ones.
const OUTVOTED: &str = "nodes 3
    n1 starts with term 3, log 1 3 3, committed 3
    n2 starts with term 3, log 1 3 3, committed 3
    n3 starts with term 2, log 1 2 2, committed 1\n";

fn hatched_cells(scene: &Scene) -> usize {
    let on_board = scene.rows().flat_map(|row| &row.cells).filter(|cell| cell.differs);
    let in_rings = scene.strips().flat_map(|strip| &strip.cells).filter(|cell| cell.is_outvoted);
    on_board.count() + in_rings.count()
}

/// Without its hatching, such an entry would look committed.
#[test]
fn the_band_comes_with_the_hatching_of_other_entries_in_it() {
    let world = played(OUTVOTED);
    let cue = Cue { shown: SymbolKinds::NONE.with(SymbolKind::Entries), ..Cue::default() };
    for view in [view(HALL), View::sized(HALL.0, HALL.1)] {
        assert_eq!(hatched_cells(&still_at(&world, &view, &cue)), 0);
        assert_eq!(hatched_cells(&still_at(&world, &view, &cue.clone().showing(SymbolKind::Band))), 2);
    }
}

#[test]
fn a_worksheet_does_not_say_which_entries_in_the_band_differ() {
    let [now, _] = worksheet(&played(OUTVOTED), &view(HALL), &Cue::default());
    assert_eq!(hatched_cells(&now), 0);
    assert!(!svg(&now).contains("differs"));
}

#[test]
fn a_lit_column_does_not_hide_the_band() {
    let is_in_band = |name| {
        let of = |mark: &BoardMark| {
            if let BoardMark::Lit { is_in_band, .. } = mark { Some(*is_in_band) } else { None }
        };
        step(name).picture(HALL).board().find_map(of)
    };
    assert_eq!(["04-replication.08", "04-replication.10"].map(is_in_band), [Some(true), Some(false)]);
}

#[test]
fn the_client_that_a_caption_names_gets_the_only_seat() {
    let scene = step("04-replication.16").picture((300.0, 600.0));
    let name = |mark: &Mark| if let Mark::Client(client) = mark { Some(client.name.clone()) } else { None };
    assert_eq!(scene.marks.iter().filter_map(name).collect::<Vec<_>>(), ["k2"]);
}

#[test]
fn each_count_is_in_the_row_of_its_candidate() {
    let world = played("nodes 5\nhold everything\nfire election timer of n1\nfire election timer of n4");
    for size in STAGES {
        let scene = still(&world, &view(size));
        assert_eq!(scene.ballots().count(), 2);
        for ballots in scene.ballots() {
            let own = row(&scene, ballots.candidate.expect("a candidate").0);
            assert!(own.frame.contains(&ballots.bounds(), 0.0), "{size:?}: {ballots:?}");
        }
    }
}

#[test]
fn clients_that_a_level_never_shows_take_no_room() {
    let rows = |name| step(name).picture(HALL).rows().map(|row| row.frame).collect::<Vec<_>>();
    assert_eq!(rows("level-3-follower.07"), rows("level-3-follower.09"), "a client writes between them");
}

/// In Spanish, the longer word for "lost!" leaves the other columns less room.
pub(crate) fn no_step_folds_an_entry_that_its_caption_names() -> Check {
    Check::of_pictures(16, |step, scene, found| {
        if step.view.board.is_none() || (scene.width, scene.height) != STAGES[1] {
            return;
        }
        for shown in &step.cue.named {
            let Shown::Index(index) = *shown else { continue };
            let mut cells = scene.rows().flat_map(|row| &row.cells);
            let is_there = cells.any(|cell| cell.kind == CellKind::Entry && cell.indexes.0 == index);
            found.push((!is_there).then(|| format!("entry {index}")));
        }
    })
}

#[test]
fn a_question_that_names_the_band_keeps_its_hatching() {
    let step = step("06-the-commit-rule.17");
    assert!(step.is_question);
    let scene = step.picture(STAGES[0]);
    let hatched = |node| row(&scene, node).cells.iter().map(|cell| cell.differs).collect::<Vec<_>>();
    assert_eq!(hatched(1), [false, true, true]);
    assert_eq!(hatched(2), [false; 3]);

    let phone = step.picture(STAGES[1]);
    let down = phone.marks.iter().find_map(|mark| match mark {
        Mark::Board(BoardMark::Down { label, .. }) => Some(label.bounds()),
        _ => None,
    });
    let outline = &phone.hulls().next().unwrap().outline;
    assert!(outline.iter().any(|at| at.x + 2.0 < down.unwrap().x), "the word stays inside the outline");
}

#[test]
fn logs_that_cannot_exist_do_not_show_it_while_they_are_a_question() {
    let slide = recraft_slide::Slide::read("1 1 3\n1 2 3\n1").unwrap();
    let world = World::new(slide.before_election(3));
    let crowning = Crowning { leader: Some(NodeId(1)), is_final: true, ..Crowning::default() };
    let board = Some(BoardView { crowning: Some(crowning), ..BoardView::default() });
    let drawn =
        |asks| frame(&world, &View { board, asks, ..view(HALL) }, &Cue::default(), &mut Motion::new(), 0.0);
    let alarms = |scene: &Scene| scene.nodes().filter(|node| node.alarmed).count();
    assert_eq!((alarms(&drawn(true)), alarms(&drawn(false))), (0, 2));
    let is_crown = |mark: &&Mark| matches!(mark, Mark::Board(BoardMark::Crown(_)));
    assert_eq!(drawn(true).marks.iter().filter(is_crown).count(), 1);
}
