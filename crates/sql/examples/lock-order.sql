-- To fix it, update the lower ID first in both. | 修复方法：都先更新 id 较小的账户。
CREATE TABLE accounts (
  id INT PRIMARY KEY,
  balance DECIMAL(10, 2) NOT NULL
);
INSERT INTO accounts VALUES (1, 100), (2, 100);

-- session Alice
BEGIN;
UPDATE accounts SET balance = balance - 10 WHERE id = 1;
UPDATE accounts SET balance = balance + 10 WHERE id = 2;
COMMIT;

-- session Bob
BEGIN;
UPDATE accounts SET balance = balance - 25 WHERE id = 2;
UPDATE accounts SET balance = balance + 25 WHERE id = 1;
COMMIT;
