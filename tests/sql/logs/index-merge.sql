CREATE TABLE visit (id INT PRIMARY KEY, page INT, site INT, hits INT, KEY by_site (site), KEY by_page (page));
