function accepts(me, message) {
  return me.log[message.previous.index]?.term === message.previous.term;
}
