//! Marks for whole classes.

mod languages;
mod one_more_student;
