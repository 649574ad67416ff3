// Replaces client.js if the site has the option `simulator`. It loads only the element, so the bundler leaves the simulator out.
export const onRouteDidUpdate = () => void import("../recraft-lab.js");
