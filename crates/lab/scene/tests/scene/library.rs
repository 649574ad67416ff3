//! Gives every step of every lesson, story and kind of practice question to the checks.
//!
//! To draw takes longer than to check. So each pass draws a picture once, for all its checks. The passes are separate tests,
//! which can run at the same time.
//!
//! - To add a check, write a function that returns a [`Check`], and list it in [`Pass::checks`].
//! - `CHECK=NAME cargo xtask test native --name library::` runs only the checks with `NAME` in their path, and lists
//!   all their complaints.

use recraft_lesson::Cue;
use recraft_scenario::library::Entry;

use crate::check::Check;
use crate::steps::{self, STAGES, Step};
use crate::{ballots, board, labels, light, lines, members, names, outlines, overlaps, phones, plain, truth};

/// A check lists so many complaints, unless `CHECK` names it.
const LISTED_MAX: usize = 25;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Pass {
    English,
    /// In English, with all kinds of marks. What a caption leaves out must be true as well.
    AllMarks,
    /// Its texts are the longest.
    Spanish,
    Chinese,
}

impl Pass {
    const ALL: [Self; 4] = [Self::English, Self::AllMarks, Self::Spanish, Self::Chinese];

    fn checks(self) -> Vec<Check> {
        match self {
            Self::English => vec![
                ballots::every_step_that_shows_votes_counts_them_for_each_candidate(),
                board::a_question_about_logs_has_the_term_of_each_entry(),
                labels::a_client_that_a_caption_names_has_its_name_and_room_to_speak(),
                labels::the_nodes_of_lessons_about_seats_and_fruit_cut_no_value(),
                light::no_cell_changes_its_face_during_a_lesson(),
                lines::no_log_touches_its_outline(),
                lines::no_cut_crosses_the_terms_of_a_log(),
                names::captions_and_questions_call_an_entry_by_its_letter(),
                names::figures_call_an_entry_by_its_letter(),
                members::each_cluster_has_one_outline_around_exactly_its_members(),
                outlines::each_of_several_clusters_has_one_title_inside_its_outline_and_a_status(),
                outlines::each_row_of_the_board_is_with_the_cluster_of_its_log(),
                outlines::no_status_is_ahead_of_its_cluster(),
                outlines::no_outline_of_several_crosses_a_cell(),
                outlines::no_arrow_of_a_vote_crosses_a_title_or_a_status(),
                overlaps::no_text_covers_anything(),
                phones::the_path_shows_what_it_names(),
                plain::no_message_of_a_lesson_speaks_of_what_is_not_shown(),
            ],
            Self::AllMarks => vec![
                truth::a_node_shows_or_counts_each_value_that_a_client_has_written(),
                truth::equal_logs_look_equal(),
                truth::a_filled_cell_is_what_its_node_knows_and_the_band_covers_all_of_them(),
                truth::the_steps_of_splits_and_merges_have_their_letters(),
                truth::the_joint_phase_has_trays_that_cover_no_node(),
                truth::no_line_passes_behind_a_node_and_nothing_touches_the_edge(),
                truth::a_caption_stops_without_a_swarm_of_messages(),
                truth::a_practice_question_shows_the_logs_whole(),
            ],
            Self::Spanish => vec![
                board::no_step_folds_an_entry_that_its_caption_names(),
                lines::no_seam_crosses_a_title_or_a_status(),
                overlaps::no_text_covers_anything(),
                phones::the_path_shows_what_it_names(),
            ],
            Self::Chinese => {
                vec![overlaps::no_text_covers_anything(), phones::the_path_shows_what_it_names()]
            }
        }
    }

    fn run(self) {
        let mut checks = self.checks();
        let mut listed_max = LISTED_MAX;
        if let Ok(name) = std::env::var("CHECK") {
            let is_chosen = |check: &Check| check.name.contains(&name);
            assert!(
                Self::ALL.iter().any(|pass| pass.checks().iter().any(is_chosen)),
                "no check is called {name}"
            );
            checks.retain(is_chosen);
            listed_max = usize::MAX;
        }
        if !checks.is_empty() {
            self.check(steps::all(), checks, listed_max);
        }
    }

    fn check(self, steps: impl Iterator<Item = Step>, mut checks: Vec<Check>, listed_max: usize) {
        for mut step in steps {
            if self == Self::AllMarks {
                step.cue = Cue::default();
            }
            let pictures = STAGES.map(|size| step.picture(size));
            for check in &mut checks {
                check.look_at(&step, &pictures);
            }
        }
        let failures: Vec<String> = checks.iter().filter_map(|check| check.failure(listed_max)).collect();
        assert!(failures.is_empty(), "\n{}", failures.join("\n\n"));
    }
}

#[test]
fn a_sample_in_english() {
    const SAMPLE: [&str; 3] = ["chapter-2", "chapter-5", "chapter-6"];
    let mut entries = Entry::all();
    entries.retain(|entry| SAMPLE.contains(&entry.name()) && !entry.is_earlier());
    assert_eq!(entries.len(), SAMPLE.len());
    let checks = Pass::English.checks().into_iter().map(Check::for_sample).collect();
    Pass::English.check(steps::of(entries, Vec::new()), checks, LISTED_MAX);
}

#[test]
#[ignore = "slow"]
fn in_english() {
    Pass::English.run();
}

#[test]
#[ignore = "slow"]
fn with_all_marks() {
    Pass::AllMarks.run();
}

#[test]
#[ignore = "slow"]
fn in_spanish() {
    recraft_translations::speak("es").expect("Spanish");
    Pass::Spanish.run();
}

#[test]
#[ignore = "slow"]
fn in_chinese() {
    recraft_translations::speak("zh").expect("Chinese");
    Pass::Chinese.run();
}
