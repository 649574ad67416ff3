// Gives the page the same seeds in each test, also where its address cannot name one, as on the first screen.
{
  let state = 7;
  const next = () => (state = (Math.imul(state, 1103515245) + 12345) >>> 0) >>> 16;
  Object.defineProperty(crypto, "getRandomValues", { value: (numbers) => (numbers.set(numbers.map(next)), numbers) });
}
