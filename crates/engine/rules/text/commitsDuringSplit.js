function commitsDuringSplit(step, have, members, subcluster) {
  const voters = step === "C_joint" ? members : subcluster;
  const own = have.filter((node) => voters.includes(node));
  return own.length > voters.length / 2;
}
