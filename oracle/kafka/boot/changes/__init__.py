"""The changes to clusters that have data, by theme."""
