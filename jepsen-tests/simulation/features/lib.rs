//! Never compiled. Its dependencies make Cargo choose the same features as for the server's tests, so that the simulation
//! reuses the libraries that were compiled for them.
