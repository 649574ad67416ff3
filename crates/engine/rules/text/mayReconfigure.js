function mayReconfigure(me) {
  if (me.configuration > me.commit) return false;
  return me.log[me.commit]?.term === me.term;
}
