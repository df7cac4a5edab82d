-- A statement locks one index after another. | 一条语句会逐个给索引加锁。
-- To fix it, delete by ID in both. | 修复方法：都按 id 删除。
CREATE TABLE tokens (
  id INT PRIMARY KEY,
  user_id INT NOT NULL
);
CREATE INDEX idx_user ON tokens (user_id);
INSERT INTO tokens VALUES (1, 10), (2, 20);

-- session Logout
DELETE FROM tokens WHERE user_id = 10;

-- session Cleanup
DELETE FROM tokens WHERE id = 1;
