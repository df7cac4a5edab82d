//! Checks every interleaving of concurrent SQL sessions (`docs/sql.md`).
