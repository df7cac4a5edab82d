//! Tests of the repository's files: the manual, the style sheets, and the conventions of the sources.

mod colours;
mod conventions;
mod docs;
mod embedding;
mod installation;
mod references;
