function forgetsVote(me, message) {
  return message.term > me.term;
}
