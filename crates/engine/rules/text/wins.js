function wins(votes, members) {
  return votes.length > members.length / 2;
}
