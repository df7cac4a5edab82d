CREATE TABLE t (k text PRIMARY KEY, n int);
INSERT INTO t VALUES ('user1', 0), ('user_2', 0);
-- session A
BEGIN;
SELECT * FROM t ORDER BY k FOR UPDATE;
COMMIT;
-- session B
BEGIN;
UPDATE t SET n = 1 WHERE k = 'user_2';
UPDATE t SET n = 1 WHERE k = 'user1';
COMMIT;
