// Define STARTS (2 workers times their tries) and FENCING.
// Each start of a worker is a process. The lock expires at any step, and requests to the store can repeat.
byte lock, counter, value, writers, fence;
#define admit (!FENCING || token >= fence)
active [STARTS] proctype Worker() {
  byte token, seen; bool wrote;
  d_step { lock == 0 -> lock = _pid + 1 }
  d_step { counter++; token = counter }
  do
  :: d_step { admit -> fence = token }
  :: atomic { admit -> fence = token; seen = value; break }
  od;
  do
  :: d_step { admit -> fence = token }
  :: d_step { admit -> fence = token; value = seen + 1; writers = writers + !wrote; wrote = 1; assert(value == writers) }
  od
}
active proctype ExpireOrRelease() { do :: d_step { lock -> lock = 0 } od }
