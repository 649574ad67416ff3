//! Draws each mark of the legend as a small picture. It looks the same as on the stage.

use recraft_i18n::t;
use recraft_protocol::types::{ClientId, ClusterId, NodeId};
use recraft_sim::flight::FlightId;

use crate::contour::oval;
use crate::face::CellFace;
use crate::geometry::{Bow, Point, Rect, pt};
use crate::palette::{Ink, Theme, Tone};
use crate::scene::{
    Ballot, BallotForm, Ballots, Bridge, Cell, ClientMark, Cut, EntryState, Face, FlightMark, FlightState,
    Hull, Keys, Link, LinkKind, Mark, NodeMark, Pip, Pips, Scene, Seam, Strip, Tray, Voice,
};
use crate::scene::{BoardCell, BoardMark, CellKind, CellTerms, HarmMark, Island, Loss, RowMark, Words};
use crate::thing::{Presence, Thing};
use recraft_explain::glyph::Glyph;
use recraft_explain::words::legend::LegendSymbol;
use recraft_sim::requests::Requests;

/// The picture of a mark, in a square of `size` pixels. It uses the colour of a cluster with this hue.
#[must_use]
pub(crate) fn sample(sign: LegendSymbol, hue: u16, theme: Theme, size: f32) -> Scene {
    let sampler = Sampler { hue, size };
    Scene {
        width: size,
        height: size,
        theme,
        unit: size * 0.4,
        marks: sampler.marks(sign),
        ..Scene::default()
    }
}

struct Sampler {
    hue: u16,
    size: f32,
}

impl Sampler {
    fn marks(&self, sign: LegendSymbol) -> Vec<Mark> {
        let follower = self.node(Face::Follower);
        let hull = self.hull();
        let mark = match sign {
            LegendSymbol::Follower => Mark::Node(follower),
            LegendSymbol::Leader => Mark::Node(self.node(Face::Leader { crowned: 1.0, term: Some(2) })),
            LegendSymbol::Candidate => Mark::Node(self.node(Face::Candidate)),
            LegendSymbol::PreCandidate => Mark::Node(self.node(Face::PreCandidate)),
            LegendSymbol::Learner => Mark::Node(NodeMark { is_learner: true, ..follower }),
            LegendSymbol::Down => Mark::Node(self.node(Face::Down)),
            LegendSymbol::Paused => Mark::Node(NodeMark { paused: true, ..follower }),
            LegendSymbol::Spare => Mark::Node(self.node(Face::Spare)),
            LegendSymbol::ElectionRing | LegendSymbol::Badge => {
                Mark::Node(NodeMark { ring: Some(0.6), ..follower })
            }
            LegendSymbol::Data => {
                let apple = Thing::new(&Requests::default(), "apple", "red", Presence::Kept);
                Mark::Node(NodeMark { below: String::new(), things: vec![apple], ..follower })
            }
            LegendSymbol::Selected => Mark::Node(NodeMark { selected: true, ..follower }),
            LegendSymbol::Violated => Mark::Node(NodeMark { alarmed: true, ..follower }),
            LegendSymbol::Parts => {
                Mark::Node(NodeMark { parts: vec![(self.hue, true), (self.hue + 60, false)], ..follower })
            }
            LegendSymbol::Pulling => Mark::Node(NodeMark { pulling: true, ..follower }),
            LegendSymbol::Band | LegendSymbol::Uncommitted | LegendSymbol::Outvoted => {
                self.cells(EntryState::Open, sign)
            }
            LegendSymbol::Committed | LegendSymbol::ConfigCell | LegendSymbol::Boundary => {
                self.cells(EntryState::Committed, sign)
            }
            LegendSymbol::Missing => self.cells(EntryState::Missing, sign),
            LegendSymbol::Joint => self.joint(),
            LegendSymbol::Ballots => self.ballots(),
            LegendSymbol::Believed | LegendSymbol::Fold => return self.board(sign),
            LegendSymbol::LostEntry | LegendSymbol::Survivor => return self.harm(sign),
            LegendSymbol::Follows => self.link(LinkKind::Follows),
            LegendSymbol::Keys => return self.keys(),
            LegendSymbol::Bridge => self.bridge(),
            LegendSymbol::Severed => self.link(LinkKind::Severed),
            LegendSymbol::WorkingLink => self.link(LinkKind::Working),
            LegendSymbol::Island => return self.island(),
            LegendSymbol::Hull => Mark::Hull(hull),
            LegendSymbol::Proposed => return vec![Mark::Hull(hull), self.seam()],
            LegendSymbol::Pips => self.pips(),
            LegendSymbol::Cut => return vec![Mark::Hull(hull), self.cut()],
            LegendSymbol::Lost => self.flight(Glyph::Ack, FlightState::Broken(0.7)),
            LegendSymbol::Client => Mark::Client(ClientMark {
                is_large: false,
                id: ClientId(1),
                at: self.centre(),
                size: self.size * 0.4,
                name: String::new(),
                says: Vec::new(),
                voice: Voice::Calm,
                why: String::new(),
                room: 0.0,
                speaks_to_left: false,
                is_placed: false,
                is_movable: false,
                selected: false,
                hovered: false,
            }),
            LegendSymbol::Message(glyph) => self.flight(glyph, FlightState::Flying),
        };
        vec![mark]
    }

    fn centre(&self) -> Point {
        pt(self.size / 2.0, self.size / 2.0)
    }

    fn node(&self, face: Face) -> NodeMark {
        let down = if matches!(face, Face::Leader { .. }) { 0.58 } else { 0.5 };
        NodeMark {
            is_large: false,
            id: NodeId(1),
            name: NodeId(1).to_string(),
            name_size: None,
            is_learner: false,
            below: t!("term {term}", term = 2),
            brief: String::new(),
            needs_term: false,
            term: None,
            more: 0,
            things: Vec::new(),
            at: pt(self.size / 2.0, self.size * down),
            radius: self.size * 0.4,
            face,
            hue: self.hue,
            idle: false,
            ring: None,
            parts: Vec::new(),
            pulling: false,
            paused: false,
            stopped: false,
            selected: false,
            hovered: false,
            alarmed: false,
        }
    }

    fn cells(&self, look: EntryState, sign: LegendSymbol) -> Mark {
        let side = self.size * 0.3;
        let cell = |place: u64| Cell {
            index: place,
            x: self.size * (0.12 + 0.4 * place as f32),
            w: side,
            look: if place == 0 && sign != LegendSymbol::Band { EntryState::Committed } else { look },
            ink: Ink::cluster(self.hue, 0, Tone::Solid),
            term: None,
            boundary: sign == LegendSymbol::Boundary && place == 0,
            face: (sign == LegendSymbol::ConfigCell && place == 1).then_some(CellFace::Letter('J')),
            is_foreign: false,
            is_outvoted: sign == LegendSymbol::Outvoted && place == 1,
        };
        Mark::Strip(Strip {
            node: NodeId(1),
            y: self.size * 0.35,
            h: side,
            cells: vec![cell(0), cell(1)],
            terms: CellTerms::Hidden,
            band: matches!(sign, LegendSymbol::Band | LegendSymbol::Outvoted)
                .then_some((1, Ink::cluster(self.hue, 0, Tone::Solid))),
        })
    }

    fn board(&self, sign: LegendSymbol) -> Vec<Mark> {
        let size = self.size;
        let ink = Ink::cluster(self.hue, 0, Tone::Solid);
        let frame = |x: f32, w: f32| Rect::new(x * size, 0.28 * size, w * size, 0.4 * size);
        let cells = if sign == LegendSymbol::Fold {
            let frame = frame(0.08, 0.84);
            let notes = vec![Words::new("…", frame.centre(), 0.3 * size, Ink::Text)];
            vec![BoardCell { notes, ..BoardCell::new(CellKind::Fold { unfolds: 9 }, frame, ink) }]
        } else {
            [0.08, 0.56].map(|x| BoardCell::new(CellKind::Entry, frame(x, 0.36), ink)).into()
        };
        let row = RowMark {
            node: NodeId(1),
            frame: frame(0.0, 1.0),
            letters: 0.3 * size,
            below: 0.24 * size,
            texts: Vec::new(),
            cells,
            is_long: false,
            steps_back: false,
            next: (sign == LegendSymbol::Believed).then_some(0.74 * size),
            matched: (sign == LegendSymbol::Believed).then_some((0.08 * size, 0.44 * size)),
            votes: None,
        };
        vec![Mark::Board(BoardMark::Row(row))]
    }

    fn harm(&self, sign: LegendSymbol) -> Vec<Mark> {
        let frame = Rect::square(self.centre(), 0.46 * self.size);
        let face = CellFace::Value("x=2".into());
        let loss = (sign == LegendSymbol::LostEntry).then(|| Loss::within(frame, &face, 0.2 * self.size));
        let frame = if loss.is_some() { frame } else { frame.grown(-0.16 * self.size) };
        vec![Mark::Harm(HarmMark { node: NodeId(1), index: 1, frame, loss })]
    }

    fn link(&self, kind: LinkKind) -> Mark {
        let (from, to) = (pt(self.size * 0.08, self.size * 0.7), pt(self.size * 0.92, self.size * 0.3));
        let path = Bow::between(from, to, 0.0, 0.0, 0.0);
        Mark::Link(Link { ends: (NodeId(1), NodeId(2)), path, gap: None, kind, hue: self.hue })
    }

    fn hull(&self) -> Hull {
        let half = pt(self.size * 0.16, self.size * 0.08);
        Hull {
            cluster: ClusterId(1),
            outline: oval(self.centre(), half, self.size * 0.22),
            hue: self.hue,
            idle: Vec::new(),
            is_unknown: false,
            selected: false,
            hovered: false,
        }
    }

    fn island(&self) -> Vec<Mark> {
        let frame = Rect::square(self.centre(), 0.46 * self.size);
        let island = Island {
            node: NodeId(1),
            cluster: ClusterId(1),
            frame,
            corner: Some(0.2 * self.size),
            selected: false,
            hue: self.hue,
        };
        vec![
            Mark::Island(island),
            Mark::Node(NodeMark { radius: 0.3 * self.size, ..self.node(Face::Follower) }),
        ]
    }

    fn cut(&self) -> Mark {
        let lines = vec![(pt(self.size * 0.62, 0.0), pt(self.size * 0.38, self.size))];
        Mark::Cut(Cut { lines, enclosures: Vec::new(), width: self.size * 0.06 })
    }

    fn seam(&self) -> Mark {
        let x = self.size / 2.0;
        let lines = vec![(pt(x, self.size * 0.22), pt(x, self.size * 0.78))];
        Mark::Seam(Seam { cluster: ClusterId(1), lines, agreed: false })
    }

    fn keys(&self) -> Vec<Mark> {
        let half = self.size / 2.0;
        let height = self.size * 0.42;
        let piece = |place: f32, hue, from: Option<&str>| {
            let frame = Rect::new(place * half, (self.size - height) / 2.0, half, height);
            Mark::Keys(Keys {
                from: from.map(str::to_owned),
                ..Keys::named(ClusterId(1), frame, String::new(), hue)
            })
        };
        vec![piece(0.0, self.hue, None), piece(1.0, (self.hue + 60) % 360, Some("h"))]
    }

    fn bridge(&self) -> Mark {
        let y = 0.72 * self.size;
        Mark::Bridge(Bridge {
            ends: (ClusterId(1), ClusterId(2)),
            arrow: (pt(0.15 * self.size, y), pt(0.85 * self.size, y)),
            text: "?".to_owned(),
            at: pt(0.45 * self.size, 0.35 * self.size),
            hue: self.hue,
            size: self.size * 0.36,
        })
    }

    fn ballots(&self) -> Mark {
        let ballot = |voter: u32, x: f32| Ballot {
            voter: NodeId(voter),
            name: String::new(),
            x: x * self.size,
            is_given: voter == 1,
        };
        let tray = Tray {
            ballots: vec![ballot(1, 0.36), ballot(2, 0.74)],
            lacks_votes: true,
            ..self.tray(0.03, 0.94)
        };
        self.trays(vec![tray])
    }

    fn joint(&self) -> Mark {
        self.trays(vec![self.tray(-0.4, 0.48), self.tray(0.92, 0.48)])
    }

    /// An empty tray. Its left edge and its width are shares of the picture.
    fn tray(&self, x: f32, w: f32) -> Tray {
        let frame = Rect::new(x * self.size, 0.26 * self.size, w * self.size, 0.48 * self.size);
        Tray {
            frame,
            ballots: Vec::new(),
            form: BallotForm::NameBeside,
            lacks_votes: false,
            sentence: String::new(),
        }
    }

    fn trays(&self, trays: Vec<Tray>) -> Mark {
        Mark::Ballots(Ballots {
            cluster: ClusterId(1),
            candidate: None,
            hue: self.hue,
            trays,
            size: 0.24 * self.size,
        })
    }

    fn pips(&self) -> Mark {
        let radius = self.size * 0.13;
        let at = |place: f32| pt(self.size * (0.18 + 0.32 * place), self.size / 2.0);
        let pip = |place: u32, given| Pip {
            node: NodeId(place + 1),
            is_named: false,
            at: at(place as f32),
            given,
            hue: self.hue,
        };
        let pips = vec![pip(0, true), pip(1, false), pip(2, false)];
        Mark::Pips(Pips { cluster: ClusterId(1), pips, bars: vec![at(1.5)], radius })
    }

    fn flight(&self, glyph: Glyph, fare: FlightState) -> Mark {
        let at = self.centre();
        let path = Bow::between(pt(0.0, at.y), pt(self.size, at.y), 0.0, 0.0, 0.0);
        let carries = matches!(glyph, Glyph::Append | Glyph::PulledLog);
        Mark::Flight(FlightMark {
            is_large: false,
            label_group: None,
            label_at: pt(0.0, 0.0),
            id: FlightId(1),
            glyph,
            path,
            share: 0.0,
            at,
            heading: pt(1.0, 0.0),
            size: self.size * if carries { 0.22 } else { 0.27 },
            ink: Ink::cluster(self.hue, 2, Tone::Line),
            cells: if carries { vec![Ink::cluster(self.hue, 0, Tone::Solid); 2] } else { Vec::new() },
            things: Vec::new(),
            more: 0,
            label: None,
            news: false,
            fare,
            obstacle: None,
            whole: false,
            strength: 1.0,
            held: false,
            selected: false,
            hovered: false,
        })
    }
}
