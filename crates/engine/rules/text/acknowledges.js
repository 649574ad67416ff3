function acknowledges(me, message) {
  return message.previous.index + message.entries.length;
}
