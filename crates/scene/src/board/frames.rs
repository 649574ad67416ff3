//! Draws what is around the rows: hulls, the bands of committed entries, the lines with titles and indexes, and cuts.

use recraft_protocol::types::NodeId;
use recraft_words::t;

use crate::contour::rounded;
use crate::geometry::{Point, Rect, pt};
use crate::palette::{Ink, Tone};
use crate::scene::{Align, BOLD, Band, BoardMark, Cut, Hull, Mark, Scene, Seam, Symbol, Words};
use crate::text::width;
use crate::view::Target;

use super::columns::room_to_write;
use super::grid::{LINE, PAD};
use super::{CommittedRange, Group, PlacedBoard};

impl PlacedBoard<'_> {
    pub(super) fn frames(&self, scene: &mut Scene) {
        let groups = || self.board.groups.iter().enumerate().map(|(nth, group)| (group, self.frame(nth)));
        scene.marks.extend(groups().map(|(group, frame)| self.hull(group, frame)));
        // Earlier bands are drawn later, so that nothing covers the bar at the end of an epoch.
        scene.marks.extend(self.bands().into_iter().rev().map(|band| Mark::Board(BoardMark::Band(band))));
        self.seams(scene);
        self.cut(scene);
        for (nth, (group, frame)) in groups().enumerate() {
            let y = frame.y + self.above_indexes(nth) + 0.55 * LINE * self.grid.letters;
            let mut texts = self.indexes(group, y);
            if nth == 0 {
                texts.extend(self.titles(group, y - LINE * self.grid.letters, scene));
            }
            scene.marks.push(Mark::Board(BoardMark::Head(group.name.cluster, texts)));
        }
        self.hidden(scene);
    }

    /// The bands of all groups. The log before a split belongs to all its subclusters, so its band goes on through their
    /// hulls, as long as they are neighbours.
    fn bands(&self) -> Vec<Band> {
        let mut bands: Vec<Band> = Vec::new();
        // The places of the bands that reach into the group above.
        let mut above = 0..0;
        for (nth, group) in self.board.groups.iter().enumerate() {
            let frame = self.frame(nth);
            let top = frame.y + self.above_indexes(nth);
            let mut first_here = bands.len();
            for band in group.bands.iter().map(|band| self.band(band, top, frame.bottom())) {
                match above.clone().find(|&place: &usize| bands[place].cluster == band.cluster) {
                    Some(place) => {
                        bands[place].frame = bands[place].frame.joined(&band.frame);
                        first_here = first_here.min(place);
                    }
                    None => bands.push(band),
                }
            }
            above = first_here..bands.len();
        }
        bands
    }

    /// The height of a hull above its line of indexes. The first one also has the titles of the columns.
    fn above_indexes(&self, nth: usize) -> f32 {
        self.grid.letters * if nth == 0 { PAD + LINE } else { PAD }
    }

    fn frame(&self, nth: usize) -> Rect {
        let grid = self.grid;
        let ys = self.ys[nth].iter().copied();
        let top = ys.clone().fold(f32::MAX, f32::min)
            - grid.pitch / 2.0
            - LINE * grid.letters
            - self.above_indexes(nth);
        let bottom = ys.fold(f32::MIN, f32::max) + grid.pitch / 2.0 + PAD * grid.letters;
        Rect::new(grid.left, top, grid.right - grid.left, bottom - top)
    }

    fn hull(&self, group: &Group<'_>, frame: Rect) -> Mark {
        let own = Some(Target::Cluster(group.name.cluster));
        Mark::Hull(Hull {
            cluster: group.name.cluster,
            outline: rounded(&frame.grown(-1.0).corners(), 0.7 * self.grid.letters),
            hue: group.name.hue,
            idle: Vec::new(),
            selected: self.view.selection == own,
            hovered: self.view.hover == own,
            sealed: false,
        })
    }

    /// The left and right ends of a band.
    fn ends(&self, band: &CommittedRange) -> (f32, f32) {
        (self.columns.after(band.first - 1), self.columns.after(band.last))
    }

    fn band(&self, band: &CommittedRange, top: f32, bottom: f32) -> Band {
        let (left, right) = self.ends(band);
        let frame = Rect::new(left, top, right - left, bottom - top - 0.5 * PAD * self.grid.letters);
        Band { cluster: band.cluster, frame, hue: band.hue, ends_epoch: band.ends_epoch }
    }

    fn words(&self, text: impl Into<String>, at: Point, align: Align, ink: Ink) -> Words {
        Words { align, ..Words::new(text, at, self.grid.letters, ink) }
    }

    /// The line above the rows of a group: its name, and the indexes.
    fn indexes(&self, group: &Group<'_>, y: f32) -> Vec<Words> {
        let grid = self.grid;
        let name = &group.name;
        let ends =
            group.rows.iter().map(|row| row.last.max(row.progress.map_or(0, |progress| progress.next)));
        let end = ends.chain(group.bands.iter().map(|band| band.last)).max().unwrap_or(0).max(1)
            + room_to_write(self.view);
        let columns = self.columns.all.iter().filter(|column| column.first <= end);
        let mut texts: Vec<Words> = columns
            .map(|column| {
                let text = self.board.span(column.first, column.last.min(end));
                self.words(text, pt(column.x + column.w / 2.0, y), Align::Middle, Ink::Text)
            })
            .collect();
        let (left, right) = (grid.left + 0.5 * grid.letters, grid.logs_left - 0.3 * grid.letters);
        let fits = |text: &str| BOLD * width(text, grid.letters) <= right - left;
        if name.text.is_empty() {
            if fits(t!("index")) {
                texts.push(self.words(t!("index"), pt(right, y), Align::End, Ink::Muted));
            }
        } else {
            let title = if fits(&name.text) { name.text.clone() } else { name.cluster.to_string() };
            let ink = Ink::cluster(name.hue, 2, Tone::Word);
            texts.push(Words { bold: true, ..self.words(title, pt(right, y), Align::End, ink) });
        }
        if group.rows.iter().any(|row| row.chance.is_some()) {
            let left = grid.logs_right + 0.5 * grid.letters;
            let titles = [t!("votes that it can get"), t!("votes")];
            let title = titles.into_iter().find(|title| left + width(title, grid.letters) < grid.right);
            texts.extend(title.map(|title| self.words(title, pt(left, y), Align::Start, Ink::Muted)));
        }
        texts
    }

    /// The first line: the titles of the columns and of the bands, and as much of the legend as has room.
    fn titles(&self, group: &Group<'_>, y: f32, scene: &mut Scene) -> Vec<Words> {
        let grid = self.grid;
        let letters = self.grid.letters;
        let term = grid.term.min(grid.logs_left - width(t!("term"), letters) / 2.0 - 0.2 * letters);
        let mut texts = vec![self.words(t!("term"), pt(term, y), Align::Middle, Ink::Muted)];
        texts.extend(grid.vote.map(|x| self.words(t!("vote"), pt(x, y), Align::Middle, Ink::Muted)));
        let mut taken = grid.logs_left;
        let legend = self.legend();
        for (nth, band) in group.bands.iter().enumerate() {
            let (left, right) = self.ends(band);
            let limit = if nth + 1 == group.bands.len() { grid.right - 0.5 * letters } else { right };
            let wide = |text: &str| BOLD * width(text, letters) + 0.5 * letters;
            let Some(label) = band.labels.iter().find(|label| left + wide(label) <= limit) else { continue };
            // The legend needs the room on the right.
            let x = if legend.is_empty() { f32::midpoint(left, right) } else { left }
                .max(left + wide(label) / 2.0);
            let ink = Ink::cluster(band.hue, 2, Tone::Word);
            texts.push(Words { bold: true, ..self.words(label, pt(x, y), Align::Middle, ink) });
            taken = x + wide(label) / 2.0;
        }
        let mut right = grid.right - 0.7 * letters;
        for (symbol, text) in legend {
            let left = right - width(&text, letters);
            if left - 2.2 * letters > taken {
                let words = self.words(text, pt(left, y), Align::Start, Ink::Text);
                scene.marks.push(Mark::Board(BoardMark::Key(symbol, words)));
                right = left - 2.4 * letters;
            }
        }
        texts
    }

    /// The symbols in the rows that need a name, from right to left.
    fn legend(&self) -> Vec<(Symbol, String)> {
        let mut legend = Vec::new();
        let differing = self.board.groups.iter().flat_map(|group| {
            let committed = group.bands.last().map_or(0, |band| band.last);
            let differs =
                move |row: &super::Row<'_>, index| (row.entry)(index).is_some_and(|entry| entry.differs);
            // After a violation, a log can differ in the middle, and agree at its end.
            group.rows.iter().flat_map(move |row| {
                let shown = self.columns.all.iter().map(move |column| column.last.min(row.last));
                shown.filter(move |&index| differs(row, index)).map(move |index| index <= committed)
            })
        });
        // `true` is a difference inside a band. Only those after the bands are differences from the leader.
        match (differing.max(), &self.board.leader) {
            (Some(false), Some(leader)) => {
                legend.push((Symbol::Differs, t!("differs from {leader}", leader)));
            }
            (Some(_), _) => legend.push((Symbol::Differs, t!("differs").into())),
            (None, _) => {}
        }
        let progress = || self.board.rows().filter_map(|row| row.progress);
        if let Some(leader) = self.board.leader_of_progress
            && progress().next().is_some()
        {
            legend.push((Symbol::NextIndex, t!("nextIndex of {leader}", leader)));
            if progress().any(|it| it.matched > 0) {
                legend.push((Symbol::MatchIndex, "matchIndex".into()));
            }
        }
        legend
    }

    /// The dashed lines between the subclusters of a planned split.
    fn seams(&self, scene: &mut Scene) {
        for (group, ys) in self.board.groups.iter().zip(&self.ys) {
            let borders = group.rows.iter().zip(ys).filter(|(row, _)| row.begins_subcluster);
            let line = |y: f32| (pt(self.grid.left, y), pt(self.grid.right, y));
            let lines: Vec<_> = borders.map(|(_, y)| line(y - self.grid.pitch / 2.0)).collect();
            if !lines.is_empty() {
                scene.marks.push(Mark::Seam(Seam { cluster: group.name.cluster, lines, agreed: false }));
            }
        }
    }

    fn side_of(&self, node: NodeId) -> Option<usize> {
        self.board.sides.iter().position(|side| side.contains(node))
    }

    /// A zigzag between the sides of a partition. If a side is in several places, each node has the letter of its side.
    fn cut(&self, scene: &mut Scene) {
        let grid = self.grid;
        let width = (0.09 * self.grid.letters).clamp(1.5, 2.5);
        let rows: Vec<(Option<usize>, f32)> =
            self.placed().map(|(row, y)| (self.side_of(row.node), y)).collect();
        let borders = || rows.windows(2).filter(|pair| pair[0].0 != pair[1].0);
        let sides = (0..self.board.sides.len()).filter(|&side| rows.iter().any(|row| row.0 == Some(side)));
        // If each side stands together, there is one border less than there are sides.
        if borders().count() < sides.count() {
            let line = |y: f32| (pt(grid.left, y), pt(grid.right, y));
            let lines: Vec<_> = borders().map(|pair| line(pair[0].1 + grid.pitch / 2.0)).collect();
            if !lines.is_empty() {
                scene.marks.push(Mark::Cut(Cut { lines, rings: Vec::new(), width }));
            }
            return;
        }
        for (side, y) in rows.iter().filter_map(|&(side, y)| Some((side?, y))) {
            let letter = char::from(b'A' + (side % 26) as u8);
            let words = self.words(letter, pt(grid.left + 0.9 * grid.letters, y), Align::Middle, Ink::Alarm);
            scene.marks.push(Mark::Board(BoardMark::Side(Words {
                bold: true,
                size: grid.row_letters(),
                ..words
            })));
        }
    }

    /// The names of the clusters for which there is no room. A click on one shows its rows.
    fn hidden(&self, scene: &mut Scene) {
        let grid = self.grid;
        let names = &self.board.hidden;
        let left = if self.board.spares.is_empty() { grid.left } else { grid.foot.x };
        let step = (4.0 * grid.letters).min((grid.right - left) / names.len().max(1) as f32);
        let height = (0.9 * grid.pitch).min(1.8 * grid.letters);
        for (nth, name) in names.iter().enumerate() {
            let frame = Rect::new(left + step * nth as f32, grid.foot.y - height / 2.0, step - 3.0, height);
            let size = grid.row_letters();
            scene.marks.push(Mark::Board(BoardMark::Hidden {
                cluster: name.cluster,
                frame,
                hue: name.hue,
                size,
            }));
        }
    }
}
