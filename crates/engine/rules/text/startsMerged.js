function startsMerged(snapshots, clusters) {
  return snapshots === clusters;
}
