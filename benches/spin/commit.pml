// Define BUG as 0 or 1. Sent messages are flags that stay set, and an abort at any step stands for timeouts and restarts.
mtype = { working, prepared, commit, abort };
mtype state[3] = working;
bool prepare, yes[3], committed, aborted;
#define some(x) (state[0] == x || state[1] == x || state[2] == x)
inline become(x) { state[_pid] = x; assert(!(some(commit) && some(abort))) }
active [3] proctype Shard() {
  do
  :: d_step { prepare && state[_pid] == working -> become(prepared); yes[_pid] = 1 }
  :: d_step { aborted || state[_pid] == working -> become(abort) }
  :: d_step { committed -> become(commit) }
  od
}
active proctype Coordinator() {
  prepare = 1;
  do
  :: d_step { !aborted && yes[0] && yes[1] && yes[2] -> committed = 1 }
  :: d_step { !committed || BUG -> aborted = 1 }
  od
}
