//! What the user had written in an editor when the page put another text there. One button brings them all back in turn.

/// Separates the texts in the browser's storage. A keyboard does not type it.
const BETWEEN: &str = "\u{1e}";
/// The storage gets the latest texts up to this size, in bytes. Answers and progress need room there, too.
const STORED_MAX: usize = 400_000;

/// The first one comes back next.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EarlierTexts(Vec<String>);

impl EarlierTexts {
    pub fn read(stored: Option<&str>) -> Self {
        Self(stored.into_iter().flat_map(|stored| stored.split(BETWEEN)).map(str::to_owned).collect())
    }

    /// `None` if there is nothing to store.
    pub fn write(&self) -> Option<String> {
        let (first, more) = self.0.split_first()?;
        let mut stored = first.clone();
        for text in more {
            if stored.len() + text.len() < STORED_MAX {
                stored = stored + BETWEEN + text;
            }
        }
        Some(stored)
    }

    /// Whether there is another text than the present one.
    pub fn has_other_than(&self, present: &str) -> bool {
        self.0.iter().any(|text| text != present)
    }

    pub fn keep(&mut self, own: String) {
        self.0.retain(|text| *text != own);
        self.0.insert(0, own);
    }

    /// Takes the next text that differs from the present one. If the user has written that one, it comes back last.
    pub fn bring_back(&mut self, present: &str, is_own: bool) -> Option<String> {
        self.0.retain(|text| text != present);
        let next = (!self.0.is_empty()).then(|| self.0.remove(0))?;
        self.0.extend(is_own.then(|| present.to_owned()));
        Some(next)
    }
}
