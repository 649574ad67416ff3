function winsDuringSplit(votes, subclusters) {
  for (const members of subclusters) {
    const own = votes.filter((node) => members.includes(node));
    if (own.length <= members.length / 2) return false;
  }
  return true;
}
