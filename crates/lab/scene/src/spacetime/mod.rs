//! The space-time diagram. Each node has a lane, and time goes to the right. Each message is a line from its
//! sender to its receiver.
//!
//! ```text
//! World ──► Lives, Cone ──┐
//!                         ├─► Chronicle ──► Diagram ──► Brush: canvas, SVG
//! Trace ──────────────────┘   what          what is
//!                             happened      where
//! ```
//!
//! [`lives`] has the history of each node in a run, and [`cone`] computes causes and effects. A run and the log of
//! another Raft cluster both fill the [`chronicle`], which is plain data. [`diagram`] computes the places of everything
//! in it, and [`paint`] draws it with any brush. [`hit`] finds the item under the pointer.
//!
//! The colour of a lane shows the cluster, and its shade shows the term. So you see a change of colour when
//! an epoch ends. The lane is thick while the node is leader, and missing while it is down. If messages are
//! left out, the diagram says how many.

pub mod chronicle;
pub mod cone;
pub mod diagram;
pub mod hit;
pub mod lives;
mod of_run;
mod paint;

use recraft_sim::world::World;

pub use cone::{Cone, Focus};
pub use diagram::{Annotations, Diagram, DiagramSettings, Verdict};
pub use hit::hit;
pub use lives::{Lives, Sign};
pub use of_run::involves;
pub use paint::{paint, svg};

impl Diagram {
    /// Draws a part of the past of a run.
    #[must_use]
    pub fn of(world: &World, lives: &Lives, look: &DiagramSettings) -> Self {
        let mut diagram = Self::draw(&of_run::chronicle(world, lives, look), look);
        if let Some(annotations) = &look.annotations {
            diagram.note = of_run::note(&diagram, annotations, look.selection, world);
        }
        diagram
    }
}
