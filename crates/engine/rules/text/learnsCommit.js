function learnsCommit(me, message) {
  const checked = message.previous.index + message.entries.length;
  return Math.max(me.commit, Math.min(message.commit, checked));
}
