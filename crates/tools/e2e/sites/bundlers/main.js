import "recraft-lab";

const LOG = `{"raft-trace":1,"nodes":["n1","n2","n3"],"unit":"ms"}
{"t":0,"node":"n1","event":"state","role":"candidate","term":1,"vote":"n1"}
{"t":5,"node":"n2","event":"state","role":"follower","term":1,"vote":"n1"}
{"t":9,"node":"n1","event":"state","role":"leader","term":1}
`;
document.querySelector("#log").load({ trace: LOG });
