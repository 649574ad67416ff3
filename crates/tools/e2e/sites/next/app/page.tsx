"use client";
import "recraft-lab";

export default function Page() {
  return (
    <>
      <recraft-lab id="first" scenario="election" size="small" />
      <a href="/own">Next page</a>
    </>
  );
}
