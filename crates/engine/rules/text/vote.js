function vote(me, candidate) {
  if (me.votedFor !== null && me.votedFor !== candidate.id) return false;
  if (candidate.last.term !== me.last.term) return candidate.last.term > me.last.term;
  return candidate.last.index >= me.last.index;
}
