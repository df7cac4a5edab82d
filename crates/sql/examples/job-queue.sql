-- Without the locking clause, a job can run twice. | 去掉加锁子句后，任务可能被执行两次。
CREATE TABLE jobs (id INT PRIMARY KEY, runs INT);
INSERT INTO jobs VALUES (1, 0), (2, 0);

-- session Alice
BEGIN;
SELECT id AS job FROM jobs WHERE runs = 0
  ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED \gset
UPDATE jobs SET runs = runs + 1 WHERE id = :job;
COMMIT;

-- session Bob
BEGIN;
SELECT id AS job FROM jobs WHERE runs = 0
  ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED \gset
UPDATE jobs SET runs = runs + 1 WHERE id = :job;
COMMIT;

-- assert at-most-once
SELECT count(*) = 0 FROM jobs WHERE runs > 1;
