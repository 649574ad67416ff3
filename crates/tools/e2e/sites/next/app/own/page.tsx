"use client";
import "recraft-lab";

const CODE = `recraft scenario 1
nodes 3

say "Three nodes have started."
crash n2
say "n2 has crashed."`;

export default function Page() {
  return <recraft-lab id="own" code={CODE} size="medium" autoplay={false} />;
}
