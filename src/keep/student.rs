//! Several students can use one browser, one after the other. No tab may hand the work of one to the next.

use super::{STUDENT_MARK, STUDENT_MARK_OF_TAB, Storage, is_of_student, keys, set};

/// The student for whom a page has opened.
#[derive(Default)]
pub struct Student {
    mark: Option<String>,
}

impl Student {
    pub fn present() -> Self {
        Self { mark: STUDENT_MARK.get() }
    }

    /// The present student. Call this before anything is read: it deletes what the tab has of an earlier one.
    pub fn take_tab() -> Self {
        let student = Self::present();
        if let Some(mark) = &student.mark
            && STUDENT_MARK_OF_TAB.text().as_ref() != Some(mark)
        {
            forget_in(Storage::Session);
            STUDENT_MARK_OF_TAB.set_text(mark);
        }
        student
    }

    /// Whether the next student has begun since then. The page must not store anything more.
    pub fn has_left(&self) -> bool {
        STUDENT_MARK.get().is_some_and(|mark| Some(&mark) != self.mark.as_ref())
    }
}

/// Deletes the answers, the progress, the runs and the rules of the present student. Each tab forgets its part when it loads again.
pub fn forget_student() {
    forget_in(Storage::Local);
    forget_in(Storage::Session);
    let before: u64 = STUDENT_MARK.get().and_then(|mark| mark.parse().ok()).unwrap_or(0);
    STUDENT_MARK.set(Some(&before.wrapping_add(1).to_string()));
}

fn forget_in(storage: Storage) {
    for key in keys(storage) {
        if is_of_student(&key) {
            set(storage, &key, None);
        }
    }
}
