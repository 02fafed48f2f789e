ALTER SYSTEM SET wal_level = logical;
