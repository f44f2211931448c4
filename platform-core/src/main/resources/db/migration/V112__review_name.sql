-- What a review is called by those who read it in full. An earlier release does not write it, so it holds only while named_tag is the case's tag.
alter table review_progress
    add column review_name varchar(200) character set utf8mb4 collate utf8mb4_bin not null default '' invisible,
    add column named_tag varbinary(64) null invisible;
