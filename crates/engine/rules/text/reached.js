function reached(matched) {
  const sorted = matched.toSorted((a, b) => b - a);
  return sorted[Math.floor(matched.length / 2)];
}
