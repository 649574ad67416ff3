//! Marks for the hand-ins of a class, as `recraft grade` gives them.

use recraft_grading::counting::{self, HandedIn};
use recraft_grading::table;
use recraft_grading::tally::{Tally, tallies};
use recraft_grading::{
    Assignment, Class, ClassList, Filling, Finder, Gradebook, Host, Piece, Points, Reading, Unclear, Worth,
    grade, gradebook,
};
use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_scenario::parse;
use recraft_sim::{codec_of_choice, codec_of_record};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marking {
    /// The tasks, lessons and quizzes, each with its name in hand-ins.
    pub subjects: Vec<(String, Subject)>,
    pub pieces: Vec<Piece>,
    /// The readings of the class list. The one that fits the hand-ins is used. There are none without a list.
    pub class: Vec<Reading>,
    /// See [`Class::chosen`].
    pub chosen: Vec<(String, u32)>,
    /// See [`Class::titles`].
    pub titles: Vec<(String, String)>,
    /// The column of the class list for the points, if the teacher has chosen one.
    pub column: Option<String>,
    /// If this column has a scale: the percentage from which a student gets each of its words.
    pub thresholds: Vec<u32>,
    /// What a solved task and a right answer are worth.
    pub points: Points,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    Scenario {
        text: String,
        /// The edition that counts as the latest one for this text.
        edition: Edition,
        /// The earlier texts of a lesson of the lab, each with its last edition.
        earlier: Vec<(Edition, String)>,
    },
    Quiz {
        title: String,
        /// The name and the text of each question's template.
        templates: Vec<(String, String)>,
    },
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marked {
    /// The cells of the table. The first row is its head.
    pub rows: Vec<Vec<String>>,
    /// What the teacher should check before saving.
    pub warnings: Vec<String>,
    pub unclear: Vec<Unclear>,
    /// The other sentences above it.
    pub remarks: Vec<String>,
    pub tallies: Vec<Tally>,
    /// What counts, and then what else the students have handed in.
    pub works: Vec<HandedIn>,
    /// The names of the works that every hand-in says were asked for. Empty if the hand-ins disagree.
    pub assigned: Vec<String>,
    pub csv: String,
    pub excel: String,
    /// The class list with the points, if there is one.
    pub gradebook: Option<Gradebook>,
    /// The place of the reading of the class list that was used.
    pub reading: usize,
}

codec_of_record!(Marking { subjects, pieces, class, chosen, titles, column, thresholds, points });
codec_of_choice!(Subject { 0 => Scenario { text, edition, earlier }, 1 => Quiz { title, templates } });
codec_of_record!(Marked {
    rows,
    warnings,
    unclear,
    remarks,
    tallies,
    works,
    assigned,
    csv,
    excel,
    gradebook,
    reading
});

pub(crate) fn mark(
    Marking { subjects, pieces, class, chosen, titles, column, thresholds, points }: Marking,
) -> Result<Marked, String> {
    let mut course = Vec::new();
    for (name, subject) in subjects {
        let assignment = match subject {
            Subject::Quiz { title, templates } => Some(Assignment::quiz(name.clone(), title, templates)),
            Subject::Scenario { text, edition, earlier } => parse(&text)
                .map_or(Ok(None), |scenario| Assignment::new(&name, &scenario.as_of(edition)))?
                .map(|assignment| assignment.with_earlier_texts(&earlier)),
        };
        course.push(
            assignment.ok_or_else(|| t!("“{name}” has no task and no questions, or it has errors.", name))?,
        );
    }
    let mut finder = Finder::default();
    for piece in pieces {
        finder.look_into(piece);
    }
    let found = finder.finish();
    let reading = Reading::most_likely(&class, &found);
    let class = class.get(reading).map(|reading| ClassList::read(&reading.text)).transpose();
    let class = class.map_err(|why| t!("The class list cannot be read: {why}.", why))?;
    // The page stops a worker by ending it.
    let host = Host { threads: 1, stops: || false, tells: |_, _| () };
    let marks = grade(&course, found, Class { list: class.as_ref(), chosen: &chosen, titles: &titles }, host);
    let worth = Worth::each(points);
    let filling = Filling { column: column.as_deref(), worth, thresholds: &thresholds };
    let remarks = [marks.summary(&course), counting::remark(&course, &marks, worth)]
        .into_iter()
        .chain(class.iter().filter_map(ClassList::remark));
    Ok(Marked {
        rows: table::cells(&course, &marks, worth),
        warnings: marks.warning().into_iter().chain(counting::warnings(&course, &marks)).collect(),
        remarks: remarks.chain(table::equal_runs(&course, &marks)).collect(),
        tallies: tallies(&course, &marks),
        csv: table::csv(&course, &marks, worth, ','),
        excel: table::csv(&course, &marks, worth, ';'),
        gradebook: class.map(|class| gradebook(&course, &marks, &class, filling)),
        works: [counting::counted(&course, &marks), counting::not_counted(&marks)].concat(),
        assigned: marks.assigned,
        unclear: marks.unclear,
        reading,
    })
}

#[cfg(test)]
mod tests {
    use super::{Edition, Marked, Marking, Piece, Points, Reading, Subject, mark};

    /// This level has five questions in edition 3, and six in edition 4.
    const LEVEL: &str = include_str!("../../cli/tests/saved/own-level.scenario");

    fn marked(subject: Subject, hand_ins: &str) -> Marked {
        let piece = Piece::Text { place: "codes.txt".into(), sender: String::new(), text: hand_ins.into() };
        let marking = Marking {
            subjects: vec![("Votes by chance".into(), subject)],
            pieces: vec![piece],
            class: vec![Reading { guessed_encoding: None, text: "Name\nCy\n".into() }],
            chosen: Vec::new(),
            column: None,
            thresholds: Vec::new(),
            titles: Vec::new(),
            points: Points::whole(1),
        };
        mark(marking).expect("it can be marked")
    }

    #[test]
    fn answers_of_an_earlier_edition_are_judged_by_the_earlier_text() {
        let text = LEVEL.replace("seed 5", "seed 1");
        let earlier = vec![(Edition::RECOVERY, LEVEL.to_owned())];
        let subject = Subject::Scenario { text, edition: Edition::LATEST, earlier };
        let rows = marked(subject, include_str!("../../cli/tests/saved/hand-ins.txt")).rows;
        assert!(rows.iter().flatten().any(|cell| cell == "5 of 5"), "{rows:?}");
    }

    #[test]
    fn without_answers_the_edition_of_the_link_gives_the_maximum() {
        let subject =
            Subject::Scenario { text: LEVEL.into(), edition: Edition::RECOVERY, earlier: Vec::new() };
        let csv = marked(subject, "").csv;
        assert!(csv.contains(r#""Cy","0","5","#), "{csv}");
    }
}
