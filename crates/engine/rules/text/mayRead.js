function mayRead(me) {
  return me.committedInTerm && me.confirmedByQuorum;
}
