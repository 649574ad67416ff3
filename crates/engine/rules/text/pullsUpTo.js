function pullsUpTo(boundary, commit) {
  return Math.min(boundary, commit);
}
