function restartsTimer(event) {
  return event === "heard from leader" || event === "granted vote";
}
