//! All rows of a text, each with the part that it plays. Terms and indexes still count as the slide does.

use recraft_i18n::t;
use recraft_scenario::typed;

use super::grid::{self, Line};
use super::markup::false_comment;
use super::name::Shape;
use super::reading::Reading;
use super::row::{Part, Row};
use super::words::{is_number, names_variable};
use super::{
    NODES_MAX, Unreadable, columns, correction, fit, holes, left_out, pairs, remark, row_reader, stacked,
};

/// The most rows and columns. A table can have one of them for each of 1,000 entries, and text around it.
const GRID_MAX: usize = 2_500;
/// With fewer rows, first numbers that count up are more likely terms than names.
const NUMBERED_ROWS_MIN: usize = 3;

#[derive(Clone, Debug, Default)]
pub(crate) struct Sheet {
    pub(crate) rows: Vec<Row>,
    pub(crate) readings: Vec<Reading>,
}

impl Sheet {
    pub(crate) fn read(text: &str) -> Result<Self, Unreadable> {
        let mut sheet = Self::read_pairs(text, false)?;
        for reading in &mut sheet.readings {
            if let Reading::Pairs { can_swap, .. } = reading {
                // In the other order, the terms of a log can go down.
                *can_swap = *can_swap && Self::read_pairs(text, true).is_ok();
            }
        }
        Ok(sheet)
    }

    /// If pairs fit in both orders, `is_swapped` takes the less likely one.
    pub(crate) fn read_pairs(text: &str, is_swapped: bool) -> Result<Self, Unreadable> {
        check_false_comments(text)?;
        check_comments(text)?;
        let mut readings = Vec::new();
        let mut lines = match stacked::as_rows(text) {
            Some(rows) => {
                readings.push(Reading::Stacked);
                rows.lines().zip(1..).map(|(row, number)| Line::made(number, row.into())).collect()
            }
            None => grid::lines(text, &mut readings),
        };
        if let Some(line) =
            lines.get(GRID_MAX).or_else(|| lines.iter().find(|line| line.cells.len() > GRID_MAX))
        {
            let what = t!("The text can have at most {limit} rows and {limit} columns.", limit = GRID_MAX);
            return Err(line.refuse(what));
        }
        columns::arrange(&mut lines, &mut readings)?;
        pairs::to_terms(&mut lines, is_swapped, &mut readings)?;
        let mut sheet = Self { rows: lines.iter().filter_map(row_reader::read).collect(), readings };
        sheet.join_commands();
        sheet.join_names();
        sheet.find_numbers_in_names()?;
        let found = fit::assign_parts(&mut sheet.rows)?;
        // The user has not written the row of indexes of these forms.
        let has_made_indexes = sheet
            .readings
            .iter()
            .any(|reading| matches!(reading, Reading::Stacked | Reading::Transposed | Reading::Pairs { .. }));
        sheet.readings.extend(
            found.into_iter().filter(|it| !(has_made_indexes && matches!(it, Reading::Indexes { .. }))),
        );
        sheet.find_glued_digits();
        sheet.check_arrows()?;
        sheet.check_logs()?;
        left_out::check(&sheet.rows)?;
        let guesses = holes::check_first_cells(&sheet, &lines)?;
        sheet.readings.extend(guesses);
        Ok(sheet)
    }

    pub(crate) fn logs(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|row| row.part == Part::Log)
    }

    fn note(&mut self, reading: Reading) {
        if !self.readings.contains(&reading) {
            self.readings.push(reading);
        }
    }

    /// A row of commands belongs to the log above it, if it has one command for each entry.
    fn join_commands(&mut self) {
        for row in std::mem::take(&mut self.rows) {
            let log = self.rows.last_mut().map_or(&mut [][..], |above| &mut above.stage.log);
            let is_waiting =
                log.len() == row.commands.len() && log.iter().all(|entry| entry.operation.is_none());
            let has_variables =
                row.written.split_once([':', '=']).is_some_and(|(title, _)| names_variable(title));
            if row.commands.is_empty() || !is_waiting || has_variables {
                self.rows.push(row);
                continue;
            }
            for (entry, command) in log.iter_mut().zip(row.commands) {
                entry.operation = Some(command);
            }
            self.note(Reading::CommandsBelow);
        }
    }

    /// A name can stand above its log. A copy from a slide can even have each entry in a line of its own.
    fn join_names(&mut self) {
        let shapes: Vec<Shape> = self.rows.iter().map(Row::shape).collect();
        let is_numbers = |row: &Row| {
            row.name.is_empty() && row.has_log() && !row.says_index && !row.stage.leads && !row.says_follower
        };
        let has_single_entries =
            self.rows.iter().filter(|row| is_numbers(row)).all(|row| row.stage.log.len() <= 1);
        let mut waiting: Option<usize> = None;
        for (row, shape) in std::mem::take(&mut self.rows).into_iter().zip(&shapes) {
            if let Some(place) = waiting
                && is_numbers(&row)
            {
                self.rows[place].append(&row);
                self.note(Reading::NamesAbove);
                if !has_single_entries {
                    waiting = None;
                }
                continue;
            }
            if !row.says_index {
                let is_role = row.name.is_empty() && (row.stage.leads || row.says_follower);
                let is_one_of_several =
                    shape.is_counted() && shapes.iter().filter(|other| *other == shape).count() > 1;
                let is_only_name = !row.has_log() && row.flaw.is_none() && (is_role || is_one_of_several);
                waiting = if is_only_name { Some(self.rows.len()) } else { None };
            }
            self.rows.push(row);
        }
    }

    /// In `S 1 1 2` and `S 2 1 2`, the first numbers are a part of the names.
    fn find_numbers_in_names(&mut self) -> Result<(), Unreadable> {
        let can_hide_number = |row: &Row| {
            let is_only_described = row.name.is_empty() && row.has_label && !row.says_follower;
            let has_number = matches!(row.shape(), Shape::Numbered(_));
            !row.has_colon
                && !row.stage.log.is_empty()
                && !row.says_index
                && !is_only_described
                && !has_number
        };
        for first in 0..self.rows.len() {
            let row = self.rows[first].clone();
            let is_like_it = |other: &Row| {
                other.name == row.name && other.says_follower == row.says_follower && can_hide_number(other)
            };
            if !is_like_it(&row) || self.rows[..first].iter().any(is_like_it) {
                continue;
            }
            let group: Vec<&mut Row> = self.rows.iter_mut().filter(|other| is_like_it(other)).collect();
            let number = |row: &Row| row.stage.log[0].term;
            let counts = group.windows(2).all(|pair| number(pair[0]).checked_add(1) == Some(number(pair[1])));
            if group.len() < 2 || !counts {
                continue;
            }
            let cannot_be_terms = group.iter().any(|row| row.terms_go_down());
            let stem = match row.shape() {
                Shape::Unnamed if cannot_be_terms && group.len() >= NUMBERED_ROWS_MIN => "",
                Shape::Unnamed => continue,
                Shape::Follower if cannot_be_terms => "Follower",
                Shape::Follower => {
                    let what =
                        t!("Put a colon after each name, so that the lab knows where the entries begin.");
                    return Err(row.refuse(what.into()));
                }
                // Two nodes cannot have the same name.
                _ => &row.name,
            };
            let mut has_logs = false;
            for row in group {
                row.move_number_to_name(stem);
                has_logs |= row.has_log();
            }
            // `Question 1` and `Question 2` are no nodes.
            if has_logs {
                self.note(Reading::NumbersAreNames);
            }
        }
        Ok(())
    }

    /// A copy from a PDF can lose its blanks. Then each log is one number, and its digits never go down.
    fn find_glued_digits(&mut self) {
        let can_be_glued = |row: &Row| match &row.stage.log[..] {
            [] => true,
            [entry] => {
                row.stage.commit == 0
                    && entry.operation.is_none()
                    && (row.digits.is_some() || entry.term < 10)
            }
            _ => false,
        };
        let numbers = || self.logs().filter_map(|row| row.digits.as_ref());
        if !self.logs().all(can_be_glued) || numbers().next().is_none() {
            return;
        }
        // Terms with two digits are usual.
        if numbers().any(|digits| digits.is_whole) || numbers().all(|digits| digits.text.len() == 2) {
            self.readings.push(Reading::WholeNumbers);
            return;
        }
        self.rows.iter_mut().filter(|row| row.part == Part::Log).for_each(Row::separate_digits);
        self.readings.push(Reading::Digits);
    }

    fn check_logs(&mut self) -> Result<(), Unreadable> {
        let mut has_leader = false;
        for (row, nth) in self.logs().zip(1..) {
            row.check()?;
            if nth > NODES_MAX {
                return Err(row.refuse(t!("There can be at most {limit} nodes.", limit = NODES_MAX)));
            }
            if row.stage.leads && has_leader {
                return Err(row.refuse(t!("Only one node can start as leader.").into()));
            }
            has_leader |= row.stage.leads;
        }
        let remarks: Vec<String> = self.logs().flat_map(|row| row.remarks.clone()).collect();
        if !remarks.is_empty() {
            self.readings.push(Reading::words_left_out(&remarks.join(" ")));
        }
        let after_entries = self.logs().map(|row| row.remark_after_entries.as_str());
        let after_entries: Vec<&str> = after_entries.filter(|remark| !remark.is_empty()).collect();
        if !after_entries.is_empty() {
            self.readings.push(Reading::words_left_out(&after_entries.join("; ")));
        }
        Ok(())
    }

    /// An arrow links entries only if all entries of the table are linked. Otherwise, it can begin a remark: `1 1 ← 2`.
    fn check_arrows(&self) -> Result<(), Unreadable> {
        let is_chain = !self.logs().any(|row| row.has_unlinked_entry || row.mixes_labels());
        let Some(row) = self.logs().find(|row| !is_chain && row.has_entry_after_arrow && row.flaw.is_none())
        else {
            return Ok(());
        };
        // In `← T3 leader`, the node can be the leader now, or it was the leader in that term.
        if row.labelled_terms > 0 && (row.stage.leads || row.is_down) {
            return Err(row.refuse(remark::which_role()));
        }
        let question =
            t!("Is the number after the arrow an entry or a remark? Remove the arrow, or put a # before it.");
        Err(row.refuse(question.into()))
    }
}

/// `#1: 1 1` would be lost without a word.
fn check_comments(text: &str) -> Result<(), Unreadable> {
    for (written, line) in typed::lines(text).into_iter().zip(1..) {
        if let Some(rest) = written.trim_start().strip_prefix('#')
            && rest.split_once(':').is_some_and(|(label, _)| is_number(label))
        {
            let what = t!("A # begins a comment. Remove it if this line is a log.").into();
            let right = if correction::valid_row(rest).is_some() { Some(rest) } else { None };
            return Err(Unreadable::new(line, written, what, right));
        }
    }
    Ok(())
}

/// A spreadsheet's `#N/A` would begin a comment, and so hide the rest of its row.
fn check_false_comments(text: &str) -> Result<(), Unreadable> {
    for (written, number) in typed::lines(text).into_iter().zip(1..) {
        if let Some(cell) = false_comment(written) {
            return Err(Unreadable::new(number, written, row_reader::not_a_term(cell), None));
        }
    }
    Ok(())
}
