CREATE TABLE task (id INT AUTO_INCREMENT PRIMARY KEY, owner INT, v INT, KEY idx_owner (owner));
