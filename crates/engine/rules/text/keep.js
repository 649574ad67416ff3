function keep(me, message) {
  for (const entry of message.entries) {
    if (me.log[entry.index]?.term !== entry.term) return entry.index - 1;
  }
  return me.last.index;
}
