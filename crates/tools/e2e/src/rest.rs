//! Waits until the page has nothing more to do. Only then can a test prove that something has not happened.

use xtask::failure::Outcome;

use crate::page::Page;

/// Whether the page waits neither for a frame, nor for the short pause that Yew makes on a slow machine. The first
/// call starts to note such requests. Earlier requests have been served after the frame and the pause of this script.
const IS_AT_REST: &str = "
    const watch = () => {
        const [frame, later] = [requestAnimationFrame.bind(window), setTimeout.bind(window)];
        const pending = new Set();
        const noted = (kind, request) => (work) => {
            const id = request((...given) => { pending.delete(kind + id); work(...given); });
            pending.add(kind + id);
            return id;
        };
        const forgotten = (kind, cancel) => (id) => { pending.delete(kind + id); cancel(id); };
        window.requestAnimationFrame = noted('frame', frame);
        window.cancelAnimationFrame = forgotten('frame', cancelAnimationFrame.bind(window));
        window.setTimeout = (work, ms, ...given) => (ms ? later(work, ms, ...given) : noted('pause', later)(work));
        window.clearTimeout = forgotten('pause', clearTimeout.bind(window));
        return () => new Promise((done) => frame(() => later(() => done(pending.size === 0))));
    };
    return (window.recraftIsAtRest ??= watch())();";

impl Page {
    /// Waits until nothing moves, and the page shows the result of all earlier clicks and keys. It does not wait for
    /// workers or for files.
    pub fn wait_for_rest(&self) -> Outcome {
        self.wait_until("the page to rest", || self.script::<bool>(IS_AT_REST))
    }
}
