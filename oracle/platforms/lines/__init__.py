"""Edits of single lines in three projects, and what their deploy commands then give the nodes."""
