function quorumAfterAdding(members, oldQuorum) {
  const majority = Math.floor(members.length / 2) + 1;
  return Math.max(majority, members.length + 1 - oldQuorum);
}
