//! Tests of the texts. They play runs, and compare what the texts say with what is true.

mod can_commit;
mod claims;
mod doing;
mod now;
mod possible;
mod run;
mod safety;
mod sentences;
