function survives(field) {
  return field === "term" || field === "votedFor" || field === "log";
}
