-- Inserting a like takes a shared lock on its post. | 插入点赞记录时，外键检查会给帖子加共享锁。
-- To fix it, update the post first. | 修复方法：先更新帖子。
CREATE TABLE posts (id INT PRIMARY KEY, total INT);
CREATE TABLE likes (
  id INT PRIMARY KEY,
  post_id INT NOT NULL,
  FOREIGN KEY (post_id) REFERENCES posts (id)
);
INSERT INTO posts VALUES (1, 0);

-- session Alice
BEGIN;
INSERT INTO likes VALUES (1, 1);
UPDATE posts SET total = total + 1 WHERE id = 1;
COMMIT;

-- session Bob
BEGIN;
INSERT INTO likes VALUES (2, 1);
UPDATE posts SET total = total + 1 WHERE id = 1;
COMMIT;
