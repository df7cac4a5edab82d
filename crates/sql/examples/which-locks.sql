CREATE TABLE users (
  id INT PRIMARY KEY,
  name VARCHAR(20),
  age INT
);
CREATE INDEX idx_age ON users (age);
INSERT INTO users VALUES
  (1, 'Ann', 20), (5, 'Ben', 30), (9, 'Eve', 40);

-- session Alice
-- Also try id = 3, id >= 5 or name = 'Ben'. | 也可以试试 id = 3、id >= 5 或 name = 'Ben'。
BEGIN;
SELECT * FROM users WHERE age = 30 FOR UPDATE;
COMMIT;
