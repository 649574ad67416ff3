//! Everything that the page keeps. Browsers have these keys from earlier versions, so a key never changes, and its reader must
//! understand each earlier form.

use recraft_protocol::rules::Rule;

use super::{BesideVisits, LastWins, MergedKey, OfTab, TextKey};

/// The program only writes it: `assets/words.js` reads it before the program starts.
pub const LANGUAGE: LastWins = LastWins("recraft-language");
pub const THEME: LastWins = LastWins("recraft-theme");
/// Whether all panels are shown.
pub const PANELS: LastWins = LastWins("recraft-panels");
/// It is set if keys of one character do nothing.
pub const CHARACTER_KEYS_OFF: LastWins = LastWins("recraft-keys-off");
/// It is set if the visitor has pressed Sandbox later than Learn. `assets/boot.js` reads it, too.
pub const BEGINS_IN_SANDBOX: LastWins = LastWins("recraft-sandbox");
/// The stop of the course that the reader has read last.
pub const LATEST_STOP: LastWins = LastWins("recraft-lessons-latest");
/// Who has first taken a code for the work in this browser: the number, a new line, and the name.
pub const FIRST_SENDER: LastWins = LastWins("recraft-first-sender");
/// The page of a SCORM module writes it: the student's number, a new line, and the name.
pub const STUDENT_OF_PLATFORM: OfTab = OfTab::named("recraft-student");
/// It changes when the next student begins. The tab notes for whom it has its things.
pub(super) const STUDENT_MARK: LastWins = LastWins("recraft-next-student");
pub(super) const STUDENT_MARK_OF_TAB: OfTab = OfTab::named("recraft-next-student");
/// When the browser first had work that is worth keeping, until the lab has asked it to keep the storage.
pub(super) const FIRST_WORK: LastWins = LastWins("recraft-first-work");
/// The phrases that were used last. The next log is read with them.
pub const USED_PHRASES: LastWins = LastWins("log-phrases");

/// The answers and attempts. The first answer to a question stays. In a SCORM module, each student has their own.
pub const WORK: MergedKey = MergedKey("recraft-work");
/// The place in each lesson. A finished lesson stays finished. The page of a SCORM module reads and writes it, too.
pub const PROGRESS: MergedKey = MergedKey("recraft-lessons");
/// The latest game of each level.
pub const GAMES: MergedKey = MergedKey("recraft-games");
/// How well the reader knows each kind of question. The latest answer counts.
pub const BOXES: MergedKey = MergedKey("recraft-practice");
/// How the reader has won the last challenge of each chapter. The latest win counts.
pub const WINS: MergedKey = MergedKey("recraft-wins");
/// What the links of teachers have asked for, and whether it has been handed in.
pub const ASSIGNMENTS: MergedKey = MergedKey("recraft-assignments");
pub(super) const MERGED_OF_STUDENT: [MergedKey; 6] = [WORK, PROGRESS, GAMES, BOXES, WINS, ASSIGNMENTS];

/// The user's own lectures. They stay when the next student begins.
pub const LECTURES: MergedKey = MergedKey("recraft-lectures");
/// The id of the lecture to which the tab adds slides.
pub const CHOSEN_LECTURE: OfTab = OfTab::named("recraft-chosen-lecture");
/// The lectures for which the person's storage had no room.
pub const UNSTORED_LECTURES: OfTab = OfTab::named("recraft-unstored-lectures");

/// The text in **Write a lesson**.
pub const LESSON_TEXT: TextKey = TextKey::named("recraft-writing");
/// The text in **Start from logs**.
pub const LOGS_TEXT: TextKey = TextKey::named("recraft-logs");
/// The lectures of earlier releases. They move to [`LECTURES`].
pub const LECTURE_TEXT: TextKey = TextKey::named("recraft-lecture");
/// The experiment that the user has changed.
pub const EXPERIMENT_TEXT: TextKey = TextKey::named("recraft-experiment");
const RULE_TEXTS: &str = "recraft-rule-";

pub fn rule_text(rule: Rule) -> TextKey {
    TextKey(format!("{RULE_TEXTS}{}", rule.name()).into())
}

/// The lesson or level that the address of the tab has asked for.
pub const SET_WORK: OfTab = OfTab::named("recraft-set-work");
/// What **Start from logs** has besides its text.
pub const LOGS_FORM: OfTab = OfTab::named("recraft-logs-form");
/// The lines in the field of **Open a log**. A log can be private, so it never outlasts its tab.
pub const PASTED_LOG: OfTab = OfTab::named("recraft-pasted-log");
pub const TYPED_PHRASES: OfTab = OfTab::named("recraft-typed-phrases");
/// The timers that the user has typed for an outage.
pub const OUTAGE_TIMERS: OfTab = OfTab::named("recraft-outage-timers");

/// How the keys of the runs that outlast their tab begin.
pub(super) const RUNS: &str = "recraft-run-";

/// How the keys of the visits begin. Each address that the user opens in a tab has its own.
pub const VISITS: &str = "recraft-visits-";

/// The open view and all runs. `key` begins with [`VISITS`].
pub fn visits(key: &str) -> OfTab {
    OfTab(key.to_owned().into())
}

/// The homework that the student has opened last.
pub const ASSIGNMENT: BesideVisits = BesideVisits("assignment");
/// The lessons that the questions of practice are about.
pub const PRACTISED_LESSONS: BesideVisits = BesideVisits("practised-lessons");
/// The number of the visit that shows the epilogue of its chapter.
pub const EPILOGUE_VISIT: BesideVisits = BesideVisits("epilogue-visit");
/// Where the lecturer is. The number must go up with each change of its form.
pub const LECTURE_POSITION: BesideVisits = BesideVisits("lecture-2");
pub const LECTURE_POSITION_1: BesideVisits = BesideVisits("lecture-1");
/// The visits that a lecture has opened.
pub const LECTURE_VISITS: BesideVisits = BesideVisits("lecture-visits");
/// The sheet of **What if?**. The number must go up with each change of its form.
pub const WHAT_IF: BesideVisits = BesideVisits("what-if-2");
pub const WHAT_IF_1: BesideVisits = BesideVisits("what-if-1");

pub(super) fn is_of_student(key: &str) -> bool {
    key == LATEST_STOP.0
        || key == FIRST_SENDER.0
        || MERGED_OF_STUDENT.iter().any(|merged| merged.0 == key)
        || key.starts_with(RULE_TEXTS)
        || key.starts_with(RUNS)
        || key.starts_with(VISITS)
}

/// Whether a key of the person's storage has something that they have made, and not only a choice or their place in a lesson.
pub(super) fn is_work(key: &str) -> bool {
    let texts = [LESSON_TEXT, LOGS_TEXT, EXPERIMENT_TEXT];
    [WORK.0, LECTURES.0, RULE_TEXTS, RUNS].iter().any(|beginning| key.starts_with(beginning))
        || texts.iter().any(|text| text.0 == key)
}
