//! Marks a class with a class list, and writes its gradebook.

use recraft_grading::{
    Assignment, Class, ClassList, Filling, Found, Host, Points, Worth, grade, gradebook, table,
};
use recraft_scenario::parse;
use recraft_share::hand_in::{Answer, HandIn, Work};

const LESSON: &str =
    "recraft scenario 1\nnodes 3\nask \"How many?\" choices \"one\" | \"two\" answer \"two\"\n";
const FIRST_NAMES: [&str; 8] = ["Ada", "Ben", "Cy", "Di", "Eva", "Finn", "Gus", "Ida"];

/// Another word for each number.
fn last_name(number: u32) -> String {
    let letter = |digit: u8| char::from(digit - b'0' + b'k');
    format!("{:05}", number.reverse_bits() % 99_991).bytes().map(letter).collect()
}

/// Returns the number of students who have got a point. The hand-ins take turns in how they say whose they are.
#[must_use]
pub fn run(students: u32) -> u64 {
    let mut list = String::from("First name,Last name,ID number,Email address\n");
    let mut found = Vec::new();
    for number in 0..students {
        let (first, last) = (FIRST_NAMES[number as usize % FIRST_NAMES.len()], last_name(number));
        let id = 48_000 + number;
        list += &format!("{first},{last},{id},s{id}@u.example\n");
        let (place, name, id) = match number % 3 {
            0 => (
                format!("{first} {last}_{number}_assignsubmission_file/a.txt"),
                format!("{first} {last}"),
                None,
            ),
            1 => (format!("{last}-{first}.txt"), last, Some(id.to_string())),
            _ => (format!("from s{id}@u.example.txt"), format!("{last}, {first}"), None),
        };
        let works = vec![Work { of: "lesson".into(), answers: vec![Answer::choice(1)], ..Work::default() }];
        let hand_in = HandIn { name, id: id.unwrap_or_default(), works, ..HandIn::default() };
        found.push(Found { place, sender: String::new(), what: Ok(hand_in) });
    }
    let (Ok(list), Ok(lesson)) = (ClassList::read(&list), parse(LESSON)) else { return 0 };
    let course = Vec::from_iter(Assignment::new("lesson", &lesson).ok().flatten());
    let host = Host { threads: 1, stops: || false, tells: |_, _| () };
    let marks = grade(&course, found, Class { list: Some(&list), ..Class::default() }, host);
    let worth = Worth::each(Points::whole(1));
    std::hint::black_box(table::csv(&course, &marks, worth, ','));
    let book = gradebook(&course, &marks, &list, Filling { column: None, worth, thresholds: &[] });
    book.text.unwrap_or_default().lines().filter(|line| line.split(',').nth(4) == Some("1")).count() as u64
}
