//! Whose hand-in it is. Number, name, sender and folder must agree. Otherwise the case is unclear, and the teacher decides.

use std::collections::{BTreeMap, BTreeSet};

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_protocol::table::SmallSet;

use crate::Found;
use crate::lookup::Lookup;
use crate::names::{are_alike, contradict};
use crate::table::one_line;

/// A folder or a sender with the codes of more students belongs to none of them.
const OWN_NAMES_MAX: usize = 3;
/// The teacher chooses among so many students.
const CHOICES_MAX: usize = 8;

pub(crate) enum Owner {
    /// A line of the class list.
    Listed(usize),
    /// A student who is not in the list, or there is none.
    Unlisted,
    Unclear(Doubt),
}

pub(crate) struct Doubt {
    pub(crate) why: String,
    /// The lines of the students to whom it can belong.
    pub(crate) rows: Vec<usize>,
    /// Whether it can belong to all of them together.
    is_of_team: bool,
}

impl Doubt {
    fn new(why: String, rows: &[&[usize]]) -> Self {
        let mut seen = SmallSet::new();
        let rows = rows.concat().into_iter().filter(|row| seen.insert(*row)).take(CHOICES_MAX).collect();
        Self { why, rows, is_of_team: false }
    }

    /// What the teacher can choose, with the lines that then get the hand-in.
    pub(crate) fn choices(&self, class: &Lookup<'_>) -> Vec<(String, Vec<usize>)> {
        let team = self.is_of_team.then(|| (t!("All of them").to_owned(), self.rows.clone()));
        let one = |&row: &usize| (one_line(&class.full_name(row), 60), vec![row]);
        team.into_iter()
            .chain(self.rows.iter().map(one))
            .chain([(t!("Nobody").to_owned(), Vec::new())])
            .collect()
    }
}

/// The name and the number that a student has typed.
pub(crate) fn typed(found: &Found) -> (String, &str) {
    let (name, id) = found.what.as_ref().map_or(("", ""), |hand_in| (&*hand_in.name, hand_in.id.trim()));
    (name.split_whitespace().collect::<Vec<_>>().join(" "), id)
}

/// The name and the participant's number in a folder of Moodle: `Ada Quill_4711_assignsubmission_file`.
fn in_moodle(folder: &str) -> Option<(&str, &str)> {
    folder.split_once("_assignsubmission")?.0.rsplit_once('_')
}

/// The name on Moodle's folder around this file. In anonymous marking, the folder is called `Participant`, and has none.
fn owner_in_moodle(place: &str) -> Option<&str> {
    let (owner, _) = parts(place).find_map(|(_, part)| in_moodle(part))?;
    owner.contains(' ').then_some(owner)
}

/// The folders around a file and the file itself, from the inside: each with its whole path, and its name.
fn parts(place: &str) -> impl Iterator<Item = (&str, &str)> {
    let ends = [place.len()].into_iter().chain(place.rmatch_indices(['/', '\\']).map(|(end, _)| end));
    ends.map(|end| (&place[..end], place[..end].rsplit(['/', '\\']).next().unwrap_or_default()))
}

/// What all hand-ins together say about their owners.
pub(crate) struct Owners<'a> {
    class: Option<&'a Lookup<'a>>,
    /// The typed names in each folder and file, and of each sender.
    names: BTreeMap<String, BTreeSet<String>>,
    /// The names that were typed with each number.
    names_of_id: BTreeMap<String, BTreeSet<String>>,
    /// The students whose own number or mail address stands in a hand-in.
    claimed: SmallSet<usize>,
}

impl<'a> Owners<'a> {
    pub(crate) fn new(all: &[Found], class: Option<&'a Lookup<'a>>) -> Self {
        let mut owners =
            Self { class, names: BTreeMap::new(), names_of_id: BTreeMap::new(), claimed: SmallSet::new() };
        for found in all.iter().filter(|found| found.what.is_ok()) {
            let (name, id) = typed(found);
            for path in parts(&found.place).map(|(path, _)| path).chain([&*found.sender]) {
                owners.names.entry(path.to_owned()).or_default().insert(name.to_lowercase());
            }
            owners.names_of_id.entry(id.to_lowercase()).or_default().insert(name);
            if let Some(class) = class {
                for row in class.with_id(id) {
                    owners.claimed.insert(row);
                }
            }
        }
        owners
    }

    fn is_personal(&self, path: &str) -> bool {
        self.names.get(path).is_none_or(|names| names.len() <= OWN_NAMES_MAX)
    }

    pub(crate) fn of(&self, found: &Found) -> Owner {
        match self.class {
            Some(class) => self.in_list(class, found),
            None => {
                self.without_list(found).map_or(Owner::Unlisted, |why| Owner::Unclear(Doubt::new(why, &[])))
            }
        }
    }

    /// What does not fit, as far as this shows without a class list.
    fn without_list(&self, found: &Found) -> Option<String> {
        let (name, _) = typed(found);
        if let Some(owner) = owner_in_moodle(&found.place)
            && !are_alike(owner, &name)
        {
            return Some(t!("The folder or file of {owner} has the code of {name}.", owner, name));
        }
        self.other_name_with_number(found, |other, name| !are_alike(other, name))
    }

    /// Says so if a name that differs in this way was typed with the same number.
    pub(crate) fn other_name_with_number(
        &self,
        found: &Found,
        differ: fn(&str, &str) -> bool,
    ) -> Option<String> {
        let (name, id) = typed(found);
        if id.is_empty() {
            return None;
        }
        let names = self.names_of_id.get(&id.to_lowercase())?;
        let other = names.iter().find(|other| differ(other, &name))?;
        Some(t!("{name} and {other} have typed the same number, {id}.", name, other, id))
    }

    /// The students whom the folder or the name of a file names. Moodle's folder counts first, because students cannot choose it.
    fn by_place(&self, class: &Lookup<'_>, place: &str) -> Vec<usize> {
        if let Some((name, number)) = parts(place).find_map(|(_, part)| in_moodle(part)) {
            let rows = class.with_participant(number);
            return if rows.is_empty() { class.with_name(name) } else { rows };
        }
        let own = parts(place).filter(|(path, _)| self.is_personal(path));
        own.map(|(_, name)| class.in_file_name(name))
            .filter(|rows| (1..=CHOICES_MAX).contains(&rows.len()))
            .last()
            .unwrap_or_default()
    }

    /// What does not fit if the folder is not exactly that of a listed student, as with a list of last names. A part of a name is
    /// too little to give a student the points. But it is enough to doubt that they belong to the student who is typed.
    fn in_other_folder(&self, class: &Lookup<'_>, found: &Found, typed_rows: &[usize]) -> Option<Doubt> {
        let (name, _) = typed(found);
        if name.is_empty() {
            return None;
        }
        let own = [typed_rows, &class.named_within(&name)].concat();
        let doubt = |owner: &str, rows: &[usize]| {
            let why = t!(
                "The folder or file of {owner} has the code of {name}.",
                owner,
                name = one_line(&name, 60)
            );
            Some(Doubt::new(why, &[rows, &own]))
        };
        if let Some(owner) = owner_in_moodle(&found.place) {
            return if contradict(owner, &name) { doubt(owner, &class.named_within(owner)) } else { None };
        }
        for (_, part) in parts(&found.place).filter(|(path, _)| self.is_personal(path)) {
            let mut others = class.named_within(part);
            others.retain(|row| !own.contains(row));
            if !others.is_empty() {
                return doubt(&names(class, &others), &others);
            }
        }
        None
    }

    /// Four signs can each name some students: the typed number, the typed name, the sender and the place. A sign that names
    /// nobody says nothing. A student gets the hand-in only as the single one whom all other signs name.
    fn in_list(&self, class: &Lookup<'_>, found: &Found) -> Owner {
        let (name, id) = typed(found);
        let by_id = class.with_id(id);
        let by_name = class.with_name(&name);
        if (by_name.is_empty() || by_id.is_empty())
            && let Some(rows) = team(class, &name, id)
        {
            let why =
                t!("Several students have handed this in together: {names}.", names = names(class, &rows));
            return Owner::Unclear(Doubt { is_of_team: true, ..Doubt::new(why, &[&rows]) });
        }
        let by_sender =
            if self.is_personal(&found.sender) { class.with_id(&found.sender) } else { Vec::new() };
        let by_place = self.by_place(class, &found.place);
        if by_place.is_empty()
            && let Some(doubt) = self.in_other_folder(class, found, &[&by_id[..], &by_name].concat())
        {
            return Owner::Unclear(doubt);
        }
        let is_exact = !by_name.is_empty();
        if !is_exact && by_id.is_empty() && by_sender.is_empty() && by_place.is_empty() {
            return Owner::Unlisted;
        }
        // A name that is only similar finds no student, but it can speak for or against one.
        let by_name = if is_exact || class.list.names.is_empty() { by_name } else { class.like_name(&name) };
        let signs = [&by_id[..], &by_name, &by_sender, &by_place];
        let agree = |signs: &[&[usize]]| -> Vec<usize> {
            let is_in_all = |row: &usize| signs.iter().all(|rows| rows.is_empty() || rows.contains(row));
            signs
                .iter()
                .find(|rows| !rows.is_empty())
                .map_or_else(Vec::new, |rows| rows.iter().copied().filter(is_in_all).collect())
        };
        // A student types name and number, and can type those of anybody. The sender and the place come from elsewhere.
        let is_confirmed = !by_sender.is_empty() || !by_place.is_empty();
        let has_unknown_name = by_name.is_empty() && !name.is_empty() && !class.list.names.is_empty();
        let name = one_line(&name, 60);
        let of = |rows: &[usize]| names(class, rows);
        let why = match agree(&signs)[..] {
            [row] if has_unknown_name && !is_confirmed && !are_alike(&class.list.name(row), &name) => {
                t!(
                    "The number belongs to {listed}, but the name is “{typed}”.",
                    listed = of(&by_id),
                    typed = name
                )
            }
            [row] if by_id.is_empty() && !id.is_empty() && !is_confirmed && self.claimed.contains(&row) => {
                t!(
                    "The number {id} is not in the class list, and {name} has handed in with another one.",
                    id,
                    name
                )
            }
            [row] => return Owner::Listed(row),
            // Nobody is left. The reason names the first sign that contradicts those before it.
            [] if !by_id.is_empty() && agree(&signs[..2]).is_empty() => {
                t!(
                    "The number belongs to {listed}, but the name is “{typed}”.",
                    listed = of(&by_id),
                    typed = name
                )
            }
            [] if !by_sender.is_empty() && agree(&signs[..3]).is_empty() => {
                t!("{sender} has sent the code of {name}.", sender = of(&by_sender), name)
            }
            [] => t!("The folder or file of {owner} has the code of {name}.", owner = of(&by_place), name),
            ref several => {
                return Owner::Unclear(Doubt::new(
                    t!("Several students in the class list have this name.").into(),
                    &[several],
                ));
            }
        };
        Owner::Unclear(Doubt::new(why, &[&by_place, &by_sender, &by_id, &by_name]))
    }
}

fn names(class: &Lookup<'_>, rows: &[usize]) -> String {
    rows.iter()
        .take(CHOICES_MAX)
        .map(|&row| one_line(&class.full_name(row), 60))
        .collect::<Vec<_>>()
        .join(signs().list)
}

/// The students, if the typed numbers or names are those of several.
fn team(class: &Lookup<'_>, name: &str, id: &str) -> Option<Vec<usize>> {
    const BETWEEN: [char; 5] = [',', ';', '&', '+', '/'];
    let name =
        [" and ", " y ", " und ", " et "].iter().fold(name.to_owned(), |name, and| name.replace(and, ";"));
    let ids: Vec<&str> = id.split(|c: char| BETWEEN.contains(&c) || c == ' ').collect();
    let names: Vec<&str> = name.split(BETWEEN).collect();
    let mut matches = Vec::new();
    if ids.len() > 1 {
        matches.extend(ids.iter().map(|id| class.with_id(id)));
    }
    if names.len() > 1 {
        // One word can be the first name of any student.
        let whole_names = names.iter().filter(|name| name.trim().contains(' '));
        matches.extend(whole_names.map(|name| class.with_name(name)));
    }
    let mut rows = SmallSet::new();
    for found in matches {
        if let [row] = found[..] {
            rows.insert(row);
        }
    }
    (rows.len() > 1).then(|| rows.into_vec())
}
