//! Points, which can have two decimals, and what a student's work is worth.

use std::fmt;
use std::iter::Sum;
use std::ops::{Add, Mul};
use std::str::FromStr;

use recraft_i18n::full_width::narrowed;
use recraft_i18n::t;
use recraft_sim::codec_of_record;

use crate::{Assignment, ClassMarks, Course, Student, StudentMark};

/// A number of points. It is exact, so that sums are the same on all machines.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Points {
    pub(crate) hundredths: u64,
}

codec_of_record!(Points { hundredths });

impl Points {
    pub const ZERO: Self = Self::whole(0);

    #[must_use]
    pub const fn whole(points: u32) -> Self {
        Self { hundredths: points as u64 * 100 }
    }

    /// `None` if they have decimals.
    pub(crate) fn as_whole(self) -> Option<u64> {
        self.hundredths.is_multiple_of(100).then_some(self.hundredths / 100)
    }

    /// The same share of these points as `own` is of `possible`, rounded to hundredths.
    pub(crate) fn share(self, own: Self, possible: Self) -> Self {
        let possible = u128::from(possible.hundredths.max(1));
        let hundredths = (u128::from(own.hundredths) * u128::from(self.hundredths) + possible / 2) / possible;
        Self { hundredths: hundredths as u64 }
    }
}

impl FromStr for Points {
    type Err = &'static str;

    /// Reads a number with a decimal point or a decimal comma.
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let text = narrowed(text.trim());
        let (whole, decimals) = text.split_once(['.', ',']).unwrap_or((&text, ""));
        let is_number = text.contains(|c: char| c.is_ascii_digit())
            && decimals.len() <= 2
            && decimals.bytes().all(|byte| byte.is_ascii_digit());
        match (format!("0{whole}").parse::<u32>(), format!("{decimals:0<2}").parse::<u64>()) {
            (Ok(whole), Ok(hundredths)) if is_number => Ok(Self::whole(whole) + Self { hundredths }),
            _ => Err(t!("Points are a number with at most two decimals, such as 2 or 0.5.")),
        }
    }
}

impl fmt::Display for Points {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = format!("{}.{:02}", self.hundredths / 100, self.hundredths % 100);
        f.write_str(text.trim_end_matches('0').trim_end_matches('.'))
    }
}

impl Add for Points {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self { hundredths: self.hundredths + other.hundredths }
    }
}

impl Mul<usize> for Points {
    type Output = Self;

    fn mul(self, times: usize) -> Self {
        Self { hundredths: self.hundredths * times as u64 }
    }
}

impl Sum for Points {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        all.fold(Self::ZERO, Add::add)
    }
}

/// What a solved task and a right answer are worth.
#[derive(Clone, Copy, Debug)]
pub struct Worth {
    pub task: Points,
    pub answer: Points,
}

impl Worth {
    #[must_use]
    pub const fn each(points: Points) -> Self {
        Self { task: points, answer: points }
    }

    /// The points of a student. `None` while the student's row is unclear.
    #[must_use]
    pub fn earned(self, student: &Student) -> Option<Points> {
        let of_one = |mark: &StudentMark| {
            self.task * usize::from(mark.is_solved()) + self.answer * mark.right.unwrap_or(0)
        };
        if student.is_unclear { None } else { Some(student.marks.iter().map(of_one).sum()) }
    }

    /// The points that a student can get in all assignments together.
    #[must_use]
    pub fn possible(self, course: &Course, student: &Student) -> Points {
        course.iter().zip(&student.marks).map(|(one, mark)| self.of(one, mark.questions)).sum()
    }

    /// The same in the edition in which most students worked.
    #[must_use]
    pub fn possible_in_class(self, course: &Course, marks: &ClassMarks) -> Points {
        course.iter().enumerate().map(|(place, one)| self.of(one, one.questions(marks.edition(place)))).sum()
    }

    /// Full marks for an assignment with this number of questions.
    pub(crate) fn of(self, assignment: &Assignment, questions: usize) -> Points {
        self.task * usize::from(assignment.judge.is_some()) + self.answer * questions
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn points_are_read_exactly_or_refused() {
        let read = |text: &str| text.parse::<Points>().ok().map(|points| points.to_string());
        for (text, written) in
            [("0.5", "0.5"), ("2,50", "2.5"), (" 10 ", "10"), (".25", "0.25"), ("0", "0"), ("１．５", "1.5")]
        {
            assert_eq!(read(text).as_deref(), Some(written));
        }
        for text in ["", ".", "-1", "1,000", "0.125", "1e3", "1.+5", "1.2.3", "half", "99999999999"] {
            assert_eq!(read(text), None, "{text}");
        }
    }
}
