-- To fix it, add FOR UPDATE to both reads. | 修复方法：给两次读取都加上 FOR UPDATE。
CREATE TABLE stock (id INT PRIMARY KEY, units INT);
INSERT INTO stock VALUES (1, 10);

-- session Alice
BEGIN;
SELECT units INTO @units FROM stock WHERE id = 1;
UPDATE stock SET units = @units - 1 WHERE id = 1;
COMMIT;

-- session Bob
BEGIN;
SELECT units INTO @units FROM stock WHERE id = 1;
UPDATE stock SET units = @units - 2 WHERE id = 1;
COMMIT;
