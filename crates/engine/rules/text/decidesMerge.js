function decidesMerge(role, yes, no, clusters) {
  if (role !== "coordinator") return false;
  return no > 0 || yes === clusters;
}
