function commits(me, entry) {
  return entry.term === me.term;
}
