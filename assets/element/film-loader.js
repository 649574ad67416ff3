// Decides when an element loads its film, and which of the two files.
import { loadFilm, NARROW } from "./film-file.js";

/** A film loads when its figure is this near to the window, so that it is there before the reader. */
const NEAR = "600px";

/**
 * Loads the film when the reader comes near, and the other one when the figure becomes narrow or wide.
 * @param {HTMLElement} element
 * @param {object} settings
 * @param {AbortSignal} settings.signal
 * @param {() => boolean} settings.isWanted Whether the element can take another film now.
 * @param {(film: import("./film-file.js").Film) => void} settings.onFilm It can refuse the film with an error.
 * @param {(why: string) => void} settings.onFailure
 */
export const watchFilm = (element, { signal, isWanted, onFilm, onFailure }) => {
  // The border is one pixel wide on each side.
  const width = () => element.clientWidth - 2;
  /** The file that was asked for last. @type {"narrow" | "wide" | null} */
  let asked = null;
  const load = async () => {
    const kind = width() < NARROW ? "narrow" : "wide";
    // A hidden figure has no width.
    if (element.clientWidth === 0 || kind === asked || !isWanted()) return;
    asked = kind;
    const isCurrent = () => !signal.aborted && kind === asked && isWanted();
    try {
      const film = await loadFilm(element.getAttribute("film"), width());
      if (isCurrent()) onFilm(film);
    } catch (error) {
      if (isCurrent()) onFailure(error.message);
    }
  };
  const resized = new ResizeObserver(load);
  const near = new IntersectionObserver(
    (entries) => {
      if (entries.some((entry) => entry.isIntersecting)) resized.observe(element);
    },
    { rootMargin: NEAR },
  );
  near.observe(element);
  signal.addEventListener("abort", () => {
    near.disconnect();
    resized.disconnect();
  });
};
