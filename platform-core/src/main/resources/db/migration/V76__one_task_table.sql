-- open_task now holds every task of a case. report_task and comment_task are no longer read or written.
-- The column kind keeps the four values that an earlier release can read; purpose is empty in a row that one wrote.
alter table open_task
  add column purpose varchar(20) not null default '' invisible,
  add column owner_name varchar(200) character set utf8mb4 collate utf8mb4_bin not null default '' invisible,
  add column rule varchar(80) not null default '' invisible,
  add column available_from datetime(6) null invisible,
  add column queued boolean not null default false invisible,
  add column followers smallint not null default 0 invisible;

-- The case's tag when its tasks were projected. An earlier release leaves it behind, so they are projected again.
alter table review_case add column tasks_tag varbinary(64) null invisible;
