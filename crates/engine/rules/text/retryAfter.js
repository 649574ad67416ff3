function retryAfter(me, message) {
  const before = message.previous.index - 1;
  return Math.max(me.commit, Math.min(before, me.last.index));
}
